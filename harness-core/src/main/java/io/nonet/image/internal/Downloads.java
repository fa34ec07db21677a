package io.nonet.image.internal;

import static java.util.Objects.requireNonNull;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.UnfinishedFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.tools.tar.TarEntry;
import org.apache.tools.tar.TarInputStream;

/** Downloads the programs for one architecture, each in the way of its publisher, and checks them. One thread may use each publisher. */
final class Downloads {
    final HashicorpReleases hashicorp;

    private final Map<Publisher, ReleaseSite> sites = new EnumMap<>(Publisher.class);
    private final Trust trust;
    private final String architecture;
    private final Function<Program, Path> target;

    /** @param target where each program goes */
    Downloads(Map<String, String> environment, Trust trust, String architecture, Function<Program, Path> target) {
        this.hashicorp = new HashicorpReleases(environment, trust.hashicorpKey());
        this.trust = trust;
        this.architecture = architecture;
        this.target = target;
        Stream.of(Publisher.values())
                .forEach(publisher -> sites.put(publisher, new ReleaseSite(publisher, environment)));
    }

    /**
     * Downloads a program, and the others in the same archive.
     *
     * @throws IOException if it is not to be had
     * @throws EnvironmentUnusableException if its signature or its checksum is wrong
     */
    void fetch(Program program) throws IOException {
        Publisher publisher = Publisher.of(program);
        ReleaseSite site = requireNonNull(sites.get(publisher));
        String version = program.version();
        String folder = "v" + version + "/";
        switch (publisher) {
            case HASHICORP ->
                hashicorp.download(program.name(), version, "linux_" + architecture, target.apply(program));
            case TOXIPROXY -> {
                String file = folder + program.name() + "-linux-" + architecture;
                save(site, file, pinned(file), program);
            }
            case CNI -> {
                String archive = folder + "cni-plugins-linux-" + architecture + "-v" + version + ".tgz";
                save(site, archive, pinned(archive), program);
            }
            // Fabio signs its lists, too. But its build of 1.6.3 does not say with which key, and an earlier release
            // was
            // signed with an unpublished one (Fabio's issue 608).
            case FABIO -> {
                String file = "fabio-" + version + "-linux_" + architecture;
                save(site, folder + file, site.listedChecksum(folder + "fabio-" + version + ".sha256", file), program);
            }
            case TRAEFIK -> {
                String archive = "traefik_v" + version + "_linux_" + architecture + ".tar.gz";
                String list = folder + "traefik_v" + version + "_checksums.txt";
                save(site, folder + archive, site.listedChecksum(list, archive), program);
            }
        }
    }

    private String pinned(String file) throws IOException {
        return ReleaseSite.checksumIn(trust.checksums(), file)
                .orElseThrow(() -> new IOException("Nonet has no checksum of " + file));
    }

    private void save(ReleaseSite site, String file, String checksum, Program program) throws IOException {
        Path wanted = target.apply(program);
        try (UnfinishedFile saved = site.save(file, checksum, requireNonNull(wanted.getParent()));
                InputStream content = Files.newInputStream(saved.path())) {
            if (file.endsWith("gz")) {
                unpack(new TarInputStream(new GZIPInputStream(content)), program);
            } else {
                ReleaseSite.install(content, wanted);
            }
        }
        if (!Files.exists(wanted)) {
            throw new IOException(site.shown(file) + " has no file " + program.name());
        }
    }

    private void unpack(TarInputStream archive, Program program) throws IOException {
        for (TarEntry entry = archive.getNextEntry(); entry != null; entry = archive.getNextEntry()) {
            String name = entry.getName().replaceFirst("^\\./", "");
            if (Publisher.of(program).programs.contains(name)) {
                ReleaseSite.install(archive, target.apply(new Program(name, program.version())));
            }
        }
    }
}
