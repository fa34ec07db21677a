package io.nonet.histories.internal.workload;

import io.nonet.chaos.internal.ShippedJobs;
import io.nonet.client.ClientException;
import io.nonet.client.consul.Consistency;
import io.nonet.client.consul.KeyValue;
import io.nonet.client.nomad.JobSpec;
import io.nonet.client.nomad.JobStub;
import io.nonet.client.nomad.NomadClient;
import io.nonet.cluster.internal.RepeatedWork;
import io.nonet.cluster.internal.TaskTokens;
import io.nonet.histories.internal.workload.Recorder.CallResult;
import io.nonet.support.internal.Resources;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Clients that dispatch units of work to Nomad, each through its own server.
 *
 * <p>Each unit writes a mark to Consul when it starts. At the end all marks are read, and each is recorded as a {@code dequeue}.
 *
 * @param job the id of the parameterized job
 * @param key the key in the history
 * @param marks the prefix of the marks in Consul
 */
record QueueWorkload(WorkloadContext context, String job, String key, String marks) {
    /** Longer than for other workloads, because each unit is a process that needs a part of a second of a processor. */
    private static final Duration PAUSE = Duration.ofSeconds(1);
    /** The work of a lost Nomad client is replaced within a minute, and then all its units start within some seconds. */
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private static final String JOB = "/jobs/units.nomad";

    /** Registers the job, and starts clients that dispatch it. */
    static WorkloadClients of(WorkloadContext context) {
        String prefix = context.prefix();
        QueueWorkload queue =
                new QueueWorkload(context, prefix.replace("/", "-") + "units", prefix + "units", prefix + "marks/");
        String hcl = Resources.text(QueueWorkload.class, JOB);
        JobSpec spec = context.cluster()
                .nomad()
                .jobs()
                .parse(hcl, false)
                .with(json -> json.put("ID", queue.job).put("Name", queue.job));

        context.cluster()
                .nomad()
                .jobs()
                .run(TaskTokens.writing(
                        prefix,
                        ShippedJobs.fit(spec, context.cluster(), context.machines()),
                        context.cluster().topology(),
                        context.cluster().consul(),
                        context.cluster().timeline()));
        List<Runnable> clients = context.cluster().topology().nomadServers().stream()
                .map(queue::dispatcher)
                .toList();
        return new WorkloadClients(RepeatedWork.start(PAUSE, clients), queue::readMarks, queue::cleanUp);
    }

    /** Dispatches a new unit in each run, and records the call. */
    private Runnable dispatcher(NodeSpec server) {
        NomadClient nomad = context.nomad(server);
        Recorder recorder = context.recorder("dispatcher", server);
        AtomicInteger dispatched = new AtomicInteger();
        return () -> {
            String unit = server.name() + "-" + dispatched.incrementAndGet();
            recorder.write(
                    "enqueue",
                    key,
                    "\"" + unit + "\"",
                    () -> nomad.jobs().dispatch(job, new byte[0], Map.of("unit", unit, "marks", marks)));
        };
    }

    /** Waits until all units have ended, and records their marks; returns what failed, if anything. */
    private Optional<String> readMarks() {
        boolean ended = WorkloadContext.await(
                LIMIT, () -> units().stream().allMatch(unit -> unit.status().equals("dead")));
        Optional<String> problem = ended
                ? Optional.empty()
                : Optional.of("units of work have not finished within " + LIMIT.toSeconds() + " s");
        boolean read = WorkloadContext.await(LIMIT, () -> {
            List<KeyValue> all =
                    context.cluster().consul().with(Consistency.CONSISTENT).kv().list(marks);
            all.forEach(this::recordDequeue);
            return true;
        });
        return read ? problem : Optional.of("the results of the units cannot be read");
    }

    /** The key of a mark is {@code …/UNIT/ATTEMPT}, its value is the name of the machine. */
    private void recordDequeue(KeyValue mark) {
        String[] parts = mark.key().substring(marks.length()).split("/", -1);
        long now = context.cluster().timeline().nanos();
        new Recorder("attempt " + parts[1], mark.text(), context.cluster().timeline())
                .record("dequeue", key, CallResult.ok("\"" + parts[0] + "\""), now, now);
    }

    private void cleanUp() {
        try {
            units().forEach(unit -> context.cluster().nomad().jobs().stop(unit.id(), true));
            context.cluster().nomad().jobs().stop(job, true);
            context.cluster().consul().kv().deleteRecursively(marks);
        } catch (ClientException e) {
            // The leftovers do nothing, and their unique names do not conflict with others.
        }
    }

    private List<JobStub> units() {
        return context.cluster().nomad().jobs().list(job + "/");
    }
}
