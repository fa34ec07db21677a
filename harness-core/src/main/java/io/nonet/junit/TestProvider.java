package io.nonet.junit;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.ClusterPlace;
import io.nonet.cluster.internal.Provisioner;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses where the clusters of a test run are, by the system properties {@code nonet.on} and {@code nonet.cluster}.
 *
 * @param folder the one that contains {@code .nonet/}
 */
record TestProvider(Path folder, Supplier<Provisioner> connect) {
    private static final Logger LOG = LoggerFactory.getLogger(TestProvider.class);

    /** @param running the name of the running cluster; empty to launch some */
    static TestProvider choose(
            RunSettings settings, Optional<String> running, Path here, Map<String, String> environment, Clock clock) {
        Path usual = settings.workingDirectory();
        Path project = ProjectFolder.projectOf(here);
        places().forEach(place -> place.catchUp(project, environment, clock, LOG::warn));
        if (running.isPresent()) {
            String name = running.get();
            Optional<Path> ofDroplets = Stream.concat(ProjectFolder.upwards(usual), ProjectFolder.upwards(here))
                    .filter(folder -> Files.exists(
                            ClusterDirectory.of(folder, name).path().resolve("droplets.json")))
                    .findFirst();
            Path folder = ofDroplets.orElse(usual);
            return new TestProvider(
                    folder,
                    () -> ClusterPlace.find(name, folder, environment, clock).orElseGet(() -> {
                        if (ofDroplets.isPresent()) {
                            throw withoutAdapter("Cluster " + name + " is on DigitalOcean");
                        }
                        return settings.docker();
                    }));
        }
        return settings.cloud()
                .map(cloud -> new TestProvider(
                        project,
                        () -> places().flatMap(place ->
                                        place
                                                .forTests(cloud, project, settings.properties(), environment, clock)
                                                .stream())
                                .findFirst()
                                .orElseThrow(() -> withoutAdapter("nonet.on asks for DigitalOcean"))))
                .orElse(new TestProvider(usual, settings::docker));
    }

    private static Stream<ClusterPlace> places() {
        return ServiceLoader.load(ClusterPlace.class).stream().map(ServiceLoader.Provider::get);
    }

    private static EnvironmentUnusableException withoutAdapter(String need) {
        return new EnvironmentUnusableException(
                need + ", but the artifact io.nonet:nonet-cloud-adapter-do is not on the class path of the tests.",
                "Add it as a dependency with the scope test, in the version of Nonet's other artifacts.");
    }
}
