package io.nonet.jobs.internal.prepare;

import io.nonet.scenarios.workload.JobFileException;
import io.nonet.support.internal.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/** Where the user's own artifacts are served on a client. */
final class ArtifactServer {
    static final int PORT = 8475;

    private ArtifactServer() {}

    /** The address below which each name leads to this file. It changes with the content, so Nomad updates the job for a new build. */
    static String folderUrl(Path file) {
        return "http://127.0.0.1:" + PORT + "/" + checksum(read(file)) + "/";
    }

    static String checksum(byte[] content) {
        return UUID.nameUUIDFromBytes(content).toString().replace("-", "");
    }

    static byte[] read(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new JobFileException("Cannot read the artifact " + file + ": " + FileErrors.reason(e), e);
        }
    }
}
