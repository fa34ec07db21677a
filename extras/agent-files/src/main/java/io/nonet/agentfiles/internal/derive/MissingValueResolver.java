package io.nonet.agentfiles.internal.derive;

import io.nonet.topology.Agent;
import io.nonet.topology.profiles.internal.AgentText;
import io.nonet.topology.settings.internal.AgentSetting;
import io.nonet.topology.settings.internal.AgentSetting.Form;
import io.nonet.topology.settings.internal.AgentSettings;
import io.nonet.topology.settings.internal.MissingValue;
import io.nonet.topology.settings.internal.SettingTable;
import io.nonet.topology.settings.internal.SettingTable.Row;
import io.nonet.topology.settings.internal.SettingTable.Treatment;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides what happens to a setting of the user's agent configuration whose template lacked a value, or whose condition is unknown. If
 * Nonet replaces the setting anyway, it is kept. If it only sizes or names the cluster, it gets its default. Otherwise the user is asked
 * for the value.
 */
record MissingValueResolver(Agent agent, AgentText text, FolderMessages remarks) {
    /** @param settings with the lines of the text */
    AgentFile resolve(List<AgentSetting> settings) {
        List<AgentSetting> kept = new ArrayList<>();
        Set<String> open = new LinkedHashSet<>();
        Set<AgentSetting> innermost = Set.copyOf(AgentSettings.innermost(settings));
        for (AgentSetting read : settings) {
            AgentSetting setting = new AgentSetting(
                    read.path().stream().map(MissingValue::plain).toList(),
                    read.form(),
                    read.values().stream().map(MissingValue::plain).toList(),
                    read.file(),
                    text.line(read.line()).number());
            Set<String> unsure = conditions(read);
            unsure.addAll(MissingValue.namesIn(String.join(".", read.path())));
            Set<String> missing = new TreeSet<>(unsure);
            missing.addAll(MissingValue.namesIn(read.text()));
            boolean isLeaf = innermost.contains(read);
            if (isLeaf
                    && setting.form() == Form.BLOCK
                    && setting.isWithin("plugin")
                    && setting.path().size() == 3) {
                // Unlike one with keys, it replaces no earlier configuration.
                continue;
            }
            if (missing.isEmpty() || stays(setting, isLeaf, !unsure.isEmpty(), missing)) {
                kept.add(setting);
            } else if (setting.key().endsWith("bootstrap_expect")) {
                kept.add(setting.with(Form.TEXT, List.of("")));
            } else if (isLeaf) {
                open.add(String.join(".", setting.path()));
            }
        }
        AgentText plain = text.plain();
        return new AgentFile(plain.path(), agent, new AgentSettings(kept), plain, open);
    }

    /** Returns the unknown conditions on which a setting depends, including those of a list's further lines. */
    private Set<String> conditions(AgentSetting setting) {
        Set<String> conditions = new TreeSet<>(text.line(setting.line()).conditions());
        for (int line = setting.line();
                setting.form() == Form.LIST
                        && line < text.lines().size()
                        && !text.line(line).text().contains("]");
                line++) {
            conditions.addAll(text.line(line + 1).conditions());
        }
        return conditions;
    }

    /** @param isUnsure whether it is unknown that it is there, or under which key */
    private boolean stays(AgentSetting setting, boolean isLeaf, boolean isUnsure, Set<String> missing) {
        boolean namesAResource =
                isUnsure && (setting.isWithin("client.host_volume") || setting.isWithin("client.host_network"));
        if (!isLeaf) {
            // Its keys decide, except in a block that switches something on.
            if (SettingTable.find(agent, setting).filter(Row::isBlock).isPresent()
                    && setting.isWithin("client.drain_on_shutdown")) {
                ask(setting, missing);
            }
            return !namesAResource && !MissingValue.isIn(setting.key());
        }
        List<Row> rows = rowsOf(setting);
        if (!namesAResource && rows.stream().allMatch(row -> row.treatment() == Treatment.REPLACED)) {
            return true;
        }
        if (!namesAResource
                && !rows.stream().allMatch(row -> row.treatment() == Treatment.REPLACED || row.mayBeAssumed())
                && !setting.key().equals("client.host_volume")) {
            ask(setting, missing);
        } else if (rows.stream().noneMatch(row -> row.detail().equals("node-names"))) {
            remarks.assumeDefault(setting.place(), keyOf(setting), missing);
        }
        return false;
    }

    /** The row of a key; or all those below it, if a placeholder stands for keys. */
    private List<Row> rowsOf(AgentSetting setting) {
        Optional<Row> own = SettingTable.find(agent, setting);
        String known = keyOf(setting).replaceFirst("[^.]*\\*.*", "").replaceFirst("\\.$", "");
        if (own.isPresent() && !own.get().isBlock() && !(setting.isWithin("plugin") && known.equals("plugin"))) {
            return List.of(own.get());
        }
        return SettingTable.rows().stream()
                .filter(row -> row.agent() == agent && (known.isEmpty() || (row.key() + ".").startsWith(known + ".")))
                .toList();
    }

    private static String keyOf(AgentSetting setting) {
        return MissingValue.shown(setting.key());
    }

    private void ask(AgentSetting setting, Set<String> missing) {
        remarks.ask(missing, setting.place(), keyOf(setting).equals("*") ? "whole settings" : keyOf(setting));
    }
}
