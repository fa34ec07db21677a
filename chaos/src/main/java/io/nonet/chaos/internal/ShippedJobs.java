package io.nonet.chaos.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.nomad.JobSpec;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Machines;
import io.nonet.topology.Driver;
import io.nonet.topology.Port;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.NodeFiles;
import java.util.ArrayList;
import java.util.List;

/**
 * Adapts the sample jobs that come with Nonet to the Nomad clients of a cluster, which stay as they are.
 *
 * <p>The job files name {@code dc1} and {@code raw_exec}. A stock client lacks that driver, so there the same programs run in a container on
 * the client's network, without a bind mount or a capability. The driver {@code exec} is no substitute: it takes many seconds to fill a
 * chroot, and its tasks cannot read the key that Consul asks for.
 */
public final class ShippedJobs {
    private static final List<String> PROGRAMS = List.of(
            "/bin/sh", "/bin/bash", "/bin/basename", "/bin/hostname", "/bin/sleep", "/bin/wc", "/usr/sbin/nginx");

    /** Each client makes its own image, so its key stays on the machine. */
    private static final List<String> CONSUL_COMMAND = List.of(
            "/usr/local/bin/consul",
            "/opt/consul/*/consul",
            NodeFiles.ENVIRONMENT,
            NodeFiles.CA_FILE,
            NodeFiles.CERTIFICATE_FILE,
            NodeFiles.KEY_FILE);

    private ShippedJobs() {}

    /** The driver for these jobs: {@code raw_exec}, unless more clients have {@code docker}. */
    public static Driver driver(Topology topology) {
        return topology.nomadClients(Driver.DOCKER).size()
                        > topology.nomadClients(Driver.RAW_EXEC).size()
                ? Driver.DOCKER
                : Driver.RAW_EXEC;
    }

    /** The job for all datacenters and pools, with the {@link #driver}. Once this returns, the clients have the image that it needs. */
    public static JobSpec fit(JobSpec job, Cluster cluster, Machines machines) {
        Topology topology = cluster.topology();
        ObjectNode json = job.json();
        topology.datacenters().forEach(json.putArray("Datacenters")::add);
        if (topology.nomadClients().stream()
                .anyMatch(client -> client.client().pool().isPresent())) {
            json.put("NodePool", "all");
        }
        if (driver(topology) == Driver.DOCKER) {
            String image = loadImage(
                    cluster, machines, json.findValues("Config").toString().contains("consul kv"));
            for (JsonNode group : json.path("TaskGroups")) {
                for (JsonNode task : group.path("Tasks")) {
                    if (task.path("Driver").asText().equals(Driver.RAW_EXEC.label())) {
                        moveToContainer((ObjectNode) task, image);
                    }
                }
            }
        }
        return new JobSpec(json);
    }

    /** Returns its name. Consul's command has 100 MB, so only the jobs that call it wait for it. */
    private static String loadImage(Cluster cluster, Machines machines, boolean withConsul) {
        String image = withConsul ? "nonet/shipped-consul:1" : "nonet/shipped:1";
        List<String> files = new ArrayList<>(PROGRAMS);
        if (withConsul) {
            files.addAll(CONSUL_COMMAND);
        }
        ProgramImage.load(cluster, machines, image, files.toArray(String[]::new));
        return image;
    }

    private static void moveToContainer(ObjectNode task, String image) {
        // As root, nginx would need capabilities that a client may forbid.
        task.put("Driver", Driver.DOCKER.label()).put("User", "nobody");
        task.withObjectProperty("Config")
                .put("image", image)
                .put("network_mode", "host")
                // The first process of a container ignores the signals that it does not handle.
                .put("init", true)
                .putArray("mount")
                .addObject()
                .put("type", "tmpfs")
                .put("target", "/var/lib/nginx");
        task.withObjectProperty("Env")
                .put("CONSUL_HTTP_ADDR", "https://127.0.0.1:" + Port.CONSUL_HTTPS.number())
                .put("CONSUL_CACERT", NodeFiles.CA_FILE)
                .put("CONSUL_CLIENT_CERT", NodeFiles.CERTIFICATE_FILE)
                .put("CONSUL_CLIENT_KEY", NodeFiles.KEY_FILE);
    }
}
