package io.nonet.jobs.internal.render;

import io.nonet.topology.settings.internal.HclLexer;
import io.nonet.topology.settings.internal.HclLexer.Dialect;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One line of a template that renders a job file, with the block of the job that it is in. The template need not be valid HCL.
 *
 * @param block the type of the last block that was opened before it, such as {@code check}
 * @param isText whether it has no code, as in a comment or a heredoc
 */
public record TemplateLine(String text, String block, boolean isText) {
    private static final Pattern BLOCK = Pattern.compile("(\\w++).*\\{");

    public static List<TemplateLine> of(String template) {
        List<TemplateLine> lines = new ArrayList<>();
        String block = "";
        String code = HclLexer.blank(template, Dialect.HCL2, token -> token.isComment() || token.isInHeredoc());
        Iterator<String> linesOfCode = code.lines().iterator();
        for (String text : template.lines().toList()) {
            String bare = linesOfCode.next().strip();
            lines.add(new TemplateLine(text, block, bare.isEmpty()));
            Matcher opening = BLOCK.matcher(bare);
            if (opening.matches()) {
                block = opening.group(1);
            }
        }
        return lines;
    }

    /** The lines of a template, of which those are empty that only the task or consul-template reads, and comments. */
    public static List<String> hcl(String template) {
        return of(template).stream()
                .map(line -> line.isText || line.text.matches("\\s*+data\\s*+=\\s*+\".*") ? "" : line.text)
                .toList();
    }
}
