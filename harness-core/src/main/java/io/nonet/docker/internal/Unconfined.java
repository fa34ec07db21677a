package io.nonet.docker.internal;

import java.util.List;
import nonet.internal.com.github.dockerjava.api.model.Capability;
import nonet.internal.com.github.dockerjava.api.model.HostConfig;

/** The Docker settings with which a container can use its Linux capabilities as freely as root on a real machine. */
final class Unconfined {
    static final String WITHOUT_APPARMOR = "apparmor=unconfined";

    /** The security options. SELinux's rules for containers would forbid the packet filter, mounts and the engine inside. */
    private static final List<String> SECURITY = List.of("seccomp=unconfined", WITHOUT_APPARMOR, "label=disable");

    private Unconfined() {}

    /** Returns the settings with these capabilities besides the usual ones. */
    public static HostConfig host(Capability... capabilities) {
        return HostConfig.newHostConfig()
                .withCapAdd(capabilities)
                .withSecurityOpts(SECURITY)
                // An engine with userns-remap would give root in the container no rights over its network and mounts.
                .withUsernsMode("host");
    }

    /**
     * Returns the settings of a container whose processes only signal or trace each other. On Ubuntu 26.04, the AppArmor profile of Docker
     * before 29.10.1 can deny even that (moby/profiles 58).
     */
    static HostConfig forSignals() {
        return HostConfig.newHostConfig().withSecurityOpts(List.of(WITHOUT_APPARMOR));
    }
}
