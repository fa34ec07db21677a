package io.nonet.jobs.internal.mistakes;

import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.model.TemplateBlock;
import io.nonet.jobs.internal.outline.HclOutline;
import io.nonet.observe.Finding;
import io.nonet.observe.internal.NoteType;
import io.nonet.topology.Agent;
import io.nonet.topology.Versions;
import io.nonet.topology.versions.internal.VersionFact;
import io.nonet.topology.versions.internal.VersionFacts;
import java.util.Arrays;
import java.util.List;

/**
 * What the default Nomad does for a job in some fault, and current versions do not. A test that meets it gives no pass unless the user has
 * named a version. Saved rounds have these names. {@link LaterChanges} has what a job meets without any fault.
 */
public enum LostBehaviour {
    DRAINED_WORK_IS_REDONE,
    OLD_DISCONNECT_SETTINGS_WORK,
    VAULT_LOGIN_IS_RETRIED,
    SILENT_TEMPLATES_NEVER_FAIL,
    STAGGER_PACES_SYSTEM_UPDATE;

    /**
     * Returns what a group would meet, each in its fault.
     *
     * @param text the job's file. The job itself may have got the old settings for a disconnect by a translation
     */
    public static List<LostBehaviour> of(String text, JobModel job, GroupBlock group) {
        return Arrays.stream(values())
                .filter(lost -> lost.concerns(text, job, group))
                .toList();
    }

    private boolean concerns(String text, JobModel job, GroupBlock group) {
        return switch (this) {
            case DRAINED_WORK_IS_REDONE -> job.isBatch() && !job.isEverywhere();
            case OLD_DISCONNECT_SETTINGS_WORK -> {
                GroupBlock.Disconnect.Settings older = group.disconnect().older();
                yield !(older.lostAfter().isZero() && older.stopAfter().isZero())
                        && (text.stripLeading().startsWith("{")
                                || HclOutline.of(text).stream().anyMatch(LostBehaviour::isOldDisconnect));
            }
            case VAULT_LOGIN_IS_RETRIED -> group.usesVault();
            case SILENT_TEMPLATES_NEVER_FAIL -> !silentTemplates(group).isEmpty();
            case STAGGER_PACES_SYSTEM_UPDATE ->
                job.isSystem() && group.update().settings().contains("stagger");
        };
    }

    /** Returns the templates of the lasting tasks that none of their templates tells of a change. */
    public static List<TemplateBlock> silentTemplates(GroupBlock group) {
        return group.tasks().stream()
                .filter(TaskBlock::lasts)
                .filter(task -> task.templates().stream().noneMatch(TemplateBlock::tellsItsTask))
                .flatMap(task -> task.templates().stream())
                .filter(template -> !template.isOnce())
                .toList();
    }

    /** Returns the gap in a verdict on a group that has met it. */
    public Finding gap(String job, String group) {
        VersionFact change = switch (this) {
            case DRAINED_WORK_IS_REDONE -> VersionFacts.DROPS_DRAINED_BATCH_WORK;
            case OLD_DISCONNECT_SETTINGS_WORK -> VersionFacts.IGNORES_OLD_DISCONNECT;
            case VAULT_LOGIN_IS_RETRIED -> VersionFacts.FAILED_LOGIN_KILLS;
            case SILENT_TEMPLATES_NEVER_FAIL -> VersionFacts.WATCHES_NOOP_TEMPLATES;
            case STAGGER_PACES_SYSTEM_UPDATE -> VersionFacts.SYSTEM_DEPLOYMENTS;
        };
        return gap("Group " + group + " of job " + job + " may fare otherwise on Nomad " + change.versions()
                + ", which " + change.behaviour());
    }

    /** Returns the gap that a sentence without its full stop describes. */
    static Finding gap(String statement) {
        return NoteType.VERSION_NOT_NAMED.note(statement
                + ". You have named no version, so it ran on %1$s. Name yours, such as --nomad %2$s, or nomad = \"%2$s\" in @NonetTest."
                        .formatted(Versions.DEFAULT.nomad(), VersionFacts.newestRead(Agent.NOMAD)));
    }

    static boolean isOldDisconnect(HclOutline.Entry entry) {
        return entry.name().matches("group\\.(max|stop_after)_client_disconnect");
    }
}
