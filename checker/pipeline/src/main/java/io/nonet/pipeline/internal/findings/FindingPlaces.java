package io.nonet.pipeline.internal.findings;

import io.nonet.cli.internal.host.InputFile;
import io.nonet.cli.internal.host.InputFile.WrongFileException;
import io.nonet.observe.Advice;
import io.nonet.observe.Diagnosis.Problem;
import io.nonet.observe.Location;
import io.nonet.pipeline.internal.report.JobFinding;
import io.nonet.pipeline.internal.report.JobFinding.Kind;
import io.nonet.pipeline.internal.report.JobFinding.Place;
import io.nonet.pipeline.internal.repository.Accepted;
import io.nonet.pipeline.internal.repository.Changes;
import io.nonet.trial.internal.edit.AdviceLines;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the lines that a finding is about.
 *
 * <p>Nomad's parser, the cause of a problem and the lines of advice lead to a line exactly, and findings have their blocks. Other messages
 * only name settings and values. A new failure of a job whose file has changed is most likely due to that change, so a changed line comes
 * before all that is only guessed.
 *
 * <p>The first of these is the finding's place, and the next ones are related locations. In a template only the last three are possible,
 * since Nomad counts the lines of the rendered text. A missing file or variable is placed at the job's entry.
 *
 * <ol>
 *   <li>The line of a problem that has a cause or a change, the line that Nomad's parser names, or that of an attribute which the advice
 *       would change. If one of these has changed, it comes first.
 *   <li>A changed line, and among many one that the message is about. Comments and white space do not count.
 *   <li>The line of any other problem, or one whose attribute or value the message names.
 *   <li>The line of the block that the message is about, or that of the job.
 * </ol>
 *
 * @param root of the repository
 * @param folder from which messages name the files
 * @param paths of the job's files
 * @param areTemplates whether messages count the lines of what was rendered from them
 * @param entry the job's line in {@code nonet.yaml}
 */
record FindingPlaces(
        Path root,
        Path folder,
        List<Path> paths,
        boolean areTemplates,
        Optional<Place> entry,
        Optional<Changes> changes) {
    /** An error of Nomad's parser in a file of variables. */
    private static final Pattern OTHER_FILE = Pattern.compile("(?m)(?:^|: )(/[^:\\p{Cc}]+):(\\d{1,9}),\\d");

    private static final int MOST_PLACES = 5;

    /** With more changed lines, a guess by words is better than the first of those. */
    private static final int FEW_CHANGES = 3;

    /** The likeliest first. */
    private enum Evidence {
        NAMED_AND_CHANGED,
        EXACT,
        ONE_OF_FEW_CHANGES,
        GUESSED,
        CHANGED,
        BLOCK,
        JOB
    }

    private record Candidate(Evidence evidence, Place place) {}

    /** Returns the files' paths from the repository's root. */
    List<String> files() {
        return paths.stream().map(this::fromRoot).toList();
    }

    /** Returns only the place in {@code nonet.yaml}, for a job whose files or settings cannot be read. */
    FindingPlaces onlyEntry() {
        return new FindingPlaces(root, folder, List.of(), areTemplates, Optional.of(ofEntry()), changes);
    }

    /** A rehearsal may have only Nonet's own job, which is in no file. */
    private Place ofEntry() {
        return entry.orElseGet(() -> new Place(files().stream().findFirst().orElse("."), 1));
    }

    private String fromRoot(Path path) {
        return root.relativize(path.normalize()).toString();
    }

    /**
     * @param problem the one that it shows
     * @param isNew whether a change may be its cause
     */
    List<Place> of(Draft finding, Optional<Problem> problem, boolean isNew) {
        // Only these quote Nomad, or a task.
        String message = finding.isOfDisturbance() ? "" : finding.text();
        List<Advice> advice = problem.map(Problem::changes).orElse(finding.advice());
        String file = problem.map(Problem::file).orElse(finding.file());
        // That of a release may be in the old version.
        List<Integer> diagnosed = problem.flatMap(Problem::location).stream()
                .filter(at -> !areTemplates && at.file().equals(file))
                .map(Location::line)
                .toList();
        boolean isExplained = !advice.isEmpty()
                || !problem.map(Problem::causes).orElse(List.of()).isEmpty();
        List<Candidate> candidates = new ArrayList<>();
        for (Path path : meant(file, message)) {
            text(path).ifPresent(text -> {
                List<Integer> exact = new ArrayList<>(numbers(
                        Pattern.compile(Pattern.quote(String.valueOf(path.getFileName())) + ":(\\d{1,9})[,:]"),
                        message));
                advice.forEach(change -> exact.addAll(AdviceLines.in(text, change.lines())));
                List<Integer> guessed = new ArrayList<>(NamedLines.in(text, message));
                (isExplained ? exact : guessed).addAll(0, diagnosed);
                List<Integer> changed =
                        isNew && changes.isPresent() ? changes.get().lines(path) : List.of();
                int last = (int) Math.max(1, text.lines().count());
                BiConsumer<Evidence, List<Integer>> add = (evidence, lines) -> lines.forEach(line -> candidates.add(
                        new Candidate(evidence, new Place(fromRoot(path), Math.max(1, Math.min(line, last))))));
                add.accept(
                        Evidence.NAMED_AND_CHANGED,
                        Stream.concat(exact.stream(), guessed.stream())
                                .filter(changed::contains)
                                .toList());
                add.accept(Evidence.EXACT, exact);
                add.accept(changed.size() <= FEW_CHANGES ? Evidence.ONE_OF_FEW_CHANGES : Evidence.CHANGED, changed);
                add.accept(Evidence.GUESSED, guessed);
                add.accept(Evidence.BLOCK, areTemplates ? List.of() : finding.blocks());
                add.accept(Evidence.JOB, List.of(NamedLines.ofJob(text)));
            });
        }
        OTHER_FILE
                .matcher(message)
                .results()
                .filter(found -> found.group(1).startsWith(root + "/")
                        && paths.stream().noneMatch(path -> path.toString().equals(found.group(1))))
                .forEach(found -> candidates.add(new Candidate(
                        Evidence.EXACT,
                        new Place(fromRoot(Path.of(found.group(1))), Math.max(1, Integer.parseInt(found.group(2)))))));
        candidates.sort(Comparator.comparing(Candidate::evidence));
        if (candidates.isEmpty()) {
            return List.of(ofEntry());
        }
        return Stream.concat(
                        Stream.of(candidates.get(0)), candidates.stream().filter(one -> one.evidence() != Evidence.JOB))
                .map(Candidate::place)
                .distinct()
                .limit(MOST_PLACES)
                .toList();
    }

    /** @param file its name in messages; empty if it is not known */
    private List<Path> meant(String file, String message) {
        List<Path> named = paths.stream()
                .filter(path -> (file.isEmpty() ? message : file)
                        .contains(folder.relativize(path).toString()))
                .toList();
        if (named.isEmpty()) {
            return paths;
        }
        // The name my-web.nomad contains web.nomad, too.
        return file.isEmpty()
                ? named
                : List.of(Collections.max(
                        named, Comparator.comparingInt(path -> path.toString().length())));
    }

    private List<Integer> numbers(Pattern pattern, String message) {
        return areTemplates
                ? List.of()
                : pattern.matcher(message)
                        .results()
                        .map(found -> Integer.parseInt(found.group(1)))
                        .toList();
    }

    private static Optional<String> text(Path path) {
        try {
            return Optional.of(InputFile.text(path));
        } catch (WrongFileException e) {
            return Optional.empty();
        }
    }

    /** @param problem the one that it shows */
    static JobFinding finish(Draft draft, FindingPlaces places, List<Accepted> accepted, Optional<Problem> problem) {
        Optional<String> reason = draft.acceptedBecause(accepted);
        List<Place> where = places.of(draft, problem, draft.kind() == Kind.FAILURE && reason.isEmpty());
        return new JobFinding(
                draft.type().id(),
                draft.kind(),
                draft.step(),
                draft.text(),
                draft.excerpt(),
                where,
                draft.advice(),
                problem,
                reason);
    }
}
