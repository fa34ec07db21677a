package io.nonet.cli.internal.launch;

import io.nonet.cli.internal.command.CliCommand;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.docker.internal.DockerProvisioner;
import io.nonet.image.internal.ImageRecipe;
import io.nonet.image.internal.Program;
import io.nonet.image.internal.RecipeFiles;
import io.nonet.topology.Agent;
import io.nonet.topology.Versions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The program behind the script {@code images/build}: makes images in advance, by the same code as a launch. */
@Command(
        name = "build-images",
        hidden = true,
        customSynopsis = "images/build [OPTIONS]",
        description =
                "Pulls or builds the machine image nonet/machine:consul-X-nomad-Y. Prints nothing if it is up to date.")
public final class BuildImagesCommand extends CliCommand {
    @Option(names = "--consul", paramLabel = "VERSION", description = "Also make an image with this version of Consul.")
    private @Nullable String consul;

    @Option(names = "--nomad", paramLabel = "VERSION", description = "Also make an image with this version of Nomad.")
    private @Nullable String nomad;

    @Option(
            names = "--binaries",
            paramLabel = "DIR",
            description = "Take your own consul or nomad, built for Linux, from this folder.")
    private @Nullable Path binaries;

    @Option(
            names = "--vault",
            paramLabel = "VERSION",
            description = "Also make nonet/vault, with this version or the program at this absolute path.")
    private @Nullable String vault;

    @Option(names = "--traefik", description = "Also make nonet/traefik.")
    private boolean traefik;

    @Option(names = "--java", description = "Also make nonet/java, the runtime for tasks of the driver java.")
    private boolean java;

    @Option(names = "--older", description = "Also make the image with the versions from which upgrades start.")
    private boolean older;

    @Option(names = "--browser", description = "Also make nonet/browser, for the web interfaces.")
    private boolean browser;

    @Option(names = "--droplet", description = "Also make nonet/droplet, which stands in for a cloud's machine.")
    private boolean droplet;

    @Option(names = "--all", description = "The same as --older --browser --droplet.")
    private boolean all;

    @Option(
            names = "--check",
            description =
                    "Make nothing. Exit with 0 if the images are up to date, and print the names of chosen versions; else exit with 1.")
    private boolean check;

    @Option(names = "--quiet", description = "Print only errors.")
    private boolean quiet;

    @Override
    public Integer call() {
        requireVersion("--consul", consul);
        requireVersion("--nomad", nomad);
        requireVersion("--vault", vault == null || vault.startsWith("/") ? null : vault);
        DockerProvisioner engine = context.engine().get();
        if (check) {
            return isUpToDate(engine) ? ExitCode.OK : ExitCode.FAILED;
        }
        context.host().startEngine();
        Stream.concat(fixed(), chosen(engine).stream()).forEach(image -> engine.prepare(image, this::say));
        return ExitCode.OK;
    }

    private void requireVersion(String option, @Nullable String version) {
        if (version != null
                && !Program.VERSION
                        .matcher(version.replaceFirst("\\+ent.*", ""))
                        .matches()) {
            throw wrong(option + ": expected a version such as 1.14.3, found " + version);
        }
    }

    private boolean isUpToDate(DockerProvisioner engine) {
        try {
            if (!fixed().allMatch(engine::has)) {
                return false;
            }
        } catch (EnvironmentUnusableException e) {
            // Without an engine there are no images.
            return false;
        }
        List<ImageRecipe> chosen = chosen(engine);
        boolean hasAll = chosen.stream().allMatch(engine::has);
        if (hasAll) {
            chosen.forEach(image -> terminal.print(image.name()));
        }
        return hasAll;
    }

    private Stream<ImageRecipe> fixed() {
        List<ImageRecipe> images = new ArrayList<>(List.of(ImageRecipe.machine()));
        if (all || older) {
            images.add(ImageRecipe.machine(new Versions(
                    RecipeFiles.version("CONSUL_OLDER_VERSION"), RecipeFiles.version("NOMAD_OLDER_VERSION"))));
        }
        if (all || browser) {
            images.add(ImageRecipe.browser());
        }
        if (all || droplet) {
            images.add(ImageRecipe.droplet());
        }
        if (traefik) {
            images.add(ImageRecipe.traefik());
        }
        if (java) {
            images.add(ImageRecipe.java());
        }
        return images.stream();
    }

    /** The images whose names depend on the options. */
    private List<ImageRecipe> chosen(DockerProvisioner engine) {
        List<ImageRecipe> images = new ArrayList<>();
        if (consul != null || nomad != null || binaries != null) {
            images.add(ImageRecipe.machine(program(engine, Agent.CONSUL, consul), program(engine, Agent.NOMAD, nomad)));
        }
        if (vault != null) {
            images.add(ImageRecipe.vault(
                    vault.startsWith("/")
                            ? engine.identify("vault", Path.of(vault), Optional.empty(), this::say)
                            : new Program("vault", vault)));
        }
        return images;
    }

    private Program program(DockerProvisioner engine, Agent agent, @Nullable String version) {
        return binaries == null
                ? new Program(agent.label(), version == null ? Versions.DEFAULT.of(agent) : version)
                : engine.programIn(
                        context.workingDirectory().resolve(binaries), agent, Optional.ofNullable(version), this::say);
    }

    private void say(String line) {
        if (!quiet) {
            terminal.print(line);
        }
    }
}
