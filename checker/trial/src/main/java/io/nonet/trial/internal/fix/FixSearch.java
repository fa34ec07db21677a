package io.nonet.trial.internal.fix;

import io.nonet.jobs.internal.edit.NotEditableException;
import io.nonet.observe.Advice;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Verdict;
import io.nonet.trial.internal.fix.FoundChanges.Decision;
import io.nonet.trial.internal.fix.FoundChanges.Fate;
import io.nonet.trial.internal.round.Phrases;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Searches for the suggested changes with which the jobs survive more disturbances, for {@code nonet try --fix}. For one use.
 *
 * <p>Some changes help only together, and some are advised only once another is made. So it first adds all advice, round by round. Then it
 * leaves out each change in turn, and keeps it only if the jobs miss it. Last it runs all disturbances, since a change may break what worked.
 */
final class FixSearch {
    /** How often new advice is added before any is left out. */
    private static final int MOST_ROUNDS = 4;
    /** How often it begins anew with what the trial of all disturbances has found. */
    private static final int MOST_PASSES = 3;

    private static final List<Change> NO_CHANGES = List.of();

    private final FixTrials trials;
    private final ToIntFunction<JobTried> fileOf;
    /** The disturbances that have failed so far, by their labels. */
    private final Set<String> failed = new HashSet<>();
    /** Each change that came up, and why it is left out if it is. */
    private final Map<Change, Decision> decisions = new LinkedHashMap<>();

    /** @param fileOf the number of the file that has a result's job */
    FixSearch(FixTrials trials, ToIntFunction<JobTried> fileOf) {
        this.trials = trials;
        this.fileOf = fileOf;
    }

    FoundChanges run() {
        List<Change> best = NO_CHANGES;
        List<Change> changes = NO_CHANGES;
        // A pass that has nothing new to work with runs no trial.
        for (int pass = 0; pass < MOST_PASSES; pass++) {
            failed.addAll(failures(changes));
            changes = withoutNeedless(withAdvice(changes));
            if (changes.isEmpty()) {
                break;
            }
            Set<String> all = trials.whole(changes).result().disturbances().stream()
                    .map(JobTried::disturbance)
                    .collect(Collectors.toSet());
            if (trials.compareKnown(NO_CHANGES, changes, all).helps()
                    && trials.compareKnown(best, changes, all) != Improvement.WORSE) {
                best = changes;
            } else {
                for (Change change : changes) {
                    drop(change, NO_CHANGES, changes, all);
                }
            }
        }
        for (Change change : best) {
            decide(change, Fate.KEPT, benefit(change, best));
        }
        for (Change change : advised(best)) {
            decide(change, Fate.NOT_TRIED, "It came up after the last round. Run --fix again on the changed file.");
        }
        return new FoundChanges(
                List.copyOf(decisions.values()),
                Optional.of(best).filter(some -> !some.isEmpty()).map(trials::whole));
    }

    private Set<String> failures(List<Change> changes) {
        return trials.results(changes).stream()
                .filter(one -> one.verdict() == Verdict.FAILED)
                .map(JobTried::disturbance)
                .collect(Collectors.toSet());
    }

    /** These changes, and all that is advised for them and does no harm. */
    private List<Change> withAdvice(List<Change> start) {
        List<Change> changes = start;
        for (int round = 0; round < MOST_ROUNDS; round++) {
            List<Change> more = writable(changes);
            if (more.size() > 1 && trials.compare(changes, join(changes, more), failed) != Improvement.WORSE) {
                changes = join(changes, more);
                continue;
            }
            for (Change change : more) {
                List<Change> next = join(changes, List.of(change));
                if (trials.compare(changes, next, failed) == Improvement.WORSE) {
                    drop(change, changes, next, failed);
                } else {
                    changes = next;
                }
            }
        }
        return changes;
    }

    /** The new advice that can be written. Of two that compete, the second waits for the next round. */
    private List<Change> writable(List<Change> changes) {
        List<Change> found = new ArrayList<>();
        for (Change change : advised(changes)) {
            if (found.stream().anyMatch(change::competesWith)) {
                continue;
            }
            try {
                // Alone first, so that a refusal names a line of the user's file.
                trials.texts(List.of(change));
                if (trials.texts(join(changes, List.of(change))).equals(trials.texts(changes))) {
                    decide(change, Fate.NOT_TRIED, "The file has these lines already.");
                } else {
                    decide(change, Fate.DROPPED, "The job did no better with it.");
                    found.add(change);
                }
            } catch (NotEditableException e) {
                decide(change, Fate.NOT_TRIED, String.valueOf(e.getMessage()));
            }
        }
        return found;
    }

    /** The advice for these changes that has not come up before. A disturbance that once failed counts even if the job was lucky since. */
    private List<Change> advised(List<Change> changes) {
        Map<List<Object>, Change> found = new LinkedHashMap<>();
        for (JobTried result : trials.results(changes)) {
            if (!failed.contains(result.disturbance()) || !Improvement.isConclusive(result)) {
                continue;
            }
            for (Advice advice : result.advice()) {
                Change change = new Change(fileOf.applyAsInt(result), advice, Set.of(result.disturbance()));
                found.merge(
                        List.of(change.file(), advice.lines()),
                        change,
                        (first, next) -> new Change(
                                first.file(), first.advice(), union(first.disturbances(), next.disturbances())));
            }
        }
        return found.values().stream()
                .filter(change -> decisions.keySet().stream().noneMatch(change::hasLinesOf))
                .toList();
    }

    /** Returns the changes that the jobs would miss. */
    private List<Change> withoutNeedless(List<Change> changes) {
        if (changes.isEmpty()) {
            return changes;
        }
        Improvement ofAll = trials.compare(NO_CHANGES, changes, failed);
        if (!ofAll.helps() && ofAll != Improvement.WORSE) {
            changes.forEach(change -> drop(change, NO_CHANGES, changes, failed));
            return NO_CHANGES;
        }
        Set<String> harmed = failed.stream()
                .filter(label -> trials.compareKnown(NO_CHANGES, changes, Set.of(label)) == Improvement.WORSE)
                .collect(Collectors.toSet());
        List<Change> kept = changes;
        for (int i = changes.size() - 1; i >= 0; i--) {
            Change change = changes.get(i);
            if (!isMissed(change, kept, harmed)) {
                drop(change, without(kept, change), kept, failed);
                kept = without(kept, change);
                if (!harmed.isEmpty()) {
                    break;
                }
            }
        }
        // One may have been missed only beside another that is gone now.
        return kept.equals(changes) ? changes : withoutNeedless(kept);
    }

    /** @param harmed the disturbances in which the jobs do worse with all these changes than with none */
    private boolean isMissed(Change change, List<Change> changes, Set<String> harmed) {
        List<Change> rest = without(changes, change);
        // Most are missed where they were advised, which spares the other disturbances.
        if (trials.compare(rest, changes, union(change.disturbances(), harmed)).helps()) {
            return true;
        }
        if (harmed.isEmpty() && change.mayHelpOnlyNowAndThen()) {
            trials.ruleOutLuck(rest, change.disturbances());
        }
        Improvement own = trials.compare(rest, changes, failed);
        // Only the changes together are shown to help as long as the rest has no result.
        return own.helps()
                || (own == Improvement.UNKNOWN
                        && !trials.compareKnown(NO_CHANGES, rest, failed).helps());
    }

    private void drop(Change change, List<Change> without, List<Change> with, Set<String> disturbances) {
        Improvement found = trials.compareKnown(without, with, disturbances);
        String reason = trials.defect(with)
                .map(defect -> "The job does not run with it: " + defect)
                .orElseGet(() -> switch (found) {
                    case WORSE, SOMEWHAT_WORSE -> "The job did worse with it. " + evidence(without, with, found);
                    case UNKNOWN -> "No trial showed that the job does better with it: one was inconclusive.";
                    default -> "The job did no better with it.";
                });
        decide(change, Fate.DROPPED, reason);
    }

    private String benefit(Change change, List<Change> kept) {
        List<Change> rest = without(kept, change);
        if (trials.defect(rest).isPresent()) {
            return "The job does not run with only the other changes.";
        }
        String evidence = Stream.of(Improvement.BETTER, Improvement.SOMEWHAT_BETTER)
                .map(kind -> evidence(rest, kept, kind))
                .collect(Collectors.joining(" "))
                .strip();
        return evidence.isEmpty()
                ? "The job did better with all changes together. The trial without this one was inconclusive."
                : evidence;
    }

    /** A sentence for each result that differs in this way. */
    private String evidence(List<Change> without, List<Change> with, Improvement kind) {
        List<JobTried> before = trials.results(without);
        return trials.results(with).stream()
                .flatMap(now -> before.stream()
                        .filter(old -> old.disturbance().equals(now.disturbance())
                                && Improvement.job(old).equals(Improvement.job(now))
                                && Improvement.of(old, now) == kind)
                        .map(old -> "In " + now.disturbance()
                                + (before.stream()
                                                        .map(Improvement::job)
                                                        .distinct()
                                                        .count()
                                                > 1
                                        ? ", job " + Improvement.job(now)
                                        : "")
                                + ", with it: "
                                + words(now) + "; without it: " + words(old) + "."))
                .collect(Collectors.joining(" "));
    }

    private static String words(JobTried result) {
        if (result.verdict() != Verdict.FAILED) {
            return (result.cameBackUnchecked() ? "came back, not checked" : "survived") + lacks(result);
        }
        return "not survived ("
                + (Improvement.losesData(result) ? "data lost, " : "")
                + result.requests()
                        .map(all -> result.failedRequests().orElse(0) + " of " + all + " requests failed, ")
                        .orElse("")
                + "no answer for " + Phrases.seconds(Improvement.outage(result)) + ")";
    }

    /** What a survivor is still advised. */
    private static String lacks(JobTried survivor) {
        List<String> stanzas =
                survivor.advice().stream().map(Advice::stanza).distinct().toList();
        if (stanzas.isEmpty()) {
            return "";
        }
        return stanzas.contains("shutdown_delay") ? " by luck" : ", but needs " + String.join(", ", stanzas);
    }

    private void decide(Change change, Fate fate, String reason) {
        decisions.put(change, new Decision(change, fate, reason));
    }

    private static List<Change> join(List<Change> first, List<Change> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    private static List<Change> without(List<Change> changes, Change one) {
        return changes.stream().filter(other -> !other.equals(one)).toList();
    }

    private static Set<String> union(Set<String> first, Set<String> second) {
        return Stream.concat(first.stream(), second.stream()).collect(Collectors.toSet());
    }
}
