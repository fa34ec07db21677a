package io.nonet.trial.internal.fix;

import io.nonet.observe.Verdict;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.trial.internal.fix.FoundChanges.Decision;
import io.nonet.trial.internal.fix.FoundChanges.Fate;
import io.nonet.trial.internal.run.Selection;
import io.nonet.trial.internal.run.TrialOutcome;
import io.nonet.trial.internal.run.TrialRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Implements {@code nonet try --fix}: applies suggested changes to copies of the job files, and tests the copies. All its trials have one
 * seed. For one use.
 */
public final class Fix {
    /** The trial of the files as they are. */
    public final TrialOutcome before;

    private final TrialRequest request;
    private final JobCopies copies;
    private final Function<TrialRequest, TrialOutcome> trial;
    private final Consumer<String> say;
    private volatile Supplier<List<Change>> best = List::of;

    /**
     * Runs the first trial.
     *
     * @param refusals why files must stay as they are, by their numbers
     * @param say gets a line before each further trial
     */
    public Fix(
            TrialRequest request,
            Map<Integer, String> refusals,
            Function<TrialRequest, TrialOutcome> trial,
            Consumer<String> say) {
        this.request = request;
        this.before = trial.apply(request);
        this.copies = new JobCopies(request, before.jobs(), refusals);
        this.trial = trial;
        this.say = say;
    }

    private TrialOutcome tryCopies(List<Change> changes, Selection some) {
        say.accept(announcement(changes, some));
        return trial.apply(request.with(copies.with(changes), some));
    }

    private static String announcement(List<Change> changes, Selection some) {
        String stanzas =
                changes.stream().map(change -> change.advice().stanza()).collect(Collectors.joining(", "));
        return "Fix: trying " + (changes.isEmpty() ? "the unchanged file" : "a copy with " + stanzas)
                + (some.all().isEmpty() ? "" : " against ")
                + some.all().stream().map(Disturbance::label).collect(Collectors.joining(", "));
    }

    /** Runs the further trials: first until the jobs start, and then if one has failed a disturbance. */
    public FoundChanges search() {
        FoundChanges toStart = new StartFix(copies, changes -> tryCopies(changes, request.selection())).search(before);
        TrialOutcome started = toStart.after().orElse(before);
        if (started.result().disturbances().stream().noneMatch(one -> one.verdict() == Verdict.FAILED)) {
            return toStart;
        }
        UnaryOperator<List<Change>> all =
                more -> Stream.concat(toStart.kept().stream(), more.stream()).toList();
        FixTrials trials = new FixTrials(
                request.selection().asIn(started.result()),
                started,
                all.andThen(copies::with),
                (changes, some) -> tryCopies(all.apply(changes), some));
        best = () -> all.apply(trials.best());
        FoundChanges toSurvive = new FixSearch(trials, copies::fileOf).run();
        return new FoundChanges(
                Stream.concat(toStart.decisions().stream(), toSurvive.decisions().stream())
                        .toList(),
                toSurvive.after().or(toStart::after));
    }

    /** What a search that is not over has found. Any thread may ask. */
    public FoundChanges soFar() {
        return new FoundChanges(
                best.get().stream()
                        .map(change ->
                                new Decision(change, Fate.KEPT, "It was in the best copy when the search ended."))
                        .toList(),
                Optional.empty());
    }

    /** All files, with the changes that were kept. */
    public List<JobFile> files(FoundChanges found) {
        return copies.with(found.kept());
    }

    /** Their names as results have them. */
    public List<String> names() {
        return request.files().stream()
                .map(file -> request.withoutSecrets(file.name()))
                .toList();
    }
}
