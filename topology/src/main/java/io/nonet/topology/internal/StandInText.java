package io.nonet.topology.internal;

import io.nonet.topology.Agent;
import io.nonet.topology.profiles.internal.AgentText;
import io.nonet.topology.settings.internal.AgentSetting;
import io.nonet.topology.settings.internal.ConfigurationReader;
import io.nonet.topology.settings.internal.ConfigurationReader.Piece;
import io.nonet.topology.settings.internal.ConfigurationWriter;
import io.nonet.topology.settings.internal.HclLexer;
import io.nonet.topology.settings.internal.MissingValue;
import io.nonet.topology.settings.internal.SettingTable;
import io.nonet.topology.settings.internal.SettingTable.Row;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A copy of one of the user's configuration files that is safe to give to a real agent. Site-specific values, such as addresses and
 * secrets, and the words of comments are replaced by substitutes. Everything else stays on its line as it was written. Settings for which a
 * template lacked values are left out.
 *
 * @param name for the agent, which tells JSON from HCL by it
 */
public record StandInText(AgentText source, String name, String text) {
    /** Makes a copy with all settings, for a program that only judges it. */
    static StandInText of(Agent agent, int number, AgentText source, StandInValues values) {
        StandInText whole = new StandInText(source, "file-%03d.%s".formatted(number, ending(source)), source.text());
        return whole.without(member -> whole.isOpen(agent, member)).replacing(values::of);
    }

    /**
     * Makes a copy for an agent that runs with it.
     *
     * @param isKept gets each value, and each block. Any other block stays only for what is kept in it
     * @param values gets each text that is kept
     */
    public static StandInText forNode(
            AgentText source, Predicate<AgentSetting> isKept, Function<AgentSetting, Optional<String>> values) {
        StandInText whole = new StandInText(source, "file." + ending(source), source.text());
        Map<List<?>, Boolean> verdicts = new HashMap<>();
        for (AgentSetting setting : ConfigurationReader.read(source.file(), source.text())) {
            boolean isKnown = source.line(setting.line()).conditions().isEmpty() && !MissingValue.isIn(setting.key());
            verdicts.merge(
                    List.of(setting.key(), setting.line()), isKnown && isKept.test(setting), Boolean::logicalAnd);
        }
        List<Piece> kept = whole.members().stream()
                .filter(member -> verdicts.getOrDefault(
                        List.of(member.setting().key(), member.setting().line()), false))
                .toList();
        return whole.without(member -> kept.stream()
                        .noneMatch(inner -> member.start() <= inner.start() && inner.end() <= member.end()))
                .replacing(values);
    }

    /** Returns a copy with other values, and without the words of its comments. */
    private StandInText replacing(Function<AgentSetting, Optional<String>> values) {
        StringBuilder replaced = new StringBuilder(HclLexer.tokens(text, dialect())
                .map(token -> token.isComment() ? token.text().replaceAll("[^\\n#/*]", "x") : token.text())
                .collect(Collectors.joining()));
        List<Piece> lastFirst = new ArrayList<>(ConfigurationReader.pieces(source.file(), replaced.toString()));
        lastFirst.sort(Comparator.comparingInt(piece -> -piece.start()));
        for (Piece piece : lastFirst) {
            Optional.of(piece.setting())
                    .filter(any -> piece.isValue())
                    .flatMap(values)
                    .ifPresent(value -> replaced.replace(
                            piece.start(),
                            piece.end(),
                            ConfigurationWriter.quoted(value)
                                    + replaced.substring(piece.start(), piece.end())
                                            .replaceAll("[^\\n]", "")));
        }
        return new StandInText(source, name, replaced.toString());
    }

    /** Returns the extension of its name, without the dot. */
    public String ending() {
        return ending(source);
    }

    private static String ending(AgentText source) {
        boolean isJson = source.path().matches("(?s).*\\.json(\\.\\w+)?")
                || (!source.path().contains(".hcl") && source.text().strip().startsWith("{"));
        return isJson ? "json" : "hcl";
    }

    private HclLexer.Dialect dialect() {
        return ConfigurationReader.dialectOf(text);
    }

    /** A block of the site is left out as a whole, since its parts need each other. A path gets a stand-in. */
    private boolean isOpen(Agent agent, Piece member) {
        Optional<Row> row = SettingTable.find(agent, member.setting());
        String written = text.substring(member.start(), member.end());
        int first = member.setting().line();
        int lines = (int) written.lines().count();
        boolean isWhole = row.filter(one -> one.treatment() == SettingTable.Treatment.REPLACED)
                        .isPresent()
                || !written.contains("{");
        if (MissingValue.isIn(member.setting().key())
                || !source.line(first).conditions().isEmpty()) {
            return true;
        }
        boolean isUnsure = source.lines().stream()
                .skip(first - 1)
                .limit(lines)
                .anyMatch(line -> !line.conditions().isEmpty());
        boolean isPath = row.filter(one -> one.detail().equals("paths")).isPresent()
                && member.setting().key().matches(".*(path|dir|file)");
        return isWhole && (isUnsure || (MissingValue.isIn(written) && !isPath));
    }

    /** Each key with its value or block, the inner ones first. */
    List<Piece> members() {
        return ConfigurationReader.pieces(source.file(), text).stream()
                .filter(piece -> !piece.isValue())
                .toList();
    }

    /** Returns a copy with spaces in place of some members and their commas. */
    StandInText without(Predicate<Piece> isLeftOut) {
        StringBuilder rest = new StringBuilder(text);
        for (Piece member : members().stream().filter(isLeftOut).toList()) {
            int start = member.start();
            int end = member.end();
            String after = rest.substring(end);
            String before = rest.substring(0, start).stripTrailing();
            if (after.stripLeading().startsWith(",")) {
                end += after.indexOf(',') + 1;
            } else if (before.endsWith(",") && dialect() == HclLexer.Dialect.JSON) {
                start = before.length() - 1;
            }
            for (int i = start; i < end; i++) {
                rest.setCharAt(i, rest.charAt(i) == '\n' ? '\n' : ' ');
            }
        }
        return new StandInText(source, name, rest.toString());
    }

    /** Returns the place in the user's file that a line of this text comes from. */
    String place(int line) {
        return source.file() + ":" + source.line(Math.max(1, line)).number();
    }
}
