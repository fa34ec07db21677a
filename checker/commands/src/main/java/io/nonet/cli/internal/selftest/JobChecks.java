package io.nonet.cli.internal.selftest;

import io.nonet.client.nomad.JobSpec;
import io.nonet.client.nomad.NodeStub;
import io.nonet.client.nomad.NomadClient;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.parse.JobParser;
import io.nonet.jobs.internal.prepare.JobPreparation;
import io.nonet.jobs.internal.running.StartWatch;
import io.nonet.jobs.internal.steps.MachineProcess;
import io.nonet.jobs.internal.steps.Task;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.scenarios.trial.Trial;
import io.nonet.scenarios.trial.TrialResult;
import io.nonet.scenarios.workload.AllocationHealth;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.Polling;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.topology.Driver;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.VaultAccess;
import io.nonet.topology.names.internal.VersionNumber;
import io.nonet.topology.versions.internal.VersionFacts;
import io.nonet.trial.internal.run.KnownGoodJob;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The part of {@code nonet selftest} that checks that jobs run, and that a known-good job survives what {@code nonet try} does to it. */
record JobChecks(Checks checks, RunningCluster cluster) {
    /** For each task of the driver {@code exec} Nomad copies the machine's /usr. */
    private static final Duration TO_START = Duration.ofMinutes(2);

    private static final List<Disturbance> DISTURBANCES = List.of(
            Disturbance.KILLED_TASK, Disturbance.DRAINED_CLIENT, Disturbance.LOST_CLIENT, Disturbance.ROLLING_UPDATE);

    void start() {
        checks.attempt("job/file", this::parse);
        for (Driver driver : Driver.values()) {
            checks.attempt("job/" + driver.label(), () -> answersAndLogs(start(KnownGoodJob.of(driver))));
        }
        checks.attempt("job/bridge", () -> answersAndLogs(start(new KnownGoodJob(Driver.DOCKER, false, true, false))));
        checks.attempt("job/cni-versions", this::cniVersions);
        checks.attempt(
                "answers/jobs", () -> AnswerChecks.ofJob(start(new KnownGoodJob(Driver.RAW_EXEC, false, false, true))));
    }

    /** Checks Vault and the mesh only if the cluster has them, since both need a download. */
    void vaultAndMesh() {
        Topology topology = cluster.topology();
        boolean usesIdentities = VaultAccess.usesIdentities(topology);
        if (topology.vault() || usesIdentities) {
            checks.attempt("job/vault", () -> {
                if (!topology.vault()) {
                    throw new Checks.Ended(Result.Status.NOT_TRIED, "--vault tries workload identities");
                }
                start(new KnownGoodJob(Driver.RAW_EXEC, false, false, false, true, false));
                return "a template reads a secret, by "
                        + (usesIdentities ? "its workload identity" : "a token of Nomad's role");
            });
        }
        if (topology.connect()) {
            checks.attempt("job/connect", () -> {
                Trial.of(new KnownGoodJob(Driver.RAW_EXEC, false, true, false, false, true)
                                .prepare(cluster, cluster.machines()))
                        .against(List.of())
                        .withoutControl()
                        .run(cluster)
                        .requireSurvived();
                return "a request goes through a sidecar";
            });
        }
    }

    /** Files with variables go through Nomad's command line. */
    private String parse() {
        JobFile file = new JobFile(
                "selftest.nomad", "variable \"pool\" {}\njob \"selftest\" {\n  datacenters = [var.pool]\n}\n");
        String parsed = JobParser.of(file.withVariable("pool", "here"))
                .parse(cluster, cluster.directory(), cluster.machines(), cluster.systems())
                .json()
                .path("Datacenters")
                .toString();
        Checks.require(parsed.equals("[\"here\"]"), "nomad job run -output made " + parsed + " of a variable");
        return "Nomad reads a job file with a variable";
    }

    private RunningJob start(KnownGoodJob sound) {
        JobSpec spec = new JobPreparation(cluster)
                .prepare(sound.prepare(cluster, cluster.machines()))
                .spec()
                .withCount(1);
        RunningJob job = RunningJob.run(cluster, spec);
        Checks.await(
                "job " + job.id() + " is healthy",
                TO_START,
                () -> {
                    StartWatch.requireTasksAlive(job);
                    return job.health();
                },
                all -> all.stream().anyMatch(AllocationHealth::isHealthy));
        return job;
    }

    private static String answersAndLogs(RunningJob job) {
        Checks.await(
                "Nomad has the task's log",
                Polling.SOON,
                () -> Task.of(job, "web").errors(),
                lines -> !lines.isEmpty());
        return "a task with a template runs, logs, and passes its check in Consul";
    }

    private String cniVersions() {
        NodeStub client = cluster.nomad().nodes().current().get(0);
        Map<String, String> attributes =
                cluster.nomad().nodes().read(client.id()).orElseThrow().attributes();
        Map<String, String> found = new TreeMap<>();
        for (String plugin : List.of("bridge", "firewall", "host-local", "loopback", "portmap")) {
            found.put(
                    plugin,
                    attributes
                            .getOrDefault("plugins.cni.version." + plugin, "none")
                            .replaceFirst("^v", ""));
        }
        if (Set.copyOf(found.values()).equals(Set.of("none"))
                && !VersionFacts.NEEDS_CNI_VERSIONS.holdsIn(cluster.topology())) {
            throw new Checks.Ended(
                    Result.Status.NOT_TRIED, "this version neither reports nor needs the versions of CNI plugins");
        }
        Checks.require(
                found.values().stream()
                        .allMatch(version -> !version.equals("none")
                                && VersionNumber.of(version).isAtLeast("0.4.0")),
                "Nomad " + VersionFacts.NEEDS_CNI_VERSIONS.versions() + " "
                        + VersionFacts.NEEDS_CNI_VERSIONS.behaviour() + ", but they report " + found);
        return "the plugins report " + String.join(", ", new TreeSet<>(found.values()));
    }

    /** Fills the cluster with all that a test may leave behind, and resets it. */
    void reset(Runnable reset) {
        checks.attempt("cluster/reset", () -> {
            NomadClient nomad = cluster.nomad();
            boolean hasPools = cluster.topology().nomadServers().stream()
                    .allMatch(server -> VersionFacts.NODE_POOLS.holdsOn(cluster.topology(), server));
            nomad.namespaces().create("selftest");
            JobSpec spec = SmallJobs.withSeveralGroups(cluster, "groups").with(job -> job.put("Namespace", "selftest"));
            SmallJobs.start(cluster, spec, 3);
            if (hasPools) {
                nomad.nodePools().create("selftest");
            }
            reset.run();
            List<Object> left = new ArrayList<>(cluster.consul().kv().keys(""));
            left.addAll(nomad.namespaces().list().stream()
                    .filter("selftest"::equals)
                    .toList());
            left.addAll(
                    hasPools
                            ? nomad.nodePools().list().stream()
                                    .filter("selftest"::equals)
                                    .toList()
                            : List.of());
            Checks.require(left.isEmpty(), "The reset left " + left);
            Checks.await(
                    "no task's process is left",
                    Polling.SOON,
                    () -> cluster.topology().nomadClients().stream()
                            .flatMap(client ->
                                    MachineProcess.matching(cluster.machines().of(client), "^sleep 3600").stream())
                            .toList(),
                    List::isEmpty);
            return "it removes a job with several groups, and all else that was added";
        });
    }

    void disturb() {
        List<TrialResult> trials = new ArrayList<>();
        checks.attempt("try/sound-job", () -> {
            TrialResult trial = Trial.of(KnownGoodJob.of(Driver.RAW_EXEC).prepare(cluster, cluster.machines()))
                    .against(DISTURBANCES)
                    .withoutControl()
                    .run(cluster);
            Checks.require(!trial.disturbances().isEmpty(), trial.reason());
            trials.add(trial);
            return "it starts, and answers requests through a sidecar container";
        });
        for (TrialResult trial : trials) {
            DISTURBANCES.forEach(one -> checks.attempt("try/" + one.label(), () -> survived(trial, one)));
        }
    }

    private static String survived(TrialResult trial, Disturbance disturbance) {
        JobTried result = trial.disturbances().stream()
                .filter(one -> one.disturbance().equals(disturbance.label()))
                .findFirst()
                .orElseThrow(() -> new AssertionError(trial.reason()));
        Checks.require(
                result.verdict() == Verdict.PASSED,
                (result.verdict() == Verdict.FAILED ? "A known-good job does not survive it: " : "Inconclusive: ")
                        + result.reason());
        return "a known-good job survives it; " + result.failedRequests().orElseThrow() + " of "
                + result.requests().orElseThrow() + " requests failed";
    }
}
