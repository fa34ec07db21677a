package io.nonet.cli.internal.selftest;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.internal.Json;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.JobSpec;
import io.nonet.cluster.Cluster;
import io.nonet.scenarios.workload.Polling;
import io.nonet.scenarios.workload.RunningJob;
import java.util.List;

/** Jobs with a single shell script, to see what Nomad does with them. */
final class SmallJobs {
    private SmallJobs() {}

    static JobSpec sleeping(Cluster cluster, String id, String type) {
        return running(cluster, id, type, "exec sleep 3600");
    }

    static JobSpec running(Cluster cluster, String id, String type, String script) {
        ObjectNode job = Json.object().put("ID", id).put("Name", id).put("Type", type);
        job.putArray("Datacenters").add(cluster.topology().datacenter());
        ObjectNode task = job.putArray("TaskGroups")
                .addObject()
                .put("Name", "group")
                .putArray("Tasks")
                .addObject();
        task.put("Name", "task").put("Driver", "raw_exec");
        task.putObject("Config").put("command", "sh").putArray("args").add("-c").add(script);
        task.putObject("Resources").put("CPU", 20).put("MemoryMB", 128);
        return new JobSpec(job);
    }

    /** A service with three groups. */
    static JobSpec withSeveralGroups(Cluster cluster, String id) {
        return sleeping(cluster, id, "service").with(job -> {
            ArrayNode groups = job.withArray("TaskGroups");
            for (String name : List.of("second", "third")) {
                groups.add(groups.get(0).<ObjectNode>deepCopy().put("Name", name));
            }
        });
    }

    /** Runs a job, and waits until it has this many allocations that have started. */
    static RunningJob start(Cluster cluster, JobSpec spec, int count) {
        RunningJob job = RunningJob.run(cluster, spec);
        Checks.await(
                "job " + job.id() + " has started",
                Polling.SOON,
                () -> job.allocations().stream().map(Allocation::clientStatus).toList(),
                states -> states.size() == count && !states.contains("pending"));
        return job;
    }
}
