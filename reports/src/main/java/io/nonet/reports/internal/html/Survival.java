package io.nonet.reports.internal.html;

import io.nonet.observe.Advice;
import io.nonet.observe.Diagnosis;
import io.nonet.observe.Finding;
import io.nonet.observe.Location;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Details;
import io.nonet.observe.Observation.JobTried.Single;
import io.nonet.observe.Verdict;
import io.nonet.reports.model.RunReport;
import io.nonet.reports.model.internal.TrialClaims;
import io.nonet.reports.model.internal.TrialSummary;
import io.nonet.reports.model.internal.Words;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the cells of the report's table that shows how a job survived each disturbance of {@code nonet try}, such as a drain. */
public final class Survival {
    /** The result of a job that came back, but of which nothing was asked. */
    public static final String UNCHECKED = "came back, not checked";

    private static final String ALL_JOBS = "all";
    private static final String NONE = "–";

    private static final List<String> LEADING = List.of("plan", "bad-release", "downtime", "writes");

    private Survival() {}

    public static boolean survived(JobTried tried) {
        return tried.verdict() == Verdict.PASSED;
    }

    /** {@code yes}, {@code no}, {@code not checked}, {@code skipped} or {@code not shown}. */
    public static String word(JobTried tried) {
        return switch (tried.verdict()) {
            case PASSED -> "yes";
            case FAILED -> "no";
            default -> tried.cameBackUnchecked() ? "not checked" : tried.has("skipped") ? "skipped" : "not shown";
        };
    }

    /** {@code survived}, {@code not survived}, {@code came back, not checked}, {@code inconclusive} or {@code unsupported}. */
    public static String result(JobTried tried) {
        return tried.cameBackUnchecked() ? UNCHECKED : result(tried.verdict());
    }

    public static String result(Verdict verdict) {
        return switch (verdict) {
            case PASSED -> "survived";
            case FAILED -> "not survived";
            case INCONCLUSIVE, VACUOUS -> "inconclusive";
            case UNSUPPORTED -> "unsupported";
        };
    }

    /** The job's id; {@code all} for several {@linkplain #together together}, and in runs of earlier releases. */
    public static String job(JobTried tried) {
        return tried.details().map(Details::job).orElse(ALL_JOBS);
    }

    public static boolean hasSeveralJobs(List<JobTried> tried) {
        return tried.stream().map(Survival::job).distinct().count() > 1;
    }

    /** The results of all jobs for each disturbance. */
    public static Collection<List<JobTried>> byDisturbance(List<JobTried> tried) {
        return tried.stream()
                .collect(Collectors.groupingBy(JobTried::disturbance, LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    /** The rows of the table: one for each disturbance, or one for each job where their results differ. */
    public static List<JobTried> rows(List<JobTried> tried) {
        return byDisturbance(tried).stream()
                .flatMap(jobs -> jobs.stream().map(Survival::word).distinct().count() == 1 && hasSeveralJobs(jobs)
                        ? Stream.of(together(jobs))
                        : jobs.stream())
                .toList();
    }

    /** One result for all jobs in a disturbance. It has the worst verdict. */
    public static JobTried together(List<JobTried> jobs) {
        if (jobs.size() == 1) {
            return jobs.get(0);
        }
        JobTried worst = Collections.min(
                jobs,
                Comparator.comparing((JobTried one) -> one.verdict() != Verdict.FAILED)
                        .thenComparing(Survival::survived)
                        .thenComparing(JobTried::cameBackUnchecked));
        List<JobTried> alike =
                jobs.stream().filter(one -> word(one).equals(word(worst))).toList();
        boolean oneReason = alike.size() == jobs.size()
                && alike.stream().map(JobTried::reason).distinct().count() == 1;
        Function<Function<JobTried, Optional<Integer>>, Optional<Integer>> sum =
                field -> jobs.stream().flatMap(one -> field.apply(one).stream()).reduce(Integer::sum);
        Function<Function<JobTried, Optional<Duration>>, Optional<Duration>> longest =
                field -> jobs.stream().flatMap(one -> field.apply(one).stream()).max(Comparator.naturalOrder());
        return new JobTried(
                worst.disturbance(),
                worst.verdict(),
                oneReason || survived(worst)
                        ? worst.reason()
                        : alike.stream()
                                .map(one -> "job " + job(one) + ": " + one.reason())
                                .collect(Collectors.joining("\n")),
                sum.apply(JobTried::requests),
                sum.apply(JobTried::failedRequests),
                longest.apply(JobTried::longestSilence),
                longest.apply(JobTried::backAfter)
                        .filter(any ->
                                jobs.stream().allMatch(one -> one.backAfter().isPresent())),
                jobs.stream().flatMap(one -> one.leftOver().stream()).toList(),
                advice(jobs),
                Optional.of(new Details(
                        ALL_JOBS,
                        "",
                        asked(jobs),
                        notChecked(jobs),
                        all(jobs, Details::findings).stream()
                                .filter(finding -> worst.cameBackUnchecked()
                                        || !finding.id().equals(Finding.NOT_CHECKED))
                                .toList(),
                        all(jobs, Details::singles),
                        // The rule that the sum of the failed requests needs.
                        conditions(Collections.max(
                                alike,
                                Comparator.comparing(one -> one.failedRequests().orElse(0)))),
                        TrialClaims.of(jobs))));
    }

    /** What a reader wants first: how the single instances fared, why they were down for so long, and whether the writes are there. */
    public static List<String> lead(JobTried tried) {
        return Stream.concat(singles(tried).stream(), LEADING.stream().flatMap(id -> notes(tried, note -> note.is(id))))
                .toList();
    }

    /** A sentence for each single instance that was down, or has data. */
    public static List<String> singles(JobTried tried) {
        return all(List.of(tried), Details::singles).stream()
                .filter(single -> !single.downFor().isZero()
                        || !single.cameBack()
                        || single.withData().isPresent())
                .map(Survival::sentence)
                .toList();
    }

    /** The other notes that the reason does not have. */
    public static List<String> remarks(JobTried tried) {
        return notes(tried, note -> !LEADING.contains(note.id())).toList();
    }

    private static Stream<String> notes(JobTried tried, Predicate<Finding> which) {
        return tried.findings().stream()
                .filter(finding -> finding.kind().equals(Finding.NOTE) && which.test(finding))
                .map(Finding::text)
                .filter(text -> !tried.reason().contains(text));
    }

    private static String sentence(Single single) {
        String data = single.withData()
                .map(kept -> kept ? " with its data" : " without its data")
                .orElse("");
        return "Group " + single.group() + " has a single instance. It "
                + (single.downFor().isZero()
                        ? "was never seen down, and " + (single.cameBack() ? "runs" + data : "is not healthy")
                        : "was down for " + Words.seconds(single.downFor().toNanos()) + ", and "
                                + (single.cameBack() ? "came back" + data : "did not come back"))
                + ".";
    }

    /** Each request and check that the results rest on. */
    public static List<String> asked(List<JobTried> tried) {
        return all(tried, Details::asked);
    }

    public static List<String> notChecked(List<JobTried> tried) {
        return all(tried, Details::notChecked);
    }

    private static <T> List<T> all(List<JobTried> tried, Function<Details, List<T>> part) {
        return tried.stream()
                .flatMap(one -> one.details().stream())
                .flatMap(details -> part.apply(details).stream())
                .distinct()
                .toList();
    }

    /** Returns a text such as {@code 4 of 812}, or {@code none sent}; a dash if the disturbance had no effect. */
    public static String requests(JobTried tried) {
        return tried.requests()
                .map(all -> tried.failedRequests().orElse(0) + " of " + all)
                .orElse(
                        survived(tried) || tried.verdict() == Verdict.FAILED || tried.cameBackUnchecked()
                                ? "none sent"
                                : NONE);
    }

    public static Optional<JobTried.Conditions> conditions(JobTried tried) {
        return tried.details().flatMap(Details::conditions);
    }

    /** Returns a text such as {@code some (crash)}; a dash if no request was sent, and in runs of earlier releases. */
    public static String mayFail(JobTried tried) {
        return conditions(tried)
                .filter(any -> tried.requests().isPresent())
                .map(JobTried.Conditions::mayFail)
                .orElse(NONE);
    }

    /** The time until the job was back. One that has answered every request was never away, however long Nomad took to restore it. */
    public static String backAfter(JobTried tried) {
        boolean wasNeverAway = tried.requests().orElse(0) > 0
                && tried.failedRequests().orElse(0) == 0
                && tried.backAfter().isPresent()
                && !tried.has("outage")
                && all(List.of(tried), Details::singles).stream()
                        .allMatch(single -> single.downFor().isZero());
        return wasNeverAway ? "not down" : seconds(tried.backAfter());
    }

    /** Why a row says yes although requests have failed; empty if none does. */
    public static Optional<String> rule(List<JobTried> tried) {
        boolean hasExcused = tried.stream()
                .anyMatch(one -> survived(one) && one.failedRequests().orElse(0) > 0);
        return hasExcused
                ? Optional.of(
                        "After a crash some requests may fail, if the service answers again within 5 s or --max-outage.")
                : Optional.empty();
    }

    /** Each shape of cluster with the disturbances that ran on it. Those of one round have {@code +} between them. */
    public static List<String> clusters(List<JobTried> tried) {
        Map<String, Set<String>> rounds = new LinkedHashMap<>();
        tried.forEach(one -> conditions(one)
                .ifPresent(conditions -> rounds.computeIfAbsent(conditions.cluster(), any -> new LinkedHashSet<>())
                        .add(Stream.concat(Stream.of(one.disturbance()), conditions.togetherWith().stream())
                                .sorted()
                                .collect(Collectors.joining(
                                        " + ", "", conditions.togetherWith().isEmpty() ? "" : " at once")))));
        return rounds.entrySet().stream()
                .map(shape -> shape.getKey() + ": " + String.join(", ", shape.getValue()))
                .toList();
    }

    /** The way to the page with a result's timeline and logs; empty if that is the page of this run. */
    public static Optional<String> pageOf(JobTried tried, RunReport run) {
        return conditions(tried)
                .flatMap(JobTried.Conditions::run)
                .filter(id -> !id.equals(run.started().runId()) && id.matches("\\w[\\w.-]*"))
                .map(id -> "../" + id + "/report.html#timeline");
    }

    /** The failures of a run that its table does not tell already. */
    public static List<RunReport.Failure> otherFailures(RunReport run) {
        return run.failures().stream()
                .filter(failure -> !TrialSummary.repeats(run.tried(), failure.why()))
                .toList();
    }

    /** When a job's failure was recorded, on the run's timeline; empty if it survived. */
    public static Optional<Long> failedAt(JobTried tried, RunReport run) {
        return run.failures().stream()
                .filter(failure ->
                        tried.verdict() == Verdict.FAILED && failure.what().endsWith(": " + tried.disturbance()))
                .map(RunReport.Failure::nanos)
                .findFirst();
    }

    /** Returns a text such as {@code 1.3 s}; a dash if it is not known. */
    public static String seconds(Optional<Duration> time) {
        return time.map(known -> Words.seconds(known.toNanos())).orElse(NONE);
    }

    /** Returns a text such as {@code  (web.nomad:6)}, with a space before it; empty if the line is not known. */
    public static String where(Optional<Location> location) {
        return location.map(known -> " (" + Words.fileName(known.file()) + ":" + known.line() + ")")
                .orElse("");
    }

    /** The advice beside the problems of a run. The run of an earlier release has no diagnosis, so all of its advice is here. */
    public static List<Advice> otherChanges(RunReport run) {
        if (!run.diagnosis().equals(Diagnosis.NONE)) {
            return run.diagnosis().otherChanges();
        }
        // Newer advice has an edit, and stands only if a diagnosis has it.
        return advice(run.tried()).stream()
                .filter(advice -> advice.edit().isEmpty())
                .toList();
    }

    /** The advice from all trials, each once; that from failed trials comes first. */
    public static List<Advice> advice(List<JobTried> tried) {
        Map<String, Advice> byLines = new LinkedHashMap<>();
        tried.stream()
                .sorted(Comparator.comparing(Survival::survived))
                .flatMap(one -> one.advice().stream())
                .forEach(change -> byLines.putIfAbsent(change.lines(), change));
        return List.copyOf(byLines.values());
    }
}
