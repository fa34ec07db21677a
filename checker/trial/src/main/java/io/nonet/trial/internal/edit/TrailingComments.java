package io.nonet.trial.internal.edit;

import io.nonet.jobs.internal.edit.Statement;
import io.nonet.topology.settings.internal.HclLexer;
import java.util.ArrayList;
import java.util.List;

/** Keeps the comments at the ends of lines where {@code nomad fmt} wants them: those of successive lines begin in one column. */
final class TrailingComments {
    private TrailingComments() {}

    /**
     * A comment after code.
     *
     * @param from the end of the code
     * @param to the beginning of the comment
     * @param wanted the number of spaces that belong between them
     */
    private record Gap(int from, int to, int wanted) {}

    /**
     * The changed text, in which each comment is aligned that was so before.
     *
     * @param after has the same comments
     */
    static String realign(String before, String after) {
        List<Gap> old = gaps(before);
        List<Gap> now = gaps(after);
        StringBuilder text = new StringBuilder(after);
        for (int i = now.size() - 1; i >= 0 && old.size() == now.size(); i--) {
            Gap was = old.get(i);
            Gap gap = now.get(i);
            if (before.substring(was.from(), was.to()).equals(" ".repeat(was.wanted()))) {
                text.replace(gap.from(), gap.to(), " ".repeat(gap.wanted()));
            }
        }
        return text.toString();
    }

    private static List<Gap> gaps(String text) {
        List<Gap> gaps = new ArrayList<>();
        // The code of the successive lines that have a comment.
        List<Statement.Range> chain = new ArrayList<>();
        for (int start = 0; start <= text.length(); ) {
            int comment = codeEnd(text, start);
            int feed = HclLexer.find(text, comment, "\n");
            if (feed > comment && !text.substring(start, comment).isBlank()) {
                chain.add(new Statement.Range(start, comment));
            } else {
                close(text, chain, gaps);
            }
            start = feed + 1;
        }
        close(text, chain, gaps);
        return gaps;
    }

    private static void close(String text, List<Statement.Range> chain, List<Gap> gaps) {
        List<String> lines = chain.stream()
                .map(line -> text.substring(line.from(), line.to()).stripTrailing())
                .toList();
        int widest = lines.stream().mapToInt(TrailingComments::columns).max().orElse(0);
        for (int i = 0; i < lines.size(); i++) {
            String code = lines.get(i);
            gaps.add(new Gap(chain.get(i).from() + code.length(), chain.get(i).to(), widest - columns(code) + 1));
        }
        chain.clear();
    }

    private static int columns(String code) {
        return code.codePointCount(0, code.length());
    }

    /** Where a line ends, or the comment that ends it begins. A heredoc belongs to the line in which it begins. */
    private static int codeEnd(String text, int start) {
        return HclLexer.find(
                text,
                start,
                token -> token.isBlank() && !token.isInHeredoc() && token.text().matches("(?s)\n|(#|//).*"));
    }
}
