package io.nonet.docker.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.Image;
import io.nonet.client.internal.InterruptWatch;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.Owner;
import io.nonet.cluster.internal.ShutdownHook;
import io.nonet.cluster.internal.UnfinishedFile;
import io.nonet.observe.internal.FileErrors;
import io.nonet.topology.Agent;
import io.nonet.topology.Versions;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.tools.tar.TarInputStream;
import org.testcontainers.utility.PathUtils;

/**
 * The image of the machines' containers. The script {@code images/build} builds it; its tag contains the agents'
 * versions. The recipe, the folder {@code images}, is also in this library's jar, so the library alone can build it.
 *
 * <p>The agents are in {@code /opt/<agent>/<version>/}. A node's {@code /etc/nonet/machine.env} chooses the versions.
 */
final class MachineImage {
    static final String REPOSITORY = "nonet/machine";

    private static final Pattern NAME = Pattern.compile(REPOSITORY + ":consul-([0-9].*)-nomad-([0-9].*)");

    /** The script's exit code for a wrong command line. */
    private static final int USAGE = 64;

    /** The start of the line in which the build script says what to do about its failure. */
    private static final String REMEDY = "  What to do: ";

    /** The file in which {@code missing} of {@code host.sh} leaves a failure that is none of a build. */
    private static final String LAST_WORDS = "last-words";

    private MachineImage() {}

    /** Starts Docker if it does not answer. The script says how where it may not do that. */
    static void startEngine(Consumer<String> progress) {
        runWithHostScript("engine \"${DOCKER_HOST:-}\"", List.of(), progress);
    }

    /** Builds the default image, and those of these options, after it has started Docker. Does neither if they are up to date. */
    static void startEngineAndBuild(List<String> options, Consumer<String> progress) {
        runWithHostScript("if lacks_image \"$0/build\" \"$@\"; then exec \"$0/build\" \"$@\"; fi", options, progress);
    }

    /** @param command gets the folder of the recipe as {@code $0}, and the options as its arguments */
    private static void runWithHostScript(String command, List<String> options, Consumer<String> progress) {
        String script = "set -euo pipefail; source \"$0/host.sh\"; last_words=$0/" + LAST_WORDS + "; " + command;
        runInRecipe(folder -> List.of("bash", "-c", script, folder.toString()), Map.of(), options, progress);
    }

    static String name(Versions versions) {
        return REPOSITORY + ":consul-" + versions.consul() + "-nomad-" + versions.nomad();
    }

    static String id(DockerClient docker, Versions versions) {
        String name = name(versions);
        try {
            return requireNonNull(docker.inspectImageCmd(name).exec().getId());
        } catch (NotFoundException e) {
            String existing = tags(docker).collect(Collectors.joining(", "));
            throw new EnvironmentUnusableException(
                    "The engine has no image " + name + "; images of " + REPOSITORY + " that it has: "
                            + (existing.isEmpty() ? "none" : existing) + ".",
                    "Run " + buildCommand(versions) + ", or choose the versions of an existing image.",
                    e);
        }
    }

    /** Does nothing for versions of the user's own programs, which {@link #buildWithOwnPrograms} builds. */
    static void build(Map<String, String> dockerVariables, Versions versions, Consumer<String> progress) {
        if (!hasOwnProgram(versions)) {
            runBuildScript(dockerVariables, options(versions), progress);
        }
    }

    /** Builds an image with the user's own programs, and returns the versions in its tag. */
    static Versions buildWithOwnPrograms(
            Map<String, String> dockerVariables,
            Path programs,
            Optional<String> consul,
            Optional<String> nomad,
            Consumer<String> progress) {
        List<String> options =
                new ArrayList<>(List.of("--binaries", programs.toAbsolutePath().toString()));
        consul.ifPresent(version -> options.addAll(List.of("--consul", version)));
        nomad.ifPresent(version -> options.addAll(List.of("--nomad", version)));
        runBuildScript(dockerVariables, options, progress);
        options.add("--check");
        List<String> printed = runBuildScript(dockerVariables, options, line -> {});
        Matcher name = NAME.matcher(String.join("", printed));
        if (!name.matches()) {
            throw new IllegalStateException("images/build names no image but " + printed);
        }
        return new Versions(name.group(1), name.group(2));
    }

    private static List<String> options(Versions versions) {
        return versions.equals(Versions.DEFAULT)
                ? List.of()
                : List.of("--consul", versions.consul(), "--nomad", versions.nomad());
    }

    private static String buildCommand(Versions versions) {
        if (hasOwnProgram(versions)) {
            return "images/build --binaries DIR, with the folder of your own builds";
        }
        return versions.equals(Versions.DEFAULT)
                ? "images/build (minutes, once)"
                : "images/build " + String.join(" ", options(versions));
    }

    /** Whether a version is of the user's own program: {@code images/build} then adds {@code own.} and a checksum. */
    private static boolean hasOwnProgram(Versions versions) {
        return (versions.consul() + versions.nomad()).contains("own.");
    }

    static List<Versions> versions(DockerClient docker) {
        return tags(docker)
                .map(NAME::matcher)
                .filter(Matcher::matches)
                .map(name -> new Versions(name.group(1), name.group(2)))
                .distinct()
                .toList();
    }

    static Optional<String> anyId(DockerClient docker) {
        return images(docker).map(Image::getId).findFirst();
    }

    private static Stream<Image> images(DockerClient docker) {
        return docker.listImagesCmd().withReferenceFilter(REPOSITORY + ":*").exec().stream();
    }

    private static Stream<String> tags(DockerClient docker) {
        return images(docker).map(Image::getRepoTags).filter(Objects::nonNull).flatMap(Arrays::stream);
    }

    /** Copies a file from the image; leaves no partial file after an error. */
    static void copyFile(DockerClient docker, Versions versions, String path, Path target) {
        copyFile(docker, id(docker, versions), name(versions), path, target);
    }

    /** Copies a file from any image, which is given by its id and its name. */
    static void copyFile(DockerClient docker, String image, String name, String path, Path target) {
        try (TemporaryContainer container = TemporaryContainer.create(docker, image, settings -> {});
                InputStream archive =
                        docker.copyArchiveFromContainerCmd(container.id(), path).exec();
                UnfinishedFile part = UnfinishedFile.in(requireNonNull(target.getParent(), "target's folder"))) {
            TarInputStream tar = new TarInputStream(archive);
            if (tar.getNextEntry() == null) {
                throw new IOException("the archive is empty");
            }
            Files.copy(tar, part.path(), StandardCopyOption.REPLACE_EXISTING);
            Files.setPosixFilePermissions(part.path(), PosixFilePermissions.fromString("rwxr-xr-x"));
            part.become(target);
        } catch (DockerException | IOException e) {
            throw new EnvironmentUnusableException(
                    "Cannot copy " + path + " from " + name + " to " + target + ": " + e.getMessage(),
                    "Check that the image has this file, and the free disk space.",
                    e);
        }
    }

    /** Copies the folder with an agent's program into a container, from any machine image that contains this version. */
    static void copyProgram(
            DockerClient docker, Agent agent, String version, String folder, String container, String target) {
        Versions source = versions(docker).stream()
                .filter(versions -> versions.of(agent).equals(version))
                .findFirst()
                .orElseThrow(() -> new EnvironmentUnusableException(
                        "None of the engine's machine images has " + agent.title() + " " + version + ".",
                        "Run " + buildCommand(Versions.DEFAULT.with(agent, version)) + "."));
        copyFolder(docker, name(source), folder, container, target);
    }

    /** Copies a folder of any image into a folder of a container, which need not run. */
    static void copyFolder(DockerClient docker, String source, String folder, String container, String target) {
        try (TemporaryContainer image = TemporaryContainer.create(docker, source, settings -> {});
                InputStream archive =
                        docker.copyArchiveFromContainerCmd(image.id(), folder).exec()) {
            DockerMachine.unpack(docker, container, archive, target);
        } catch (DockerException | IOException e) {
            throw new EnvironmentUnusableException(
                    "Cannot copy " + folder + " from " + source + ": " + e.getMessage(),
                    "Check the free disk space on the engine's host.",
                    e);
        }
    }

    /** Runs the script {@code images/build}, which is part of this library's jar, and returns its output. */
    static List<String> runBuildScript(
            Map<String, String> dockerVariables, List<String> options, Consumer<String> progress) {
        return runInRecipe(
                folder -> List.of("bash", folder.resolve("build").toString()), dockerVariables, options, progress);
    }

    private static List<String> runInRecipe(
            Function<Path, List<String>> command,
            Map<String, String> dockerVariables,
            List<String> options,
            Consumer<String> progress) {
        try {
            Path folder = Files.createTempDirectory("nonet-images-" + Owner.mark() + "-");
            try {
                unpackRecipe(folder);
                List<String> words = new ArrayList<>(command.apply(folder));
                words.addAll(options);
                return run(words, folder.resolve(LAST_WORDS), dockerVariables, progress);
            } finally {
                PathUtils.recursiveDeleteDir(folder);
            }
        } catch (IOException e) {
            throw new EnvironmentUnusableException(
                    "Cannot build the machine image: " + FileErrors.fileAndReason(e),
                    "Check that bash is installed, and that the folder for temporary files is writable and has free space.",
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new EnvironmentUnusableException(
                    "Interrupted while building the machine image.",
                    "Run the command again; it continues where it stopped.",
                    e);
        }
    }

    private static List<String> run(
            List<String> command, Path lastWords, Map<String, String> dockerVariables, Consumer<String> progress)
            throws IOException, InterruptedException {
        var builder = new ProcessBuilder(command);
        builder.redirectErrorStream(true);
        builder.environment().putAll(dockerVariables);
        // Do not install missing packages on this host, unless the nonet command has set this variable.
        builder.environment().putIfAbsent("NONET_INSTALL", "no");
        Process process = builder.start();
        ShutdownHook hook = new ShutdownHook("stop the build of the machine image", process::destroy);
        if (!hook.add()) {
            process.destroy();
        }
        List<String> lines = new ArrayList<>();
        InterruptWatch watch = new InterruptWatch(process.toHandle()::destroy);
        try (watch;
                BufferedReader output = process.inputReader(UTF_8)) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                lines.add(line);
                if (!line.startsWith(REMEDY)) {
                    progress.accept(line);
                }
            }
            int exitCode = process.waitFor();
            if (Files.exists(lastWords)) {
                String[] words = Files.readString(lastWords).strip().split("\n" + REMEDY, 2);
                throw new EnvironmentUnusableException(words[0].replaceFirst("^nonet: ", ""), words[1]);
            }
            if (exitCode != 0) {
                throw buildFailed(lines, exitCode);
            }
            return lines;
        } finally {
            process.destroy();
            hook.remove();
        }
    }

    /** The script's last two lines are the reason for its failure, and what to do. */
    private static EnvironmentUnusableException buildFailed(List<String> lines, int exitCode) {
        String last = lines.isEmpty() ? "" : lines.getLast();
        if (lines.size() > 1 && last.startsWith(REMEDY)) {
            String reason = lines.get(lines.size() - 2).replaceFirst("^nonet: ", "");
            return new EnvironmentUnusableException(
                    "Cannot build the machine image: " + reason + ".", last.substring(REMEDY.length()));
        }
        return new EnvironmentUnusableException(
                "Cannot build the machine image: "
                        + (last.isEmpty() ? "images/build exited with code " + exitCode : last),
                exitCode == USAGE ? "Correct the option." : "Run the command again; it continues where it stopped.");
    }

    private static void unpackRecipe(Path target) throws IOException {
        URI source = URI.create(String.valueOf(MachineImage.class.getResource("images")));
        if (!source.getScheme().equals("jar")) {
            copyFolder(Path.of(source), target);
            return;
        }
        String[] jarAndEntry = source.getRawSchemeSpecificPart().split("!", 2);
        try (FileSystem jar = FileSystems.newFileSystem(Path.of(URI.create(jarAndEntry[0])))) {
            copyFolder(jar.getPath(jarAndEntry[1]), target);
        }
    }

    private static void copyFolder(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = to.resolve(from.relativize(file).toString());
                Files.createDirectories(requireNonNull(copy.getParent()));
                byte[] content = Files.readAllBytes(file);
                Files.write(copy, content);
                // A jar does not store which files are executable.
                boolean script = content.length > 1 && content[0] == '#' && content[1] == '!';
                Files.setPosixFilePermissions(
                        copy, PosixFilePermissions.fromString(script ? "rwxr-xr-x" : "rw-r--r--"));
            }
        }
    }
}
