package io.nonet.operator.internal;

import io.nonet.chaos.Chaos;
import io.nonet.chaos.FaultException;
import io.nonet.chaos.Healed;
import io.nonet.chaos.Injection;
import io.nonet.chaos.Injections;
import io.nonet.chaos.internal.fault.FaultInjector;
import io.nonet.chaos.internal.fault.InjectionGroup;
import io.nonet.client.ClientException;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.NoAgreedLeaderException;
import io.nonet.cluster.NotReadyException;
import io.nonet.cluster.internal.UnfinishedOperation;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.observe.internal.Repair;
import io.nonet.support.internal.MessageText;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.TopologyException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Heals faults for the {@code Operator}: either the given ones, or everything that is wrong with a cluster. */
record Healing(Session session) {
    /** Enough for a server that was away to get its vote. A cluster with an unfinished operation may never become ready. */
    private static final Duration BEFORE_FINISHING = Duration.ofSeconds(45);

    void healIds(List<String> ids) {
        List<Injection> found = new ArrayList<>();
        ids.stream()
                .distinct()
                .forEach(id -> session.injector()
                        .injection(id)
                        .ifPresentOrElse(
                                found::add, () -> note("There is no active fault " + id + "; nothing to heal.")));
        heal(found);
    }

    void heal(List<Injection> injections) {
        Injections active = session.caller().indivisibly(() -> {
            List<Injection> left = new ArrayList<>();
            for (Injection injection : injections) {
                if (injection.isActive()) {
                    left.add(injection);
                } else {
                    // Its targets need not work: they may have a new fault.
                    result(injection.id() + "  healed earlier, by another command");
                }
            }
            Injections together = InjectionGroup.of(left);
            together.heal();
            return together;
        });
        active.awaitHealed().forEach((injection, proof) -> result(injection.id() + "  healed: " + proof));
    }

    /** Heals all by {@link Chaos#healAll} or {@link FaultInjector#startAndHealAll}, and finishes what was interrupted. */
    Healed healAll(Function<FaultInjector, Healed> healing) {
        List<UnfinishedOperation> harmless = session.abandoned().stream()
                .filter(operation ->
                        operation.isHarmless() && !Repair.isDisabled(cluster().timeline()))
                .toList();
        List<Healed> healed = new ArrayList<>();
        if (!harmless.isEmpty() && nodeWithoutMachine().isEmpty()) {
            healWhatWorks(healing, harmless).ifPresent(healed::add);
        }
        harmless.forEach(this::finish);
        try {
            nodeWithoutMachine().ifPresent(node -> {
                throw new EnvironmentUnusableException(
                        "Cluster " + cluster().name() + " is incomplete: the machine of " + node.name() + " is gone.",
                        "nonet node replace " + node.name() + session.nameOption() + " makes a new one; nonet down"
                                + session.nameOption() + " removes what is left of the cluster.");
            });
            healed.add(healFaults(healing));
            new Drains(session).end();
        } finally {
            session.abandoned()
                    .forEach(operation -> session.listener()
                            .step("an operation is still unfinished. Finish it with ./"
                                    + operation.commandLine(cluster().name())));
        }
        return new Healed(
                healed.stream().mapToInt(Healed::faults).sum(),
                healed.stream().flatMap(one -> one.leftovers().stream()).toList());
    }

    private Optional<NodeSpec> nodeWithoutMachine() {
        return cluster().topology().nodes().stream()
                .filter(node -> cluster().machines().find(node).isEmpty())
                .findFirst();
    }

    /** The operations may need what a fault breaks, and some nodes may work only once they are finished. */
    private Optional<Healed> healWhatWorks(
            Function<FaultInjector, Healed> healing, List<UnfinishedOperation> operations) {
        Optional<Healed> healed = Optional.empty();
        try {
            healed = Optional.of(healFaults(healing));
            if (operations.stream().noneMatch(one -> one.arguments().get(0).equals("node"))) {
                cluster().readiness().check().despiteDrains().recover(BEFORE_FINISHING);
            }
        } catch (FaultException | NotReadyException e) {
            session.listener().step("not everything works before the unfinished operations are finished");
        }
        return healed;
    }

    private void finish(UnfinishedOperation operation) {
        session.listener().step("finishing " + operation + " (--no-repair leaves this out)");
        try {
            new Resumption(operation).on(session.operators().apply(session));
            result("also finished: " + operation);
        } catch (EnvironmentUnusableException
                | TopologyException
                | NotReadyException
                | MachineException
                | NoAgreedLeaderException
                | FaultException
                | ClientException e) {
            // The faults are healed all the same.
            session.listener().step(String.valueOf(e.getMessage()));
        }
    }

    private Healed healFaults(Function<FaultInjector, Healed> healing) {
        Healed healed = healing.apply(session.injector());
        result("healed: " + MessageText.count(healed.faults(), "fault"));
        healed.leftovers().forEach(found -> result("also restored: " + found));
        restoreTokens();
        return healed;
    }

    private void restoreTokens() {
        RunningCluster cluster = cluster();
        try {
            if (cluster.topology().acl() && cluster.topology().hasConsul()) {
                Repair.perform(
                        cluster.timeline(),
                        "give Consul's agents their tokens again",
                        cluster.systems().consul()::restoreTokens);
            }
            if (cluster.topology().vault()) {
                Repair.perform(
                        cluster.timeline(), "give Nomad its access to Vault again", cluster.clusterVault()::admitNomad);
            }
        } catch (ClientException e) {
            note("Cannot check yet whether the agents' tokens exist: " + e.getMessage());
        }
    }

    private RunningCluster cluster() {
        return session.cluster();
    }

    private void result(String line) {
        session.listener().result(line);
    }

    private void note(String line) {
        session.listener().note(line);
    }
}
