package io.nonet.scenarios.workload.internal;

import static io.nonet.scenarios.workload.internal.JobParts.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.nomad.JobSpec;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.Machine;
import io.nonet.cluster.Parallel;
import io.nonet.jobs.internal.model.JobEditor;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.model.TemplateBlock;
import io.nonet.topology.config.MachineFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Replaces the image or program of each task by the script {@code stand-in}, and leaves out what only the real one needs. */
public final class StandIns {
    public static final String IMAGE = "nonet-stand-in:1";

    /** Below {@code /usr}, which the driver {@code exec} gives its tasks. */
    private static final String PROGRAM = "/usr/local/lib/nonet/stand-in";

    private static final String SUCCEEDS = "/usr/bin/true";
    private static final Set<String> CONTAINER_DRIVERS = Set.of("docker", "podman", "containerd-driver");
    /** Those that decide how a container is reached, and what it mounts. */
    private static final List<String> KEPT_SETTINGS =
            List.of("ports", "port_map", "network_mode", "volumes", "mount", "mounts", "labels");

    private static final int MHZ_PER_CORE = 2000;
    private static final int LARGEST_DISK = 2000;
    /** Those of the driver that say what runs, or have a line of their own. */
    private static final Set<String> REPLACED_SETTINGS =
            Set.of("image", "command", "args", "entrypoint", "privileged", "cap_add");

    /** What was made up or left out, in words. */
    public final Set<String> changes = new LinkedHashSet<>();

    public final JobSpec spec;

    private final boolean isBatch;
    private int computedPaths;

    public StandIns(JobSpec given) {
        isBatch = given.type().endsWith("batch");
        spec = withFixedPaths(
                given.with(job -> JobParts.blocks(job, "TaskGroups").forEach(this::replace)));
    }

    /** Gives the clients the script, its certificate and its image. */
    public static void install(Cluster cluster) {
        Parallel.forEach(cluster.topology().nomadClients(), client -> {
            Machine machine = cluster.machine(client);
            machine.write(List.of(new MachineFile(PROGRAM, script(), 0755)));
            // Nobody trusts this certificate, so its key is no secret.
            machine.run(
                    Duration.ofSeconds(30),
                    "cannot make a certificate for stand-ins",
                    List.of(
                            "sh",
                            "-c",
                            "[ -e $0 ] || openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=stand-in -keyout - >$0",
                            PROGRAM + ".pem"));
        });
    }

    /** Gives the clients' Docker engines the image; after {@link #install}. */
    public static void loadImage(Cluster cluster) {
        ProgramImage.load(
                cluster,
                IMAGE,
                PROGRAM,
                PROGRAM + ".pem",
                SUCCEEDS,
                "/bin/bash",
                "/usr/bin/setpriv",
                "/usr/sbin/nginx");
    }

    private static String script() {
        try (InputStream script = StandIns.class.getResourceAsStream("stand-in")) {
            return new String(requireNonNull(script).readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the script stand-in", e);
        }
    }

    private void replace(ObjectNode group) {
        StandInNetwork.adapt(group, changes::add);
        if (group.get("EphemeralDisk") instanceof ObjectNode disk
                && disk.path("SizeMB").asInt() > LARGEST_DISK) {
            changes.add("a disk of " + LARGEST_DISK + " MB for group " + text(group, "Name"));
            disk.put("SizeMB", LARGEST_DISK);
        }
        // Nomad says what is wrong with a task that names nothing to run.
        List<ObjectNode> tasks = JobParts.blocks(group, "Tasks").stream()
                .filter(StandIns::namesAProgram)
                .toList();
        tasks.forEach(this::chooseDriver);
        Map<String, List<String>> ports =
                new StandInPorts(group, tasks.stream().filter(this::lasts).toList()).arguments();
        for (ObjectNode task : tasks) {
            String name = text(task, "Name");
            Consumer<String> change = what -> changes.add("task " + name + ": " + what);
            replaceProgram(task, ports.getOrDefault(name, List.of()), change);
            StandInFiles.provide(task, change);
            for (ObjectNode template : JobParts.blocks(task, "Templates")) {

                if (template.get("ChangeScript") instanceof ObjectNode script) {
                    script.put("Command", SUCCEEDS).remove("Args");
                }
            }
        }
        for (ObjectNode service : JobParts.ofGroupAndTasks(group, "Services")) {
            JobParts.blocks(service, "Checks").stream()
                    .filter(check -> text(check, "Type").equals("script"))
                    .forEach(check -> {
                        changes.add("script checks pass while their task runs");
                        check.put("Command", SUCCEEDS).remove("Args");
                    });
        }
    }

    private static boolean namesAProgram(JsonNode task) {
        return switch (text(task, "Driver")) {
            case "docker" -> task.path("Config").hasNonNull("image");
            case "exec", "raw_exec" -> task.path("Config").hasNonNull("command");
            default -> true;
        };
    }

    private boolean lasts(JsonNode task) {
        JsonNode lifecycle = task.path("Lifecycle");
        return text(lifecycle, "Hook").isEmpty()
                ? !isBatch
                : lifecycle.path("Sidecar").asBoolean();
    }

    private void chooseDriver(ObjectNode task) {
        String own = text(task, "Driver");
        String driver =
                CONTAINER_DRIVERS.contains(own) ? "docker" : own.equals("raw_exec") || own.isEmpty() ? own : "exec";
        if (!driver.equals(own)) {
            changes.add("task " + text(task, "Name") + ": the driver " + driver + " in place of " + own);
            task.put("Driver", driver);
        }
        if (task.get("Config") instanceof ObjectNode settings) {
            if (settings.path("host_network").asBoolean()) {
                settings.put("network_mode", "host");
            }
            if (!text(settings, "network_mode").matches("|host|bridge|none")) {
                changes.add("task " + text(task, "Name") + ": the usual network in place of "
                        + text(settings, "network_mode"));
                settings.remove("network_mode");
            }
        }
    }

    private void replaceProgram(ObjectNode task, List<String> ports, Consumer<String> change) {
        Privileges privileges = Privileges.of(task);
        if (!privileges.areNone()) {
            change.accept("runs without " + privileges + "; the real task needs --allow-privileged");
        }
        if (task.hasNonNull("CSIPluginConfig")) {
            change.accept("is no CSI plugin");
        }
        List<String> leftOut = new ArrayList<>(text(task, "User").isEmpty() ? List.of() : List.of("user"));
        task.path("Config").fieldNames().forEachRemaining(leftOut::add);
        leftOut.removeIf(name -> KEPT_SETTINGS.contains(name) || REPLACED_SETTINGS.contains(name));
        if (task.get("Resources") instanceof ObjectNode resources
                && !resources.path("Devices").isEmpty()) {
            leftOut.add("devices");
            resources.remove("Devices");
        }
        if (!leftOut.isEmpty()) {
            change.accept("runs without " + String.join(", ", leftOut));
        }
        task.remove(List.of("CSIPluginConfig", "User"));
        JobParts.blocks(task, "VolumeMounts").forEach(mount -> mount.remove("PropagationMode"));
        if (task.get("Resources") instanceof ObjectNode resources
                && resources.path("Cores").asInt() > 0) {
            change.accept(MHZ_PER_CORE + " MHz in place of each core");
            resources
                    .put("CPU", resources.path("Cores").asLong() * MHZ_PER_CORE)
                    .remove("Cores");
        }
        ObjectNode settings = task.get("Config") instanceof ObjectNode own ? own : task.putObject("Config");
        if (text(task, "Driver").equals("docker")) {
            settings.retain(KEPT_SETTINGS).put("image", IMAGE);
            mountPlainly(task, settings, change);
        } else {
            settings.removeAll();
        }
        settings.put("command", lasts(task) ? PROGRAM : SUCCEEDS);
        ArrayNode arguments = settings.putArray("args").add(stopSignals(task));
        ports.forEach(arguments::add);
    }

    /** Without drivers of volumes, and without propagation, which the mounts of a node do not allow. */
    private static void mountPlainly(JsonNode task, ObjectNode settings, Consumer<String> change) {
        Mounts.blocks(task).forEach(mount -> mount.retain("type", "source", "target", "readonly", "tmpfs_options"));
        for (JsonNode mount : Mounts.binds(task)) {
            // Docker refuses a path that is missing, and Nonet cannot make these.
            if (text(mount, "source").matches("/(dev|proc|sys)/.*|(?!\\$\\{NOMAD_\\w+_DIR}).*\\$\\{.*")) {
                change.accept("an empty folder in place of " + text(mount, "source"));
                ((ObjectNode) mount).put("type", "tmpfs").remove("source");
            }
        }
        List<String> volumes = JobParts.values(settings.path("volumes"))
                .map(volume -> volume.replaceAll(",r?(slave|shared)\\b|:r?(slave|shared)$|(?<=:)r?(slave|shared),", ""))
                .toList();
        if (!volumes.isEmpty()) {
            volumes.forEach(settings.putArray("volumes")::add);
        }
    }

    /** Its own, and the usual ones unless a template sends them. */
    private static String stopSignals(JsonNode task) {
        Set<String> signals = new TreeSet<>(List.of("SIGINT", "SIGTERM"));
        task.path("Templates")
                .forEach(template ->
                        signals.remove(text(template, "ChangeSignal").toUpperCase(Locale.ROOT)));
        signals.add(text(task, "KillSignal").toUpperCase(Locale.ROOT));
        signals.removeIf(signal -> !signal.matches("SIG[A-Z0-9]+"));
        return signals.isEmpty() ? "SIGTERM" : String.join(",", signals);
    }

    private JobSpec withFixedPaths(JobSpec job) {
        JobEditor editor = new JobEditor(job);
        for (TaskBlock task : JobModel.of(job).tasks()) {
            for (TemplateBlock template : task.templates()) {
                editor.setText(template, template.content().get().withFixedPaths(() -> {
                    changes.add("task " + task.name() + ": the keys and variables whose paths a template computes");
                    return "nomad/jobs/" + job.id().replaceAll("[^\\w-]", "-") + "/computed-path-" + ++computedPaths;
                }));
            }
        }
        return editor.spec();
    }
}
