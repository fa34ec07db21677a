package io.nonet.trial.internal.change;

import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.VersionCheck;
import io.nonet.cluster.internal.snapshot.ClusterSnapshots;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.prepare.AdaptedJob;
import io.nonet.jobs.internal.refusals.Refusals;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.topology.NodeSpec;
import io.nonet.trial.internal.rollout.AgentChange;
import io.nonet.trial.internal.rollout.AgentDifference;
import io.nonet.trial.internal.rollout.ChangeValidation;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The change of the agents' configuration or versions that {@code nonet rehearse} tries out, and all that can be said about it without a
 * cluster.
 *
 * @param snapshot a folder with the state to begin with
 * @param unreadable why the next files cannot even be read. The agents then have today's in their place
 */
public record PlannedChange(AgentChange agents, Optional<Path> snapshot, Optional<String> unreadable) {
    private static final String NO_CHANGE =
            "There is no change to rehearse: the agents would run with the same settings and versions.";

    public PlannedChange(AgentChange agents, Optional<Path> snapshot) {
        this(agents, snapshot, Optional.empty());
    }

    /**
     * Refuses what no rehearsal can do.
     *
     * @throws JobFileException if nothing differs
     * @throws io.nonet.cluster.EnvironmentUnusableException for a downgrade, or a jump that the vendor does not support
     * @throws io.nonet.topology.TopologyException if the snapshot is damaged or too new
     */
    public void requirePossible() {
        if (agents.differences().isEmpty() && !agents.changesText() && unreadable.isEmpty()) {
            throw new JobFileException(NO_CHANGE);
        }
        VersionCheck.requireUpgradable(agents.from(), agents.applyTo(agents.from()));
        snapshot.ifPresent(folder -> ClusterSnapshots.requireRestorable(folder, agents.from()));
    }

    /** Describes the differences that the cluster gets, or else the others. */
    public List<String> differences(boolean areRehearsed) {
        return agents.differences().stream()
                .filter(one -> one.isRehearsed() == areRehearsed)
                .map(AgentDifference::words)
                .distinct()
                .toList();
    }

    /** Words if the rehearsal would change nothing. */
    public Optional<String> whyPointless() {
        return Optional.of(
                        differences(false).isEmpty()
                                ? NO_CHANGE
                                : "Nothing was rehearsed, since Nonet replaces or leaves out all that differs: "
                                        + String.join(", ", differences(false)) + ".")
                .filter(any -> differences(true).isEmpty());
    }

    /** Words if no agent gets some of the differences. */
    public static String notRehearsed(List<String> differences) {
        return "Not rehearsed: " + String.join(", ", differences)
                + ". Rehearse the change without that, and test it in another way.";
    }

    /** Words if a job would no longer find what it has in a host volume. The nodes keep Nonet's folders, so no run shows that. */
    public Optional<String> movedVolumes(List<AdaptedJob> jobs) {
        if (agents.from().like().isEmpty()) {
            return Optional.empty();
        }
        Set<String> lines = new LinkedHashSet<>();
        Set<String> settings = new LinkedHashSet<>();
        for (AdaptedJob job : jobs) {
            Refusals placement = new Refusals(
                    agents.from(),
                    job.spec(),
                    job.model(),
                    job.file().needs().sharing().keySet());
            for (GroupBlock group : job.model().groups()) {
                for (String volume : group.count() == 0 ? List.<String>of() : group.hostVolumes()) {
                    for (NodeSpec client : placement.clientsFor(group)) {
                        agents.movesVolume(client, volume).ifPresent(setting -> {
                            lines.add("Job " + job.model().id() + " finds another folder in the host volume " + volume
                                    + ", which is empty unless you move the data.");
                            settings.add(setting.words());
                        });
                    }
                }
            }
        }
        if (lines.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(String.join("\n", lines)
                + "\nIf you move the data with the setting, that was not rehearsed.\nThe change: "
                + String.join(", ", settings) + ".");
    }

    /**
     * Why an agent would not start after the change.
     *
     * @param machine has the programs of the next versions
     */
    public Optional<String> refusal(Machine machine) {
        List<String> refusals = agents.to().agents().stream()
                .filter(any -> agents.to().like().isPresent())
                .flatMap(agent -> ChangeValidation.refusal(machine, agent, agents).stream())
                .toList();
        return refusals.isEmpty() ? unreadable : Optional.of(refusals.stream().collect(Collectors.joining("\n")));
    }
}
