package io.nonet.cli.internal.test;

import io.nonet.observe.ClusterSystem;
import io.nonet.observe.Observation;
import io.nonet.observe.Observation.LeaderChanged;
import io.nonet.observe.Observation.Measurement;
import io.nonet.observe.Observation.Request;
import io.nonet.observe.ObservationListener;
import io.nonet.observe.Outcome;
import io.nonet.observe.TimedObservation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Sums up one test of a scenario for the terminal: which servers were the leaders, and what the clients noticed. Thread-safe. */
final class CaseSummary implements ObservationListener {
    /** The names of the measurements of the longest time without an acknowledged write. */
    private static final Pattern WRITE_GAP = Pattern.compile("(.*-)?write-outage|longest-write-gap");

    private final Map<ClusterSystem, List<String>> leaders = new LinkedHashMap<>();
    private Optional<Double> writeGap = Optional.empty();
    private int requests;
    private int succeeded;

    @Override
    public synchronized void seen(TimedObservation<?> seen) {
        Observation observation = seen.observation();
        if (observation instanceof LeaderChanged change) {
            leaders.computeIfAbsent(change.system(), any -> new ArrayList<>())
                    .add(change.leader().orElse("none"));
        } else if (observation instanceof Measurement measured
                && WRITE_GAP.matcher(measured.name()).matches()) {
            writeGap = Optional.of(Math.max(measured.value(), writeGap.orElse(0.0)));
        } else if (observation instanceof Request request) {
            requests++;
            succeeded += request.outcome() == Outcome.OK ? 1 : 0;
        }
    }

    /** Only what the test has observed. */
    synchronized List<String> lines() {
        List<String> lines = new ArrayList<>();
        for (List<String> names : leaders.values()) {
            lines.add("leader: " + names.get(0) + (names.size() == 1 ? "" : " before, " + names.getLast() + " after"));
        }
        clients().ifPresent(lines::add);
        return lines;
    }

    /** Empty if the test had no clients. */
    synchronized Optional<String> clients() {
        if (writeGap.isPresent()) {
            return Optional.of(String.format(Locale.ROOT, "writes stopped for %.1f s", writeGap.get()));
        }
        return requests == 0 ? Optional.empty() : Optional.of(succeeded + " of " + requests + " requests succeeded");
    }
}
