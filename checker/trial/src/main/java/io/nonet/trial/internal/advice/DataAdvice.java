package io.nonet.trial.internal.advice;

import io.nonet.jobs.internal.model.Origin;
import io.nonet.observe.Advice;
import io.nonet.trial.internal.facts.DataLoss;
import io.nonet.trial.internal.facts.FileFate;
import io.nonet.trial.internal.finding.AdviceKind;
import io.nonet.trial.internal.round.Disk.File;
import io.nonet.trial.internal.round.Disk.Place;
import io.nonet.trial.internal.round.Disk.Sign;
import io.nonet.trial.internal.round.DiskRecord;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Writes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Suggests changes of a job file with which a task group keeps the data that it has lost in a test. */
public final class DataAdvice {
    /** Where to mount a storage for files that have no folder of their own. */
    private static final String NEW_FOLDER = "/data";

    public final List<Advice> advice = new ArrayList<>();
    /** Why the data was lost, where no lines can keep it. */
    public final List<String> obstacles = new ArrayList<>();

    /** Why the data was lost although the file has a volume, by the block of that. */
    public final Map<Origin, String> wrongMounts = new LinkedHashMap<>();

    private final Group group;
    private final List<IdleVolume> idle;

    /** Makes the advice for lost files. Only if Nomad has stopped the instances in order could it copy their disks. */
    public static DataAdvice of(Group group, DiskRecord disks, DataLoss loss, boolean wasStopped) {
        return new DataAdvice(
                group, disks, loss.files(FileFate.LEFT_BEHIND), loss.files(FileFate.NAMED_AFTER_HOST), wasStopped);
    }

    /** Makes the advice for a task that is known to have lost data. If none of its files is sure to be that, those count that may be. */
    public static DataAdvice forTask(Group group, DiskRecord disks, String task, boolean wasStopped) {
        DataLoss loss = DataLoss.of(disks, file -> !file.task().equals(task), true);
        if (!loss.data().isEmpty()) {
            return of(group, disks, loss, wasStopped);
        }
        DataAdvice found = new DataAdvice(group, disks, loss.files(FileFate.MAYBE_LEFT_BEHIND), List.of(), wasStopped);
        boolean isInContainer = group.block().tasks().stream()
                .anyMatch(own -> own.name().equals(task) && own.driver().equals("docker"));
        // Redis writes its first file only after a while, or when it stops.
        if (found.advice.isEmpty()) {
            disks.changes().stream()
                    .flatMap(change -> change.before().stream())
                    .flatMap(disk -> disk.unnamedByTask().stream())
                    .filter(volume -> volume.task().equals(task))
                    .findFirst()
                    .ifPresent(volume -> found.remounts(new Home(task, volume.path())));
        }
        if (found.advice.isEmpty() && isInContainer && !group.keepsDataOrWorksAlone()) {
            found.volume(
                    new Home(task, NEW_FOLDER),
                    "",
                    true,
                    "Task " + task + " has no place for data that outlives its container. Let it keep its files in "
                            + NEW_FOLDER + ".");
        }
        return found;
    }

    /** Returns a copy with a fixed host name for each task that has named a lost file after its own. On a volume it would not find that again. */
    public DataAdvice withHostNames(DataLoss loss, DiskRecord disks) {
        for (DiskRecord.Change change : disks.changes()) {
            change.before()
                    .forEach(disk -> disk.hostNames().forEach((task, name) -> {
                        // Docker's default is the beginning of the container's id.
                        if (name.matches("\\p{XDigit}{12}")
                                && loss.files(FileFate.LEFT_BEHIND).stream()
                                        .anyMatch(file -> file.task().equals(task)
                                                && file.path().contains(name))) {
                            hostName(task);
                        }
                    }));
        }
        return this;
    }

    private DataAdvice(
            Group group, DiskRecord disks, List<File> leftBehind, List<File> namedAfterHost, boolean wasStopped) {
        this.group = group;
        this.idle = new ArrayList<>(IdleVolume.in(group, disks));
        namedAfterHost.stream().map(File::task).distinct().forEach(this::hostName);
        List<File> inContainers = leftBehind.stream()
                .filter(file -> file.isInContainer() && !file.task().isEmpty())
                .toList();
        List<Home> homes = new ArrayList<>();
        for (Home home : inContainers.stream().map(Home::of).distinct().toList()) {
            if (!remounts(home)) {
                homes.add(home);
            }
        }
        boolean isInUse = inContainers.stream()
                .anyMatch(file -> file.has(Sign.OPEN) || file.has(Sign.MAPPED) || file.has(Sign.SYNCED));
        boolean migrates = group.block().disk().migrates();
        if (homes.size() == 1 && migrates && wasStopped) {
            allocationData(homes.get(0));
        } else {
            homes.forEach(home ->
                    volume(home, homes.size() == 1 ? "" : "-" + (homes.indexOf(home) + 1), isInUse, home.problem()));
        }
        List<Place> places = leftBehind.stream()
                .filter(file -> !file.isInContainer() || file.task().isEmpty())
                .map(File::place)
                .toList();
        if (wasStopped && !migrates && places.stream().anyMatch(Set.of(Place.DATA, Place.LOCAL)::contains)) {
            ephemeralDisk();
        } else if (!places.isEmpty()) {
            stays(places.contains(Place.VOLUME) || places.contains(Place.HOST_PATH));
        }
    }

    /** A data folder in a task's container; empty for files that lie among those of the image. */
    private record Home(String task, String folder) {
        static Home of(File file) {
            return new Home(file.task(), file.folder());
        }

        String destination() {
            return folder.isEmpty() ? NEW_FOLDER : folder;
        }

        String problem() {
            return folder.isEmpty()
                    ? "Task " + task + " keeps data among the files of its image, and each start makes a new container."
                            + " Let the program write to " + NEW_FOLDER + " instead."
                    : "Task " + task + " keeps its data in " + folder + ", and each new container starts without that.";
        }
    }

    /** Advises to mount a volume that the file has already. Returns whether it has one. */
    private boolean remounts(Home home) {
        Optional<IdleVolume> found = idle.stream()
                .filter(volume -> volume.task().equals(home.task()))
                .findFirst();
        found.ifPresent(volume -> {
            idle.removeIf(other ->
                    other.origin().equals(volume.origin()) && other.words().equals(volume.words()));
            if (home.folder().isEmpty()) {
                wrongMounts.put(
                        volume.origin(),
                        "Task " + home.task() + " keeps data among the files of its image. " + volume.words() + ".");
                return;
            }
            wrongMounts.put(
                    volume.origin(),
                    "Task " + home.task() + " keeps its data in " + home.folder() + ". " + volume.words() + ".");
            advice.add(ServiceAdvice.at(
                    volume.origin(),
                    group,
                    AdviceKind.HOST_VOLUME,
                    "Mount that volume at " + home.folder() + ", or point the program at it.",
                    ServiceAdvice.inTask(home.task(), volume.lines().apply(home.folder()))));
        });
        return found.isPresent();
    }

    /** @param isInUse whether a program works on the files, so that two instances must not share them */
    private void volume(Home home, String suffix, boolean isInUse, String problem) {
        String source = group.name() + "-data" + suffix;
        boolean isForEach = group.count() > 1 && isInUse && !group.isSystem();
        String where;
        if (group.isSystem()) {
            where = "Each client needs host_volume \"" + source
                    + "\" in its configuration, with a folder that the task's user can write to.";
        } else if (isForEach && group.hasCanary()) {
            // Nomad refuses per_alloc beside canaries.
            obstacles.add(problem + " Give each instance a volume of its own with per_alloc, and remove the canary.");
            return;
        } else if (isForEach) {
            where = "Each instance needs one of its own, from host_volume \"" + source
                    + "[0]\" on, in the configuration of a client, with a"
                    + " folder that the task's user can write to; it then runs only there.";
        } else {
            where = "One client needs host_volume \"" + source
                    + "\" in its configuration, with a folder that the task's user can write to;"
                    + " the group then runs only there."
                    + (group.count() > 1 ? " To run it on several, that folder must be shared storage." : "");
        }
        boolean dropsCanary = isInUse && group.hasCanary() && !group.isSystem();
        advise(
                AdviceKind.HOST_VOLUME,
                problem + " A host volume outlives the container. "
                        + (dropsCanary ? "Remove the canary, which would share it. " : "") + where,
                """
                volume "%1$s" {
                  type   = "host"
                  source = "%1$s"%4$s
                }
                task "%2$s" {
                  volume_mount {
                    volume      = "%1$s"
                    destination = "%3$s"
                  }
                }""".formatted(source, home.task(), home.destination(), isForEach ? "\n\n  per_alloc = true" : "")
                        + (dropsCanary ? "\n\nupdate {\n  canary       = 0\n  auto_promote = false\n}" : ""));
    }

    /** Docker's driver binds a path in the allocation's folder even if the client allows no volumes. */
    private void allocationData(Home home) {
        boolean hasVolumes = group.block().tasks().stream()
                .filter(task -> task.name().equals(home.task()))
                .flatMap(task -> task.mounts().stream())
                .anyMatch(mount -> mount.block().isEmpty());
        String line = "volumes = [\"../alloc/data:" + home.destination() + "\"]";
        advise(
                AdviceKind.ALLOCATION_MOUNT,
                home.problem()
                        + " The group's ephemeral_disk moves only alloc/data and local, so mount alloc/data there"
                        + (hasVolumes ? ": add this entry to the task's volumes." : ".")
                        + " Nomad cannot move it when a client is lost.",
                inConfig(home.task(), line));
    }

    private void hostName(String task) {
        String name = group.name().replaceAll("[^A-Za-z0-9]+", "-");
        String line = "hostname = \"" + name + (group.count() > 1 ? "-${NOMAD_ALLOC_INDEX}" : "") + "\"";
        // Docker refuses a host name for a container that joins the network of another.
        boolean joinsGroup = group.block().isInBridge()
                && group.block().tasks().stream()
                        .anyMatch(own ->
                                own.name().equals(task) && own.networkMode().isEmpty());
        advise(
                AdviceKind.HOSTNAME,
                "Task " + task
                        + " names its data after its host, and each new container has another name. Give it a fixed one.",
                joinsGroup ? ServiceAdvice.block("network", line) : inConfig(task, line));
    }

    private void ephemeralDisk() {
        advise(
                AdviceKind.EPHEMERAL_DISK,
                "Let Nomad copy alloc/data and local to the replacement. It cannot when a client is lost: data that must outlive"
                        + " one belongs on shared storage or in a database.",
                ServiceAdvice.block(
                        "ephemeral_disk",
                        (group.block().disk().isSticky() ? "" : "sticky  = true\n") + "migrate = true"));
    }

    private void stays(boolean isOnClient) {
        obstacles.add(
                isOnClient
                        ? "A volume or path of a client stays there, whatever ephemeral_disk says, and Nomad may start the"
                                + " replacement anywhere. Tie " + group
                                + " to the client that has its data with a constraint, or use"
                                + " storage that all clients share. If yours do, say so with --volume-on NAME=shared."
                        : "Nomad moves only alloc/data and local, and only from a client that it can reach. Keep the data in a"
                                + " volume and tie " + group
                                + " to its client with a constraint, or use shared storage.");
    }

    private static String inConfig(String task, String line) {
        return ServiceAdvice.inTask(task, ServiceAdvice.block("config", line));
    }

    private void advise(AdviceKind kind, String why, String lines) {
        advice.add(ServiceAdvice.inGroup(group, kind, why, lines));
    }

    /** Makes the advice for a server that acknowledges writes before it has saved them. */
    public static Advice saveFirst(Group group, String task, Writes.Weakness weakness) {
        String why = "Let the server save a write before it acknowledges it. With " + weakness.setting()
                + " a crash loses the latest, even on a disk that is kept. Add these to its arguments, or the same to its configuration.";
        String line = weakness.arguments().stream()
                .map(one -> '"' + one + '"')
                .collect(Collectors.joining(", ", "args = [", "]"));
        return ServiceAdvice.inGroup(group, AdviceKind.SAVE_FIRST, why, inConfig(task, line));
    }
}
