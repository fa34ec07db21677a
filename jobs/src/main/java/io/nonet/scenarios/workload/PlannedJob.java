package io.nonet.scenarios.workload;

import io.nonet.cluster.internal.RunningCluster;
import static java.util.Objects.requireNonNull;

import io.nonet.client.nomad.JobPlan;
import io.nonet.client.nomad.JobSpec;
import io.nonet.client.nomad.NodeStub;
import io.nonet.cluster.Cluster;
import io.nonet.jobs.internal.KeptData;
import io.nonet.jobs.internal.model.DriverSettings;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.ObstacleList;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.placement.ClientProperties;
import io.nonet.jobs.internal.placement.Placement;
import io.nonet.junit.Story;
import io.nonet.observe.internal.NoteType;
import io.nonet.observe.internal.Notes;
import io.nonet.scenarios.workload.internal.GivenValues;
import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import io.nonet.topology.versions.internal.VersionFacts;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A job that Nomad's plan can place in this cluster. Nothing has started yet.
 *
 * @param counts the number of allocations that each group will have
 * @param substitutes what runs in place of things that its file names
 * @param model what Nonet has read from the job; its type is not part of the API
 */
public record PlannedJob(JobSpec spec, Map<String, Integer> counts, Substitutes substitutes, JobModel model) {
    /** Even a task that sleeps takes half a percent of a core, for the Nomad processes beside it; the cluster needs the rest. */
    private static final int MAX_PER_PROCESSOR = 150;

    public PlannedJob {
        requireNonNull(spec, "spec");
        counts = Map.copyOf(counts);
    }

    /** A job that runs as its file says. */
    public PlannedJob(JobSpec spec, Map<String, Integer> counts) {
        this(spec, counts, Substitutes.NONE, JobModel.of(spec));
    }

    /**
     * Checks the job's drivers and images, sets up what it {@linkplain JobNeeds needs}, creates its namespace if it is missing, and has
     * Nomad plan the job. The reset of the cluster's state after a test removes namespace, keys and variables.
     *
     * @throws JobFileException if the file is wrong, or the clients cannot run the job
     */
    public static PlannedJob plan(Cluster cluster, JobFile file) {
        return plan(cluster, AdaptedJob.of(file, cluster.topology(), one -> one.parse(cluster)), List.of());
    }

    /**
     * Checks that a job runs until it is stopped.
     *
     * @throws JobFileException for a batch job: it would not come back after a loss
     */
    public static void requireLongRunning(JobFile file, JobSpec spec) {
        if (spec.type().endsWith("batch")) {
            throw new JobFileException("%s: job %s has type %s and ends by itself; expected type service or system"
                            .formatted(file.name(), spec.id(), spec.type())
                    + "\n  What to do: test it with nonet try FILE");
        }
    }

    private static PlannedJob requireAllocations(JobFile file, PlannedJob planned) {
        if (planned.count() == 0) {
            throw new JobFileException(file.name() + ": Nomad would start no allocation of job "
                    + planned.spec().id() + "; set a count above 0");
        }
        return planned;
    }

    /**
     * Plans one of several jobs, which must get an allocation. Its host volumes are made where they suit all.
     *
     * @param together the jobs that will run with it; it may be among them
     */
    public static PlannedJob planWork(Cluster cluster, AdaptedJob job, List<AdaptedJob> together) {
        return requireAllocations(job.file(), plan(cluster, job, together));
    }

    private static PlannedJob plan(Cluster cluster, AdaptedJob job, List<AdaptedJob> together) {
        return plan(cluster, job, together, KeptData.NONE);
    }

    /** Plans any job, on a cluster that may keep its data. For Nonet's own modules only. */
    public static PlannedJob plan(Cluster cluster, AdaptedJob job, List<AdaptedJob> together, KeptData data) {
        if (together.isEmpty()) {
            job.requireArtifactsUsed(List.of(job));
        }
        try {
            return provideAndPlan(cluster, job, together, data);
        } catch (JobFileException e) {
            throw e.without(cluster.timeline().redaction());
        }
    }

    private static PlannedJob provideAndPlan(
            Cluster cluster, AdaptedJob job, List<AdaptedJob> together, KeptData data) {
        JobFile file = job.file();
        cluster.timeline().keepSecret(GivenValues.toHide(file));
        Topology topology = cluster.topology();
        Story story = new Story(cluster.timeline());
        ObstacleList obstacles = job.obstacles(topology);
        if (!obstacles.all().isEmpty()) {
            throw job.refusal(obstacles);
        }
        JavaDriver.provide(cluster, job.model());
        requireDrivers(cluster, file, job.model());
        OwnArtifacts.provide(cluster, job);
        JobSpec spec = ClientProperties.redirect(
                fitToVersion(topology, job, text -> Notes.add(cluster.timeline(), NoteType.PROVIDED, text)), topology);
        Substitutes ofVault = Substitutes.of(VaultSetUp.provide(cluster, job, spec, data));
        JobVolumes volumes = JobVolumes.provide(cluster, job, together, data);
        file.needs().setUp(cluster, spec.namespace(), data);
        PlannedJob planned;
        try {
            planned = new PlannedJob(spec, planAllocations(cluster, job, spec, volumes));
        } catch (JobFileException e) {
            throw job.withWhatWasMadeUp(e);
        }
        if (planned.count() > MAX_PER_PROCESSOR) {
            requireCapacity(file, spec, planned.count(), processors(cluster));
        }
        Substitutes substitutes = job.substitutes()
                .and(ofVault)
                .and(volumes.substitutes().changing(cluster.timeline().redaction()::apply));
        if (!substitutes.madeUp().isEmpty()) {
            story.step("placeholders: " + String.join("; ", substitutes.madeUp()), () -> {});
        }
        JobSpec provided = JobImages.provide(cluster, file, spec, data);
        return new PlannedJob(provided, planned.counts(), substitutes, JobModel.of(provided, file.name(), file.hcl()));
    }

    /**
     * The job as this cluster's Nomad can run it. Warns of the settings that do nothing there.
     *
     * @throws JobFileException if that version would never start it
     */
    static JobSpec fitToVersion(Topology topology, AdaptedJob adapted, Consumer<String> warnings) {
        JobFile file = adapted.file();
        JobSpec spec = adapted.spec();
        NeededVersion needed = new NeededVersion(file.name(), topology);
        JobModel job = adapted.model();
        needed.requireFor(job);
        requireOwnNamespaces(topology, file, job);
        if (JobParser.of(file).isJobInJson()) {
            needed.dropped(spec).ifPresent(warnings);
        }
        IgnoredSettings ignored = new IgnoredSettings(spec, topology);
        ignored.warnings.forEach(warning -> warnings.accept(file.name() + ": " + warning));
        return VaultPolicies.fit(
                topology,
                ignored.spec,
                file.needs().vault().policies(),
                warning -> warnings.accept(file.name() + ": " + warning));
    }

    /** Refuses a container in a namespace of its host, unless the clients allow that or the user's configuration may do so. */
    private static void requireOwnNamespaces(Topology topology, JobFile file, JobModel job) {
        if (!VersionFacts.GUARDS_HOST_NAMESPACES.holdsIn(topology)
                || topology.like().isPresent()
                || topology.configuration().stream().anyMatch(own -> own.agent() == Agent.NOMAD)) {
            return;
        }
        for (TaskBlock task : job.tasks()) {
            DriverSettings settings = task.settings().get();
            for (Map.Entry<String, String> mode : settings.namespaceModes().entrySet()) {
                if (task.driver().equals("docker")) {
                    String statement =
                            ("task %s has %s_mode, which clients of Nomad %s must allow\n  What to do: give them"
                                            + " the block plugin \"docker\" of your own clients, with allowed_modes { %2$s = [\"%s\"] };"
                                            + " docs/clusters.md says how")
                                    .formatted(
                                            task.name(), mode.getKey(), Placement.scheduler(topology), mode.getValue());
                    throw new JobFileException(
                            settings.origin().obstacle(statement).prefixed(file.name() + ": "));
                }
            }
        }
    }

    /** Checks that a client has the driver of each task. Nomad itself reports a task without a driver. */
    private static void requireDrivers(Cluster cluster, JobFile file, JobModel job) {
        List<NodeStub> clients = cluster.nomad().nodes().list();
        for (TaskBlock task : job.tasks()) {
            String driver = task.driver();
            if (!driver.isEmpty() && clients.stream().noneMatch(client -> client.hasHealthyDriver(driver))) {
                Set<String> known = clients.stream()
                        .flatMap(client -> client.drivers().keySet().stream().filter(client::hasHealthyDriver))
                        .collect(Collectors.toCollection(TreeSet::new));
                throw new JobFileException("%s: task %s needs the driver %s, which no client has; available: %s"
                        .formatted(file.name(), task.name(), driver, String.join(", ", known)));
            }
        }
    }

    /**
     * Has Nomad plan the job; returns the number of allocations that each group will have.
     *
     * @throws JobFileException if Nomad cannot place all allocations
     */
    private static Map<String, Integer> planAllocations(
            Cluster cluster, AdaptedJob job, JobSpec spec, JobVolumes volumes) {
        JobFile file = job.file();
        JobPlan plan;
        try {
            plan = JobParser.of(file).plan(cluster.nomad(), spec);
        } catch (JobFileException e) {
            throw new NeededVersion(file.name(), cluster.topology()).explain(e, "");
        }
        eachWarning(plan.warnings())
                .forEach(warning ->
                        Notes.add(cluster.timeline(), NoteType.PROVIDED, file.name() + ": Nomad warns: " + warning));
        if (job.model().isParent()) {
            // Nomad places only the jobs that it launches from this one, so plan it as one of them.
            plan = JobParser.of(file)
                    .plan(cluster.nomad(), spec.with(json -> json.remove(List.of("Periodic", "ParameterizedJob"))));
        }
        if (!isPlaceable(plan, job.model()) && volumes.widen()) {
            plan = JobParser.of(file).plan(cluster.nomad(), spec);
        }
        if (!isPlaceable(plan, job.model())) {
            throw new JobFileException(
                    Placement.obstacle(spec, job.model(), plan.failedGroups()).prefixed(file.name() + ": "));
        }

        Map<String, Integer> counts = new HashMap<>();
        for (GroupBlock group : job.model().groups()) {
            String name = group.name();
            JobPlan.GroupUpdates updates = plan.updates(name);
            long staying = updates.ignore() + updates.migrate() + updates.inPlaceUpdate() + updates.destructiveUpdate();
            // Nomad also counts some that have ended as ignored.
            long most = job.model().isEverywhere()
                    ? cluster.topology().nomadClients().size()
                    : group.count();
            counts.put(name, (int) Math.max(updates.place(), Math.min(most, updates.place() + staying)));
        }
        return counts;
    }

    /** Once a system job runs on all clients that suit it, Nomad reports the other clients as failures. */
    static boolean isPlaceable(JobPlan plan, JobModel job) {
        return plan.failedGroups().entrySet().stream().allMatch(failed -> {
            JobPlan.GroupUpdates updates = plan.updates(failed.getKey());
            return job.isEverywhere()
                    && failed.getValue().nodesExhausted() == 0
                    && updates.ignore() + updates.inPlaceUpdate() > 0;
        });
    }

    /** The warnings in Nomad's text, which lists and counts them in lists of its own. */
    static List<String> eachWarning(String text) {
        return Stream.of(text.replaceAll("\\d+ (?:warning(?:s|\\(s\\))?|errors? occurred):", "")
                        .split("(?m)^\\* ", -1))
                .map(warning -> warning.replaceAll("(?m)^\\s*\\* ", " ")
                        .replaceAll("\\s+", " ")
                        .strip())
                .filter(warning -> !warning.isEmpty())
                .toList();
    }

    /** @throws JobFileException if the clients have too few processors for this number of allocations */
    static void requireCapacity(JobFile file, JobSpec spec, int count, int processors) {
        int max = MAX_PER_PROCESSOR * processors;
        if (count > max) {
            throw new JobFileException(
                    "%s: job %s gets %d allocations; this cluster can run %d, %d for each of its clients' %d processors. Lower its count."
                            .formatted(file.name(), spec.id(), count, max, MAX_PER_PROCESSOR, processors));
        }
    }

    /** The processors of all clients' hosts. Containers on one host share its processors, and have its boot ID. */
    private static int processors(Cluster cluster) {
        return cluster.topology().nomadClients().stream()
                .map(client -> RunningCluster.of(cluster).machines().of(client)
                        .exec(Duration.ofSeconds(10), List.of("sh", "-c", "nproc; cat /proc/sys/kernel/random/boot_id"))
                        .stdout())
                .distinct()
                .mapToInt(host -> Integer.parseInt(host.substring(0, host.indexOf('\n'))))
                .sum();
    }

    /** Whether the job does its work and ends, as batch jobs do. */
    public boolean endsByItself() {
        return spec.type().endsWith("batch");
    }

    /** The number of allocations over all groups. */
    public int count() {
        return counts.values().stream().mapToInt(Integer::intValue).sum();
    }
}
