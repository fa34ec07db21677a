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
import java.util.stream.Collectors;

/** Mends the files of a request by trials of copies. All its trials have one seed. For one use. */
public final class Fix {
    /** The trial of the files as they are. */
    public final TrialOutcome before;

    private final TrialRequest request;
    private final JobCopies copies;
    private final FixTrials trials;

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
        this.trials =
                new FixTrials(request.selection().asIn(before.result()), before, copies::with, (changes, some) -> {
                    say.accept(announcement(changes, some));
                    return trial.apply(request.with(copies.with(changes), some));
                });
    }

    private static String announcement(List<Change> changes, Selection some) {
        String stanzas =
                changes.stream().map(change -> change.advice().stanza()).collect(Collectors.joining(", "));
        return "Fix: trying " + (changes.isEmpty() ? "the unchanged file" : "a copy with " + stanzas) + " against "
                + some.all().stream().map(Disturbance::label).collect(Collectors.joining(", "));
    }

    /** Runs the further trials, if a job has failed a disturbance. */
    public FoundChanges search() {
        return before.result().disturbances().stream().anyMatch(one -> one.verdict() == Verdict.FAILED)
                ? new FixSearch(trials, copies::fileOf).run()
                : FoundChanges.NOTHING;
    }

    /** What a search that is not over has found. Any thread may ask. */
    public FoundChanges soFar() {
        return new FoundChanges(
                trials.best().stream()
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
