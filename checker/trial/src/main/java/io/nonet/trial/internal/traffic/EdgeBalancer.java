package io.nonet.trial.internal.traffic;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.consul.AgentServices;
import io.nonet.client.consul.ServiceRegistration;
import io.nonet.client.internal.Json;
import io.nonet.client.nomad.Namespaces;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Access;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.Provisioner;
import io.nonet.docker.internal.DockerProvisioner;
import io.nonet.docker.internal.SideContainer;
import io.nonet.image.internal.ImageRecipe;
import io.nonet.jobs.internal.relay.Target;
import io.nonet.jobs.internal.values.Hidden;
import io.nonet.junit.Story;
import io.nonet.observe.Observation.LogLine;
import io.nonet.observe.internal.Notes;
import io.nonet.scenarios.trial.Balancer;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.topology.Agent;
import io.nonet.topology.Port;
import io.nonet.topology.config.internal.MachineFile;
import io.nonet.trial.internal.round.ServiceProbe;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A real Traefik or Fabio beside the cluster, which reads the jobs' own tags. It reaches only the nodes.
 *
 * <p>Traefik has a certificate, and every entry point that the tags name. A middleware that no job defines is replaced by one that does
 * nothing. For a service with the provider {@code nomad}, that works only if its name ends in {@code @file}.
 */
public final class EdgeBalancer implements AutoCloseable {
    private static final int FIRST_PORT = 9000;
    private static final String FOLDER = "/etc/edge/";
    /** Has a line for each request, with the address and port that it was passed to. */
    private static final String ACCESS_LOG = FOLDER + "access.log";

    private static final Pattern ADDRESS = Pattern.compile("\\d+(\\.\\d+){3}:\\d+");

    /** The service in Consul whose tags define what other jobs of the real cluster would. */
    private static final String STAND_INS = "nonet-middlewares";

    private final Cluster cluster;
    private final Machines machines;
    private final Balancer balancer;
    private final Map<ServiceProbe, List<String>> tags;
    private final List<String> entryPoints;
    private final Story story;
    private final SideContainer container;
    private boolean hasStandIns;

    /** @param tags of each probe's service, as they are registered */
    EdgeBalancer(
            Cluster cluster,
            Provisioner provisioner,
            ClusterDirectory directory,
            Machines machines,
            Balancer balancer,
            Map<ServiceProbe, List<String>> tags,
            Set<String> namespaces) {
        this.cluster = cluster;
        this.machines = machines;
        this.balancer = balancer;
        this.tags = tags;
        this.story = new Story(cluster.timeline());
        this.entryPoints = Stream.concat(Stream.of("nonet"), named("entrypoints"))
                .distinct()
                .toList();
        Access access = directory.read();
        List<MachineFile> files = new ArrayList<>(List.of(
                file("ca.pem", access.caCertificatePem()),
                file("client.pem", access.operator().certificatePem()),
                file("key.pem", access.operator().privateKeyPem()),
                file(
                        "both.pem",
                        access.operator().certificatePem() + access.operator().privateKeyPem()),
                file("haproxy.cfg", haproxy())));
        boolean isTraefik = balancer != Balancer.FABIO;
        files.addAll(
                isTraefik
                        ? List.of(
                                file("traefik.yaml", traefik(namespaces)),
                                file("others.yaml", standIns(!namespaces.isEmpty())))
                        : List.of(file("fabio.properties", fabio())));
        this.container = SideContainer.startConfined(
                cluster,
                provisioner,
                machines,
                "edge",
                isTraefik
                        ? Optional.of(DockerProvisioner.connect()
                                .prepare(ImageRecipe.traefik(), line -> story.step(line, () -> {})))
                        : Optional.empty(),
                files,
                List.of(
                        "sh",
                        "-c",
                        "cd " + FOLDER + " && haproxy -D -q -f haproxy.cfg && exec "
                                + (isTraefik
                                        ? "traefik --configFile traefik.yaml"
                                        : "fabio -cfg fabio.properties >" + ACCESS_LOG)));
    }

    /**
     * Checks that a balancer has something to do.
     *
     * @throws JobFileException if no service would get its requests through it
     */
    public static void requireTags(Balancer balancer, List<ServiceProbe> probes) {
        if (probes.stream().noneMatch(probe -> hasRoute(balancer, probe))) {
            throw new JobFileException(
                    "--through " + balancer.label() + ": no service with a port has a tag for HTTP, such as "
                            + (balancer != Balancer.FABIO
                                    ? "traefik.http.routers.web.rule=Host(`web.example`)"
                                    : "urlprefix-web.example/, and is in Consul"));
        }
    }

    private static boolean hasRoute(Balancer balancer, ServiceProbe probe) {
        return route(balancer, probe, ownTags(probe)).isPresent();
    }

    /** Whether a service's tags ask the balancer for a route, which it may not be able to give. */
    static boolean isTagged(Balancer balancer, ServiceProbe probe) {
        return EdgeRoute.of(balancer, probe.service(), ownTags(probe), "").isPresent();
    }

    /** As the job file has them. */
    private static List<String> ownTags(ServiceProbe probe) {
        return probe.registrations().get(0).tags().get();
    }

    private static Optional<EdgeRoute> route(Balancer balancer, ServiceProbe probe, List<String> tags) {
        return EdgeRoute.of(
                        balancer,
                        probe.service(),
                        tags,
                        probe.isChosen() ? probe.call().path() : "")
                .filter(any -> balancer != Balancer.FABIO || !probe.lookup().inNomad());
    }

    /** The probe as a browser would send it; empty if its service has no route that stays. */
    Optional<ServiceProbe> inFront(ServiceProbe probe) {
        if (EdgeRoute.differsByInstance(ownTags(probe))) {
            Notes.incident(
                    cluster.timeline(),
                    "The route of service " + probe.service()
                            + " depends on the node or allocation, so it ends with each instance. Nonet asks that service directly.");
            return Optional.empty();
        }
        return route(balancer, probe, requireNonNull(tags.get(probe))).map(route -> {
            ServiceProbe.Call own = probe.call();
            boolean isRequest = probe.speaksHttp() && own.port().isEmpty();
            String path = isRequest ? own.path() : "/";
            Map<String, List<String>> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
            headers.putAll(own.headers().get());
            headers.put("Host", List.of(route.host()));
            return new ServiceProbe(
                    probe.registrations(),
                    new ServiceProbe.Call(
                            ServiceProbe.Protocol.HTTP,
                            route.tls(),
                            isRequest ? own.method() : "GET",
                            probe.isChosen() && (path.startsWith(route.prefix()) || !route.strips())
                                    ? path
                                    : route.pathFor(path),
                            own.body(),
                            Hidden.of(headers),
                            Integer.toString(FIRST_PORT + Math.max(0, entryPoints.indexOf(route.entryPoint()))),
                            route.host().replaceFirst(":.*", "").replaceAll("[^\\w.-]", "")),
                    probe.isChosen(),
                    true,
                    Optional.of(balancer));
        });
    }

    public Target target(ServiceProbe probe) {
        return new Target(
                balancer.label(),
                container.networkAddress(),
                Integer.parseInt(probe.call().port()));
    }

    /** Where it has passed each request so far, as address and port. */
    Stream<String> forwarded() {
        return ADDRESS.matcher(container.read(ACCESS_LOG)).results().map(MatchResult::group);
    }

    /** What the tags of this kind name, such as {@code middlewares}. */
    private Stream<String> named(String kind) {
        return settings()
                .filter(tag ->
                        tag.getKey().startsWith("traefik.http.") && tag.getKey().endsWith("." + kind))
                .flatMap(tag -> EdgeRoute.list(tag.getValue()))
                .distinct();
    }

    private Stream<Map.Entry<String, String>> settings() {
        return tags.values().stream().flatMap(own -> EdgeRoute.settings(own).entrySet().stream());
    }

    /** JSON is YAML, too. */
    private String traefik(Set<String> namespaces) {
        ObjectNode config = Json.object();
        config.putObject("global").put("checkNewVersion", false);
        config.putObject("log").put("noColor", true);
        config.putObject("accessLog")
                .put("filePath", ACCESS_LOG)
                .put("format", "json")
                .putObject("fields")
                .put("defaultMode", "drop")
                .putObject("names")
                .put("ServiceAddr", "keep");
        config.putObject("serversTransport").put("insecureSkipVerify", true);
        if (settings()
                .anyMatch(
                        tag -> tag.getKey().endsWith(".rule")
                                && tag.getValue()
                                        .matches(
                                                ".*((Host|Path\\w*|Method)\\([^)]*(`\\s*,|\\{[a-z])|Regexp\\(`[^`]*\\{[a-z]|Headers).*"))) {
            config.putObject("core").put("defaultRuleSyntax", "v2");
        }
        entryPoints.forEach(name -> config.withObjectProperty("entryPoints")
                .putObject(name)
                .put("address", ":" + (FIRST_PORT + entryPoints.indexOf(name))));
        ObjectNode providers = config.putObject("providers");
        if (balancer == Balancer.TRAEFIK_FAST) {
            providers.put("providersThrottleDuration", "100ms");
        }
        providers.putObject("file").put("filename", FOLDER + "others.yaml");
        if (cluster.topology().hasConsul()) {
            ObjectNode consul = providers
                    .putObject("consulCatalog")
                    .put("serviceName", Mesh.CALLER)
                    .put("connectAware", cluster.topology().connect());
            endpoint(consul, Agent.CONSUL).put("scheme", "https").put("address", address(Agent.CONSUL));
        }
        if (!namespaces.isEmpty()) {
            ObjectNode nomad = providers.putObject("nomad");
            if (!namespaces.equals(Set.of(Namespaces.DEFAULT))) {
                namespaces.forEach(nomad.putArray("namespaces")::add);
            }
            endpoint(nomad, Agent.NOMAD).put("address", "https://" + address(Agent.NOMAD));
        }
        return config.toString();
    }

    private ObjectNode endpoint(ObjectNode provider, Agent agent) {
        if (balancer == Balancer.TRAEFIK_FAST) {
            provider.put("refreshInterval", "500ms");
        }
        ObjectNode endpoint = provider.putObject("endpoint");
        cluster.operatorToken(agent).ifPresent(token -> endpoint.put("token", token));
        endpoint.putObject("tls")
                .put("ca", FOLDER + "ca.pem")
                .put("cert", FOLDER + "client.pem")
                .put("key", FOLDER + "key.pem");
        return endpoint;
    }

    /** The balancer reads its catalog through {@link #haproxy}. */
    private static String address(Agent agent) {
        return "127.0.0.1:" + port(agent);
    }

    private static int port(Agent agent) {
        return (agent == Agent.CONSUL ? Port.CONSUL_HTTPS : Port.NOMAD_HTTPS).number();
    }

    /** Leads to the first server that knows a leader, since a disturbance may hit any of them. */
    private String haproxy() {
        StringBuilder text = new StringBuilder("""
                defaults
                  timeout connect 1s
                  timeout check 1s
                  timeout client 11m
                  timeout server 11m
                  balance first
                  option httpchk GET /v1/status/leader
                  http-check expect string :
                  default-server check check-ssl verify none crt %sboth.pem inter 2s fastinter 500ms fall 2 rise 1 on-marked-down shutdown-sessions
                """.formatted(FOLDER));
        for (Agent agent : cluster.topology().agents()) {
            text.append("listen %s\n  bind %s\n".formatted(agent.label(), address(agent)));
            cluster.topology()
                    .nodes(agent.servers())
                    .forEach(server -> text.append("  server %s %s:%d\n"
                            .formatted(server.name(), machines.of(server).address(), port(agent))));
        }
        return text.toString();
    }

    /** Traefik drops a router that names something unknown. So what the jobs do not define is defined to do nothing. */
    private String standIns(boolean hasNomadServices) {
        ObjectNode config = Json.object();
        List<String> inConsul = new ArrayList<>();
        named("middlewares").forEach(full -> {
            String name = full.replaceFirst("@.*", "");
            if (full.endsWith("@file")
                    || settings()
                            .noneMatch(tag -> tag.getKey()
                                    .startsWith("traefik.http.middlewares." + name.toLowerCase(Locale.ROOT) + "."))) {
                Notes.notCovered(
                        cluster.timeline(),
                        "None of these jobs defines Traefik's middleware " + full + ", so it is not tested."
                                + (full.endsWith("@file") || !hasNomadServices
                                        ? ""
                                        : " Traefik drops a router of a service in Nomad that names it."));
                config.withObject("/http/middlewares")
                        .withObjectProperty(name)
                        .withObject("/headers/customRequestHeaders")
                        .put("X-Nonet", "1");
                if (!full.endsWith("@file")) {
                    inConsul.add("traefik.http.middlewares." + name + ".headers.customrequestheaders.X-Nonet=1");
                }
            }
        });
        named("serverstransport")
                .forEach(name -> config.withObject("/http/serversTransports")
                        .putObject(name.replaceFirst("@.*", ""))
                        .put("insecureSkipVerify", true));
        Stream.concat(Stream.of("nonet"), named("options"))
                .forEach(name -> config.withObject("/tls/options")
                        .putObject(name.replaceFirst("@.*", ""))
                        .put("minVersion", "VersionTLS12"));
        hasStandIns = !inConsul.isEmpty() && cluster.topology().hasConsul();
        if (hasStandIns) {
            servers()
                    .forEach(agent -> agent.register(
                            ServiceRegistration.of(STAND_INS, 1).withTags(inConsul.toArray(String[]::new))));
        }
        return config.toString();
    }

    private Stream<AgentServices> servers() {
        return cluster.topology().consulServers().stream()
                .map(server -> cluster.consul(server).services());
    }

    private String fabio() {
        return """
                proxy.addr = :%d
                proxy.strategy = rr
                ui.addr = 127.0.0.1:9998
                log.level = WARN
                log.access.target = stdout
                log.access.format = $upstream_addr
                registry.consul.addr = https://%s
                registry.consul.token = %s
                registry.consul.tls.cafile = %sca.pem
                registry.consul.tls.certfile = %<sclient.pem
                registry.consul.tls.keyfile = %<skey.pem
                registry.consul.register.enabled = false
                """.formatted(
                        FIRST_PORT,
                        address(Agent.CONSUL),
                        cluster.operatorToken(Agent.CONSUL).orElse(""),
                        FOLDER);
    }

    private static MachineFile file(String name, String content) {
        return new MachineFile(FOLDER + name, content, 0600);
    }

    /** Keeps its errors in the run. */
    @Override
    public void close() {
        try (container) {
            container
                    .log()
                    .lines()
                    .map(line -> line.replaceFirst("^[\\d/:TZ -]+", ""))
                    .distinct()
                    .limit(50)
                    .forEach(line -> cluster.timeline().record(new LogLine("edge", balancer.label(), line)));
            if (hasStandIns) {
                servers().forEach(agent -> agent.deregister(STAND_INS));
            }
        }
    }
}
