package io.nonet.jobs.internal.standin;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.chaos.internal.ProgramImage;
import io.nonet.client.nomad.JobSpec;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.Parallel;
import io.nonet.jobs.internal.mistakes.FileMistakes;
import io.nonet.jobs.internal.model.DriverSettings;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.JobEditor;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.JobReader;
import io.nonet.jobs.internal.model.ResourcesBlock;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.model.TemplateBlock;
import io.nonet.jobs.internal.template.GoTemplate;
import io.nonet.support.internal.Resources;
import io.nonet.topology.config.internal.MachineFile;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Replaces the image or program of each task by a dummy, the script {@code stand-in}, so that a job file can be tested without the real
 * application. It also removes the settings that only the real application needs.
 *
 * <p>Batch tasks, and tasks that run before or after the others, end at once. The job changes like this:
 *
 * <ul>
 *   <li>The drivers {@code podman} and {@code containerd-driver} become {@code docker}. {@code java}, and a driver that Nonet lacks, become
 *       {@code exec}.
 *   <li>Script checks and {@code change_script} run a command that succeeds. A check gets at least 5 s for it.
 *   <li>{@code privileged}, {@code cap_add}, {@code user}, {@code csi_plugin} and devices are removed. So are Docker's settings other than
 *       ports, mounts, labels and the network mode.
 *   <li>A CNI network, or a Docker network of its own, becomes the usual bridge. The {@code address} of a service becomes that of the
 *       stand-in.
 *   <li>A static port on several host networks stays static on one of them.
 *   <li>Each of {@code cores} becomes 2000 MHz, and an {@code ephemeral_disk} has at most 2000 MB.
 * </ul>
 */
public final class StandIns {
    public static final String IMAGE = "nonet-stand-in:1";

    /** Below {@code /usr}, which the driver {@code exec} gives its tasks. */
    public static final String PROGRAM = "/usr/local/lib/nonet/stand-in";

    private static final String SUCCEEDS = "/usr/bin/true";
    /** On a busy host, Docker needs more than the usual timeout of a second just to start a script. */
    private static final Duration SHORTEST_SCRIPT_TIMEOUT = Duration.ofSeconds(5);

    private static final Set<String> CONTAINER_DRIVERS = Set.of("docker", "podman", "containerd-driver");
    /** The settings that decide how a container is reached, and what it mounts. */
    private static final List<String> KEPT_SETTINGS =
            List.of("ports", "port_map", "network_mode", "volumes", "mount", "mounts", "labels");

    private static final int MHZ_PER_CORE = 2000;
    private static final int LARGEST_DISK = 2000;
    /** The settings of the driver that say what runs, or have a line of their own. */
    private static final Set<String> REPLACED_SETTINGS =
            Set.of("image", "command", "args", "entrypoint", "privileged", "cap_add");

    /** What was made up or left out, in words. */
    public final Set<String> changes = new LinkedHashSet<>();

    public final JobSpec spec;

    private final JobModel job;
    private final JobEditor editor;
    private final Predicate<String> isMadeUp;

    /** The pointers of the tasks that get a stand-in. */
    private final Set<String> replaced = new HashSet<>();

    /** By the same pointers. A stand-in keeps them, so that its driver tells whether they exist. */
    private final Map<String, List<String>> unknownOptions = new HashMap<>();

    private int computedPaths;

    /**
     * Puts stand-ins in place of the tasks of a job, whose variables may have placeholders.
     *
     * @param isMadeUp whether a text in the job comes from one
     */
    public StandIns(JobSpec given, Predicate<String> isMadeUp) {
        this.isMadeUp = isMadeUp;
        job = JobReader.read(given);
        editor = new JobEditor(given);
        StandInPlatform.adapt(job, editor, changes::add);
        List<List<String>> prepared = job.groups().stream().map(this::prepare).toList();
        // The ports of a stand-in depend on the drivers, networks and checks as they are now.
        List<GroupBlock> groups = JobReader.read(editor.spec()).groups();
        for (int i = 0; i < groups.size(); i++) {
            changes.addAll(prepared.get(i));
            replace(groups.get(i));
        }
        spec = editor.spec();
    }

    /** Gives the clients the script, its certificate and its image. */
    public static void install(Cluster cluster, Machines machines) {
        String script = Resources.text(StandIns.class, "stand-in");
        Parallel.forEach(cluster.topology().nomadClients(), client -> {
            Machine machine = machines.of(client);
            // The image is made anew whenever the script has another time.
            if (!machine.exec(Duration.ofSeconds(30), List.of("cat", PROGRAM))
                    .stdout()
                    .equals(script)) {
                machine.write(List.of(new MachineFile(PROGRAM, script, 0755)));
            }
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
    public static void loadImage(Cluster cluster, Machines machines) {
        ProgramImage.load(
                cluster,
                machines,
                IMAGE,
                PROGRAM,
                PROGRAM + ".pem",
                SUCCEEDS,
                "/bin/bash",
                "/usr/bin/setpriv",
                "/usr/sbin/nginx");
    }

    /** Gives a group networks, a disk and drivers that stand-ins can have. Returns the changes, in words. */
    private List<String> prepare(GroupBlock group) {
        List<String> words = new ArrayList<>();
        new StandInNetwork(editor, words::add).adapt(group);
        if (group.disk().megabytes() > LARGEST_DISK) {
            words.add("a disk of " + LARGEST_DISK + " MB for group " + group.name());
            editor.at(group.disk().origin()).put("SizeMB", LARGEST_DISK);
        }
        // Nomad says what is wrong with a task that names nothing to run.
        group.tasks().stream().filter(StandIns::namesAProgram).forEach(task -> {
            replaced.add(task.origin().pointer());
            if (task.settings().get().hasEmptyImage()) {
                words.add(PlaceholderTexts.image(task));
            }
            chooseDriver(task, what -> words.add("task " + task.name() + ": " + what));
        });
        return words;
    }

    private void replace(GroupBlock group) {
        List<TaskBlock> tasks = group.tasks().stream()
                .filter(task -> replaced.contains(task.origin().pointer()))
                .toList();
        Map<String, List<String>> ports =
                new StandInPorts(group, tasks.stream().filter(this::lasts).toList()).arguments();
        for (TaskBlock task : tasks) {
            Consumer<String> change = what -> changes.add("task " + task.name() + ": " + what);
            leaveOut(task, change);
            replaceProgram(task, ports.getOrDefault(task.name(), List.of()));
            List<String> bound = task.driver().equals("docker") ? mountPlainly(task, change) : List.of();
            new StandInFiles(editor, task).provide(bound, change);
            task.templates().forEach(template -> adapt(template, change));
        }
        group.allServices().stream()
                .flatMap(service -> service.checks().stream())
                .filter(check -> check.type().equals("script"))
                .forEach(check -> {
                    changes.add("script checks pass while their task runs");
                    editor.at(check.origin()).put("Command", SUCCEEDS).remove("Args");
                    if (check.cycle().minus(check.interval()).compareTo(SHORTEST_SCRIPT_TIMEOUT) < 0) {
                        editor.at(check.origin()).put("Timeout", SHORTEST_SCRIPT_TIMEOUT.toNanos());
                    }
                });
    }

    private void adapt(TemplateBlock template, Consumer<String> change) {
        if (!template.isInFile()) {
            GoTemplate named = template.content().get().withNamedPlaceholders(isMadeUp);
            editor.setText(template, named.withFixedPaths(() -> {
                change.accept("the keys and variables whose paths a template computes");
                return "nomad/jobs/" + job.id().replaceAll("[^\\w-]", "-") + "/computed-path-" + ++computedPaths;
            }));
        }
        editor.in(template.origin(), "ChangeScript")
                .forEach(script -> script.put("Command", SUCCEEDS).remove("Args"));
    }

    private static boolean namesAProgram(TaskBlock task) {
        return switch (task.driver()) {
            case "docker" -> task.settings().get().image().isPresent();
            case "exec", "raw_exec" -> task.settings().get().hasCommand();
            default -> true;
        };
    }

    private boolean lasts(TaskBlock task) {
        return task.isMain() ? !job.isBatch() : task.isSidecar();
    }

    private ObjectNode settingsOf(TaskBlock task) {
        ObjectNode json = editor.at(task.origin());
        return json.get("Config") instanceof ObjectNode own ? own : json.putObject("Config");
    }

    private void chooseDriver(TaskBlock task, Consumer<String> change) {
        String own = task.driver();
        String driver =
                CONTAINER_DRIVERS.contains(own) ? "docker" : own.equals("raw_exec") || own.isEmpty() ? own : "exec";
        if (!driver.equals(own)) {
            change.accept("the driver " + driver + " in place of " + own);
            editor.at(task.origin()).put("Driver", driver);
        } else {
            unknownOptions.put(task.origin().pointer(), FileMistakes.unknownOptions(task));
        }
        if (task.settings().get().usesHostNetwork()) {
            settingsOf(task).put("network_mode", "host");
        } else if (!task.networkMode().matches("|host|bridge|none")) {
            change.accept("the usual network in place of " + task.networkMode());
            settingsOf(task).remove("network_mode");
        }
    }

    /** Takes away what only the real task needs. */
    private void leaveOut(TaskBlock task, Consumer<String> change) {
        DriverSettings settings = task.settings().get();
        ResourcesBlock resources = task.resources();
        if (!settings.privileges().areNone()) {
            change.accept("runs without " + settings.privileges() + "; the real task needs --allow-privileged");
        }
        if (task.isCsiPlugin()) {
            change.accept("is no CSI plugin");
        }
        List<String> leftOut = new ArrayList<>(task.hasUser() ? List.of("user") : List.of());
        leftOut.addAll(settings.names());
        leftOut.removeIf(name -> KEPT_SETTINGS.contains(name) || REPLACED_SETTINGS.contains(name));
        if (resources.hasDevices()) {
            leftOut.add("devices");
            editor.at(resources.origin()).remove("Devices");
        }
        if (!leftOut.isEmpty()) {
            change.accept("runs without " + String.join(", ", leftOut));
        }
        editor.at(task.origin()).remove(List.of("CSIPluginConfig", "User"));
        editor.in(task.origin(), "VolumeMounts").forEach(mount -> mount.remove("PropagationMode"));
        if (resources.cores() > 0) {
            change.accept(MHZ_PER_CORE + " MHz in place of each core");
            editor.at(resources.origin())
                    .put("CPU", (long) resources.cores() * MHZ_PER_CORE)
                    .remove("Cores");
        }
    }

    private void replaceProgram(TaskBlock task, List<String> ports) {
        ObjectNode settings = settingsOf(task);
        // So Nomad replaces a stand-in whenever it would replace the real task.
        editor.at(task.origin())
                .withObjectProperty("Meta")
                .put(TaskBlock.STANDS_IN_FOR, Integer.toHexString(settings.hashCode()));
        List<String> kept =
                new ArrayList<>(unknownOptions.getOrDefault(task.origin().pointer(), List.of()));
        if (task.driver().equals("docker")) {
            kept.addAll(KEPT_SETTINGS);
            settings.retain(kept).put("image", IMAGE);
        } else {
            settings.retain(kept);
        }
        settings.put("command", lasts(task) ? PROGRAM : SUCCEEDS);
        ArrayNode arguments = settings.putArray("args").add(stopSignals(task));
        ports.forEach(arguments::add);
    }

    /**
     * Rewrites a task's mounts without drivers of volumes, and without propagation, which the mounts of a node do not allow. Returns what
     * its blocks still bind.
     */
    private List<String> mountPlainly(TaskBlock task, Consumer<String> change) {
        List<String> bound = new ArrayList<>();
        task.mounts()
                .forEach(mount -> mount.block().map(editor::at).ifPresent(json -> {
                    json.retain("type", "source", "target", "readonly", "tmpfs_options");
                    // Docker refuses a path that is missing, and Nonet cannot make these.
                    if (mount.isBind()
                            && mount.source().matches("/(dev|proc|sys)/.*|(?!\\$\\{NOMAD_\\w+_DIR}).*\\$\\{.*")) {
                        change.accept("an empty folder in place of " + mount.source());
                        json.put("type", "tmpfs").remove("source");
                    } else if (mount.isBind()) {
                        bound.add(mount.source());
                    }
                }));
        List<String> volumes = task.settings().get().volumes().stream()
                .map(volume -> volume.replaceAll(",r?(slave|shared)\\b|:r?(slave|shared)$|(?<=:)r?(slave|shared),", ""))
                .toList();
        if (!volumes.isEmpty()) {
            volumes.forEach(settingsOf(task).putArray("volumes")::add);
        }
        return bound;
    }

    /** Returns the task's own stop signal, and the usual ones unless a template sends them. */
    public static String stopSignals(TaskBlock task) {
        Set<String> signals = new TreeSet<>(List.of("SIGINT", "SIGTERM"));
        task.templates()
                .forEach(template -> signals.remove(template.changeSignal().toUpperCase(Locale.ROOT)));
        signals.add(task.killSignal().toUpperCase(Locale.ROOT));
        signals.removeIf(signal -> !signal.matches("SIG[A-Z0-9]+"));
        return signals.isEmpty() ? "SIGTERM" : String.join(",", signals);
    }
}
