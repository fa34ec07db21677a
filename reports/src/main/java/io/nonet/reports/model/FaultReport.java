package io.nonet.reports.model;

import io.nonet.observe.FaultStage;
import io.nonet.observe.Observation;
import io.nonet.observe.Observation.Fault;
import io.nonet.reports.model.Lane.LaneBuilder;
import io.nonet.reports.model.Lane.Tone;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What happened to a fault, from its injection to the proof that it is healed.
 *
 * @param id unique in the run
 * @param targets the affected nodes, services or links
 * @param stages without stages that were not reached
 */
public record FaultReport(String id, String kind, List<String> targets, Map<FaultStage, Reached> stages) {
    /** The kind of a fault that ends without being healed. */
    static final String RESTART = "restart";

    private static final int MAX_DETAIL = 300;

    private static final Pattern TWO_SIDES = Pattern.compile("([^ ]+) \\| ([^ ]+)");
    private static final Pattern ONE_WAY = Pattern.compile("([^ ]+) > ([^ ]+)");
    /** The recorded detail of a partition that affected only a part of the traffic, such as {@code drop, tcp of consul}. */
    private static final Pattern PARTIAL =
            Pattern.compile("(?:drop|refuse), (?!tcp and udp$)(tcp and udp|tcp|udp)(| of consul| of nomad)");

    private static final Pattern AGENT = Pattern.compile("([^/]+)/(consul|nomad)");
    /** More than three names, separated by commas. */
    private static final Pattern MANY_NODES = Pattern.compile("(?<![^ ,])[^ ,]++(?:,[^ ,]++){3,}+");

    private static final int MAX_LENGTH = 120;
    private static final int MAX_TARGETS = 2000;

    /**
     * A stage that the fault reached.
     *
     * @param nanos since the run began
     * @param detail what was done, or what proved it; shortened if it is long; may be empty
     */
    public record Reached(long nanos, String detail) {}

    static String word(FaultStage stage) {
        return switch (stage) {
            case INJECTED -> "injected";
            case PROVED -> "in effect";
            case HEALED -> "healed";
            case HEAL_PROVED -> "recovered";
        };
    }

    /** The same fault after it reached a stage; unchanged if it had reached that stage before. */
    FaultReport reached(long nanos, Fault fault) {
        String detail = Words.shortened(fault.detail().orElse(""), MAX_DETAIL);
        Map<FaultStage, Reached> more = new TreeMap<>(stages);
        more.putIfAbsent(fault.stage(), new Reached(nanos, detail));
        return new FaultReport(id, kind, targets, more);
    }

    /** The fault's lane in the timeline, with a bar for each stage. */
    LaneBuilder lane() {
        // Some ids end in the kind already.
        LaneBuilder lane = new LaneBuilder(id.endsWith(kind) ? id : id + " " + kind);
        String what = kind + " " + String.join(", ", targets) + ": ";
        stages.forEach((stage, reached) -> {
            long nanos = reached.nanos();
            String proof = reached.detail().isEmpty() ? "" : ", " + reached.detail();
            switch (stage) {
                case INJECTED -> lane.change(nanos, Tone.UNPROVED, "injected", what + "injected, not confirmed yet");
                case PROVED -> lane.change(nanos, Tone.FAULT, "in effect", what + "in effect" + proof);
                case HEALED -> lane.change(nanos, Tone.HEALED, "healed", what + "healed, recovery not confirmed yet");
                case HEAL_PROVED -> lane.endAs(nanos, Tone.DONE, "", what + "recovered" + proof);
            }
        });
        return lane;
    }

    /** What proved its effect; empty if nothing did. */
    public String proof() {
        return detail(FaultStage.PROVED);
    }

    private String detail(FaultStage stage) {
        return Optional.ofNullable(stages.get(stage)).map(Reached::detail).orElse("");
    }

    public Optional<Long> at(FaultStage stage) {
        return Optional.ofNullable(stages.get(stage)).map(Reached::nanos);
    }

    /** Whether it was no longer in place when it was healed. */
    boolean endedEarly() {
        return Optional.ofNullable(stages.get(FaultStage.HEALED))
                .filter(healed -> healed.detail().equals(Observation.Fault.ENDED_EARLY))
                .isPresent();
    }

    /** When it reached its stages, such as {@code injected at +2.790 s, in effect at +6.003 s}. */
    public String stageTimes() {
        return stages.entrySet().stream()
                .map(stage -> word(stage.getKey()) + " at "
                        + Words.at(stage.getValue().nanos()))
                .collect(Collectors.joining(", "));
    }

    /** The first stage that it did not reach, such as {@code not healed}; empty if it reached all. */
    public String missingStage() {
        if (at(FaultStage.PROVED).isEmpty()) {
            return "no effect confirmed";
        }
        if (kind.equals(RESTART)) {
            // A restart needs no healing.
            return "";
        }
        if (at(FaultStage.HEALED).isEmpty()) {
            return "not healed";
        }
        return at(FaultStage.HEAL_PROVED).isEmpty() ? "recovery not confirmed" : "";
    }

    /** Such as {@code From 6.9 s to 15.7 s consul-0 was cut off from 8 nodes.} */
    String sentence() {
        String begun = Words.seconds(stages.values().iterator().next().nanos());
        String end = at(FaultStage.HEALED).map(Words::seconds).orElse("the end");
        return (kind.equals(RESTART) || end.equals(begun)
                        ? "At " + begun
                        : "From " + begun + (endedEarly() ? " to at most " : " to ") + end)
                + " "
                + effect(Words.shortened(String.join(", ", targets), MAX_TARGETS))
                + (at(FaultStage.PROVED).isPresent() ? "." : ", effect not confirmed.");
    }

    private String effect(String target) {
        return switch (kind) {
            case "partition" -> cutOff(target) + limit();
            case "pause" -> agent(target) + " was paused";
            case "kill" -> agent(target) + " was killed";
            case "stop" -> agent(target) + " was stopped";
            case RESTART -> agent(target) + " was restarted";
            case "machine-down" -> nodes(target) + " was powered off";
            default -> "the fault " + Words.shortened(kind, MAX_LENGTH) + " was active on " + nodes(target);
        };
    }

    private static String cutOff(String targets) {
        Matcher twoSides = TWO_SIDES.matcher(targets);
        if (twoSides.matches()) {
            String one = twoSides.group(1);
            return nodes(one) + (one.contains(",") ? " were" : " was") + " cut off from " + nodes(twoSides.group(2));
        }
        Matcher oneWay = ONE_WAY.matcher(targets);
        return oneWay.matches()
                ? nodes(oneWay.group(1)) + " could not send to " + nodes(oneWay.group(2))
                : "the network was partitioned: " + nodes(targets);
    }

    /** The traffic that a partition affected, such as {@code (only UDP)}; empty if that was all, or if an older run file does not say. */
    private String limit() {
        Matcher partial = PARTIAL.matcher(detail(FaultStage.INJECTED));
        if (!partial.matches()) {
            return "";
        }
        String protocol = partial.group(1).toUpperCase(Locale.ROOT);
        String agent = partial.group(2).replace("consul", "Consul").replace("nomad", "Nomad");
        return " (only " + (protocol.equals("TCP AND UDP") ? "traffic" : protocol) + agent + ")";
    }

    /** Such as {@code Consul on consul-0}. */
    private static String agent(String target) {
        Matcher agent = AGENT.matcher(target);
        return agent.matches()
                ? (agent.group(2).equals("consul") ? "Consul" : "Nomad") + " on " + agent.group(1)
                : nodes(target);
    }

    /** The names; the number of nodes if there are more than three. */
    private static String nodes(String names) {
        String counted =
                MANY_NODES.matcher(names).replaceAll(found -> found.group().split(",", -1).length + " nodes");
        return Words.shortened(counted, MAX_LENGTH);
    }
}
