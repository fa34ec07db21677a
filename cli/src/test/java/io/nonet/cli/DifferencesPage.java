package io.nonet.cli;

import static java.util.stream.Collectors.joining;

import io.nonet.cluster.internal.Capability;
import io.nonet.cluster.internal.KnownDifference;
import io.nonet.cluster.internal.KnownDifference.When;
import io.nonet.topology.Agent;
import java.util.stream.Stream;

/** Writes {@code docs/generated/differences.md} from the table of differences. */
final class DifferencesPage {
    private static final String PAGE = """
            # Where Nonet differs from a stock install

            <!-- GeneratedPagesTest generates this page from KnownDifference. Change that table, not this file. -->

            A stock install has the vendor's packages and defaults, on machines of its own. Nonet's default cluster trades some of that for speed
            and convenience. To test with your own settings, use [`--like`](production.md).

            The report of each run lists the differences of its cluster. A result names one only where it bears on the verdict, in a line that begins
            with `Differs:`. The summary of a repository's jobs has these under "Out of scope".

            | difference | a result names it beside |
            |---|---|
            | `consul-multiplier` | an election of Consul in a scenario. For a job that calls Consul, a trial gives the election of a lost or isolated leader the default timers |
            | `image-pull` | an outage in which a Docker task started on another client |
            | `raw-exec`, `bind-mounts` | a pass of a job that needs this setting |

            Some disturbances also shorten the timers of templates, and their results say so.

            ## Without `--like`
            A report leaves one of these out once your own file sets its key on all these nodes, through `--consul-config`, `--nomad-config` or
            `nonet configure --restart`.

            %s
            ## With `--like`
            %s
            ## In every cluster
            %s
            ## On Docker
            %s
            ## On DigitalOcean
            [Droplets](droplets.md) have none of Docker's differences. Their reports list what Nonet does not support there:

            %s""";

    private DifferencesPage() {}

    static String text() {
        return PAGE.formatted(
                table(When.BY_DEFAULT),
                table(When.WITH_LIKE),
                table(When.ALWAYS),
                table(When.ON_DOCKER),
                Stream.of(Capability.values())
                        .filter(feature -> feature != Capability.UPGRADES)
                        .map(feature -> "- " + feature.words() + "\n")
                        .collect(joining()));
    }

    private static String table(When when) {
        return Stream.of(KnownDifference.values())
                .filter(row -> row.when == when)
                .map(row -> "| `%s` | %s | %s | %s |\n".formatted(row.id(), row.text, row.where.words, keys(row)))
                .collect(joining("", "| id | difference | where | settings |\n|---|---|---|---|\n", ""));
    }

    private static String keys(KnownDifference row) {
        return Stream.of(Agent.values())
                .filter(agent -> !row.keys(agent).isEmpty())
                .map(agent -> agent.title() + ": `" + String.join("`, `", row.keys(agent)) + "`")
                .collect(joining(". "));
    }
}
