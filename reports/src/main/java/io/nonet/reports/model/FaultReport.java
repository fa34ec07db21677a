package io.nonet.reports.model;

import io.nonet.observe.FaultStage;
import io.nonet.observe.Observation.Fault;
import io.nonet.observe.Observation.Fault.Affected;
import io.nonet.observe.Observation.Fault.Sides;
import io.nonet.reports.model.Lane.LaneBuilder;
import io.nonet.reports.model.Lane.Tone;
import io.nonet.reports.model.internal.Words;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The stages of one fault for a report, from its injection to the check that it is healed.
 *
 * @param id unique in the run
 * @param targets the affected nodes, services or links
 * @param affected the targets as data
 * @param endedEarly whether it was no longer in place when it was healed
 * @param stages without stages that were not reached
 */
public record FaultReport(
        String id,
        String kind,
        List<String> targets,
        Affected affected,
        boolean endedEarly,
        Map<FaultStage, Reached> stages) {
    /** The kind of a fault that ends without being healed. */
    static final String RESTART = "restart";

    static final String POWER_CUT = "machine-down";

    /** The kinds that say all that such a fault does. */
    private static final Set<String> WITHOUT_SIZE = Set.of("kill", "stop", "pause", RESTART, POWER_CUT);

    /** What goes without saying for a fault of the network. */
    private static final Pattern USUAL = Pattern.compile("^drop, (tcp and udp($|, ))?|, tcp and udp(?! of)");

    private static final int MAX_DETAIL = 300;

    private static final Map<String, String> AGENTS = Map.of("consul", "Consul", "nomad", "Nomad");
    /** More than three names, separated by commas. */
    private static final Pattern MANY_NODES = Pattern.compile("(?<![^ ,])[^ ,]++(?:,[^ ,]++){3,}+");

    private static final int MAX_NAMES = 3;
    private static final int MAX_LENGTH = 120;
    private static final int MAX_TARGETS = 2000;

    /**
     * A stage that the fault reached.
     *
     * @param nanos since the run began
     * @param detail what was done, or what proved it; shortened if it is long; may be empty
     */
    public record Reached(long nanos, String detail) {}

    /** A fault that has not reached a stage yet. */
    static FaultReport of(Fault fault) {
        return new FaultReport(
                fault.id(), fault.kind(), fault.targets(), fault.affected().orElseThrow(), false, Map.of());
    }

    /** Returns a text such as {@code consul-0 was cut off from 8 nodes}. */
    public static String inWords(Fault fault) {
        return fault.affected().isPresent()
                ? of(fault).reached(0, fault).effect()
                : fault.kind() + " " + String.join(", ", fault.targets());
    }

    /** Healing is confirmed by a check of what the fault had hit. The cluster may need much longer to recover. */
    static String word(FaultStage stage, String detail) {
        return switch (stage) {
            case INJECTED -> "injected";
            case PROVED -> "confirmed";
            case HEALED -> "healed";
            case HEAL_PROVED -> detail.startsWith(Fault.NOT_VERIFIED) ? "healing unconfirmed" : "healing confirmed";
        };
    }

    /** Returns a copy of this fault after it reached a stage; unchanged if it had reached that stage before. */
    FaultReport reached(long nanos, Fault fault) {
        if (stages.containsKey(fault.stage())) {
            return this;
        }
        String detail = Words.shortened(fault.detail().orElse(""), MAX_DETAIL);
        Map<FaultStage, Reached> more = new TreeMap<>(stages);
        more.put(fault.stage(), new Reached(nanos, detail));
        boolean early = fault.stage() == FaultStage.HEALED ? fault.endedEarly().orElse(false) : endedEarly;
        return new FaultReport(id, kind, targets, affected, early, more);
    }

    /** Its id, kind, nodes and size, such as {@code f3 latency consul-0 | 8 nodes (300 ms, jitter 0 ms)}. */
    public String name() {
        return name(id, kind, targets, deed());
    }

    /**
     * The same for a fault of a running cluster.
     *
     * @param deed what its injection does, such as {@code latency 300 ms, jitter 0 ms, tcp and udp}
     */
    public static String name(String id, String kind, List<String> targets, String deed) {
        return label(id, kind) + " " + brief(targets) + size(kind, deed);
    }

    /** Each mention of a fault begins with this. Some ids end in the kind already. */
    private static String label(String id, String kind) {
        return Words.shortened(id.endsWith(kind) ? id : id + " " + kind, MAX_LENGTH);
    }

    private String deed() {
        return Optional.ofNullable(stages.get(FaultStage.INJECTED))
                .map(Reached::detail)
                .orElse("");
    }

    /** What the kind does not say, in parentheses after a space; it may be empty. */
    private static String size(String kind, String deed) {
        String own = deed.startsWith(kind + " ") ? deed.substring(kind.length() + 1) : deed;
        String size = USUAL.matcher(own).replaceAll("");
        return WITHOUT_SIZE.contains(kind) || size.isEmpty() ? "" : " (" + Words.shortened(size, MAX_LENGTH) + ")";
    }

    /** Whether it was not healed until the end of the record. A restart needs no healing. */
    public boolean isActive() {
        return !kind.equals(RESTART)
                && at(FaultStage.HEALED).isEmpty()
                && at(FaultStage.HEAL_PROVED).isEmpty();
    }

    /** When it reached its first stage, since the run began. */
    public long fromNanos() {
        return stages.values().iterator().next().nanos();
    }

    /** The fault's lane in the timeline. One that was confirmed is in effect from its start: the proof may come after the election that it caused. */
    LaneBuilder lane() {
        LaneBuilder lane = new LaneBuilder(name());
        String what = kind + " " + String.join(", ", targets) + ": ";
        stages.forEach((stage, reached) -> {
            long nanos = reached.nanos();
            String proof = reached.detail().isEmpty() ? "" : ", " + reached.detail();
            switch (stage) {
                case INJECTED, PROVED -> {
                    if (at(FaultStage.PROVED).isEmpty()) {
                        lane.change(nanos, Tone.UNPROVED, "injected", what + "injected, not confirmed yet");
                    } else if (stage == FaultStage.INJECTED
                            || at(FaultStage.INJECTED).isEmpty()) {
                        lane.change(
                                nanos,
                                Tone.FAULT,
                                "in effect",
                                what + "in effect" + (proof().isEmpty() ? "" : ", " + proof()));
                    }
                }
                case HEALED -> lane.change(nanos, Tone.HEALED, "healed", what + "healed, not confirmed yet");
                case HEAL_PROVED ->
                    lane.endAs(
                            nanos,
                            isHealingConfirmed() ? Tone.DONE : Tone.UNPROVED,
                            "",
                            what + word(stage, reached.detail()) + proof);
            }
        });
        return lane;
    }

    /** What proved its effect; empty if nothing did. */
    public String proof() {
        return Optional.ofNullable(stages.get(FaultStage.PROVED))
                .map(Reached::detail)
                .orElse("");
    }

    public Optional<Long> at(FaultStage stage) {
        return Optional.ofNullable(stages.get(stage)).map(Reached::nanos);
    }

    /** When it reached its stages, such as {@code injected at +2.790 s, confirmed at +6.003 s}, and what showed that it is healed. */
    public String stageTimes() {
        return stages.entrySet().stream()
                .map(stage -> word(stage.getKey(), stage.getValue().detail()) + " at "
                        + Words.at(stage.getValue().nanos()))
                .collect(Collectors.joining(
                        ", ", "", proofOfHealing().map(": "::concat).orElse("")));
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
        return isHealingConfirmed() ? "" : "healing not confirmed";
    }

    private Optional<String> proofOfHealing() {
        return Optional.ofNullable(stages.get(FaultStage.HEAL_PROVED))
                .map(Reached::detail)
                .filter(detail -> !detail.isEmpty());
    }

    private boolean isHealingConfirmed() {
        return stages.containsKey(FaultStage.HEAL_PROVED)
                && !proofOfHealing().orElse("").startsWith(Fault.NOT_VERIFIED);
    }

    /** Returns a text such as {@code f1 partition: from 6.9 s to 15.7 s consul-0 was cut off from 8 nodes.} */
    public String sentence() {
        String begun = Words.seconds(fromNanos());
        String end = at(FaultStage.HEALED).map(Words::seconds).orElse("the end");
        return label(id, kind) + ": "
                + (kind.equals(RESTART) || end.equals(begun)
                        ? "at " + begun
                        : "from " + begun + (endedEarly() ? " to at most " : " to ") + end)
                + " "
                + effect()
                + (at(FaultStage.PROVED).isPresent() ? "." : ", effect not confirmed.");
    }

    private String effect() {
        return switch (kind) {
            case "partition" ->
                affected.sides()
                                .map(FaultReport::cutOff)
                                .orElseGet(() -> "the network was partitioned: " + briefTargets())
                        + traffic();
            case "pause" -> agent() + " was paused";
            case "kill" -> agent() + " was killed";
            case "stop" -> agent() + " was stopped";
            case RESTART -> agent() + " was restarted";
            case POWER_CUT -> briefTargets() + " was powered off";
            default ->
                "the fault " + Words.shortened(kind, MAX_LENGTH) + " was active on " + briefTargets()
                        + size(kind, deed());
        };
    }

    private static String cutOff(Sides sides) {
        String cutOff = sides.from().size() > 1 ? " were cut off from " : " was cut off from ";
        return nodes(sides.from()) + (sides.bothWays() ? cutOff : " could not send to ") + nodes(sides.to());
    }

    /** The traffic that a partition affected, such as {@code (only UDP)}; empty if that was all, or if the run file does not say. */
    private String traffic() {
        if (affected.protocol().isEmpty() && affected.system().isEmpty()) {
            return "";
        }
        String protocol =
                affected.protocol().map(name -> name.toUpperCase(Locale.ROOT)).orElse("traffic");
        return " (only " + Words.shortened(protocol, MAX_LENGTH)
                + affected.system()
                        .map(system -> " of " + AGENTS.get(Words.of(system)))
                        .orElse("") + ")";
    }

    /** Returns a text such as {@code Consul on consul-0}. */
    private String agent() {
        return affected.service()
                .map(AGENTS::get)
                .flatMap(agent -> affected.node().map(node -> agent + " on " + Words.shortened(node, MAX_TARGETS)))
                .orElseGet(this::briefTargets);
    }

    /** The names; the number of nodes if there are more than three. */
    private static String nodes(List<String> names) {
        return names.size() > MAX_NAMES
                ? names.size() + " nodes"
                : Words.shortened(String.join(",", names), MAX_LENGTH);
    }

    /** The targets as they were recorded, with long lists of names abbreviated. */
    private String briefTargets() {
        return brief(targets);
    }

    private static String brief(List<String> targets) {
        String all = Words.shortened(String.join(", ", targets), MAX_TARGETS);
        String counted =
                MANY_NODES.matcher(all).replaceAll(found -> found.group().split(",", -1).length + " nodes");
        return Words.shortened(counted, MAX_LENGTH);
    }
}
