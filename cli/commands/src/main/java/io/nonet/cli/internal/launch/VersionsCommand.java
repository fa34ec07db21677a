package io.nonet.cli.internal.launch;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.cli.internal.command.CliCommand;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.command.HumanText;
import io.nonet.cli.internal.command.Table;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.image.internal.HashicorpReleases;
import io.nonet.topology.Agent;
import io.nonet.topology.Versions;
import io.nonet.topology.names.internal.VersionNumber;
import io.nonet.topology.versions.internal.Release;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "versions",
        header = "List the versions of Consul and Nomad that you can choose.",
        description = {
            "Lists the versions in this Docker engine's machine images, the versions that were tested"
                    + " with Nonet or should be avoided, and HashiCorp's newest releases.",
            "You can choose any released version: nonet up --consul VERSION --nomad VERSION builds its image."
        },
        footer = {"  ./nonet versions", "  ./nonet versions --json | jq -r '.images[].consul'"})
public final class VersionsCommand extends CliCommand {
    /** How many minor versions of each program the table has. */
    private static final int SHOWN_MINORS = 6;

    private static final Comparator<Release> NEWEST_FIRST = Comparator.comparing(Release::agent)
            .thenComparing(release -> VersionNumber.of(release.version()), Comparator.reverseOrder());

    @Option(
            names = "--json",
            description =
                    "Print one JSON object: images (consul, nomad), and releases (program, version, standing, remark,"
                            + " released, which is null if the release site did not answer).")
    private boolean json;

    @Override
    public Integer call() {
        List<Versions> images = images();
        Set<Release> inImages =
                images.stream().flatMap(image -> Release.of(image).stream()).collect(Collectors.toSet());
        List<Release> released = released();
        List<Release> shown = Stream.of(Release.KNOWN, inImages, json ? released : newestOfEachMinor(released))
                .flatMap(Collection::stream)
                .distinct()
                .sorted(NEWEST_FIRST)
                .toList();
        if (json) {
            terminal.print(json(images, shown, released));
        } else {
            Table table = new Table("PROGRAM", "VERSION", "IMAGE", "STATUS", "REMARK");
            shown.forEach(release -> table.row(
                    release.agent().label(),
                    release.version(),
                    inImages.contains(release) ? "yes" : "-",
                    HumanText.word(release.standing()),
                    release.remark()));
            terminal.print(table.toString());
        }
        return ExitCode.OK;
    }

    private List<Versions> images() {
        try {
            return context.engine().get().versions();
        } catch (EnvironmentUnusableException e) {
            terminal.say("nonet: cannot list images: " + e.problem());
            return List.of();
        }
    }

    /** All releases on the release site. If it does not answer, prints a message and returns none. */
    private List<Release> released() {
        HashicorpReleases site = HashicorpReleases.from(context.environment());
        try {
            return Stream.of(Agent.values())
                    .flatMap(agent -> site.versions(agent.label()).stream().map(version -> Release.of(agent, version)))
                    .toList();
        } catch (EnvironmentUnusableException e) {
            terminal.say("nonet: cannot list releases: " + e.getMessage());
            return List.of();
        }
    }

    private static String json(List<Versions> images, List<Release> shown, List<Release> released) {
        ObjectNode all = JsonNodeFactory.instance.objectNode();
        ArrayNode pairs = all.putArray("images");
        images.forEach(image -> pairs.addObject().put("consul", image.consul()).put("nomad", image.nomad()));
        ArrayNode releases = all.putArray("releases");
        shown.forEach(release -> {
            @Nullable Boolean published = released.isEmpty() ? null : released.contains(release);
            releases.addObject()
                    .put("program", release.agent().label())
                    .put("version", release.version())
                    .put("standing", HumanText.word(release.standing()))
                    .put("remark", release.remark())
                    .put("released", published);
        });
        return all.toPrettyString();
    }

    /** The last release of each of the newest minor versions of a program. */
    private static List<Release> newestOfEachMinor(List<Release> released) {
        return Arrays.stream(Agent.values())
                .flatMap(agent -> {
                    Set<String> minors = new HashSet<>();
                    return released.stream()
                            .filter(release -> release.agent() == agent
                                    && !release.version().contains("-"))
                            .sorted(NEWEST_FIRST)
                            .filter(release -> minors.add(release.version().replaceFirst("\\.[^.]*$", "")))
                            .limit(SHOWN_MINORS);
                })
                .toList();
    }
}
