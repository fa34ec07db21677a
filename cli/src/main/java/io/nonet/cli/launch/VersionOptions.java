package io.nonet.cli.launch;

import io.nonet.cli.command.CliCommand.CommandOptions;
import io.nonet.cli.command.CliContext;
import io.nonet.cluster.VersionCheck;
import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import io.nonet.topology.Versions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options {@code --consul} and {@code --nomad}, which choose the versions to launch. */
public final class VersionOptions extends CommandOptions {
    @Option(
            names = "--consul",
            paramLabel = "[WHERE=]VERSION",
            description = "The version of Consul, such as 1.15.4. Put a role or a node before it to set only theirs,"
                    + " such as consul-1=1.15.4. Repeatable. Default: as in the topology file, if there is one, else"
                    + " the default version.")
    private List<String> consul = new ArrayList<>();

    @Option(names = "--nomad", paramLabel = "[WHERE=]VERSION", description = "The version of Nomad; see --consul.")
    private List<String> nomad = new ArrayList<>();

    /** The versions given for an agent, in the form that {@link Topology#withVersion} takes. */
    public List<String> of(Agent agent) {
        return agent == Agent.CONSUL ? consul : nomad;
    }

    public boolean areGiven() {
        return !consul.isEmpty() || !nomad.isEmpty();
    }

    /**
     * Builds a machine image with the user's own programs, and chooses their versions. Does nothing without a folder.
     *
     * @param binaries the folder with the programs
     * @throws ParameterException if there is no such folder, or if several versions of an agent were given
     */
    public void useOwnPrograms(Optional<String> binaries, CliContext context) {
        if (binaries.isEmpty()) {
            return;
        }
        Path folder = Path.of(binaries.get());
        if (!Files.isDirectory(folder)) {
            throw wrong("--binaries: expected a folder with consul, nomad or both, found " + folder);
        }
        for (Agent agent : Agent.values()) {
            if (of(agent).size() > 1 || of(agent).stream().anyMatch(version -> version.contains("="))) {
                throw wrong("--" + agent.label() + ": expected one version for all nodes, since --binaries is given");
            }
        }
        Versions own = context.engine()
                .get()
                .prepare(folder, consul.stream().findFirst(), nomad.stream().findFirst(), context.terminal()::say);
        consul = List.of(own.consul());
        nomad = List.of(own.nomad());
    }

    /**
     * The topology with the given versions.
     *
     * @throws ParameterException if a version is not valid, or is for a node that does not exist
     * @throws io.nonet.cluster.EnvironmentUnusableException if Nonet does not launch clusters of these versions
     */
    public Topology applyTo(Topology topology) {
        Topology changed = topology;
        for (Agent agent : Agent.values()) {
            for (String asked : of(agent)) {
                try {
                    changed = changed.withVersion(agent, asked);
                } catch (TopologyException e) {
                    throw wrong("--" + agent.label() + ": expected " + e.expected() + ", found " + e.found());
                }
            }
        }
        VersionCheck.requireUsable(changed);
        return changed;
    }

    /** These options as words of a command line. */
    public List<String> words() {
        List<String> words = new ArrayList<>();
        for (Agent agent : Agent.values()) {
            of(agent).forEach(version -> words.addAll(List.of("--" + agent.label(), version)));
        }
        return words;
    }
}
