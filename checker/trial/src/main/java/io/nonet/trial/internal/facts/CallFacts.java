package io.nonet.trial.internal.facts;

import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.JobObservation.BrokenCalls;
import io.nonet.trial.internal.round.JobObservation.Conduct;
import io.nonet.trial.internal.round.RoundRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Tells how a task group behaved while its calls to a service were slowed or cut, and how its own callers did. */
public record CallFacts(RoundRecord round, BrokenCalls calls) {
    /** The group whose calls were hit. */
    public Conduct first() {
        return calls.callers().get(0);
    }

    public boolean hasFailed(Conduct caller) {
        return caller.unanswered() > 0
                || caller.wasRestarted()
                || (caller.equals(first()) && (calls.checkError().isPresent() || !calls.isBack()));
    }

    public Optional<String> whyNotShown() {
        if (round.check().isEmpty() && calls.callers().stream().allMatch(caller -> caller.requests() == 0)) {
            return Optional.of(
                    "it did not restart, but it got no request that needs a response. Give it a --request or a --check");
        }
        return calls.delay()
                .filter(delay -> delay.compareTo(round.limits().requestTimeout()) <= 0)
                .filter(delay -> calls.callers().stream()
                        .anyMatch(caller -> caller.longest().compareTo(delay) >= 0))
                .map(delay ->
                        "it waited for the late responses, and Nonet cannot delay them beyond your --request-timeout."
                                + " lost-dependency shows whether it gives up in time");
    }

    public String sentence(Conduct caller) {
        Conduct first = first();
        List<String> parts = new ArrayList<>();
        String time =
                caller.median().toMillis() + " ms (usually " + caller.usual().toMillis() + " ms)";
        if (caller.unanswered() > 0) {
            parts.add("did not answer " + caller.unanswered() + " of " + caller.requests()
                    + " requests, which ended after " + time);
        } else if (caller.requests() > 0) {
            parts.add("answered all " + caller.requests() + " requests, "
                    + (caller.failed() == 0 ? "" : caller.failed() + " of them with an error, ") + "in " + time);
        }
        parts.add(caller.wasRestarted() ? "was restarted" : "did not restart");
        if (caller.equals(first)) {
            calls.checkError().ifPresent(error -> parts.add("failed your check (" + error + ")"));
            parts.add(calls.isBack() ? "recovered by itself" : "did not recover by itself once it was back");
        }
        return "While service " + calls.service() + " was " + calls.state()
                + (caller.equals(first) ? "" : " for " + group(first) + " of job " + first.job()) + ", " + group(caller)
                + " " + String.join("; it ", parts) + ".";
    }

    public Group group(Conduct caller) {
        return round.groups().stream()
                .map(GroupRecord::group)
                .filter(group -> group.id().equals(List.of(caller.job(), caller.group())))
                .findFirst()
                .orElseThrow();
    }
}
