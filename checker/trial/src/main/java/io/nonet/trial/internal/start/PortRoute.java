package io.nonet.trial.internal.start;

import io.nonet.jobs.internal.model.CheckBlock;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.Origin;
import io.nonet.jobs.internal.model.PortBlock;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.trial.internal.advice.StartAdvice;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.start.StartCause.Certainty;
import io.nonet.trial.internal.start.TaskProcesses.Socket;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Follows a call from a check or a service to the port at which it arrives, and compares that with where the tasks listen. */
final class PortRoute {
    /** The main ports of web servers, databases and brokers. None is an admin port that opens before another. */
    private static final Set<Integer> MAIN_PORTS =
            Set.of(80, 443, 1433, 1883, 3306, 4222, 5432, 5672, 6379, 11211, 27017);

    private final StartRecord start;
    private final GroupBlock group;
    private final ServiceBlock service;
    private final Optional<CheckBlock> check;
    private final String label;
    private final int called;
    private final TaskBlock task;

    /** Empty if the call does not go to a port of the group on the client, as with {@code address_mode = "driver"}. */
    private final Optional<PortBlock> port;

    private PortRoute(StartRecord start, ServiceBlock service, Optional<CheckBlock> check, int called) {
        this.start = start;
        this.group = start.group().block();
        this.service = service;
        this.check = check;
        this.label = check.map(service::portOf).orElse(service.port());
        this.called = called;
        this.port = group.ports().stream()
                .filter(own -> own.label().equals(label) && start.ports().getOrDefault(label, 0) == called)
                .findFirst();
        TaskBlock usual = start.taskOf(service, label);
        this.task = usual.publishedPorts().contains(label) && group.isolates(usual)
                ? usual
                : group.tasks().stream()
                        .min(Comparator.comparing((TaskBlock own) ->
                                        listening(own, arrival(own)).isEmpty())
                                .thenComparing(own -> !own.name().equals(usual.name())))
                        .orElse(usual);
    }

    /** Empty if a proxy answers the check. */
    static Optional<PortRoute> ofCheck(StartRecord start, ServiceBlock service, CheckBlock check, int called) {
        return check.isExposed()
                ? Optional.empty()
                : Optional.of(new PortRoute(start, service, Optional.of(check), called));
    }

    static Optional<PortRoute> ofService(StartRecord start, ServiceBlock service) {
        return Optional.ofNullable(start.ports().get(service.port()))
                .map(called -> new PortRoute(start, service, Optional.empty(), called))
                .filter(route -> route.port.isPresent());
    }

    /** Empty if the call should arrive, or the task's sockets are not known. */
    Optional<StartCause> cause() {
        if (!start.processes().containsKey(task.name())) {
            return Optional.empty();
        }
        List<Socket> there = listening(task, arrival(task));
        if (port.isPresent() && service.isAtHost()) {
            if (group.isInBridge() && !task.networkMode().isEmpty()) {
                return Optional.of(cause(
                                Certainty.LIKELY_MISMATCH,
                                task.origin(),
                                "has network_mode = \"" + task.networkMode()
                                        + "\", which takes it out of the group's bridge network, where port " + label
                                        + " leads.")
                        .withRemedy("Remove network_mode from its config."));
            }
            if (group.isolates(task)
                    && !task.publishedPorts().contains(label)
                    && !start.sockets(task).isEmpty()) {
                return Optional.of(unpublished(port.get(), there));
            }
        }
        if (there.isEmpty()) {
            return Optional.of(otherPorts().isEmpty() ? silent() : elsewhere());
        }
        if (there.stream().allMatch(Socket::isLoopback)) {
            return Optional.of(cause(
                            Certainty.LIKELY_MISMATCH,
                            task.origin(),
                            "listens only on the loopback address " + there.get(0) + ", which " + caller()
                                    + " cannot reach.")
                    .withRemedy(
                            service.usesConnect()
                                    ? "Give the service a check of HTTP or gRPC with expose = true, which goes through its proxy."
                                    : "Let it listen on 0.0.0.0."));
        }
        if (check.isPresent() && there.stream().allMatch(Socket::isUdp)) {
            return Optional.of(cause(
                            Certainty.POSSIBLE_MISMATCH,
                            callerOrigin(),
                            "listens on port " + arrival(task) + " only for UDP, but " + caller() + " uses TCP.")
                    .withRemedy("Check a port of TCP, or use a script check."));
        }
        if (port.isEmpty() && isMapped(task) && service.isAtHost()) {
            return Optional.of(cause(
                            Certainty.POSSIBLE_MISMATCH,
                            callerOrigin(),
                            "listens on port " + called + " of its own network, but " + caller()
                                    + " calls that port of the client.")
                    .withRemedy(
                            check.filter(own -> own.type().equals("http")).isPresent()
                                            && start.ports().containsKey(label)
                                    ? "The task has redirected the check there. Give the check a path that answers without a redirect."
                                    : "Name the label of a port with to = " + called + " instead of the number."));
        }
        return Optional.empty();
    }

    private StartCause unpublished(PortBlock block, List<Socket> there) {
        List<Integer> others = otherPorts();
        boolean lacksTo = there.isEmpty() && others.size() == 1;
        // A task outside a container may yet open the port.
        Certainty certainty = group.tasks().stream().filter(TaskBlock::lasts).allMatch(group::isolates)
                ? Certainty.MISMATCH
                : Certainty.WAITING;
        StartCause cause = cause(
                        certainty,
                        task.origin(),
                        "does not publish port " + label + ", since its config lacks it in ports. So " + caller()
                                + " cannot reach its container"
                                + (lacksTo ? ", which listens on port " + others.get(0) + "." : "."))
                .withChange(StartAdvice.publish(start.group(), task, label));
        return lacksTo ? cause.withChange(StartAdvice.mapTo(start.group(), block, others.get(0))) : cause;
    }

    private StartCause silent() {
        TaskLog log = start.log(task.name());
        List<String> all = start.sockets(task).stream()
                .filter(socket -> !socket.isUdp())
                .map(Socket::toString)
                .toList();
        String text = all.isEmpty()
                ? "runs, but listens on no port, so " + caller() + " cannot connect. "
                : "listens on " + Phrases.some(all) + ", but not on port " + label + ", which " + caller() + " uses. ";
        StartCause cause =
                cause(Certainty.WAITING, all.isEmpty() ? task.origin() : callerOrigin(), text + log.summary());
        Optional<String> otherLabel = group.ports().stream()
                .filter(other -> !other.label().equals(label)
                        && !listening(task, inside(other)).isEmpty())
                .findFirst()
                .map(other -> "Let it listen there, or use port = \"" + other.label() + "\", on which it does.");
        return KnownErrors.remedy(start.group(), task, String.join("\n", log.errors()))
                .or(() -> otherLabel)
                .map(cause::withRemedy)
                .orElse(cause);
    }

    private StartCause elsewhere() {
        List<Integer> others = otherPorts();
        int likely = others.get(0);
        boolean isLoopback = listening(task, likely).stream().allMatch(Socket::isLoopback);
        String listens = "listens on port "
                + Phrases.some(others.stream().map(String::valueOf).toList())
                + (isLoopback ? " of the loopback address" : "") + ", but " + caller();
        if (port.isEmpty()) {
            return cause(Certainty.POSSIBLE_MISMATCH, callerOrigin(), listens + " calls port " + called + ".");
        }
        PortBlock block = port.get();
        boolean ignoresTo = !isMapped(task) && block.to() == likely;
        String why = !isMapped(task)
                ? (block.isStatic() ? "which is " + called : "a dynamic port") + " of the client."
                        + (ignoresTo ? " Its \"to\" maps nothing in the host's network." : "")
                : block.to() > 0
                        ? "which has to = " + block.to() + "."
                        : "which has no \"to\", and so leads to "
                                + (block.isStatic() ? "port " + called : "a dynamic port") + ".";
        StartCause cause = cause(
                ignoresTo ? Certainty.MISMATCH : certainty(block, likely, isLoopback),
                block.origin(),
                listens + " uses port " + label + ", " + why);
        if (isLoopback || (likely == called && !block.isStatic())) {
            return cause.withRemedy("Let it listen on 0.0.0.0, and on the port in NOMAD_PORT_" + label + ".");
        }
        if (others.size() > 1 && !isMain(likely) && !ignoresTo) {
            return cause.withRemedy("Set \"" + (isMapped(task) ? "to" : "static") + "\" of port " + label
                    + " to the right one of these.");
        }
        return cause.withChange(
                isMapped(task)
                        ? StartAdvice.mapTo(start.group(), block, likely)
                        : StartAdvice.fixAt(start.group(), block, likely));
    }

    /** A task that knows its port may open an admin port first. Only the job file is likely to tell it a dynamic one. */
    private Certainty certainty(PortBlock block, int listensOn, boolean isLoopback) {
        boolean mayBeAnothers =
                !group.isolates(task) && start.group().mainTasks().count() > 1;
        if (start.namedPorts().contains(label)
                || start.exposedPorts().contains(arrival(task))
                || isLoopback
                || mayBeAnothers) {
            return Certainty.POSSIBLE_MISMATCH;
        }
        if (isMain(listensOn)) {
            return Certainty.MISMATCH;
        }
        return block.to() > 0 || block.isStatic() ? Certainty.POSSIBLE_MISMATCH : Certainty.LIKELY_MISMATCH;
    }

    /** The task's ports of TCP that no other label leads to, the likeliest first. */
    private List<Integer> otherPorts() {
        List<Integer> taken = group.ports().stream()
                .filter(other -> !other.label().equals(label))
                .map(this::inside)
                .toList();
        List<Socket> free = start.sockets(task).stream()
                .filter(socket -> !socket.isUdp() && !taken.contains(socket.port()))
                .toList();
        boolean anyOpen = !free.stream().allMatch(Socket::isLoopback);
        return free.stream()
                .filter(socket -> !anyOpen || !socket.isLoopback())
                .map(Socket::port)
                .distinct()
                .sorted(Comparator.comparing((Integer number) -> !isMain(number))
                        .thenComparing(number -> number))
                .toList();
    }

    private int inside(PortBlock block) {
        return block.to() > 0 ? block.to() : start.ports().getOrDefault(block.label(), 0);
    }

    private boolean isMain(int number) {
        return MAIN_PORTS.contains(number) || start.exposedPorts().equals(Set.of(number));
    }

    private boolean isMapped(TaskBlock own) {
        return group.isolates(own) || group.isInBridge();
    }

    private int arrival(TaskBlock own) {
        return port.map(PortBlock::to).filter(to -> to > 0 && isMapped(own)).orElse(called);
    }

    private List<Socket> listening(TaskBlock own, int number) {
        return start.sockets(own).stream()
                .filter(socket -> socket.port() == number)
                .toList();
    }

    private String caller() {
        return (check.isPresent() ? "the check of " : "a caller of ") + service;
    }

    private Origin callerOrigin() {
        return check.map(CheckBlock::origin).orElse(service.origin());
    }

    private StartCause cause(Certainty certainty, Origin origin, String predicate) {
        return new StartCause(
                FindingType.CLOSED_PORT, certainty, task.name(), origin, "Task " + task.name() + " " + predicate);
    }
}
