package io.nonet.agentfiles.internal;

import io.nonet.agentfiles.internal.template.AgentTexts;
import io.nonet.support.internal.FileErrors;
import io.nonet.support.internal.Utf8;
import io.nonet.topology.TopologyException;
import io.nonet.topology.profiles.internal.AgentText;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Reads the folder with the user's own Consul and Nomad configuration ({@code --like}). It opens
 * no keys, certificates or hidden files, except {@code .env}.
 */
final class AgentFolder extends SimpleFileVisitor<Path> {
    private static final int MOST_ENTRIES = 50_000;
    private static final int MOST_BYTES = 64 << 20;
    private static final int LARGEST = 256 << 10;

    /** Documents and pictures, and the secrets that no node gets. */
    private static final Pattern OF_NO_EFFECT =
            Pattern.compile("(?is).*(\\.(md|png|jpe?g|svg|pdf|pem|key|crt|p12|tfstate)|(^|/)(id_\\w++|license))");

    private final Path folder;
    private final String name;
    private final Map<String, String> texts = new TreeMap<>();
    private int entries;
    private long bytes;

    private AgentFolder(Path folder, String name) {
        this.folder = folder;
        this.name = name;
    }

    /**
     * The texts of the files in a folder, by their paths below it.
     *
     * @param name of the folder, for messages and reports
     * @throws TopologyException if they cannot be read, or are too many
     */
    static Map<String, String> read(Path folder, String name) {
        if (!Files.isDirectory(folder)) {
            throw new TopologyException(
                    name, "a folder with the agents' files", Files.exists(folder) ? "a file" : "nothing of that name");
        }
        AgentFolder reader = new AgentFolder(folder, name);
        try {
            Files.walkFileTree(folder, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, reader);
        } catch (IOException e) {
            throw reader.unreadable(folder, e);
        }
        return reader.texts;
    }

    @Override
    public FileVisitResult preVisitDirectory(Path path, BasicFileAttributes attributes) {
        if (path.equals(folder)) {
            return FileVisitResult.CONTINUE;
        }
        countEntry();
        boolean isGenerated = path.endsWith("runs") || path.endsWith("node_modules") || path.endsWith("site-packages");
        return isVisible(path) && !isGenerated ? FileVisitResult.CONTINUE : FileVisitResult.SKIP_SUBTREE;
    }

    @Override
    public FileVisitResult visitFile(Path path, BasicFileAttributes attributes) {
        countEntry();
        String relative = folder.relativize(path).toString();
        if (!isVisible(path)
                || attributes.isOther()
                || OF_NO_EFFECT.matcher(relative).matches()) {
            return FileVisitResult.CONTINUE;
        }
        if (!AgentTexts.isWorthReading(relative)) {
            texts.put(relative, checksum(path, attributes.size()));
            return FileVisitResult.CONTINUE;
        }
        byte[] content = {};
        try (InputStream file = Files.newInputStream(path)) {
            content = file.readNBytes(LARGEST);
            bytes += content.length;
            if (attributes.size() <= LARGEST) {
                texts.put(relative, Utf8.decode(content));
            } else if (isLoaded(path) || (isNamedAfterAnAgent(path) && hasAgentsKeys(content))) {
                throw new TopologyException(name + "/" + relative, "an agent's file of at most 256 KB", "a larger one");
            }
        } catch (CharConversionException e) {
            if (isLoaded(path) || hasAgentsKeys(content) || AgentTexts.mustBeText(relative)) {
                throw unreadable(path, e);
            }
        } catch (IOException e) {
            if (isNamedAfterAnAgent(path)) {
                throw unreadable(path, e);
            }
        }
        return FileVisitResult.CONTINUE;
    }

    /** It stands for the text of a file that is not read, so that a comparison of two folders can tell whether that has changed. */
    private static String checksum(Path path, long size) {
        try {
            return size + " " + (size > LARGEST ? 0 : Arrays.hashCode(Files.readAllBytes(path)));
        } catch (IOException e) {
            return Long.toString(size);
        }
    }

    /** Any other program's file is skipped if it cannot be read. */
    private boolean isNamedAfterAnAgent(Path path) {
        return isLoaded(path)
                || folder.relativize(path)
                        .toString()
                        .matches("(?is)[^/]*\\.hcl|.*(consul|nomad|server|client)([^./]*|.*\\.(hcl|json))");
    }

    private static boolean isLoaded(Path path) {
        return path.toString().matches("(?s).*(consul|nomad)\\.d/[^/]*\\.(hcl|json)");
    }

    private static boolean hasAgentsKeys(byte[] content) {
        return AgentText.hasAgentsKeys(Utf8.forSearch(content));
    }

    @Override
    public FileVisitResult visitFileFailed(Path path, IOException e) {
        countEntry();
        if (e instanceof FileSystemLoopException
                || !isVisible(path)
                || !(path.equals(folder) || isNamedAfterAnAgent(path))) {
            return FileVisitResult.CONTINUE;
        }
        throw unreadable(path, e);
    }

    /** Counts one more file or folder, and refuses a folder that has grown too large to read. */
    private void countEntry() {
        if (++entries > MOST_ENTRIES || bytes > MOST_BYTES) {
            throw new TopologyException(
                    name,
                    "a folder with at most %d entries, and %d MB of settings and scripts"
                            .formatted(MOST_ENTRIES, MOST_BYTES >> 20),
                    "more");
        }
    }

    private static boolean isVisible(Path path) {
        return !String.valueOf(path.getFileName()).startsWith(".")
                || (path.endsWith(".env") && Files.isRegularFile(path));
    }

    private TopologyException unreadable(Path path, IOException e) {
        return new TopologyException(name + "/" + folder.relativize(path), "a readable text", "none")
                .saying("cannot be read: " + FileErrors.reason(e) + ". Correct that, or move it out of the folder.");
    }
}
