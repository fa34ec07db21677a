package io.nonet.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.chaos.internal.schedule.FaultKind;
import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.docker.internal.DockerProvisioner;
import io.nonet.topology.Versions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code nonet selftest} on real clusters. */
class SelftestIT {
    private final TestingTerminal terminal = TestingTerminal.plain();
    private final DockerProvisioner docker = DockerProvisioner.connect();

    @TempDir
    private Path folder;

    @Test
    void passesOnTheDefaultVersionsAndNamesNothingOfThisComputer() throws IOException {
        assertThat(selftest()).as(terminal::printed).isEqualTo(ExitCode.OK);

        assertThat(results())
                .containsEntry("job/bridge", "works")
                .containsEntry("job/cni-versions", "works")
                .containsEntry("fact/nomad-pre-vote", "works")
                .containsKeys(FaultKind.all().stream()
                        .map(kind -> "fault/" + kind.label())
                        .toArray(String[]::new));
        assertThat(folder.resolve("nonet-selftest.json")).content().doesNotContain(folder.toString(), "PRIVATE KEY");
    }

    @Test
    void namesTheFieldThatAProgramDrops() throws IOException {
        Path program = Files.createDirectory(folder.resolve("own")).resolve("nomad");
        docker.copyFromImage(Versions.DEFAULT, "/opt/nomad/" + Versions.DEFAULT.nomad() + "/nomad", program);
        // Go takes the names of JSON's fields from the program's own description of its types.
        String renamed =
                Files.readString(program, ISO_8859_1).replace("SchedulingEligibility", "SchedulingEligibilitx");
        Files.writeString(program, renamed, ISO_8859_1);

        assertThat(selftest("--binaries", program.getParent().toString())).isEqualTo(ExitCode.FAILED);

        assertThat(results()).containsValue("fails");
        assertThat(folder.resolve("nonet-selftest.json"))
                .content()
                .contains("SchedulingEligibility", Versions.DEFAULT.nomad() + "-own")
                .doesNotContain("Run nonet selftest");
    }

    private int selftest(String... options) {
        CliContext context = new CliContext(terminal.terminal(), Clock.systemUTC(), folder, Map.of(), () -> docker);
        return TestingNonet.run(
                context,
                Stream.concat(Stream.of("selftest"), Stream.of(options)).toArray(String[]::new));
    }

    private Map<String, String> results() throws IOException {
        return new ObjectMapper()
                .readTree(folder.resolve("nonet-selftest.json").toFile())
                .path("checks")
                .valueStream()
                .collect(Collectors.toMap(
                        check -> check.path("id").asText(),
                        check -> check.path("result").asText()));
    }
}
