package io.nonet.trial.internal.fit;

import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.Obstacle;
import io.nonet.jobs.internal.model.ObstacleList;
import io.nonet.jobs.internal.placement.ClientProperties;
import io.nonet.jobs.internal.placement.Constraint;
import io.nonet.jobs.internal.prepare.AdaptedJob;
import io.nonet.jobs.internal.prepare.JobObstacles;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Changes the clients of a topology so that jobs can be placed on it as they are.
 *
 * <pre>{@code
 * FittedCluster fitted = ClusterFit.from(Topology.nineNodes(), "amd64").fit(jobs);
 * }</pre>
 *
 * <p>Not thread-safe while it is being configured.
 *
 * <p>An affinity gets one client that meets it. {@code spread} and {@code distinct_property} get clients that differ in that property. A
 * constraint on the host's name, address or id gets only as many matching clients as it allows, so a pinned job has nowhere to go.
 */
public final class ClusterFit {
    /** Each has a Docker engine and three more services. */
    public static final int MOST_CLIENTS = 12;

    private static final Pattern PLAIN_API =
            Pattern.compile("(?<!https://[^\\s/]{0,100}):(?:8500|4646)\\b|CONSUL_HTTP_ADDR|NOMAD_ADDR\\b");

    private final Topology base;
    private final Machines machines;
    private int mostClients = MOST_CLIENTS;
    private boolean allowsPrivileged;

    private ClusterFit(Topology base, String architecture) {
        this.base = base;
        this.machines = new Machines(base, architecture);
    }

    /**
     * Starts from a topology. Its clients must be alike; they lose their settings. Clients like the user's keep theirs.
     *
     * @param architecture of the machines, such as {@code amd64} or {@code arm64}
     */
    public static ClusterFit from(Topology base, String architecture) {
        return new ClusterFit(base, architecture);
    }

    /** Adds no client. */
    public ClusterFit keepingNodes() {
        mostClients = base.nomadClients().size();
        return this;
    }

    /** Allows the privileged tasks and the capabilities that jobs ask for. They reach the host's kernel. */
    public ClusterFit allowingPrivileged() {
        allowsPrivileged = true;
        return this;
    }

    /** Finds the cluster. It also names what keeps a job from running on it. */
    public FittedCluster fit(List<AdaptedJob> jobs) {
        if (base.like().isPresent()) {
            return onOwnClients(jobs);
        }
        List<GroupRequirements> demands = demands(jobs);
        List<Obstacle> unmet = new ArrayList<>();
        List<String> remarks = new ArrayList<>();
        List<Client> clients = new ArrayList<>(
                Stream.generate(Client::new).limit(base.nomadClients().size()).toList());
        for (GroupRequirements demand : demands) {
            unmet.addAll(ofMachines(demand));
            demand.constraints.removeIf(one -> machines.decide(one.property().orElseThrow()));
            int least = demand.leastClientsAmong(demands);
            int found = place(
                    demand, Math.max(base.nomadClients().size(), demand.canUseASpare() ? least + 1 : least), clients);
            whyTooFew(demand, found, clients.size()).map(Obstacle::of).ifPresent(unmet::add);
            remark(demand, found, least).ifPresent(remarks::add);
        }
        Topology topology = base;
        try {
            topology = withRegionAndApi(new ClientNodes(base, clients, allowsPrivileged).topology(jobs), jobs);
        } catch (TopologyException e) {
            unmet.add(Obstacle.of("no cluster can have what is asked for: " + e.getMessage()));
        }
        topology = withComponents(topology, jobs);
        unmet.addAll(obstacles(topology, jobs));
        return new FittedCluster(
                topology,
                Stream.concat(Differences.between(base, topology).stream(), remarks.stream())
                        .toList(),
                new ObstacleList(unmet));
    }

    private FittedCluster onOwnClients(List<AdaptedJob> jobs) {
        Topology stated = WithheldValues.giveTo(base, jobs);
        if (jobs.stream().anyMatch(job -> !JobObstacles.refusals(job, stated).isEmpty())) {
            return complete(base, jobs);
        }
        OwnClients clients = new OwnClients(stated);
        List<Obstacle> unmet = new ArrayList<>();
        for (GroupRequirements demand : demands(jobs)) {
            unmet.addAll(ofMachines(demand));
            demand.constraints.removeIf(one -> machines.decide(one.property().orElseThrow()));
            int found = clients.place(demand);
            if (found < demand.leastClients()) {
                unmet.add(Obstacle.of(demand + " needs " + demand.leastClients() + " client(s), and " + found
                        + " fit. If you have more, say how many with nomad-clients in nonet.yaml"));
            }
        }
        if (!allowsPrivileged) {
            jobs.forEach(job -> unmet.addAll(JobModel.askedBy(job.model())));
        }
        List<String> assumed = new ArrayList<>();
        Topology topology = base;
        try {
            topology = withApi(clients.topology(assumed::add), jobs);
        } catch (TopologyException e) {
            unmet.add(Obstacle.of("no cluster can have what is asked for: " + e.getMessage()));
        }
        assumed.addAll(Differences.ofCluster(base, topology));
        unmet.addAll(obstacles(topology, jobs));
        return new FittedCluster(topology, assumed, new ObstacleList(unmet));
    }

    /** Adds only Vault and Connect, if jobs need them and the cluster is not like the user's, and names what keeps a job from running whatever its placement. */
    public static FittedCluster complete(Topology base, List<AdaptedJob> jobs) {
        Topology topology = base.like().isPresent() ? WithheldValues.giveTo(base, jobs) : withComponents(base, jobs);
        return new FittedCluster(
                topology, Differences.ofCluster(base, topology), new ObstacleList(obstacles(topology, jobs)));
    }

    private static Topology withComponents(Topology topology, List<AdaptedJob> jobs) {
        return topology.toBuilder()
                .vault(topology.vault() || jobs.stream().anyMatch(AdaptedJob::usesVault))
                .connect(topology.connect()
                        || (topology.hasConsul() && jobs.stream().anyMatch(AdaptedJob::usesConnect)))
                .build();
    }

    /** Like {@link #complete}, and also names the groups that the clients do not fit. Leaves aside what only Nomad can tell. */
    public FittedCluster check(List<AdaptedJob> jobs) {
        if (base.like().isPresent()) {
            return onOwnClients(jobs);
        }
        List<Obstacle> unmet = new ArrayList<>();
        boolean isKnown = base.configuration().stream().noneMatch(own -> own.agent() == Agent.NOMAD);
        for (GroupRequirements demand : demands(jobs)) {
            unmet.addAll(ofMachines(demand));
            List<NodeSpec> allowed = ClientProperties.allowing(base, demand.group).stream()
                    .filter(client -> client.client().hostNetworks().containsAll(demand.hostNetworks()))
                    .toList();
            if (isKnown && allowed.size() < demand.leastClients()) {
                Stream<String> lacking = demand.constraints.stream()
                        .filter(one -> base.nomadClients().stream()
                                .anyMatch(client -> !ClientProperties.mayHold(one, base, client)))
                        .map(Constraint::toString);
                unmet.add(Obstacle.of(demand + " needs " + demand.leastClients() + " client(s), and " + allowed.size()
                        + " fit"
                        + Stream.concat(lacking, demand.hostNetworks().stream().map(name -> "host network " + name))
                                .map(lack -> "; it asks for " + lack)
                                .collect(Collectors.joining())));
            }
        }
        FittedCluster completed = complete(base, jobs);
        unmet.addAll(completed.obstacles().all());
        return new FittedCluster(completed.topology(), completed.assumed(), new ObstacleList(unmet));
    }

    /** System jobs come last, so that they are on the clients of the others, too. */
    private List<GroupRequirements> demands(List<AdaptedJob> jobs) {
        return jobs.stream()
                .flatMap(job -> job.model().groups().stream().map(group -> new GroupRequirements(job, group, machines)))
                .filter(demand -> demand.count() > 0)
                .sorted(Comparator.comparing(GroupRequirements::isEverywhere))
                .toList();
    }

    private List<Obstacle> ofMachines(GroupRequirements demand) {
        return demand.constraints.stream()
                .flatMap(one -> machines.whyNot(one).stream())
                .map(reason -> Obstacle.of(demand + " " + reason))
                .toList();
    }

    /** Returns how many clients have taken it: as many as it wants, if its constraints and the limit allow that. */
    private int place(GroupRequirements demand, int wanted, List<Client> clients) {
        int found = 0;
        for (Client client : clients) {
            found += client.take(demand, clients) ? 1 : 0;
        }
        // A system job gets no clients of its own while it runs somewhere.
        while (found < (demand.isEverywhere() ? 1 : wanted) && clients.size() < mostClients) {
            Client client = new Client();
            if (!client.take(demand, clients)) {
                break;
            }
            clients.add(client);
            found++;
        }
        return found;
    }

    private Optional<String> whyTooFew(GroupRequirements demand, int found, int clients) {
        if (found >= demand.leastClients()) {
            return Optional.empty();
        }
        String needs = demand + " needs " + demand.leastClients() + " client(s)";
        if (clients == mostClients && (found > 0 || new Client().take(demand, List.of()))) {
            return Optional.of(needs + " of its own kind, and "
                    + (mostClients == MOST_CLIENTS
                            ? "Nonet launches at most " + MOST_CLIENTS
                                    + " for jobs; lower its count, or describe a cluster with --config"
                            : "the layout has " + mostClients + "; leave out the layout"));
        }
        return Optional.of(needs + ", and " + (found == 0 ? "none" : "only " + found) + " can meet its constraints: "
                + demand.constraints.stream()
                        .filter(one -> !one.right().equals("default"))
                        .map(Constraint::toString)
                        .collect(Collectors.joining(", ")));
    }

    private Optional<String> remark(GroupRequirements demand, int found, int least) {
        if (found == 1 && base.nomadClients().size() > 1 && !demand.isEverywhere()) {
            return Optional.of(demand + " is pinned to one host: while that is drained or lost, nothing replaces it");
        }
        return found > least && least >= base.nomadClients().size() && demand.canUseASpare()
                ? Optional.of("a spare client for " + demand + ", whose instances need " + least)
                : Optional.empty();
    }

    private static Topology withRegionAndApi(Topology topology, List<AdaptedJob> jobs) {
        return withApi(WithheldValues.withRegion(topology, jobs), jobs);
    }

    private static Topology withApi(Topology topology, List<AdaptedJob> jobs) {
        boolean callsApi = jobs.stream()
                .flatMap(job -> job.model().tasks().stream())
                .flatMap(task -> task.texts().get().stream())
                .anyMatch(PLAIN_API.asPredicate());
        return topology.toBuilder().plainApi(topology.plainApi() || callsApi).build();
    }

    private static List<Obstacle> obstacles(Topology topology, List<AdaptedJob> jobs) {
        List<Obstacle> found = new ArrayList<>();
        for (AdaptedJob job : jobs) {
            String prefix = jobs.size() == 1 ? "" : job.file().name() + ": ";
            JobObstacles.obstacles(job, topology).all().forEach(obstacle -> found.add(obstacle.prefixed(prefix)));
            if (!JobObstacles.refusals(job, topology).isEmpty()) {
                continue;
            }
            JobObstacles.obstaclesInNewVault(job)
                    .forEach(obstacle -> found.add(Obstacle.of(obstacle).prefixed(prefix)));
            if (!WithheldValues.region(job).isEmpty()
                    && !WithheldValues.region(job).equals(topology.region())) {
                found.add(Obstacle.of(prefix + "the job is for the region " + WithheldValues.region(job)
                        + ", and the cluster has only " + topology.region()));
            }
        }
        return found;
    }
}
