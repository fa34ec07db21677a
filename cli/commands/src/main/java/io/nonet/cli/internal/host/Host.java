package io.nonet.cli.internal.host;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.docker.internal.DockerProvisioner;
import io.nonet.image.internal.ImageRecipe;
import io.nonet.image.internal.Scripts;
import io.nonet.topology.Topology;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The computer on which Nonet runs.
 *
 * @param folder absolute; paths start there, and it holds {@code runs/} and {@code .nonet/}
 * @param engine connects to Docker once that is needed
 * @param messages gets lines for the user
 */
public record Host(
        Path folder,
        Map<String, String> environment,
        Clock clock,
        Supplier<DockerProvisioner> engine,
        Consumer<String> messages) {
    public void say(String line) {
        messages.accept(line);
    }

    public Host in(Path other) {
        return new Host(other, environment, clock, engine, messages);
    }

    public Host silent() {
        return new Host(folder, environment, clock, engine, line -> {});
    }

    /** The name of a file without this folder, if it is in that. */
    public String shown(String file) {
        String start = folder + File.separator;
        return file.startsWith(start) ? file.substring(start.length()) : file;
    }

    /** Starts Docker, and builds the machine images of a cluster that it lacks. With {@code --no-install} it only says what is missing. */
    public void buildImages(Topology topology) {
        startEngine();
        engine.get().prepare(topology, messages);
        completeClassArchive();
        validate(topology);
    }

    /** Builds the machine images without Vault's, and without a look at the files of {@code --like}. It is enough to read files. */
    public void buildMachineImages(Topology topology) {
        startEngine();
        engine.get().prepareImages(topology.toBuilder().vault(false).build(), messages);
        completeClassArchive();
    }

    /** Starts Docker, and refuses an engine that cannot run such a cluster before any image is built for it. */
    public void checkEngine(Topology topology) {
        startEngine();
        engine.get().checkEngine(topology);
    }

    /** Has the agents' programs check the files of {@code --like}, once. Without their image, as in a first dry run, it says that they have not. */
    public void validate(Topology topology) {
        if (topology.like().isEmpty()) {
            return;
        }
        try {
            engine.get().validateOnce(topology).forEach(warning -> say("nonet: warning: " + warning));
        } catch (EnvironmentUnusableException e) {
            say("nonet: the agents' programs have not validated these files yet: "
                    + String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
        }
    }

    /** Starts Docker, and builds the default image, from which all others are built. */
    public void prepare() {
        prepare(ImageRecipe.machine());
    }

    /** Starts Docker, and builds an image unless it is up to date. */
    public void prepare(ImageRecipe image) {
        startEngine();
        engine.get().prepare(image, messages);
    }

    /** Starts Docker if the script {@code nonet} has started this program. Any other leaves Docker as it finds it. */
    public void startEngine() {
        if (environment.containsKey(Scripts.INSTALL)) {
            engine.get().startEngine(messages);
        }
    }

    /** The script {@code nonet} names itself in this property while its class archive lacks the classes of a launch, which need the image. */
    private static void completeClassArchive() {
        String script = System.clearProperty("nonet.script");
        if (script == null) {
            return;
        }
        try {
            Process process = new ProcessBuilder("bash", script, "warm-up")
                    .redirectOutput(Redirect.DISCARD)
                    .redirectError(Redirect.INHERIT)
                    .start();
            process.getOutputStream().close();
            process.waitFor();
        } catch (IOException e) {
            // The archive only saves time, and the next launch tries again.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
