package io.nonet.cluster.internal;

import io.nonet.observe.FileErrors;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import io.nonet.topology.file.TextDecoder;
import io.nonet.topology.internal.AgentFile;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Reads the folder of {@code --like}. It opens no keys, certificates or hidden files. */
public final class AgentFolder extends SimpleFileVisitor<Path> {
    private static final int MOST_ENTRIES = 5000;
    private static final int MOST_FILES = 500;
    private static final int LARGEST = 256 << 10;

    private final Path folder;
    private final String name;
    private final Map<String, String> texts = new TreeMap<>();
    private int entries;

    private AgentFolder(Path folder, String name) {
        this.folder = folder;
        this.name = name;
    }

    /**
     * The cluster that the agent files in a folder describe.
     *
     * @param name of the folder, for messages and reports
     * @throws TopologyException if they cannot be read, are too many, or are not those of one cluster
     */
    public static Topology read(Path folder, String name) {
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
        return Topology.builder().like(name, reader.texts).build();
    }

    @Override
    public FileVisitResult preVisitDirectory(Path path, BasicFileAttributes attributes) {
        boolean hasRuns = path.endsWith("runs");
        return path.equals(folder) || (isVisible(path) && !hasRuns)
                ? FileVisitResult.CONTINUE
                : FileVisitResult.SKIP_SUBTREE;
    }

    @Override
    public FileVisitResult visitFile(Path path, BasicFileAttributes attributes) {
        String relative = folder.relativize(path).toString();
        if (isVisible(path) && !attributes.isOther() && AgentFile.mayBeOne(relative)) {
            if (attributes.size() > LARGEST) {
                throw new TopologyException(name + "/" + relative, "an agent's file of at most 256 KB", "a larger one");
            }
            try {
                texts.put(relative, TextDecoder.decode(Files.readAllBytes(path)));
            } catch (IOException e) {
                throw unreadable(path, e);
            }
        }
        return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFileFailed(Path path, IOException e) {
        if (e instanceof FileSystemLoopException || !isVisible(path)) {
            return FileVisitResult.CONTINUE;
        }
        throw unreadable(path, e);
    }

    /** Also counts the entry. */
    private boolean isVisible(Path path) {
        if (++entries > MOST_ENTRIES || texts.size() > MOST_FILES) {
            throw new TopologyException(
                    name,
                    "a folder with only the agents' files: at most %d of them, among %d entries"
                            .formatted(MOST_FILES, MOST_ENTRIES),
                    "more");
        }
        return !String.valueOf(path.getFileName()).startsWith(".");
    }

    private TopologyException unreadable(Path path, IOException e) {
        return new TopologyException(name + "/" + folder.relativize(path), "a readable text", "none")
                .saying("cannot be read: "
                        + (e instanceof CharacterCodingException ? "it is not text" : FileErrors.reason(e))
                        + ". Correct that, or move it out of the folder.");
    }
}
