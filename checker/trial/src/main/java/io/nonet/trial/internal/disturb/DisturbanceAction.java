package io.nonet.trial.internal.disturb;

import io.nonet.scenarios.trial.Disturbance;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Members;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Carries out one {@link Disturbance}, which is something that {@code nonet try} does to running jobs, such as a drain or a killed task. It
 * also says what the disturbance needs, and what may fail during it. Implementations have no state.
 */
public interface DisturbanceAction {

    /** What it amounts to with the settings of these agents. */
    default DisturbanceAction on(Setup setup) {
        return this;
    }

    /** What it does to jobs, and so what may fail. */
    Impact impact();

    /**
     * Disturbs the jobs, shows that it took effect, and undoes it. It is called again for as long as it hits more of what it
     * {@linkplain TargetPicker aims at}.
     *
     * @throws RuntimeException if the cluster or Nonet fails; what a job does wrong is a finding
     */
    void run(RoundContext context);

    /** Whether it would show something else with fewer servers, or with those of Consul and Nomad on the same machines. */
    default boolean needsAllServers() {
        return false;
    }

    /** Why it would affect nothing, in words that follow "because"; empty if it would. */
    default Optional<String> whyPointless(Topology topology, List<Group> groups) {
        return Optional.empty();
    }

    /** Why the block of one of these groups calls for it; empty if it does not, or every job gets it. */
    default Optional<SelectionReason> selectionReason(Group group, Members all) {
        return Optional.empty();
    }

    /** Whether it can interrupt the work of a batch job. */
    default boolean suitsBatchJobs() {
        return false;
    }

    /** Whether it needs {@link ShortTimers}. They stay for the rest of the trial, so it comes late in the order. */
    default boolean needsShortTimers() {
        return false;
    }

    /** Whether Nonet must have watched who calls whom. */
    default boolean needsDependencies() {
        return false;
    }

    /** Whether a known-good job survives it, and so can show that a failure is not the version's. Such a job has no dependency and no key. */
    default boolean hasControl() {
        return true;
    }

    /** Returns a reason for {@link #whyPointless} of a disturbance of Consul, unless a group uses Consul. */
    static Optional<String> unlessConsulIsUsed(List<Group> groups) {
        return unlessAny(groups, Group::usesConsul, "nothing in the file depends on Consul");
    }

    /** Returns the reason for {@link #whyPointless}, unless one of the groups is as needed. */
    static Optional<String> unlessAny(List<Group> groups, Predicate<Group> isAsNeeded, String reason) {
        return groups.stream().anyMatch(isAsNeeded) ? Optional.empty() : Optional.of(reason);
    }
}
