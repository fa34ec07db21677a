package io.nonet.jobs.internal.model;

import io.nonet.topology.HostVolume;

/** The paths on a client that tasks mount. */
public final class Mounts {
    /** The folder on a client with the volumes that Nonet makes for it alone. */
    public static final String OWN_VOLUMES = "/var/lib/nonet-volumes";

    private Mounts() {}

    /** A path without double slashes, and without one at its end. */
    public static String normalize(String path) {
        return path.replaceAll("/+", "/").replaceFirst("(?<=.)/$", "");
    }

    /** A path from a task's own folder, in one spelling. */
    public static String inTask(String path) {
        return normalize(path.replace("${NOMAD_TASK_DIR}", "local").replace("${NOMAD_SECRETS_DIR}", "secrets"))
                .replaceFirst("^(\\.?/)+", "");
    }

    /** Whether a path that a task names leads out of its allocation's folder. */
    public static boolean isOnHost(String path) {
        return path.startsWith("/") || (inTask(path) + "/").startsWith("../../");
    }

    /** Where a volume or a bound path is on the clients, if Nonet makes it. */
    public static String folder(String name, boolean isShared) {
        return (isShared ? HostVolume.SHARED : OWN_VOLUMES) + "/"
                + name.replace("%", "%25").replace("/", "%2F");
    }
}
