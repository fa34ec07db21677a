package io.nonet.trial.internal.disturb;

import io.nonet.client.ApiException;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.model.Origin;
import io.nonet.jobs.internal.parse.JobParser;
import io.nonet.jobs.internal.prepare.AdaptedJob;
import io.nonet.jobs.internal.prepare.JobAdapter;
import io.nonet.jobs.internal.running.TaskCauses;
import io.nonet.junit.internal.FailureWords;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.topology.Driver;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.jobs.StartBlockerWatch;
import io.nonet.trial.internal.jobs.TrialJob;
import io.nonet.trial.internal.jobs.TrialJobs;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Has Nomad place and start new allocations after a change of the agents, since some changes break only new tasks. Each method returns why
 * it has failed.
 */
record SchedulingProbe(RunningCluster cluster, Topology next, List<AdaptedJob> all) {
    private static final String PROBE = """
            job "nonet-probe" {
              type        = "batch"
              datacenters = ["%s", "%s"]
              %s
              constraint {
                attribute = "${node.unique.name}"
                value     = "%s"
              }
              group "probe" {
                restart { attempts = 0 }
                reschedule { attempts = 0 }
                task "probe" {
                  driver = "%s"
                  config { command = "/bin/true" }
                  resources {
                    cpu    = 10
                    memory = 32
                  }
                }
              }
            }
            """;

    /** Replaces all instances of the jobs that run, and then runs the batch jobs beside them. */
    Optional<String> startAnew(RoundContext context) {
        for (TrialJob job : context.jobs.all) {
            JobUpdate update;
            try {
                update = JobUpdate.ofMeta(context, job);
            } catch (ApiException e) {
                if (!e.isRefused()) {
                    throw e;
                }
                return Optional.of("Nomad refuses job " + job.id() + ": "
                        + e.body()
                                .replaceAll("(rpc error: )*\\d+ errors? occurred:\\s*\\*\\s*", "")
                                .strip());
            }
            StartBlockerWatch blockerWatch = new StartBlockerWatch(
                    job, update::runs, Collections.max(List.of(update.limitOfOne(), job.startLimit)));
            Optional<String> problem = update.awaitEnd(
                    update.limitOfOne().plus(job.startLimit), () -> update.whyNeverHealthy(blockerWatch));
            if (problem.isPresent()) {
                String why = job.running.allocations().stream()
                        .filter(update::runs)
                        .flatMap(one -> TaskCauses.whyFailed(job.running, one).stream())
                        .findFirst()
                        .map("\n"::concat)
                        .orElse("");
                return Optional.of(
                        "Job " + job.id() + " cannot start again. " + problem.get() + why + blockerWatch.lastAnswers());
            }
        }
        return run(all.stream().filter(job -> job.model().isBatch()).toList());
    }

    /** Whether a task of Nonet's can run on a client without an image, before the change and after it. */
    Optional<Driver> driverOf(NodeSpec client) {
        return Stream.of(Driver.RAW_EXEC, Driver.EXEC)
                .filter(driver -> cluster.topology().drivers(client).contains(driver)
                        && next.drivers(next.node(client.name())).contains(driver))
                .findFirst();
    }

    Optional<String> placeOn(NodeSpec client, Driver driver) {
        NodeSpec later = next.node(client.name());
        String pool = client.client()
                .pool()
                .or(later.client()::pool)
                .map(any -> "node_pool = \"all\"")
                .orElse("");
        JobFile file = new JobFile(
                Origin.NONETS_OWN + "nonet-probe",
                PROBE.formatted(
                        cluster.topology().datacenter(client),
                        next.datacenter(later),
                        pool,
                        client.name(),
                        driver.label()));
        return run(List.of(JobAdapter.of(
                        file,
                        one -> JobParser.of(one)
                                .parse(cluster, cluster.directory(), cluster.machines(), cluster.systems()))))
                .map(words -> "A new task does not run on " + client.name() + ". " + words);
    }

    private Optional<String> run(List<AdaptedJob> batch) {
        if (batch.isEmpty()) {
            return Optional.empty();
        }
        TrialJobs jobs;
        try {
            jobs = TrialJobs.plan(cluster, batch);
        } catch (JobFileException e) {
            return Optional.of(FailureWords.reason(e));
        }
        Optional<String> problem = jobs.start(List.of(), new TrialJobs.StartObserver() {})
                .map(failed -> "Job " + failed.job().id() + " does not get its work done: " + failed.reason());
        jobs.remove();
        return problem;
    }
}
