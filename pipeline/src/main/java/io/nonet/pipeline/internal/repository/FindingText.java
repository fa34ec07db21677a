package io.nonet.pipeline.internal.repository;

import io.nonet.observe.internal.FindingType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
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

    /** How a dry run begins the errors of Nomad's validation, each of which has a line. */
    private static final String INVALID = "Nomad calls the job invalid: ";

    /** The variables without a value, and the remedy for all. */
    private static final Pattern UNSET = Pattern.compile("(Unset variable \".*\")(\\. .*)");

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

    /** The {@link #errors(String)}, unless an entry accepts their list as one finding: by its heading, or by words of several. */
    public static List<String> errors(String whole, List<Accepted> accepted) {
        List<String> errors = errors(whole);
        boolean isOne = accepted.stream().anyMatch(entry -> {
            Predicate<String> isCovered = text -> entry.covers(FindingType.CANNOT_RUN.id(), "", text);
            return isCovered.test(whole)
                    && (entry.text().startsWith(INVALID) || errors.stream().noneMatch(isCovered));
        });
        return isOne ? List.of(whole) : errors;
    }

    /** One text for each reason in a list, or for each error of Nomad's parser. Other lines stay with the error before them, or with the first. */
    public static List<String> errors(String whole) {
        if (whole.contains(" cannot run:" + ITEM)) {
            return Stream.of(whole.split(ITEM, -1)).skip(1).toList();
        }
        if (whole.startsWith(INVALID)) {
            return whole.substring(INVALID.length())
                    .lines()
                    .map(INVALID::concat)
                    .toList();
        }
        Matcher unset = UNSET.matcher(whole);
        if (unset.matches()) {
            return Stream.of(unset.group(1).split(", ", -1))
                    .map(one -> one + unset.group(2))
                    .toList();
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
                        : line.replace(INVALID, "")
                                .replaceFirst("^.*?\\bline \\d+: ", "")
                                .replaceFirst("(?<=.{20})(\\. |; |, but |, which ).*", ""))
                .replaceFirst(LONGEST_PART, "$1");
    }
}
