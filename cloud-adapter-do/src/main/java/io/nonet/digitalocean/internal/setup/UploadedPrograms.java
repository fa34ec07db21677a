package io.nonet.digitalocean.internal.setup;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.UnfinishedFile;
import io.nonet.digitalocean.internal.setup.MachineSetUp.Programs;
import io.nonet.digitalocean.internal.ssh.SshMachine;
import io.nonet.topology.Agent;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.topology.Versions;
import io.nonet.topology.internal.VaultServer;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.apache.tools.tar.TarEntry;
import org.apache.tools.tar.TarOutputStream;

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
            cniArchive(versions);
        }
        if (topology.vault()) {
            vaultArchive(topology);
        }
    }

    @Override
    public void install(SshMachine machine, Topology topology) {
        Versions versions = topology.versions(machine.node());
        send(machine, archive(Agent.CONSUL, versions));
        if (machine.node().role().runsNomad()) {
            send(machine, archive(Agent.NOMAD, versions));
        }
        if (machine.node().is(Role.NOMAD_CLIENT)) {
            send(machine, cniArchive(versions));
        }
        if (topology.vaultNode().equals(Optional.of(machine.node()))) {
            send(machine, vaultArchive(topology));
        }
    }

    @Override
    public void build(Topology topology, Consumer<String> progress) {
        source.build(topology, progress);
    }

    @Override
    public void add(SshMachine machine, Agent agent, String version) {
        String program = agent.title() + " " + version;
        Versions image = source.versions().stream()
                .filter(versions -> versions.of(agent).equals(version))
                .findFirst()
                .orElseThrow(() -> new EnvironmentUnusableException(
                        "No machine image on this host has " + program + ".",
                        "Upgrade with the command nonet upgrade, which builds one."));
        Path archive = archive(agent, image);
        try (InputStream in = Files.newInputStream(archive)) {
            MachineSetUp.step(
                    machine,
                    "install " + program,
                    LIMIT,
                    MachineSetUp.text("add.sh"),
                    List.of(agent.label(), version),
                    in,
                    "Repeat the upgrade.");
        } catch (IOException e) {
            throw unusable(archive, e);
        }
    }

    private static void send(SshMachine machine, Path archive) {
        try (InputStream in = Files.newInputStream(archive)) {
            String unpack = "exec tar --extract --gzip --no-overwrite-dir --directory=/";
            MachineSetUp.step(machine, "send the agents", LIMIT, unpack, List.of(), in);
        } catch (IOException e) {
            throw unusable(archive, e);
        }
    }

    /** An archive with an agent's programs. Toxiproxy goes with Consul, which every node has. */
    private Path archive(Agent agent, Versions versions) {
        String agentPath = "/opt/" + agent.label() + "/" + versions.of(agent) + "/" + agent.label();
        return archive(
                agent.label() + "-" + source.id(versions).replaceFirst("^sha256:", ""),
                agent == Agent.CONSUL ? List.of(agentPath, "/usr/local/bin/toxiproxy-server") : List.of(agentPath),
                (path, target) -> source.copy(versions, path, target));
    }

    private Path cniArchive(Versions versions) {
        return archive(
                "cni-" + source.id(versions).replaceFirst("^sha256:", ""),
                Stream.of("bridge", "firewall", "host-local", "loopback", "portmap")
                        .map("/usr/lib/cni/"::concat)
                        .toList(),
                (path, target) -> source.copy(versions, path, target));
    }

    private Path vaultArchive(Topology topology) {
        return archive(
                "vault-" + topology.vaultVersion(),
                List.of(VaultServer.PROGRAM),
                (path, target) -> source.copyVault(topology, target));
    }

    /** An archive with programs at these paths; makes it if it is not in the cache. */
    private synchronized Path archive(String name, List<String> paths, BiConsumer<String, Path> copy) {
        Path archive = folder.resolve(name + ".tar.gz");
        if (Files.exists(archive)) {
            return archive;
        }
        try (UnfinishedFile part = UnfinishedFile.in(folder)) {
            pack(paths, copy, part.path());
            part.become(archive);
            return archive;
        } catch (IOException e) {
            throw unusable(archive, e);
        }
    }

    private void pack(List<String> paths, BiConsumer<String, Path> copy, Path target) throws IOException {
        try (UnfinishedFile program = UnfinishedFile.in(folder);
                OutputStream out = Files.newOutputStream(target);
                TarOutputStream tar = new TarOutputStream(new GZIPOutputStream(out))) {
            for (String path : paths) {
                copy.accept(path, program.path());
                TarEntry entry = new TarEntry(path.substring(1));
                entry.setMode(EXECUTABLE);
                entry.setSize(Files.size(program.path()));
                tar.putNextEntry(entry);
                Files.copy(program.path(), tar);
                tar.closeEntry();
            }
        }
    }

    private static EnvironmentUnusableException unusable(Path archive, IOException cause) {
        return EnvironmentUnusableException.unwritable("write the programs for the nodes to " + archive, cause);
    }

    /** The machine images on this computer. */
    public interface ProgramSource {
        /** The ID of the image with these versions, such as its digest. */
        String id(Versions versions);

        /** The versions of the images that exist. */
        default List<Versions> versions() {
            return List.of();
        }

        /** Builds the images of a topology, unless they exist. */
        default void build(Topology topology, Consumer<String> progress) {}

        /**
         * Copies a file out of an image.
         *
         * @throws io.nonet.cluster.EnvironmentUnusableException if there is no such image or file
         */
        void copy(Versions versions, String path, Path target);

        /** Copies the program of a cluster's Vault out of its image. */
        default void copyVault(Topology topology, Path target) {
            throw new EnvironmentUnusableException("This host has no Vault to send.", "Let the nodes download it.");
        }
    }
}
