package io.nonet.trial.internal.disturb;

import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.scenarios.workload.Answered;
import io.nonet.trial.internal.jobs.TrialJob;
import io.nonet.trial.internal.round.Findings;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.Requests;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A group that needs a dependency, itself or through others. Make it before the fault, and ask it afterwards how it fared. */
public final class Caller {
    public final Group group;
    public final TrialJob job;

    private final Stage stage;
    private final List<Answered> usual;
    private final Set<String> processesBefore;

    /** What a caller did, in words that continue a sentence about it. */
    public static final class Conduct {
        private final List<String> seen = new ArrayList<>();
        private boolean hasFailed;

        public void note(boolean isGood, String good, String bad) {
            seen.add(isGood ? good : bad);
            hasFailed |= !isGood;
        }

        boolean hasFailed() {
            return hasFailed;
        }

        @Override
        public String toString() {
            return String.join("; it ", seen);
        }
    }

    Caller(Stage stage, Group group) {
        this.stage = stage;
        this.group = group;
        this.job = stage.jobs.of(group);
        this.usual = requests(stage.cluster.timeline().nanos() - Requests.LONG_ENOUGH.toNanos());
        this.processesBefore = processes();
    }

    /** The time that a {@code check_restart} of the group takes to act. */
    Duration toRestart() {
        return group.services().stream()
                .flatMap(service -> service.checks().stream())
                .flatMap(
                        check -> check
                                .restartLimit()
                                .map(limit -> check.cycle().multipliedBy(limit).plus(check.timeToCritical()))
                                .stream())
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    /** Whether it answered during the last fault, and whether it has restarted. */
    Conduct conduct() {
        Conduct conduct = new Conduct();
        List<Answered> during = during();
        if (!during.isEmpty()) {
            long unanswered = during.stream()
                    .filter(request -> !Requests.isAnswered(request))
                    .count();
            long errors = during.stream().filter(Answered::isFailure).count();
            String time = median(during) + " ms in place of " + median(usual);
            conduct.note(
                    unanswered == 0,
                    "answered all " + during.size() + " requests, "
                            + (errors == 0 ? "" : errors + " of them with an error, ") + "in " + time,
                    "did not answer " + unanswered + " of " + during.size() + " requests, which took " + time);
        }
        conduct.note(processes().containsAll(processesBefore), "did not restart", "was restarted");
        return conduct;
    }

    /** Whether it got requests that need an answer during the last fault. */
    public boolean wasAsked() {
        return !during().isEmpty();
    }

    /** Whether one of these took so long. */
    boolean waited(Duration time) {
        return during().stream().anyMatch(request -> request.latency().compareTo(time) >= 0);
    }

    /** What to change; empty if it answered all of them. */
    Optional<Finding> whyUnanswered(String service) {
        List<Answered> unanswered = during().stream()
                .filter(request -> !Requests.isAnswered(request))
                .toList();
        boolean wasUnlisted = unanswered.stream()
                .flatMap(request -> request.error().stream())
                .anyMatch(error -> error.equals(Requests.NO_INSTANCE) || error.matches("(404|503) of .*"));
        return unanswered.stream()
                .findAny()
                .map(any -> Findings.cause(
                        "waits-for-dependency",
                        wasUnlisted
                                ? "No instance of " + group + " stayed healthy without " + service
                                        + ". Let its check ask only for the instance itself."
                                : "Give the calls of " + group + " to " + service
                                        + " a time-out that, with all retries, is shorter than the "
                                        + Phrases.seconds(stage.limits.requestTimeout())
                                        + " that its own clients wait (--request-timeout)."));
    }

    private List<Answered> during() {
        return requests(stage.faults.provedAt()).stream()
                .filter(request -> request.startNanos() + request.latency().toNanos() < stage.faults.heldUntil())
                .toList();
    }

    private List<Answered> requests(long since) {
        return stage.setup.requestsSince(since).stream()
                .filter(some -> some.probe().reaches(group) && some.probe().isRequest())
                .flatMap(some -> some.all().stream())
                .toList();
    }

    private static long median(List<Answered> requests) {
        return requests.stream()
                .mapToLong(request -> request.latency().toMillis())
                .sorted()
                .skip(requests.size() / 2)
                .findFirst()
                .orElse(0);
    }

    /** Changes whenever a task of the group starts again. */
    private Set<String> processes() {
        return job.running.running().stream()
                .filter(group::has)
                .flatMap(one -> one.taskStates().entrySet().stream()
                        .map(task -> one.id() + task.getKey() + task.getValue().restarts()))
                .collect(Collectors.toSet());
    }
}
