package io.nonet.cli.internal.test;

import static java.util.Objects.requireNonNull;

import io.nonet.cli.internal.command.CliCommand.CommandOptions;
import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.settings.TopologyChoice;
import io.nonet.cluster.internal.VersionCheck;
import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import io.nonet.topology.Versions;
import io.nonet.topology.versions.internal.Release;
import io.nonet.topology.versions.internal.UpgradeRules;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code nonet scenario run} that choose from which versions to which the upgrade scenarios go. */
final class UpgradeOptions extends CommandOptions {
    /** The scenarios that take these options. Each has a test for each agent, tagged with the agent's label. */
    static final List<String> SCENARIOS = List.of("rolling-upgrade", "half-upgraded");

    @Option(
            names = "--system",
            paramLabel = "SYSTEM",
            description =
                    "For rolling-upgrade and half-upgraded: upgrade only consul or only nomad. Default: those that --from and --to name, else both, each on a new cluster.")
    private @Nullable Agent system;

    @Option(
            names = "--from",
            paramLabel = "[SYSTEM=]VERSION",
            description =
                    "The version to upgrade from. Without --system put consul= or nomad= before it. Repeatable. Default: the version that --consul, --nomad or the topology file chooses, else an older tested version.")
    private List<String> from = new ArrayList<>();

    @Option(
            names = "--to",
            paramLabel = "[SYSTEM=]VERSION",
            description =
                    "The version to upgrade to; see --from. Default: the version that --consul, --nomad or the topology file chooses, else the default version.")
    private List<String> to = new ArrayList<>();

    /**
     * The upgrades of one scenario.
     *
     * @param before the cluster that each test launches
     * @param targets the new version of each agent that a test upgrades
     */
    record Upgrades(Topology before, Map<Agent, String> targets) {
        Topology after(Agent agent) {
            return before.withVersion(agent, requireNonNull(targets.get(agent)));
        }

        /** The topologies whose images the new programs are copied from. The default image is always there. */
        Stream<Topology> sources() {
            return targets.keySet().stream()
                    .filter(agent -> !Versions.DEFAULT.of(agent).equals(targets.get(agent)))
                    .map(this::after);
        }

        Stream<String> warnings() {
            return targets.keySet().stream()
                    .map(this::after)
                    .flatMap(after -> Stream.concat(
                            Release.warnings(after).stream(), UpgradeRules.warnings(before, after).stream()));
        }

        /** The JUnit tag of the only test to run; empty for all tests. */
        Optional<String> tag() {
            return targets.size() == 1 ? targets.keySet().stream().findFirst().map(Agent::label) : Optional.empty();
        }

        /** The options that choose these upgrades again. */
        List<String> words() {
            List<String> words = new ArrayList<>();
            tag().ifPresent(label -> words.addAll(List.of("--system", label)));
            targets.forEach((agent, target) -> {
                String prefix = tag().isPresent() ? "" : agent.label() + "=";
                words.addAll(List.of("--from", prefix + before.versionsOf(agent), "--to", prefix + target));
            });
            return words;
        }

        /** Returns a text such as {@code Consul stays at 1.14.3, Nomad from 1.6.1 to 1.6.3}. */
        String text() {
            return Arrays.stream(Agent.values())
                    .map(agent -> agent.title()
                            + (targets.containsKey(agent)
                                    ? " from " + before.versionsOf(agent) + " to " + targets.get(agent)
                                    : " stays at " + before.versionsOf(agent)))
                    .collect(Collectors.joining(", "));
        }
    }

    /** Checks that these options are not given in vain. */
    void requireScenarioIn(List<String> names) {
        if ((system != null || !from.isEmpty() || !to.isEmpty())
                && names.stream().noneMatch(SCENARIOS::contains)) {
            throw wrong("--system, --from, --to: expected with scenario " + String.join(" or ", SCENARIOS) + " only");
        }
    }

    /**
     * Chooses the versions. One that the user has chosen for an agent stands for whichever of {@code --from} and {@code --to} is missing, so
     * Nonet's own versions count only for an agent without one.
     *
     * @param chosen the scenario's topology after {@link TopologyChoice#applyTo}
     * @throws picocli.CommandLine.ParameterException if a version is invalid or missing, or both are the same
     * @throws io.nonet.cluster.EnvironmentUnusableException if an upgrade is not supported
     */
    Upgrades choose(Topology chosen, TopologyChoice options, CliContext context) {
        Map<Agent, String> older = byAgent("--from", from);
        Map<Agent, String> newer = byAgent("--to", to);
        Set<Agent> upgraded = upgraded(older.keySet(), newer.keySet());
        boolean choosesAny = Arrays.stream(Agent.values()).anyMatch(agent -> options.chooses(agent));
        Topology before = chosen;
        Map<Agent, String> targets = new EnumMap<>(Agent.class);
        for (Agent agent : Agent.values()) {
            boolean isChosen = options.chooses(agent);
            if (upgraded.contains(agent)) {
                String start = older.containsKey(agent) ? older.get(agent) : onlyVersion(chosen, agent, "--from");
                String target = newer.containsKey(agent)
                        ? newer.get(agent)
                        : isChosen ? onlyVersion(chosen, agent, "--to") : Versions.DEFAULT.of(agent);
                requireDifferent(agent, start, target);
                before = before.withVersion(agent, start);
                targets.put(agent, target);
            } else if (choosesAny && !isChosen) {
                // As in the cluster that nonet up launches with the same choice.
                before = before.withVersion(agent, Versions.DEFAULT.of(agent));
            }
        }
        Upgrades upgrades = new Upgrades(before, targets);
        VersionCheck.requireUsable(before);
        upgraded.forEach(agent -> VersionCheck.requireUpgradable(upgrades.before(), upgrades.after(agent)));
        return upgrades;
    }

    private Set<Agent> upgraded(Set<Agent> inFrom, Set<Agent> inTo) {
        Set<Agent> named = EnumSet.noneOf(Agent.class);
        named.addAll(inFrom);
        named.addAll(inTo);
        Optional.ofNullable(system).ifPresent(named::add);
        return named.isEmpty() ? EnumSet.allOf(Agent.class) : named;
    }

    private void requireDifferent(Agent agent, String start, String target) {
        if (start.equals(target)) {
            throw wrong("--to: expected another version than " + start + ", the version of " + agent.title()
                    + " to upgrade from. Name a newer one with --to " + agent.label()
                    + "=VERSION, or an older one with --from " + agent.label() + "=VERSION.");
        }
    }

    private String onlyVersion(Topology topology, Agent agent, String option) {
        List<String> versions = topology.nodes(agent).stream()
                .map(node -> topology.versions(node).of(agent))
                .distinct()
                .toList();
        if (versions.size() > 1) {
            throw wrong(option + ": expected a version of " + agent.title() + ", since the nodes have several: "
                    + topology.versionsOf(agent));
        }
        return versions.get(0);
    }

    private Map<Agent, String> byAgent(String option, List<String> values) {
        Map<Agent, String> versions = new EnumMap<>(Agent.class);
        for (String value : values) {
            int equals = value.indexOf('=');
            Agent agent = equals < 0 ? system : agent(option, value.substring(0, equals));
            if (agent == null) {
                throw wrong("--from, --to: expected with --system consul or --system nomad, or as in " + option
                        + " nomad=" + value);
            }
            String version = value.substring(equals + 1);
            try {
                Versions.DEFAULT.with(agent, version);
            } catch (TopologyException e) {
                throw wrong(option + ": expected " + e.expected() + ", found " + e.found());
            }
            if (versions.put(agent, version) != null) {
                throw wrong(option + ": expected one version of " + agent.title() + ", found several");
            }
        }
        return versions;
    }

    private Agent agent(String option, String label) {
        List<Agent> allowed = system == null ? List.of(Agent.values()) : List.of(system);
        return allowed.stream()
                .filter(agent -> agent.label().equalsIgnoreCase(label))
                .findFirst()
                .orElseThrow(() -> wrong(option + ": expected "
                        + allowed.stream().map(Agent::label).collect(Collectors.joining(" or "))
                        + " before the equals sign, found " + label));
    }
}
