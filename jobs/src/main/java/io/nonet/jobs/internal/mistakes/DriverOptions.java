package io.nonet.jobs.internal.mistakes;

import static io.nonet.client.internal.JsonNodes.forEachField;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.jobs.internal.template.TemplateValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The options that Nomad's task drivers accept in a task's {@code config}, for finding mistakes before a job runs. Only a running client
 * has their schemas, so these are from {@code taskConfigSpec} in the drivers' sources, up to Nomad 2.1.1.
 * {@link io.nonet.topology.versions.internal.JobSetting} knows which came when.
 *
 * @param types by name; the options of a block follow its name and a dot
 * @param isComplete whether the driver is a part of Nomad. A plugin may have more
 */
record DriverOptions(Map<String, Type> types, List<String> required, boolean isComplete) {
    private static final DriverOptions PLUGIN = new DriverOptions(Map.of(), List.of(), false);

    private static final DriverOptions DOCKER = builtIn("image")
            .with(Type.TEXT, """
                    cgroupns command cpuset_cpus hostname ipc_mode ipv4_address ipv6_address isolation load mac_address network_mode runtime
                    pid_mode image_pull_timeout uts_mode userns_mode volume_driver work_dir auth.username auth.password auth.email
                    auth.server_address devices.host_path devices.container_path devices.cgroup_permissions logging.type logging.driver
                    mount.type mount.target mount.source mount.bind_options.propagation mount.volume_options.driver_config.name""")
            .with(Type.FLAG, """
                    advertise_ipv6_address auth_soft_fail cpu_hard_limit force_pull init interactive privileged readonly_rootfs tty
                    healthchecks.disable mount.readonly mount.volume_options.no_copy""")
            .with(Type.NUMBER, """
                    cpu_cfs_period container_exists_attempts memory_hard_limit oom_score_adj pids_limit shm_size mount.tmpfs_options.size
                    mount.tmpfs_options.mode""")
            .with(Type.LIST, """
                    args cap_add cap_drop dns_search_domains dns_options dns_servers entrypoint extra_hosts group_add network_aliases ports
                    security_opt volumes""")
            .with(Type.BLOCK, """
                    auth devices healthchecks logging mount mounts mount.bind_options mount.tmpfs_options mount.volume_options
                    mount.volume_options.driver_config""")
            .with(Type.ANY, """
                    labels port_map storage_opt sysctl ulimit logging.config mount.volume_options.labels
                    mount.volume_options.driver_config.options""");

    private static final Map<String, DriverOptions> KNOWN = Map.of(
            "docker", DOCKER,
            "exec",
                    builtIn("command")
                            .with(Type.TEXT, "pid_mode ipc_mode work_dir")
                            .with(Type.LIST, "args cap_add cap_drop"),
            "raw_exec",
                    builtIn("command")
                            .with(Type.TEXT, "cgroup_v2_override work_dir")
                            .with(Type.LIST, "args denied_envvars")
                            .with(Type.NUMBER, "oom_score_adj")
                            .with(Type.ANY, "cgroup_v1_override"),
            "java",
                    builtIn()
                            .with(Type.TEXT, "class class_path jar_path pid_mode ipc_mode work_dir")
                            .with(Type.LIST, "jvm_options args cap_add cap_drop"),
            "qemu",
                    builtIn("image_path")
                            .with(Type.TEXT, "emulator machine_type drive_interface accelerator")
                            .with(Type.FLAG, "graceful_shutdown guest_agent")
                            .with(Type.LIST, "args")
                            .with(Type.ANY, "port_map"),
            "podman", new DriverOptions(Map.of(), List.of("image"), false).with(Type.ANY, """
                    args auth command cap_add cap_drop entrypoint working_dir hostname image init init_path labels memory_reservation
                    memory_swap memory_swappiness network_mode port_map ports sysctl tmpfs tty volumes force_pull"""));

    /** The drivers whose slips are no plugin's name. */
    static final List<String> DRIVERS =
            List.of("docker", "exec", "exec2", "raw_exec", "java", "qemu", "podman", "containerd-driver");

    /** HCL converts between texts, numbers and truth values where it can. */
    enum Type {
        TEXT("a single value"),
        FLAG("true or false"),
        NUMBER("a number"),
        LIST("a list"),
        BLOCK("a block"),
        ANY("any value");

        final String words;

        Type(String words) {
            this.words = words;
        }

        boolean takes(JsonNode value) {
            // A client evaluates the first, and Nonet has made up the second.
            if (value.isNull() || value.asText().matches("(?s)\\$\\{.*}|" + TemplateValues.PLACEHOLDER)) {
                return true;
            }
            return switch (this) {
                case TEXT -> value.isValueNode();
                case FLAG -> value.asText().matches("true|false|0|1");
                case NUMBER -> value.asText().matches("[-+.\\deE]+|.*\\$\\{.*");
                case LIST -> value.isArray();
                case BLOCK -> value.isContainerNode();
                case ANY -> true;
            };
        }
    }

    static DriverOptions of(String driver) {
        return KNOWN.getOrDefault(driver, PLUGIN);
    }

    private static DriverOptions builtIn(String... required) {
        return new DriverOptions(
                Stream.of(required).collect(Collectors.toMap(name -> name, name -> Type.TEXT)),
                List.of(required),
                true);
    }

    private DriverOptions with(Type type, String names) {
        Map<String, Type> all = new TreeMap<>(types);
        Stream.of(names.split("\\s+", -1)).forEach(name -> all.put(name, type));
        return new DriverOptions(all, required, isComplete);
    }

    /**
     * What the driver would refuse.
     *
     * @param knowsAllNames whether any unknown option counts, and not only a slip
     */
    List<String> mistakesIn(JsonNode config, boolean knowsAllNames) {
        List<String> found = mistakesInPart(config, knowsAllNames);
        return found.isEmpty()
                ? required.stream()
                        .filter(name -> !config.hasNonNull(name))
                        .map(name -> "needs the option " + name)
                        .toList()
                : found;
    }

    /** Returns what the driver would refuse of options that Nomad adds to its own, such as those of a {@code sidecar_task}. */
    List<String> mistakesInPart(JsonNode config, boolean knowsAllNames) {
        List<String> found = new ArrayList<>();
        check("", config, knowsAllNames && isComplete, found::add);
        return found;
    }

    private void check(String prefix, JsonNode block, boolean knowsAllNames, Consumer<String> found) {
        if (block.isArray()) {
            block.forEach(each -> check(prefix, each, knowsAllNames, found));
        }
        forEachField(block, (option, value) -> {
            String name = prefix + option;
            Type type = types.get(name);
            if (type == null) {
                if (knowsAllNames || Typos.meant(name, types.keySet()).isPresent()) {
                    found.accept("has no option " + name + Typos.suggestion(name, types.keySet()));
                }
            } else if (!type.takes(value)) {
                found.accept("expects " + type.words + " for " + name);
            } else if (type == Type.BLOCK) {
                check(name.equals("mounts") ? "mount." : name + ".", value, knowsAllNames, found);
            }
        });
    }
}
