package io.nonet.agentfiles.internal.template;

import io.nonet.topology.profiles.internal.AgentText.Line;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/** Collects the text that a template prints while it is rendered, and for each line where it comes from. Not thread-safe. */
final class Output {
    /** The template's lines, by their positions. */
    private final TreeMap<Integer, Line> sources = new TreeMap<>();

    private final List<Line> lines = new ArrayList<>();
    private final StringBuilder line = new StringBuilder();
    private final Set<String> conditions = new HashSet<>();
    private int number = 1;
    private boolean hasContent;
    private boolean isInString;
    private char lastSign;

    Output(List<Line> template) {
        sources.put(0, new Line("", 1, Set.of()));
        int at = 0;
        for (Line source : template) {
            sources.put(at, source);
            at += source.text().length() + 1;
        }
    }

    void text(Tag tag, Set<String> unknown) {
        int at = tag.start();
        for (String piece : tag.code().split("(?<=\n)", -1)) {
            add(piece, at, unknown);
            at += piece.length();
        }
    }

    /** All its lines come from that of the tag. */
    void value(String text, Tag tag, Set<String> unknown) {
        for (String piece : text.split("(?<=\n)", -1)) {
            add(piece, tag.start(), unknown);
        }
    }

    /** The line of the user's file that has a tag. */
    int lineOf(Tag tag) {
        return sources.floorEntry(tag.start()).getValue().number();
    }

    private void add(String piece, int at, Set<String> unknown) {
        Line source = sources.floorEntry(at).getValue();
        number = hasContent ? number : source.number();
        if (!piece.replace(',', ' ').isBlank()) {
            hasContent = true;
            conditions.addAll(source.conditions());
            conditions.addAll(unknown);
        }
        for (char next : piece.replace("\n", "").toCharArray()) {
            isInString ^= next == '"' && lastSign != '\\';
            lastSign = Character.isWhitespace(next) ? lastSign : next;
            line.append(next);
        }
        if (piece.endsWith("\n")) {
            endLine();
        }
    }

    private void endLine() {
        lines.add(new Line(line.toString(), number, conditions));
        line.setLength(0);
        conditions.clear();
        hasContent = false;
        isInString = false;
    }

    boolean isInString() {
        return isInString;
    }

    /** Whether a key or the beginning of a list comes before, in this line. */
    boolean awaitsValue() {
        return hasContent && "=:[".indexOf(lastSign) >= 0;
    }

    List<Line> lines() {
        endLine();
        return lines;
    }
}
