package io.nonet.docker.internal;

import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.HostConfig;
import java.util.List;

/** The Docker settings with which a container can use its Linux capabilities as freely as root on a real machine. */
public final class Unconfined {
    /** The security options. SELinux's rules for containers would forbid the packet filter, mounts and the engine inside. */
    private static final List<String> SECURITY = List.of("seccomp=unconfined", "apparmor=unconfined", "label=disable");

    private Unconfined() {}

    /** Returns the settings with these capabilities besides the usual ones. */
    public static HostConfig host(Capability... capabilities) {
        return HostConfig.newHostConfig()
                .withCapAdd(capabilities)
                .withSecurityOpts(SECURITY)
                // An engine with userns-remap would give root in the container no rights over its network and mounts.
                .withUsernsMode("host");
    }
}
