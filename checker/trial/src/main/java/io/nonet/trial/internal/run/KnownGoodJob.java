package io.nonet.trial.internal.run;

import io.nonet.chaos.internal.ProgramImage;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Machines;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.Origin;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.parse.ShippedJobFiles;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.scenarios.workload.JobNeeds;
import io.nonet.scenarios.workload.VaultNeeds;
import io.nonet.topology.Driver;
import io.nonet.topology.Topology;
import io.nonet.topology.versions.internal.VersionFacts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A web service that comes with Nonet, and survives every disturbance on a working cluster. It is the baseline for the user's jobs. It
 * needs no registry.
 *
 * @param isSystem whether it runs on each client, or else on two
 * @param inBridge whether its group has a network of its own
 * @param inNomad whether its service has the provider {@code nomad}, or else {@code consul}
 * @param readsVault whether a template reads a secret
 * @param inMesh whether its service has a sidecar, which needs a bridge and Envoy's image
 */
public record KnownGoodJob(
        Driver driver, boolean isSystem, boolean inBridge, boolean inNomad, boolean readsVault, boolean inMesh) {
    private static final String IMAGE = "nonet/sound:1";

    private static final String READS_VAULT = """
            vault { policies = ["nonet-sound"] }
            template {
              destination = "secrets/word"
              change_mode = "noop"
              data        = "{{ with secret `nonet/data/sound` }}{{ .Data.data.word }}{{ end }}"
            }
            """;

    /** On that signal nginx only opens its logs again. */
    private static final String READS_KEY = """
            template {
              destination   = "local/level"
              change_mode   = "signal"
              change_signal = "SIGUSR1"
              data          = "%s"
            }
            """;

    /** One without Vault and sidecar. */
    public KnownGoodJob(Driver driver, boolean isSystem, boolean inBridge, boolean inNomad) {
        this(driver, isSystem, inBridge, inNomad, false, false);
    }

    /** A service in Consul, on the client's own network. */
    public static KnownGoodJob of(Driver driver) {
        return new KnownGoodJob(driver, false, false, false);
    }

    /**
     * The file of one that these clients run without an image.
     *
     * @throws JobFileException if they have no driver for that
     */
    public static JobFile anyFor(Topology topology) {
        Driver driver = Stream.of(Driver.RAW_EXEC, Driver.EXEC)
                .filter(one -> !topology.nomadClients(one).isEmpty())
                .findFirst()
                .orElseThrow(() -> new JobFileException(
                        "Expected a job file: Nonet's own job needs a client with the driver exec or raw_exec."));
        return new KnownGoodJob(driver, false, false, !topology.hasConsul()).file(topology);
    }

    /** One for each type, driver, kind of network and provider of services that these jobs use together. */
    static List<KnownGoodJob> like(List<JobModel> jobs, Topology topology) {
        Set<Driver> offered = topology.nomadClients().stream()
                .flatMap(client -> topology.drivers(client).stream())
                .collect(Collectors.toSet());
        Set<KnownGoodJob> found = new LinkedHashSet<>();
        for (JobModel model : jobs) {
            for (GroupBlock group : model.groups()) {
                List<String> used =
                        group.tasks().stream().map(TaskBlock::driver).toList();
                List<Driver> drivers = offered.stream()
                        .filter(driver -> used.contains(driver.label()))
                        .sorted()
                        .toList();
                boolean inBridge = group.isInBridge();
                boolean inNomad = !topology.hasConsul()
                        || group.lastingServices().stream().anyMatch(ServiceBlock::isInNomad);
                // The group may use only drivers that the user's configuration has added.
                for (Driver driver : drivers.isEmpty() ? List.of(Collections.max(offered)) : drivers) {
                    found.add(new KnownGoodJob(
                            driver,
                            model.isSystem(),
                            inBridge,
                            inNomad,
                            model.usesVault(),
                            inBridge && !inNomad && !group.proxies().isEmpty()));
                }
            }
        }
        return List.copyOf(found);
    }

    /** The id of the job, and the name of its service. */
    public String name() {
        return "nonet-sound-" + driver.label().replace('_', '-') + (isSystem ? "-system" : "")
                + (inBridge ? "-bridge" : "") + (inNomad ? "-nomad" : "") + (readsVault ? "-vault" : "")
                + (inMesh ? "-mesh" : "");
    }

    /** The job's file, once the clients have its image. */
    public JobFile prepare(Cluster cluster, Machines machines) {
        return prepare(cluster, machines, List.of());
    }

    /** Returns the job's file with what these disturbances aim at. */
    JobFile prepare(Cluster cluster, Machines machines, List<Disturbance> against) {
        if (driver == Driver.DOCKER) {
            ProgramImage.load(cluster, machines, IMAGE, "/usr/sbin/nginx");
        }
        VaultNeeds secrets = readsVault
                ? VaultNeeds.NONE.withSecret(
                        "nonet/sound", "word", UUID.randomUUID().toString())
                : VaultNeeds.NONE;
        JobNeeds needs = JobNeeds.NONE.withVault(secrets);
        if (against.contains(Disturbance.CHANGED_KEY)) {
            needs = inNomad ? needs.withNomadVariable(key(), "level", "1") : needs.withConsulKey(key(), "1");
        }
        JobFile file = file(cluster.topology(), against).withNeeds(needs);
        return against.contains(Disturbance.LOST_ARTIFACTS) ? file.withArtifact("sound", artifact()) : file;
    }

    private String key() {
        return "nomad/jobs/" + name();
    }

    private static Path artifact() {
        try {
            Path file = Files.writeString(Files.createTempFile("nonet-sound", ".txt"), "sound\n");
            file.toFile().deleteOnExit();
            return file;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public JobFile file(Topology topology) {
        return file(topology, List.of());
    }

    private JobFile file(Topology topology, List<Disturbance> against) {
        String read =
                inNomad ? "{{ with nomadVar `" + key() + "` }}{{ .level }}{{ end }}" : "{{ key `" + key() + "` }}";
        // Nothing replaces an instance of a system job that has used up its attempts.
        boolean keepsTrying = isSystem
                && Stream.of(Disturbance.HUNG_TASK, Disturbance.CRASHING_TASK, Disturbance.LOST_ARTIFACTS)
                        .anyMatch(against::contains);
        String ofService =
                """
                    count = %d
                    migrate {
                      min_healthy_time = "1s"
                    }
                    reschedule {
                  delay          = "5s"
                  delay_function = "constant"
                  unlimited      = true
                }
                constraint {
                      distinct_hosts = true
                    }
                """.formatted(Math.min(2, topology.nomadClients(driver).size()));
        // Without a deployment only the stagger keeps the instances of a system job from stopping together.
        String update = isSystem && !VersionFacts.SYSTEM_DEPLOYMENTS.holdsIn(topology)
                ? "stagger = \"%s\"".formatted(driver == Driver.EXEC ? "40s" : "10s")
                : "min_healthy_time = \"1s\"";
        // A container's bridge ends with the Docker engine, and only a new allocation gets another.
        // Other tasks get enough attempts to outlast a restart of the engine.
        String attempts = (driver == Driver.DOCKER && inBridge) || inMesh ? "0" : "60";
        boolean hasPools = topology.nomadClients().stream()
                .anyMatch(client -> client.client().pool().isPresent());
        String ofDocker = "image = \"" + IMAGE + "\"" + (inBridge ? "" : "\nports = [\"http\"]");
        return new JobFile(
                Origin.NONETS_OWN + name(),
                ShippedJobFiles.read("sound")
                        .hcl()
                        .replace("@name", name())
                        .replace("@datacenter", String.join("\", \"", topology.datacenters()))
                        .replace("@pool", hasPools ? "node_pool = \"all\"" : "")
                        .replace("@type", isSystem ? "system" : "service")
                        .replace("@update", update)
                        .replace("@placement", isSystem ? "" : ofService)
                        .replace("@attempts", keepsTrying ? "60\ninterval = \"2m\"" : attempts)
                        .replace("@restart", keepsTrying ? "delay" : "fail")
                        .replace(
                                "@watch",
                                against.contains(Disturbance.HUNG_TASK)
                                        ? "check_restart {\nlimit = 10\ngrace = \"20s\"\n}"
                                        : "")
                        .replace("@key", against.contains(Disturbance.CHANGED_KEY) ? READS_KEY.formatted(read) : "")
                        .replace(
                                "@artifact",
                                against.contains(Disturbance.LOST_ARTIFACTS)
                                        ? "artifact { source = \"http://localhost/sound.txt\" }"
                                        : "")
                        .replace("@mode", inBridge ? "bridge" : "host")
                        .replace("@provider", inNomad ? "nomad" : "consul")
                        .replace("@connect", inMesh ? "connect {\nsidecar_service {}\n}" : "")
                        .replace("@vault", readsVault ? READS_VAULT : "")
                        // Consul checks a new sidecar only within 10 s.
                        .replace("min_healthy_time = \"1s\"", "min_healthy_time = \"" + (inMesh ? "12s" : "1s") + "\"")
                        .replace("@driver", driver.label())
                        .replace("@image", driver == Driver.DOCKER ? ofDocker : ""));
    }
}
