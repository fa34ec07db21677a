package io.nonet.image.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.UnfinishedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SignatureException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** HashiCorp's release site, or a mirror of it. Since a mirror must serve signed releases, a user's own builds need {@code --binaries}. */
public final class HashicorpReleases {
    private final ReleaseSite site;
    private final String key;

    /** @param key the OpenPGP key that signs the lists of checksums, in ASCII armor */
    public HashicorpReleases(Map<String, String> environment, String key) {
        this.site = new ReleaseSite(Publisher.HASHICORP, environment);
        this.key = key;
    }

    /** The official site, or the mirror in an environment variable. */
    public static HashicorpReleases from(Map<String, String> environment) {
        return new HashicorpReleases(environment, Trust.builtIn().hashicorpKey());
    }

    /** HashiCorp's name for a platform, such as {@code darwin_arm64}, from Java's {@code os.name} and {@code os.arch}. */
    public static String platform(String system, String architecture) {
        String name = system.toLowerCase(Locale.ROOT);
        String processor = architecture.replace("x86_64", "amd64").replace("aarch64", "arm64");
        return (name.startsWith("mac") ? "darwin" : name) + "_" + processor;
    }

    /**
     * Downloads a program, and compares the archive with the signed checksum. The target is either complete or missing.
     *
     * @throws IOException if the site does not answer, or has no such release
     * @throws EnvironmentUnusableException if the signature is missing or wrong, or the checksum is
     */
    public void download(String program, String version, String platform, Path target) throws IOException {
        String folder = program + "/" + version + "/";
        String list = folder + program + "_" + version + "_SHA256SUMS";
        String archive = program + "_" + version + "_" + platform + ".zip";
        String checksum = ReleaseSite.checksumIn(signed(list), archive)
                .orElseThrow(() -> new IOException(site.shown(list) + " has no checksum for " + archive));
        try (UnfinishedFile saved = site.save(folder + archive, checksum, requireNonNull(target.getParent()));
                ZipFile zip = new ZipFile(saved.path().toFile())) {
            ZipEntry entry = zip.getEntry(program);
            if (entry == null) {
                throw new IOException(archive + " has no file " + program);
            }
            ReleaseSite.install(zip.getInputStream(entry), target);
        }
    }

    private String signed(String list) throws IOException {
        byte[] sums = site.read(list);
        try {
            new PgpKey(key).verify(sums, site.read(list + ".sig"));
            return new String(sums, UTF_8);
        } catch (IOException e) {
            throw new EnvironmentUnusableException(
                    site.shown(list) + " has no signature: " + e.getMessage() + ".",
                    "Try again. A mirror must have HashiCorp's files that end with .sig, too.",
                    e);
        } catch (SignatureException e) {
            throw new EnvironmentUnusableException(
                    site.shown(list) + " is not signed with HashiCorp's key: " + e.getMessage() + ".",
                    "If HashiCorp has changed or renewed its key, update Nonet. Otherwise do not trust this site: set "
                            + Publisher.HASHICORP.variable + " to another mirror.",
                    e);
        }
    }

    /**
     * All released versions of a program, without the Enterprise edition.
     *
     * @throws EnvironmentUnusableException if the site does not answer
     */
    public List<String> versions(String program) {
        String index = program + "/index.json";
        try {
            return new ObjectMapper()
                    .readTree(site.read(index)).path("versions").properties().stream()
                            .map(Map.Entry::getKey)
                            .filter(Program.VERSION.asMatchPredicate())
                            .toList();
        } catch (IOException e) {
            throw new EnvironmentUnusableException(
                    "Cannot read " + site.shown(index) + ": " + e.getMessage(),
                    "Try again later, or set " + Publisher.HASHICORP.variable + " to a mirror that has this file.",
                    e);
        }
    }

    /** @throws EnvironmentUnusableException if the site's index does not list this version; names the three nearest ones */
    void requireRelease(Program program) {
        List<String> released;
        try {
            released = versions(program.name());
        } catch (EnvironmentUnusableException e) {
            // A mirror need not have the index.
            return;
        }
        if (!released.contains(program.version())) {
            long wanted = rank(program.version());
            throw new EnvironmentUnusableException(
                    "There is no release " + program + ".",
                    released.stream()
                            .filter(version -> !version.contains("-"))
                            .sorted(Comparator.comparingLong(version -> Math.abs(rank(version) - wanted)))
                            .limit(3)
                            .collect(Collectors.joining(", ", "Choose one that there is, such as ", ".")));
        }
    }

    private static long rank(String version) {
        return Stream.of(version.split("[.+-]"))
                .limit(3)
                .mapToLong(Long::parseLong)
                .reduce(0, (before, part) -> before * 100_000 + part);
    }
}
