package io.nonet.trial.internal.advice;

import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.Mounts;
import io.nonet.jobs.internal.model.Origin;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.trial.internal.facts.DataFiles;
import io.nonet.trial.internal.round.DiskRecord;
import io.nonet.trial.internal.round.Group;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A volume in the job file in which a task could keep its data, but does not. It is mounted where nothing is written to it, or not at all.
 *
 * @param words such as {@code Its volume state is mounted at /srv/state}
 * @param lines those in the task that mount it at a path
 */
public record IdleVolume(String task, Origin origin, String words, UnaryOperator<String> lines) {
    /** What is mounted there is to be read: settings, certificates, devices, and single files. */
    private static final Pattern FOR_READING =
            Pattern.compile("(?i)/(etc|dev|proc|sys|run|var/run)\\b.*|.*(conf|cert|secret|init).*|.*\\w\\.\\w+");

    /** Returns the idle volumes of all main tasks. */
    public static List<IdleVolume> in(Group group, DiskRecord disks) {
        return group.mainTasks()
                .flatMap(task -> of(group, task, disks).stream())
                .toList();
    }

    private static List<IdleVolume> of(Group group, TaskBlock task, DiskRecord disks) {
        List<IdleVolume> found = new ArrayList<>();
        for (GroupBlock.Volume volume : group.block().volumes()) {
            UnaryOperator<String> lines = path -> ServiceAdvice.settings(
                    "volume_mount", List.of("volume = \"" + volume.name() + "\"", "destination = \"" + path + "\""));
            List<TaskBlock.VolumeMount> mounts = group.block().tasks().stream()
                    .flatMap(any -> any.volumeMounts().stream())
                    .filter(mount -> mount.volume().equals(volume.name()))
                    .toList();
            if (volume.isReadOnly() || mounts.size() > 1) {
                continue;
            }
            Optional<TaskBlock.VolumeMount> own = mounts.stream().findFirst();
            if (own.isEmpty() && !wasSeenMounted(volume, disks)) {
                found.add(new IdleVolume(
                        task.name(), volume.origin(), "No task mounts its volume " + volume.name(), lines));
            }
            own.filter(mount -> isIdle(mount.destination(), disks)).ifPresent(mount -> {
                if (!task.volumeMounts().contains(mount)) {
                    String words = "Only another task mounts its volume " + volume.name();
                    found.add(new IdleVolume(task.name(), mount.origin(), words, lines));
                } else if (!mount.isReadOnly()) {
                    found.add(new IdleVolume(
                            task.name(), mount.origin(), words(volume.name(), mount.destination()), lines));
                }
            });
        }
        task.mounts().stream()
                .filter(mount ->
                        Group.isForData(mount) && !mount.source().isEmpty() && isIdle(mount.destination(), disks))
                .forEach(mount -> found.add(new IdleVolume(
                        task.name(),
                        mount.block().orElse(task.origin()),
                        words(mount.source(), mount.destination()),
                        path -> ServiceAdvice.block("config", ofDriver(mount, path)))));
        return found;
    }

    /** The round of an earlier release does not have the mounts of the file. */
    private static boolean wasSeenMounted(GroupBlock.Volume volume, DiskRecord disks) {
        return disks.changes().stream()
                .flatMap(change -> change.before().stream())
                .flatMap(disk -> disk.storages().stream())
                .anyMatch(storage -> storage.endsWith("/" + volume.source()));
    }

    private static String words(String volume, String path) {
        return "Its volume " + volume + " is mounted at " + path;
    }

    private static String ofDriver(TaskBlock.Mount mount, String path) {
        return mount.block().isEmpty()
                ? "volumes = [\"" + mount.source() + ":" + path + "\"]"
                : ServiceAdvice.settings(
                        "mount",
                        List.of(
                                "type = \"" + (mount.isBind() ? "bind" : "volume") + "\"",
                                "source = \"" + mount.source() + "\"",
                                "target = \"" + path + "\""));
    }

    private static boolean isIdle(String destination, DiskRecord disks) {
        String folder = Mounts.normalize(destination);
        return folder.startsWith("/")
                && DataFiles.mayBeForData(folder)
                && !FOR_READING.matcher(folder).matches()
                && disks.changes().stream()
                        .flatMap(change -> Stream.concat(change.before().stream(), change.after().stream()))
                        .flatMap(disk -> disk.files().values().stream())
                        // A volume of the image may lie below the mount.
                        .filter(file -> !file.isInContainer())
                        .noneMatch(file -> (file.path() + "/").startsWith(folder + "/"));
    }
}
