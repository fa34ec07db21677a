package io.nonet.cli.internal.selftest;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.cli.ReleasedJson;
import io.nonet.cli.TestingTerminal;
import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.selftest.Result.Status;
import io.nonet.observe.Redaction;
import io.nonet.topology.Topology;
import io.nonet.topology.Versions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReleasedSelftestTest {
    /** The third release wrote the sample from these results. */
    private static final List<Result> RESULTS = List.of(
            new Result("cluster/launch", Status.WORKS, "ready", Duration.ofMillis(7300)),
            new Result("job/bridge", Status.FAILS, "no answer", Duration.ofMinutes(1)),
            new Result("fact/job-settings", Status.DIFFERS, "one is unknown", Duration.ofMillis(20)),
            new Result("job/vault", Status.NOT_TRIED, "needs --vault", Duration.ZERO));

    @Test
    void fileKeepsItsFields() throws IOException {
        CliContext context = new CliContext(
                TestingTerminal.plain().terminal(), Clock.systemUTC(), Path.of("/jobs"), Map.of(), () -> {
                    throw new IllegalStateException("nobody asks for the engine");
                });
        Topology topology =
                Topology.builder().versions(new Versions("1.14.3", "1.6.3")).build();
        ObjectNode released = (ObjectNode) new ObjectMapper()
                .readTree(Path.of("src/test/resources/released/third/selftest.json")
                        .toFile());

        ObjectNode now = new SelftestReport(context, topology, RESULTS, true, Redaction.PRIVATE_KEYS).json();

        // These depend on the computer and the build.
        released.remove("host")
                .forEachEntry(
                        (name, value) -> assertThat(now.path("host").path(name).getNodeType())
                                .as(name)
                                .isEqualTo(value.getNodeType()));
        assertThat(now.path("nonet").getNodeType())
                .isEqualTo(released.remove("nonet").getNodeType());
        ReleasedJson.requireKept(released.toString(), now.toString());
    }
}
