package io.nonet.trial.internal.fit;

import static java.util.Objects.requireNonNull;

import io.nonet.jobs.internal.placement.ClientProperties;
import io.nonet.jobs.internal.prepare.AdaptedJob;
import io.nonet.jobs.internal.refusals.ClientOffer;
import io.nonet.jobs.internal.refusals.Refusals;
import io.nonet.topology.ClientSettings;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.profiles.internal.AgentProfiles;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Fits jobs to clients that copy the user's configuration ({@code --like}). It changes only what that configuration cannot state: the
 * attributes and the size of the machines.
 */
final class OwnClients {
    private final Topology base;
    private final Map<NodeSpec, Client> clients = new LinkedHashMap<>();

    OwnClients(Topology base) {
        this.base = base;
        base.nomadClients().forEach(node -> clients.put(node, new Client()));
    }

    /** Returns how many clients can run a group. */
    int place(GroupRequirements demand) {
        demand.constraints.removeIf(one -> ClientOffer.isInFiles(one.property().orElseThrow()));
        demand.varied.keySet().removeIf(ClientOffer::isInFiles);
        AdaptedJob job = demand.job;
        int found = 0;
        for (NodeSpec node : new Refusals(
                        base,
                        job.spec(),
                        job.model(),
                        job.file().needs().sharing().keySet())
                .clientsFor(demand.group)) {
            found += requireNonNull(clients.get(node)).take(demand, List.copyOf(clients.values())) ? 1 : 0;
        }
        return found;
    }

    /** @param assumed gets what the clients have beyond their files, in words */
    Topology topology(Consumer<String> assumed) {
        List<NodeSpec> nodes = new ArrayList<>(base.nodes());
        Map<String, List<String>> names = new LinkedHashMap<>();
        clients.forEach((node, client) -> {
            ClientSettings own = node.client();
            Map<String, String> meta = pretended(client);
            OptionalInt cpu = own.cpu().isPresent()
                    ? OptionalInt.empty()
                    : ClientNodes.announced(client, GroupRequirements::megahertz);
            OptionalInt memory = own.memory().isPresent()
                    ? OptionalInt.empty()
                    : ClientNodes.announced(client, GroupRequirements::megabytes);
            names.computeIfAbsent(
                            Differences.words(AgentProfiles.completed(ClientSettings.DEFAULT, meta, cpu, memory)),
                            any -> new ArrayList<>())
                    .add(node.name());
            meta.putAll(own.meta());
            nodes.set(
                    nodes.indexOf(node),
                    new NodeSpec(
                            node.name(),
                            node.runs(),
                            AgentProfiles.completed(
                                    own,
                                    meta,
                                    cpu.isPresent() ? cpu : own.cpu(),
                                    memory.isPresent() ? memory : own.memory())));
        });
        names.remove("");
        names.forEach((words, alike) -> assumed.accept(String.join(", ", alike) + ": " + words));
        return base.toBuilder().nodes(nodes).build();
    }

    /** By their keys in its {@code meta}. */
    private Map<String, String> pretended(Client client) {
        Map<String, String> meta = new TreeMap<>();
        client.values().forEach((property, value) -> {
            boolean isUsual = clients.values().stream()
                    .flatMap(other -> Stream.ofNullable(other.values().get(property)))
                    .allMatch(ClientProperties.usual(property).orElse("")::equals);
            if (!ClientOffer.isInFiles(property) && !isUsual) {
                meta.put(property.replaceFirst("^meta\\.", ""), value);
            }
        });
        return meta;
    }
}
