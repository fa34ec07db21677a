package io.nonet.jobs.internal.edit;

import io.nonet.jobs.internal.edit.NewerSetting.Treatment;
import io.nonet.topology.versions.internal.VersionRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Rewrites a job file that was written for a newer Nomad, so that Nonet's default version can parse it. {@link NewerSetting} has the rules.
 * All lines keep their numbers.
 */
public final class NewerSyntax {
    /** The user chooses the names in these. */
    private static final Set<String> FREE_BLOCKS =
            Set.of("config", "env", "meta", "canary_meta", "header", "headers", "options");

    private static final Map<String, String> OF_DISCONNECT =
            Map.of("lost_after", "max_client_disconnect", "stop_on_client_after", "stop_after_client_disconnect");

    public final List<Use> uses = new ArrayList<>();

    /** As Nomad's parser begins them after the file's name, such as {@code 4,3: …}. */
    public final List<String> mistakes = new ArrayList<>();

    private final String text;
    final Map<Statement, String> replacements = new TreeMap<>(Comparator.comparingInt(one -> one.start));

    /** A newer setting of the file. Its words also say what has taken its place. */
    public record Use(Treatment treatment, String words, int line, VersionRange versions) {}

    /** A text that is not in HCL's own syntax stays as it is. */
    public NewerSyntax(String text) {
        this.text = text;
        Statement file;
        try {
            file = Statement.file(text);
        } catch (NotEditableException e) {
            return;
        }
        NewerKeys keys = new NewerKeys(file, this::wrong);
        file.named("job").forEach(job -> visit(job, "job", keys));
    }

    public String rewritten() {
        StringBuilder result = new StringBuilder();
        int at = 0;
        for (Map.Entry<Statement, String> change : replacements.entrySet()) {
            Statement old = change.getKey();
            result.append(text, at, old.start).append(change.getValue());
            result.append("\n".repeat(breaks(text.substring(old.start, old.end())) - breaks(change.getValue())));
            at = old.end();
        }
        return result.append(text, at, text.length()).toString();
    }

    private static int breaks(String part) {
        return (int) part.chars().filter(one -> one == '\n').count();
    }

    /** @param kind of the block in the paths of the table */
    private void visit(Statement block, String kind, NewerKeys keys) {
        for (Statement one : block.body) {
            Optional<NewerSetting> setting =
                    NewerSetting.at(kind + "." + one.kind()).filter(row -> isNewer(row, block, one));
            if (setting.isPresent()) {
                int known = mistakes.size();
                keys.check(block, one, setting.get().type());
                replacements.put(one, mistakes.size() == known ? replace(setting.get(), block, one) : "");
            } else if (one.kind().equals("config") && kind.endsWith("task")) {
                visit(one.content(), block.attribute("driver").isPresent() ? block.unquoted("driver") : "docker", keys);
            } else if (!FREE_BLOCKS.contains(one.kind()) && !replacements.containsKey(one)) {
                visit(one.content(), kind.equals("listener") ? "route" : one.kind(), keys);
            }
        }
    }

    /** Some old settings have only got new values. */
    private static boolean isNewer(NewerSetting setting, Statement block, Statement one) {
        return switch (setting.path()) {
            case "task.identity" -> !one.content().unquoted("name").matches("|default");
            case "resources.memory_max" -> block.unquoted(one.name).equals("-1");
            case "service.address_mode", "check.address_mode" ->
                block.unquoted(one.name).equals("alloc_ipv6");
            case "volume.access_mode", "volume.attachment_mode" ->
                block.unquoted("type").equals("host");
            case "check.tls_skip_verify" ->
                block.unquoted(one.name).equals("true")
                        && block.outwards()
                                .anyMatch(outer -> outer.unquoted("provider").equals("nomad"));
            default -> true;
        };
    }

    /** Returns what takes its place. */
    private String replace(NewerSetting setting, Statement block, Statement one) {
        if (!one.isBlock() && one.value().matches(setting.neutral())) {
            return leaveOut(Treatment.OMIT, setting, one);
        }
        return switch (setting.path()) {
            case "group.disconnect" ->
                one.isDynamic() ? leaveOut(Treatment.NEED, setting, one) : disconnect(setting, block, one);
            case "vault.role" -> role(setting, block, one);
            case "template.once" -> once(setting, block, one);
            case "task.identity" -> leaveOut(ofIdentity(one.content()), setting, one);
            case "task.consul" ->
                leaveOut(
                        one.content().body.stream()
                                        .allMatch(key ->
                                                key.isBlock() || key.value().equals("\"default\""))
                                ? Treatment.OMIT
                                : Treatment.CAVEAT,
                        setting,
                        one);
            case "service.address_mode", "check.address_mode" ->
                leaveOut(Treatment.NEED, setting, one) + "address_mode = \"alloc\"";
            default -> leaveOut(setting.treatment(), setting, one);
        };
    }

    /** Each renewal may restart or signal the task. */
    private static Treatment ofIdentity(Statement identity) {
        if (isReadByItsTask(identity)) {
            return Treatment.NEED;
        }
        return identity.unquoted("change_mode").matches("|noop") ? Treatment.OMIT : Treatment.CAVEAT;
    }

    private static boolean isReadByItsTask(Statement identity) {
        return !identity.unquoted("name").matches("(vault|consul)[_-].*")
                && Stream.of("env", "file")
                        .anyMatch(key -> !identity.unquoted(key).matches("|false"));
    }

    private String role(NewerSetting setting, Statement vault, Statement role) {
        if (vault.attribute("policies").isPresent()) {
            return leaveOut(Treatment.OMIT, setting, role);
        }
        use(
                Treatment.TRANSLATE,
                "a Vault token with a policy in place of a workload identity with a role",
                setting,
                role);
        return "policies = [" + role.value() + "]";
    }

    private String once(NewerSetting setting, Statement template, Statement once) {
        if (!once.value().equals("true") || !template.unquoted("change_mode").matches("|noop|restart")) {
            return leaveOut(Treatment.NEED, setting, once);
        }
        template.attribute("change_mode").ifPresent(mode -> replacements.put(mode, ""));
        use(Treatment.TRANSLATE, "change_mode = \"noop\" in place of once", setting, once);
        return "change_mode = \"noop\"";
    }

    private String disconnect(NewerSetting setting, Statement group, Statement block) {
        StringBuilder older = new StringBuilder();
        for (Statement one : block.body) {
            String name = OF_DISCONNECT.get(one.name);
            if (one.value().matches("null|\"?(true|best_score|0[smh]?)?\"?")) {
                leaveOut(Treatment.OMIT, setting, one);
            } else if (name == null) {
                leaveOut(Treatment.NEED, setting, one);
            } else {
                group.attribute(name).ifPresent(old -> replacements.put(old, ""));
                use(Treatment.TRANSLATE, name + " in place of " + one.name, setting, one);
                older.append("\n".repeat(one.line() - block.line() - breaks(older.toString())))
                        .append(name + " = " + one.value());
            }
        }
        return block.body.isEmpty() ? leaveOut(Treatment.OMIT, setting, block) : older.toString();
    }

    private String leaveOut(Treatment treatment, NewerSetting setting, Statement one) {
        String owner = one.outwards()
                .skip(1)
                .map(Statement::kind)
                .filter(kind -> !kind.equals("content"))
                .findFirst()
                .orElseThrow();
        use(
                treatment,
                setting.name().contains("=") ? setting.name() : one.isBlock() ? one.kind() : owner + "." + one.name,
                setting,
                one);
        return "";
    }

    private void use(Treatment treatment, String words, NewerSetting setting, Statement one) {
        uses.add(new Use(treatment, words, one.line(), setting.versions()));
    }

    private void wrong(Statement one, String what) {
        mistakes.add(one.line() + "," + (one.start - text.lastIndexOf('\n', one.start)) + ": " + what);
    }
}
