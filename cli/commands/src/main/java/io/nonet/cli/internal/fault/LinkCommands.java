package io.nonet.cli.internal.fault;

import io.nonet.chaos.link.Effect;
import io.nonet.chaos.link.Scope;
import io.nonet.operator.Operator;
import io.nonet.operator.internal.NodeWords;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code nonet slow} and {@code nonet loss}, which affect the traffic between two nodes. */
public final class LinkCommands {
    private LinkCommands() {}

    @Command(
            name = "slow",
            header = "Delay, throttle or cut short TCP connections.",
            description = "Affects the TCP connections between two nodes, or between this host and a node, in both"
                    + " directions, and verifies the effect. The host stands for callers on this host: your own,"
                    + " and nonet's commands too. " + NetworkCommand.SERVICES
                    + " Their open connections are reset first.",
            footer = {
                "  ./nonet slow consul-0 consul-1 --latency 200ms --jitter 50ms",
                "  ./nonet slow leader:nomad nomad-client-0 --bandwidth 10 --for 1m",
                "  ./nonet slow service:web service:db --latency 300ms",
                "  ./nonet slow consul-0 consul-1 --slice 100 --pause 5ms",
                "  ./nonet slow host leader:nomad --latency 300ms --service nomad"
            })
    public static final class Slow extends LinkFaultCommand {
        @Parameters(
                index = "0",
                paramLabel = "NODE",
                completionCandidates = NodeWords.Candidates.class,
                description = "The first side. " + NodeWords.HELP + " Or host.")
        private String one = "";

        @ArgGroup(multiplicity = "1")
        private How how = new How();

        @Option(
                names = "--protocol",
                paramLabel = "PROTOCOL",
                description = "tcp or udp. Default: tcp. UDP supports only --latency, and only if the kernel has netem;"
                        + " if not, the command says why and exits with 3.")
        private Protocol protocol = Protocol.TCP;

        @Option(
                names = "--service",
                paramLabel = "SERVICE",
                description = "Whose traffic: consul, nomad or all. Default: all.")
        private Scope.Services services = Scope.Services.ALL;

        private enum Protocol {
            TCP,
            UDP
        }

        static final class How {
            @ArgGroup(exclusive = false)
            private @Nullable Latency latency;

            @ArgGroup(exclusive = false)
            private @Nullable Slice slice;

            @Option(
                    names = "--bandwidth",
                    paramLabel = "KB",
                    description = "Limit each connection to this many kilobytes per second, in each direction.")
            private @Nullable Integer bandwidth;

            @Option(
                    names = "--limit",
                    paramLabel = "BYTES",
                    description = "Close each connection after this many bytes.")
            private @Nullable Integer limit;

            @Option(
                    names = "--slow-close",
                    paramLabel = "TIME",
                    description = "Delay the closing of connections, by 20ms to 1m.")
            private Duration slowClose = Duration.ZERO;

            Effect effect() {
                if (latency != null) {
                    return new Effect.Latency(latency.time, latency.jitter);
                }
                if (slice != null) {
                    return new Effect.Slice(slice.bytes, slice.pause);
                }
                if (bandwidth != null) {
                    return new Effect.Bandwidth(bandwidth);
                }
                return limit != null ? new Effect.LimitData(limit) : new Effect.SlowClose(slowClose);
            }
        }

        static final class Latency {
            @Option(
                    names = "--latency",
                    paramLabel = "TIME",
                    required = true,
                    description = "Delay in each direction, from 20ms to 4s.")
            private Duration time = Duration.ZERO;

            @Option(
                    names = "--jitter",
                    paramLabel = "TIME",
                    description = "Random variation of the delay, up or down. Default: none.")
            private Duration jitter = Duration.ZERO;
        }

        static final class Slice {
            @Option(
                    names = "--slice",
                    paramLabel = "BYTES",
                    required = true,
                    description = "Split the data into pieces of this size.")
            private int bytes;

            @Option(
                    names = "--pause",
                    paramLabel = "TIME",
                    required = true,
                    description = "Wait this long after each piece.")
            private Duration pause = Duration.ZERO;
        }

        @Override
        protected void checkArguments() {
            how.effect();
        }

        @Override
        protected void inject(Operator operator) {
            between(operator, one, new Scope(Scope.Protocols.valueOf(protocol.name()), services), how.effect());
        }
    }

    @Command(
            name = "loss",
            header = "Drop a percentage of the packets between two nodes or services.",
            description = "Drops a percentage of the UDP packets that the gossip of Consul and Nomad uses between two"
                    + " nodes, in both directions, and measures the loss. " + NetworkCommand.SERVICES
                    + " It then drops packets of TCP, too.",
            footer = {
                "  ./nonet loss nomad-server-0 nomad-server-1 --percent 30",
                "  ./nonet loss service:web service:db --percent 10"
            })
    public static final class Loss extends LinkFaultCommand {
        @Parameters(
                index = "0",
                paramLabel = "NODE",
                completionCandidates = NodeWords.Candidates.class,
                description = "The first side. " + NodeWords.HELP)
        private String one = "";

        @Option(names = "--percent", paramLabel = "N", required = true, description = "The percentage to drop.")
        private int percent;

        @Override
        protected void inject(Operator operator) {
            between(operator, one, new Scope(Scope.Protocols.UDP, Scope.Services.ALL), new Effect.Loss(percent));
        }
    }

    /** A command that affects the traffic between two nodes. */
    abstract static class LinkFaultCommand extends NetworkCommand {
        @Parameters(
                index = "1",
                paramLabel = "NODE",
                completionCandidates = NodeWords.Candidates.class,
                description = "The second side.")
        private String other = "";

        @Option(names = "--one-way", description = "Affect only traffic from the first node to the second.")
        private boolean oneWay;

        final void between(Operator operator, String one, Scope scope, Effect effect) {
            if (!isPlain(oneWay)) {
                network(operator, Optional.of(effect), scope, oneWay).partition(one, other);
            } else if (effect instanceof Effect.Loss loss) {
                operator.loss(one, other, loss.percent());
            } else {
                operator.slow(one, other, effect);
            }
        }
    }
}
