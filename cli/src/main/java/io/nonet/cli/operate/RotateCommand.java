package io.nonet.cli.operate;

import io.nonet.cli.command.CliCommand;
import io.nonet.cli.command.HumanText;
import io.nonet.cli.command.NodeWords;
import io.nonet.cluster.AgentSystem;
import io.nonet.cluster.CertificateRotation;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.GossipRotation;
import io.nonet.cluster.UnfinishedOperation;
import io.nonet.pipeline.internal.host.InterruptHandler;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.pki.ClusterSecrets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "rotate",
        header = "Replace gossip keys, certificates or the authority.",
        description = "Does so while the cluster runs, in the steps that the vendors describe.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {RotateCommand.Gossip.class, RotateCommand.Certificates.class, RotateCommand.Ca.class},
        footer = {
            "  ./nonet rotate gossip",
            "  ./nonet rotate certificates nomad-client-0 --lifetime 30s",
            "  ./nonet rotate ca"
        })
public final class RotateCommand extends CliCommand {
    @Override
    public Integer call() {
        throw wrong("expected gossip, certificates or ca after rotate");
    }

    @Command(
            name = "gossip",
            header = "Replace the gossip keys.",
            description =
                    "Installs a new key on all members, lets them use it, and removes all others. Refuses while a member is away,"
                            + " since it could not come back. After --force it needs nonet node replace, without --keep-data.",
            footer = {"  ./nonet rotate gossip", "  ./nonet rotate gossip --agent consul --force"})
    static final class Gossip extends ChangeCommand {
        @Option(names = "--agent", paramLabel = "AGENT", description = "consul or nomad. Default: both.")
        private @Nullable Agent agent;

        @Override
        void change(Cluster cluster, InterruptHandler handler) {
            List<AgentSystem> systems = agent == null
                    ? cluster.systems()
                    : List.of(agent == Agent.CONSUL ? cluster.consulSystem() : cluster.nomadSystem());
            Set<NodeSpec> away = new LinkedHashSet<>();
            UnfinishedOperation whole = UnfinishedOperation.of(
                    "rotate gossip",
                    systems.stream().map(system -> system.agent().title()).toList(),
                    agent == null ? List.of() : List.of("--agent", agent.label()));
            cluster.operations().asOne(whole, () -> {
                // Before the first key changes.
                systems.stream().skip(1).forEach(system -> GossipRotation.on(cluster, system)
                        .requireAllMembers());
                for (AgentSystem system : systems) {
                    GossipRotation rotation = GossipRotation.on(cluster, system);
                    rotation.run();
                    terminal.print(system.agent().title() + " has a new gossip key.");
                    // A fault may also have begun meanwhile.
                    if (isForced() || !cluster.directory().activeFaults().isEmpty()) {
                        away.addAll(rotation.away());
                    }
                }
            });
            if (!away.isEmpty()) {
                leftBroken("these nodes have missed the new key, and cannot come back: " + names(List.copyOf(away))
                        + ".\n  What to do: give them new machines with nonet node replace, without --keep-data.");
            }
        }
    }

    @Command(
            name = "certificates",
            header = "Give nodes new certificates.",
            description =
                    "Gives nodes new keys and certificates of the same authority, one by one. Reloads Consul and restarts Nomad, and"
                            + " checks that they show the new one. Tasks keep running.",
            footer = {
                "  ./nonet rotate certificates",
                "  ./nonet rotate certificates nomad-client-0 --lifetime 30s",
                "  ./nonet rotate certificates nomad-client-0 --reload"
            })
    static final class Certificates extends ChangeCommand {
        @Parameters(
                arity = "0..*",
                paramLabel = "NODE",
                completionCandidates = NodeWords.Candidates.class,
                description = NodeWords.HELP + " Default: all nodes.")
        private List<String> words = new ArrayList<>();

        @Option(
                names = "--lifetime",
                paramLabel = "DURATION",
                description = "How long they are valid, at least 10s. Default: as long as the authority.")
        private @Nullable Duration lifetime;

        @Option(
                names = "--reload",
                description = "Only reload Nomad, which then goes on showing Consul its old certificate.")
        private boolean reload;

        @Override
        void checkArguments() {
            if (lifetime != null && lifetime.toSeconds() < 10) {
                throw wrong("--lifetime: expected at least 10s, in which the agents can load it, found "
                        + HumanText.duration(lifetime));
            }
        }

        @Override
        void change(Cluster cluster, InterruptHandler handler) {
            List<NodeSpec> nodes = words.isEmpty() ? cluster.topology().nodes() : nodes(cluster, words);
            CertificateRotation.on(cluster)
                    .renew(
                            nodes,
                            Optional.ofNullable(lifetime),
                            reload ? CertificateRotation.Nomad.RELOAD : CertificateRotation.Nomad.RESTART);
            terminal.print("New certificates" + (lifetime == null ? "" : " for " + HumanText.duration(lifetime)) + ": "
                    + names(nodes) + ".");
        }
    }

    @Command(
            name = "ca",
            header = "Replace the certificate authority.",
            description =
                    "Lets all nodes trust a new authority, gives them and you its certificates, and removes the old one. The cluster"
                            + " then lasts for three more days. Needs no key of the old authority. Tasks keep running.",
            footer = {"  ./nonet rotate ca"})
    static final class Ca extends ChangeCommand {
        @Override
        void change(Cluster cluster, InterruptHandler handler) {
            CertificateRotation.on(cluster).replaceAuthority(ClusterSecrets.DEFAULT_LIFETIME);
            terminal.print("Cluster " + name() + " has a new certificate authority.");
            terminal.say("Shells with nonet env have it already. For a browser, run nonet ui again.");
        }
    }
}
