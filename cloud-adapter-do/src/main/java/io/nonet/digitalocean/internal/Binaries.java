package io.nonet.digitalocean.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.CacheFolder;
import io.nonet.digitalocean.internal.setup.DownloadedPrograms;
import io.nonet.digitalocean.internal.setup.MachineSetUp;
import io.nonet.digitalocean.internal.setup.MachineSetUp.Programs;
import io.nonet.digitalocean.internal.setup.UploadedPrograms;
import io.nonet.digitalocean.internal.setup.UploadedPrograms.ProgramSource;
import io.nonet.docker.internal.DockerProvisioner;
import io.nonet.topology.Topology;
import io.nonet.topology.Versions;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Says where droplets get the programs of Consul and Nomad from. */
public enum Binaries {
    /** The droplets download them from the release sites. */
    DOWNLOAD,
    /** Nonet uploads them from this computer's machine image. */
    UPLOAD;

    private static final String VARIABLE = "NONET_DROPLET_BINARIES";

    /** The option, which the caller has checked, goes before the environment. */
    public static Binaries choose(Optional<String> option, Map<String, String> environment) {
        String word = option.orElse(environment.getOrDefault(VARIABLE, ""));
        return switch (word.toLowerCase(Locale.ROOT)) {
            case "", "download" -> DOWNLOAD;
            case "upload" -> UPLOAD;
            default ->
                throw new EnvironmentUnusableException(
                        VARIABLE + ": expected download or upload, found '" + word + "'.", "Correct it, or unset it.");
        };
    }

    /** Builds the machine image if it is needed. Call it before anything costs money. */
    public MachineSetUp setUp(
            Topology topology,
            Map<String, String> environment,
            Supplier<DockerProvisioner> connect,
            Consumer<String> progress) {
        Programs programs = programs(environment, connect);
        programs.build(topology, progress);
        return new MachineSetUp(programs);
    }

    /** The way in which these programs reach droplets. */
    public static Binaries of(Programs programs) {
        return programs instanceof UploadedPrograms ? UPLOAD : DOWNLOAD;
    }

    /** The programs for a cluster that another process has launched. Builds nothing. */
    public Programs programs(Map<String, String> environment) {
        return programs(environment, DockerProvisioner::connect);
    }

    private Programs programs(Map<String, String> environment, Supplier<DockerProvisioner> connect) {
        if (this == DOWNLOAD) {
            return DownloadedPrograms.from(environment);
        }
        return new UploadedPrograms(
                new Image(connect.get()), CacheFolder.of(environment).resolve("droplets"));
    }

    public static void requireAmd64(String architecture) {
        if (!architecture.equals("amd64")) {
            throw new EnvironmentUnusableException(
                    "--binaries upload: droplets are amd64, but the machine image on this host is for " + architecture
                            + ".",
                    "Leave out --binaries and " + VARIABLE
                            + ", so that the droplets download the programs, or launch from an amd64 host.");
        }
    }

    private record Image(DockerProvisioner engine) implements ProgramSource {
        @Override
        public String id(Versions versions) {
            return engine.imageId(versions);
        }

        @Override
        public List<Versions> versions() {
            return engine.versions();
        }

        @Override
        public void build(Topology topology, Consumer<String> progress) {
            engine.prepareImages(topology, progress);
            requireAmd64(engine.imageArchitecture(topology.versions()));
        }

        @Override
        public void copy(Versions versions, String path, Path target) {
            engine.copyFromImage(versions, path, target);
        }

        @Override
        public void copyVault(Topology topology, Path target) {
            engine.copyVault(topology.vaultVersion(), target);
        }
    }
}
