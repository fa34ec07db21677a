package io.nonet.trial.internal.advice;

import io.nonet.jobs.internal.model.CheckBlock;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.Origin;
import io.nonet.jobs.internal.model.PlacementRules.Spread;
import io.nonet.jobs.internal.model.ProxyBlock;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.observe.Advice;
import io.nonet.observe.Advice.Edit;
import io.nonet.scenarios.trial.Balancer;
import io.nonet.trial.internal.finding.AdviceKind;
import io.nonet.trial.internal.round.Findings;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.ServiceProbe;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Suggests additions to the services of a task group, such as checks, and wraps any suggestion in the HCL blocks that it belongs in. */
public final class ServiceAdvice {
    static final Duration SHORT_INTERVAL = Duration.ofSeconds(2);

    private ServiceAdvice() {}

    /**
     * A check for the first service that is asked and has none. It repeats the user's GET request, or else only connects: any path would be a guess.
     *
     * @param probes those that reach the group
     * @return empty if no such service can get either check
     */
    public static Optional<Advice> check(Group group, List<ServiceProbe> probes) {
        return ServiceProbe.asked(group, probes).stream()
                .filter(service -> service.checks().isEmpty())
                .flatMap(service -> request(service, probes).stream()
                        .map(request -> inService(
                                group,
                                service,
                                AdviceKind.CHECK,
                                "Add a health check. Without one, Nomad and callers take an instance for healthy before it can answer.",
                                block("check", request + "\ninterval = \"2s\"\ntimeout  = \"1s\""))))
                .findFirst();
    }

    private static Optional<String> request(ServiceBlock service, List<ServiceProbe> probes) {
        Optional<String> http = probes.stream()
                .filter(probe -> probe.service().equals(service.name())
                        && probe.speaksHttp()
                        && !probe.call().isGuessed()
                        && probe.through().isEmpty()
                        && probe.call().method().equals("GET"))
                .findFirst()
                .map(probe -> probe.call().path().replaceFirst("[?\"\\\\$%].*", ""))
                .map(path -> "type     = \"http\"\npath     = \"" + path + "\"");
        // Nomad refuses a TCP check in the mesh, where a check reaches the task only through Envoy.
        if (service.proxy().isPresent()) {
            return http.filter(any -> service.has(ProxyBlock.Kind.PROXY)).map(lines -> lines + "\nexpose   = true");
        }
        // A check needs the label of a port.
        return service.port().matches("\\d*") ? Optional.empty() : Optional.of(http.orElse("type     = \"tcp\""));
    }

    /** Tags with which a balancer leaves the canaries of a probe's service out. */
    static Advice canaryTags(Group group, ServiceProbe probe, Balancer balancer) {
        // Traefik reads the tags of all instances together, so traefik.enable=false would take the whole service off.
        String tag = balancer != Balancer.FABIO
                ? "traefik." + (probe.lookup().inNomad() ? "nomad" : "consulcatalog") + ".canary=true"
                : "canary";
        return inService(
                group,
                group.services().stream()
                        .filter(own -> own.name().equals(probe.service()))
                        .findFirst()
                        .orElseThrow(),
                AdviceKind.CANARY_TAGS,
                "Give canaries tags without the users' route. " + balancer.label()
                        + " sent users' requests to a broken one.",
                "canary_tags = [\"" + tag + "\"]");
    }

    static Advice inService(Group group, ServiceBlock service, AdviceKind kind, String why, String lines) {
        String block = block("service", "name = \"" + service.name() + "\"\n\n" + lines);
        return at(service.origin(), group, kind, why, around(service, block));
    }

    /** A {@code check_restart} counts checks, so more of them would make it restart a task that is only starting. */
    public static boolean mayRunMoreOften(CheckBlock check) {
        return check.interval().compareTo(SHORT_INTERVAL.multipliedBy(2)) > 0
                && check.timeToRestart().isEmpty();
    }

    static String withShortInterval(CheckBlock check) {
        return block(
                "check", "type     = \"%s\"\ninterval = \"%ds\"".formatted(check.type(), SHORT_INTERVAL.toSeconds()));
    }

    public static Advice interval(Group group, ServiceBlock service, CheckBlock check) {
        String why = "Check more often. Callers find a new instance only when its check has passed, up to "
                + Phrases.seconds(check.interval()) + " after it is ready.";
        String lines = block("service", "name = \"" + service.name() + "\"\n" + withShortInterval(check));
        return at(check.origin(), group, AdviceKind.CHECK_INTERVAL, why, around(service, lines));
    }

    private static String around(ServiceBlock service, String block) {
        return service.task().map(task -> inTask(task, block)).orElse(block);
    }

    /** A block with these lines of the form {@code name = value}, aligned as {@code nomad fmt} does it. */
    public static String settings(String name, List<String> lines) {
        int width = lines.stream().mapToInt(line -> line.indexOf(" = ")).max().orElse(0);
        return block(
                name,
                lines.stream()
                        .map(line -> line.replaceFirst(" = ", " ".repeat(width - line.indexOf(" = ")) + " = "))
                        .collect(Collectors.joining("\n")));
    }

    public static Advice inGroup(Group group, AdviceKind kind, String why, String lines) {
        return at(blockOf(group, kind), group, kind, why, lines);
    }

    /** The block that such advice changes, if the file has one; else the group. */
    private static Origin blockOf(Group group, AdviceKind kind) {
        GroupBlock own = group.block();
        Origin block = switch (kind.stanza()) {
            case "update" -> own.update().isGiven() ? own.update().origin() : own.origin();
            case "reschedule" -> own.reschedule().origin();
            case "ephemeral_disk" -> own.disk().origin();
            case "spread" ->
                own.placement().spreads().stream()
                        .map(Spread::origin)
                        .findFirst()
                        .orElse(own.origin());
            default -> own.origin();
        };
        return block.isIn(own.origin()) && block.line() > 0 ? block : own.origin();
    }

    /** Advises a spread for instances that all ran in this place. */
    public static Advice spread(Group group, String attribute, String over, String place) {
        String beside = group.block().placement().spreads().stream()
                .findFirst()
                .map(other ->
                        " The spread by " + other.attribute() + " does not keep them apart, so add this one beside it.")
                .orElse("");
        return inGroup(
                group,
                AdviceKind.SPREAD,
                "Spread the instances over the " + over + ". All of them ran " + place + "." + beside,
                block("spread", "attribute = \"" + attribute + "\""));
    }

    /** Advises these lines in the block of a group, at the line of any block. */
    public static Advice at(Origin origin, Group group, AdviceKind kind, String why, String lines) {
        Edit edit = new Edit(kind.id(), Optional.of(group.name()), lines, List.of(), Optional.empty());
        return new Advice(
                kind.stanza(),
                why,
                block("group \"" + group.name() + "\"", lines),
                Findings.location(origin),
                Optional.of(edit));
    }

    /** Advises these lines outside the groups, for the sake of one. */
    public static Advice inJob(Group group, AdviceKind kind, String why, String lines) {
        String block = block("job \"" + group.job() + "\"", lines);
        Edit edit = new Edit(kind.id(), Optional.empty(), block, List.of(), Optional.empty());
        return new Advice(kind.stanza(), why, block, Findings.location(group.origin()), Optional.of(edit));
    }

    /** Returns the advice with the number in its lines that another round may choose differently; see {@link Edit}. */
    public static Advice withValue(Advice advice, List<String> targets, long value) {
        Optional<Edit> edit =
                advice.edit().map(own -> new Edit(own.kind(), own.group(), own.lines(), targets, Optional.of(value)));
        return new Advice(advice.stanza(), advice.why(), advice.lines(), advice.location(), edit);
    }

    public static String inTask(String task, String lines) {
        return block("task \"" + task + "\"", lines);
    }

    public static String block(String head, String lines) {
        return head + " {\n" + lines.indent(2).replaceAll("(?m)^ +$", "") + "}";
    }
}
