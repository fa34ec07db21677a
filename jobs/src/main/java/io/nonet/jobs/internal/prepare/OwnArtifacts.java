package io.nonet.jobs.internal.prepare;

import static java.util.Objects.requireNonNull;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.FileArchive;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.Parallel;
import io.nonet.jobs.internal.model.ObstacleList;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.parse.GivenValues;
import io.nonet.jobs.internal.parse.JobRefusal;
import io.nonet.jobs.internal.parse.JobSource;
import io.nonet.junit.Story;
import io.nonet.observe.internal.Notes;
import io.nonet.topology.config.internal.MachineFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Serves the user's files to the tasks that download them. Each client has its own server, on its loopback address, so that no fault of
 * another node keeps a task from starting.
 *
 * <p>A replaced artifact keeps its name and destination, and loses its checksum. A client that is added later gets the file when the job is
 * deployed again. The old version of a release keeps its own download.
 */
final class OwnArtifacts {
    private static final String FOLDER = "/var/lib/nonet-artifacts";

    private static final String NGINX = """
            daemon off;
            pid /run/nonet-artifacts.pid;
            error_log stderr;
            user root;
            events {}
            http {
              access_log off;
              server {
                listen 127.0.0.1:%d;
                root %s;
                location ~ ^/([0-9a-f]+)/ { try_files /$1 =404; }
              }
            }
            """.formatted(ArtifactServer.PORT, FOLDER);
    /** A service, so that it comes back after a power cut. */
    private static final List<MachineFile> SERVER = List.of(
            new MachineFile("/etc/nonet/artifacts.conf", NGINX, 0644),
            new MachineFile(
                    "/etc/service/artifacts/run", "#!/bin/sh\nexec nginx -c /etc/nonet/artifacts.conf\n", 0755));

    private OwnArtifacts() {}

    /** Copies the files that a job downloads to the clients. */
    static void provide(Cluster cluster, Machines machines, AdaptedJob job) {
        for (Path file : JobSource.of(job.file()).builds().artifacts().values()) {
            if (downloads(job, file)) {
                new Story(cluster.timeline())
                        .step(
                                "copy " + file.getFileName() + " to the clients",
                                () -> serve(cluster, machines, ArtifactServer.read(file)));
            }
        }
    }

    static void requireAllUsed(AdaptedJob job, List<AdaptedJob> together) {
        JobSource.of(job.file()).builds().artifacts().forEach((name, file) -> {
            if (!job.substitutes().standIns() && together.stream().noneMatch(other -> downloads(other, file))) {
                throw JobRefusal.without(
                        job.refusal(ObstacleList.ofTexts(List.of("no artifact or jar_path has '" + name
                                + "' in its name, so nothing would run " + file.getFileName() + "; its artifacts are "
                                + artifacts(job)
                                        .map(TaskBlock.Artifact::fileName)
                                        .distinct()
                                        .toList()))),
                        GivenValues.redaction(job.file()));
            }
        });
    }

    private static boolean downloads(AdaptedJob job, Path file) {
        String folder = ArtifactServer.folderUrl(file);
        return artifacts(job).anyMatch(artifact -> artifact.source().get().startsWith(folder));
    }

    private static Stream<TaskBlock.Artifact> artifacts(AdaptedJob job) {
        return job.model().tasks().stream().flatMap(task -> task.artifacts().stream());
    }

    private static void serve(Cluster cluster, Machines machines, byte[] content) {
        String checksum = ArtifactServer.checksum(content);
        Map<Boolean, List<Machine>> byPower = cluster.topology().nomadClients().stream()
                .map(node -> machines.of(node))
                .collect(Collectors.partitioningBy(Machine::isUp));
        requireNonNull(byPower.get(false))
                .forEach(
                        off -> Notes.incident(
                                cluster.timeline(),
                                off.node().name()
                                        + " is off and does not get the file, so the task cannot start there. Deploy the job again once it is up."));
        List<Machine> clients = requireNonNull(byPower.get(true));
        for (Machine client : clients) {
            client.write(SERVER);
            try (InputStream archive = FileArchive.ofContents(Map.of(checksum, content))) {
                client.unpack(archive, FOLDER);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        Parallel.forEach(
                clients,
                client -> client.run(
                        Duration.ofMinutes(1),
                        "cannot serve artifacts",
                        List.of("/usr/local/lib/nonet/wait-for", "port", Integer.toString(ArtifactServer.PORT))));
    }
}
