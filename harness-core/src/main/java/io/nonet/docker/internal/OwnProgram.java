package io.nonet.docker.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.ExecResult;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.CacheFolder;
import io.nonet.cluster.internal.UnfinishedFile;
import io.nonet.image.internal.Program;
import io.nonet.support.internal.FileErrors;
import io.nonet.support.internal.Sha256;
import io.nonet.topology.Versions;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import nonet.internal.com.github.dockerjava.api.exception.DockerException;

/** Finds the version of a user's own build of Consul, Nomad or Vault. The program is built for the engine, so it runs in a container. */
record OwnProgram(Engine engine, Path cache) {
    private static final String ASK = "cat >/tmp/program && chmod +x /tmp/program && /tmp/program version 2>&1";
    private static final Duration LIMIT = Duration.ofMinutes(5);

    /**
     * Needs the default machine image.
     *
     * @param wanted the version that the user has named, if any
     * @throws EnvironmentUnusableException if it does not run there, or is another program or version
     */
    Program identify(String name, Path file, Optional<String> wanted) {
        String checksum;
        try {
            checksum = Sha256.of(file).substring(0, 12);
        } catch (IOException e) {
            throw new EnvironmentUnusableException(
                    "Cannot read " + FileErrors.fileAndReason(e), "Check its permissions.", e);
        }
        String version = remembered(name, file, cache.resolve("programs/" + name + "-" + checksum + ".version"));
        if (!wanted.orElse(version).equals(version)) {
            throw new EnvironmentUnusableException(
                    "--" + name + " says " + wanted.orElseThrow() + ", but " + file + " says that it is " + version
                            + ".",
                    "Leave out --" + name + ", or name the folder of the other program.");
        }
        return Program.ofUser(name, version, checksum, file);
    }

    private String remembered(String name, Path file, Path known) {
        try {
            if (!Files.exists(known)) {
                try (UnfinishedFile part = UnfinishedFile.in(cache.resolve("programs"))) {
                    Files.writeString(part.path(), versionIn(name, file, ask(file)));
                    part.become(known);
                }
            }
            return Files.readString(known).strip();
        } catch (IOException e) {
            throw CacheFolder.unwritable(e);
        }
    }

    private String ask(Path file) {
        String image = MachineImage.id(engine.docker, Versions.DEFAULT);
        try (CommandContainer container = CommandContainer.start(
                        engine, file.toString(), image, Unconfined.forSignals().withNetworkMode("none"));
                InputStream program = Files.newInputStream(file)) {
            ExecResult result = container.link().exec(LIMIT, List.of("sh", "-c", ASK), program);
            if (!result.succeeded()) {
                String platform = "linux/" + engine.architecture();
                throw new EnvironmentUnusableException(
                        file + " does not run on " + platform + ": " + firstLine(result.stdout()),
                        "Take the program for " + platform + ".");
            }
            return result.stdout();
        } catch (IOException | DockerException | MachineException e) {
            throw new EnvironmentUnusableException(
                    "Cannot run " + file + " in a container: " + e.getMessage(), "Check the engine's log.", e);
        }
    }

    /** Reads the output of {@code version}, such as {@code Nomad v1.6.3}. OpenBao stands in for Vault. */
    static String versionIn(String name, Path file, String printed) {
        Matcher version = Pattern.compile("(?im)^" + name.replace("vault", "(?:vault|openbao)") + "\\s+v(\\d\\S*)")
                .matcher(printed);
        if (!version.find()) {
            throw new EnvironmentUnusableException(
                    file + " does not say that it is " + name + ": " + firstLine(printed),
                    "Name the folder that holds the program " + name + ".");
        }
        return Program.requireUsable(name, version.group(1));
    }

    private static String firstLine(String text) {
        return text.lines().findFirst().orElse("it prints nothing");
    }
}
