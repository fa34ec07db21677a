package io.nonet.image.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.nonet.client.internal.InterruptWatch;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.Owner;
import io.nonet.cluster.internal.ShutdownHook;
import io.nonet.support.internal.Folders;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Runs the scripts of the folder {@code images}, which need Bash. They are only for a host that lacks something: a running engine, a registry
 * or the release sites. Its methods throw an {@link EnvironmentUnusableException} with a script's reason if it fails.
 */
public record Scripts(Map<String, String> environment) {
    /** The script {@code nonet} sets it to yes or no. Only with yes may packages be installed on this host. */
    public static final String INSTALL = "NONET_INSTALL";

    /** The start of the line in which a script says what to do about its failure. */
    private static final String REMEDY = "\n  What to do: ";

    /** False if the user has forbidden Nonet to install or build anything, as {@code --no-install} does. */
    public boolean mayBuild() {
        return !"no".equals(environment.get(INSTALL));
    }

    /** Installs and starts Docker, as root on Linux. Elsewhere it says how. */
    public void startEngine(Consumer<String> progress) {
        run("set -euo pipefail; source ./host.sh; engine \"${DOCKER_HOST:-}\"", List.of(), progress);
    }

    /** Runs {@code images/supply}. */
    public void supply(List<String> arguments, Consumer<String> progress) {
        run("exec bash ./supply \"$@\"", arguments, progress);
    }

    private void run(String command, List<String> arguments, Consumer<String> progress) {
        try {
            Path folder = Files.createTempDirectory("nonet-images-" + Owner.mark() + "-");
            try {
                unpack(folder);
                var builder = new ProcessBuilder("bash", "-c", command, "bash");
                builder.command().addAll(arguments);
                builder.directory(folder.toFile()).redirectErrorStream(true);
                builder.environment().clear();
                builder.environment().putAll(environment);
                builder.environment().putIfAbsent(INSTALL, "no");
                Path lastWords = folder.resolve("last-words");
                builder.environment().put("NONET_LAST_WORDS", lastWords.toString());
                int exitCode = await(builder.start(), progress);
                if (exitCode != 0) {
                    throw failure(lastWords, exitCode);
                }
            } finally {
                Folders.delete(folder);
            }
        } catch (IOException e) {
            throw new EnvironmentUnusableException(
                    "Bash cannot be run: " + e.getMessage(),
                    "Install bash, and check that the folder for temporary files has free space.",
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new EnvironmentUnusableException("Interrupted.", "Try again; it goes on where it stopped.", e);
        }
    }

    private static void unpack(Path folder) throws IOException {
        for (Map.Entry<String, byte[]> file : RecipeFiles.startingWith("").entrySet()) {
            Path copy = folder.resolve(file.getKey());
            Files.createDirectories(requireNonNull(copy.getParent()));
            Files.write(copy, file.getValue());
        }
    }

    private static int await(Process process, Consumer<String> progress) throws IOException, InterruptedException {
        Runnable stop = () -> {
            List<ProcessHandle> started = process.descendants().toList();
            process.toHandle().destroy();
            started.forEach(ProcessHandle::destroy);
        };
        ShutdownHook hook = new ShutdownHook("stop a script", stop);
        if (!hook.add()) {
            stop.run();
        }
        try (var _ = new InterruptWatch(stop);
                BufferedReader output = process.inputReader(UTF_8)) {
            process.getOutputStream().close();
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                progress.accept(line);
            }
            return process.waitFor();
        } finally {
            stop.run();
            hook.remove();
        }
    }

    private static EnvironmentUnusableException failure(Path lastWords, int exitCode) throws IOException {
        if (!Files.exists(lastWords)) {
            return new EnvironmentUnusableException(
                    "A script has ended with the code " + exitCode + ".", "See its words above, and try again.");
        }
        String[] words = Files.readString(lastWords).strip().split(REMEDY, 2);
        return new EnvironmentUnusableException(words[0].replaceFirst("^nonet: ", ""), words[1]);
    }

    /** Leaves out the environment, which may have secrets. */
    @Override
    public String toString() {
        return "Scripts";
    }
}
