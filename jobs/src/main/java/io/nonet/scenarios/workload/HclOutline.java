package io.nonet.scenarios.workload;

import static java.util.Objects.requireNonNullElse;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the blocks and attributes of a file in HCL, without their values. It reads any text; of a wrong one it finds what it can. */
final class HclOutline {
    private static final Pattern NAME = Pattern.compile("[\\p{L}_][\\p{L}\\p{N}_-]*");
    private static final Pattern HEREDOC = Pattern.compile("<<-?([\\w-]+)\\r?\\n");
    private static final Pattern LABEL = Pattern.compile("[ \\t]*\"?([\\w-]+)");

    private final String text;
    private final List<Entry> entries = new ArrayList<>();
    private final Deque<String> blocks = new ArrayDeque<>();
    private int at;
    private int line = 1;

    /**
     * A block or an attribute.
     *
     * @param name after that of the block it stands in, such as {@code group.count}
     */
    record Entry(String name, int line) {}

    private HclOutline(String text) {
        this.text = text;
    }

    /** The entries of a text, in their order. A block that {@code dynamic} makes counts like one that is written out. */
    static List<Entry> of(String text) {
        HclOutline outline = new HclOutline(text);
        while (outline.at < text.length()) {
            outline.next();
        }
        return List.copyOf(outline.entries);
    }

    /** The position of the next of these characters that is outside brackets, texts and comments; the text's length if there is none. */
    static int find(String text, int from, String characters) {
        HclOutline outline = new HclOutline(text);
        outline.at = from;
        outline.skipUntil(characters);
        return outline.at;
    }

    private void next() {
        Matcher name = here(NAME);
        if (name.lookingAt()) {
            moveTo(name.end());
            statement(name.group());
        } else if (!skipComment()) {
            if (startsWith("}")) {
                blocks.poll();
            }
            moveTo(at + 1);
        }
    }

    private void statement(String word) {
        Matcher label = here(LABEL);
        String name = word.equals("dynamic") && label.lookingAt() ? label.group(1) : word;
        String parent = requireNonNullElse(blocks.peek(), "");
        boolean isContent = word.equals("content");
        if (!isContent) {
            entries.add(new Entry(parent + "." + name, line));
        }
        skipUntil("={\n");
        if (startsWith("{")) {
            blocks.push(isContent ? parent : name);
            moveTo(at + 1);
        } else {
            skipUntil("}\n");
        }
    }

    /** Goes to the next of these characters that is outside brackets, texts and comments. */
    private void skipUntil(String ends) {
        // The open brackets and quotation marks. A text can contain expressions, and these texts again.
        Deque<Character> open = new ArrayDeque<>();
        while (at < text.length() && (!open.isEmpty() || ends.indexOf(text.charAt(at)) < 0)) {
            if (!open.isEmpty() && open.element() == '"') {
                skipInText(open);
            } else if (!skipComment() && !skipHeredoc()) {
                char next = text.charAt(at);
                if ("([{\"".indexOf(next) >= 0) {
                    open.push(next);
                } else if (")]}".indexOf(next) >= 0) {
                    open.poll();
                }
                moveTo(at + 1);
            }
        }
    }

    private void skipInText(Deque<Character> open) {
        if (startsWith("$${") || startsWith("%%{")) {
            moveTo(at + 3);
        } else if (startsWith("${") || startsWith("%{")) {
            open.push('{');
            moveTo(at + 2);
        } else {
            if (startsWith("\"")) {
                open.pop();
            }
            moveTo(at + (startsWith("\\") ? 2 : 1));
        }
    }

    /** Leaves the end of a line for the statement that it ends. */
    private boolean skipComment() {
        if (startsWith("/*")) {
            int end = text.indexOf("*/", at + 2);
            moveTo(end < 0 ? text.length() : end + 2);
            return true;
        }
        if (startsWith("#") || startsWith("//")) {
            int end = text.indexOf('\n', at);
            moveTo(end < 0 ? text.length() : end);
            return true;
        }
        return false;
    }

    private boolean skipHeredoc() {
        Matcher start = here(HEREDOC);
        if (!start.lookingAt()) {
            return false;
        }
        Matcher end = Pattern.compile("(?m)^[ \\t]*" + Pattern.quote(start.group(1)) + "[ \\t]*$")
                .matcher(text);
        moveTo(end.find(start.end()) ? end.end() : text.length());
        return true;
    }

    private Matcher here(Pattern pattern) {
        return pattern.matcher(text).region(at, text.length());
    }

    private boolean startsWith(String characters) {
        return text.startsWith(characters, at);
    }

    private void moveTo(int position) {
        for (; at < Math.min(position, text.length()); at++) {
            if (text.charAt(at) == '\n') {
                line++;
            }
        }
    }
}
