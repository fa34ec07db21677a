package io.nonet.trial.internal.disturb;

import io.nonet.client.nomad.Allocation;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Parallel;
import io.nonet.jobs.internal.model.EventType;
import io.nonet.scenarios.workload.Polling;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.jobs.TrialJob;
import io.nonet.trial.internal.jobs.Waits;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.JobObservation.NoArtifact;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Members;
import io.nonet.trial.internal.round.Phrases;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A disturbance that has Nomad replace an allocation while the clients cannot reach the servers of its artifacts.
 *
 * <p>The clients refuse their own connections to each artifact's host and port until a download has failed, so nothing is sent to that
 * server. That shows nothing if the download goes through a proxy, or if a variable hides the port.
 */
final class LostArtifacts implements DisturbanceAction {
    /** Takes pairs of host and port. A name keeps the address that it has now, since the next answer may have another. */
    private static final String BLOCK = """
            set -e
            nft 'add table inet nonet_artifacts; add chain inet nonet_artifacts out { type filter hook output priority -150; }'
            while [ $# -gt 0 ]; do
                address=$(getent ahostsv4 "$1" | awk '{ print $1; exit }')
                if [ -n "$address" ]; then
                    [ "$address" = "$1" ] || echo "$address $1 # nonet-artifacts" >>/etc/hosts
                    nft add rule inet nonet_artifacts out ip daddr "$address" tcp dport "$2" reject with tcp reset
                fi
                shift 2
            done
            """;

    /** In a container, that file cannot be replaced by another. */
    private static final String UNBLOCK = """
            set -e
            nft 'add table inet nonet_artifacts; delete table inet nonet_artifacts'
            rest=$(grep -v '# nonet-artifacts$' /etc/hosts)
            echo "$rest" >/etc/hosts
            """;

    @Override
    public Impact impact() {
        return Impact.of(Kind.OUTAGE, DisturbanceEffect.DRAINS);
    }

    @Override
    public Optional<String> whyPointless(Topology topology, List<Group> groups) {
        return DisturbanceAction.unlessAny(
                groups, LostArtifacts::downloads, "no task has an artifact whose server the file names");
    }

    @Override
    public Optional<SelectionReason> selectionReason(Group group, Members all) {
        return Optional.of(SelectionReason.toRun(group + " downloads an artifact at each start"))
                .filter(any -> downloads(group));
    }

    @Override
    public void run(RoundContext context) {
        context.victims
                .next(this::selectionReason, LostArtifacts::downloads)
                .ifPresent(group -> replaceWithout(context, group));
    }

    private static boolean downloads(Group group) {
        return !servers(group).isEmpty();
    }

    private static List<ArtifactServer> servers(Group group) {
        return group.block().tasks().stream()
                .filter(task -> !task.hook().equals("poststop"))
                .flatMap(task -> task.artifacts().stream())
                .flatMap(artifact -> ArtifactServer.of(artifact.source().get()).stream())
                .distinct()
                .toList();
    }

    private static void replaceWithout(RoundContext context, Group group) {
        TrialJob job = context.jobs.of(group);
        Allocation instance = context.victims.pickInstance(group);
        List<Machine> clients = context.cluster.topology().nomadClients().stream()
                .map(node -> context.cluster.machines().of(node))
                .toList();
        List<String> block = new ArrayList<>(List.of("sh", "-c", BLOCK, "sh"));
        for (ArtifactServer server : servers(group)) {
            (server.host().isEmpty() ? clients.stream().map(Machine::address) : Stream.of(server.host()))
                    .forEach(host -> block.addAll(List.of(host, Integer.toString(server.port()))));
        }
        long known = job.running.allocations().stream()
                .mapToLong(Allocation::createIndex)
                .max()
                .orElse(0);
        Supplier<Optional<String>> failedTask = () -> job.running.allocations().stream()
                .filter(one -> group.has(one) && one.createIndex() > known)
                .flatMap(one -> one.taskStates().entrySet().stream())
                .filter(task -> task.getValue().events().stream().anyMatch(EventType.FAILED_DOWNLOAD::matches))
                .map(Map.Entry::getKey)
                .findFirst();
        try {
            context.story.step(
                    "take the servers of the artifacts away",
                    () -> Parallel.forEach(
                            clients,
                            client -> client.run(Polling.SOON, "cannot block the servers of artifacts", block)));
            long since = context.cluster.timeline().nanos();
            context.story.step("have Nomad replace " + Phrases.name(instance), () -> job.replace(group, instance));
            context.waits.until(
                    "a download fails",
                    group.shutdownDelay().plus(group.killTimeout()).plus(Polling.SOON.multipliedBy(2)),
                    Waits.that(() -> failedTask.get().isPresent()));
            Optional<String> task = failedTask.get();
            if (task.isEmpty()) {
                context.notes.notShown(job, "no download of " + group + " failed, as when it goes through a proxy");
                return;
            }
            context.notes.tookEffect(
                    "the replacement of " + Phrases.name(instance) + " could not download its artifact");
            context.faults.hold();
            context.notes.saw(
                    job,
                    new NoArtifact(
                            group.name(),
                            task.get(),
                            since,
                            context.cluster.timeline().nanos()));
        } finally {
            context.story.step(
                    "bring the servers of the artifacts back",
                    () -> Parallel.forEach(
                            clients,
                            client -> client.run(
                                    Polling.SOON,
                                    "cannot unblock the servers of artifacts",
                                    List.of("sh", "-c", UNBLOCK))));
        }
    }
}
