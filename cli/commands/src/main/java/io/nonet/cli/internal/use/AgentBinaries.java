package io.nonet.cli.internal.use;

import io.nonet.cli.internal.command.CliContext;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.UnfinishedFile;
import io.nonet.docker.internal.DockerProvisioner;
import io.nonet.image.internal.HashicorpReleases;
import io.nonet.support.internal.FileErrors;
import io.nonet.support.internal.ShellWord;
import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import io.nonet.topology.Versions;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The {@code consul} and {@code nomad} programs for this computer. Copies them from the machine image if those run here, else downloads
 * them from HashiCorp, and caches them. A {@link NodeProgram} replaces one that does not start.
 *
 * @param cache the folder for all versions
 * @param platform this computer's platform, as {@link HashicorpReleases#platform} names it
 */
public record AgentBinaries(Path cache, String platform, Images images, HashicorpReleases releases) {
    /** The name of the folder in which a program that does not start here is replaced with that of the nodes. */
    public static final String ON_NODE = "on-node";
    /** macOS may scan a new program for some seconds before it starts. */
    private static final int START_SECONDS = 30;

    /** The machine images of this computer; each has one version of each agent. */
    interface Images {
        /** The id of an image. */
        String id(Versions versions);

        /** The architecture of an image, such as {@code amd64}; empty if Docker does not report it. */
        String architecture(Versions versions);

        /** The versions of an image that has this version of an agent, and any version of the other agent. */
        Versions with(Agent agent, String version);

        /** Copies a file out of an image. The target is either complete or missing. */
        void copy(Versions versions, String pathInImage, Path target);
    }

    /** The folder for all versions. */
    static Path cache(CliContext context) {
        return context.cacheDirectory().resolve("bin");
    }

    /**
     * The folder with both programs in the versions of these agents: during an upgrade other nodes may run other versions. Empty if they
     * cannot be downloaded; then a message says so, because the user may have installed both programs.
     *
     * @throws EnvironmentUnusableException if they cannot be copied from the machine image of a cluster on Docker
     */
    public static Optional<Path> folder(CliContext context, Cluster cluster, TargetAgents agents) {
        Topology topology = cluster.topology();
        Versions versions = agents.nomad()
                .map(nomad -> topology.versions(nomad.node()))
                .orElse(topology.versions())
                .with(
                        Agent.CONSUL,
                        agents.consul()
                                .map(consul -> topology.versions(consul.node()))
                                .orElse(topology.versions())
                                .consul());
        AgentBinaries binaries = new AgentBinaries(
                cache(context),
                HashicorpReleases.platform(System.getProperty("os.name", ""), System.getProperty("os.arch", "")),
                new ImagePrograms(context.engine().get()),
                HashicorpReleases.from(context.environment()));
        boolean onDocker = !context.isOnDigitalOcean(cluster.name());
        try {
            Path folder = binaries.working(
                    versions, onDocker, warning -> context.terminal().say("nonet: " + warning));
            return Optional.of(topology.vault() ? binaries.withVault(folder, topology, onDocker, context) : folder);
        } catch (EnvironmentUnusableException e) {
            // For a cluster on DigitalOcean this computer need not have Docker or the machine image.
            if (onDocker && binaries.imageRunsHere(versions)) {
                throw e;
            }
            context.terminal().say("nonet: cannot add consul and nomad to PATH. " + e.getMessage());
            return Optional.empty();
        }
    }

    /** A folder with the programs of this one and {@code vault}; the same one if that is not to be had for this computer. */
    private Path withVault(Path folder, Topology topology, boolean onDocker, CliContext context) {
        String version = topology.vaultVersion();
        Path more = folder.resolve("vault-" + version);
        Path program = more.resolve("vault");
        try {
            if (!Files.isExecutable(program) && onDocker && imageRunsHere(topology.versions())) {
                context.engine().get().copyVault(version, program);
            } else if (!Files.isExecutable(program)) {
                releases.download("vault", version, platform, program);
            }
            for (Agent agent : Agent.values()) {
                if (Files.exists(folder.resolve(agent.label()))) {
                    writeScript(more, agent.label(), calling(folder.resolve(agent.label())));
                }
            }
            return more;
        } catch (IOException | EnvironmentUnusableException e) {
            context.terminal()
                    .say("nonet: cannot add vault to PATH; use your own, or nonet exec "
                            + topology.vaultNode().orElseThrow().name() + " -- vault. "
                            + String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
            return folder;
        }
    }

    private static String calling(Path program) {
        return "#!/bin/sh\nexec " + ShellWord.quoted(program.toString()) + " \"$@\"\n";
    }

    /**
     * A folder with both programs in these versions, in which a {@link NodeProgram} replaces each that does not start.
     *
     * @param onDocker whether the cluster's nodes are containers; if not, such a program is left out
     * @throws EnvironmentUnusableException if a program cannot be fetched or written
     */
    Path working(Versions versions, boolean onDocker, Consumer<String> warnings) {
        Path folder = folder(versions);
        Path replaced = folder.resolve(onDocker ? ON_NODE : "working");
        try {
            Map<Agent, String> failures = new EnumMap<>(Agent.class);
            for (Agent agent : Agent.values()) {
                failureToStart(folder.resolve(agent.label())).ifPresent(failure -> failures.put(agent, failure));
            }
            if (failures.isEmpty()) {
                return folder;
            }
            for (Agent agent : Agent.values()) {
                String version = versions.of(agent);
                String script = calling(folder.resolve(agent.label()));
                if (failures.containsKey(agent)) {
                    String problem = agent.label() + " " + version + " for " + platform
                            + " does not start on this host: " + failures.get(agent) + ".";
                    if (!onDocker) {
                        warnings.accept(problem + " Install another version, or run it on a node with nonet exec.");
                        continue;
                    }
                    warnings.accept(problem + " The command " + agent.label() + " runs the nodes' program instead, in a"
                            + " container that sees your home folder and the current one.");
                    script = NodeProgram.script(
                            agent, images.id(images.with(agent, version)), pathInImage(agent, version));
                }
                writeScript(replaced, agent.label(), script);
            }
            return replaced;
        } catch (IOException e) {
            throw new EnvironmentUnusableException(
                    "Cannot prepare consul and nomad: " + FileErrors.fileAndReason(e),
                    "Check that " + cache + " is writable and has free space.",
                    e);
        }
    }

    /** Runs {@code version}, unless that has worked before. Nomad 1.6 for macOS crashes at start on Apple's M5 (Nomad's issue 27684). */
    private static Optional<String> failureToStart(Path program) throws IOException {
        Path mark = program.resolveSibling("." + program.getFileName() + "-starts");
        if (Files.exists(mark) && Files.getLastModifiedTime(mark).compareTo(Files.getLastModifiedTime(program)) >= 0) {
            return Optional.empty();
        }
        Process process;
        try {
            process = new ProcessBuilder(program.toString(), "version")
                    .redirectOutput(Redirect.DISCARD)
                    .redirectError(Redirect.DISCARD)
                    .start();
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
        try {
            if (!process.waitFor(START_SECONDS, TimeUnit.SECONDS)) {
                return Optional.of("\"version\" does not end within " + START_SECONDS + " s");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        } finally {
            process.destroyForcibly();
        }
        if (process.exitValue() != 0) {
            return Optional.of("\"version\" exits with code " + process.exitValue());
        }
        Files.writeString(mark, "");
        return Optional.empty();
    }

    private static void writeScript(Path folder, String name, String text) throws IOException {
        try (UnfinishedFile part = UnfinishedFile.in(folder)) {
            Files.writeString(part.path(), text);
            Files.setPosixFilePermissions(part.path(), PosixFilePermissions.fromString("rwxr-xr-x"));
            part.become(folder.resolve(name));
        }
    }

    private static String pathInImage(Agent agent, String version) {
        return "/opt/" + agent.label() + "/" + version + "/" + agent.label();
    }

    /**
     * The folder with both programs in these versions. Fetches those that are missing.
     *
     * @throws EnvironmentUnusableException if a program cannot be fetched or written
     */
    Path folder(Versions versions) {
        Path folder = cache.resolve("consul-" + versions.consul() + "-nomad-" + versions.nomad() + "-" + platform);
        for (Agent agent : Agent.values()) {
            Path program = folder.resolve(agent.label());
            if (Files.isExecutable(program)) {
                continue;
            }
            String version = versions.of(agent);
            Versions image = images.with(agent, version);
            if (imageRunsHere(image)) {
                images.copy(image, pathInImage(agent, version), program);
            } else {
                download(agent.label(), version, program);
            }
        }
        return folder;
    }

    private void download(String name, String version, Path program) {
        try {
            releases.download(name, version, platform, program);
        } catch (IOException e) {
            throw new EnvironmentUnusableException(
                    "Cannot download " + name + " " + version + " for " + platform + ": " + e.getMessage(),
                    "Install consul and nomad yourself (brew install hashicorp/tap/consul hashicorp/tap/nomad, or"
                            + " https://developer.hashicorp.com/consul/install), or run them on a node: ./nonet exec"
                            + " consul-0 -- consul members",
                    e);
        }
    }

    /** Whether the programs in the machine image run on this computer. */
    boolean imageRunsHere(Versions versions) {
        if (!platform.startsWith("linux_")) {
            return false;
        }
        // Empty if Docker does not report it.
        String architecture = images.architecture(versions);
        return architecture.isEmpty() || platform.equals("linux_" + architecture);
    }

    /** The programs in the machine images of this computer's Docker. */
    record ImagePrograms(DockerProvisioner engine) implements Images {
        @Override
        public String id(Versions versions) {
            return engine.imageId(versions);
        }

        @Override
        public String architecture(Versions versions) {
            return engine.imageArchitecture(versions);
        }

        @Override
        public Versions with(Agent agent, String version) {
            return engine.versions().stream()
                    .filter(versions -> versions.of(agent).equals(version))
                    .findFirst()
                    .orElse(Versions.DEFAULT.with(agent, version));
        }

        @Override
        public void copy(Versions versions, String path, Path target) {
            engine.copyFromImage(versions, path, target);
        }
    }
}
