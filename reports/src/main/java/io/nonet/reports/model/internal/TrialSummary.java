package io.nonet.reports.model.internal;

import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Verdict;
import io.nonet.support.internal.MessageText;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sums up the results of {@code nonet try} for all jobs and disturbances in one sentence. */
public final class TrialSummary {

    private static final int MOST_NAMED = 3;

    /** A report shortens long texts. */
    private static final int COMPARED_LENGTH = 150;

    private TrialSummary() {}

    /** Returns a text such as {@code job web failed 1 of 7 disturbances (drained-client)}, for at least one result. */
    public static String of(List<JobTried> tried) {
        List<JobTried> failed =
                tried.stream().filter(one -> one.verdict() == Verdict.FAILED).toList();
        return ofDisturbances(tried) + singles(failed.isEmpty() ? tried : failed);
    }

    /** Returns that sentence without how single instances fared. */
    public static String ofDisturbances(List<JobTried> tried) {
        List<JobTried> failed =
                tried.stream().filter(one -> one.verdict() == Verdict.FAILED).toList();
        Collection<List<JobTried>> rounds = tried.stream()
                .collect(Collectors.groupingBy(JobTried::disturbance))
                .values();
        String all = rounds.size() == 1 ? tried.get(0).disturbance() : rounds.size() + " disturbances";
        if (!failed.isEmpty()) {
            List<String> lost =
                    failed.stream().map(JobTried::disturbance).distinct().toList();
            return jobs(failed) + " failed "
                    + (rounds.size() == 1
                            ? all
                            : lost.size() + " of " + all + " (" + MessageText.some(lost, MOST_NAMED) + ")");
        }
        long passed = rounds.stream().filter(TrialSummary::isSurvived).count();
        if (passed == 0) {
            return "nothing shows whether " + jobs(tried) + " can survive " + all;
        }
        String survivors = tried.stream().anyMatch(one -> one.has("stand-ins"))
                ? "the stand-ins of " + jobs(tried) + " survived "
                : jobs(tried) + " passed ";
        if (passed == 2 && rounds.size() == 2) {
            return survivors + "both disturbances";
        }
        return survivors + (rounds.size() == 1 ? "" : passed == rounds.size() ? "all " : passed + " of ") + all;
    }

    public static boolean isSurvived(List<JobTried> jobs) {
        return jobs.stream().allMatch(job -> job.verdict() == Verdict.PASSED);
    }

    /** Whether a text has the reason of a result that is no yes. */
    public static boolean repeats(List<JobTried> tried, String text) {
        return tried.stream()
                .filter(one -> one.verdict() != Verdict.PASSED)
                .flatMap(one -> one.reason().strip().lines().limit(1))
                .anyMatch(line -> text.contains(line.substring(0, Math.min(line.length(), COMPARED_LENGTH))));
    }

    /** The lines of a trial's reason that its results do not have. It lists those under a heading, indented. */
    public static Stream<String> untold(List<JobTried> tried, String reason) {
        boolean listsThem = tried.stream()
                .anyMatch(one -> one.verdict() != Verdict.PASSED && reason.contains("\n  - " + one.disturbance()));
        return listsThem ? reason.lines().skip(1).filter(line -> !line.startsWith(" ")) : reason.lines();
    }

    private static String jobs(List<JobTried> tried) {
        List<String> ids = tried.stream()
                .flatMap(one -> one.details().stream())
                .map(JobTried.Details::job)
                .distinct()
                .toList();
        return ids.isEmpty() ? "the job" : (ids.size() == 1 ? "job " : "jobs ") + MessageText.some(ids, MOST_NAMED);
    }

    private static String singles(List<JobTried> tried) {
        List<JobTried.Single> singles = tried.stream()
                .flatMap(one -> one.details().stream())
                .flatMap(details -> details.singles().stream())
                .toList();
        long down = singles.stream()
                .mapToLong(single -> single.downFor().toNanos())
                .max()
                .orElse(0);
        List<String> fatal = tried.stream()
                .filter(one -> one.details().stream()
                        .flatMap(details -> details.singles().stream())
                        .anyMatch(single -> !single.cameBack()))
                .map(JobTried::disturbance)
                .distinct()
                .toList();
        if (!fatal.isEmpty()) {
            return "; a single instance did not recover from " + MessageText.some(fatal, MOST_NAMED);
        }
        boolean lostData = singles.stream().anyMatch(single -> single.withData().equals(Optional.of(false)));
        return down == 0
                ? ""
                : "; a single instance was down for up to " + Words.seconds(down)
                        + (lostData ? ", and data was lost" : "");
    }
}
