package io.nonet.cli.internal.record;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.Provisioner;
import io.nonet.observe.Observation;
import io.nonet.observe.Observation.NodeState;
import io.nonet.observe.Observation.Phase;
import io.nonet.observe.Observation.RunStarted;
import io.nonet.observe.Observation.State;
import io.nonet.observe.Observation.Step;
import io.nonet.observe.Redaction;
import io.nonet.observe.TimedObservation;
import io.nonet.observe.internal.KeptRun;
import io.nonet.observe.internal.RunFile;
import io.nonet.observe.internal.RunFileReader;
import io.nonet.topology.NodeSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Copies the agents' logs and Nomad's allocations, deployments and clients from a running cluster into its recorded run. It needs no leader. */
record Gathering(KeptRun run, Cluster cluster, Provisioner provisioner, ClusterDirectory directory, Machines machines) {
    /** The time allowed for all nodes together. What has not arrived by then is a warning in the report. */
    private static final Duration LIMIT = Duration.ofSeconds(20);

    private static final int MOST_CHANGES = 20_000;

    void save() throws IOException {
        long start = cluster.timeline().nanos();
        Redaction redaction = Redaction.of(directory.secrets());
        Set<String> unread = new ConcurrentSkipListSet<>();
        Set<String> shortened = new ConcurrentSkipListSet<>();
        NomadPast nomad = new NomadPast(cluster);
        List<Runnable> tasks = new ArrayList<>(List.of(nomad::read));
        for (Machine machine : machines.all()) {
            for (Service service : Service.of(cluster.topology(), machine.node())) {
                // Toxiproxy logs each connection.
                if (service != Service.LINK) {
                    String name = machine.node().name() + "/" + service.label();
                    SavedLog log = new SavedLog(run.folder().resolve("nodes/" + name + ".log"));
                    unread.add(name);
                    tasks.add(() -> {
                        if (!log.add(redaction.apply(read(machine, service)))) {
                            shortened.add(name);
                        }
                        unread.remove(name);
                    });
                }
            }
        }
        Set<String> off = new ConcurrentSkipListSet<>();
        for (NodeSpec node : cluster.topology().nodes()) {
            tasks.add(() -> {
                Optional<Machine> machine = machines.find(node);
                if (machine.isEmpty()
                        || (!machine.get().isUp() && machine.get().silence().isEmpty())) {
                    off.add(node.name());
                }
            });
        }
        runWithinLimit(tasks);

        List<Observation> notes = new ArrayList<>(silentNodes(off, unread, nomad.hasAnswered()));
        if (!unread.isEmpty()) {
            notes.add(Step.warning(
                    "these logs could not be saved at the end, so they may stop early: " + String.join(", ", unread)));
        }
        if (!shortened.isEmpty()) {
            notes.add(Step.warning(
                    "these logs have reached their size limit, and lack older lines: " + String.join(", ", shortened)));
        }
        if (!nomad.hasAnswered() && !cluster.topology().nomadServers().isEmpty()) {
            notes.add(
                    Step.warning(
                            "no Nomad server answered at the end, so later changes of allocations and deployments may be missing"));
        } else if (nomad.lacksEvents()) {
            notes.add(
                    Step.warning(
                            "Nomad's servers no longer had all their events, so changes of clients, and allocations that Nomad has collected, may be missing"));
        }
        List<TimedObservation<?>> changes = nomad.addedTo(run.gathered());
        if (changes.size() >= MOST_CHANGES) {
            notes.add(Step.warning(
                    "the record has only the last " + MOST_CHANGES + " changes of allocations and clients"));
        }
        notes.add(new Phase("save logs", cluster.timeline().since(start)));
        write(changes.subList(Math.max(0, changes.size() - MOST_CHANGES), changes.size()), notes);
    }

    /** The machines that are off, and those machines and Nomad servers that gave no answer. */
    private List<NodeState> silentNodes(Set<String> off, Set<String> unreadLogs, boolean hasNomadAnswered) {
        List<NodeState> states = new ArrayList<>();
        for (NodeSpec node : cluster.topology().nodes()) {
            String name = node.name();
            if (off.contains(name)) {
                states.add(new NodeState(name, Optional.empty(), State.DOWN));
            } else if (unreadLogs.stream().anyMatch(log -> log.startsWith(name + "/"))) {
                states.add(new NodeState(name, Optional.empty(), State.FROZEN));
            }
            if (!hasNomadAnswered && cluster.topology().nomadServers().contains(node)) {
                states.add(new NodeState(name, Optional.of(Service.NOMAD.label()), State.FROZEN));
            }
        }
        return states;
    }

    private String read(Machine machine, Service service) {
        // The files that svlogd has rotated sort by their age.
        String script = "cd /var/log/nonet/" + service.label() + " && cat @* current 2>/dev/null | tail -c "
                + (SavedLog.MOST_BYTES * 2);
        if (machine.isUp()) {
            return machine.run(LIMIT, "cannot read its log", List.of("sh", "-c", script));
        }
        if (!provisioner.place().name().equals("docker")) {
            throw new MachineException(machine.node().name(), "only a container's logs can be read while it is off");
        }
        return machine.log(service, Integer.MAX_VALUE);
    }

    /** A task that fails or hangs leaves the others alone. */
    private static void runWithinLimit(List<Runnable> tasks) {
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            threads.invokeAll(
                    tasks.stream().map(Executors::callable).toList(), LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            threads.shutdownNow();
        }
    }

    private void write(List<TimedObservation<?>> changes, List<Observation> notes) throws IOException {
        Instant now = cluster.timeline().instant();
        RunStarted started = RunFileReader.read(run.runFile()).started();
        Path next = Path.of(run.gatheredFile() + "." + UUID.randomUUID());
        try {
            try (RunFile file = RunFile.create(next)) {
                file.seen(new TimedObservation<>(now, 0, started));
                changes.forEach(file::seen);
                notes.forEach(note -> file.seen(new TimedObservation<>(now, 0, note)));
            }
            Files.move(next, run.gatheredFile(), StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(next);
        }
    }
}
