package io.nonet.cli.internal.launch;

import io.nonet.cli.internal.command.HumanText;
import io.nonet.cli.internal.command.Terminal;
import io.nonet.observe.Observation.NodeState;
import io.nonet.observe.Observation.Phase;
import io.nonet.observe.Observation.State;
import io.nonet.observe.TimedObservation;
import io.nonet.support.internal.MessageText;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Shows the progress of a launch. A live terminal has a line for each node, which is overwritten when something changes. Other
 * terminals get a line for each event, and so do clusters that are too large for the screen.
 *
 * <p>Thread-safe.
 */
final class LaunchProgress {
    /** With more nodes the lines may not fit the screen, and then cannot be overwritten. */
    private static final int MOST_NODES = 18;

    private static final Duration LONGEST_SILENCE = Duration.ofSeconds(10);

    /** What a launch does in its first phases, which can be long. */
    private static final List<String> WORK = List.of("creating the cluster's resources", "setting up the machines");

    private static final String MACHINE = "machine";
    /** A wrapped line would take up two lines of the screen, and the next drawing would start in the wrong one. */
    private static final String NO_WRAP = "\u001b[?7l";

    private static final String WRAP = "\u001b[?7h";
    /** Clears the rest of the line, and ends it. */
    private static final String END_OF_LINE = "\u001b[K\n";

    private static final String GREEN = "\u001b[32m";
    private static final String DIM = "\u001b[2m";
    private static final String PLAIN = "\u001b[0m";

    private final Terminal terminal;
    private final Topology topology;
    private final boolean live;
    /** The machines and agents that are up, such as {@code consul-0/machine} and {@code consul-0/consul}. */
    private final Set<String> up = new HashSet<>();

    private final List<String> phases = new ArrayList<>();
    private boolean drawn;
    private Duration lastLine = Duration.ZERO;

    LaunchProgress(Terminal terminal, Topology topology) {
        this.terminal = terminal;
        this.topology = topology;
        this.live = terminal.live() && topology.nodes().size() <= MOST_NODES;
    }

    synchronized void seen(TimedObservation<?> seen) {
        String event;
        if (seen.observation() instanceof NodeState node) {
            String part = node.service().orElse(MACHINE);
            event = node.node() + ": " + part + " " + HumanText.word(node.state());
            // STARTING means for a machine that it has started: its agents are reported separately.
            if (node.state() == State.DOWN) {
                up.remove(node.node() + "/" + part);
            } else {
                up.add(node.node() + "/" + part);
            }
        } else if (seen.observation() instanceof Phase phase) {
            String took = MessageText.seconds(phase.duration());
            event = "[" + phase.name() + "] took " + took;
            phases.add(phase.name() + " " + took);
        } else {
            return;
        }
        if (live) {
            draw(Duration.ofNanos(seen.nanos()), "");
        } else {
            say(Duration.ofNanos(seen.nanos()), event);
        }
    }

    /** Shows that the launch goes on: droplets take a minute without any event. */
    synchronized void tick(Duration sinceStart) {
        if (phases.size() >= WORK.size()) {
            return;
        }
        String work = WORK.get(phases.size());
        if (live) {
            draw(sinceStart, "  " + work);
        } else if (sinceStart.minus(lastLine).compareTo(LONGEST_SILENCE) >= 0) {
            say(sinceStart, "still " + work);
        }
    }

    private void say(Duration sinceStart, String event) {
        lastLine = sinceStart;
        terminal.say(String.format(Locale.ROOT, "%6.2f s  ", sinceStart.toNanos() / 1e9) + event);
    }

    private void draw(Duration sinceStart, String work) {
        int width = topology.nodes().stream()
                .mapToInt(node -> node.name().length())
                .max()
                .orElse(0);
        StringBuilder text = new StringBuilder(NO_WRAP);
        if (drawn) {
            // Back to the first line of the last drawing.
            text.append("\u001b[").append(topology.nodes().size() + 1).append('A');
        }
        for (NodeSpec node : topology.nodes()) {
            String name = node.name() + " ".repeat(width - node.name().length());
            text.append("  " + name + "  " + state(node, MACHINE)
                    + (node.runs(Agent.CONSUL) ? "  " + state(node, "consul") : "")
                    + (node.role().runsNomad() ? "  " + state(node, "nomad") : "") + END_OF_LINE);
        }
        String ended = phases.isEmpty() ? "" : "  (" + String.join(", ", phases) + ")";
        terminal.draw(text + MessageText.seconds(sinceStart) + work + ended + END_OF_LINE + WRAP);
        drawn = true;
    }

    private String state(NodeSpec node, String part) {
        boolean isUp = up.contains(node.name() + "/" + part);
        String text = part + (isUp ? " up" : " ..");
        return terminal.colours() ? (isUp ? GREEN : DIM) + text + PLAIN : text;
    }
}
