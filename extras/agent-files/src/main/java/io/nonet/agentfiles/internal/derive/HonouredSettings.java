package io.nonet.agentfiles.internal.derive;

import io.nonet.agentfiles.internal.derive.FolderMessages.Obstacle;
import io.nonet.topology.Agent;
import io.nonet.topology.profiles.internal.AgentProfiles.Note;
import io.nonet.topology.profiles.internal.AgentProfiles.Outcome;
import io.nonet.topology.profiles.internal.FilteredFile;
import io.nonet.topology.profiles.internal.WithheldSettings;
import io.nonet.topology.settings.internal.AgentSetting;
import io.nonet.topology.settings.internal.AgentSetting.Form;
import io.nonet.topology.settings.internal.AgentSettings;
import io.nonet.topology.settings.internal.ConfigurationWriter;
import io.nonet.topology.settings.internal.Merge;
import io.nonet.topology.settings.internal.MissingValue;
import io.nonet.topology.settings.internal.SettingTable;
import io.nonet.topology.settings.internal.SettingTable.Row;
import io.nonet.topology.settings.internal.SettingTable.Treatment;
import io.nonet.topology.settings.internal.SettingWords;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Filters the user's agent configuration ({@code --like}) down to the "honoured" settings, which are copied to the test nodes. A setting is
 * kept if {@link SettingTable} allows its key, and its value has the type that the table expects.
 */
final class HonouredSettings {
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

    /** A URL, a login, an IP address, a host with a port or a domain, or a long run of letters and digits such as a token. */
    private static final Pattern OF_THE_SITE = Pattern.compile(
            "(?i)://|@|\\d(\\.\\d{1,3}){3}|:\\p{XDigit}{0,4}:|\\w:\\d{2,5}(/|$)|\\w\\.[\\w-]+\\.[a-z]{2}"
                    + "|\\w\\.([a-z]{2}|com|net|org|dev|app|cloud|corp|lan|home|local|internal|example|test)(?![\\w-])"
                    + "|(?=[a-z+]{0,19}\\d)[a-z\\d+]{20}|\\p{XDigit}{8}(-\\p{XDigit}{4}){3}|\\p{Cc}");

    private final FolderMessages remarks;
    private final Set<String> secrets;
    private final Map<String, Map<String, Integer>> masked = new HashMap<>();

    HonouredSettings(List<AgentFile> files, FolderMessages remarks) {
        this.remarks = remarks;
        this.secrets = files.stream()
                .flatMap(file -> file.settings()
                        .values()
                        .filter(setting ->
                                SettingWords.SECRET_NAME.matcher(setting.key()).find()
                                        && SettingTable.find(file.agent(), setting)
                                                .filter(row -> row.treatment() == Treatment.HONOURED)
                                                .isEmpty()))
                .flatMap(setting -> setting.values().stream())
                .filter(value -> value.length() >= 6)
                .collect(Collectors.toSet());
    }

    /** The honoured settings that an agent runs with. */
    AgentSettings of(ConfiguredAgent user) {
        return Merge.of(
                user.agent(), files(user).stream().map(FilteredFile::settings).toList());
    }

    /** Notes what becomes of each setting of an agent, and returns its files with only the honoured ones, and one for what follows from all. */
    List<FilteredFile> files(ConfiguredAgent user) {
        AgentSettings all = user.settings();
        List<FilteredFile> files = new ArrayList<>();
        List<AgentSetting> last = new ArrayList<>();
        for (AgentFile file : user.files()) {
            List<AgentSetting> honoured = new ArrayList<>();
            for (AgentSetting written : file.settings().all()) {
                AgentSetting setting = renamed(written, all);
                if (setting.form() != Form.BLOCK) {
                    // Older options add up, while the configurations of a plugin replace each other.
                    clean(user.agent(), setting, all)
                            .ifPresent(
                                    setting.isWithin("plugin") && !written.isWithin("plugin")
                                            ? last::add
                                            : honoured::add);
                } else if (keepsBlock(user.agent(), setting, file)) {
                    honoured.add(setting);
                }
            }
            files.add(new FilteredFile(file.text().file(), honoured));
        }
        if (user.agent() == Agent.NOMAD) {
            last.addAll(joins(all));
        } else if (!all.isOn("connect.enabled", true)) {
            last.add(AgentSetting.of("connect.enabled", Form.LITERAL, "false"));
        }
        files.add(new FilteredFile(FilteredFile.NONETS, last));
        return files;
    }

    /** Such a block switches something on, or replaces an earlier one, whatever is left in it. */
    private boolean keepsBlock(Agent agent, AgentSetting block, AgentFile file) {
        Optional<Row> row = SettingTable.find(agent, block).filter(Row::isBlock);
        if (row.isPresent() && AgentSettings.innermost(file.settings().all()).contains(block)) {
            remarks.notes.add(new Note(
                    Outcome.HONOURED,
                    block.place(),
                    block.key(),
                    "{}",
                    agent,
                    row.get().versions()));
        }
        return row.isPresent() || block.key().matches("plugin\\.(docker|exec|raw_exec|java)\\.config");
    }

    private Optional<AgentSetting> clean(Agent agent, AgentSetting setting, AgentSettings all) {
        Optional<Row> found = SettingTable.find(agent, setting).filter(row -> !row.isBlock());
        if (found.isEmpty()) {
            String key = setting.at(setting.path().stream()
                            .takeWhile(name -> name.matches("[\\w.-]+") && !secrets.contains(name))
                            .toList())
                    .key();
            remarks.notes.add(Note.ofUnknownKey(agent, setting.place(), key));
            return Optional.empty();
        }
        Row row = found.get();
        if (row.treatment() == Treatment.REPLACED) {
            note(Outcome.REPLACED, setting, MissingValue.shown(row.nameOf(setting)), row.detail());
        } else if (SettingWords.isTooQuiet(setting)) {
            note(Outcome.REPLACED, setting, setting.key(), "nonet");
            remarks.assume("the log level INFO in place of a quieter one, since scenarios read the agents' logs");
        } else if (isMasked(setting)) {
            note(Outcome.REPLACED, setting, setting.key(), "metadata");
            return Optional.of(setting.with(Form.TEXT, List.of(metadata(setting))))
                    .filter(any -> row.treatment() == Treatment.HONOURED);
        } else if (row.treatment() == Treatment.DERIVED) {
            Optional<AgentSetting> counting =
                    all.last(setting.key()).filter(other -> !other.text().equals(setting.text()));
            note(
                    counting.isPresent() ? Outcome.OVERRIDDEN : Outcome.DERIVED,
                    setting,
                    setting.key(),
                    counting.map(other -> other.file()).orElse(row.detail()));
        } else {
            Optional<AgentSetting> valid = typed(setting, row.detail());
            valid.ifPresent(one -> remarks.notes.add(new Note(
                    Outcome.HONOURED, one.place(), one.key(), ConfigurationWriter.value(one), agent, row.versions())));
            return valid;
        }
        return Optional.empty();
    }

    private void note(Outcome outcome, AgentSetting setting, String key, String detail) {
        remarks.notes.add(new Note(outcome, setting.place(), key, detail));
    }

    /** The values that a client's files state and its node does not get, by their keys. A {@link MissingValue} stands for one that a template lacks. */
    Map<String, String> withheld(ConfiguredAgent user) {
        AgentSettings settings = user.settings();
        Map<String, String> values = new TreeMap<>();
        user.files()
                .forEach(file -> file.open().stream()
                        .filter(key -> settings.text(key).isEmpty())
                        .forEach(key -> values.put(key, MissingValue.of(""))));
        settings.values()
                .filter(setting -> setting.isWithin("client.meta") && isMasked(setting))
                .forEach(setting -> values.put(String.join(".", setting.path()), setting.text()));
        return values;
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
                        || SettingWords.SECRET_NAME.matcher(setting.key()).find()
                        || OF_THE_SITE.matcher(setting.text()).find()
                        || secrets.stream().anyMatch(setting.text()::contains));
    }

    /** The value of an entry of metadata, or a placeholder. Values that differ stay different. */
    String metadata(AgentSetting setting) {
        if (!isMasked(setting)) {
            return setting.text();
        }
        Map<String, Integer> numbers = masked.computeIfAbsent(setting.key(), any -> new HashMap<>());
        numbers.putIfAbsent(setting.text(), numbers.size() + 1);
        return (WithheldSettings.MASK + "-" + numbers.get(setting.text())).replaceFirst("-1$", "");
    }

    private Optional<AgentSetting> typed(AgentSetting setting, String type) {
        String text = setting.text();
        if (text.isEmpty()
                && setting.form() == Form.TEXT
                && (type.matches("bool|number|duration") || setting.key().endsWith("domain"))) {
            return Optional.empty();
        }
        boolean fits = switch (setting.key().matches("(alt_)?domain") ? "domain" : type) {
            case "domain" -> text.matches("([\\w-]{1,63}+\\.?){1,20}+");
            case "bool" -> text.matches("(?i)true|false|[tf01]");
            case "number" -> text.matches("-?\\d{1,19}(\\.\\d{1,19})?");
            case "duration" -> text.matches("0|-?([\\d.]{1,19}(ns|us|µs|ms|s|m|h)){1,6}");
            default ->
                setting.values().stream().allMatch(value -> value.matches("\\P{Cc}{0,1000}") && !value.contains("://"));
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
