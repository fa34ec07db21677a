package io.nonet.trial.internal.disturb;

import io.nonet.scenarios.workload.Answered;
import io.nonet.trial.internal.jobs.TrialJob;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.JobObservation.Conduct;
import io.nonet.trial.internal.round.Requests;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A task group that depends on a service whose calls are about to be broken, directly or through other groups. Create it before the fault,
 * and ask it afterwards how the group has behaved.
 */
final class Caller {
    final TrialJob job;

    private final Group group;
    private final RoundContext context;
    private final List<Answered> usual;
    private final Set<String> processesBefore;

    Caller(RoundContext context, Group group) {
        this.context = context;
        this.group = group;
        this.job = context.jobs.of(group);
        this.usual = requests(context.cluster.timeline().nanos() - Requests.LONG_ENOUGH.toNanos());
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

    /** How it answered during the last fault, and whether it has restarted. */
    Conduct conduct() {
        List<Answered> during = during();
        List<Answered> unanswered =
                during.stream().filter(request -> !Requests.isAnswered(request)).toList();
        return new Conduct(
                group.job(),
                group.name(),
                during.size(),
                unanswered.size(),
                during.stream().filter(Answered::isFailure).count(),
                median(during),
                median(usual),
                during.stream()
                        .map(Answered::latency)
                        .max(Comparator.naturalOrder())
                        .orElse(Duration.ZERO),
                unanswered.stream().anyMatch(Requests::foundNoInstance),
                !processes().containsAll(processesBefore));
    }

    private List<Answered> during() {
        return requests(context.faults.provedAt()).stream()
                .filter(request -> request.startNanos() + request.latency().toNanos() < context.faults.heldUntil())
                .toList();
    }

    private List<Answered> requests(long since) {
        return context.setup.requestsSince(since).stream()
                .filter(some -> some.probe().reaches(group) && some.probe().isRequest())
                .flatMap(some -> some.all().stream())
                .toList();
    }

    private static Duration median(List<Answered> requests) {
        return requests.stream()
                .map(Answered::latency)
                .sorted()
                .skip(requests.size() / 2)
                .findFirst()
                .orElse(Duration.ZERO);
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
