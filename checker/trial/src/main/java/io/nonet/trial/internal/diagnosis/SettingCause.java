package io.nonet.trial.internal.diagnosis;

import io.nonet.observe.Advice;
import io.nonet.observe.Finding;
import io.nonet.trial.internal.finding.AdviceKind;
import io.nonet.trial.internal.finding.FindingType;
import java.util.Optional;

/**
 * Explains a job's problem by the setting that the rules advise to change, if they have named no other cause.
 *
 * @param title the words for the title of the problem
 * @param sentence has {@code %s} for the group
 */
record SettingCause(String title, String sentence) {
    private static final SettingCause EARLY_STOP = new SettingCause(
            "old instances stop before new ones are healthy",
            "The update settings of %s let Nomad stop all old instances before a new one is healthy.");

    /** Empty for the kinds of change that always come with a cause of their own. */
    static Optional<SettingCause> of(Advice change) {
        return AdviceKind.of(change).flatMap(SettingCause::of);
    }

    private static Optional<SettingCause> of(AdviceKind kind) {
        return switch (kind) {
            case SECOND_INSTANCE ->
                cause("it runs a single instance", "Nothing answers while the only instance of %s is down.");
            case SPREAD -> cause("no spread keeps its instances apart", "Nomad put all instances of %s in one place.");
            case CANARY_UPDATE, SERIAL_UPDATE, CANARY, MAX_PARALLEL -> Optional.of(EARLY_STOP);
            case CANARY_TAGS ->
                cause(
                        "its canaries get users' requests",
                        "The tags of the canaries of %s put them behind the load balancer.");
            case HEALTH_CHECK ->
                cause(
                        "its deployments ignore its checks",
                        "The update block of %s has health_check = \"task_states\".");
            case MIN_HEALTHY_TIME ->
                cause(
                        "its min_healthy_time is too short",
                        "The new instances of %s died only after their min_healthy_time had passed.");
            case AUTO_REVERT ->
                cause("its auto_revert is off", "Without auto_revert, Nomad does not restart the old version of %s.");
            case PROGRESS_DEADLINE ->
                cause("its progress_deadline is long", "Nomad reverts %s only when its deployment has timed out.");
            case CHECK ->
                cause("it has no health check", "A service of %s counts as healthy as soon as its task runs.");
            case CHECK_INTERVAL ->
                cause("its check interval is long", "A new instance of %s gets no requests until its first check.");
            case SHUTDOWN_DELAY ->
                cause(
                        "instances stop while callers still use them",
                        "The shutdown_delay of %s is missing, too short or in the wrong block.");
            case NO_SHUTDOWN_DELAY ->
                cause(
                        "its shutdown_delay holds up the replacement",
                        "The only instance of %s is out of the catalog during its shutdown_delay.");
            case KILL_TIMEOUT ->
                cause("its kill_timeout is too short", "Nomad killed a task of %s that was still shutting down.");
            case QUICK_RESTART ->
                cause("its restart delay is long", "Nomad waits for the restart delay of %s after each crash.");
            case QUICK_RESCHEDULE ->
                cause("its reschedule delay is long", "Nomad waits for the reschedule delay of %s after a failure.");
            case UNLIMITED_RESTARTS, UNLIMITED_RESCHEDULE ->
                cause("it runs out of attempts", "The restart and reschedule settings of %s let Nomad give up.");
            case ALLOCATION_MOUNT ->
                cause(
                        "its data is not on its ephemeral_disk",
                        "The data of %s is in a container, and only the allocation's directory migrates.");
            case HOST_VOLUME ->
                cause("it needs a volume", "The data of %s is in a container, and each start makes a new one.");
            case EPHEMERAL_DISK ->
                cause(
                        "its ephemeral_disk does not migrate",
                        "The data of %s is in the allocation's directory, and each new allocation gets an empty one.");
            case HOSTNAME ->
                cause("it needs a fixed hostname", "A task of %s does not find the data under its former host name.");
            case SAVE_FIRST ->
                cause("it saves them too late", "The server in %s acknowledges a write before that is on disk.");
            case CHECK_RESTART,
                    DISCONNECT,
                    MAX_CLIENT_DISCONNECT,
                    CHANGE_MODE,
                    PORT_TO,
                    STATIC_PORT,
                    PUBLISHED_PORTS,
                    SIDECAR,
                    MEMORY -> Optional.empty();
        };
    }

    private static Optional<SettingCause> cause(String title, String sentence) {
        return Optional.of(new SettingCause(title, sentence));
    }

    Finding finding(Advice change) {
        return FindingType.SETTING.finding(
                sentence.replace("%s", change.group().map("group "::concat).orElse("the job")));
    }
}
