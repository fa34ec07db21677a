package io.nonet.cli.internal.operate;

import io.nonet.cli.internal.host.InterruptHandler;
import io.nonet.cluster.internal.Words;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.operator.Operator;
import io.nonet.operator.internal.NodeWords;
import io.nonet.topology.Agent;
import io.nonet.topology.TopologyException;
import io.nonet.topology.Versions;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "upgrade",
        header = "Upgrade Consul or Nomad on a running cluster.",
        description = {
            "Upgrades agents one by one: servers before clients, and the leader as the last server. After"
                    + " each it waits until autopilot is healthy and the cluster is ready, and after a Consul agent"
                    + " until the node's services pass their checks again. Tasks keep running.",
            "Ctrl-C finishes the current node and stops; the same command continues with the others."
                    + " Downgrades, and upgrades that HashiCorp does not support, are refused."
        },
        footer = {
            "  ./nonet upgrade --nomad 1.6.3",
            "  ./nonet upgrade nomad-server --nomad 1.6.3",
            "  ./nonet upgrade consul-0 nomad-client-2 --consul 1.14.3 --name other"
        })
public final class UpgradeCommand extends ChangeCommand {
    @Parameters(
            paramLabel = "NODE",
            arity = "0..*",
            completionCandidates = NodeWords.Candidates.class,
            description = NodeWords.HELP + " Default: all nodes.")
    private List<String> nodes = new ArrayList<>();

    @Option(names = "--consul", paramLabel = "VERSION", description = "The new version of Consul.")
    private @Nullable String consul;

    @Option(names = "--nomad", paramLabel = "VERSION", description = "The new version of Nomad.")
    private @Nullable String nomad;

    @Override
    protected void checkArguments() {
        if (consul == null && nomad == null) {
            throw wrong("expected --consul VERSION, --nomad VERSION or both");
        }
        requireVersion(Agent.CONSUL, consul);
        requireVersion(Agent.NOMAD, nomad);
    }

    private void requireVersion(Agent agent, @Nullable String version) {
        try {
            if (version != null) {
                Versions.DEFAULT.with(agent, version);
            }
        } catch (TopologyException e) {
            throw wrong("--" + agent.label() + ": expected " + e.expected() + ", found " + e.found());
        }
    }

    @Override
    RunningCluster open() {
        return context.attach(name());
    }

    @Override
    void change(Operator operator) {
        if (consul != null && nomad != null) {
            operator.upgradeBoth(consul, nomad, array(nodes));
        } else if (consul != null) {
            operator.upgrade(Agent.CONSUL, consul, array(nodes));
        } else if (nomad != null) {
            operator.upgrade(Agent.NOMAD, nomad, array(nodes));
        }
    }

    @Override
    protected void interrupted(InterruptHandler handler, RunningCluster cluster) {
        terminal.say("nonet: interrupted; finishing the node that is being upgraded ...");
        handler.awaitStep();
        terminal.say("nonet: cluster %s runs %s\n  Continue with: %s"
                .formatted(cluster.name(), Words.versions(cluster.topology()), typedCommandLine()));
    }
}
