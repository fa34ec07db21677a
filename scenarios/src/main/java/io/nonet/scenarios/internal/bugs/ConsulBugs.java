package io.nonet.scenarios.internal.bugs;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.internal.Json;
import io.nonet.cluster.ExecResult;
import io.nonet.cluster.NodeShell;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Story;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that reproduce known bugs of Consul, for {@code nonet bug}. */
@NonetTest(fresh = true)
record ConsulBugs(RunningCluster cluster, Story story) implements BugSteps {
    @Test
    @Tag("consul-17048")
    @Bug(summary = "A passive health check keeps sidecars from registering", seenIn = "1.14.3", goneIn = "1.13.9")
    @DisplayName("a sidecar registers although its upstreams have a passive health check")
    void aSidecarRegisters() {
        client().write("/var/tmp/defaults.hcl", """
            Kind = "service-defaults"
            Name = "web"
            UpstreamConfig { Defaults { PassiveHealthCheck { MaxFailures = 5 } } }
            """);
        client().run("consul config write /var/tmp/defaults.hcl");
        // The agent may ask any server.
        premise(
                "all servers have the entry",
                await("the entry", SOON),
                () -> assertThat(cluster.topology().consulServers())
                        .allMatch(server -> cluster.machines()
                                .of(server)
                                .exec(
                                        SOON,
                                        List.of(
                                                "sh",
                                                "-c",
                                                "consul config read -stale -kind service-defaults -name web"))
                                .succeeded()));
        client().write("/var/tmp/web.hcl", """
            service {
              name = "web"
              port = 9090
              connect { sidecar_service { proxy { upstreams = [{ destination_name = "db", local_bind_port = 9191 }] } } }
            }
            """);
        ExecResult result = client().attempt("consul services register /var/tmp/web.hcl");
        premise(
                "the agent accepts it, or cannot decode the entry",
                () -> assertThat(result)
                        .matches(one -> one.succeeded() || one.stderr().contains("on zero Value")));
        verify(
                "the sidecar is registered",
                () -> assertThat(result.exitCode()).as(result.stderr()).isZero());
    }

    @Test
    @Tag("consul-14619")
    @Bug(summary = "A check reports its interval as its time-out", seenIn = "1.13.9", goneIn = "1.14.3")
    @DisplayName("a service's check reports its own time-out")
    void aTimeOutIsReported() throws JsonProcessingException {
        client().write("/var/tmp/web.hcl", """
            service {
              name = "web"
              check { id = "open", tcp = "127.0.0.1:8501", interval = "30s", timeout = "2s" }
            }
            """);
        client().run("consul services register /var/tmp/web.hcl");
        String checks = client().run("curl -fsS --cacert $CONSUL_CACERT --cert $CONSUL_CLIENT_CERT"
                + " --key $CONSUL_CLIENT_KEY https://127.0.0.1:8501/v1/agent/checks");
        JsonNode reported = requireNonNull(Json.parse(checks, JsonNode.class)).path("open");
        premise(
                "the agent has the check",
                () -> assertThat(reported.path("Interval").asText()).isEqualTo("30s"));
        verify(
                "its time-out is 2 s",
                () -> assertThat(reported.path("Timeout").asText()).isEqualTo("2s"));
    }

    @Test
    @Tag("consul-13412")
    @Bug(summary = "kv get -keys ignores -recurse", seenIn = "1.13.9", goneIn = "1.14.3")
    @DisplayName("consul kv get -keys -recurse lists the keys in folders")
    void keysAreListed() {
        client().run("consul kv put shop/db/host here");
        String keys = client().run("consul kv get -keys -recurse shop/");
        verify("the key is listed", () -> assertThat(keys.lines()).contains("shop/db/host"));
    }

    private NodeShell client() {
        return cluster.shell(clients().get(0));
    }
}
