package io.nonet.cli.internal.dashboard;

import io.nonet.cli.internal.command.CliContext;
import io.nonet.cluster.internal.Lease;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.ProvisionedCluster;
import io.nonet.cluster.internal.Provisioner;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** A cluster that other commands may change or remove while a dashboard shows it. Only one thread may call {@link #refresh}. */
final class ShownCluster {
    /** DigitalOcean limits the calls to its API, so the provider is asked this rarely while the machines stay as they are. */
    private static final Duration INTERVAL = Duration.ofSeconds(15);

    private final CliContext context;
    private final Provisioner provisioner;
    private final UnaryOperator<RunningCluster> prepare;

    private volatile RunningCluster cluster;
    private volatile ProvisionedCluster found;
    private volatile boolean isGone;

    private volatile List<NodeSpec> off = List.of();
    private Instant askedAt;

    /** @param prepare gets each connection to the cluster before it is used */
    ShownCluster(CliContext context, String name, UnaryOperator<RunningCluster> prepare) {
        this.context = context;
        this.prepare = prepare;
        this.cluster = prepare.apply(context.attach(name));
        this.askedAt = context.clock().instant();
        this.provisioner = context.droplets().holding(name, askedAt).orElseGet(context.engine());
        this.found = context.clusters(provisioner).find(name);
    }

    RunningCluster cluster() {
        return cluster;
    }

    /** As its provider has last found it. */
    ProvisionedCluster found() {
        return found;
    }

    /** The nodes whose machines were off at the last {@link #refresh}. */
    List<NodeSpec> off() {
        return off;
    }

    /** Once it is gone it stays so, even if another cluster gets its name. */
    boolean isGone() {
        return isGone;
    }

    /** Notices whether the cluster is gone, and connects again if it has other machines. */
    void refresh() {
        List<NodeSpec> wasOff = off;
        off = cluster.machines().allOff().stream().map(Machine::node).toList();
        Instant now = context.clock().instant();
        if (off.equals(wasOff)
                && off.size() < cluster.machines().all().size()
                && now.isBefore(askedAt.plus(INTERVAL))) {
            return;
        }
        askedAt = now;
        Optional<ProvisionedCluster> same = provisioner
                .find(cluster.name())
                .filter(other -> !other.machines().isEmpty()
                        && other.lease().map(Lease::run).equals(found.lease().map(Lease::run)));
        isGone = same.isEmpty();
        same.filter(ProvisionedCluster::complete).ifPresent(current -> {
            found = current;
            if (hasOtherMachines(current)) {
                cluster = prepare.apply(context.clusters(provisioner).open(current, cluster.timeline()));
            }
        });
    }

    private boolean hasOtherMachines(ProvisionedCluster current) {
        return !current.current()
                        .map(Topology::nodes)
                        .equals(Optional.of(cluster.topology().nodes()))
                || current.machines().size() != cluster.machines().all().size()
                || current.machines().stream().anyMatch(machine -> off.contains(machine.node()) && machine.isUp());
    }
}
