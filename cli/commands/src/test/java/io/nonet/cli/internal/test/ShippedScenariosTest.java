package io.nonet.cli.internal.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.architecture.Checkout;
import io.nonet.cli.internal.command.Terminal;
import io.nonet.cli.internal.test.ScenarioCommand.ScenarioListCommand;
import io.nonet.cli.internal.test.ScenarioCommand.ShippedScenarios;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.junit.annotations.internal.ScenarioDescription;
import io.nonet.topology.Topology;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class ShippedScenariosTest {
    private final ShippedScenarios shipped = ShippedScenarios.find();

    @Test
    void findsScenariosAndTheirNeeds() {
        assertThat(shipped.names()).contains("leader-election", "node-drain").isSorted();
        assertThat(shipped.named("bridge").map(ScenarioDescription::needs)).contains("5 consul-server, 5 nomad-server");
        assertThat(shipped.named("rolling-upgrade").map(ScenarioDescription::needs))
                .hasValueSatisfying(needs -> assertThat(needs)
                        .startsWith(
                                "3 consul-server, 3 nomad-server, 3 nomad-client of Consul 1.13.9 and Nomad 1.4.3;"));
    }

    @Test
    void theListFitsATerminal() {
        List<String> lines = ScenarioListCommand.table(shipped.all()).lines(Terminal.WIDTH);
        assertThat(String.join("\n", lines))
                .containsPattern("\nleader-election +\\d+ s +9 nodes +[A-Z]")
                .containsPattern("\nbridge +\\d+ s +5\\+5 servers +[A-Z]")
                .containsPattern("\nbatch-under-fault +\\d+ s +1\\+1 servers +.*\n +3 clients")
                .containsPattern("\nrolling-upgrade +\\d+ s +9 nodes +.*\n +Consul 1.13.9 +.*\n +Nomad 1.4.3");
        assertThat(lines).allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(Terminal.WIDTH));
    }

    @Test
    void saysWhyAClusterDoesNotFit() {
        Topology nine = Topology.builder().name("mine").build();

        assertThatCode(() -> shipped.named("node-drain").orElseThrow().requireFit(nine))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> shipped.named("bridge").orElseThrow().requireFit(nine))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageStartingWith("Cluster mine ")
                .hasMessageContaining("scenario bridge")
                .hasMessageContaining("it has no consul-3, consul-4, nomad-server-3, nomad-server-4")
                .hasMessageContaining("nomad-client-0, nomad-client-1, nomad-client-2");
        assertThatThrownBy(() -> shipped.named("rolling-upgrade").orElseThrow().requireFit(nine))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining("Cluster mine ")
                .hasMessageContaining("scenario rolling-upgrade needs");
    }

    @Test
    void nineNodesFitScenariosThatNeedFewerServers() {
        Topology nine = Topology.builder().name("mine").build();

        for (String name : List.of("batch-under-fault", "disconnected-client")) {
            ScenarioDescription scenario = shipped.named(name).orElseThrow();
            assertThat(scenario.needs()).isEqualTo("1 consul-server, 1 nomad-server, 3 nomad-client; or more servers");
            assertThatCode(() -> scenario.requireFit(nine)).doesNotThrowAnyException();
        }
    }

    @Test
    void kubernetesGuideNamesExistingScenarios() throws IOException {
        List<String> shownBy = Files.readAllLines(Checkout.path("docs/disturbances.md")).stream()
                .dropWhile(line -> !line.startsWith("| Kubernetes |"))
                .takeWhile(line -> line.startsWith("|"))
                .skip(2)
                .map(row -> row.split("\\|")[4])
                .flatMap(cell -> Pattern.compile("`([^`]+)`").matcher(cell).results())
                .map(name -> name.group(1))
                .toList();

        assertThat(shownBy).hasSizeGreaterThan(10);
        assertThat(shipped.names()).containsAll(shownBy);
    }

    @Test
    void unknownNameListsTheKnownOnes() {
        assertThat(shipped.named("nod-drain")).isEmpty();
        assertThat(shipped.unknown("nod-drain"))
                .startsWith("there is no scenario 'nod-drain'; did you mean node-drain?")
                .contains("leader-election, ", "ring");
        assertThat(shipped.unknown("elephants")).doesNotContain("did you mean");
    }
}
