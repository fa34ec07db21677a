package io.nonet.topology.internal;

import io.nonet.topology.Agent;
import io.nonet.topology.internal.AgentProfiles.Note;
import io.nonet.topology.internal.AgentProfiles.Outcome;
import io.nonet.topology.internal.AgentSetting.Form;
import io.nonet.topology.internal.Remarks.Obstacle;
import io.nonet.topology.internal.SettingTable.Row;
import io.nonet.topology.internal.SettingTable.Treatment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps those settings of the user's that may reach a node: the table must have the key, and the value must be of its type. */
final class HonouredSettings {
    private static final String MASK = "replaced-by-nonet";

    /** Older keys that an agent ignores or refuses beside the newer ones that Nonet sets. */
    private static final Map<String, String> RENAMED = Map.ofEntries(
            Map.entry("acl_default_policy", "acl.default_policy"),
            Map.entry("acl_down_policy", "acl.down_policy"),
            Map.entry("client.options.docker.nvidia_runtime", "plugin.docker.config.nvidia_runtime"),
            Map.entry("client.options.docker.volumes.selinuxlabel", "plugin.docker.config.volumes.selinuxlabel"),
            Map.entry("server.retry_interval", "server.server_join.retry_interval"),
            Map.entry("server.retry_max", "server.server_join.retry_max"),
            Map.entry("client.options.driver.raw_exec.enable", "plugin.raw_exec.config.enabled"),
            Map.entry("client.options.docker.volumes.enabled", "plugin.docker.config.volumes.enabled"),
            Map.entry("client.options.docker.privileged.enabled", "plugin.docker.config.allow_privileged"),
            Map.entry("client.options.docker.caps.whitelist", "plugin.docker.config.allow_caps"),
            Map.entry("client.options.docker.caps.allowlist", "plugin.docker.config.allow_caps"),
            Map.entry("client.options.docker.cleanup.container", "plugin.docker.config.gc.container"));

    private static final Pattern SECRET_NAME = Pattern.compile(
            "(?i)token|secret|passw|passphrase|pwd|credential|encrypt|(?<![a-z])(pass|auth|(api)?key|dsn)(?![a-z])");

    /** A URL, a login, an IP address, a host with a port or a domain, or a long run of letters and digits such as a token. */
    private static final Pattern OF_THE_SITE = Pattern.compile(
            "(?i)://|@|\\d(\\.\\d{1,3}){3}|:\\p{XDigit}{0,4}:|\\w:\\d{2,5}(/|$)|\\w\\.[\\w-]+\\.[a-z]{2}"
                    + "|\\w\\.([a-z]{2}|com|net|org|dev|app|cloud|corp|lan|home|local|internal|example|test)(?![\\w-])"
                    + "|(?=[a-z+]{0,19}\\d)[a-z\\d+]{20}|\\p{XDigit}{8}(-\\p{XDigit}{4}){3}|\\p{Cc}");

    private final Remarks remarks;
    private final Set<String> secrets;

    HonouredSettings(List<AgentFile> files, Remarks remarks) {
        this.remarks = remarks;
        this.secrets = files.stream()
                .flatMap(file -> file.settings()
                        .values()
                        .filter(setting -> SECRET_NAME.matcher(setting.key()).find()
                                && SettingTable.find(file.agent(), setting)
                                        .filter(row -> row.treatment() == Treatment.HONOURED)
                                        .isEmpty()))
                .flatMap(setting -> setting.values().stream())
                .filter(value -> value.length() >= 6)
                .collect(Collectors.toSet());
    }

    /** Notes what becomes of each setting of an agent, and returns the honoured ones. */
    AgentSettings of(ConfiguredAgent user) {
        Agent agent = user.agent();
        AgentSettings settings = user.settings();
        List<AgentSetting> honoured = new ArrayList<>();
        for (AgentSetting written : settings.values().toList()) {
            AgentSetting setting = renamed(written, settings);
            Optional<Row> found = SettingTable.find(agent, setting);
            if (found.isEmpty()) {
                String key = setting.at(setting.path().stream()
                                .takeWhile(name -> name.matches("[\\w.-]+") && !secrets.contains(name))
                                .toList())
                        .key();
                remarks.notes.add(new Note(Outcome.LEFT_OUT, setting.place(), key, "unknown to Nonet"));
                continue;
            }
            Row row = found.get();
            if (row.treatment() == Treatment.REPLACED) {
                remarks.notes.add(new Note(Outcome.REPLACED, setting.place(), row.nameOf(setting), row.detail()));
            } else if (isMasked(setting)) {
                remarks.notes.add(new Note(Outcome.REPLACED, setting.place(), setting.key(), "metadata"));
                if (row.treatment() == Treatment.HONOURED) {
                    honoured.add(setting.with(Form.TEXT, List.of(MASK)));
                }
            } else if (row.treatment() == Treatment.DERIVED) {
                remarks.notes.add(new Note(Outcome.DERIVED, setting.place(), setting.key(), row.detail()));
            } else {
                typed(setting, row.detail()).ifPresent(valid -> {
                    honoured.add(valid);
                    remarks.notes.add(new Note(
                            Outcome.HONOURED,
                            valid.place(),
                            valid.key(),
                            ConfigurationWriter.value(valid),
                            agent,
                            row.versions()));
                });
            }
        }
        if (agent == Agent.NOMAD) {
            honoured.addAll(joins(settings));
        } else if (!settings.isOn("connect.enabled", true)) {
            honoured.add(AgentSetting.of("connect.enabled", Form.LITERAL, "false"));
        }
        return new AgentSettings(honoured);
    }

    /** The configuration of a plugin replaces all of its older options. */
    private static AgentSetting renamed(AgentSetting setting, AgentSettings all) {
        String newer = RENAMED.get(setting.key());
        return newer == null || all.has(newer.replaceFirst("(?<=\\.config)\\..*", ""))
                ? setting
                : setting.at(AgentSetting.parts(newer));
    }

    /** The ways in which Nomad joins by address, each without its addresses. */
    private static List<AgentSetting> joins(AgentSettings settings) {
        return Stream.of(
                        "client.servers",
                        "client.server_join.retry_join",
                        "server.server_join.retry_join",
                        "server.server_join.start_join",
                        "server.retry_join",
                        "server.start_join")
                .filter(key -> !settings.texts(key).isEmpty())
                .map(key ->
                        AgentSetting.of(key.startsWith("server.") ? "server.server_join.retry_join" : key, Form.LIST))
                .toList();
    }

    /** Metadata and labels are free text. Jobs can read the former. */
    private boolean isMasked(AgentSetting setting) {
        return (setting.isWithin("client.meta") || setting.isWithin("node_meta") || setting.isWithin("ui.label"))
                && !setting.text().matches("true|false|")
                && (setting.text().length() > 512
                        || SECRET_NAME.matcher(setting.key()).find()
                        || OF_THE_SITE.matcher(setting.text()).find()
                        || secrets.stream().anyMatch(setting.text()::contains));
    }

    /** The value of an entry of metadata, or a placeholder. */
    String metadata(AgentSetting setting) {
        return isMasked(setting) ? MASK : setting.text();
    }

    private Optional<AgentSetting> typed(AgentSetting setting, String type) {
        String text = setting.text();
        if (text.isEmpty() && setting.form() == Form.TEXT && type.matches("bool|number|duration")) {
            return Optional.empty();
        }
        boolean fits =
                switch (type) {
                    case "bool" -> text.matches("(?i)true|false|[tf01]");
                    case "number" -> text.matches("-?\\d{1,19}(\\.\\d{1,19})?");
                    case "duration" -> text.matches("0|-?([\\d.]{1,19}(ns|us|µs|ms|s|m|h)){1,6}");
                    default ->
                        setting.values().stream()
                                .allMatch(value -> value.matches("\\P{Cc}{0,1000}") && !value.contains("://"));
                };
        if (!fits) {
            remarks.refuse(Obstacle.INVALID, setting.place() + ": " + setting.key() + " is not of the type " + type);
            return Optional.empty();
        }
        return Optional.of(
                switch (setting.isWithin("client.options") ? "text" : type) {
                    case "bool" -> setting.with(Form.LITERAL, List.of(Boolean.toString(setting.isOn())));
                    case "number" -> setting.with(Form.LITERAL, List.of(text));
                    case "words" ->
                        setting.with(
                                Form.LIST,
                                setting.form() == Form.LIST ? setting.values() : List.of(text.split(" *, *", -1)));
                    default -> setting.with(Form.TEXT, List.of(text));
                });
    }
}
