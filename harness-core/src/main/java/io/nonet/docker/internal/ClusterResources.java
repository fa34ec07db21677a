package io.nonet.docker.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.Lease;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.TopologyText;
import io.nonet.cluster.internal.Waiting;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.Addresses;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import nonet.internal.com.github.dockerjava.api.DockerClient;
import nonet.internal.com.github.dockerjava.api.command.InspectVolumeResponse;
import nonet.internal.com.github.dockerjava.api.exception.DockerException;
import nonet.internal.com.github.dockerjava.api.model.Container;
import nonet.internal.com.github.dockerjava.api.model.Network;
import org.awaitility.core.ConditionTimeoutException;

/** The containers, volumes and networks of one cluster. They are found by their labels. */
record ClusterResources(
        String cluster, List<Container> containers, List<InspectVolumeResponse> volumes, List<Network> networks) {
    /** Containers can appear again after a removal: another call may still be creating or removing them. */
    private static final int ROUNDS = 5;
    /** How many containers to remove at a time. Docker 20.10 can deadlock when many leave a network at once; more are not faster. */
    private static final int PARALLEL = 3;

    /** How long another process may take to remove a container. */
    private static final Duration OTHER_REMOVAL = Duration.ofSeconds(30);

    /** Finds the resources of all clusters, ordered by name. */
    static List<ClusterResources> findAll(DockerClient docker) {
        return withLabel(docker, "", Labels.CLUSTER).byCluster();
    }

    /** Returns the resources that belong to a cluster, ordered by its name. */
    List<ClusterResources> byCluster() {
        return values(Labels.CLUSTER).sorted().map(this::ofCluster).toList();
    }

    /** Returns the values of the label {@link Labels#PROCESS}. */
    List<String> marks() {
        return values(Labels.PROCESS).toList();
    }

    private Stream<String> values(String label) {
        return labels().flatMap(labels -> Stream.ofNullable(labels.get(label))).distinct();
    }

    Optional<Lease> lease() {
        return labels().flatMap(labels -> Labels.lease(labels).stream()).findFirst();
    }

    /** Finds the resources of one cluster; the lists are empty if there is no such cluster. */
    static ClusterResources find(DockerClient docker, String cluster) {
        return withLabel(docker, cluster, Labels.CLUSTER + "=" + cluster);
    }

    static ClusterResources withLabel(DockerClient docker, String cluster, String label) {
        List<String> filter = List.of(label);
        Supplier<List<Container>> containers =
                Parallel.begin(docker.listContainersCmd().withShowAll(true).withLabelFilter(filter)::exec);
        Supplier<List<Network>> networks =
                Parallel.begin(docker.listNetworksCmd().withFilter("label", filter)::exec);
        try {
            List<InspectVolumeResponse> found =
                    docker.listVolumesCmd().withFilter("label", filter).exec().getVolumes();
            return new ClusterResources(cluster, containers.get(), found == null ? List.of() : found, networks.get());
        } catch (DockerException e) {
            String answer = String.valueOf(e.getMessage()).strip();
            throw new EnvironmentUnusableException(
                    "Cannot list Docker resources: " + answer, "Check the engine's log.", e);
        }
    }

    private ClusterResources ofCluster(String name) {
        Predicate<Map<String, String>> own = labels -> name.equals(labels.get(Labels.CLUSTER));
        return new ClusterResources(
                name,
                containers.stream().filter(one -> own.test(one.getLabels())).toList(),
                volumes.stream().filter(one -> own.test(one.getLabels())).toList(),
                networks.stream().filter(one -> own.test(one.getLabels())).toList());
    }

    int count() {
        return containers.size() + volumes.size() + networks.size();
    }

    Stream<Map<String, String>> labels() {
        return Stream.of(
                        containers.stream().map(Container::getLabels),
                        volumes.stream().map(InspectVolumeResponse::getLabels),
                        networks.stream().map(Network::getLabels))
                .flatMap(labels -> labels);
    }

    /** The id of the image of a node; empty if no node has a container. */
    Optional<String> nodeImage() {
        return containers.stream()
                .filter(container -> container.getLabels().containsKey(Labels.NODE))
                .map(Container::getImageId)
                .findFirst();
    }

    Optional<Container> relay() {
        return containers.stream().filter(ClusterResources::isRelay).findFirst();
    }

    private static boolean isRelay(Container container) {
        return container.getLabels().containsKey(Labels.RELAY);
    }

    boolean hasNetwork(String id) {
        return networks.stream().anyMatch(network -> network.getId().equals(id));
    }

    /** Returns a copy of the labels of the launch, by which the cluster is found and removed. */
    Map<String, String> commonLabels() {
        Map<String, String> labels = new HashMap<>(networks.getFirst().getLabels());
        labels.remove(Labels.TOPOLOGY);
        labels.remove(Labels.PORTS);
        return labels;
    }

    boolean isTemporary() {
        return labels().anyMatch(labels -> labels.containsKey(Labels.TEMPORARY));
    }

    /** The ports that new nodes publish. Only a cluster that is to outlast its launch has any. */
    HostPorts portsToPublish() {
        return !isTemporary() || lease().filter(Lease::detached).isPresent() ? ports() : HostPorts.NONE;
    }

    Optional<Topology> topology() {
        return topologyText().flatMap(text -> TopologyText.read(cluster, text));
    }

    Optional<Addresses> addresses() {
        return topology().flatMap(known -> topologyText().map(text -> TopologyText.addresses(known, text)));
    }

    HostPorts ports() {
        return latestLabels().map(HostPorts::of).orElse(HostPorts.NONE);
    }

    private Optional<String> topologyText() {
        return latestLabels().map(labels -> labels.get(Labels.TOPOLOGY));
    }

    /** Returns the labels of the last change, or else of the launch. */
    private Optional<Map<String, String>> latestLabels() {
        return labels().filter(labels -> labels.containsKey(Labels.TOPOLOGY))
                .max(Comparator.comparingInt(ClusterResources::change));
    }

    /** How often the nodes were changed. */
    int changes() {
        return labels().mapToInt(ClusterResources::change).max().orElse(0);
    }

    private static int change(Map<String, String> labels) {
        return Integer.parseInt(labels.getOrDefault(Labels.CHANGE, "0"));
    }

    /** Removes the container of a node, and the volume that only it has. */
    void removeNode(DockerClient docker, String node) {
        String name = MachineContainer.name(cluster, node);
        containers.stream()
                .filter(container -> node.equals(container.getLabels().get(Labels.NODE)))
                .forEach(container -> Removal.ofContainer(docker, container.getId()));
        volumes.stream()
                .filter(volume -> volume.getName().equals(name + MachineContainer.ENGINE_VOLUME))
                .forEach(volume -> Removal.ifPresent(
                        () -> docker.removeVolumeCmd(volume.getName()).exec()));
    }

    /** Removes a cluster and returns the number of removed resources. */
    static int destroy(DockerClient docker, String cluster) {
        int removed = 0;
        for (int round = 1; round <= ROUNDS; round++) {
            ClusterResources now = find(docker, cluster);
            if (now.count() == 0) {
                return removed;
            }
            try {
                removed += now.removeAll(docker);
            } catch (EnvironmentUnusableException e) {
                // A launch may have given a volume or the network to a new container since.
                if (round == ROUNDS) {
                    throw e;
                }
            }
        }
        throw new EnvironmentUnusableException(
                "New containers of cluster " + cluster + " keep appearing while it is being removed.",
                "Another process is launching it; stop that process, then run nonet down again.");
    }

    /** Removes these resources and returns their number. Containers go first, because they use the others. */
    int removeAll(DockerClient docker) {
        List<StoreVolume> emptyStores = StoreVolume.emptyIn(docker, containers);
        Waiting.uninterruptibly(() -> {
            // A process that still uses the relay makes a new one, as long as there are nodes.
            List<Container> relayLast = containers.stream()
                    .sorted(Comparator.comparing(ClusterResources::isRelay))
                    .toList();
            Parallel.forEach(PARALLEL, relayLast, container -> Removal.ofContainer(docker, container.getId()));
            awaitContainersGone(docker);
        });
        emptyStores.forEach(store -> store.remove(docker));
        // If this is killed, the mark must still be there for the next launch.
        volumes.stream()
                .sorted(Comparator.comparing(volume -> volume.getLabels().containsKey(Labels.TEMPORARY)))
                .forEach(volume -> Removal.ifPresent(
                        () -> docker.removeVolumeCmd(volume.getName()).exec()));
        networks.forEach(network -> Removal.ofNetwork(docker, network.getId()));
        return count();
    }

    /** A container that another process is removing still holds its volumes and its network. */
    private void awaitContainersGone(DockerClient docker) {
        if (containers.isEmpty()) {
            return;
        }
        List<String> ids = containers.stream().map(Container::getId).toList();
        try {
            Waiting.await("the containers of cluster " + cluster + " are gone")
                    .atMost(OTHER_REMOVAL)
                    .until(() -> docker.listContainersCmd()
                            .withShowAll(true)
                            .withIdFilter(ids)
                            .exec()
                            .isEmpty());
        } catch (ConditionTimeoutException | DockerException e) {
            // The engine then refuses to remove what they use, and says why.
        }
    }
}
