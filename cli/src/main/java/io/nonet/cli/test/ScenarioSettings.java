package io.nonet.cli.test;

import io.nonet.cli.command.CliCommand.ClusterCommand;
import io.nonet.cli.command.CliCommand.CommandOptions;
import io.nonet.cli.command.HumanText;
import io.nonet.cluster.Keep;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The options of all commands that run scenarios: the cluster, the seed, and what a user's job needs besides its file. The JUnit extension
 * and the scenarios read them from system properties.
 */
public final class ScenarioSettings extends CommandOptions {
    /** The only scenario with the option {@code --job}. */
    static final String OWN_JOB = "own-job";

    @Option(
            names = {"--cluster", "--name"},
            paramLabel = "NAME",
            description = "An existing cluster to run on. EVERYTHING IN IT IS REMOVED. Default: launch new ones.")
    private @Nullable String cluster;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "The seed for everything random, a whole number. Default: a random one, which is printed.")
    private @Nullable Long seed;

    @Option(
            names = "--var",
            paramLabel = "NAME=VALUE",
            description =
                    "A variable for the job file. Repeatable. The environment variable NOMAD_VAR_NAME works, too.")
    private Map<String, String> variables = new LinkedHashMap<>();

    @Option(
            names = "--var-file",
            paramLabel = "FILE",
            description = "A file with variables for the job file. Repeatable.")
    private List<Path> variableFiles = new ArrayList<>();

    @Option(
            names = "--key",
            paramLabel = "PATH=VALUE",
            description = "A Consul key that the job needs, such as shop/level=info. Repeatable.")
    private Map<String, String> keys = new LinkedHashMap<>();

    @Option(
            names = "--key-file",
            paramLabel = "FILE",
            description = "A file with such keys: lines PATH=VALUE, or the output of consul kv export. Repeatable.")
    private List<Path> keyFiles = new ArrayList<>();

    @Option(
            names = "--nomad-variable",
            paramLabel = "PATH/ITEM=VALUE",
            description =
                    "An item of a Nomad variable that the job needs, such as nomad/jobs/shop/password=…. Repeatable.")
    private Map<String, String> nomadVariables = new LinkedHashMap<>();

    @Option(
            names = "--nomad-variable-file",
            paramLabel = "FILE",
            description =
                    "A file with such items: lines PATH/ITEM=VALUE, or the output of nomad var get -out json. Repeatable.")
    private List<Path> nomadVariableFiles = new ArrayList<>();

    @Option(
            names = "--volume",
            paramLabel = "NAME=FOLDER",
            description =
                    "The content of a host volume, or of a path that a task binds. The clients get a copy of the folder. Repeatable. Default: empty.")
    private Map<String, String> volumes = new LinkedHashMap<>();

    @Option(
            names = "--volume-on",
            paramLabel = "NAME=WHERE",
            description =
                    "Which clients have a volume: each (a copy of its own), one, or shared (as with NFS). Repeatable. Default: one for a host volume that a single instance of a service writes to, shared for a CSI volume, else each.")
    private Map<String, String> sharing = new LinkedHashMap<>();

    @Option(
            names = "--stand-ins",
            description =
                    "Test the job file without the application: a small server runs in place of each task, and missing values are made up. Implies --offline.")
    private boolean standIns;

    @Option(
            names = "--registry-mirror",
            paramLabel = "URL",
            description = "A Docker Hub mirror for the clients, for images that your own Docker cannot pull.")
    private @Nullable String mirror;

    @Option(
            names = "--registry-login",
            paramLabel = "FILE",
            description = "A configuration of Docker with more logins. Your own need no option.")
    private @Nullable Path login;

    @Option(
            names = "--proxy",
            paramLabel = "URL",
            description = "The proxy through which the clients reach registries.")
    private @Nullable String proxy;

    @Option(
            names = "--meta",
            paramLabel = "NAME=VALUE",
            description = "Metadata for dispatching a parameterized job. Repeatable.")
    private Map<String, String> meta = new LinkedHashMap<>();

    @Option(
            names = "--payload",
            paramLabel = "FILE",
            description = "A file with the payload for dispatching a parameterized job.")
    private @Nullable Path payload;

    @Mixin
    private final VaultAndMeshOptions vaultAndMesh = new VaultAndMeshOptions();

    /** The existing cluster; empty if new ones are launched. */
    public Optional<String> cluster() {
        return Optional.ofNullable(cluster).map(ClusterCommand::requireValid);
    }

    public boolean hasStandIns() {
        return standIns;
    }

    public Optional<Long> seed() {
        return Optional.ofNullable(seed);
    }

    /** @param options for each scenario, by its name, the other options that repeat it */
    void apply(Path workingDirectory, Optional<OwnJob> job, Map<String, List<String>> options, Keep keep) {
        String repeat = "./nonet scenario run {scenario} --seed {seed}"
                + cluster().map(name -> " --cluster " + name).orElse("");
        options.forEach((scenario, words) ->
                System.setProperty("nonet.repeat." + scenario, (repeat + " " + HumanText.commandLine(words)).strip()));
        System.setProperty("nonet.runs", workingDirectory.resolve("runs").toString());
        System.setProperty("nonet.keep", HumanText.word(keep));
        System.setProperty("nonet.repeat", repeat);
        // Testcontainers' Ryuk is not needed, since this command cleans up itself. Its image may not exist here.
        System.setProperty("nonet.ryuk", "false");
        logNoFailures();
        cluster().ifPresent(name -> System.setProperty("nonet.cluster", name));
        job.ifPresent(own -> {
            String property = "nonet.repeat." + OWN_JOB;
            System.setProperty(
                    property, System.getProperty(property, repeat) + " --job " + HumanText.commandLine(own.words()));
            System.getProperties().putAll(own.properties());
        });
        if (seed != null) {
            System.setProperty("nonet.seed", seed.toString());
        }
    }

    /** {@link RunProgress} prints them already. */
    public static void logNoFailures() {
        System.setProperty("org.slf4j.simpleLogger.log.io.nonet.junit.TestRun", "error");
    }

    /**
     * The job in a file, with these options. Reads all files, to find errors before a cluster is launched; the scenario reads them again.
     *
     * @throws io.nonet.scenarios.workload.JobFileException if a file cannot be read
     */
    OwnJob read(Path job) {
        OwnJob own = of(job);
        JobSettings.read(own.properties());
        return own;
    }

    /** The job in a file, with these options. Reads no file. */
    OwnJob of(Path job) {
        String path = absolute(job);
        OwnJob own = new OwnJob(new Properties(), new ArrayList<>(List.of(path)));
        own.properties().setProperty("nonet.job", path);
        own.addFiles("var-file", variableFiles);
        own.addValues("var", variables);
        own.addFiles("key-file", keyFiles);
        own.addValues("key", keys);
        own.addFiles("nomad-variable-file", nomadVariableFiles);
        own.addValues("nomad-variable", nomadVariables);
        new TreeMap<>(volumes).forEach((name, folder) -> {
            String source = folder.isEmpty() ? "" : absolute(Path.of(folder));
            own.add("volume", "." + name, source, name + "=" + source);
        });
        new TreeMap<>(sharing).forEach((name, where) -> own.add("volume-on", "." + name, where, name + "=" + where));
        if (standIns) {
            own.properties().setProperty("nonet.job.stand-ins", "true");
            own.words().add("--stand-ins");
        }
        // The address may contain a password.
        Optional.ofNullable(mirror).ifPresent(url -> own.add("registry-mirror", "", url, "…"));
        Optional.ofNullable(login)
                .map(ScenarioSettings::absolute)
                .ifPresent(file -> own.add("registry-login", "", file, file));
        Optional.ofNullable(proxy).ifPresent(url -> own.add("proxy", "", url, "…"));
        vaultAndMesh.addTo(own);
        own.addValues("meta", meta);
        Optional.ofNullable(payload)
                .map(ScenarioSettings::absolute)
                .ifPresent(file -> own.add("payload", "", file, file));
        return own;
    }

    /** A job file with these options. */
    public JobFile applyTo(JobFile file) {
        return JobSettings.apply(of(Path.of("")).properties(), file);
    }

    /** The options for a job as words of a command line, without values that may be secret. */
    public List<String> jobOptions() {
        return of(Path.of("")).words().stream().skip(1).toList();
    }

    /** Checks that no option for a job is given, since there is no job file. */
    void requireNoJobOptions() {
        jobOptions().stream().findFirst().ifPresent(option -> {
            throw wrong(option + ": expected with --job FILE only");
        });
    }

    private static String absolute(Path file) {
        return file.toAbsolutePath().toString();
    }

    /**
     * A user's job, for a scenario.
     *
     * @param properties the system properties that {@code JobSettings} reads
     * @param words the file and the options, to repeat the run. They are written to the run file, so an ellipsis replaces values that may
     *     be secret
     */
    record OwnJob(Properties properties, List<String> words) {
        void add(String option, String part, String value, String shown) {
            properties.setProperty("nonet.job." + option + part, value);
            words.addAll(List.of("--" + option, shown));
        }

        void addFiles(String option, List<Path> files) {
            addWords(option, files.stream().map(ScenarioSettings::absolute).toList());
        }

        void addWords(String option, List<String> values) {
            for (int i = 0; i < values.size(); i++) {
                add(option, ".%02d".formatted(i), values.get(i), values.get(i));
            }
        }

        void addValues(String option, Map<String, String> values) {
            new TreeMap<>(values).forEach((name, value) -> add(option, "." + name, value, name + "=…"));
        }
    }
}
