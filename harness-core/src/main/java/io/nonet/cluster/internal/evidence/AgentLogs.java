package io.nonet.cluster.internal.evidence;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.Provisioner;
import io.nonet.observe.Observation.AgentLog;
import io.nonet.observe.internal.LoggedEvent;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Records those lines of the agents' logs from which a report draws the leaders, the members and the restarts of a run. */
public final class AgentLogs {
    private static final Duration LIMIT = Duration.ofSeconds(5);
    private static final int MOST_LINES = 20_000;
    private static final int LINE_LENGTH = 200;
    private static final String NEXT_LOG = "==> nonet: next log";

    /** The agents' own format, in which later times sort after earlier ones. */
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern(
                    "yyyy-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private static final Pattern TIMED = Pattern.compile("((\\d{4}-\\S+?)\\.\\d+Z) ");

    /** Prints the events from before the run, and all lines since. The files that svlogd has rotated sort by their age. */
    private static final String SCRIPT = """
            cd /var/log/nonet/%s && cat @* current 2>/dev/null |
                awk '$1 ~ /^[0-9]+-[0-9]+-[0-9]+T/ && $1 >= "%s" { begun = 1 } begun || /%s/' | tail -n %d | cut -c 1-%d
            echo '%s'
            """;

    private AgentLogs() {}

    /** A node that cannot be read is left out, so a report shows what depends on it as unknown. */
    public static void record(Cluster cluster, Provisioner provisioner, Machines machines, NodeSpec node) {
        List<Agent> agents =
                cluster.topology().agents().stream().filter(node::runs).toList();
        String since = TIME.format(
                cluster.timeline().instant().minusNanos(cluster.timeline().nanos()));
        List<String> logs = machines.find(node)
                .map(machine -> read(provisioner, machine, agents, since))
                .orElse(List.of());
        for (int i = 0; i < Math.min(agents.size(), logs.size()); i++) {
            Agent agent = agents.get(i);
            List<String> lines = select(logs.get(i), since, node.is(agent.servers()));
            if (!lines.isEmpty()) {
                cluster.timeline().record(new AgentLog(node.name(), agent.label(), lines));
            }
        }
    }

    private static List<String> read(Provisioner provisioner, Machine machine, List<Agent> agents, String since) {
        StringBuilder script = new StringBuilder();
        agents.forEach(agent -> script.append(
                SCRIPT.formatted(agent.label(), since, LoggedEvent.pattern(), MOST_LINES, LINE_LENGTH, NEXT_LOG)));
        try {
            if (machine.isUp()) {
                return List.of(machine.run(LIMIT, "cannot read its logs", List.of("sh", "-c", script.toString()))
                        .split(NEXT_LOG, -1));
            }
            // Only a container has logs while it is off.
            return agents.stream()
                    .filter(any -> provisioner.place().name().equals("docker"))
                    .map(agent -> machine.log(Service.valueOf(agent.name()), MOST_LINES))
                    .toList();
        } catch (MachineException | EnvironmentUnusableException e) {
            return List.of();
        }
    }

    /**
     * Of the time before the run it keeps the last event of each kind, and of each member. Of the run it keeps all events, one other line of
     * Raft for each second, and the times of the first and the last line of each process.
     *
     * @param isServer whether its view of the members counts
     */
    static List<String> select(String log, String since, boolean isServer) {
        Map<String, String> before = new LinkedHashMap<>();
        List<String> during = new ArrayList<>();
        String raftSecond = "";
        Optional<String> lastTime = Optional.empty();
        boolean isNewProcess = false;
        for (String line : log.lines().map(String::strip).toList()) {
            Matcher timed = TIMED.matcher(line);
            if (line.startsWith(LoggedEvent.NEW_PROCESS)) {
                lastTime.ifPresent(during::add);
                during.add(LoggedEvent.NEW_PROCESS);
                isNewProcess = true;
            }
            if (!timed.lookingAt()) {
                continue;
            }
            Matcher member = LoggedEvent.MEMBER_CHANGE.matcher(line);
            Optional<LoggedEvent> event = LoggedEvent.of(line)
                    .filter(found -> found != LoggedEvent.MEMBER
                            || (isServer && !line.contains(LoggedEvent.WAN) && member.find()));
            lastTime = Optional.of(timed.group(1));
            if (timed.group(1).compareTo(since) < 0) {
                during.clear();
                event.map(found -> found == LoggedEvent.MEMBER ? member.group(2) : found.name())
                        .ifPresent(key -> {
                            before.remove(key);
                            before.put(key, line);
                        });
            } else if (event.isPresent()) {
                during.add(line);
            } else if (line.contains(LoggedEvent.RAFT) && !timed.group(2).equals(raftSecond)) {
                raftSecond = timed.group(2);
                during.add(line.replaceFirst(" \\w[\\w-]*=.*", ""));
            } else if (isNewProcess) {
                during.add(timed.group(1));
            }
            isNewProcess = false;
        }
        lastTime.ifPresent(during::add);
        List<String> lines = new ArrayList<>(before.values());
        lines.addAll(during);
        return lines;
    }
}
