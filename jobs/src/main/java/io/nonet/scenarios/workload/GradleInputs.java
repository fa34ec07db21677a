package io.nonet.scenarios.workload;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nonet.support.internal.Resources;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicBoolean;

/** Refuses a job file whose changes Gradle would not notice, since it would then skip the tests and report success. */
final class GradleInputs {
    private static final AtomicBoolean WAS_SHOWN = new AtomicBoolean();

    private GradleInputs() {}

    /** @throws JobFileException with the block that the build lacks */
    static void require(Path file) throws IOException {
        if (isUnnoticed(System.getProperties(), file)) {
            String message = "Gradle does not know that the tests read " + file
                    + ", and would skip them after it has changed. Add this to"
                    + " build.gradle. With build.gradle.kts, save it as nonet.gradle, and add apply(from = \"nonet.gradle\").\n\n"
                    + Resources.text(GradleInputs.class, "nonet.gradle");
            if (!WAS_SHOWN.getAndSet(true)) {
                // Without the block, Gradle shows neither the message of an exception nor System.err.
                new FileOutputStream(FileDescriptor.err).write(message.getBytes(UTF_8));
            }
            throw new JobFileException(message);
        }
    }

    /** A resource is an input of the tests anyway, and a file that they have just written is none. */
    static boolean isUnnoticed(Properties properties, Path file) throws IOException {
        return properties.containsKey("org.gradle.test.worker")
                && !properties.containsKey("nonet.gradle.task")
                && !file.toAbsolutePath().normalize().toString().matches(".*/(src/[^/]+|build)/resources/.*")
                && Files.getLastModifiedTime(file).toMillis()
                        < ManagementFactory.getRuntimeMXBean().getStartTime();
    }
}
