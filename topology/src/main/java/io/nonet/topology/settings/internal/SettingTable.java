package io.nonet.topology.settings.internal;

import io.nonet.support.internal.Resources;
import io.nonet.topology.Agent;
import io.nonet.topology.TopologyException;
import io.nonet.topology.versions.internal.VersionRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Says how Nonet treats each setting in the user's agent configuration ({@code --like}): for example, whether it copies the setting to the
 * test nodes or replaces it with its own. {@code agent-settings.tsv} has the rows. A setting without a row reaches no node.
 */
public final class SettingTable {
    private static final String BETWEEN = "\0";

    /** The longest keys come first, and among those the ones without a star. */
    private static final List<Row> ROWS = load();

    public enum Treatment {
        DERIVED,
        REPLACED,
        HONOURED
    }

    /**
     * A key, with all that is in its block.
     *
     * @param detail a key of the topology file if it is derived, a topic if it is replaced, and a type if it is honoured
     * @param isRefused whether a file that agents read unchanged may not have it
     * @param mayBeAssumed whether it only sizes, names or reports, so that it gets its default if a template lacks its value
     */
    public record Row(
            Agent agent,
            String key,
            Pattern pattern,
            Treatment treatment,
            String detail,
            boolean isRefused,
            boolean mayBeAssumed,
            VersionRange versions) {
        /** The key with the labels that a setting has for its stars. What is below it may be the site's. */
        public String nameOf(AgentSetting setting) {
            return pattern.matcher(String.join(BETWEEN, setting.path()))
                    .results()
                    .findFirst()
                    .orElseThrow()
                    .group()
                    .replace(BETWEEN, ".");
        }

        /** Whether the block counts even without keys. */
        public boolean isBlock() {
            return detail.equals("block");
        }

        public boolean isExactly(AgentSetting setting) {
            return pattern.matcher(String.join(BETWEEN, setting.path())).matches();
        }
    }

    private SettingTable() {}

    private static List<Row> load() {
        return Resources.text(SettingTable.class, "agent-settings.tsv")
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> row((line + "\t").split("\t", -1)))
                .sorted(Comparator.comparingInt(
                                (Row row) -> -AgentSetting.parts(row.key()).size())
                        .thenComparing(row -> row.key().contains("*")))
                .toList();
    }

    private static Row row(String[] columns) {
        // A name may have dots, such as that of the option "driver.allowlist".
        String pattern = columns[1].replace(".", "[.\0]").replace("*", "[^\0]++") + "(?![^\0])";
        String versions = columns[4]
                .replaceFirst("^(?=\\d)", ">= ")
                .replaceFirst("-$", "")
                .replaceFirst("^-", "< ")
                .replace("-", ", < ");
        return new Row(
                Agent.valueOf(columns[0].toUpperCase(Locale.ROOT)),
                columns[1],
                Pattern.compile(pattern, Pattern.CASE_INSENSITIVE),
                Treatment.valueOf(columns[2].replaceAll("[!?]", "").toUpperCase(Locale.ROOT)),
                columns[3],
                columns[2].contains("!"),
                columns[2].contains("?"),
                new VersionRange(versions));
    }

    public static List<Row> rows() {
        return ROWS;
    }

    /** Only a replaced key stands for the keys in its block. */
    public static Optional<Row> find(Agent agent, AgentSetting setting) {
        String path = String.join(BETWEEN, setting.path());
        return ROWS.stream()
                .filter(row ->
                        row.agent() == agent && row.pattern().matcher(path).lookingAt())
                .findFirst()
                .filter(row -> row.treatment() == Treatment.REPLACED || row.isExactly(setting))
                .filter(row -> !row.key().equals("plugin.*") || !isBuiltIn(row.nameOf(setting)));
    }

    private static boolean isBuiltIn(String plugin) {
        return ROWS.stream().anyMatch(row -> row.key().startsWith(plugin + "."));
    }

    /**
     * Checks a file that agents read unchanged.
     *
     * @throws TopologyException if it sets keys that Nonet must set; has each with its line, and what to do instead
     */
    public static void requireNoneRefused(Agent agent, String file, String text) {
        Map<Row, AgentSetting> refused = new LinkedHashMap<>();
        List<AgentSetting> settings = ConfigurationReader.read(file, text);
        for (AgentSetting setting : AgentSettings.innermost(settings)) {
            find(agent, setting)
                    .filter(Row::isRefused)
                    .ifPresent(row -> refused.computeIfAbsent(
                            row,
                            any -> settings.stream()
                                    .filter(row::isExactly)
                                    .findFirst()
                                    .orElse(setting)));
        }
        if (refused.isEmpty()) {
            return;
        }
        List<String> lines = new ArrayList<>();
        refused.forEach((row, setting) ->
                lines.add(setting.place() + ": " + String.join(".", setting.path()) + " " + reason(row)));
        AgentSetting first = refused.values().iterator().next();
        throw new TopologyException(first.place(), "no such key", String.join(".", first.path()))
                .saying(
                        "Nonet sets these keys itself. Remove them, or give it the folder of your files with --like, which takes them as they are:",
                        lines);
    }

    private static String reason(Row row) {
        return switch (row.treatment()) {
            case DERIVED -> "follows from " + row.detail() + " in the topology file";
            case REPLACED -> "belongs to Nonet's cluster (" + row.detail() + ")";
            case HONOURED ->
                row.key().equals("domain")
                        ? "is in the names of Nonet's certificates"
                        : "would lock Nonet out; use --acl";
        };
    }
}
