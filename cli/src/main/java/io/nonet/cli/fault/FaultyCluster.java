package io.nonet.cli.fault;

import io.nonet.chaos.ActiveFault;
import io.nonet.chaos.Chaos;
import io.nonet.chaos.Fault;
import io.nonet.chaos.Healed;
import io.nonet.chaos.Injection;
import io.nonet.chaos.MachineFault;
import io.nonet.cli.command.CliCommand.ClusterCommand;
import io.nonet.cli.command.CliContext;
import io.nonet.cli.command.ExitCode;
import io.nonet.cli.command.HumanText;
import io.nonet.client.ClientException;
import io.nonet.cluster.AgentSystem;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.Machine;
import io.nonet.cluster.NoAgreedLeaderException;
import io.nonet.cluster.Readiness;
import io.nonet.observe.internal.Help;
import io.nonet.pipeline.internal.host.InterruptHandler;
import io.nonet.pipeline.internal.host.StepPrinter;
import io.nonet.topology.Agent;
import io.nonet.topology.Link;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.TopologyException;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A running cluster and its faults. Injects and heals faults for commands, and prints what happens. */
public record FaultyCluster(CliContext context, Cluster cluster, Chaos chaos) {
    /**
     * The time for a cluster to become ready after its faults are healed. A server that was cut off gets its vote back after 10 s of good
     * health. Gossip contacts lost members every 30 s. A server that returns late needs both once more.
     */
    public static final Duration RECOVERY_LIMIT = Duration.ofMinutes(3);

    private static final Duration POLL = Duration.ofMillis(500);

    /** Begins a word that stands for all nodes of one of Nomad's datacenters. */
    static final String DATACENTER = "datacenter:";

    /** A command that injects a fault. */
    abstract static class FaultCommand extends ClusterCommand {
        @Option(
                names = "--for",
                paramLabel = "TIME",
                description = "Heal the fault after this time or on Ctrl-C, then wait until the cluster is ready again"
                        + " (unless other faults are active). Default: return at once; the fault stays until nonet"
                        + " heal.")
        private @Nullable Duration time;

        @Mixin
        private NoRepair noRepair = new NoRepair();

        @Override
        public Integer call() {
            FaultyCluster cluster = find(context, name(), noRepair);
            cluster.inject(faults(cluster), time);
            return ExitCode.OK;
        }

        /** The faults that the command line describes; several if it has one for each node of a datacenter. */
        abstract List<Fault> faults(FaultyCluster cluster);
    }

    /**
     * Connects to a cluster. On Docker its containers are found by their labels. Its certificates are in {@code .nonet/<cluster>}.
     *
     * @throws EnvironmentUnusableException if there is none, or if it is incomplete
     */
    public static FaultyCluster find(CliContext context, String name) {
        Cluster cluster = context.attach(name);
        cluster.timeline().addListener(new StepPrinter(context.terminal()::say, false));
        return new FaultyCluster(context, cluster, Chaos.on(cluster));
    }

    /** The same for a command that may help the cluster. */
    public static FaultyCluster find(CliContext context, String name, NoRepair noRepair) {
        FaultyCluster faulty = find(context, name);
        noRepair.applyTo(faulty.cluster);
        return faulty;
    }

    /**
     * Checks that a cluster has no faults and no unfinished operations before a test: they would be blamed on what is tested.
     *
     * @throws EnvironmentUnusableException if it has some
     */
    public static void requireNoFaults(Cluster cluster) {
        List<String> active = cluster.directory().activeFaults();
        if (!active.isEmpty()) {
            throw new EnvironmentUnusableException(
                    "Cluster " + cluster.name() + " already has active faults: " + String.join(", ", active) + ".",
                    "Heal them: ./nonet heal" + ClusterCommand.nameOption(cluster.name()) + ".");
        }
        cluster.operations().unfinished().stream().findFirst().ifPresent(operation -> {
            throw new EnvironmentUnusableException(
                    "An operation on cluster " + cluster.name() + " is unfinished: " + operation + ".",
                    "Finish it first: ./" + operation.commandLine(cluster.name()) + ".");
        });
    }

    /**
     * The node that the user means: a node's name, or {@code leader:consul} or {@code leader:nomad} for the current leader according to
     * most servers.
     *
     * @throws TopologyException if there is no such node; lists the nodes
     */
    public NodeSpec node(String word) {
        return switch (word) {
            case "leader:consul" -> cluster.consulSystem().majorityLeader();
            case "leader:nomad" -> cluster.nomadSystem().majorityLeader();
            default -> cluster.topology().node(word);
        };
    }

    /**
     * The nodes that the user means: one {@link #node}, or all of {@code datacenter:NAME}. Consul's leader counts as a Consul server alone,
     * so that a fault hits that agent by default even if the node also runs Nomad.
     */
    List<NodeSpec> nodes(String word) {
        if (word.startsWith(DATACENTER)) {
            return cluster.topology().nodesIn(word.substring(DATACENTER.length()));
        }
        NodeSpec node = node(word);
        return List.of(word.equals("leader:consul") ? new NodeSpec(node.name(), Role.CONSUL_SERVER) : node);
    }

    /** The names of these {@link #nodes}, or {@code host}. */
    List<String> nodeNames(String word) {
        return word.equals(Link.HOST)
                ? List.of(word)
                : nodes(word).stream().map(NodeSpec::name).toList();
    }

    /** The name of the {@linkplain #node node} that the user means, or {@code host} for clients on this computer. */
    String nodeName(String word) {
        return word.equals(Link.HOST) ? word : node(word).name();
    }

    /**
     * Injects a fault and proves its effect. Without a time the fault stays. Otherwise heals it after this time or on an interrupt, and
     * waits until the cluster is ready again, unless other faults are active.
     */
    void inject(List<Fault> faults, @Nullable Duration time) {
        // Before the first, so that a wrong one leaves none behind.
        faults.forEach(fault -> fault.check(cluster.topology()));
        if (time != null) {
            injectFor(time, faults);
            return;
        }
        for (Fault fault : faults) {
            Injection injection = chaos.inject(fault);
            try {
                confirm(injection);
            } finally {
                say("Heal it: ./nonet heal " + injection.id() + ClusterCommand.nameOption(cluster.name()));
            }
        }
    }

    private void injectFor(Duration time, List<Fault> faults) {
        Map<String, URI> addresses = addresses();
        Map<Agent, String> leaders = leaders();
        List<Injection> injected = new CopyOnWriteArrayList<>();
        try (InterruptHandler handler = healOnInterrupt(injected)) {
            Runnable heal = () -> {
                handler.blockIfEnding();
                injected.forEach(this::requireStillRunning);
                injected.forEach(this::heal);
                sayRestarted(addresses);
            };
            try {
                faults.forEach(fault -> confirm(injectInStep(fault, injected, handler)));
                reportLeaders(leaders, time);
            } catch (RuntimeException | Error e) {
                try {
                    heal.run();
                } catch (RuntimeException second) {
                    // Both messages are printed.
                    e.addSuppressed(second);
                }
                throw e;
            }
            heal.run();
            awaitReady(injected.get(injected.size() - 1).id() + "  ");
            injected.forEach(Injection::requireMetTraffic);
        }
    }

    /** Another command may have stopped or removed the cluster during a fault. Then no machine is up, and not only because of faults. */
    private void requireStillRunning(Injection injection) {
        int all = cluster.machines().size();
        long powerCuts = chaos.active().stream()
                .filter(active -> active.fault() instanceof MachineFault)
                .count();
        if (powerCuts < all && cluster.machinesOff().size() == all) {
            throw new EnvironmentUnusableException(
                    "Cluster " + cluster.name() + " was stopped or removed during fault " + injection.id() + ".",
                    "If it was stopped, ./nonet start" + ClusterCommand.nameOption(cluster.name())
                            + " heals all faults.");
        }
    }

    /** Injects a fault that ends by itself, such as a restart; proves its effect, and that the target works again. */
    void injectRestart(Fault fault) {
        Map<String, URI> addresses = addresses();
        String target = String.join(", ", fault.targets());
        List<Injection> injected = new CopyOnWriteArrayList<>();
        try (InterruptHandler handler = healOnInterrupt(injected);
                Injection injection = injectInStep(fault, injected, handler)) {
            String proof = injection.awaitEffect();
            handler.blockIfEnding();
            print(target + ": " + proof);
            injection.heal();
            print(target + ": " + injection.awaitHealed());
            sayRestarted(addresses);
        }
    }

    /** Injects a fault in one step, so that {@link #healOnInterrupt} finds it in {@code injected}. */
    private Injection injectInStep(Fault fault, List<Injection> injected, InterruptHandler handler) {
        return handler.step(() -> {
            Injection injection = chaos.inject(fault);
            injected.add(injection);
            return injection;
        });
    }

    /** Heals the injected fault if this process is told to end: otherwise it would stay, and the user might not know. */
    private InterruptHandler healOnInterrupt(List<Injection> injected) {
        return new InterruptHandler(handler -> {
            handler.awaitStep();
            injected.stream().filter(Injection::isActive).forEach(injection -> {
                say("nonet: interrupted; healing " + injection.id() + " ...");
                try {
                    injection.heal();
                    say("nonet: " + injection.id() + " is healed: " + injection.awaitHealed());
                } catch (RuntimeException e) {
                    say("nonet: cannot confirm that it is healed: " + e.getMessage());
                }
            });
        });
    }

    /** Waits until a fault is proved to have its effect, and prints the proof. */
    private void confirm(Injection injection) {
        print(injection.id() + "  " + injection.fault().description() + ": injected");
        print(injection.id() + "  confirmed: " + injection.awaitEffect());
    }

    /** Waits for this time, and prints each new leader meanwhile. */
    private void reportLeaders(Map<Agent, String> known, Duration time) {
        long start = cluster.timeline().nanos();
        while (cluster.timeline().since(start).compareTo(time) < 0) {
            leaders().forEach((agent, leader) -> {
                if (!leader.equals(known.put(agent, leader))) {
                    say("  " + leader + " leads " + agent.title() + " after "
                            + HumanText.seconds(cluster.timeline().since(start)));
                }
            });
            Duration left = time.minus(cluster.timeline().since(start));
            LockSupport.parkNanos(this, Math.min(POLL.toNanos(), left.toNanos()));
        }
    }

    /** The leaders that most servers follow, by name. Consul or Nomad is missing if this host does not find its leader. */
    private Map<Agent, String> leaders() {
        Map<Agent, String> leaders = new LinkedHashMap<>();
        for (AgentSystem system : cluster.systems()) {
            try {
                leaders.put(system.agent(), system.majorityLeader().name());
            } catch (NoAgreedLeaderException e) {
                // There may still be a leader: a fault can cut off this host, too.
            }
        }
        return leaders;
    }

    /** Heals the fault with this id, or prints that there is none. */
    void heal(String id) {
        Map<String, URI> addresses = addresses();
        chaos.injection(id)
                .ifPresentOrElse(this::heal, () -> say("There is no active fault " + id + "; nothing to heal."));
        sayRestarted(addresses);
    }

    /** Heals a fault, and proves that its targets work again. */
    void heal(Injection injection) {
        if (!injection.isActive()) {
            // Its targets need not work: they may have a new fault.
            print(injection.id() + "  healed earlier, by another command");
            return;
        }
        injection.heal();
        print(injection.id() + "  healed: " + injection.awaitHealed());
    }

    /** Heals all faults, and repairs everything else that does not work. */
    void healAll(Function<Chaos, Healed> healing) {
        Map<String, URI> addresses = addresses();
        Healed healed = healing.apply(chaos);
        print("healed: " + HumanText.count(healed.faults(), "fault"));
        healed.leftovers().forEach(found -> print("also restored: " + found));
        sayRestarted(addresses);
        restoreTokens();
    }

    private void restoreTokens() {
        try {
            if (cluster.topology().acl() && cluster.topology().hasConsul()) {
                Help.give(
                        cluster.timeline(),
                        "give Consul's agents their tokens again",
                        cluster.consulSystem()::restoreTokens);
            }
            if (cluster.topology().vault()) {
                Help.give(cluster.timeline(), "give Nomad its access to Vault again", cluster.vault()::admitNomad);
            }
        } catch (ClientException e) {
            say("Cannot check yet whether the agents' tokens exist: " + e.getMessage());
        }
    }

    /**
     * Waits until the cluster is ready again. Does not wait while faults are active, since the cluster may not become ready with them.
     *
     * @throws io.nonet.cluster.NotReadyException if it takes longer than {@link #RECOVERY_LIMIT}
     */
    public void awaitReady() {
        awaitReady("");
    }

    /**
     * Waits after an operation, which may leave clients drained. If faults or machines that are off keep the cluster from being ready, says
     * so, and waits only for the servers that work.
     *
     * @param wasForced then a leader may be lost for good, for which there is no need to wait as long
     */
    public void awaitAsReadyAsPossible(boolean wasForced) {
        List<String> off = cluster.topology().nodes().stream()
                .filter(node -> cluster.findMachine(node).filter(Machine::isUp).isEmpty())
                .map(NodeSpec::name)
                .toList();
        if (!off.isEmpty() || !chaos.active().isEmpty()) {
            cluster.operations().awaitVotes();
        } else if (wasForced) {
            cluster.operations().awaitLeaders();
        }
        if (off.isEmpty()) {
            awaitReady("", cluster.readiness().despiteDrains());
        } else {
            say("Off: " + String.join(", ", off) + ". Not waiting until the cluster is ready.");
        }
    }

    private void awaitReady(String indent) {
        awaitReady(indent, cluster.readiness());
    }

    private void awaitReady(String indent, Readiness readiness) {
        List<String> others = chaos.active().stream().map(ActiveFault::id).toList();
        if (!others.isEmpty()) {
            say("Other faults are active: " + String.join(", ", others) + ". Not waiting until the cluster is ready.");
            return;
        }
        print(indent + readyAgain(readiness.heal(RECOVERY_LIMIT)));
    }

    /** The words for a recovery, which has no time if Nonet has helped. */
    public static String readyAgain(Optional<Duration> took) {
        return "ready again after " + took.map(HumanText::seconds).orElse("help by Nonet");
    }

    /** The local address of an agent of each node. In a cluster of an earlier release, its port changes when the machine is started again. */
    private Map<String, URI> addresses() {
        Map<String, URI> addresses = new LinkedHashMap<>();
        cluster.machines()
                .forEach(machine ->
                        addresses.put(machine.node().name(), machine.nomad().orElseGet(machine::consul)));
        return addresses;
    }

    /** Tells the user which nodes have new ports, since {@code nonet env} has to run again. */
    private void sayRestarted(Map<String, URI> before) {
        List<String> restarted = changed(before, addresses());
        if (!restarted.isEmpty() && !context.isOnDigitalOcean(cluster.name())) {
            say("Restarted, with new ports on this host: " + String.join(", ", restarted)
                    + ". Run this again in shells that use them: eval \"$(./nonet env"
                    + ClusterCommand.nameOption(cluster.name()) + ")\"");
        }
    }

    /** The nodes whose address has changed, in node order. */
    static List<String> changed(Map<String, URI> before, Map<String, URI> now) {
        return now.entrySet().stream()
                .filter(node -> !node.getValue().equals(before.get(node.getKey())))
                .map(Map.Entry::getKey)
                .toList();
    }

    private void print(String line) {
        context.terminal().print(line);
    }

    private void say(String line) {
        context.terminal().say(line);
    }
}
