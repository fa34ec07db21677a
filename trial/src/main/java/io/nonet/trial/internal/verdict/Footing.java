package io.nonet.trial.internal.verdict;

import io.nonet.client.nomad.Allocation;
import io.nonet.jobs.internal.model.CheckBlock;
import io.nonet.jobs.internal.model.PortBlock;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.internal.FindingType;
import io.nonet.trial.internal.round.Findings;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.RoundRecord;
import io.nonet.trial.internal.round.Trait;
import io.nonet.trial.internal.verdict.TaskEvents.Happened;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells what a group's pass rests on that the user's own cluster may not have. */
record Footing(RoundRecord round, GroupRecord seen) {
    List<Finding> notes() {
        return Stream.concat(youngAllocation().stream(), spareClient().stream()).toList();
    }

    /** The checks that have spared a restarted task only since its allocation was young (Nomad's issue 9431). */
    private Stream<CheckBlock> stillInGrace() {
        Optional<Duration> youngest = TaskEvents.of(seen).all().stream()
                .filter(one -> one.event().type().equals("Restarting")
                        && seen.group().lastingTasks().contains(one.task()))
                .flatMap(one -> age(one).stream())
                .min(Comparator.naturalOrder());
        return seen.group().block().services().stream()
                .flatMap(service -> service.checks().stream())
                .filter(check -> check.timeToRestart().isPresent()
                        && youngest.filter(age ->
                                        age.compareTo(check.restartGrace().orElse(Duration.ZERO)) < 0)
                                .isPresent());
    }

    private Optional<Finding> youngAllocation() {
        return stillInGrace()
                .findFirst()
                .map(check -> Findings.at(
                        check.origin(),
                        FindingType.YOUNG_ALLOCATION.finding(
                                "This pass rests on a young allocation. " + grace(check))));
    }

    private String grace(CheckBlock check) {
        return "The grace of the check_restart in " + seen.group()
                + " counts from the start of the allocation, and its "
                + Phrases.time(check.restartGrace().orElseThrow()) + " were not over."
                + " Later, a task that has crashed gets only "
                + Phrases.seconds(check.timeToRestart().orElseThrow())
                + " to pass the check again. A service in the task gets its grace at each start.";
    }

    /** The failure of a single instance that its {@code check_restart} would have interrupted in its start, had it been older; with the cause. */
    List<Finding> outageWhenOlder() {
        Duration down = round.downFor(seen);
        Duration limit = round.limits().acceptableOutage();
        Duration delay = seen.group().block().tasks().stream()
                .filter(TaskBlock::isMain)
                .map(task -> task.restart().longestDelay())
                .min(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
        if (!round.impact().has(Trait.KILLS_TASK) || !round.isSingle(seen.group()) || down.compareTo(limit) > 0) {
            return List.of();
        }
        for (CheckBlock check : stillInGrace().toList()) {
            Duration wasted = check.timeToRestart().orElseThrow();
            // The check fails up to one cycle after the crash, and passes up to one after the start.
            boolean interruptsTheStart =
                    wasted.compareTo(delay) > 0 && wasted.plus(check.cycle()).compareTo(down) < 0;
            if (interruptsTheStart && down.plus(wasted).compareTo(limit) > 0) {
                return List.of(
                        FindingType.OUTAGE.finding(
                                "Computed, not waited for: " + seen.group() + " was down for " + Phrases.seconds(down)
                                        + ". In an older allocation its check_restart interrupts that start, and it is down for at least "
                                        + Phrases.seconds(down.plus(wasted))
                                        + round.limits().tooLong(),
                                down.plus(wasted)),
                        Findings.at(check.origin(), FindingType.CHECK_RESTART.finding(grace(check))));
            }
        }
        return List.of();
    }

    private static Optional<Duration> age(Happened one) {
        Instant created = one.allocation().createTime();
        Instant time = one.event().time();
        return created == null || time == null ? Optional.empty() : Optional.of(Duration.between(created, time));
    }

    private Optional<Finding> spareClient() {
        Group group = seen.group();
        boolean needsOwnClient = group.block().ports().stream().anyMatch(PortBlock::isStatic)
                || group.block().placement().constraints().stream()
                        .anyMatch(rule -> rule.operator().equals("distinct_hosts"));
        long clients = Stream.concat(seen.before().stream(), seen.seen().stream())
                .map(Allocation::nodeName)
                .distinct()
                .count();
        if (group.isSystem() || !needsOwnClient || clients <= group.count()) {
            return Optional.empty();
        }
        String text = "This pass rests on a spare client, since each instance of " + group
                + " needs a client of its own. With only " + Phrases.count(group.count(), "client") + ", ";
        if (round.impact().has(Trait.UPDATES) && group.block().update().canary().orElse(0) > 0) {
            return Optional.of(
                    FindingType.SPARE_CLIENT.finding(text + "its canary finds no room, and the update hangs."));
        }
        return Optional.of(FindingType.SPARE_CLIENT.finding(
                        text + "nothing replaces an instance while its client is away."))
                .filter(any -> round.impact().has(Trait.TAKES_CLIENT_AWAY) && group.count() > 1);
    }
}
