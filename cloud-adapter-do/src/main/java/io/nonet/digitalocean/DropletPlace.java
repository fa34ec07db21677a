package io.nonet.digitalocean;

import io.nonet.cluster.ClusterPlace;
import io.nonet.cluster.Provisioner;
import io.nonet.cluster.internal.CacheFolder;
import io.nonet.digitalocean.api.ApiAccess;
import io.nonet.digitalocean.api.HttpExchange;
import io.nonet.digitalocean.api.Pauses;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/** Finds the clusters on DigitalOcean that were launched from a working directory, and launches those of tests. */
public final class DropletPlace implements ClusterPlace {
    /** Beside the folders of clusters, whose names cannot begin with a dot. */
    private static final String JOURNALS = ".nonet/.digitalocean";

    /** The account of the token in the environment variables. */
    public static DigitalOcean account(Path workingDirectory, Map<String, String> environment, Clock clock) {
        HttpExchange exchange = new HttpExchange(ApiAccess.from(environment), HttpExchange.DEFAULT_LIMIT);
        return new DigitalOcean(exchange, Pauses.real(), clock, workingDirectory.resolve(JOURNALS));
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
    public List<String> leftovers(Path workingDirectory) {
        return provisioner(workingDirectory, Map.of(), Clock.systemUTC()).abandoned().stream()
                .map(run -> "A command or a test that was killed has left run " + run
                        + " on DigitalOcean, which costs money." + " Remove it: nonet sweep --on digitalocean, in "
                        + workingDirectory)
                .toList();
    }
}
