package io.nonet.cli.fault;

import io.nonet.chaos.ActiveFault;
import io.nonet.chaos.Chaos;
import io.nonet.chaos.Fault;
import io.nonet.chaos.Healed;
import io.nonet.chaos.Injection;
import io.nonet.chaos.Injections;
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
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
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

        /** The faults that the command line describes; several if it has one for each of several nodes. */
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

    /** The names of the {@linkplain Cluster#nodes nodes} that a word or a list stands for; among them {@code host} for clients on this computer. */
    List<String> nodeNames(String list) {
        List<String> words = new ArrayList<>(List.of(list.split(",", -1)));
        int host = words.indexOf(Link.HOST);
        words.removeIf(Link.HOST::equals);
        List<String> names = new ArrayList<>();
        cluster.nodes(words.toArray(String[]::new)).forEach(node -> names.add(node.name()));
        if (host >= 0) {
            names.add(Math.min(host, names.size()), Link.HOST);
        }
        return names;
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
        Injections injected = chaos.injectAll(faults);
        try {
            confirm(injected);
        } finally {
            say("Heal " + (injected.each().size() == 1 ? "it" : "them") + ": ./nonet heal "
                    + injected.each().stream().map(Injection::id).collect(Collectors.joining(" "))
                    + ClusterCommand.nameOption(cluster.name()));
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
                heal(injected);
                sayRestarted(addresses);
            };
            try {
                confirm(injectInStep(faults, injected, handler));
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

    /** Injects faults that end by themselves, such as restarts; proves their effects, and that the targets work again. */
    void injectRestarts(List<Fault> faults) {
        Map<String, URI> addresses = addresses();
        BiConsumer<Injection, String> print =
                (injection, proof) -> print(String.join(", ", injection.fault().targets()) + ": " + proof);
        List<Injection> injected = new CopyOnWriteArrayList<>();
        try (InterruptHandler handler = healOnInterrupt(injected);
                Injections restarts = injectInStep(faults, injected, handler)) {
            Map<Injection, String> proofs = restarts.awaitEffect();
            handler.blockIfEnding();
            proofs.forEach(print);
            restarts.heal();
            restarts.awaitHealed().forEach(print);
            sayRestarted(addresses);
        }
    }

    /** Injects faults in one step, so that {@link #healOnInterrupt} finds them in {@code injected}. */
    private Injections injectInStep(List<Fault> faults, List<Injection> injected, InterruptHandler handler) {
        return handler.step(() -> {
            Injections injections = chaos.injectAll(faults);
            injected.addAll(injections.each());
            return injections;
        });
    }

    /** Heals the injected faults if this process is told to end: otherwise they would stay, and the user might not know. */
    private InterruptHandler healOnInterrupt(List<Injection> injected) {
        return new InterruptHandler(handler -> {
            handler.awaitStep();
            Injections active =
                    new Injections(injected.stream().filter(Injection::isActive).toList());
            active.each().forEach(injection -> say("nonet: interrupted; healing " + injection.id() + " ..."));
            try {
                active.heal();
                active.awaitHealed()
                        .forEach((injection, proof) -> say("nonet: " + injection.id() + " is healed: " + proof));
            } catch (RuntimeException e) {
                say("nonet: cannot confirm that it is healed: " + e.getMessage());
            }
        });
    }

    /** Waits until faults are proved to have their effects, and prints the proofs. */
    private void confirm(Injections injected) {
        injected.each()
                .forEach(injection ->
                        print(injection.id() + "  " + injection.fault().description() + ": injected"));
        injected.awaitEffect().forEach((injection, proof) -> print(injection.id() + "  confirmed: " + proof));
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

    /** Heals the faults with these ids together, and prints which are not active. */
    void healByIds(List<String> ids) {
        Map<String, URI> addresses = addresses();
        List<Injection> found = new ArrayList<>();
        ids.stream().distinct().forEach(id -> chaos.injection(id)
                .ifPresentOrElse(found::add, () -> say("There is no active fault " + id + "; nothing to heal.")));
        heal(found);
        sayRestarted(addresses);
    }

    /** Heals faults together, and proves that their targets work again. */
    private void heal(List<Injection> injections) {
        List<Injection> active = new ArrayList<>();
        for (Injection injection : injections) {
            if (injection.isActive()) {
                active.add(injection);
            } else {
                // Its targets need not work: they may have a new fault.
                print(injection.id() + "  healed earlier, by another command");
            }
        }
        Injections together = new Injections(active);
        together.heal();
        together.awaitHealed().forEach((injection, proof) -> print(injection.id() + "  healed: " + proof));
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
