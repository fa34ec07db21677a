package io.nonet.topology;

/**
 * A host volume of a Nomad client. Each client has a folder of its own, unless it is below {@link #SHARED}; no path of the user's computer is mounted.
 *
 * @param path on the node; an empty folder that anybody may write to is made there, unless the path exists
 */
public record HostVolume(String name, String path, boolean readOnly) {
    /** A folder that all clients of a cluster on Docker share, as if it were on an NFS server. */
    public static final String SHARED = "/mnt/nonet-shared";

    /** @throws TopologyException if the name is none, or the path is not absolute */
    public HostVolume {
        // With per_alloc, a job asks for data[0], data[1] and so on.
        ValueRules.requireName("host-volumes", name.replaceFirst("\\[\\d+]$", ""));
        if (!path.matches("/\\P{Cc}{0,1000}")) {
            throw new TopologyException("host-volumes", "an absolute path", path)
                    .saying("the volume " + name + (path.isEmpty() ? " has no path" : " has no absolute path")
                            + ", so Nomad would not start. Name a folder on the nodes, such as " + name + ": /srv/"
                            + name + ".");
        }
    }
}
