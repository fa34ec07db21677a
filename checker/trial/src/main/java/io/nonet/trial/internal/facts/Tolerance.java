package io.nonet.trial.internal.facts;

import io.nonet.scenarios.workload.Answered;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Limits;
import io.nonet.trial.internal.round.Requests;
import io.nonet.trial.internal.round.RoundRecord;
import io.nonet.trial.internal.round.RoundRecord.Traffic;
import io.nonet.trial.internal.round.ServiceProbe;
import io.nonet.trial.internal.round.Span;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which failures of a job are acceptable during a disturbance, such as a few lost requests when a task is killed. The verdict and
 * the column {@code MAY FAIL} both follow from it.
 */
public final class Tolerance {
    /** The time allowed for a service to learn that a single instance that it needs is back. */
    private static final Duration TO_FOLLOW = Duration.ofSeconds(10);

    /** Of the stores that Nonet knows, NATS waits longest before it elects: 9 s. A write that is under way runs out of time first. */
    private static final Duration LONGEST_ELECTION = Duration.ofSeconds(15);

    /** A reason for which requests may fail. The column has the first that applies. */
    enum Allowance {
        LOST_SINGLE("all (single instance)"),
        ELECTION("some (election)"),
        NO_OUTAGE("none (--max-outage)"),
        CRASH("some (crash)"),
        OUTAGE("all (outage)"),
        MAX_OUTAGE("some (--max-outage)"),
        RETRY("some (--retry)"),
        NONE("none (no crash)");

        final String words;

        Allowance(String words) {
            this.words = words;
        }
    }

    public final Limits limits;
    final Set<Allowance> allowances;
    private final Requests requests;
    private final boolean isSingle;
    private final boolean isReplicated;

    /** When single instances were down that the service needs, as far as that is accepted. */
    private final List<Span> acceptedOutages;

    /** Creates the tolerance for the requests of one probe to these groups. */
    Tolerance(RoundRecord round, Traffic some, List<Group> groups) {
        limits = limitsOf(round, groups);
        requests = some.requests();
        isSingle = round.answering(some) == 1;
        isReplicated = some.probe().speaks(ServiceProbe.Protocol.WRITES)
                && !some.probe().isChosen()
                && !isSingle
                && some.hasAllRecords();
        acceptedOutages = round.groups().stream()
                .filter(needed -> round.isSingle(needed.group()) && round.needs(groups, needed.group()))
                .filter(needed ->
                        limitsOf(round, List.of(needed.group())).maxOutage().isPresent())
                .flatMap(needed -> needed.down().stream())
                .toList();
        allowances = ofAnyJob(round.impact(), round.limits());
        if (!limits.equals(round.limits())) {
            allowances.add(Allowance.LOST_SINGLE);
        } else if (limits.maxOutage().isPresent() && (isSingle || !acceptedOutages.isEmpty())) {
            allowances.add(Allowance.MAX_OUTAGE);
        }
        if (isReplicated && round.impact().stopsInstances()) {
            allowances.add(Allowance.ELECTION);
        }
    }

    static Set<Allowance> ofAnyJob(Impact impact, Limits limits) {
        Set<Allowance> allowances = EnumSet.of(
                switch (impact.kind()) {
                    case CRASH -> Allowance.CRASH;
                    case OUTAGE -> Allowance.OUTAGE;
                    case GRACEFUL, INDIRECT -> limits.retries() ? Allowance.RETRY : Allowance.NONE;
                });
        if (impact.kind() != Kind.OUTAGE && limits.maxOutage().equals(Optional.of(Duration.ZERO))) {
            allowances.add(Allowance.NO_OUTAGE);
        }
        return allowances;
    }

    boolean allows(Answered failed) {
        return allowances.stream().anyMatch(allowance -> switch (allowance) {
            case CRASH, OUTAGE -> true;
            case LOST_SINGLE, MAX_OUTAGE -> isSingle || acceptedOutages.stream().anyMatch(down -> covers(down, failed));
            // A stop may change the leader of a store, and its callers repeat such a write.
            case ELECTION -> Requests.hasReachedAnInstance(failed);
            case RETRY -> requests.retryHides(failed);
            case NO_OUTAGE, NONE -> false;
        });
    }

    private boolean covers(Span down, Answered request) {
        return request.startNanos() > down.first() - limits.oneLostRequest().toNanos()
                && request.startNanos() < down.last() + TO_FOLLOW.toNanos();
    }

    /** Whether the service may give no answer for as long as it did. */
    boolean allowsSilence() {
        return allowances.contains(Allowance.OUTAGE)
                || !requests.wasDownTooLong(limits)
                || (isReplicated
                        && limits.maxOutage().isEmpty()
                        && requests.silence().compareTo(LONGEST_ELECTION) <= 0);
    }

    /** A single instance that may be down excuses only its own outage, and that of the groups that need it. */
    static Limits limitsOf(RoundRecord round, List<Group> groups) {
        boolean sharesOne = round.excusedSingles().stream()
                .anyMatch(lost -> groups.contains(lost)
                        || (round.needs(groups, lost) && (!round.limits().recovery() || round.wasDown(lost))));
        return sharesOne ? round.acceptedLimits() : round.limits();
    }

    /** Whether a service that gets no requests may lack a healthy instance for as long as an outage may last. */
    public static boolean mayBeDown(Impact impact, Limits limits, int instances) {
        return impact.kind() == Kind.CRASH
                || (instances == 1 && limits.maxOutage().isPresent());
    }

    /** Whether the user's check may fail for so long. */
    public static boolean checkMayFail(Impact impact, Limits limits, List<Group> groups) {
        return impact.kind() != Kind.GRACEFUL
                || groups.stream().anyMatch(group -> mayBeDown(impact, limits, group.count()));
    }
}
