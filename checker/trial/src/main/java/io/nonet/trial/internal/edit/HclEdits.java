package io.nonet.trial.internal.edit;

import io.nonet.jobs.internal.edit.NotEditableException;
import io.nonet.jobs.internal.edit.Statement;
import io.nonet.jobs.internal.edit.Statement.Range;
import io.nonet.topology.settings.internal.HclLexer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes single changes to the text of an HCL file, such as setting an attribute or adding a block. Each returns the whole new text.
 *
 * <p>New lines are written as {@code nomad fmt} writes them ({@code hclwrite/format.go} of HCL 2), and where it would not move their
 * neighbours. They get the line ends and the indentation of those.
 */
final class HclEdits {
    private static final String INDENT = "  ";

    private HclEdits() {}

    static String setValue(Statement attribute, Statement wanted) {
        String text = attribute.text;
        String value = value(wanted);
        // On one line the list would be aligned with its neighbours.
        if (attribute.value().contains("\n") && wanted.entries().isPresent()) {
            String indent = indentAt(text, attribute.start);
            String lineEnd = lineEndAt(text, attribute.start);
            value = entries(wanted).stream()
                    .map(entry -> indent + step(attribute) + entry + "," + lineEnd)
                    .collect(Collectors.joining("", "[" + lineEnd, indent + "]"));
        }
        return replace(text, attribute.valueStart(), attribute.end(), value);
    }

    /** Adds entries to the end of a list in brackets. */
    static String append(Statement list, List<String> more) {
        String text = list.text;
        List<Range> entries = list.entries().orElseThrow();
        int last = entries.isEmpty() ? list.valueStart() + 1 : entries.getLast().to();
        int after = HclLexer.find(text, last, ",]");
        boolean hasComma = text.charAt(after) == ',';
        int feed = HclLexer.find(text, hasComma ? after + 1 : last, "]\n");
        boolean endsWithHeredoc =
                !entries.isEmpty() && list.text(entries.getLast()).startsWith("<<");
        if (endsWithHeredoc && !hasComma) {
            throw new NotEditableException(
                    "The list " + list.name + " in line " + list.line() + " ends with a heredoc.");
        }
        if (text.charAt(feed) == ']') {
            int at = hasComma ? after + 1 : last;
            return replace(text, at, at, (hasComma ? " " : entries.isEmpty() ? "" : ", ") + String.join(", ", more));
        }
        String indent = entries.stream()
                .filter(entry -> text.lastIndexOf('\n', entry.from()) > list.sign)
                .map(entry -> indentAt(text, entry.from()))
                .findFirst()
                .orElse(indentAt(text, list.start) + step(list));
        String longer = insertAfter(
                text, feed, more.stream().map(entry -> indent + entry + ",").toList());
        return hasComma || entries.isEmpty() ? longer : replace(longer, last, last, ",");
    }

    /** Adds attributes after those with which a block begins. */
    static String addAttributes(Statement block, List<Statement> wanted) {
        if (isOnOneLine(block)) {
            return unfold(block, wanted);
        }
        List<Statement> leading =
                block.body.stream().takeWhile(one -> !one.isBlock()).toList();
        List<Statement> above = alignedWithLast(leading);
        int width = width(above);
        List<String> lines = new ArrayList<>();
        // A longer name would move the equals signs above it. A comment before a name there counts as part of it.
        if (width > 0 && (width(wanted) > width || !above.stream().allMatch(HclEdits::beginsItsLine))) {
            lines.add("");
            width = 0;
        }
        for (Statement one : wanted) {
            lines.add(indentIn(block) + assignment(one, Math.max(width, width(wanted))));
        }
        return insert(block, leading, lines, leading.isEmpty());
    }

    /** Adds a block before the first group or task, or else at the end. */
    static String addBlock(Statement block, Statement wanted) {
        if (isOnOneLine(block)) {
            return unfold(block, List.of());
        }
        List<Statement> before = block.body.stream()
                .takeWhile(one -> !one.isBlock() || !Set.of("group", "task").contains(one.kind()))
                .toList();
        List<String> lines = new ArrayList<>(before.isEmpty() ? List.of() : List.of(""));
        lines.addAll(lines(wanted, indentIn(block), stepIn(block)));
        return insert(block, before, lines, true);
    }

    /** The entries of a list, as they are written. */
    static List<String> entries(Statement list) {
        return list.entries().orElse(List.of()).stream().map(list::text).toList();
    }

    /** The value of an attribute, with a list on one line. */
    static String value(Statement attribute) {
        return attribute.entries().isPresent() ? "[" + String.join(", ", entries(attribute)) + "]" : attribute.value();
    }

    /** @param isSetOff whether an empty line belongs between these lines and what follows them */
    private static String insert(Statement block, List<Statement> before, List<String> lines, boolean isSetOff) {
        String text = block.text;
        int feed = HclLexer.find(
                text, before.isEmpty() ? block.sign + 1 : before.getLast().end(), "\n");
        if (feed >= block.end()) {
            throw new NotEditableException("The block in line " + block.line() + " does not end on a line of its own.");
        }
        String next =
                text.substring(feed + 1, block.end() - 1).lines().findFirst().orElse("");
        return insertAfter(
                text,
                feed,
                isSetOff && !next.isBlank()
                        ? Stream.concat(lines.stream(), Stream.of("")).toList()
                        : lines);
    }

    private static String insertAfter(String text, int feed, List<String> lines) {
        String lineEnd = lineEndAt(text, feed);
        return replace(text, feed + 1, feed + 1, String.join(lineEnd, lines) + lineEnd);
    }

    private static boolean beginsItsLine(Statement statement) {
        String text = statement.text;
        return text.substring(text.lastIndexOf('\n', statement.start) + 1, statement.start)
                .isBlank();
    }

    private static boolean isOnOneLine(Statement block) {
        return HclLexer.find(block.text, block.sign + 1, "\n") >= block.end();
    }

    /** A block on one line may have only one attribute. So it gets several lines, and at once the new attributes that align with its own. */
    private static String unfold(Statement block, List<Statement> wanted) {
        String text = block.text;
        String inner = text.substring(block.sign + 1, block.end() - 1).strip();
        String indent = indentIn(block);
        List<String> lines = new ArrayList<>();
        Optional<Statement> only = block.body.stream()
                .filter(one -> !one.isBlock() && inner.equals(text.substring(one.start, one.end())))
                .filter(one -> !inner.contains("\n") && !inner.contains("/*"))
                .findFirst();
        if (only.isPresent()) {
            int width = Math.max(only.get().name.length(), width(wanted));
            lines.add(indent + assignment(only.get().name, width, only.get().value()));
            wanted.forEach(one -> lines.add(indent + assignment(one, width)));
        } else if (!inner.isEmpty()) {
            lines.add(
                    indent + (inner.contains("<<") ? inner : inner.replaceAll("\n(?=[^\r\n])", "\n" + stepIn(block))));
        }
        lines.add(indentAt(text, block.start));
        String lineEnd = lineEndAt(text, block.sign);
        return replace(text, block.sign + 1, block.end() - 1, lineEnd + String.join(lineEnd, lines));
    }

    /** The last of these attributes, and those whose equals signs are aligned with its own. A value in brackets over several lines is not. */
    private static List<Statement> alignedWithLast(List<Statement> attributes) {
        List<Statement> aligned = new ArrayList<>();
        for (Statement one : attributes) {
            if (!aligned.isEmpty()) {
                int feed = HclLexer.find(one.text, aligned.getLast().end(), "\n");
                if (feed < one.text.lastIndexOf('\n', one.start)) {
                    aligned.clear();
                }
            }
            aligned.add(one);
            if (one.value().contains("\n") && !one.value().startsWith("<<")) {
                aligned.clear();
            }
        }
        return aligned;
    }

    private static List<String> lines(Statement block, String indent, String step) {
        List<Statement> attributes =
                block.body.stream().filter(one -> !one.isBlock()).toList();
        List<String> lines = new ArrayList<>();
        lines.add(indent + block.name + (block.label().isEmpty() ? "" : " \"" + block.label() + '"') + " {");
        attributes.forEach(one -> lines.add(indent + step + assignment(one, width(attributes))));
        block.body.stream().filter(Statement::isBlock).forEach(inner -> {
            lines.addAll(lines.size() > 1 ? List.of("") : List.of());
            lines.addAll(lines(inner, indent + step, step));
        });
        lines.add(indent + "}");
        return lines;
    }

    private static String assignment(Statement attribute, int width) {
        return assignment(attribute.name, width, value(attribute));
    }

    private static String assignment(String name, int width, String value) {
        return name + " ".repeat(width - name.length()) + " = " + value;
    }

    private static int width(List<Statement> attributes) {
        return attributes.stream().mapToInt(one -> one.name.length()).max().orElse(0);
    }

    /** The indentation of a new line in a block: that of {@code nomad fmt}, unless none of the block's lines has it. */
    private static String indentIn(Statement block) {
        List<String> used = block.body.stream()
                .filter(any -> !isOnOneLine(block))
                .map(one -> indentAt(block.text, one.start))
                .toList();
        String usual = INDENT.repeat((int) block.outwards().count());
        return used.contains(usual)
                ? usual
                : used.isEmpty() ? indentAt(block.text, block.start) + step(block) : used.get(0);
    }

    /** By how much the lines in a block are indented more than the block. */
    private static String stepIn(Statement block) {
        String outer = indentAt(block.text, block.start);
        String inner = indentIn(block);
        boolean isUsual = inner.equals(INDENT.repeat((int) block.outwards().count()));
        return !isUsual && inner.length() > outer.length() && inner.startsWith(outer)
                ? inner.substring(outer.length())
                : INDENT;
    }

    /** Returns by how much the lines are indented in the block around a statement. */
    private static String step(Statement statement) {
        return statement.outwards().skip(1).findFirst().map(HclEdits::stepIn).orElse(INDENT);
    }

    private static String indentAt(String text, int position) {
        String line = text.substring(text.lastIndexOf('\n', position - 1) + 1, position);
        return line.substring(0, line.length() - line.stripLeading().length());
    }

    /** The end of the line that has this position, or else of the line before it. */
    private static String lineEndAt(String text, int position) {
        int feed = text.indexOf('\n', position);
        return text.startsWith("\r\n", (feed < 0 ? text.lastIndexOf('\n') : feed) - 1) ? "\r\n" : "\n";
    }

    private static String replace(String text, int from, int to, String with) {
        return text.substring(0, from) + with + text.substring(to);
    }
}
