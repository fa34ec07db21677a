package io.nonet.scenarios.publishing;

import static io.nonet.scenarios.workload.Polling.SOON;
import static io.nonet.scenarios.workload.Polling.await;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.ExecResult;
import io.nonet.cluster.internal.Access;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.Provisioner;
import io.nonet.docker.internal.SideContainer;
import io.nonet.observe.Observation.LogLine;
import io.nonet.scenarios.publishing.LoadBalancer.LoadBalancerType;
import io.nonet.support.internal.Resources;
import io.nonet.topology.config.internal.MachineFile;
import java.io.IOException;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import nonet.internal.okhttp3.OkHttpClient;
import nonet.internal.okhttp3.Request;
import nonet.internal.okhttp3.Response;
import org.awaitility.core.ConditionTimeoutException;

/**
 * A load balancer in a container on the cluster's network, published on this host's loopback address.
 *
 * <p>Its files are in {@code /etc/edge}, and only their owner can read them: its configuration, the CA certificate, and the operator's
 * client certificate with its key. The configuration may use placeholders: {@code @gossip-key@} for Consul's gossip key, and for the
 * address of a node its name, such as {@code @consul-0@}.
 */
record LoadBalancer(Cluster cluster, LoadBalancerType type, SideContainer container) implements AutoCloseable {
    private static final int PORT = 8080;
    private static final OkHttpClient HTTP = new OkHttpClient.Builder()
            .proxy(Proxy.NO_PROXY)
            .callTimeout(Duration.ofSeconds(1))
            .build();
    private static final Pattern PLACEHOLDER = Pattern.compile("@([a-z0-9-]+)@");
    /** Consul's agent takes some 4 s to leave the cluster. */
    private static final Duration STOPS_WITHIN = Duration.ofSeconds(20);

    /**
     * Starts a load balancer, and returns once it answers a request.
     *
     * @throws ConditionTimeoutException if it does not answer within {@link io.nonet.scenarios.workload.Polling#SOON}
     */
    static LoadBalancer start(
            Cluster cluster,
            Provisioner provisioner,
            ClusterDirectory directory,
            Machines machines,
            LoadBalancerType type) {
        LoadBalancer balancer = new LoadBalancer(
                cluster,
                type,
                SideContainer.start(
                        cluster,
                        provisioner,
                        machines,
                        "edge",
                        files(cluster, directory, machines, type),
                        type.command(),
                        PORT));
        try {
            await("first answer through " + type.label(), SOON)
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(balancer::answers);
            return balancer;
        } catch (RuntimeException | Error e) {
            balancer.close();
            throw e;
        }
    }

    private boolean answers() throws IOException {
        Request request = new Request.Builder()
                .url(address().toString())
                .header("Connection", "close")
                .build();
        try (Response response = HTTP.newCall(request).execute()) {
            return response.code() == 200;
        }
    }

    URI address() {
        var address = container.address(PORT);
        return URI.create("http://" + address.getHostString() + ":" + address.getPort() + "/");
    }

    /** Stops it gracefully, after its current requests, and returns its exit code. */
    long stop() {
        return container.stop(STOPS_WITHIN);
    }

    /** Stops it if it still runs, records its log on the timeline, and removes the container. */
    @Override
    public void close() {
        try (container) {
            stop();
            container.log().lines().forEach(line -> cluster.timeline().record(new LogLine("edge", type.label(), line)));
        }
    }

    private static List<MachineFile> files(
            Cluster cluster, ClusterDirectory directory, Machines machines, LoadBalancerType type) {
        Map<String, String> values = new HashMap<>();
        machines.all().forEach(machine -> values.put(machine.node().name(), machine.address()));
        values.put("gossip-key", gossipKey(machines.all().get(0)));
        List<MachineFile> files = new ArrayList<>();
        for (String file : type.files()) {
            files.add(ownerOnly(
                    file,
                    fillIn(Resources.text(LoadBalancer.class, "/publishing/" + type.label() + "/" + file), values)));
        }
        Access access = directory.read();
        files.add(ownerOnly("ca.pem", access.caCertificatePem()));
        files.add(ownerOnly("client.pem", access.operator().certificatePem()));
        files.add(ownerOnly("client-key.pem", access.operator().privateKeyPem()));
        // The image contains several versions of Consul, and its consul command runs the one named here.
        files.add(new MachineFile(
                "/etc/nonet/machine.env",
                "CONSUL_VERSION=" + cluster.topology().versions().consul() + "\n",
                0644));
        return files;
    }

    private static MachineFile ownerOnly(String file, String content) {
        return new MachineFile("/etc/edge/" + file, content, 0600);
    }

    private static String gossipKey(Machine member) {
        ExecResult configuration = member.exec(Duration.ofSeconds(10), List.of("cat", "/etc/consul.d/consul.json"));
        try {
            return new ObjectMapper()
                    .readTree(configuration.stdout())
                    .required("encrypt")
                    .asText();
        } catch (JsonProcessingException | IllegalArgumentException e) {
            // The cause is left out, as its message contains parts of the secret configuration.
            throw new IllegalStateException("Cannot find the gossip key in Consul's configuration on "
                    + member.node().name());
        }
    }

    /**
     * Replaces placeholders like {@code @consul-0@}.
     *
     * @param values by the name between the {@code @} signs
     * @throws IllegalArgumentException if a placeholder is unknown; lists the known ones without their values, as one of them is a key
     */
    static String fillIn(String text, Map<String, String> values) {
        return PLACEHOLDER.matcher(text).replaceAll(found -> {
            String value = values.get(found.group(1));
            if (value == null) {
                throw new IllegalArgumentException(
                        "Unknown placeholder @" + found.group(1) + "@; known are: " + new TreeSet<>(values.keySet()));
            }
            return Matcher.quoteReplacement(value);
        });
    }

    /**
     * A type of load balancer, with the configuration by which it finds healthy instances.
     *
     * @param files its configuration files: resources in {@code publishing/<label>/}
     * @param command the program to run, with its arguments
     */
    record LoadBalancerType(String label, List<String> files, List<String> command) {
        /** Queries Consul's DNS at an agent in its own container. */
        static final LoadBalancerType HAPROXY = new LoadBalancerType(
                "haproxy", List.of("haproxy.cfg", "consul.hcl", "start.sh"), List.of("sh", "/etc/edge/start.sh"));
        /** Reloads its configuration when consul-template has rendered it again. */
        static final LoadBalancerType NGINX = new LoadBalancerType(
                "nginx",
                List.of("consul-template.hcl", "nginx.conf.ctmpl"),
                List.of("consul-template", "-config", "/etc/edge/consul-template.hcl"));
        /** Watches Consul's checks itself, and routes by service tags. */
        static final LoadBalancerType FABIO = new LoadBalancerType(
                "fabio", List.of("fabio.properties"), List.of("fabio", "-cfg", "/etc/edge/fabio.properties"));
    }
}
