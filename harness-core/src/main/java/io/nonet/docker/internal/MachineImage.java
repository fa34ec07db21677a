package io.nonet.docker.internal;

import static java.util.Objects.requireNonNull;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.UnfinishedFile;
import io.nonet.image.internal.ImageRecipe;
import io.nonet.topology.Agent;
import io.nonet.topology.Versions;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import nonet.internal.com.github.dockerjava.api.DockerClient;
import nonet.internal.com.github.dockerjava.api.command.InspectImageResponse;
import nonet.internal.com.github.dockerjava.api.exception.DockerException;
import nonet.internal.com.github.dockerjava.api.exception.NotFoundException;
import nonet.internal.com.github.dockerjava.api.model.ContainerConfig;
import nonet.internal.com.github.dockerjava.api.model.Image;
import org.apache.tools.tar.TarInputStream;

/**
 * Finds the images of the machines' containers on an engine, and copies files out of images. Its tag has the agents' versions, and the
 * {@link ImageMaker} makes it.
 *
 * <p>The agents are in {@code /opt/<agent>/<version>/}. A node's {@code /etc/nonet/machine.env} chooses the versions.
 */
final class MachineImage {
    private static final String REPOSITORY = ImageRecipe.MACHINES;

    private static final Pattern NAME = Pattern.compile(REPOSITORY + ":consul-([0-9].*)-nomad-([0-9].*)");

    private MachineImage() {}

    static String name(Versions versions) {
        return ImageRecipe.machineName(versions);
    }

    /** What to create a node from: the name of its image, or the id if another version of Nonet has taken that name. */
    static String reference(DockerClient docker, Versions versions) {
        return reference(docker, ImageRecipe.machine(versions));
    }

    static String reference(DockerClient docker, ImageRecipe recipe) {
        return upToDate(docker, recipe).orElse(recipe.name());
    }

    /** The name or the id of the image that was built by this recipe; empty if the engine has none. */
    static Optional<String> upToDate(DockerClient docker, ImageRecipe recipe) {
        return inspect(docker, recipe.name())
                .flatMap(named -> isOf(recipe, named) ? Optional.of(recipe.name()) : replaced(docker, recipe));
    }

    private static boolean isOf(ImageRecipe recipe, InspectImageResponse image) {
        return Optional.ofNullable(image.getConfig())
                .map(ContainerConfig::getLabels)
                .filter(labels -> recipe.checksum().equals(labels.get(Labels.CHECKSUM)))
                .isPresent();
    }

    /** Builds with different versions of Nonet may share an engine. Each then finds its machine image, though the other has taken the name. */
    private static Optional<String> replaced(DockerClient docker, ImageRecipe recipe) {
        if (!recipe.name().startsWith(REPOSITORY)) {
            return Optional.empty();
        }
        return docker
                .listImagesCmd()
                .withLabelFilter(Map.of(Labels.CHECKSUM, recipe.checksum(), Labels.NAME, recipe.name()))
                .exec()
                .stream()
                // Somebody's own image on top of it has these labels, too.
                .filter(image -> Stream.ofNullable(image.getRepoTags())
                        .flatMap(Arrays::stream)
                        .allMatch(tag -> tag.startsWith("<none>") || tag.contains(recipe.checksum())))
                .min(Comparator.comparing(Image::getCreated))
                .map(Image::getId);
    }

    static Optional<InspectImageResponse> inspect(DockerClient docker, String image) {
        try {
            return Optional.of(docker.inspectImageCmd(image).exec());
        } catch (NotFoundException e) {
            return Optional.empty();
        }
    }

    static String id(DockerClient docker, Versions versions) {
        ImageRecipe recipe = ImageRecipe.machine(versions);
        InspectImageResponse named = inspect(docker, recipe.name()).orElseThrow(() -> {
            String existing = tags(docker).collect(Collectors.joining(", "));
            return new EnvironmentUnusableException(
                    "The engine has no image " + recipe.name() + "; images of " + REPOSITORY + " that it has: "
                            + (existing.isEmpty() ? "none" : existing) + ".",
                    howToMake(recipe));
        });
        String id = requireNonNull(named.getId());
        return isOf(recipe, named) ? id : replaced(docker, recipe).orElse(id);
    }

    static String howToMake(ImageRecipe recipe) {
        return recipe.canBeBuilt()
                ? "Launch a cluster with these versions, and without --no-install. That makes the image."
                : "Make it from your own builds, with nonet up --binaries DIR.";
    }

    static List<Versions> versions(DockerClient docker) {
        return tags(docker)
                .map(NAME::matcher)
                .filter(Matcher::matches)
                .map(name -> new Versions(name.group(1), name.group(2)))
                .distinct()
                .toList();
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
                        howToMake(ImageRecipe.machine(Versions.DEFAULT.with(agent, version)))));
        copyFolder(docker, name(source), folder, container, target);
    }

    /** Copies a folder of any image into a folder of a container, which need not run. */
    static void copyFolder(DockerClient docker, String source, String folder, String container, String target) {
        try (TemporaryContainer image = TemporaryContainer.create(docker, source, settings -> {});
                InputStream archive =
                        docker.copyArchiveFromContainerCmd(image.id(), folder).exec()) {
            TemporaryContainer.unpack(docker, container, archive, target);
        } catch (DockerException | IOException e) {
            throw new EnvironmentUnusableException(
                    "Cannot copy " + folder + " from " + source + ": " + e.getMessage(),
                    "Check the free disk space on the engine's host.",
                    e);
        }
    }
}
