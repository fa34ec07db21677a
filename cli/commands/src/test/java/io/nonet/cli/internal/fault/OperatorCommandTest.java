package io.nonet.cli.internal.fault;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OperatorCommandTest {
    @Test
    void restartedNodeHasAnotherAddress() {
        Map<String, URI> before = Map.of("consul-0", URI.create("https://127.0.0.1:1"));

        assertThat(OperatorCommand.changed(before, Map.of("consul-0", URI.create("https://127.0.0.1:2"))))
                .containsExactly("consul-0");
        assertThat(OperatorCommand.changed(before, before)).isEmpty();
    }
}
