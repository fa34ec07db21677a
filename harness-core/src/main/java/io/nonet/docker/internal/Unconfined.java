package io.nonet.docker.internal;

import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.HostConfig;
import java.util.List;

/** The settings of a container that may use its capabilities as root on a machine does. */
public final class Unconfined {
    /** Of SELinux: its rules for containers forbid the packet filter, mounts and the engine inside. */
    private static final List<String> SECURITY = List.of("seccomp=unconfined", "apparmor=unconfined", "label=disable");

    private Unconfined() {}

    /** With these capabilities besides the usual ones. */
    public static HostConfig host(Capability... capabilities) {
        return HostConfig.newHostConfig()
                .withCapAdd(capabilities)
                .withSecurityOpts(SECURITY)
                // An engine with userns-remap would give root in the container no rights over its network and mounts.
                .withUsernsMode("host");
    }
}
