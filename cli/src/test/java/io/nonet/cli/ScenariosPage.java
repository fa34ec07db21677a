package io.nonet.cli;

import static java.util.stream.Collectors.joining;

import io.nonet.cli.internal.test.TestingScenarios;

/** Writes {@code docs/generated/scenarios.md} from the scenarios that come with the program. */
final class ScenariosPage {
    private static final String HEAD = """
            # All scenarios

            <!-- GeneratedPagesTest generates this page from the scenarios' summaries. Change those, not this file. -->

            Run a scenario with [`nonet scenario run NAME`](generated/commands.md#nonet-scenario-run). `nonet scenario list` also shows the nodes
            that each one needs. [Scenarios](scenarios.md) has examples.

            | scenario | what it shows |
            |---|---|
            """;

    private ScenariosPage() {}

    static String text() {
        return TestingScenarios.summaries().entrySet().stream()
                .map(scenario -> "| `%s` | %s |\n".formatted(scenario.getKey(), Markdown.cell(scenario.getValue())))
                .collect(joining("", HEAD, ""));
    }
}
