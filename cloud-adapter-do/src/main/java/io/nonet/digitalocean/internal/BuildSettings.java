package io.nonet.digitalocean.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.digitalocean.internal.api.ApiAccess;
import io.nonet.digitalocean.internal.setup.MachineSetUp;
import io.nonet.docker.internal.DockerProvisioner;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The settings for tests on DigitalOcean, such as the budget and the region, as read from system properties and the environment.
 *
 * @param budget in US dollars, for the whole build
 */
public record BuildSettings(
        BigDecimal budget,
        String region,
        Map<Role, String> sizes,
        Supplier<OperatorAddress> operator,
        Function<Topology, MachineSetUp> setUp) {
    private static final Logger LOG = LoggerFactory.getLogger(BuildSettings.class);

    /** @throws EnvironmentUnusableException with all that is missing or invalid */
    static BuildSettings read(Properties properties, Map<String, String> environment) {
        List<String> problems = new ArrayList<>();
        String budget = properties.getProperty("nonet.budget", "").strip();
        if (!budget.matches("\\d{0,6}\\.?\\d{1,6}") || new BigDecimal(budget).signum() == 0) {
            problems.add(
                    "nonet.budget: expected the most US dollars that the whole build may spend, such as -Dnonet.budget=0.50"
                            + (budget.isEmpty() ? "" : ", found '" + budget + "'"));
        }
        String region = properties.getProperty("nonet.region", "").strip();
        if (region.isEmpty()) {
            problems.add("nonet.region: expected a region, such as -Dnonet.region=sgp1");
        }
        String size = properties.getProperty("nonet.size", "").strip();
        Map<Role, String> sizes = Map.of();
        try {
            sizes = Sizes.byRole(size.isEmpty() ? List.of() : List.of(size.split("\\s*,\\s*", -1)));
        } catch (IllegalArgumentException e) {
            problems.add("nonet.size: " + e.getMessage());
        }
        if (environment.getOrDefault(ApiAccess.TOKEN, "").isBlank()) {
            problems.add(ApiAccess.TOKEN + ": expected your API token in this environment variable");
        }
        if (!problems.isEmpty()) {
            throw new EnvironmentUnusableException(
                    "The tests cannot run on DigitalOcean; nothing was created.\n  - "
                            + String.join("\n  - ", problems),
                    "Set that, or leave out nonet.on to run them in Docker.");
        }
        Binaries binaries = Binaries.choose(Optional.empty(), environment);
        return new BuildSettings(
                new BigDecimal(budget),
                region,
                sizes,
                () -> OperatorAddress.from(environment),
                topology -> binaries.setUp(topology, environment, DockerProvisioner::connect, LOG::info));
    }
}
