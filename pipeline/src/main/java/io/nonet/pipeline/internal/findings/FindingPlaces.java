package io.nonet.pipeline.internal.findings;

import io.nonet.jobs.internal.edit.AdviceLines;
import io.nonet.jobs.internal.model.Obstacle;
import io.nonet.jobs.internal.model.Origin;
import io.nonet.jobs.internal.outline.NamedLines;
import io.nonet.observe.Observation.JobTried.Advice;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.Observation.JobTried.Location;
import io.nonet.pipeline.internal.host.InputFile;
import io.nonet.pipeline.internal.host.InputFile.WrongFileException;
import io.nonet.pipeline.internal.repository.Changes;
import io.nonet.reports.model.JobFinding.Place;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the lines that a finding is about.
 *
 * <p>Nomad's parser and the lines of advice lead to a setting exactly, and findings have their blocks. Other messages only name settings and
 * values. A new failure of a job
 * whose file has changed is most likely due to that change, so a changed line comes before all that is only guessed.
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

    /** From the root. */
    List<String> files() {
        return paths.stream().map(this::fromRoot).toList();
    }

    Place ofEntry() {
        return entry.orElseGet(() -> new Place(files().get(0), 1));
    }

    private String fromRoot(Path path) {
        return root.relativize(path.normalize()).toString();
    }

    /**
     * For what keeps a job from running, which may quote Nomad or a task.
     *
     * @param file its name in messages; empty if it is not known
     * @param isNew whether a change may be its cause
     */
    List<Place> ofObstacle(String file, Obstacle obstacle, boolean isNew) {
        return find(
                file,
                obstacle.text(),
                List.of(),
                obstacle.blocks().stream().map(Origin::line).toList(),
                isNew);
    }

    /** For the result of a disturbance. */
    List<Place> ofRound(String file, List<Finding> findings, List<Advice> advice, boolean isNew) {
        List<Integer> blocks = Stream.concat(
                        advice.stream().map(Advice::location), findings.stream().map(Finding::location))
                .flatMap(Optional::stream)
                .map(Location::line)
                .toList();
        return find(file, "", advice, blocks, isNew);
    }

    /** @param blocks the lines of those that it is about */
    private List<Place> find(String file, String message, List<Advice> advice, List<Integer> blocks, boolean isNew) {
        List<Path> named = paths.stream()
                .filter(path -> (file.isEmpty() ? message : file)
                        .contains(folder.relativize(path).toString()))
                .toList();
        List<Candidate> candidates = new ArrayList<>();
        for (Path path : named.isEmpty() ? paths : named) {
            text(path).ifPresent(text -> {
                List<Integer> exact = new ArrayList<>(numbers(
                        Pattern.compile(Pattern.quote(String.valueOf(path.getFileName())) + ":(\\d{1,9})[,:]"),
                        message));
                advice.forEach(change -> exact.addAll(AdviceLines.in(text, change.lines())));
                List<Integer> guessed = NamedLines.in(text, message);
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
                add.accept(Evidence.BLOCK, areTemplates ? List.of() : blocks);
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
}
