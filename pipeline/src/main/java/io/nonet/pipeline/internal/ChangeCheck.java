package io.nonet.pipeline.internal;

import io.nonet.docker.internal.LoneMachine;
import io.nonet.observe.Verdict;
import io.nonet.pipeline.internal.host.Host;
import io.nonet.pipeline.internal.read.ReadJob;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.AgentChange.Difference;
import io.nonet.trial.internal.change.PlannedChange;
import io.nonet.trial.internal.change.Suspects;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.run.Ending;
import io.nonet.trial.internal.run.ParsedJobs;
import io.nonet.trial.internal.run.TrialOutcome;
import java.util.List;
import java.util.Optional;

/**
 * The first step of {@code nonet rehearse}, which needs no cluster. It lists what differs between the current and the next agent
 * configuration, has the next versions validate the next files, and plans the jobs against these.
 */
final class ChangeCheck {
    private ChangeCheck() {}

    /** Empty if the trial is no rehearsal, or only a cluster can tell more. */
    static Optional<TrialOutcome> outcome(Host host, ReadJob job, ParsedJobs parsed) {
        return job.request()
                .change()
                .flatMap(change -> ending(host, change).or(() -> ofJobs(change, parsed)))
                .map(ending -> TrialOutcome.without(job.request(), TrialOutcome.End.JUDGED, ending));
    }

    /** What today's agents refuse as well is not the change's. */
    private static Optional<Ending> ofJobs(PlannedChange change, ParsedJobs parsed) {
        List<Difference> differences = change.agents().differences();
        return parsed.refusedBy(change.agents().to())
                .filter(any -> parsed.refusedBy(change.agents().from()).isEmpty())
                .map(refused -> new Ending(
                        Verdict.FAILED,
                        "A job cannot start again. " + refused.reason() + "\n"
                                + Suspects.of(refused.reason(), differences)
                                + "\nIt showed before the launch, when the jobs were planned against the next files.",
                        FindingType.UNSAFE_CHANGE));
    }

    private static Optional<Ending> ending(Host host, PlannedChange change) {
        change.agents().howFaithful().forEach(words -> host.say("nonet: in this rehearsal, " + words));
        change.differences(true).forEach(words -> host.say("nonet: changes: " + words));
        change.differences(false).forEach(words -> host.say("nonet: differs, and cannot be rehearsed: " + words));
        Topology next = change.agents().to();
        host.buildMachineImages(next);
        try (LoneMachine lone = host.engine().get().loneMachine(next.versions())) {
            return change.refusal(lone.machine())
                    .map(words -> new Ending(
                            Verdict.FAILED,
                            words + "\nIt showed before the launch, when the files were validated.",
                            FindingType.UNSAFE_CHANGE))
                    .or(() -> change.whyPointless().map(words -> new Ending(Verdict.INCONCLUSIVE, words)));
        }
    }
}
