package io.nonet.jobs.internal.prepare;

import io.nonet.client.nomad.JobPlan;
import io.nonet.client.nomad.JobSpec;
import io.nonet.client.nomad.NodeStub;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Machines;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.parse.JobParser;
import io.nonet.jobs.internal.parse.JobRefusal;
import io.nonet.jobs.internal.parse.NeededVersion;
import io.nonet.jobs.internal.placement.Placement;
import io.nonet.observe.internal.NoteType;
import io.nonet.observe.internal.Notes;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks Nomad where a job would run, and refuses one that the clients cannot take. It starts nothing. */
final class JobPlanner {
    /** Even a task that sleeps takes half a percent of a core, for the Nomad processes beside it; the cluster needs the rest. */
    static final int MAX_PER_PROCESSOR = 150;

    private JobPlanner() {}

    /** Checks that a client has the driver of each task. Nomad itself reports a task without a driver. */
    static void requireDrivers(Cluster cluster, JobFile file, JobModel job) {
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
    static Map<String, Integer> planAllocations(Cluster cluster, AdaptedJob job, JobSpec spec, JobVolumes volumes) {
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
            throw new JobRefusal(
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
    static int processors(Cluster cluster, Machines machines) {
        return cluster.topology().nomadClients().stream()
                .map(client -> machines.of(client)
                        .exec(Duration.ofSeconds(10), List.of("sh", "-c", "nproc; cat /proc/sys/kernel/random/boot_id"))
                        .stdout())
                .distinct()
                .mapToInt(host -> Integer.parseInt(host.substring(0, host.indexOf('\n'))))
                .sum();
    }

    /**
     * Returns the number of allocations that each group will have.
     *
     * @throws JobFileException if Nomad cannot place them all, or the clients have too few processors for them
     */
    static Map<String, Integer> plan(
            Cluster cluster, Machines machines, AdaptedJob job, JobSpec spec, JobVolumes volumes) {
        Map<String, Integer> counts;
        try {
            counts = planAllocations(cluster, job, spec, volumes);
        } catch (JobFileException e) {
            throw job.withWhatWasMadeUp(e);
        }
        int count = counts.values().stream().mapToInt(Integer::intValue).sum();
        if (count > MAX_PER_PROCESSOR) {
            requireCapacity(job.file(), spec, count, processors(cluster, machines));
        }
        return counts;
    }
}
