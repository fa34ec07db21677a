package io.nonet.cli.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.chaos.CpuStarvationFault;
import io.nonet.chaos.DiskFault;
import io.nonet.chaos.DiskFault.Failure;
import io.nonet.chaos.OpenFilesFault;
import io.nonet.cli.fault.ServiceCommands.Disk;
import io.nonet.cli.fault.ServiceCommands.Starve;
import io.nonet.cluster.NamedNode;
import io.nonet.cluster.Service;
import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class ServiceCommandsTest {
    private static final NamedNode SERVER = new NamedNode(Topology.nineNodes().node("consul-0"));
    private static final NamedNode CLIENT = new NamedNode(Topology.nineNodes().node("nomad-client-0"));

    @Test
    void defaultServiceIsNomadWhereItRuns() {
        assertThat(ServiceCommands.service(SERVER, null, "")).isEqualTo(Service.CONSUL);
        assertThat(ServiceCommands.service(CLIENT, null, "")).isEqualTo(Service.NOMAD);
    }

    @Test
    void unknownServiceListsTheAcceptedOnes() {
        assertThatThrownBy(() -> ServiceCommands.pause(SERVER, "machine"))
                .hasMessage("service: expected consul, nomad, vault or dockerd, found machine");
    }

    @Test
    void diskFailsAsTheOptionSays() {
        assertThat(parsed(new Disk(), "consul-0", "--full").fault(SERVER, null))
                .isEqualTo(new DiskFault("consul-0", Service.CONSUL, Failure.FULL));
        assertThat(parsed(new Disk(), "consul-0", "--stall").fault(SERVER, null))
                .isEqualTo(new DiskFault("consul-0", Service.CONSUL, Failure.STALL));
    }

    @Test
    void notFullDoesNotMeanStall() {
        assertThatThrownBy(() -> parsed(new Disk(), "consul-0", "--full=false").fault(SERVER, null))
                .isInstanceOf(CommandLine.ParameterException.class)
                .hasMessage("expected one of --full and --stall");
    }

    @Test
    void starveTakesNothingAwayIfItsOptionIsFalse() {
        for (String option : List.of("--cpu=false", "--files=false")) {
            assertThatThrownBy(() -> parsed(new Starve(), "consul-0", option).fault(SERVER, null))
                    .isInstanceOf(CommandLine.ParameterException.class)
                    .hasMessage("expected one of --cpu and --files");
        }
    }

    @Test
    void starveTakesAwayWhatTheOptionSays() {
        assertThat(parsed(new Starve(), "nomad-client-0", "--cpu").fault(CLIENT, null))
                .isEqualTo(new CpuStarvationFault("nomad-client-0", Agent.NOMAD));
        assertThat(parsed(new Starve(), "nomad-client-0", "--files").fault(CLIENT, null))
                .isEqualTo(new OpenFilesFault("nomad-client-0", Agent.NOMAD));
    }

    @Test
    void starveAffectsConsulIfChosenOrWithoutNomad() {
        assertThat(parsed(new Starve(), "nomad-client-0", "consul", "--cpu").fault(CLIENT, "consul"))
                .isEqualTo(new CpuStarvationFault("nomad-client-0", Agent.CONSUL));
        assertThat(parsed(new Starve(), "consul-0", "--cpu").fault(SERVER, null))
                .isEqualTo(new CpuStarvationFault("consul-0", Agent.CONSUL));
    }

    private static <C> C parsed(C command, String... words) {
        new CommandLine(command).setCaseInsensitiveEnumValuesAllowed(true).parseArgs(words);
        return command;
    }
}
