package io.nonet.pipeline.internal;

import io.nonet.cli.internal.host.Host;
import io.nonet.docker.internal.LoneMachine;
import io.nonet.jobs.internal.parse.GivenValues;
import io.nonet.jobs.internal.prepare.AdaptedJob;
import io.nonet.observe.Finding;
import io.nonet.observe.Verdict;
import io.nonet.pipeline.internal.cluster.JobCluster;
import io.nonet.pipeline.internal.read.ReadJob;
import io.nonet.scenarios.trial.TrialResult;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.LeftOutSettings;
import io.nonet.trial.internal.change.PlannedChange;
import io.nonet.trial.internal.change.Suspects;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.rollout.AgentChange;
import io.nonet.trial.internal.rollout.AgentDifference;
import io.nonet.trial.internal.round.Findings;
import io.nonet.trial.internal.run.Ending;
import io.nonet.trial.internal.run.ParsedJobs;
import io.nonet.trial.internal.run.TrialOutcome;
import java.util.ArrayList;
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
                .flatMap(change -> ofAgents(host, change)
                        .or(() -> ofJobs(change, job, parsed))
                        .or(() -> change.whyPointless().map(words -> new Ending(Verdict.INCONCLUSIVE, words))))
                .map(ending -> TrialOutcome.without(job.request(), TrialOutcome.End.JUDGED, ending));
    }

    /** The outcome of a dry run that has found nothing wrong, if some differences or settings were not part of it. */
    static Optional<TrialOutcome> gap(ReadJob job) {
        PlannedChange change = job.request().change().orElseThrow();
        List<Finding> gaps = new ArrayList<>();
        if (!change.differences(false).isEmpty()) {
            gaps.add(FindingType.NOT_REHEARSED.finding(PlannedChange.notRehearsed(change.differences(false))));
        }
        LeftOutSettings.gaps(change.agents().to())
                .forEach(words -> gaps.add(FindingType.SETTING_LEFT_OUT.finding(words)));
        if (gaps.isEmpty()) {
            return Optional.empty();
        }
        TrialResult result = new TrialResult(
                Verdict.INCONCLUSIVE,
                String.join("\n", Findings.texts(gaps)),
                List.of(),
                List.of(),
                Substitutes.NONE,
                gaps);
        return Optional.of(
                new TrialOutcome(result, TrialOutcome.End.JUDGED, false, List.of(), List.of(), Optional.empty()));
    }

    /** What today's agents refuse as well is not the change's. */
    private static Optional<Ending> ofJobs(PlannedChange change, ReadJob job, ParsedJobs parsed) {
        List<AgentDifference> differences = change.agents().differences();
        if (parsed.refusedBy(change.agents().from()).isPresent()) {
            return Optional.empty();
        }
        return parsed.refusedBy(change.agents().to())
                .map(TrialResult::reason)
                .or(() -> whyUnplaced(change.agents(), job.cluster().fitting(), parsed.jobs()))
                .map(why -> "A job cannot start again. " + why + "\n" + Suspects.of(why, differences))
                .or(() -> change.movedVolumes(parsed.jobs()))
                .map(words -> new Ending(
                        Verdict.FAILED,
                        words + "\nIt showed before the launch, when the jobs were planned against the next files.",
                        FindingType.UNSAFE_CHANGE));
    }

    /** What the jobs lack only with the next files, such as enough clients that suit them. */
    private static Optional<String> whyUnplaced(AgentChange change, JobCluster cluster, List<AdaptedJob> jobs) {
        if (change.from().like().isEmpty()) {
            return Optional.empty();
        }
        List<String> unmet = cluster.fit(change.to(), jobs).unmet();
        if (unmet.size() <= cluster.fit(change.from(), jobs).unmet().size()) {
            return Optional.empty();
        }
        String words = String.join("\n", unmet);
        for (AdaptedJob job : jobs) {
            words = GivenValues.hide(job.file(), words);
        }
        return Optional.of(words);
    }

    private static Optional<Ending> ofAgents(Host host, PlannedChange change) {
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
                            FindingType.UNSAFE_CHANGE));
        }
    }
}
