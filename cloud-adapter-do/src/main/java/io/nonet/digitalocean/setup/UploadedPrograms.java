package io.nonet.digitalocean.setup;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.UnfinishedFile;
import io.nonet.digitalocean.setup.MachineSetUp.Programs;
import io.nonet.digitalocean.ssh.SshMachine;
import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import io.nonet.topology.Versions;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/**
 * Sends the programs from this computer's machine image to each machine, as archives that are made once.
 *
 * <p>Safe for use by several threads.
 *
 * @param source the machine image
 * @param folder a cache for the archives
 */
public record UploadedPrograms(ProgramSource source, Path folder) implements Programs {
    private static final Duration LIMIT = Duration.ofMinutes(20);
    private static final int EXECUTABLE = 0755;

    @Override
    public void prepare(Topology topology) {
        for (Versions versions : topology.allVersions()) {
            archive(Agent.CONSUL, versions);
            archive(Agent.NOMAD, versions);
        }
    }

    @Override
    public void install(SshMachine machine, Topology topology) {
        Versions versions = topology.versions(machine.node());
        send(machine, Agent.CONSUL, versions);
        if (machine.node().role().runsNomad()) {
            send(machine, Agent.NOMAD, versions);
        }
    }

    private void send(SshMachine machine, Agent agent, Versions versions) {
        Path archive = archive(agent, versions);
        try (InputStream in = Files.newInputStream(archive)) {
            String unpack = "exec tar --extract --gzip --no-overwrite-dir --directory=/";
            MachineSetUp.step(machine, "send the agents", LIMIT, unpack, List.of(), in);
        } catch (IOException e) {
            throw unusable(archive, e);
        }
    }

    /** An archive with an agent's programs; makes it if it is not in the cache. */
    private synchronized Path archive(Agent agent, Versions versions) {
        String id = source.id(versions).replaceFirst("^sha256:", "");
        Path archive = folder.resolve(agent.label() + "-" + id + ".tar.gz");
        if (Files.exists(archive)) {
            return archive;
        }
        try (UnfinishedFile part = UnfinishedFile.in(folder)) {
            pack(agent, versions, part.path());
            part.become(archive);
            return archive;
        } catch (IOException e) {
            throw unusable(archive, e);
        }
    }

    /** Packs an agent's programs with the paths that they have in the image. Toxiproxy goes with Consul, which every node has. */
    private void pack(Agent agent, Versions versions, Path target) throws IOException {
        String agentPath = "/opt/" + agent.label() + "/" + versions.of(agent) + "/" + agent.label();
        List<String> paths =
                agent == Agent.CONSUL ? List.of(agentPath, "/usr/local/bin/toxiproxy-server") : List.of(agentPath);
        try (UnfinishedFile program = UnfinishedFile.in(folder);
                OutputStream out = Files.newOutputStream(target);
                TarArchiveOutputStream tar = new TarArchiveOutputStream(new GZIPOutputStream(out))) {
            for (String path : paths) {
                source.copy(versions, path, program.path());
                TarArchiveEntry entry = new TarArchiveEntry(path.substring(1));
                entry.setMode(EXECUTABLE);
                entry.setSize(Files.size(program.path()));
                tar.putArchiveEntry(entry);
                Files.copy(program.path(), tar);
                tar.closeArchiveEntry();
            }
        }
    }

    private static EnvironmentUnusableException unusable(Path archive, IOException cause) {
        return EnvironmentUnusableException.unwritable("write the programs for the machines to " + archive, cause);
    }

    /** The machine images on this computer. */
    public interface ProgramSource {
        /** The ID of the image with these versions, such as its digest. */
        String id(Versions versions);

        /**
         * Copies a file out of an image.
         *
         * @throws io.nonet.cluster.EnvironmentUnusableException if there is no such image or file
         */
        void copy(Versions versions, String path, Path target);
    }
}
