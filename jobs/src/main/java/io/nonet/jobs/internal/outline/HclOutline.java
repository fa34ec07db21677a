package io.nonet.jobs.internal.outline;

import io.nonet.topology.settings.internal.HclLexer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the blocks and attributes of a file in HCL, without their values. It reads any text; of a wrong one it finds what it can. */
public final class HclOutline {
    private static final Pattern NAME = Pattern.compile("[\\p{L}_][\\p{L}\\p{N}_-]*");
    /** A name, a quoted name, or the end of a block. */
    private static final Pattern NEXT = Pattern.compile(NAME + "|[\"}]");

    /** The first label of a block, or the value of an attribute, if that is a plain text. */
    private static final Pattern LITERAL = Pattern.compile(
            "[ \\t]*+(\"[^\"\\\\$%\\n]*+\"|[\\w-]++|=[ \\t]*+\"[^\"\\\\$%\\n]*+\"(?=[ \\t]*+[\\r\\n}]))");

    private final String code;
    private final List<Entry> entries = new ArrayList<>();
    private final Deque<Part> blocks = new ArrayDeque<>(List.of(new Part("", "", 0, false)));

    /**
     * A block or an attribute.
     *
     * @param name after that of the block it stands in, such as {@code group.count}
     */
    public record Entry(String name, int line) {}

    private HclOutline(String text) {
        code = HclLexer.withoutComments(text);
        Matcher next = NEXT.matcher(code);
        int line = 1;
        for (int at = 0, counted = 0; next.find(at); ) {
            for (; counted < next.start(); counted++) {
                line += text.charAt(counted) == '\n' ? 1 : 0;
            }
            at = next.end();
            if (next.group().equals("\"")) {
                at = HclLexer.find(code, next.start(), "}\n");
            } else if (!next.group().equals("}")) {
                at = statement(next.group(), at, line);
            } else if (blocks.size() > 1) {
                blocks.pop();
            }
        }
    }

    /** The entries of a text, in their order. A block that {@code dynamic} makes counts like one that is written out. */
    public static List<Entry> of(String text) {
        return List.copyOf(new HclOutline(text).entries);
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
        return new HclOutline(text).blocks.getLast();
    }

    /** Reads what follows the first word of a statement. Returns where its body begins, or its value ends. */
    private int statement(String word, int from, int line) {
        Matcher found = LITERAL.matcher(code).region(from, code.length());
        String literal = found.lookingAt() ? found.group(1).replaceAll("^=\\s*+|\"", "") : "";
        int sign = HclLexer.find(code, from, "={\n");
        boolean isBlock = code.startsWith("{", sign);
        boolean isDynamic = isBlock && word.equals("dynamic");
        Part parent = blocks.element();
        Part part = isDynamic ? new Part(literal, "", line, true) : new Part(word, literal, line, !isBlock);
        if (!word.equals("content")) {
            entries.add(new Entry(parent.name() + "." + part.name(), line));
            parent.parts().add(part);
        }
        if (isBlock) {
            blocks.push(word.equals("content") ? parent : part);
        }
        return isBlock ? sign + 1 : HclLexer.find(code, sign, "}\n");
    }
}
