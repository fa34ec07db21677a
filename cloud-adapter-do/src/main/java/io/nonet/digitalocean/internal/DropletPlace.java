package io.nonet.digitalocean.internal;

import io.nonet.cluster.internal.CacheFolder;
import io.nonet.cluster.internal.ClusterPlace;
import io.nonet.cluster.internal.Provisioner;
import io.nonet.digitalocean.internal.api.ApiAccess;
import io.nonet.digitalocean.internal.api.HttpExchange;
import io.nonet.digitalocean.internal.api.Pauses;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Finds the clusters on DigitalOcean that were launched from a working directory, and launches those of tests. */
public final class DropletPlace implements ClusterPlace {
    /** How long a command that has other work waits for an answer of the API. */
    private static final Duration CATCH_UP_LIMIT = Duration.ofSeconds(10);

    /** The account of the token in the environment variables. */
    public static DigitalOcean account(Path workingDirectory, Map<String, String> environment, Clock clock) {
        return account(workingDirectory, environment, clock, HttpExchange.DEFAULT_LIMIT);
    }

    private static DigitalOcean account(
            Path workingDirectory, Map<String, String> environment, Clock clock, Duration callLimit) {
        return new DigitalOcean(
                new HttpExchange(ApiAccess.from(environment), callLimit),
                Pauses.real(),
                clock,
                Journal.of(workingDirectory, clock).folder(),
                Optional.of(new Reapers(environment, clock)));
    }

    /** The provisioner for the clusters of a working directory. It needs the token only once it calls the API. */
    public static DropletProvisioner provisioner(Path workingDirectory, Map<String, String> environment, Clock clock) {
        return DropletProvisioner.of(
                () -> account(workingDirectory, environment, clock), workingDirectory, environment);
    }

    @Override
    public Optional<Provisioner> holding(
            String cluster, Path workingDirectory, Map<String, String> environment, Clock clock) {
        return provisioner(workingDirectory, environment, clock).holding(cluster, clock.instant());
    }

    @Override
    public Optional<Provisioner> forTests(
            String provider,
            Path workingDirectory,
            Properties properties,
            Map<String, String> environment,
            Clock clock) {
        if (!provider.equals("digitalocean")) {
            return Optional.empty();
        }
        BuildSettings settings = BuildSettings.read(properties, environment);
        Budget budget = Budget.ofThisBuild(
                settings.budget(), CacheFolder.of(environment).resolve("budgets"), clock);
        return Optional.of(new BuildProvisioner(
                account(workingDirectory, environment, clock), workingDirectory, settings, budget, clock));
    }

    @Override
    public void catchUp(Path workingDirectory, Map<String, String> environment, Clock clock, Consumer<String> say) {
        Supplier<DigitalOcean> account = () -> account(workingDirectory, environment, clock, CATCH_UP_LIMIT);
        new OverdueRunRemoval(
                        new Reapers(environment, clock),
                        workingDirectory.toAbsolutePath().normalize(),
                        account,
                        Pauses.real(),
                        say)
                .run();
    }
}
