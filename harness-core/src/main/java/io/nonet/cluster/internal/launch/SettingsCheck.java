package io.nonet.cluster.internal.launch;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.internal.GoDuration;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.running.AgentReports;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.AgentSystems;
import io.nonet.observe.Observation.Step;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.EffectiveSettings;
import io.nonet.topology.internal.ReportedSettings;
import io.nonet.topology.profiles.internal.AgentProfiles;
import io.nonet.topology.versions.internal.Release;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks that the agents of a cluster that was launched with {@code --like} really run with the settings that Nonet has copied from the
 * user's configuration.
 */
final class SettingsCheck {
    private SettingsCheck() {}

    /** @throws MachineException if one does not. On a version that was never tested it only warns, since its report may mean something else */
    static void run(Cluster cluster, AgentReports agentReports, AgentSystems systems) {
        Topology topology = cluster.topology();
        if (topology.like().isEmpty()) {
            return;
        }
        for (AgentSystem system : systems.all()) {
            Map<NodeSpec, JsonNode> reports = Parallel.byItem(
                    system.agents(),
                    node -> agentReports.settings(system.agent(), List.of(node)).get(0));
            Set<String> unreported = new TreeSet<>();
            List<String> warnings = new ArrayList<>();
            reports.forEach((node, report) -> {
                ReportedSettings found = new ReportedSettings(
                        system.agent(),
                        EffectiveSettings.of(topology, node, system.agent()),
                        report,
                        GoDuration::parse);
                unreported.addAll(found.unreported());
                if (found.differences().isEmpty()) {
                    return;
                }
                String words = system.agent().title() + " does not run as Nonet has read "
                        + AgentProfiles.of(topology).get().folder() + ": "
                        + String.join("; ", found.differences())
                        + ". This is an error of Nonet's.";
                if (Release.untested(topology).isEmpty()) {
                    throw new MachineException(
                            node.name(),
                            words
                                    + "\n  What to do: report it. Until then, use a copy of the folder without these settings.");
                }
                warnings.add(words);
            });
            if (!unreported.isEmpty()) {
                warnings.add(system.agent().title() + " got these settings, but does not report them: "
                        + String.join(", ", unreported));
            }
            warnings.stream().distinct().forEach(warning -> cluster.timeline().record(Step.warning(warning)));
        }
    }
}
