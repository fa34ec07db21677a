package io.nonet.trial.internal.run;

import io.nonet.cluster.internal.egress.RefusedCalls;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Timeline;
import io.nonet.observe.Verdict;
import io.nonet.observe.internal.NoteType;
import io.nonet.observe.internal.Notes;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.Findings;
import java.util.function.Supplier;

/**
 * Collects the outbound connections that the packet filters of the Nomad clients have refused during a trial. A job that fails after that
 * may only lack the outside host that it has called.
 */
final class RefusedCallWatch {
    private final Topology topology;
    private final Timeline timeline;
    private final Supplier<RefusedCalls> clients;
    private RefusedCalls seen = RefusedCalls.NONE;

    RefusedCallWatch(Topology topology, Timeline timeline, Supplier<RefusedCalls> clients) {
        this.topology = topology;
        this.timeline = timeline;
        this.clients = clients;
    }

    /** Asks the clients now, since the next disturbance may reboot one. */
    void look() {
        seen = seen.and(clients.get());
    }

    /** A result as it stands after the calls that were seen. */
    JobTried judge(JobTried result) {
        return seen.isEmpty() || result.verdict() != Verdict.FAILED
                ? result
                : Findings.inDoubt(result, FindingType.REFUSED_CALL.finding(doubt(result.reason())));
    }

    /** Returns how an ending stands after the calls that were seen, for jobs that did not get as far as a disturbance. */
    Ending judge(Ending ending) {
        return seen.isEmpty() || ending.verdict() != Verdict.FAILED
                ? ending
                : new Ending(Verdict.INCONCLUSIVE, doubt(ending.reason()), FindingType.REFUSED_CALL);
    }

    /** Names the destinations in the result, whatever its verdict. Each has its own warning, since clusters may see different ones. */
    void warn() {
        seen.byHost().forEach(calls -> Notes.add(timeline, NoteType.PROVIDED, calls.words(topology)));
    }

    private String doubt(String failure) {
        return timeline.redaction().apply(seen.words(topology) + "\nThis failure may follow from that: " + failure);
    }
}
