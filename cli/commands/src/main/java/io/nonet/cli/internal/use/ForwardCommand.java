package io.nonet.cli.internal.use;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.chaos.link.internal.ListedService;
import io.nonet.cli.internal.command.CliCommand.ClusterCommand;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.command.NameOption;
import io.nonet.cli.internal.use.ServiceLookup.Instances;
import io.nonet.client.internal.Json;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.MachineException;
import io.nonet.jobs.internal.relay.Forwarder;
import io.nonet.jobs.internal.relay.Relay;
import io.nonet.jobs.internal.relay.Target;
import io.nonet.support.internal.MessageText;
import io.nonet.support.internal.NearestWord;
import io.nonet.topology.Agent;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "forward",
        header = "Reach a job's service on a port of this host.",
        description = {
            "Listens on 127.0.0.1, prints that address, and passes each TCP connection to a healthy instance of the"
                    + " service, in Consul or in Nomad. New connections follow the instances through updates, drains and faults.",
            "Runs until you press Ctrl-C. Exit codes: 3 the port is taken or the cluster is gone, 64 no such service."
        },
        footer = {"  ./nonet forward web 8080", "  ./nonet forward postgres --namespace shop --json"})
public final class ForwardCommand extends ClusterCommand {
    private static final int LARGEST_PORT = 65_535;

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(250);

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);

    @Parameters(index = "0", paramLabel = "SERVICE", description = "The name in the job's block service.")
    private String wanted = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "PORT",
            description = "The port on this host. Default: any free port.")
    private int port;

    @Option(
            names = "--namespace",
            paramLabel = "NAME",
            description = "Look only at the services of Nomad's own provider in this namespace.")
    private @Nullable String namespace;

    @Option(
            names = "--json",
            description = "Print a line of JSON at the start and at each change: service, provider, address, port,"
                    + " the healthy instances (node, address, port), and the number of unhealthy ones.")
    private boolean json;

    @Override
    public Integer call() {
        if (port < 0 || port > LARGEST_PORT) {
            throw wrong("PORT: expected 0 to " + LARGEST_PORT + ", found " + port);
        }
        FollowedCluster cluster = new FollowedCluster(context, name());
        ServiceLookup lookup = new ServiceLookup(cluster);
        ListedService service = find(cluster, lookup);
        return UntilInterrupted.run(running -> {
            try (Forwarding forwarding = new Forwarding(cluster, lookup, service)) {
                forwarding.start();
                while (running.goesOnAfter(BETWEEN_LOOKS)) {
                    forwarding.follow();
                }
            }
            terminal.say("nonet: no longer forwarding; the cluster keeps running");
            return ExitCode.OK;
        });
    }

    private ListedService find(FollowedCluster cluster, ServiceLookup lookup) {
        List<ListedService> known = new ArrayList<>();
        List<String> silent = new ArrayList<>();
        for (Agent agent : cluster.now().topology().agents()) {
            lookup.listedIn(agent).ifPresentOrElse(known::addAll, () -> silent.add(agent.title()));
        }
        if (named(known, wanted, namespace).isEmpty()) {
            known.addAll(lookup.declared());
        }
        List<ListedService> named = named(known, wanted, namespace);
        if (named.isEmpty() && !silent.isEmpty()) {
            throw new EnvironmentUnusableException(
                    "Cannot look for service " + wanted + ": no server of " + String.join(" or ", silent) + " answers.",
                    "./nonet status" + NameOption.of(name()) + " shows why.");
        }
        if (named.isEmpty()) {
            throw wrong("cluster " + name() + " has no service " + wanted
                    + (namespace == null ? "" : " in Nomad's namespace " + namespace) + "."
                    + NearestWord.to(
                                    wanted,
                                    known.stream().map(ListedService::name).toList())
                            .filter(word -> !word.equals(wanted))
                            .map(word -> " Did you mean " + word + "?")
                            .orElse("")
                    + "\n  Its services: " + (known.isEmpty() ? "none" : listed(known)));
        }
        if (named.size() > 1) {
            warn(List.of(
                    "the name also fits " + listed(named.subList(1, named.size())) + "; --namespace chooses that"));
        }
        return named.get(0);
    }

    /** The services of this name: that in Consul first, then that in Nomad's default namespace. */
    static List<ListedService> named(List<ListedService> known, String name, @Nullable String namespace) {
        return known.stream()
                .filter(one -> one.name().equals(name))
                .filter(one -> namespace == null || one.namespace().equals(Optional.of(namespace)))
                .distinct()
                .sorted(Comparator.comparing(
                                (ListedService one) -> one.namespace().isPresent())
                        .thenComparing(one -> !one.namespace().equals(Optional.of("default")))
                        .thenComparing(ListedService::toString))
                .toList();
    }

    private static String listed(List<ListedService> services) {
        return services.stream()
                .map(ListedService::toString)
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
    }

    /** Returns a text such as {@code 2 healthy instances: …; 1 fails its checks}. */
    static String inWords(Instances instances) {
        List<Target> healthy = instances.healthy();
        return (healthy.isEmpty()
                        ? "no instance to connect to, so new connections are closed"
                        : MessageText.count(healthy.size(), "healthy instance") + ": "
                                + healthy.stream().map(Target::toString).collect(Collectors.joining(", ")))
                + (instances.unhealthy() == 0 ? "" : "; " + instances.unhealthy() + " not healthy")
                + (instances.unreachable().isEmpty()
                        ? ""
                        : "; no port of a node leads to " + String.join(", ", instances.unreachable())
                                + ". Give the service a port of its group's block network");
    }

    private void note(String change) {
        terminal.say(
                TIME.format(LocalTime.ofInstant(context.clock().instant(), ZoneId.systemDefault())) + " " + change);
    }

    /** The port, the relay behind it, and what was last said about the instances. */
    private final class Forwarding implements AutoCloseable {
        private final FollowedCluster cluster;
        private final ServiceLookup lookup;
        private final InstanceChoice choice;
        private final Forwarder forwarder;

        /** Connections wait for the start in the port's backlog. */
        private volatile Optional<Relay> relay = Optional.empty();

        private ListedService service;
        private Optional<Instances> shown = Optional.empty();
        private boolean isAnswered = true;
        private boolean hadRelay = true;

        Forwarding(FollowedCluster cluster, ServiceLookup lookup, ListedService service) {
            this.cluster = cluster;
            this.lookup = lookup;
            this.service = service;
            this.choice = new InstanceChoice(cluster::nanos, ForwardCommand.this::note);
            try {
                this.forwarder =
                        new Forwarder(port, linger -> relay.orElseThrow().socket(linger), choice);
            } catch (UncheckedIOException e) {
                throw new EnvironmentUnusableException(
                        "Cannot listen on 127.0.0.1:" + port + ": " + e.getMessage() + ".",
                        "Choose another port, or leave it out for any free one.",
                        e);
            }
        }

        private String address() {
            return "127.0.0.1:" + forwarder.address().getPort();
        }

        void start() {
            startRelay();
            Instances first = lookup.instances(service, false)
                    .or(() -> lookup.instances(service, true))
                    .orElse(Instances.NONE);
            choice.use(first.healthy());
            forwarder.start();
            if (!json) {
                terminal.print(address());
            }
            terminal.say("Forwarding " + address() + " to service " + service + ". Press Ctrl-C to end.");
            show(first);
        }

        private void startRelay() {
            relay = Optional.of(Relay.start(cluster.now(), cluster.now().machines()));
        }

        void follow() {
            Optional<Instances> found = lookup.instances(service, false);
            if (found.isPresent() != isAnswered) {
                isAnswered = found.isPresent();
                note(service.provider().title()
                        + (isAnswered
                                ? " answers again"
                                : " does not answer; connections go to the instances that it named last"));
            }
            found.ifPresent(this::show);
            if (found.filter(Instances.NONE::equals).isPresent()) {
                lookElsewhere();
            }
            boolean hasRelay = relay.filter(Relay::answers).isPresent();
            if (!hasRelay || found.filter(some -> some.unreachable().isEmpty()).isEmpty()) {
                // Its machines may have other ports now, or there are new ones.
                cluster.lookAgain();
            }
            if (hasRelay != hadRelay) {
                note(hasRelay ? "the relay answers again" : Relay.FAILED + ", so new connections are closed");
            }
            if (!hasRelay && isAnswered) {
                replaceRelay();
            }
            hadRelay = hasRelay;
        }

        /** A new version of the job may have another provider. */
        private void lookElsewhere() {
            cluster.now().topology().agents().stream()
                    .filter(agent -> agent != service.provider())
                    .flatMap(agent -> named(lookup.listedIn(agent).orElse(List.of()), wanted, namespace).stream())
                    .filter(other -> other.namespace().orElse("default").equals("default"))
                    .findFirst()
                    .ifPresent(other -> {
                        service = other;
                        note("now following service " + other);
                    });
        }

        private void show(Instances instances) {
            choice.use(instances.healthy());
            if (shown.equals(Optional.of(instances))) {
                return;
            }
            shown = Optional.of(instances);
            note(inWords(instances));
            if (json) {
                ObjectNode line = Json.object()
                        .put("service", service.name())
                        .put("provider", service.provider().label())
                        .put("address", address())
                        .put("port", forwarder.address().getPort());
                ArrayNode healthy = line.putArray("instances");
                instances
                        .healthy()
                        .forEach(one -> healthy.addObject()
                                .put("node", one.node())
                                .put("address", one.address())
                                .put("port", one.port()));
                terminal.print(line.put("unhealthy", instances.unhealthy()).toString());
            }
        }

        private void replaceRelay() {
            Optional<Relay> old = relay;
            try {
                startRelay();
                old.ifPresent(Relay::close);
            } catch (MachineException e) {
                // It goes through a node, which is still off.
            }
        }

        @Override
        public void close() {
            forwarder.close();
            relay.ifPresent(Relay::close);
        }
    }
}
