package io.nonet.image.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.nonet.client.internal.Download;
import io.nonet.client.internal.Proxies;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.CacheFolder;
import io.nonet.cluster.internal.UnfinishedFile;
import io.nonet.support.internal.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Downloads the files of one publisher. Its methods throw an {@link IOException} if a file is not to be had, so that the caller can get it
 * elsewhere. A file that is wrong gives an {@link EnvironmentUnusableException}.
 */
final class ReleaseSite {
    private final Publisher publisher;
    private final URI address;
    private final Proxies proxies;

    /** Why the site cannot be reached. It is not asked again then, because each attempt may take seconds. */
    private @Nullable String unreachable;

    private interface Content<T> {
        T read(InputStream content) throws IOException;
    }

    ReleaseSite(Publisher publisher, Map<String, String> environment) {
        this.publisher = publisher;
        this.address = publisher.site(environment);
        this.proxies = new Proxies(environment);
    }

    /** The address of a file for messages, without the login that a mirror's may have. */
    String shown(String path) {
        return Download.shown(address) + "/" + path;
    }

    byte[] read(String path) throws IOException {
        return download(path, InputStream::readAllBytes);
    }

    /** The checksum of a file in one of the site's lists. */
    String listedChecksum(String list, String file) throws IOException {
        return checksumIn(new String(read(list), UTF_8), file)
                .orElseThrow(() -> distrusted(shown(list) + " has no checksum for " + file + "."));
    }

    /** @param list as {@code sha256sum} prints it */
    static Optional<String> checksumIn(String list, String file) {
        return list.lines()
                .map(line -> line.strip().split("\\s+\\*?", 2))
                .filter(words -> words.length == 2 && words[1].equals(file))
                .map(words -> words[0])
                .findFirst();
    }

    /** Downloads a file into a folder, and returns it only if it has this checksum. */
    UnfinishedFile save(String path, String checksum, Path folder) throws IOException {
        UnfinishedFile file = unfinishedIn(folder);
        try {
            download(path, content -> Files.copy(content, file.path(), StandardCopyOption.REPLACE_EXISTING));
            String found = Sha256.of(file.path());
            if (!found.equals(checksum)) {
                throw distrusted(shown(path) + " has the checksum " + found + ", expected " + checksum + ".");
            }
            return file;
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    /** Writes a program. The target is either complete or missing. */
    static void install(InputStream content, Path target) throws IOException {
        try (UnfinishedFile part = unfinishedIn(requireNonNull(target.getParent(), "target's folder"))) {
            Files.copy(content, part.path(), StandardCopyOption.REPLACE_EXISTING);
            Files.setPosixFilePermissions(part.path(), PosixFilePermissions.fromString("rwxr-xr-x"));
            part.become(target);
        }
    }

    private static UnfinishedFile unfinishedIn(Path folder) {
        try {
            return UnfinishedFile.in(folder);
        } catch (IOException e) {
            throw CacheFolder.unwritable(e);
        }
    }

    EnvironmentUnusableException distrusted(String problem) {
        return new EnvironmentUnusableException(
                problem,
                "Try again. If it stays so, do not trust this site, and set " + publisher.variable
                        + " to another mirror.");
    }

    private <T> T download(String path, Content<T> reader) throws IOException {
        try {
            if (unreachable != null) {
                throw new ConnectException(unreachable);
            }
            try {
                return attempt(path, reader);
            } catch (SocketTimeoutException e) {
                // A single lost packet can cause that.
                return attempt(path, reader);
            }
        } catch (SocketTimeoutException | ConnectException | UnknownHostException e) {
            unreachable = String.valueOf(e.getMessage());
            throw new IOException(shown(path) + " cannot be reached: " + e.getMessage(), e);
        }
    }

    private <T> T attempt(String path, Content<T> reader) throws IOException {
        try (InputStream content = Download.open(URI.create(address + "/" + path), proxies)) {
            return reader.read(content);
        } catch (IllegalArgumentException e) {
            throw new EnvironmentUnusableException(e.getMessage() + ".", "Correct the setting, or unset it.", e);
        }
    }
}
