package io.nonet.trial.internal.start;

import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.trial.internal.round.Group;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Applies all rules that explain why an allocation does not become healthy. */
public final class StartRules {
    private StartRules() {}

    /** Why an instance is not healthy, the most telling first. Empty if nothing explains it. */
    public static List<StartCause> causes(StartRecord start) {
        List<StartCause> causes = new ArrayList<>(FailedTasks.causes(start));
        // While a task is down, checks and other tasks only find that.
        if (causes.stream().allMatch(cause -> start.runs(cause.task()))) {
            List<StartCause> waiting = WaitingTasks.causes(start);
            causes.addAll(waiting.isEmpty() ? FailedChecks.causes(start) : waiting);
        }
        causes.sort(Comparator.comparing(StartCause::certainty));
        causes.addAll(Deadlines.causes(start));
        return List.copyOf(causes);
    }

    /** The services whose port no check calls, and that callers reach through the client. */
    public static List<ServiceBlock> uncheckedServices(Group group) {
        return group.services().stream()
                .filter(service -> !service.port().isEmpty() && service.isAtHost() && !service.usesConnect())
                .filter(service -> service.checks().stream()
                        .noneMatch(check -> !check.type().equals("script")
                                && service.portOf(check).equals(service.port())))
                .toList();
    }

    /** Why the ports of these lead nowhere, although the instance is healthy. */
    public static List<StartCause> deadEnds(StartRecord start) {
        return uncheckedServices(start.group()).stream()
                .flatMap(service -> PortRoute.ofService(start, service).flatMap(PortRoute::cause).stream())
                .toList();
    }
}
