package io.nonet.trial.internal.advice;

import io.nonet.jobs.internal.model.ProxyBlock;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.observe.Observation.JobTried.Advice;
import io.nonet.scenarios.trial.Balancer;
import io.nonet.trial.internal.round.Findings;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.ServiceProbe;
import java.util.List;
import java.util.Optional;

/** What to add to the services of a group. */
final class ServiceAdvice {
    private ServiceAdvice() {}

    /**
     * A check for the first service that is asked and has none. It repeats the user's GET request, or else only connects: any path would be a guess.
     *
     * @param probes those that reach the group
     * @return empty if no such service can get either check
     */
    static Optional<Advice> check(Group group, List<ServiceProbe> probes) {
        return ServiceProbe.asked(group, probes).stream()
                .filter(service -> service.checks().isEmpty())
                .flatMap(service -> request(service, probes).stream()
                        .map(request -> inService(
                                group,
                                service,
                                "check",
                                "Add a health check. Without one, Nomad and callers take an instance for healthy before it can answer.",
                                block("check", request + "\ninterval = \"2s\"\ntimeout  = \"1s\""))))
                .findFirst();
    }

    private static Optional<String> request(ServiceBlock service, List<ServiceProbe> probes) {
        Optional<String> http = probes.stream()
                .filter(probe -> probe.service().equals(service.name())
                        && probe.speaksHttp()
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
        String tag = balancer == Balancer.TRAEFIK
                ? "traefik." + (probe.lookup().inNomad() ? "nomad" : "consulcatalog") + ".canary=true"
                : "canary";
        return inService(
                group,
                group.services().stream()
                        .filter(own -> own.name().equals(probe.service()))
                        .findFirst()
                        .orElseThrow(),
                "canary_tags",
                "Give canaries tags without the users' route. " + balancer.label()
                        + " sent users' requests to a broken one.",
                "canary_tags = [\"" + tag + "\"]");
    }

    static Advice inService(Group group, ServiceBlock service, String stanza, String why, String lines) {
        String block = block("service", "name = \"" + service.name() + "\"\n\n" + lines);
        return new Advice(
                stanza,
                why,
                block(
                        "group \"" + group.name() + "\"",
                        service.task()
                                .map(task -> block("task \"" + task + "\"", block))
                                .orElse(block)),
                Findings.location(service.origin()));
    }

    static Advice inGroup(Group group, String stanza, String why, String lines) {
        return new Advice(
                stanza, why, block("group \"" + group.name() + "\"", lines), Findings.location(group.origin()));
    }

    static String block(String head, String lines) {
        return head + " {\n" + lines.indent(2).replaceAll("(?m)^ +$", "") + "}";
    }
}
