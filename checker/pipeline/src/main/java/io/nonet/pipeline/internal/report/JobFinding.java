package io.nonet.pipeline.internal.report;

import io.nonet.observe.Advice;
import io.nonet.observe.Diagnosis.Problem;
import io.nonet.reports.model.internal.ProblemWords;
import io.nonet.reports.model.internal.Words;
import java.util.List;
import java.util.Optional;

/**
 * A problem that {@code nonet try} has found with one job of a repository. It fails the job, unless {@code nonet.yaml} accepts it.
 *
 * @param id stable, such as {@code outage}; {@code docs/generated/findings.md} lists them
 * @param step a disturbance, {@link JobFinding#START} or {@link JobFinding#DRY_RUN}
 * @param excerpt the words by which an entry of {@code accept} tells it from others with its id; may be empty
 * @param places at least one, the likeliest first
 * @param advice that of its disturbance
 * @param problem the one that it shows; empty if it is accepted, is only a doubt, or was found without a trial
 * @param acceptedBecause the user's reason; empty if it is not accepted
 */
public record JobFinding(
        String id,
        Kind kind,
        String step,
        String text,
        String excerpt,
        List<Place> places,
        List<Advice> advice,
        Optional<Problem> problem,
        Optional<String> acceptedBecause) {
    public static final String START = "start";

    public static final String DRY_RUN = "dry-run";

    /** The step of the gaps that hold however the disturbances have ended. */
    public static final String GAPS = "gaps";

    public JobFinding {
        places = List.copyOf(places);
        advice = List.copyOf(advice);
    }

    public enum Kind {
        /** The job is to blame. */
        FAILURE,
        /** The run has not shown what was asked. */
        DOUBT,
        /** It does not count against the job. */
        WARNING
    }

    /**
     * A line of a file.
     *
     * @param file its path from the root of the repository, with slashes
     * @param line counted from 1
     */
    public record Place(String file, int line) {
        @Override
        public String toString() {
            return file + ":" + line;
        }
    }

    public Place place() {
        return places.get(0);
    }

    /** Whether it keeps the job from passing. */
    public boolean isOpen() {
        return kind != Kind.WARNING && acceptedBecause.isEmpty();
    }

    public boolean isOfDisturbance() {
        return isDisturbance(step);
    }

    /** Returns a text such as {@code outage in lost-client}. */
    public String title() {
        return id + (isOfDisturbance() && kind != Kind.WARNING ? " in " + step : "");
    }

    /** What is wrong, in one line. */
    public String headline() {
        return problem.map(ProblemWords::title).orElseGet(this::firstLine);
    }

    private String firstLine() {
        return text.lines().findFirst().orElse("");
    }

    /** Returns its problem, or else its text and what to change. */
    public String description() {
        if (problem.isPresent()) {
            String told = ProblemWords.text(
                    problem.get(), file -> file.equals(problem.get().file()) ? place().file() : Words.fileName(file));
            // A problem tells only its worst evidence.
            return !isOfDisturbance() || told.contains(firstLine())
                    ? told
                    : told + "\n" + ("In " + step + ": " + text).indent(2).stripTrailing();
        }
        return textAndChanges();
    }

    private String textAndChanges() {
        StringBuilder all = new StringBuilder(text);
        advice.forEach(change -> all.append("\nChange " + ProblemWords.setting(change) + ": " + change.why() + "\n"
                + change.lines().indent(2).stripTrailing()));
        return all.toString();
    }

    public static boolean isDisturbance(String step) {
        return !List.of(START, DRY_RUN, GAPS).contains(step);
    }
}
