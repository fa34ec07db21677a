package io.nonet.jobs.internal.prepare;

import io.nonet.client.nomad.JobSpec;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.Machines;
import io.nonet.jobs.internal.image.ClusterImages;
import io.nonet.jobs.internal.image.MissingImageException;
import io.nonet.jobs.internal.model.JobReader;
import io.nonet.jobs.internal.model.ProxyBlock;
import io.nonet.topology.Driver;
import io.nonet.topology.NodeSpec;
import java.util.List;
import java.util.Map;

/** Gets the images of sidecars and gateways onto the clients, under the names that Nomad chooses. */
public final class EnvoyImages {
    /** The environment variable with an image that takes the place of Nomad's choice. */
    public static final String VARIABLE = "NONET_ENVOY_IMAGE";

    private EnvoyImages() {}

    /**
     * Prepares the clients for any job with the usual sidecars and gateways, also one that Nonet does not plan.
     *
     * @throws EnvironmentUnusableException if an image is not to be had
     */
    public static void provide(Cluster cluster, Machines machines) {
        provide(cluster, machines, List.of(ProxyBlock.SIDECAR_IMAGE, ProxyBlock.GATEWAY_IMAGE));
    }

    /** Prepares the clients for the sidecars and gateways of one job. */
    public static void provide(Cluster cluster, Machines machines, JobSpec spec) {
        provide(
                cluster,
                machines,
                JobReader.read(spec).proxies().stream()
                        .filter(ProxyBlock::runsInDocker)
                        .map(proxy -> proxy.image().get())
                        .toList());
    }

    private static void provide(Cluster cluster, Machines machines, List<String> images) {
        images.stream()
                .distinct()
                .flatMap(image -> cluster.topology().nomadClients(Driver.DOCKER).stream()
                        .map(client -> nameOn(cluster, client, image)))
                .filter(name -> !name.contains("${"))
                .distinct()
                .forEach(name -> provideImage(cluster, machines, name));
    }

    private static String nameOn(Cluster cluster, NodeSpec client, String image) {
        Map<String, String> meta = cluster.nomad()
                .nodes()
                .current(client.name())
                .flatMap(node -> cluster.nomad().nodes().read(node.id()))
                .orElseThrow()
                .meta();
        return meta.getOrDefault(image.replaceFirst("^\\$\\{meta\\.(.*)}$", "$1"), image)
                .replace(
                        "${NOMAD_envoy_version}",
                        cluster.consul(client).connect().envoyVersion());
    }

    private static void provideImage(Cluster cluster, Machines machines, String name) {
        String other = System.getenv().getOrDefault(VARIABLE, "").strip();
        String wanted = other.isEmpty() ? name : other;
        try {
            if (other.isEmpty()) {
                ClusterImages.of(cluster, machines).provide(ClusterImages.name(name));
            } else {
                ClusterImages.of(cluster, machines).provideAs(ClusterImages.name(other), List.of(name));
            }
        } catch (MissingImageException e) {
            throw new EnvironmentUnusableException(
                    "Connect needs Envoy's image " + wanted + ", " + e.getMessage(),
                    e.remedy() + ". Or set " + VARIABLE
                            + " to another image of Envoy, such as one of your own registry.",
                    e);
        }
    }
}
