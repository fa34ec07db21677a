package io.nonet.jobs.internal.prepare;

import io.nonet.client.nomad.Nodes;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.FileArchive;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.NodeReset;
import io.nonet.cluster.internal.Parallel;
import io.nonet.jobs.internal.KeptData;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.Mounts;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.scenarios.workload.JobNeeds;
import io.nonet.scenarios.workload.JobNeeds.Sharing;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.support.internal.FileErrors;
import io.nonet.topology.HostVolume;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.config.internal.MachineFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes the host volumes and the bound paths of a job on the clients: as copies of the user's folders, or else empty. For one use. */
final class JobVolumes {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** Makes those of its arguments that are missing, and prints them. A name such as {@code app.conf} is taken for a file's. */
    private static final String MAKE_PATHS = """
            for path; do
                case $path in /dev/* | /proc/* | /sys/*) continue ;; esac
                [ ! -e "$path" ] && mkdir -p "${path%/*}/" || continue
                if printf %s "$path" | grep -qE '\\.(cfg|cnf|conf|crt|db|env|hcl|ini|json|key|log|pem|sh|sock|toml|txt|xml|ya?ml)$'; then
                    : >"$path" && chmod 666 "$path"
                else
                    mkdir -m 777 "$path"
                fi && printf '%s\\n' "$path"
            done
            true
            """;

    /** Notes those of its arguments that are missing, so that the reset between tests removes them again. */
    private static final String NOTE_PATHS =
            "for path; do [ -e \"$path\" ] || printf '%s\\0' \"$path\"; done >>" + NodeReset.PATHS_OF_JOBS;

    /** Makes {@code $1} lead to the shared folder {@code $2}. */
    private static final String LINK = """
            mkdir -p -m 777 "$2" && mkdir -p "${1%/*}/" && { [ -L "$1" ] || [ ! -e "$1" ] || rmdir "$1"; } && ln -sfn "$2" "$1"
            """;

    private final Cluster cluster;
    private final Machines machines;
    private final JobNeeds needs;
    private final KeptData data;
    private final List<GroupBlock> groups;
    private final List<NodeSpec> clients;
    private final Set<String> names;
    private final List<String> madePaths = new ArrayList<>();
    private VolumeLayout layout;

    private JobVolumes(Cluster cluster, Machines machines, AdaptedJob job, List<AdaptedJob> together, KeptData data) {
        this.data = data;
        this.cluster = cluster;
        this.machines = machines;
        this.needs = job.file().needs();
        this.groups = job.model().groups();
        this.clients = cluster.topology().nomadClients();
        this.names = VolumeLayout.namesOf(job);
        this.layout = new VolumeLayout(cluster.topology(), job, together, names.isEmpty() ? Map.of() : offered());
    }

    /**
     * Makes them, and gives the clients the registry. Restarts the clients if they need that.
     *
     * @param together the jobs that will run with it
     * @throws JobFileException if a folder cannot be read, or the clients cannot have a volume in the way that was asked for
     */
    static JobVolumes provide(
            Cluster cluster, Machines machines, AdaptedJob job, List<AdaptedJob> together, KeptData data) {
        JobVolumes volumes = new JobVolumes(cluster, machines, job, together, data);
        boolean isConfigured = volumes.provideVolumes();
        volumes.providePaths();
        JobNeeds.Registry registry = volumes.needs.registry();
        List<Object> access = List.of(registry.mirror(), registry.login(), registry.proxy());
        boolean isNewRegistry = registry.isGiven() && !data.wasGiven("registry", access);
        if (isNewRegistry) {
            volumes.restart(registry);
            data.remember("registry", access);
        } else if (isConfigured) {
            volumes.restart(JobNeeds.NONE.registry());
        }
        return volumes;
    }

    /** What is empty since nobody gave it, and what is on one client since nobody said where. */
    Substitutes substitutes() {
        return layout.substitutes(names).and(SubstituteNotes.of(madePaths));
    }

    /**
     * Gives each client the job's volumes that only Nonet has put on one: that client may be full or drained, which only Nomad knows.
     *
     * @return whether there were any
     */
    boolean widen() {
        List<String> narrow = groups.stream()
                .flatMap(group -> group.hostVolumes().stream())
                .distinct()
                .filter(layout::mayWiden)
                .toList();
        if (narrow.isEmpty()) {
            return false;
        }
        for (String name : narrow) {
            fill(name, configure(name, clients));
        }
        restart(JobNeeds.NONE.registry());
        return true;
    }

    /** Returns whether the clients have got new settings. */
    private boolean provideVolumes() {
        boolean isConfigured = false;
        for (String name : names) {
            boolean isThere = layout.isAsNeeded(name);
            fill(name, isThere ? layout.foldersOf(name) : configure(name, layout.clientsFor(name)));
            isConfigured |= !isThere;
        }
        return isConfigured;
    }

    private void restart(JobNeeds.Registry registry) {
        ClientRestart.run(cluster, machines, registry);
        if (!names.isEmpty()) {
            layout = layout.offering(offered());
        }
        names.stream().filter(name -> !layout.isAsAsked(name)).findFirst().ifPresent(name -> {
            throw new JobFileException("Host volume " + name
                    + ": the cluster has it on other clients than was asked for; change its topology file");
        });
    }

    private Map<NodeSpec, Map<String, String>> offered() {
        Nodes nodes = cluster.nomad().nodes();
        Map<NodeSpec, Map<String, String>> offered = new LinkedHashMap<>();
        clients.forEach(client ->
                nodes.current(client.name()).ifPresent(node -> offered.put(client, nodes.hostVolumes(node.id()))));
        return offered;
    }

    private void fill(String name, Map<NodeSpec, String> folders) {
        Optional.ofNullable(needs.hostVolumes().get(name)).ifPresent(given -> copy(given, folders));
    }

    private Map<NodeSpec, String> configure(String name, List<NodeSpec> having) {
        JobNeeds.requireVolumeName(name);
        String folder = needs.sharingOf(name) == Sharing.SHARED ? sharedFolder(name) : Mounts.folder(name, false);
        String file = "/etc/nomad.d/own-volume-" + name + ".hcl";
        Parallel.forEach(clients, client -> {
            Machine machine = machines.of(client);
            if (having.contains(client)) {
                machine.run(TIMEOUT, "cannot make " + folder, List.of("mkdir", "-p", "-m", "777", folder));
                // HCL: in JSON Nomad does not understand nested blocks.
                machine.write(List.of(new MachineFile(
                        file, "client {\n  host_volume \"%s\" { path = \"%s\" }\n}\n".formatted(name, folder), 0600)));
            } else {
                machine.exec(TIMEOUT, List.of("rm", "-f", file));
            }
        });
        return having.stream().collect(Collectors.toMap(client -> client, client -> folder));
    }

    private String sharedFolder(String name) {
        if (clients.size() > 1
                && !machines.of(clients.get(0))
                        .exec(TIMEOUT, List.of("mountpoint", "-q", HostVolume.SHARED))
                        .succeeded()) {
            throw new JobFileException(
                    "Volume " + name + ": the clients of cluster " + cluster.name() + " share no folder."
                            + "\n  What to do: use a new cluster on Docker, or --volume-on " + name + "=each");
        }
        return Mounts.folder(name, true);
    }

    private void notePaths() {
        List<String> paths = Stream.of(
                        needs.sharing().keySet().stream(),
                        needs.hostVolumes().keySet().stream(),
                        groups.stream().flatMap(group -> group.boundPaths().stream()))
                .flatMap(some -> some)
                .filter(path -> path.startsWith("/") && !path.matches("/(dev|proc|sys)/.*"))
                .toList();
        if (!paths.isEmpty()) {
            List<String> command = Stream.concat(Stream.of("sh", "-c", NOTE_PATHS, "sh"), paths.stream())
                    .toList();
            Parallel.forEach(
                    clients, client -> machines.of(client).run(TIMEOUT, "cannot note the job's paths", command));
        }
    }

    private void providePaths() {
        notePaths();
        needs.sharing().keySet().stream()
                .filter(path -> path.startsWith("/") && needs.sharingOf(path) == Sharing.SHARED)
                .sorted()
                .forEach(path -> {
                    List<String> link = List.of("sh", "-c", LINK, "sh", path, sharedFolder(path));
                    if (Parallel.map(
                                    clients,
                                    client -> machines.of(client)
                                            .exec(TIMEOUT, link)
                                            .succeeded())
                            .contains(false)) {
                        throw new JobFileException(
                                "Path " + path + " cannot be shared, since the nodes have files there");
                    }
                });
        needs.hostVolumes().forEach((path, given) -> {
            if (path.startsWith("/")) {
                String folder = needs.sharingOf(path) == Sharing.SHARED ? Mounts.folder(path, true) : path;
                copy(given, clients.stream().collect(Collectors.toMap(client -> client, client -> folder)));
            }
        });
        List<String> paths = groups.stream()
                .flatMap(group -> group.boundPaths().stream())
                .distinct()
                .sorted()
                .toList();
        if (!paths.isEmpty()) {
            List<String> command = Stream.concat(Stream.of("sh", "-c", MAKE_PATHS, "sh"), paths.stream())
                    .toList();
            Parallel.map(clients, client -> machines.of(client).run(TIMEOUT, "cannot make the job's paths", command))
                    .stream()
                    .flatMap(String::lines)
                    .distinct()
                    .forEach(path -> madePaths.add("the path " + path + ", which starts empty on each client"));
        }
    }

    private void copy(Path given, Map<NodeSpec, String> folders) {
        boolean isShared = folders.values().stream().allMatch(path -> path.startsWith(HostVolume.SHARED));
        Parallel.forEach(
                folders.entrySet().stream().limit(isShared ? 1 : Long.MAX_VALUE).toList(),
                target -> copy(given, machines.of(target.getKey()), target.getValue()));
    }

    private void copy(Path given, Machine machine, String target) {
        if (data.isKept()
                && !machine.exec(TIMEOUT, List.of("ls", "-A", target)).stdout().isEmpty()) {
            return;
        }
        // A task that runs would keep the folder that was removed.
        if (VolumeLayout.isNonets(target) && !data.isKept()) {
            machine.exec(TIMEOUT, List.of("rm", "-rf", target));
        }
        machine.exec(TIMEOUT, List.of("mkdir", "-p", "-m", "0777", target));
        if (given.equals(JobNeeds.EMPTY)) {
            return;
        }
        try (var archive = FileArchive.ofFolder(given)) {
            machine.unpack(archive, target);
        } catch (IOException e) {
            throw new JobFileException(
                    "Cannot copy folder " + given + " into a host volume: " + FileErrors.fileAndReason(e), e);
        }
    }
}
