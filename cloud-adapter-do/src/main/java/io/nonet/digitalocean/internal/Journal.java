package io.nonet.digitalocean.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.internal.Json;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.observe.files.internal.OwnerOnly;
import io.nonet.support.internal.FileErrors;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;

/**
 * A file for each run, to which every planned resource is written before the API call that creates it.
 *
 * <p>The file exists from before the first such call until a removal has found that nothing is left. Removals do not read it, since
 * they find resources by tags and names. But while it exists, the run may have resources that the API does not list yet.
 */
record Journal(Path folder, Clock clock) {
    /** Returns the journal of a project. It is beside the folders of clusters, whose names cannot begin with a dot. */
    static Journal of(Path workingDirectory, Clock clock) {
        return new Journal(workingDirectory.resolve(".nonet/.digitalocean"), clock);
    }

    /** Whether the run was launched from this computer, and may have resources left. */
    boolean isOpen(RunId run) {
        return Files.exists(file(run));
    }

    /** Records resources that are about to be created. Once this returns, the line is on the disk. */
    void recordIntent(RunId run, String kind, List<String> names) {
        ObjectNode line = Json.object()
                .put("time", clock.instant().toString())
                .put("event", "intend")
                .put("kind", kind);
        names.forEach(line.putArray("names")::add);
        Path file = file(run);
        try {
            OwnerOnly.createFolders(folder);
            try (FileChannel channel = OwnerOnly.openForLock(file)) {
                channel.position(channel.size());
                Channels.newOutputStream(channel).write((line + "\n").getBytes(UTF_8));
                channel.force(true);
            }
        } catch (IOException e) {
            throw new EnvironmentUnusableException(
                    "Cannot write " + file + ": " + FileErrors.reason(e),
                    "Check the free disk space and who owns the folder; Nonet records every resource there before it creates it.",
                    e);
        }
    }

    /** Deletes the file of a run that has no resources left. */
    void close(RunId run) {
        try {
            Files.deleteIfExists(file(run));
            Files.deleteIfExists(folder);
        } catch (DirectoryNotEmptyException e) {
            // Other runs have their files there.
        } catch (IOException e) {
            throw EnvironmentUnusableException.unremovable(file(run), e);
        }
    }

    private Path file(RunId run) {
        return folder.resolve(run + ".jsonl");
    }
}
