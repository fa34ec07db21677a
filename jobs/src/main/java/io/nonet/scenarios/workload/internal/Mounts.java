package io.nonet.scenarios.workload.internal;

import static io.nonet.scenarios.workload.internal.JobParts.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.topology.HostVolume;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What the tasks of a group mount from their client. */
public final class Mounts {
    /** The folder on a client with the volumes that Nonet makes for it alone. */
    public static final String OWN_VOLUMES = "/var/lib/nonet-volumes";

    private Mounts() {}

    /** The names of its host volumes. With {@code per_alloc}, each instance has one of its own, such as {@code data[0]}. */
    public static List<String> volumes(JsonNode group) {
        return group.path("Volumes")
                .valueStream()
                .filter(volume -> !text(volume, "Type").equals("csi"))
                .flatMap(volume -> names(volume, group))
                .distinct()
                .toList();
    }

    public static Stream<String> names(JsonNode volume, JsonNode group) {
        String source = text(volume, "Source");
        return volume.path("PerAlloc").asBoolean()
                ? IntStream.range(0, Math.min(JobParts.count(group), 1000))
                        .mapToObj(number -> source + "[" + number + "]")
                : Stream.of(source);
    }

    /** The absolute paths that its Docker tasks bind, unless the client completes them. */
    public static List<String> paths(JsonNode group) {
        return group.path("Tasks")
                .valueStream()
                .filter(task -> text(task, "Driver").equals("docker"))
                .flatMap(task -> Stream.concat(
                        JobParts.values(task.path("Config").path("volumes"))
                                .map(volume -> volume.replaceFirst("(?s):.*", "")),
                        binds(task).stream().map(mount -> text(mount, "source"))))
                .filter(path -> path.startsWith("/") && !path.contains("${"))
                .map(Mounts::normalize)
                .distinct()
                .toList();
    }

    /** A path without double slashes, and without one at its end. */
    public static String normalize(String path) {
        return path.replaceAll("/+", "/").replaceFirst("(?<=.)/$", "");
    }

    /** The blocks {@code mount} of a task, of any type. */
    static List<ObjectNode> blocks(JsonNode task) {
        return Stream.of("mount", "mounts")
                .flatMap(field -> JobParts.blocks(task.path("Config"), field).stream())
                .toList();
    }

    static List<ObjectNode> binds(JsonNode task) {
        return blocks(task).stream()
                .filter(mount -> text(mount, "type").equals("bind"))
                .toList();
    }

    /** Where a volume or a bound path is on the clients, if Nonet makes it. */
    public static String folder(String name, boolean isShared) {
        return (isShared ? HostVolume.SHARED : OWN_VOLUMES) + "/"
                + name.replace("%", "%25").replace("/", "%2F");
    }
}
