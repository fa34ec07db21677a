package io.nonet.pipeline.internal.findings;

import static java.util.Objects.requireNonNull;

import io.nonet.cli.internal.settings.Key;
import io.nonet.cli.internal.settings.RunKeys;
import io.nonet.cli.internal.settings.Settings;
import io.nonet.pipeline.internal.cluster.ClusterChoice;
import io.nonet.pipeline.internal.report.JobFinding;
import io.nonet.pipeline.internal.report.JobFinding.Kind;
import io.nonet.pipeline.internal.report.JobFinding.Place;
import io.nonet.pipeline.internal.report.JobReport;
import io.nonet.pipeline.internal.repository.Accepted;
import io.nonet.pipeline.internal.repository.JobEntry;
import io.nonet.pipeline.internal.request.TrialKeys;
import io.nonet.trial.internal.finding.FindingType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Finds the findings that {@code nonet.yaml} accepts although they no longer occur. It says so only if this run would have shown them: it
 * has tried all jobs that accept them, deep enough, and as the file says.
 *
 * @param jobs all of the file
 * @param given the settings of the command line
 * @param reports of the jobs that were chosen, by their names
 */
record UnusedAccepts(List<JobEntry> jobs, Settings given, Map<String, JobReport> reports) {
    /** The settings that change no finding, or only which disturbances run. */
    private static final List<Key> HARMLESS = List.of(TrialKeys.AGAINST, ClusterChoice.PARALLEL, RunKeys.SEED);

    /**
     * The report of a job, with a warning for each. One that several jobs accept is told with the first.
     *
     * @param place that of a line of the file
     */
    JobReport addTo(JobEntry job, IntFunction<Place> place) {
        JobReport report = requireNonNull(reports.get(job.name()));
        if (!given.without(HARMLESS).all().isEmpty()) {
            return report;
        }
        for (Accepted accepted : job.accepted()) {
            List<JobEntry> accepting = jobs.stream()
                    .filter(one -> one.accepted().contains(accepted))
                    .toList();
            for (String id : accepted.findings()) {
                if (accepting.get(0).name().equals(job.name())
                        && accepting.stream().allMatch(one -> isGone(one, accepted, id))) {
                    report = report.with(new JobFinding(
                            FindingType.UNUSED_ACCEPT.id(),
                            Kind.WARNING,
                            report.steps().get(0),
                            "The accepted finding " + id
                                    + " did not occur. Remove it, so that it fails the run if it returns.",
                            "",
                            List.of(place.apply(accepted.line())),
                            List.of(),
                            Optional.empty(),
                            Optional.empty()));
                }
            }
        }
        return report;
    }

    private boolean isGone(JobEntry job, Accepted accepted, String id) {
        JobReport report = reports.get(job.name());
        return report != null
                && report.findings(JobFinding.DRY_RUN).stream()
                        .noneMatch(one -> one.id().equals(FindingType.NOT_RENDERED.id()))
                && report.findings().stream()
                        .noneMatch(one ->
                                one.id().equals(id) && accepted.covers(id, one.step(), one.text(), one.excerpt()))
                && wouldShow(report, accepted, id);
    }

    /** A finding at an earlier step hides all later ones. */
    private boolean wouldShow(JobReport report, Accepted accepted, String id) {

        boolean hasStarted = !report.steps().contains(JobFinding.DRY_RUN)
                && report.findings(JobFinding.START).isEmpty();
        FindingType type = FindingType.of(id).orElseThrow();
        return switch (type) {
            case RENDER_FAILED ->
                report.findings().stream().noneMatch(one -> one.id().equals(FindingType.CANNOT_RUN.id()));
            case CANNOT_RUN ->
                report.findings().stream()
                        .filter(one -> !one.isOfDisturbance() && one.kind() != Kind.WARNING)
                        .allMatch(one -> one.id().equals(id) && !one.isOpen());
            // Only a change shows it.
            case REGRESSION -> false;
            case NOT_STARTED, UNSUPPORTED -> hasStarted;
            default -> hasStarted && hasTried(report, accepted, type) && !hasDoubt(report, accepted);
        };
    }

    /** Whether all disturbances have run in which the finding is accepted. A missing service shows at the start already. */
    private boolean hasTried(JobReport report, Accepted accepted, FindingType type) {
        if (!accepted.against().isEmpty()) {
            return report.steps().containsAll(accepted.against());
        }
        boolean wasDisturbed = !report.steps().contains(JobFinding.START);
        return !given.has(TrialKeys.AGAINST) && (wasDisturbed || type == FindingType.MISSING_SERVICE);
    }

    private static boolean hasDoubt(JobReport report, Accepted accepted) {
        return report.findings().stream().anyMatch(one -> one.kind() == Kind.DOUBT && accepted.coversStep(one.step()));
    }
}
