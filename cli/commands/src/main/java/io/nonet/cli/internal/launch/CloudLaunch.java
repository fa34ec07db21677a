package io.nonet.cli.internal.launch;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.nonet.cli.internal.command.CliCommand.CommandOptions;
import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.Terminal;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.Keep;
import io.nonet.digitalocean.internal.Binaries;
import io.nonet.digitalocean.internal.DigitalOcean;
import io.nonet.digitalocean.internal.DropletProvisioner;
import io.nonet.digitalocean.internal.LaunchPlan;
import io.nonet.digitalocean.internal.OperatorAddress;
import io.nonet.digitalocean.internal.Quote;
import io.nonet.digitalocean.internal.RunId;
import io.nonet.digitalocean.internal.Sizes;
import io.nonet.digitalocean.internal.setup.MachineSetUp;
import io.nonet.support.internal.MessageText;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The options for a launch on DigitalOcean, and its preparation: shows what it costs, and creates nothing before the
 * user has accepted the price.
 */
public final class CloudLaunch extends CommandOptions {
    public static final String DRY_RUN =
            "Launch nothing. With --like, list what becomes of each setting. On DigitalOcean, check whether the launch is possible, and what it costs.";

    /** The names of these options. */
    public static final List<String> OPTIONS = List.of("--region", "--size", "--max-cost", "--yes", "--operator");

    /** Shorter than on Docker, since droplets cost money every hour. */
    public static final Duration DEFAULT_LIFETIME = Duration.ofHours(4);

    /** Launching and setting up droplets can take this long. */
    private static final Duration SHORTEST_LIFETIME = Duration.ofMinutes(10);

    /** The part of the shortest lifetime that the checks and the question may take. */
    private static final Duration TO_ACCEPT = Duration.ofMinutes(2);

    /** The most decimal places of a price. With an exponent such as 999999999 it would be too long to print. */
    private static final int MOST_DIGITS = 9;

    @Option(names = "--region", paramLabel = "REGION", description = "On DigitalOcean: the region, such as sgp1.")
    private @Nullable String region;

    @Option(
            names = "--size",
            paramLabel = "[ROLE=]SIZE",
            description = "On DigitalOcean: the size of all droplets, or with ROLE= of one role's. Repeatable. Default:"
                    + " s-1vcpu-1gb, and nomad-client=s-1vcpu-2gb.")
    private List<String> sizes = List.of();

    @Option(
            names = "--max-cost",
            paramLabel = "DOLLARS",
            description = "On DigitalOcean: the highest price per hour for all droplets together, such as 0.15.")
    private @Nullable BigDecimal mostCost;

    @Option(names = "--yes", description = "On DigitalOcean: accept the price without being asked.")
    private boolean yes;

    @Option(
            names = "--operator",
            paramLabel = "ADDRESS",
            description =
                    "On DigitalOcean: the only IP address that may connect to the droplets. Default: NONET_OPERATOR, or else this"
                            + " host's, according to checkip.amazonaws.com.")
    private @Nullable String operator;

    private @Nullable MachineSetUp setUp;

    /** The address in {@code --operator}. */
    private Optional<OperatorAddress> operator() {
        try {
            return Optional.ofNullable(operator).map(OperatorAddress::parse);
        } catch (IllegalArgumentException e) {
            throw wrong("--operator: " + e.getMessage());
        }
    }

    /**
     * Returns the price. Creates nothing.
     *
     * @throws EnvironmentUnusableException if the launch is not possible
     */
    public Quote quote(CliContext context, Topology topology, Duration lifetime, Binaries binaries) {
        if (lifetime.compareTo(SHORTEST_LIFETIME) < 0) {
            throw wrong("--ttl: expected at least 10m on DigitalOcean, where a launch can take that long");
        }
        if (region == null) {
            throw wrong("--region: expected with --on digitalocean, such as --region sgp1");
        }
        // Throws if the address is not valid.
        operator();
        if (mostCost != null && (mostCost.signum() <= 0 || Math.abs((long) mostCost.scale()) > MOST_DIGITS)) {
            throw wrong("--max-cost: expected dollars an hour above 0, such as 0.15, found " + mostCost);
        }
        Map<Role, String> byRole = sizes();
        DigitalOcean account = context.droplets().account();
        if (binaries == Binaries.UPLOAD) {
            context.host().prepare();
        }
        setUp = binaries.setUp(topology, context.environment(), context.engine(), context.terminal()::say);
        RunId run = RunId.begin(topology.name(), context.clock());
        LaunchPlan plan = new LaunchPlan(
                run, run.started().plus(lifetime), topology, region, byRole, Optional.ofNullable(mostCost));
        return account.check(plan);
    }

    /** The options that repeat the launch. Whoever repeats it accepts the price anew. */
    List<String> words() {
        List<String> words = new ArrayList<>(List.of("--on", "digitalocean", "--region", String.valueOf(region)));
        sizes.forEach(size -> words.addAll(List.of("--size", size)));
        Optional.ofNullable(mostCost).ifPresent(cost -> words.addAll(List.of("--max-cost", cost.toString())));
        return words;
    }

    private Map<Role, String> sizes() {
        try {
            return Sizes.byRole(sizes);
        } catch (IllegalArgumentException e) {
            throw wrong("--size: " + e.getMessage());
        }
    }

    /** The result of {@code --dry-run}. */
    public static String describe(Quote quote, boolean json) {
        if (!json) {
            return "The launch is possible, from image " + quote.image() + " in private network " + quote.range()
                    + ".\n" + price(quote);
        }
        return JsonNodeFactory.instance
                .objectNode()
                .put("region", quote.plan().region())
                .put("image", quote.image())
                .put("range", quote.range().toString())
                .put("droplets", quote.plan().topology().nodes().size())
                .put("dollarsAnHour", quote.hourly())
                .put("dollarsUntilExpiry", quote.untilExpiry())
                .put("dollarsAMonth", quote.monthly())
                .put("expires", quote.plan().expires().toString())
                .toPrettyString();
    }

    private static String price(Quote quote) {
        LaunchPlan plan = quote.plan();
        Duration lifetime = Duration.between(plan.run().started(), plan.expires());
        return quote + ", $" + quote.untilExpiry().toPlainString() + " for " + MessageText.duration(lifetime) + ".\n"
                + "Nonet removes them after that time at the latest. " + quote.ifComputerIsOff();
    }

    /**
     * Shows the price, and asks the user to accept it unless {@code --yes} is given. Returns the launch, which is yet to run.
     *
     * @throws EnvironmentUnusableException if the user does not accept, or accepts too late
     */
    public Launch accept(CliContext context, Quote quote, Duration limit, Keep keep, String command) {
        DigitalOcean account = context.droplets().account();
        context.terminal().say(price(quote));
        Quote accepted = yes ? quote : confirm(context, quote);
        // The time of expiry was fixed before the user was asked.
        Duration left = Duration.between(context.clock().instant(), quote.plan().expires());
        if (left.plus(TO_ACCEPT).compareTo(SHORTEST_LIFETIME) < 0) {
            throw new EnvironmentUnusableException(
                    "The price was accepted too late: the cluster would expire before it is ready.",
                    "Launch again, with --yes or a longer --ttl.");
        }
        OperatorAddress operator = operator().orElseGet(() -> OperatorAddress.from(context.environment()));
        DropletProvisioner droplets = DropletProvisioner.launching(
                account,
                context.workingDirectory(),
                accepted,
                operator,
                requireNonNull(setUp, "a launch without a quote"));
        context.terminal()
                .say("Creating the droplets. From any host, this removes them: ./nonet down --on digitalocean --run "
                        + accepted.plan().run());
        Map<String, String> images = Map.of("digitalocean", accepted.image());
        return new Launch(context, droplets, images, quote.plan().topology(), left, limit, keep, command);
    }

    private Quote confirm(CliContext context, Quote quote) {
        if (!Terminal.isInteractive()) {
            throw wrong("--yes: expected, since there is no terminal to confirm the price on; nothing was created");
        }
        if (!context.terminal().confirms("Launch the cluster for this price?")) {
            throw new EnvironmentUnusableException(
                    "The price was not accepted; nothing was created.", "Answer y, or use --yes.");
        }
        return checkAgain(context.droplets().account(), quote);
    }

    /**
     * Checks the launch again, since the user may have taken long to answer.
     *
     * @throws EnvironmentUnusableException if it is no longer possible, or has another price
     */
    static Quote checkAgain(DigitalOcean account, Quote accepted) {
        Quote now = account.check(accepted.plan());
        if (now.hourly().compareTo(accepted.hourly()) != 0) {
            throw new EnvironmentUnusableException(
                    "The launch costs $" + now.hourly().toPlainString() + " an hour now, not $"
                            + accepted.hourly().toPlainString() + " as accepted; nothing was created.",
                    "Run the command again to accept the new price.");
        }
        return now;
    }
}
