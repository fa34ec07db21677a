package io.nonet.pipeline.internal.repository;

import io.nonet.jobs.internal.model.Obstacle;
import io.nonet.support.internal.MessageText;
import io.nonet.trial.internal.finding.FindingType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits the error of a job that cannot run into its single reasons, so that accepting one in {@code nonet.yaml} does not accept the next. */
public final class Reasons {
    /** How Nomad's parser begins an error, such as {@code web.nomad:4,3-9: }. */
    private static final Pattern PLACE = Pattern.compile(":\\d+,\\d[\\d,-]*: ");

    private static final String AFTER_PARSER_ERROR = "(\\. |\\.?, and \\d+ other).*";
    private static final String AFTER_FIRST_CLAUSE = "(?<=.{20})(\\. |; |, but |, which ).*";
    private static final String LONGEST_EXCERPT = "^(.{160}\\S*) .*";

    private Reasons() {}

    /** As {@link #of(Obstacle)}, unless an entry accepts their list as one finding: by its heading, or by words of several. */
    public static List<Obstacle> of(Obstacle whole, List<Accepted> accepted) {
        List<Obstacle> reasons = of(whole);
        boolean isOne = accepted.stream().anyMatch(entry -> {
            Predicate<Obstacle> isCovered = reason -> entry.covers(FindingType.CANNOT_RUN.id(), "", reason.text(), "");
            return isCovered.test(whole)
                    && (entry.text().startsWith(Obstacle.INVALID)
                            || reasons.stream().noneMatch(isCovered));
        });
        return isOne ? List.of(whole) : reasons;
    }

    /** Returns its parts, or else each error of Nomad's parser. Other lines stay with the error before them, or with the first. */
    public static List<Obstacle> of(Obstacle whole) {
        if (!whole.parts().isEmpty()) {
            return whole.parts();
        }
        List<Obstacle> errors = new ArrayList<>();
        List<String> lines = new ArrayList<>();
        for (String line : whole.text().split("\n", -1)) {
            if (PLACE.matcher(line).find() && lines.stream().anyMatch(PLACE.asPredicate())) {
                errors.add(Obstacle.of(String.join("\n", lines)));
                lines.clear();
            }
            lines.add(line);
        }
        // What Nonet knows of Nomad's errors follows the last.
        errors.add(errors.isEmpty() ? whole : whole.changing(any -> String.join("\n", lines)));
        return errors;
    }

    /** The words that tell a reason from others, and stay the same on another computer and when other lines of its file change. */
    public static String excerpt(Obstacle reason) {
        Matcher place = PLACE.matcher(reason.statement());
        boolean isOfParser = place.find();
        String rest = reason.statement().substring(isOfParser ? place.end() : 0);
        return MessageText.oneLine(rest.lines().findFirst().orElse(""))
                .replaceFirst(isOfParser ? AFTER_PARSER_ERROR : AFTER_FIRST_CLAUSE, "")
                .replaceFirst(LONGEST_EXCERPT, "$1");
    }
}
