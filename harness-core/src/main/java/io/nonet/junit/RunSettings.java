package io.nonet.junit;

import static java.util.Objects.requireNonNull;

import io.nonet.cluster.Keep;
import io.nonet.cluster.internal.Provisioner;
import io.nonet.docker.internal.DockerProvisioner;
import io.nonet.junit.internal.Scenario;
import io.nonet.support.internal.ShellWord;
import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import io.nonet.topology.Versions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The settings of a test run, from the system properties that {@link NonetExtension} lists.
 *
 * @param runs the folder for run folders
 * @param keep what to keep after each test; overrides the tests' own choice
 * @param cluster the name of the running cluster that all tests use; if empty, clusters are launched
 * @param seed the seed for everything random
 * @param ryuk whether to use Testcontainers' Ryuk, which removes the containers of killed processes
 * @param properties the system properties, for those that contain an agent's or a scenario's name
 */
record RunSettings(
        Path runs,
        Optional<Keep> keep,
        Optional<String> cluster,
        Optional<Long> seed,
        boolean ryuk,
        Properties properties) {
    private static final String GRADLE_TASK = "nonet.gradle.task";

    /**
     * Reads the settings.
     *
     * @throws IllegalArgumentException if a property has an invalid value
     */
    static RunSettings of(Properties properties) {
        RunSettings settings = new RunSettings(
                Path.of(properties.getProperty("nonet.runs", "runs"))
                        .toAbsolutePath()
                        .normalize(),
                Optional.ofNullable(properties.getProperty("nonet.keep")).map(RunSettings::parseKeep),
                Optional.ofNullable(properties.getProperty("nonet.cluster")),
                Optional.ofNullable(properties.getProperty("nonet.seed")).map(RunSettings::parseSeed),
                Boolean.parseBoolean(properties.getProperty("nonet.ryuk", "true")),
                properties);
        // An invalid version fails all tests, not only those that would use it.
        properties.stringPropertyNames().stream()
                .filter(name -> name.matches("nonet\\.(consul|nomad)(\\..*)?"))
                .forEach(settings::versions);
        if (settings.cloud().isPresent() && settings.cluster().isPresent()) {
            throw new IllegalArgumentException(
                    "The system properties nonet.on and nonet.cluster: expected one of them. The first launches clusters, and the second uses one that runs");
        }
        return settings;
    }

    /** The provider in {@code nonet.on}; empty for Docker. */
    Optional<String> cloud() {
        String provider = properties.getProperty("nonet.on", "");
        return switch (provider.toLowerCase(Locale.ROOT)) {
            case "", "docker" -> Optional.empty();
            case "digitalocean" -> Optional.of("digitalocean");
            default ->
                throw new IllegalArgumentException(
                        "The system property nonet.on: expected docker or digitalocean, found " + provider);
        };
    }

    /** The folder for {@code .nonet/<cluster>/}, with the operators' certificates of running clusters. */
    Path workingDirectory() {
        return requireNonNull(runs.getParent(), "the parent of " + runs);
    }

    /**
     * Returns a test's topology with the versions from the system properties. For each agent, the property for the test's scenario comes
     * first. The property for all tests applies only if the test does not choose a version itself, by its annotation or by a version other
     * than the default in its topology.
     *
     * @param chosen the agents whose versions the test's annotation sets
     */
    Topology withVersions(Class<?> test, Topology topology, Set<Agent> chosen) {
        Topology result = topology;
        for (Agent agent : Agent.values()) {
            String forAll = property(agent);
            String forScenario = forAll + "." + scenarioName(test);
            boolean choosesVersion =
                    chosen.contains(agent) || !topology.versionsOf(agent).equals(Versions.DEFAULT.of(agent));
            List<String> versions = properties.containsKey(forScenario)
                    ? versions(forScenario)
                    : choosesVersion ? List.of() : versions(forAll);
            for (String version : versions) {
                result = result.withVersion(agent, version);
            }
        }
        return result;
    }

    /**
     * The command that repeats one test with the same seed, from {@code nonet.repeat.NAME} or {@code nonet.repeat}. Replaces
     * {@code {test}} with the test as the build tool names it, {@code {scenario}} with the name of its {@link Scenario}, {@code {seed}}, and
     * {@code {versions}} with the properties that choose its versions, each after a space.
     */
    String repeatCommand(Class<?> test, String method, long seed) {
        String name = test.getName() + (method.isEmpty() ? "" : (isGradle() ? "." : "#") + method);
        String scenario = scenarioName(test);
        String versions = options(Arrays.stream(Agent.values())
                .flatMap(agent -> Stream.of(
                        property(agent), property(agent) + "." + scenario, "nonet.upgrade." + agent.label())));
        String place =
                cloud().isEmpty() ? "" : options(Stream.of("nonet.on", "nonet.region", "nonet.size", "nonet.budget"));
        // The environment belongs to these properties only if Maven has set them.
        MavenRun maven = new MavenRun(properties, properties.containsKey("basedir") ? System.getenv() : Map.of());
        String defaultCommand = (isGradle() ? gradleCommand() : maven.command(test)) + " -Dnonet.seed={seed}" + versions
                + place + (ryuk ? "" : " -Dnonet.ryuk=false");
        return properties
                .getProperty("nonet.repeat." + scenario, properties.getProperty("nonet.repeat", defaultCommand))
                .replace("{scenario}", scenario)
                .replace("{versions}", versions)
                .replace("{seed}", Long.toString(seed))
                .replace("{test}", ShellWord.of(name));
    }

    private boolean isGradle() {
        return properties.containsKey("org.gradle.test.worker");
    }

    private String gradleCommand() {
        boolean hasWrapper = Files.exists(
                ProjectFolder.projectOf(Path.of("").toAbsolutePath()).resolve("gradlew"));
        return (hasWrapper ? "./gradlew " : "gradle ") + ShellWord.of(properties.getProperty(GRADLE_TASK, "test"))
                + " --rerun --tests {test}";
    }

    /** A warning if Gradle runs the tests without the manual's block. */
    Optional<String> gradleWarning() {
        return isGradle() && !properties.containsKey(GRADLE_TASK)
                ? Optional.of(
                        "This Gradle build lacks the block in Nonet's docs/junit.md. Without it, Gradle skips the tests after a change of a job file, and does not pass -Dnonet.… on to them.")
                : Optional.empty();
    }

    private String options(Stream<String> names) {
        return names.filter(properties::containsKey)
                .map(property -> " -D" + property + "=" + ShellWord.of(properties.getProperty(property)))
                .collect(Collectors.joining());
    }

    private static String scenarioName(Class<?> test) {
        Scenario scenario = test.getAnnotation(Scenario.class);
        return scenario == null ? test.getName() : scenario.name();
    }

    private static String property(Agent agent) {
        return "nonet." + agent.label();
    }

    /** The versions in a property, separated by commas, each for {@link Topology#withVersion}. Empty if the property is not set. */
    private List<String> versions(String property) {
        String value = properties.getProperty(property, "");
        List<String> versions = value.isEmpty() ? List.of() : List.of(value.split(",", -1));
        try {
            // The format is the same for both agents.
            versions.forEach(version -> Topology.builder().version(Agent.NOMAD, version));
            return versions;
        } catch (TopologyException e) {
            throw new IllegalArgumentException(
                    "The system property " + property + ": expected " + e.expected() + ", found " + value, e);
        }
    }

    private static Long parseSeed(String text) {
        try {
            return Long.valueOf(text);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    "The system property nonet.seed: expected a whole number, found " + text, e);
        }
    }

    private static Keep parseKeep(String text) {
        return switch (text) {
            case "always" -> Keep.ALWAYS;
            case "on-failure" -> Keep.ON_FAILURE;
            case "never" -> Keep.NEVER;
            default ->
                throw new IllegalArgumentException(
                        "The system property nonet.keep: expected always, on-failure, never, found " + text);
        };
    }

    /** The provisioner for the container engine, with Ryuk unless it is turned off. */
    Provisioner docker() {
        return ryuk ? DockerProvisioner.connectWithRyuk() : DockerProvisioner.connect();
    }
}
