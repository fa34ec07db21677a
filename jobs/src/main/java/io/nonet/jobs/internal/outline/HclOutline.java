package io.nonet.jobs.internal.outline;

import io.nonet.topology.internal.HclLexer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the blocks and attributes of a file in HCL, without their values. It reads any text; of a wrong one it finds what it can. */
public final class HclOutline {
    private static final Pattern NAME = Pattern.compile("[\\p{L}_][\\p{L}\\p{N}_-]*");
    private static final Pattern LABEL = Pattern.compile("[ \\t]*\"?([\\w-]+)");

    /** The first label of a block, or the value of an attribute, if that is a plain text. */
    private static final Pattern LITERAL = Pattern.compile(
            "[ \\t]*+(?:\"([^\"\\\\$%\\n]*+)\"|([\\w-]++))|[ \\t]*+=[ \\t]*+\"([^\"\\\\$%\\n]*+)\"[ \\t]*+[\\r\\n}]");

    private final String text;
    private final String code;
    private final List<Entry> entries = new ArrayList<>();
    private final Deque<Part> blocks = new ArrayDeque<>(List.of(new Part("", "", 0, false)));
    private int at;
    private int line = 1;

    /**
     * A block or an attribute.
     *
     * @param name after that of the block it stands in, such as {@code group.count}
     */
    public record Entry(String name, int line) {}

    private HclOutline(String text) {
        this.text = text;
        this.code = HclLexer.withoutComments(text);
    }

    /** The entries of a text, in their order. A block that {@code dynamic} makes counts like one that is written out. */
    public static List<Entry> of(String text) {
        return List.copyOf(read(text).entries);
    }

    /** The names of the variables that a job file declares. */
    public static List<String> variables(String text) {
        Part file = tree(text);
        return Stream.concat(
                        file.named("variable").stream().map(Part::literal),
                        file.named("variables").stream()
                                .flatMap(block -> block.parts().stream())
                                .map(Part::name))
                .filter(NAME.asMatchPredicate())
                .toList();
    }

    /** The whole text, as a block without a name. */
    static Part tree(String text) {
        return read(text).blocks.getLast();
    }

    private static HclOutline read(String text) {
        HclOutline outline = new HclOutline(text);
        while (outline.at < text.length()) {
            outline.next();
        }
        return outline;
    }

    private void next() {
        Matcher name = here(NAME);
        if (name.lookingAt()) {
            moveTo(name.end());
            statement(name.group());
        } else if (startsWith("\"")) {
            skipUntil("}\n");
        } else {
            if (startsWith("}") && blocks.size() > 1) {
                blocks.pop();
            }
            moveTo(at + 1);
        }
    }

    private void statement(String word) {
        Matcher label = here(LABEL);
        String name = word.equals("dynamic") && label.lookingAt() ? label.group(1) : word;
        Part parent = blocks.element();
        int first = line;
        String literal = word.equals("dynamic") ? "" : literal();
        skipUntil("={\n");
        boolean isBlock = startsWith("{");
        Part part =
                word.equals("content") ? parent : new Part(name, literal, first, word.equals("dynamic") || !isBlock);
        if (!word.equals("content")) {
            entries.add(new Entry(parent.name() + "." + name, first));
            parent.parts().add(part);
        }
        if (isBlock) {
            blocks.push(part);
            moveTo(at + 1);
        } else {
            skipUntil("}\n");
        }
    }

    private String literal() {
        Matcher found = here(LITERAL);
        return found.lookingAt()
                ? Stream.of(found.group(1), found.group(2), found.group(3))
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElseThrow()
                : "";
    }

    /** Goes to the next of these characters that is outside brackets, texts and comments. */
    private void skipUntil(String ends) {
        moveTo(HclLexer.find(code, at, ends));
    }

    private Matcher here(Pattern pattern) {
        return pattern.matcher(code).region(at, code.length());
    }

    private boolean startsWith(String characters) {
        return code.startsWith(characters, at);
    }

    private void moveTo(int position) {
        for (; at < Math.min(position, text.length()); at++) {
            if (text.charAt(at) == '\n') {
                line++;
            }
        }
    }
}
