package io.nonet.docker.internal;

import static java.util.Objects.requireNonNull;

import com.github.dockerjava.transport.DockerHttpClient;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.CacheFolder;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.UnfinishedFile;
import io.nonet.image.internal.BuildProgress;
import io.nonet.image.internal.ImageRecipe;
import io.nonet.image.internal.Programs;
import io.nonet.image.internal.RecipeFiles;
import io.nonet.image.internal.Scripts;
import io.nonet.image.internal.Trust;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import nonet.internal.com.github.dockerjava.api.exception.ConflictException;
import nonet.internal.com.github.dockerjava.api.exception.DockerException;
import nonet.internal.com.github.dockerjava.api.model.PruneType;

/**
 * Gives an engine Nonet's images. It takes the one that the engine has if that is up to date, else pulls it from the team's repository, and
 * else builds it. Thread-safe.
 */
final class ImageMaker {

    /** A build says nothing while apt waits for a mirror, or while the engine stores a layer. */
    private static final Duration SILENCE = Duration.ofMinutes(10);

    private final Engine engine;
    private final Map<String, String> environment;
    private final Trust trust;
    private final BuildProgress progress;

    ImageMaker(Engine engine, Map<String, String> environment, Trust trust, Consumer<String> lines) {
        this.engine = engine;
        this.environment = environment;
        this.trust = trust;
        this.progress = new BuildProgress(lines);
    }

    /** One with the settings of this process. */
    static ImageMaker of(Engine engine, Consumer<String> lines) {
        return new ImageMaker(engine, System.getenv(), Trust.builtIn(), lines);
    }

    /**
     * Returns once the engine has this image, unless it has a build of the user's own whose file is not known.
     *
     * @throws EnvironmentUnusableException if it can be neither pulled nor built
     */
    void provide(ImageRecipe recipe) {
        try {
            if (!has(recipe) && !pull(recipe) && recipe.canBeBuilt()) {
                buildOnce(recipe);
            }
            nameForTeam(recipe);
        } catch (DockerException e) {
            throw new EnvironmentUnusableException(
                    "The engine cannot make " + recipe.name() + ": "
                            + String.valueOf(e.getMessage()).strip(),
                    "Check the engine's log, and its free disk space.",
                    e);
        }
    }

    boolean has(ImageRecipe recipe) {
        return MachineImage.upToDate(engine.docker, recipe).isPresent();
    }

    private boolean pull(ImageRecipe recipe) {
        if (!new Scripts(environment).mayBuild() && recipe.canBeBuilt()) {
            throw new EnvironmentUnusableException(
                    "The engine lacks the image " + recipe.name() + ", or has an older one.",
                    "Leave out --no-install, or unset " + Scripts.INSTALL + ". Nonet then makes the image, once.");
        }
        Optional<ImageName> shared = inRepository(recipe);
        if (shared.isEmpty()) {
            return false;
        }
        Optional<String> error = pullAs(shared.get(), recipe.name());
        if (error.isEmpty()) {
            return true;
        }
        // Many registries answer "denied" for a repository that has no image yet.
        PullError cause = PullError.of(shared.get().toString(), error.get());
        if (cause != PullError.NAME && cause != PullError.NAME_OR_LOGIN) {
            throw new EnvironmentUnusableException(
                    "Cannot pull " + shared.get() + ": " + error.get(),
                    (cause.mayBeLogin()
                                    ? "Run docker login " + shared.get().registry()
                                            + ", or put the login into DOCKER_AUTH_CONFIG."
                                    : "Check that the engine reaches this registry, and has free disk space.")
                            + " Without " + Labels.REPOSITORY + ", Nonet builds the image here.");
        }
        progress.say("the registry does not give it: " + error.get());
        return false;
    }

    /** Pulls an image, and gives it another name. Returns the engine's error; empty if it has succeeded. */
    private Optional<String> pullAs(ImageName source, String name) {
        try (HostImages images = new HostImages(engine.connection.http(SILENCE), Optional.empty());
                BuildProgress.Step step = progress.begin("pulling " + ImageMirror.of(source))) {
            RegistryLogins logins = new RegistryLogins(source).addUsers(environment);
            Optional<String> error = images.pull(source, logins.found(), step::reached);
            // The user may have loaded it, since the registry is out of reach.
            Optional<HostImages.Image> image = images.find(source);
            image.ifPresent(found -> tag(found.name(), name));
            return image.isPresent()
                    ? Optional.empty()
                    : Optional.of(Stream.concat(error.stream(), logins.problems().stream())
                            .collect(Collectors.joining("; ")));
        }
    }

    private void tag(String image, String name) {
        int colon = name.lastIndexOf(':');
        engine.docker
                .tagImageCmd(image, name.substring(0, colon), name.substring(colon + 1))
                .exec();
    }

    /** Gives an image its name in the team's repository, so that {@code docker push} can put it there. */
    private void nameForTeam(ImageRecipe recipe) {
        inRepository(recipe)
                .ifPresent(shared ->
                        MachineImage.upToDate(engine.docker, recipe).ifPresent(image -> tag(image, shared.toString())));
    }

    private Optional<ImageName> inRepository(ImageRecipe recipe) {
        String repository = environment.getOrDefault(Labels.REPOSITORY, "").strip();
        if (repository.isEmpty()) {
            return Optional.empty();
        }
        ImageName name = ImageName.parse(repository)
                .filter(parsed -> parsed.repository().equals(repository))
                .orElseThrow(() -> new EnvironmentUnusableException(
                        Labels.REPOSITORY
                                + ": expected a repository in lower case without a tag, such as registry.example.com/team/nonet,"
                                + " found '" + repository.replaceFirst("[^/]*:[^/]*@", "") + "'.",
                        "Correct it, or unset it."));
        return Optional.of(new ImageName(
                name.repository(), Optional.of(recipe.sharedTag(engine.architecture())), Optional.empty()));
    }

    private void buildOnce(ImageRecipe recipe) {
        Optional<ImageRecipe> machine = recipe.base().filter(base -> !base.isStep());
        machine.ifPresent(this::provide);
        Programs programs = new Programs(environment, trust, engine.architecture(), progress);
        try (var _ = BuildLock.take(
                engine.docker, recipe, machine.map(this::reference).orElseGet(this::debian), progress)) {
            if (has(recipe)) {
                return;
            }
            progress.say("making " + recipe.name() + ", which is needed only once for each engine");
            removeReplaced();
            build(recipe, programs);
            inRepository(recipe)
                    .ifPresent(shared -> progress.say("to share it with your team, run: docker push " + shared));
        }
    }

    /** Installs the packages of its base while it fetches its programs. */
    private void build(ImageRecipe recipe, Programs programs) {
        Parallel.runUntilFailure(List.of(
                () -> recipe.base().filter(base -> !has(base)).ifPresent(base -> build(base, programs)),
                () -> programs.fetch(recipe.programs().values())));
        Map<String, String> arguments = new HashMap<>(BuildProxies.of(environment, engine.connection.host));
        arguments.putAll(recipe.arguments());
        arguments.put("BASE", recipe.base().map(this::reference).orElseGet(this::debian));
        try (BuildProgress.Step step = progress.begin("building " + recipe.name());
                DockerHttpClient http = engine.connection.http(SILENCE);
                UnfinishedFile context = UnfinishedFile.in(CacheFolder.of(environment))) {
            recipe.pack(programs::file, new BufferedOutputStream(Files.newOutputStream(context.path())));
            new ImageBuild(http, recipe.name())
                    .build(
                            context.path(),
                            arguments,
                            Map.of(Labels.CHECKSUM, recipe.checksum(), Labels.NAME, recipe.name()),
                            step::reached);
        } catch (IOException e) {
            throw CacheFolder.unwritable(e);
        }
        progress.say(recipe.name() + " is ready");
    }

    private String reference(ImageRecipe recipe) {
        return MachineImage.reference(engine.docker, recipe);
    }

    /** Removes the images that earlier builds have replaced. The one that this build replaces stays, since another version of Nonet may use it. */
    private void removeReplaced() {
        try {
            engine.docker
                    .pruneCmd(PruneType.IMAGES)
                    .withLabelFilter(Labels.CHECKSUM)
                    .withUntilFilter("24h")
                    .exec();
        } catch (ConflictException expected) {
            // The engine is doing that for somebody else.
        }
    }

    /** Returns the name of Debian's slim image, once the engine has it. If no registry gives it, a script makes it from packages. */
    private String debian() {
        String suite = RecipeFiles.version("DEBIAN_SUITE");
        String name = ImageRecipe.BASES + ":" + suite;
        if (MachineImage.inspect(engine.docker, name)
                .filter(image -> requireNonNull(image.getSize()) > 0)
                .isPresent()) {
            return name;
        }
        ImageName official =
                ImageName.parse(RecipeFiles.version("DEBIAN_IMAGE")).orElseThrow();
        pullAs(official, name).ifPresent(error -> {
            String problem = "Cannot pull " + ImageMirror.of(official) + ": " + error;
            progress.say(problem);
            Path archive =
                    CacheFolder.of(environment).resolve("debian-" + suite + "-" + engine.architecture() + ".tar");
            try (var _ = progress.begin("making Debian from its packages")) {
                new Scripts(environment)
                        .supply(List.of("debian", suite, engine.architecture(), archive.toString()), progress::say);
            } catch (EnvironmentUnusableException e) {
                throw new EnvironmentUnusableException(
                        problem + ". Nor can it be made here: " + e.problem(),
                        "Try again, log in to the registry, or name a mirror in TESTCONTAINERS_HUB_IMAGE_NAME_PREFIX. Or: "
                                + e.remedy(),
                        e);
            }
            try (DockerHttpClient http = engine.connection.http(SILENCE)) {
                new ImageBuild(http, name).importFiles(archive);
            } catch (IOException e) {
                throw CacheFolder.unwritable(e);
            }
        });
        return name;
    }
}
