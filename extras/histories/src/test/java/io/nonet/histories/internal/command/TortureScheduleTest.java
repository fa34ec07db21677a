package io.nonet.histories.internal.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.chaos.Fault;
import io.nonet.chaos.ProcessFault;
import io.nonet.chaos.internal.schedule.Schedule;
import io.nonet.chaos.internal.schedule.ScheduleFileException;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.command.HumanText;
import io.nonet.cli.internal.host.InputFile.WrongFileException;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.Service;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class TortureScheduleTest {
    private static final Topology NINE = Topology.nineNodes();

    @TempDir
    private Path folder;

    @Test
    void savedScheduleCanBeReadAgain() {
        Schedule drawn = drawing().schedule(NINE);
        Path file = folder.resolve("seven.json");
        TortureCommand.write(file, drawn);

        assertThat(read("seven.json")).isEqualTo(drawn);
    }

    @Test
    void optionsLeadToTheSameSchedule() {
        assertThat(drawing().scheduleOptions())
                .containsExactly("--seed", "7", "--for", "30s", "--faults", "partition=5,kill=3", "--overlap", "2");
    }

    @Test
    void refusesAMissingFile() {
        assertThatThrownBy(() -> read("none.json"))
                .isInstanceOf(WrongFileException.class)
                .hasMessageContaining("none.json");
    }

    @Test
    void refusesAFileThatIsNotASchedule() throws IOException {
        Files.writeString(folder.resolve("x.json"), "{");

        assertThatThrownBy(() -> read("x.json"))
                .isInstanceOf(ScheduleFileException.class)
                .satisfies(e -> assertThat(ExitCode.of(e)).isEqualTo(ExitCode.USAGE));
    }

    @Test
    void refusesUnknownNodes() {
        assertThatThrownBy(() -> read(killing("consul-7", "consul-7")))
                .isInstanceOf(TopologyException.class)
                .hasMessageContaining("consul-7")
                .hasMessageContaining("one of consul-0, consul-1");
    }

    @Test
    void refusesFaultsThatCannotBeActiveTogether() {
        assertThatThrownBy(() -> read(killing("consul-0", "consul-0")))
                .isInstanceOf(TopologyException.class)
                .hasMessageContaining("fault 2")
                .hasMessageContaining("kill consul-0");
    }

    @Test
    void refusesAServiceThatTheNodeDoesNotRun() {
        Fault fault = new ProcessFault("consul-0", Service.NOMAD, ProcessFault.Action.KILL);
        Schedule schedule = new Schedule(1, List.of(new Schedule.Entry(Duration.ZERO, Duration.ofSeconds(5), fault)));

        TortureCommand.write(folder.resolve("nomad.json"), schedule);

        assertThatThrownBy(() -> read("nomad.json"))
                .hasMessage("service on consul-0: expected one of link, consul, found nomad");
    }

    @Test
    void refusesAScheduleWithoutFaults() {
        assertThatThrownBy(() -> read(killing()))
                .isInstanceOf(TopologyException.class)
                .hasMessageContaining("at least one fault");
    }

    @Test
    void namesTheFileThatCannotBeWritten() {
        Path file = folder.resolve("no/such/folder.json");

        assertThatThrownBy(() -> TortureCommand.write(file, new Schedule(1, List.of())))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining("folder.json: no such file or folder")
                .hasMessageContaining("What to do");
    }

    private String killing(String... nodes) {
        List<Schedule.Entry> entries = List.of(nodes).stream()
                .map(node -> new Schedule.Entry(
                        Duration.ofSeconds(1),
                        Duration.ofSeconds(5),
                        new ProcessFault(node, Service.CONSUL, ProcessFault.Action.KILL)))
                .toList();
        TortureCommand.write(folder.resolve("x.json"), new Schedule(1, entries));
        return "x.json";
    }

    private Schedule read(String name) {
        return torture("--schedule", folder.resolve(name).toString()).schedule(NINE);
    }

    private static TortureCommand drawing() {
        return torture("--seed", "7", "--for", "30s", "--faults", "kill=3,partition=5", "--overlap", "2");
    }

    private static TortureCommand torture(String... options) {
        TortureCommand command = new TortureCommand();
        new CommandLine(command)
                .registerConverter(Duration.class, HumanText::parseDuration)
                .parseArgs(options);
        return command;
    }
}
