package io.nonet.cli.internal.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cli.internal.fault.ServiceCommands.Disk;
import io.nonet.cli.internal.fault.ServiceCommands.Starve;
import io.nonet.operator.Operator;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class ServiceCommandsTest {
    @Test
    void optionChoosesTheFault() {
        assertThat(calls(new Disk(), "consul-0", "--full")).containsExactly("fillDisk");
        assertThat(calls(new Disk(), "consul-0", "--stall")).containsExactly("stallDisk");
        assertThat(calls(new Starve(), "consul-0", "--cpu")).containsExactly("starveCpu");
        assertThat(calls(new Starve(), "consul-0", "--files")).containsExactly("starveFiles");
    }

    @Test
    void notFullDoesNotMeanStall() {
        assertThatThrownBy(() -> calls(new Disk(), "consul-0", "--full=false"))
                .isInstanceOf(CommandLine.ParameterException.class)
                .hasMessage("expected one of --full and --stall");
    }

    @Test
    void starveTakesNothingAwayIfItsOptionIsFalse() {
        for (String option : List.of("--cpu=false", "--files=false")) {
            assertThatThrownBy(() -> calls(new Starve(), "consul-0", option))
                    .isInstanceOf(CommandLine.ParameterException.class)
                    .hasMessage("expected one of --cpu and --files");
        }
    }

    private static List<String> calls(FaultCommand command, String... words) {
        new CommandLine(command).parseArgs(words);
        List<String> calls = new ArrayList<>();
        command.checkArguments();
        command.call((Operator) Proxy.newProxyInstance(
                Operator.class.getClassLoader(), new Class<?>[] {Operator.class}, (proxy, method, arguments) -> {
                    calls.add(method.getName());
                    return null;
                }));
        return calls;
    }
}
