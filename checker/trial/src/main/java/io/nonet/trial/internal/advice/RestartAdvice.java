package io.nonet.trial.internal.advice;

import io.nonet.jobs.internal.model.CheckBlock;
import io.nonet.jobs.internal.model.RestartBlock;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.observe.Advice;
import io.nonet.trial.internal.finding.AdviceKind;
import io.nonet.trial.internal.round.Group;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Suggests changes of a job file with which Nomad keeps trying to run a failing task. */
public final class RestartAdvice {
    public static final String WITHOUT_LIMIT = """
            reschedule {
              attempts       = 0
              delay          = "5s"
              delay_function = "constant"
              unlimited      = true
            }""";

    private static final Duration SHORT_INTERVAL = Duration.ofSeconds(30);
    private static final int USUAL_LIMIT = 3;

    private RestartAdvice() {}

    /** Empty if Nomad never gives this task up, not even for hours. */
    public static Optional<Advice> keepTrying(Group group, String task) {
        return group.task(task)
                .filter(block -> group.isGivenUpFor(block) || block.restart().pausesForHours())
                .map(block -> {
                    if (!group.isSystem() && block.restart().fails()) {
                        return ServiceAdvice.inGroup(
                                group,
                                AdviceKind.UNLIMITED_RESCHEDULE,
                                "Let Nomad reschedule without a limit. Else it gives up on an instance that keeps failing.",
                                WITHOUT_LIMIT);
                    }
                    // Nomad refuses an interval that is too short for the attempts, and that mode without any.
                    Duration interval = Collections.max(List.of(
                            SHORT_INTERVAL,
                            block.restart()
                                    .longestDelay()
                                    .plusSeconds(1)
                                    .multipliedBy(Math.max(1, block.restart().attempts()))));
                    Advice advice = ServiceAdvice.inGroup(
                            group,
                            AdviceKind.UNLIMITED_RESTARTS,
                            "Let Nomad restart the task for ever, with a short pause when its attempts are used up."
                                    + (group.isSystem() ? " Nothing replaces a failed instance of a system job." : ""),
                            ServiceAdvice.inTask(task, restartForEver(block.restart(), interval)));
                    return ServiceAdvice.withValue(advice, List.of(task), interval.toSeconds());
                });
    }

    private static String restartForEver(RestartBlock restart, Duration interval) {
        List<String> lines = new ArrayList<>(restart.attempts() == 0 ? List.of("attempts = 1") : List.of());
        if (restart.fails()) {
            lines.add("mode = \"delay\"");
        }
        if (!restart.interval().equals(interval)) {
            lines.add("interval = \"" + interval.toSeconds() + "s\"");
        }
        return ServiceAdvice.settings("restart", lines);
    }

    /** For the first service of the group, and of each task, that has a check which a hung task fails, and no {@code check_restart} that is on. */
    public static List<Advice> checkRestart(Group group) {
        Map<Optional<String>, Advice> byOwner = new LinkedHashMap<>();
        for (ServiceBlock service : group.services()) {
            if (service.checks().stream()
                    .anyMatch(check -> check.timeToRestart().isPresent())) {
                continue;
            }
            service.checks().stream()
                    .filter(check ->
                            !check.type().equals("tcp") && !check.interval().isZero())
                    .findFirst()
                    .ifPresent(check -> byOwner.putIfAbsent(service.task(), checkRestart(group, service, check)));
        }
        return List.copyOf(byOwner.values());
    }

    /** A service in the group has no grace after a crash, so its limit must outlast a restart. */
    private static Advice checkRestart(Group group, ServiceBlock service, CheckBlock check) {
        Duration restart = group.longestRestart();
        // A single instance is also advised to check more often, and the limit must fit that.
        boolean isShortened = group.count() == 1 && service.task().isEmpty() && ServiceAdvice.mayRunMoreOften(check);
        Duration interval = isShortened ? ServiceAdvice.SHORT_INTERVAL : check.interval();
        long limit = service.task().isPresent() ? USUAL_LIMIT : Math.max(USUAL_LIMIT, restart.dividedBy(interval) + 2);
        boolean hasGrace = check.restartGrace()
                .filter(grace -> grace.compareTo(Group.TO_START) >= 0)
                .isPresent();
        Advice advice = ServiceAdvice.inService(
                group,
                service,
                AdviceKind.CHECK_RESTART,
                "Let Nomad restart a task whose check keeps failing. If its start takes more than "
                        + Group.TO_START.toSeconds() + " s, raise the grace"
                        + (service.task().isPresent() ? "." : " and the limit."),
                (isShortened ? ServiceAdvice.withShortInterval(check) + "\n" : "")
                        + ServiceAdvice.block(
                                "check_restart",
                                "limit = " + limit
                                        + (hasGrace ? "" : "\ngrace = \"" + Group.TO_START.toSeconds() + "s\"")));
        return ServiceAdvice.withValue(advice, List.of(service.name()), limit);
    }
}
