package io.nonet.cli.internal.selftest;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.ApiException;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.DrainSpec;
import io.nonet.client.nomad.JobSpec;
import io.nonet.client.nomad.NomadClient;
import io.nonet.cluster.Cluster;
import io.nonet.jobs.internal.placement.Placement;
import io.nonet.jobs.internal.steps.Task;
import io.nonet.scenarios.workload.Polling;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.topology.versions.internal.VersionFacts;
import java.time.Duration;
import java.util.List;

/**
 * The part of {@code nonet selftest} that observes how Nomad treats jobs, and compares that with those rows of {@link VersionFacts} that
 * can be verified in seconds.
 */
record FactChecks(Checks checks, Cluster cluster) {
    /** Prints the memory limit of its own control group, on cgroup v1 and v2. */
    private static final String PRINT_LIMIT = "for group in $(cut -d : -f 3 /proc/self/cgroup); do"
            + " cat /sys/fs/cgroup$group/memory.max /sys/fs/cgroup/memory$group/memory.limit_in_bytes; done; echo end";

    void run() {
        String version = Placement.scheduler(cluster.topology());
        checks.attempt("fact/job-settings", () -> JobSettingsCheck.run(cluster.nomad(), version));
        checks.compare(
                "datacenter-wildcards",
                VersionFacts.DATACENTER_WILDCARDS,
                version,
                () -> nomad().jobs()
                        .plan(sleeping("anywhere", "service")
                                .with(job -> job.putArray("Datacenters").add("*")))
                        .isPlaceable());
        checks.compare(
                "node-pools",
                VersionFacts.NODE_POOLS,
                version,
                () -> answers(() -> nomad().nodePools().list()));
        checks.compare("old-disconnect", VersionFacts.IGNORES_OLD_DISCONNECT, version, this::ignoresOldDisconnect);
        checks.compare("raw-exec-memory", VersionFacts.RAW_EXEC_LIMITS_MEMORY, onFirstClient(), this::limitsMemory);
        checks.compare("consul-identity", VersionFacts.LOGS_IN_TO_CONSUL, onFirstClient(), this::logsInToConsul);
        checks.compare("stop-of-groups", VersionFacts.STOPS_ONE_GROUP, version, this::stopsOneGroup);
        checks.compare(
                "system-deployments",
                VersionFacts.SYSTEM_DEPLOYMENTS,
                version,
                () -> start("deployed", "system").deployment().isPresent());
        checks.compare(
                "system-evaluation",
                VersionFacts.SKIPS_EVALUATIONS,
                version,
                () -> isSkipped(start("eligible", "system")));
        checks.compare(
                "sysbatch-evaluation",
                VersionFacts.SKIPS_SYSBATCH_EVALUATION,
                version,
                () -> isSkipped(start("once", "sysbatch")));
        checks.compare("drained-batch", VersionFacts.DROPS_DRAINED_BATCH_WORK, version, this::dropsDrainedWork);
    }

    private static boolean answers(Runnable call) {
        try {
            call.run();
            return true;
        } catch (ApiException e) {
            return false;
        }
    }

    private boolean ignoresOldDisconnect() {
        String field = "MaxClientDisconnect";
        nomad().jobs()
                .run(sleeping("patient", "service")
                        .withCount(0)
                        .with(job -> job.withObject("/TaskGroups/0")
                                .put(field, Duration.ofHours(1).toNanos())));
        return nomad().jobs()
                        .spec("patient")
                        .orElseThrow()
                        .json()
                        .at("/TaskGroups/0/" + field)
                        .asLong()
                == 0;
    }

    private boolean limitsMemory() {
        RunningJob job =
                SmallJobs.start(cluster, pinned(SmallJobs.running(cluster, "limited", "batch", PRINT_LIMIT)), 1);
        return Checks.await(
                        "a task has printed its limit",
                        Polling.SOON,
                        () -> Task.of(job, "group").output(),
                        lines -> lines.contains("end"))
                .contains(Long.toString(128L << 20));
    }

    private boolean logsInToConsul() {
        JobSpec spec = pinned(sleeping("identified", "batch")).with(job -> {
            job.withObject("/TaskGroups/0/ReschedulePolicy").put("Attempts", 0).put("Unlimited", false);
            ObjectNode identity =
                    job.withArray("/TaskGroups/0/Tasks/0/Identities").addObject();
            identity.put("Name", "consul_default").putArray("Audience").add("consul.io");
        });
        return SmallJobs.start(cluster, spec, 1).allocations().stream()
                .flatMap(allocation -> allocation.taskStates().values().stream())
                .flatMap(state -> state.events().stream())
                .anyMatch(event -> event.displayMessage().contains("derive Consul token"));
    }

    private boolean stopsOneGroup() {
        RunningJob job = SmallJobs.start(cluster, SmallJobs.withSeveralGroups(cluster, "stopped"), 3);
        String evaluation = nomad().jobs().stop(job.id(), false).evaluationId();
        Checks.await(
                "Nomad has evaluated the stop",
                Polling.SOON,
                () -> nomad().evaluations().read(evaluation).orElseThrow().status(),
                status -> !status.equals("pending"));
        return job.allocations().stream()
                .anyMatch(allocation -> allocation.desiredStatus().equals("run"));
    }

    /** Whether a job gets no evaluation when its client becomes eligible. Nomad makes these before it answers. */
    private boolean isSkipped(RunningJob job) {
        String client = job.allocations().get(0).nodeId();
        nomad().nodes().setEligible(client, false);
        nomad().nodes().setEligible(client, true);
        return nomad().jobs().history(job.id()).evaluations().stream()
                .noneMatch(evaluation -> evaluation.nodeId().equals(client));
    }

    /** One plan stops an allocation and places its replacement, so both show at the same time. */
    private boolean dropsDrainedWork() {
        RunningJob job = SmallJobs.start(cluster, sleeping("drained", "batch"), 1);
        String client = job.allocations().get(0).nodeId();
        nomad().nodes().drain(client, DrainSpec.forced());
        try {
            List<String> desired = Checks.await(
                    "the drain has stopped batch work",
                    Polling.SOON,
                    () -> job.allocations().stream()
                            .map(Allocation::desiredStatus)
                            .toList(),
                    all -> all.contains("stop"));
            return !desired.contains("run");
        } finally {
            nomad().nodes().stopDrain(client, true);
        }
    }

    private RunningJob start(String id, String type) {
        return SmallJobs.start(cluster, pinned(sleeping(id, type)), 1);
    }

    private JobSpec pinned(JobSpec spec) {
        return spec.with(job -> job.putArray("Constraints")
                .addObject()
                .put("LTarget", "${node.unique.name}")
                .put("Operand", "=")
                .put("RTarget", cluster.topology().nomadClients().get(0).name()));
    }

    private String onFirstClient() {
        return cluster.topology()
                .versions(cluster.topology().nomadClients().get(0))
                .nomad();
    }

    private JobSpec sleeping(String id, String type) {
        return SmallJobs.sleeping(cluster, id, type);
    }

    private NomadClient nomad() {
        return cluster.nomad();
    }
}
