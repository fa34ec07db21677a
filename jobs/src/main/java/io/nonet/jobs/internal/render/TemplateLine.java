package io.nonet.jobs.internal.render;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A line of a template, with its place in the job. The template need not be valid HCL.
 *
 * @param block the type of the last block that was opened before it, such as {@code check}
 * @param isText whether it is a comment or in a heredoc
 */
public record TemplateLine(String text, String block, boolean isText) {
    private static final Pattern HEREDOC = Pattern.compile("<<-?([\\w-]++)\\s*+$");
    private static final Pattern BLOCK = Pattern.compile("(\\w++).*\\{");

    public static List<TemplateLine> of(String template) {
        List<TemplateLine> lines = new ArrayList<>();
        String block = "";
        String endOfHeredoc = "";
        for (String text : template.lines().toList()) {
            String bare = text.strip();
            boolean isText = !endOfHeredoc.isEmpty() || bare.startsWith("#") || bare.startsWith("//");
            lines.add(new TemplateLine(text, block, isText));
            Matcher heredoc = HEREDOC.matcher(bare);
            Matcher opening = BLOCK.matcher(bare);
            if (isText) {
                endOfHeredoc = bare.equals(endOfHeredoc) ? "" : endOfHeredoc;
            } else if (heredoc.find()) {
                endOfHeredoc = heredoc.group(1);
            } else if (opening.matches()) {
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
