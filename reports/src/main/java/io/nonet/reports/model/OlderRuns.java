package io.nonet.reports.model;

import io.nonet.observe.ClusterSystem;
import io.nonet.observe.Observation;
import io.nonet.observe.Observation.Check;
import io.nonet.observe.Observation.Fault;
import io.nonet.observe.Observation.Fault.Affected;
import io.nonet.observe.Observation.Fault.Sides;
import io.nonet.observe.Observation.RunFinished;
import io.nonet.observe.Observation.Step;
import io.nonet.observe.Observation.StepKind;
import io.nonet.observe.Observation.StepStage;
import io.nonet.observe.TimedObservation;
import io.nonet.observe.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Fills in the fields that run files of earlier releases lack, from their sentences. A field that was recorded stays as it is.
 *
 * <p>The words here are those that these releases wrote. Do not change them when a message is reworded.
 */
final class OlderRuns {
    private static final Pattern WITHIN_BOUND =
            Pattern.compile("([a-z][a-z0-9]*+(?:-[a-z][a-z0-9]*+)*+) is within its bound");
    private static final Pattern AGENT = Pattern.compile("([^/]+)/(consul|nomad)");
    private static final Pattern SIDES = Pattern.compile("([^ ]+) ([|>]) ([^ ]+)");
    /** The detail of a partition's injection, such as {@code drop, tcp of consul}. */
    private static final Pattern TRAFFIC =
            Pattern.compile("(?:drop|refuse), (?:tcp and udp|(tcp|udp))(?: of (consul|nomad))?");

    private static final String ENDED_EARLY = "it had ended earlier, at an unknown time";

    /** The detail of an injection that was an object's fields, which make no name for a fault. */
    private static final String DUMP = "NetworkFault[";

    private OlderRuns() {}

    static TimedObservation<?> upgraded(TimedObservation<?> seen) {
        return new TimedObservation<>(seen.time(), seen.nanos(), upgraded(seen.observation()));
    }

    private static Observation upgraded(Observation seen) {
        if (seen instanceof Step step && step.kind().isEmpty()) {
            return new Step(
                    step.description(),
                    step.stage(),
                    step.duration(),
                    step.error(),
                    Optional.of(kind(step)),
                    step.id(),
                    step.limit());
        } else if (seen instanceof Check check
                && check.id().isEmpty()
                && check.measurement().isEmpty()) {
            Matcher name = WITHIN_BOUND.matcher(check.name());
            return name.matches() ? check.withMeasurement(name.group(1)) : check;
        } else if (seen instanceof Fault fault && fault.affected().isEmpty()) {
            Optional<Boolean> endedEarly =
                    fault.endedEarly().or(() -> fault.detail().map(ENDED_EARLY::equals));
            return new Fault(
                    fault.id(),
                    fault.kind(),
                    fault.targets(),
                    fault.stage(),
                    fault.detail().filter(detail -> !detail.startsWith(DUMP)),
                    Optional.of(affected(fault)),
                    endedEarly,
                    Optional.empty());
        } else if (seen instanceof RunFinished end && end.statesVerdict().isEmpty()) {
            return new RunFinished(end.verdict(), end.reason(), Optional.of(statesVerdict(end)));
        }
        return seen;
    }

    private static StepKind kind(Step step) {
        if (step.stage() != StepStage.STARTED
                && step.error().isEmpty()
                && step.duration().orElse(Duration.ZERO).isZero()) {
            return StepKind.WARNING;
        }
        return step.description().startsWith("wait ") ? StepKind.WAIT : StepKind.ACTION;
    }

    private static Affected affected(Fault fault) {
        String targets = String.join(", ", fault.targets());
        Matcher agent = AGENT.matcher(targets);
        if (agent.matches()) {
            return Affected.ofNode(agent.group(1), Optional.of(agent.group(2)));
        }
        Matcher traffic = TRAFFIC.matcher(fault.detail().orElse(""));
        if (!traffic.matches()) {
            return Affected.ofTraffic(sides(targets), Optional.empty(), Optional.empty());
        }
        Optional<ClusterSystem> system =
                Optional.ofNullable(traffic.group(2)).map(name -> ClusterSystem.valueOf(name.toUpperCase(Locale.ROOT)));
        return Affected.ofTraffic(sides(targets), Optional.ofNullable(traffic.group(1)), system);
    }

    private static Optional<Sides> sides(String targets) {
        Matcher sides = SIDES.matcher(targets);
        return sides.matches()
                ? Optional.of(new Sides(
                        List.of(sides.group(1).split(",", -1)),
                        List.of(sides.group(3).split(",", -1)),
                        sides.group(2).equals("|")))
                : Optional.empty();
    }

    private static boolean statesVerdict(RunFinished end) {
        return end.verdict() == Verdict.PASSED
                ? end.reason().strip().equals("every check held")
                : end.verdict() == Verdict.VACUOUS && end.reason().contains("proves nothing");
    }
}
