package io.nonet.cli.internal.use;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.client.internal.Download;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.UnfinishedFile;
import io.nonet.digitalocean.internal.setup.DownloadedPrograms;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SignatureException;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * HashiCorp's release site, or a mirror of it.
 *
 * <p>The key in {@code images/publishers} is valid until March 2030. Releases that were signed before then stay valid, and later ones need a
 * renewed key. Since a mirror must serve signed releases, a user's own builds need {@code --binaries}.
 *
 * @param site the address, without a slash at the end
 * @param key the OpenPGP key that signs the lists of checksums, in ASCII armor
 */
public record HashicorpReleases(URI site, String key) {
    /** A version, but not one of the Enterprise edition, such as 1.14.3+ent. */
    private static final Pattern RELEASE = Pattern.compile("\\d{1,5}\\.\\d{1,5}\\.\\d{1,5}(-[0-9A-Za-z.-]+)?");

    /** The official site, or the mirror in an environment variable. */
    public static HashicorpReleases from(Map<String, String> environment) {
        DownloadedPrograms sites = DownloadedPrograms.from(environment);
        return new HashicorpReleases(sites.hashicorp(), sites.hashicorpKey());
    }

    /** HashiCorp's name for a platform, such as {@code darwin_arm64}, from Java's {@code os.name} and {@code os.arch}. */
    static String platform(String system, String architecture) {
        String name = system.toLowerCase(Locale.ROOT);
        String processor = architecture.replace("x86_64", "amd64").replace("aarch64", "arm64");
        return (name.startsWith("mac") ? "darwin" : name) + "_" + processor;
    }

    /**
     * Downloads a program, and compares the archive with the signed checksum. The target is either complete or missing.
     *
     * @throws EnvironmentUnusableException if the site does not answer or has no such release, if the signature or the checksum is
     *     wrong, or if the file cannot be written
     */
    void download(String program, String version, String platform, Path target) {
        String release = program + "_" + version;
        String archive = release + "_" + platform + ".zip";
        URI folder = URI.create(site + "/" + program + "/" + version + "/");
        Path parent = requireNonNull(target.getParent(), "target's folder");
        try (UnfinishedFile zip = UnfinishedFile.in(parent);
                UnfinishedFile part = UnfinishedFile.in(parent)) {
            String expected = checksum(folder.resolve(release + "_SHA256SUMS"), archive);
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            try (InputStream content = new DigestInputStream(Download.open(folder.resolve(archive)), digest)) {
                Files.copy(content, zip.path(), StandardCopyOption.REPLACE_EXISTING);
            }
            String found = HexFormat.of().formatHex(digest.digest());
            if (!found.equals(expected)) {
                throw new IOException(archive + " has the checksum " + found + ", expected " + expected);
            }
            try (ZipFile files = new ZipFile(zip.path().toFile())) {
                ZipEntry entry = files.getEntry(program);
                if (entry == null) {
                    throw new IOException("the archive has no file " + program);
                }
                Files.copy(files.getInputStream(entry), part.path(), StandardCopyOption.REPLACE_EXISTING);
            }
            Files.setPosixFilePermissions(part.path(), PosixFilePermissions.fromString("rwxr-xr-x"));
            part.become(target);
        } catch (IOException | NoSuchAlgorithmException e) {
            throw new EnvironmentUnusableException(
                    "Cannot download " + program + " " + version + " for " + platform + " from "
                            + Download.shown(folder) + ": " + e.getMessage(),
                    "Install consul and nomad yourself (brew install hashicorp/tap/consul hashicorp/tap/nomad, or"
                            + " https://developer.hashicorp.com/consul/install), or run them on a node: ./nonet exec"
                            + " consul-0 -- consul members",
                    e);
        }
    }

    /**
     * All released versions of a program, without the Enterprise edition.
     *
     * @throws EnvironmentUnusableException if the site does not answer
     */
    public List<String> versions(String program) {
        URI index = URI.create(site + "/" + program + "/index.json");
        try (InputStream content = Download.open(index)) {
            return new ObjectMapper()
                    .readTree(content).path("versions").properties().stream()
                            .map(Map.Entry::getKey)
                            .filter(RELEASE.asMatchPredicate())
                            .toList();
        } catch (IOException e) {
            throw new EnvironmentUnusableException(
                    "Cannot read " + Download.shown(index) + ": " + e.getMessage(),
                    "Try again later, or set NONET_HASHICORP_URL to a mirror that has this file.",
                    e);
        }
    }

    private static byte[] read(URI file) throws IOException {
        try (InputStream content = Download.open(file)) {
            return content.readAllBytes();
        }
    }

    private String checksum(URI list, String archive) throws IOException {
        byte[] sums = read(list);
        try {
            new PgpKey(key).verify(sums, read(URI.create(list + ".sig")));
        } catch (SignatureException e) {
            throw new EnvironmentUnusableException(
                    Download.shown(list) + " is not signed with HashiCorp's key: " + e.getMessage() + ".",
                    "If HashiCorp has changed its key, update Nonet. Otherwise do not trust this site: set"
                            + " NONET_HASHICORP_URL to another mirror.",
                    e);
        }
        return new String(sums, StandardCharsets.UTF_8)
                .lines()
                .filter(line -> line.endsWith(" " + archive))
                .map(line -> line.substring(0, line.indexOf(' ')))
                .findFirst()
                .orElseThrow(() -> new IOException(Download.shown(list) + " has no checksum for " + archive));
    }
}
