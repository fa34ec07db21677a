package io.nonet.pipeline.internal.repository;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Takes the texts of findings apart, so that accepting one error does not accept the next. */
public final class FindingText {
    /** How Nomad's parser begins an error, such as {@code web.nomad:4,3-9: }. */
    private static final Pattern PLACE = Pattern.compile(":\\d+,\\d[\\d,-]*: ");

    private static final String LONGEST_PART = "^(.{160}\\S*) .*";

    /** How a list of the reasons why a job cannot run begins each. */
    private static final String ITEM = "\n  - ";

    private static final Pattern SUBJECT = Pattern.compile("(?i)\\b(?:service|group|task) [\\w.-]*\\w");

    private FindingText() {}

    /** What a failure in a disturbance is about, such as {@code service web}; empty if its first line does not say. */
    public static String subjectOf(String text) {
        return SUBJECT.matcher(text.lines().findFirst().orElse(""))
                .results()
                .map(MatchResult::group)
                .findFirst()
                .orElse("");
    }

    /** One text for each reason in a list, or for each error of Nomad's parser. Other lines stay with the error before them, or with the first. */
    public static List<String> errors(String whole) {
        if (whole.contains(" cannot run:" + ITEM)) {
            return Stream.of(whole.split(ITEM, -1)).skip(1).toList();
        }
        List<String> errors = new ArrayList<>();
        List<String> lines = new ArrayList<>();
        for (String line : whole.split("\n", -1)) {
            if (PLACE.matcher(line).find() && lines.stream().anyMatch(PLACE.asPredicate())) {
                errors.add(String.join("\n", lines));
                lines.clear();
            }
            lines.add(line);
        }
        errors.add(String.join("\n", lines));
        return errors;
    }

    /** The words that tell a finding from others, and stay the same on another computer and when other lines of its file change. */
    public static String partOf(String text) {
        Matcher place = PLACE.matcher(text);
        boolean isOfParser = place.find();
        String line = Accepted.inOneLine(
                text.substring(isOfParser ? place.end() : 0).lines().findFirst().orElse(""));
        return (isOfParser
                        ? line.replaceFirst("(\\. |\\.?, and \\d+ other).*", "")
                        : line.replaceFirst("^.*?\\bline \\d+: ", "")
                                .replaceFirst("(?<=.{20})(\\. |; |, but |, which ).*", ""))
                .replaceFirst(LONGEST_PART, "$1");
    }
}
