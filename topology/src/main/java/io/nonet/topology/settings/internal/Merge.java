package io.nonet.topology.settings.internal;

import io.nonet.topology.Agent;
import io.nonet.topology.settings.internal.AgentSetting.Form;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Predicts how an agent merges its configuration files. It follows {@code Merge} in {@code command/agent/config.go} of Nomad 1.6.3, and in
 * {@code agent/config/merge.go} of Consul. The agent does it itself, and {@code ReportedSettings} compares the results.
 */
public final class Merge {
    /** In Nomad, a later {@code false} does not undo these. */
    private static final Pattern STAYS_ON =
            Pattern.compile("enable_debug|leave_on_\\w+|(acl|server|client)\\.enabled|server\\.rejoin_after_leave"
                    + "|client\\.(disable_remote_exec|bridge_network_hairpin_mode|bind_wildcard_default_host_network)"
                    + "|telemetry\\.(prometheus_metrics|use_node_name|publish_\\w+|disable_\\w+)");

    /** Elsewhere in Nomad, zero and the empty text mean that a key is not set. */
    private static final Pattern TAKES_ZERO = Pattern.compile(
            "(limits|client\\.(meta|options|artifact|chroot_env))\\..*|server\\.(event_buffer_size|raft_(trailing_logs|snapshot_\\w+))|autopilot\\.min_quorum");

    /** Blocks of Nomad that a later file replaces as a whole. */
    private static final Pattern WHOLE = Pattern.compile(
            "plugin\\.[^.]+\\.config|client\\.host_volume\\.[^.]+|server\\.(default_scheduler_config|search|raft_boltdb)|ui");

    private Merge() {}

    /** The settings that count in some version. Of two with the same key, that is the later one. */
    public static AgentSettings of(Agent agent, List<List<AgentSetting>> files) {
        return of(agent, files, false);
    }

    /**
     * Merges an agent's files as the agent does.
     *
     * @param replacesTemplate whether a later {@code client.template} block replaces an earlier one, as in older versions of Nomad
     */
    public static AgentSettings of(Agent agent, List<List<AgentSetting>> files, boolean replacesTemplate) {
        List<AgentSetting> all = new ArrayList<>();
        for (List<AgentSetting> file : files) {
            for (AgentSetting block : file) {
                boolean isWhole = agent == Agent.CONSUL
                        ? block.key().equals("dns_config.soa")
                        : WHOLE.matcher(block.key()).matches()
                                || (replacesTemplate && block.key().equals("client.template"));
                if (block.form() == Form.BLOCK && isWhole) {
                    all.removeIf(earlier -> earlier.isWithin(block.key()));
                }
            }
            AgentSettings before = new AgentSettings(all);
            for (AgentSetting setting : file) {
                Optional<AgentSetting> earlier =
                        setting.form() == Form.BLOCK ? Optional.empty() : before.last(setting.key());
                if (earlier.isEmpty()) {
                    all.add(setting);
                } else if (setting.form() == Form.LIST
                        && (agent == Agent.CONSUL
                                || setting.key().matches("client\\.servers|server\\.enabled_schedulers"))) {
                    all.add(setting.with(
                            Form.LIST,
                            Stream.concat(earlier.get().values().stream(), setting.values().stream())
                                    .toList()));
                } else if (agent == Agent.CONSUL || !isIgnored(setting)) {
                    all.add(setting);
                }
            }
        }
        return new AgentSettings(all);
    }

    /** Whether Nomad keeps an earlier value, or its default, in spite of this one. */
    public static boolean isIgnored(AgentSetting setting) {
        return STAYS_ON.matcher(setting.key()).matches()
                ? !setting.isOn()
                : setting.text().matches("|0")
                        && !TAKES_ZERO.matcher(setting.key()).matches();
    }
}
