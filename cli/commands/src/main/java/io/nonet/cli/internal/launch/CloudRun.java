package io.nonet.cli.internal.launch;

import io.nonet.cli.internal.command.CliCommand.CommandOptions;
import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.host.CommandReport;
import io.nonet.cluster.Keep;
import io.nonet.cluster.internal.launch.ClusterLauncher;
import io.nonet.digitalocean.internal.Binaries;
import io.nonet.digitalocean.internal.Quote;
import io.nonet.support.internal.MessageText;
import io.nonet.topology.Topology;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options with which a command does its work on droplets that it launches, and removes afterwards. */
public final class CloudRun extends CommandOptions {
    private static final Duration LONGEST_LIFETIME = Duration.ofDays(7);

    @Mixin
    private final ProviderOption provider = new ProviderOption();

    @Mixin
    private final CloudLaunch launch = new CloudLaunch();

    @Option(
            names = "--ttl",
            paramLabel = "TIME",
            description =
                    "On DigitalOcean: the time after which the droplets are removed, even if the run has not ended. Default: 4h.")
    private Duration lifetime = CloudLaunch.DEFAULT_LIFETIME;

    private Optional<String> binaries = Optional.empty();

    public boolean isChosen() {
        return provider.isCloud();
    }

    /**
     * Checks the options. If DigitalOcean is chosen, the caller must ignore {@code --binaries}.
     *
     * @param excluded the command's options that do not go with DigitalOcean
     */
    public void check(Optional<String> binaries, String... excluded) {
        CloudLaunch.OPTIONS.forEach(provider::requireCloudFor);
        provider.requireCloudFor("--ttl");
        if (!isChosen()) {
            return;
        }
        this.binaries = binaries.filter(provider::isWord);
        if (lifetime.compareTo(LONGEST_LIFETIME) > 0) {
            throw wrong("--ttl: expected at most " + MessageText.duration(LONGEST_LIFETIME));
        }
        for (String option : excluded) {
            if (isGiven(option)) {
                throw wrong(option + ": expected without --on digitalocean, which launches one cluster for one run."
                        + " For more, use nonet up --on digitalocean, and then only --cluster");
            }
        }
    }

    /** The options that repeat the run. */
    public List<String> words() {
        return Stream.concat(launch.words().stream(), binaries.stream().flatMap(word -> Stream.of("--binaries", word)))
                .toList();
    }

    /** Prints whether the launch is possible, and its price. Creates nothing. */
    public void dryRun(CliContext context, Topology topology, boolean json) {
        context.terminal().print(CloudLaunch.describe(quote(context, topology), json));
    }

    /**
     * Has the user accept the price, launches the cluster, and does the work. Removes the cluster afterwards, also after a failure or a signal.
     *
     * @param command the command line for the record of the launch, without secrets
     * @param work gets the cluster's name, and returns the exit code
     */
    public int run(CliContext context, Topology topology, String command, ToIntFunction<String> work) {
        Quote quote = quote(context, topology);
        CommandReport.removeEarlier(context.host());
        String name = quote.plan().topology().name();
        AtomicReference<BigDecimal> cost = new AtomicReference<>(quote.minimum());
        int exit = launch.accept(context, quote, ClusterLauncher.DEFAULT_LIMIT, Keep.NEVER, command)
                .runFor(() -> {
                    try {
                        return work.applyAsInt(name);
                    } finally {
                        if (!quote.plan().expires().isAfter(context.clock().instant())) {
                            context.terminal()
                                    .say("nonet: the droplets ended at their --ttl of " + MessageText.duration(lifetime)
                                            + ", before the run did. Give it a longer one.");
                        }
                        context.terminal().say("nonet: removing the droplets ...");
                        context.droplets().cost(name, context.clock().instant()).ifPresent(cost::set);
                    }
                });
        context.terminal()
                .say("nonet: nothing is left on DigitalOcean. The run in "
                        + quote.plan().region() + " has cost about $" + cost.get() + ".");
        return exit;
    }

    private Quote quote(CliContext context, Topology topology) {
        // Several runs may share an account.
        Topology named =
                topology.withName("test-" + UUID.randomUUID().toString().substring(0, 8));
        return launch.quote(context, named, lifetime, Binaries.choose(binaries, context.environment()));
    }
}
