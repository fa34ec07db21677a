package io.nonet.docker.internal;

import io.nonet.topology.config.internal.MachineFile;
import io.nonet.topology.internal.Egress;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import nonet.internal.com.github.dockerjava.api.DockerClient;
import nonet.internal.com.github.dockerjava.api.model.Container;

/** Keeps a node's packet filter open for the containers that lead to a test's own servers. */
final class GatewayRules {
    static final String MARK = " # exposed";

    /** A node loads this file at each start of its service {@code link}. */
    static final String RULES = "/etc/nonet/link/rules.nft";

    private GatewayRules() {}

    /** Returns these files of a node, with new packet filter rules that admit the cluster's gateways. Asks the engine only if there are such rules. */
    static List<MachineFile> admitting(DockerClient docker, Supplier<String> cluster, List<MachineFile> files) {
        return files.stream()
                .map(file -> file.path().equals(RULES) && file.content().contains(Egress.TABLE)
                        ? new MachineFile(
                                RULES,
                                file.content() + admissions(ClusterResources.find(docker, cluster.get())),
                                file.mode())
                        : file)
                .toList();
    }

    static String admissions(ClusterResources resources) {
        return gateways(resources)
                .map(gateway -> "add element " + Egress.TABLE + " nodes { "
                        + gateway.getLabels().get(Labels.GATEWAY) + " }" + MARK + "\n")
                .collect(Collectors.joining());
    }

    static Stream<Container> gateways(ClusterResources resources) {
        return resources.containers().stream()
                .filter(container -> container.getLabels().containsKey(Labels.GATEWAY));
    }
}
