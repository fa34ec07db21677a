package io.nonet.trial.internal.verdict;

import io.nonet.client.nomad.Allocation;
import io.nonet.jobs.internal.model.CheckBlock;
import io.nonet.jobs.internal.model.PortBlock;
import io.nonet.jobs.internal.model.ServiceBlock;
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

    /** The grace of a service in the group begins with the allocation, and not again with a task (Nomad's issue 9431). */
    private Optional<Finding> youngAllocation() {
        Optional<Duration> youngest = new TaskEvents(seen.group(), seen.before(), seen.seen())
                .all().stream()
                        .filter(one -> one.event().type().equals("Restarting")
                                && seen.group().lastingTasks().contains(one.task()))
                        .flatMap(one -> age(one).stream())
                        .min(Comparator.naturalOrder());
        for (ServiceBlock service : seen.group().block().services()) {
            for (CheckBlock check : service.checks()) {
                Duration grace = check.restartGrace().orElse(Duration.ZERO);
                int limit = check.restartLimit().orElse(0);
                if (limit > 0
                        && youngest.filter(age -> age.compareTo(grace) < 0).isPresent()) {
                    return Optional.of(
                            Findings.at(
                                    check.origin(),
                                    FindingType.YOUNG_ALLOCATION.finding(
                                            "This pass rests on a young allocation. The grace of the check_restart of service "
                                                    + service.name()
                                                    + " counts from the start of the allocation, and its "
                                                    + Phrases.time(grace) + " were not over."
                                                    + " Later, a task that has crashed gets only "
                                                    + Phrases.seconds(
                                                            check.interval().multipliedBy(limit - 1L))
                                                    + " to pass the check again. A service in the task gets its grace at each start.")));
                }
            }
        }
        return Optional.empty();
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
