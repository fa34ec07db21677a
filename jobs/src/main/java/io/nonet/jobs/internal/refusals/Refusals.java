package io.nonet.jobs.internal.refusals;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.JobReader;
import io.nonet.jobs.internal.model.Obstacle;
import io.nonet.jobs.internal.model.ObstacleList;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.model.TemplateBlock;
import io.nonet.jobs.internal.placement.GroupClaim;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.EffectiveSettings;
import io.nonet.topology.profiles.internal.LikeNotes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Finds the parts of a job that agents with the user's own configuration ({@code --like}) would refuse. It needs no cluster.
 *
 * <p>These settings of the agents decide:
 *
 * <ul>
 *   <li>for placement: {@code datacenter}, {@code region}, {@code server.job_max_priority}, {@code server.enabled_schedulers}, and
 *       {@code node_pool}, {@code node_class}, {@code meta}, {@code host_volume}, {@code host_network}, {@code reserved}, the dynamic ports,
 *       {@code memory_total_mb} and {@code cpu_total_compute} in {@code client};
 *   <li>for drivers and users: {@code plugin.raw_exec.config.enabled}, and {@code driver.allowlist}, {@code driver.denylist},
 *       {@code user.denylist} and {@code user.checked_drivers} in {@code client.options}. No driver but {@code docker}, {@code exec} and
 *       {@code raw_exec} is checked;
 *   <li>for mounts and privileges: the plugin's {@code volumes.enabled}, {@code allow_privileged}, {@code allow_caps},
 *       {@code allow_runtimes} and {@code allowed_modes};
 *   <li>for templates: {@code function_denylist} and {@code disable_file_sandbox} in {@code client.template};
 *   <li>for Vault and Connect: {@code vault.enabled}, and Consul's files.
 * </ul>
 */
public final class Refusals {
    private static final String CLIENTS = "your clients";

    /** {@code JobDefaultMaxPriority} of Nomad. */
    private static final String HIGHEST_PRIORITY = "100";

    private final Topology topology;
    private final JsonNode json;
    private final JobModel job;
    private final Set<String> addedVolumes;
    /** Each takes a rendering of its client's files. */
    private final Map<NodeSpec, ClientOffer> offers = new HashMap<>();

    /**
     * For a job as its file has it.
     *
     * @param addedVolumes the host volumes that the user gives the clients besides those of their files
     */
    public Refusals(Topology topology, JobSpec spec, JobModel job, Set<String> addedVolumes) {
        this.topology = topology;
        this.json = spec.json();
        this.job = job;
        this.addedVolumes = addedVolumes;
    }

    /** Each names the agents' setting. */
    public List<Obstacle> all() {
        List<Obstacle> found = new ArrayList<>();
        ofServers().forEach(objection -> found.add(objection.by("your servers")));
        for (GroupBlock group : job.groups()) {
            if (group.count() > 0) {
                ofComponents(group).forEach(objection -> found.add(objection.by(CLIENTS)));
                found.addAll(ofClients(group));
                ofRoom(group).ifPresent(objection -> found.add(objection.by(CLIENTS)));
            }
        }
        return new ObstacleList(found).all();
    }

    /** The clients on which Nomad may place a group, as far as their files tell. */
    public List<NodeSpec> clientsFor(GroupBlock group) {
        return topology.nomadClients().stream()
                .filter(client -> ofPlacement(client, group).isEmpty())
                .toList();
    }

    private List<Objection> ofPlacement(NodeSpec client, GroupBlock group) {
        return offer(client).objections(job, group, addedVolumes);
    }

    private ClientOffer offer(NodeSpec client) {
        return offers.computeIfAbsent(client, any -> new ClientOffer(topology, client));
    }

    private List<Objection> ofServers() {
        List<Objection> found = new ArrayList<>();
        // Nomad takes global in a job for the agent's own region. The cluster has its name as a DNS label.
        if (!List.of("", "global", topology.region()).contains(LikeNotes.label(job.region()))) {
            found.add(new Objection(
                    job.origin(),
                    "the job is for the region " + job.region() + ", and their region is " + topology.region()));
        }
        String highest = EffectiveSettings.of(topology, topology.nomadServers().get(0), Agent.NOMAD)
                .text("server.job_max_priority")
                .orElse(HIGHEST_PRIORITY);
        List<List<String>> schedulers = topology.nomadServers().stream()
                .map(server -> EffectiveSettings.fromUser(topology, server, Agent.NOMAD)
                        .texts("server.enabled_schedulers"))
                .toList();
        if (schedulers.stream().noneMatch(types -> types.isEmpty() || types.contains(job.type()))) {
            found.add(new Objection(
                    job.origin(),
                    "the job has the type " + job.type() + ", which is not in their server.enabled_schedulers"));
        }
        int priority = json.path("Priority").asInt();
        if (highest.matches("\\d{1,9}") && priority > Integer.parseInt(highest)) {
            found.add(new Objection(
                    job.origin(),
                    "the job has the priority " + priority + ", and their server.job_max_priority is " + highest));
        }
        return found;
    }

    private List<Objection> ofComponents(GroupBlock group) {
        List<Objection> found = new ArrayList<>();
        String noConsul = ", and they have no Consul agent at consul.address";
        for (ServiceBlock service : group.allServices()) {
            if (service.isInNomad()) {
                continue;
            }
            if (!topology.hasConsul()) {
                found.add(new Objection(service.origin(), service + " registers in Consul" + noConsul));
            } else if (service.usesConnect() && !hasMeshFor(service)) {
                found.add(
                        new Objection(
                                service.origin(),
                                service
                                        + " is in the mesh, which needs connect.enabled = true and ports.grpc in Consul's files (or --connect)"));
            }
        }
        for (TaskBlock task : group.tasks()) {
            if (!topology.vault()) {
                task.vault()
                        .ifPresent(vault -> found.add(new Objection(
                                vault.origin(),
                                "task " + task.name() + " uses Vault, which needs vault.enabled = true (or --vault)")));
            }
            for (TemplateBlock template : task.templates()) {
                if (template.readsConsul() && !topology.hasConsul()) {
                    found.add(new Objection(
                            template.origin(), "a template of task " + task.name() + " reads from Consul" + noConsul));
                }
            }
        }
        return found;
    }

    /** A native service needs no port for Envoy, so Consul's default may do. */
    private boolean hasMeshFor(ServiceBlock service) {
        return topology.connect()
                || (service.proxy().isEmpty()
                        && EffectiveSettings.of(
                                        topology, topology.consulServers().get(0), Agent.CONSUL)
                                .isOn("connect.enabled", true));
    }

    /**
     * Returns the refusals of the clients that suit a group best. The scheduler knows nothing of the rules for tasks, so one client's
     * objection counts.
     */
    private List<Obstacle> ofClients(GroupBlock group) {
        TreeMap<Integer, List<NodeSpec>> byObjections = topology.nomadClients().stream()
                .collect(Collectors.groupingBy(
                        client -> ofPlacement(client, group).size(), TreeMap::new, Collectors.toList()));
        Map<Objection, Set<String>> clients = new LinkedHashMap<>();
        for (NodeSpec client : byObjections.values().stream().findFirst().orElse(List.of())) {
            List<Objection> own = new ArrayList<>(ofPlacement(client, group));
            group.tasks().forEach(task -> own.addAll(TaskRules.objections(topology, client, task, json)));
            own.forEach(objection -> clients.computeIfAbsent(objection, any -> new LinkedHashSet<>())
                    .add(client.name()));
        }
        List<Obstacle> found = new ArrayList<>();
        clients.forEach((objection, names) -> found.add(objection.by(
                names.size() == topology.nomadClients().size()
                        ? CLIENTS
                        : CLIENTS + " like " + names.iterator().next())));
        return found;
    }

    /** The clients that suit a group must have room for all its instances. Those of a batch job may wait for each other. */
    private Optional<Objection> ofRoom(GroupBlock group) {
        GroupClaim claim = new GroupClaim(job, group);
        List<ClientOffer> suitable = clientsFor(group).stream().map(this::offer).toList();
        long room = suitable.stream().mapToLong(offer -> offer.room(claim)).sum();
        if (suitable.isEmpty() || room >= group.count() || !job.type().equals("service")) {
            return Optional.empty();
        }
        ClientOffer first = suitable.getFirst();
        return first.whyNoMoreThan(first.room(claim), claim)
                .map(words -> new Objection(
                        group.origin(),
                        "they have room for " + room + " of the " + group.count() + " instances of group "
                                + group.name() + ". Each asks for " + words
                                + ". If you have more clients, say how many with nomad-clients in nonet.yaml"));
    }

    /** Whether only a client with Docker's {@code volumes.enabled} runs a job. */
    public static boolean needsDockerVolumes(JobSpec spec) {
        List<String> deeds = new ArrayList<>();
        JobReader.read(spec).tasks().stream()
                .filter(task -> task.driver().equals("docker"))
                .forEach(task -> TaskRules.findVolumes(task, spec.json(), (block, deed) -> deeds.add(deed)));
        return !deeds.isEmpty();
    }
}
