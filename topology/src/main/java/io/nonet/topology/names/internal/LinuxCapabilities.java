package io.nonet.topology.names.internal;

import java.util.List;

/** The capabilities of Linux, in lower case and without {@code cap_}. */
public final class LinuxCapabilities {
    /** Stands for all of them. */
    public static final String ALL = "all";

    /** By their bit numbers, as in {@code include/uapi/linux/capability.h}. */
    public static final List<String> NAMES = List.of("""
            chown dac_override dac_read_search fowner fsetid kill setgid setuid setpcap linux_immutable net_bind_service net_broadcast
            net_admin net_raw ipc_lock ipc_owner sys_module sys_rawio sys_chroot sys_ptrace sys_pacct sys_admin sys_boot sys_nice
            sys_resource sys_time sys_tty_config mknod lease audit_write audit_control setfcap mac_override mac_admin syslog wake_alarm
            block_suspend audit_read perfmon bpf checkpoint_restore""".split("\\s", -1));

    private LinuxCapabilities() {}

    /** What the drivers allow tasks unless {@code allow_caps} replaces it: {@code NomadDefaults} in {@code drivers/shared/capabilities}. */
    public static final List<String> USUAL = List.of(
            "audit_write",
            "chown",
            "dac_override",
            "fowner",
            "fsetid",
            "kill",
            "mknod",
            "net_bind_service",
            "setfcap",
            "setgid",
            "setpcap",
            "setuid",
            "sys_chroot");
}
