package io.nonet.cli.internal.use;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class LogsCommandTest {
    @Test
    void followScriptEndsWhenItsInputIsClosed() {
        assertThat(NodeCommands.Logs.follow(List.of("consul"), 5))
                .isEqualTo("trap 'exit 0' TERM; tail -n 5 -F /var/log/nonet/consul/current 2>/dev/null & "
                        + "cat >/dev/null; kill 0");
        assertThat(NodeCommands.Logs.follow(List.of("link", "consul"), 5))
                .contains("link/current 2>/dev/null | sed -u \"s/^/link: /\" & tail")
                .contains("consul/current 2>/dev/null | sed -u \"s/^/consul: /\" & cat");
    }
}
