package io.nonet.digitalocean;

import io.nonet.cluster.ClusterPlace;
import io.nonet.cluster.Provisioner;
import io.nonet.digitalocean.api.ApiAccess;
import io.nonet.digitalocean.api.HttpExchange;
import io.nonet.digitalocean.api.Pauses;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;

/** Finds the clusters on DigitalOcean that were launched from a working directory. */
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
        return DropletProvisioner.of(() -> account(workingDirectory, environment, clock), workingDirectory);
    }

    @Override
    public Optional<Provisioner> holding(
            String cluster, Path workingDirectory, Map<String, String> environment, Clock clock) {
        return provisioner(workingDirectory, environment, clock).holding(cluster, clock.instant());
    }
}
