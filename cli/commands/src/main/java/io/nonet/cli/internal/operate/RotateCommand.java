package io.nonet.cli.internal.operate;

import io.nonet.cli.internal.command.CliCommand;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cluster.CertificateRotation;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.operator.Operator;
import io.nonet.operator.internal.NodeWords;
import io.nonet.support.internal.MessageText;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "rotate",
        header = "Replace gossip keys, certificates or the CA.",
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

        private List<NodeSpec> leftBehind = List.of();

        @Override
        void change(Operator operator) {
            leftBehind = agent == null ? operator.rotateGossip() : operator.rotateGossip(agent);
        }

        @Override
        protected int finished(RunningCluster cluster) {
            return leftBehind.isEmpty() ? ExitCode.OK : ExitCode.FAILED;
        }
    }

    @Command(
            name = "certificates",
            header = "Give nodes new certificates.",
            description =
                    "Gives nodes new keys and certificates of the same CA, one by one. Reloads Consul and restarts Nomad, and"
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
                description = "How long they are valid, at least 10s. Default: as long as the CA.")
        private @Nullable Duration lifetime;

        @Option(
                names = "--reload",
                description = "Only reload Nomad, which then goes on showing Consul its old certificate.")
        private boolean reload;

        @Override
        protected void checkArguments() {
            if (lifetime != null && lifetime.toSeconds() < 10) {
                throw wrong("--lifetime: expected at least 10s, in which the agents can load it, found "
                        + MessageText.duration(lifetime));
            }
        }

        @Override
        void change(Operator operator) {
            var how = reload ? CertificateRotation.Nomad.RELOAD : CertificateRotation.Nomad.RESTART;
            if (lifetime != null) {
                operator.rotateCertificates(lifetime, how, array(words));
            } else if (reload) {
                operator.rotateCertificates(how, array(words));
            } else {
                operator.rotateCertificates(array(words));
            }
        }
    }

    @Command(
            name = "ca",
            header = "Replace the certificate authority (CA).",
            description =
                    "Lets all nodes trust a new CA, gives them and you its certificates, and removes the old one. The cluster"
                            + " then lasts for three more days. Needs no key of the old CA. Tasks keep running.",
            footer = {"  ./nonet rotate ca"})
    static final class Ca extends ChangeCommand {
        @Override
        void change(Operator operator) {
            operator.rotateCa();
        }

        @Override
        protected int finished(RunningCluster cluster) {
            terminal.say("Shells with nonet env have it already. For a browser, run nonet ui again.");
            return ExitCode.OK;
        }
    }
}
