package io.nonet.topology;

/**
 * A host volume of a Nomad client. Each client has a folder of its own; no path of the user's computer is mounted.
 *
 * @param path on the node; an empty folder that anybody may write to is made there, unless the path exists
 */
public record HostVolume(String name, String path, boolean readOnly) {
    /** @throws TopologyException if the name is none, or the path is not absolute */
    public HostVolume {
        ClientSettings.requireName("host-volumes", name);
        if (!path.matches("/\\P{Cc}{0,1000}")) {
            throw new TopologyException("host-volumes", "an absolute path", path)
                    .saying("the volume " + name + (path.isEmpty() ? " has no path" : " has no absolute path")
                            + ", so Nomad would not start. Name a folder on the nodes, such as " + name + ": /srv/"
                            + name + ".");
        }
    }
}
