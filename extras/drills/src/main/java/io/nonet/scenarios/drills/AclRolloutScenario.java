package io.nonet.scenarios.drills;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.client.ApiException;
import io.nonet.client.consul.CatalogNode;
import io.nonet.cluster.NodeShell;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Story;
import io.nonet.junit.internal.Scenario;
import io.nonet.scenarios.internal.Mistakes;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.scenarios.workload.Polling;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * ACLs are turned on in a running cluster. Consul first allows everything, while all agents get their tokens, and only then denies. Nomad
 * has no such mode: nobody can write to it until it is bootstrapped.
 */
@NonetTest(fresh = true)
@Scenario(
        name = "acl-rollout",
        summary = "Drill: ACLs are turned on in a running cluster.",
        typicalSeconds = 110,
        notWithAcl = "it turns them on")
record AclRolloutScenario(RunningCluster cluster, Story story) implements ClusterStory {
    private static final String GOAL = "a new job gets healthy";
    private static final int FORBIDDEN = 403;
    private static final String LOOK_UPS =
            "node_prefix \"\" { policy = \"read\" } service_prefix \"\" { policy = \"read\" }";
    private static final String OF_NOMAD =
            "agent_prefix \"\" { policy = \"read\" } node_prefix \"\" { policy = \"read\" }"
                    + " service_prefix \"\" { policy = \"write\" } key_prefix \"\" { policy = \"read\" }";

    @Test
    @DisplayName("ACLs are turned on in Consul and Nomad, and no write is lost")
    void aclsAreTurnedOn() {
        try (Drill drill = new Drill(cluster, story)) {
            allowAllInConsul();
            giveTokensToConsul();
            turnOnInNomad(createToken("-policy-name=" + policy("nomad", OF_NOMAD)));
            denyInConsul();
            check("without a token neither system takes a write", () -> {
                requireForbidden(() -> cluster.consul().withToken("").kv().put("drill", "done"));
                requireForbidden(() -> cluster.nomad().withToken("").jobs().run(drill.web.spec()));
            });
            check(
                    "a look-up without a token finds the job",
                    await("its instances", SOON),
                    () -> assertThat(cluster.consul().withToken("").health().passing(drill.web.id()))
                            .isNotEmpty());
            check("each Consul agent can change its node", this::requireAgentTokens);
            RunningJob job = drill.runOn(clients().get(2));
            drill.reached(GOAL, () -> assertThat(job.healthy()).hasSize(1));
            drill.finish(Drill.Loss.REQUESTS);
        }
    }

    @Test
    @Tag(Mistakes.TAG)
    @DisplayName("mistake: Consul denies before Nomad has a token")
    void nomadGetsNoToken() {
        try (Drill drill = new Drill(cluster, story)) {
            allowAllInConsul();
            giveTokensToConsul();
            denyInConsul();
            NodeSpec client = clients().get(2);
            RunningJob job = drill.runOn(client);
            drill.missed(
                    GOAL, () -> assertThat(job.healthy()).hasSize(1), client, Service.NOMAD, "403.*Permission denied");
        }
    }

    private void allowAllInConsul() {
        setPolicy("allow");
        String token = secret(server().run("consul acl bootstrap -format=json"));
        cluster.clients().useOperatorToken(Agent.CONSUL, token);
        server().write("/etc/nonet/operator-consul.env", "export CONSUL_HTTP_TOKEN=" + token + "\n");
    }

    private void denyInConsul() {
        setPolicy("deny");
    }

    private void setPolicy(String policy) {
        restartAll(
                cluster.systems().consul(),
                node -> cluster.shell(node)
                        .run("echo 'acl { enabled = true, default_policy = \"" + policy
                                + "\", enable_token_persistence = true }' >/etc/consul.d/acl.hcl"));
    }

    /** DNS and other look-ups have no token. */
    private void giveTokensToConsul() {
        server().run("consul acl token update -id=00000000-0000-0000-0000-000000000002 -policy-name="
                + policy("look-ups", LOOK_UPS));
        for (NodeSpec node : cluster.systems().consul().agents()) {
            String token = createToken(
                    "-node-identity=" + node.name() + ":" + cluster.topology().datacenter());
            cluster.shell(node)
                    .asCommand(
                            "consul acl set-agent-token agent TOKEN",
                            () -> cluster.consul(node).acl().setAgentToken(token));
        }
    }

    /** An agent without its token seems to work until something about its node changes. */
    private void requireAgentTokens() {
        String change = "echo 'node_meta { drill = \"done\" }' >/etc/consul.d/meta.hcl && sv hup /etc/service/consul";
        cluster.machines()
                .all()
                .forEach(machine -> machine.run(SOON, "cannot reload Consul", List.of("sh", "-c", change)));
        await("the change in the catalog", Polling.READY_AGAIN)
                .untilAsserted(() -> assertThat(cluster.consul().catalog().nodes())
                        .filteredOn(node -> !node.meta().containsKey("drill"))
                        .map(CatalogNode::name)
                        .isEmpty());
    }

    /** The same restart gives Nomad its token for Consul. Once the leader has ACLs, the operator can get a token. */
    private void turnOnInNomad(String consulToken) {
        AgentSystem nomad = cluster.systems().nomad();
        Consumer<NodeSpec> configure = node -> {
            cluster.shell(node).write("/etc/nomad.d/token.hcl", "consul { token = \"" + consulToken + "\" }\n");
            cluster.shell(node).run("echo 'acl { enabled = true }' >/etc/nomad.d/acl.hcl");
        };
        for (NodeSpec server : nomad.inRollingOrder(nomad.servers())) {
            configure.accept(server);
            restartServer(nomad, server);
        }
        cluster.clients()
                .useOperatorToken(
                        Agent.NOMAD, secret(cluster.shell(leader(Agent.NOMAD)).run("nomad acl bootstrap -json")));
        for (NodeSpec client : clients()) {
            configure.accept(client);
            cluster.restarts().restart(nomad, client);
        }
        awaitReady();
    }

    private void restartAll(AgentSystem system, Consumer<NodeSpec> change) {
        for (NodeSpec node : system.inRollingOrder(system.agents())) {
            change.accept(node);
            if (node.is(system.agent().servers())
                    && cluster.operatorToken(system.agent()).isEmpty()) {
                restartServer(system, node);
            } else {
                cluster.restarts().restart(system, node);
            }
        }
    }

    /** Until the leader has ACLs, too, a server with ACLs refuses all calls but the one for the leader's address. */
    private void restartServer(AgentSystem system, NodeSpec server) {
        cluster.shell(server)
                .asCommand(
                        "sv restart /etc/service/" + system.agent().label(),
                        () -> cluster.machines().of(server).services().restart(system.service()));
        step(
                "wait until all servers agree on a leader",
                () -> await("a leader", Polling.READY_AGAIN).until(system::leader, any -> true));
    }

    /** Returns its name. */
    private String policy(String name, String rules) {
        server().run("consul acl policy create -name=" + name + " -rules='" + rules + "'");
        return name;
    }

    /** Returns its secret. */
    private String createToken(String rights) {
        return secret(server().run("consul acl token create -format=json " + rights));
    }

    private String secret(String token) {
        Matcher secret = Pattern.compile("\"SecretID\": *\"([^\"]+)").matcher(token);
        assertThat(secret.find()).as("the command has printed a token").isTrue();
        cluster.timeline().keepSecret(List.of(secret.group(1)));
        return secret.group(1);
    }

    private NodeShell server() {
        return cluster.shell(cluster.topology().consulServers().get(0));
    }

    private static void requireForbidden(Runnable call) {
        assertThatThrownBy(call::run)
                .isInstanceOfSatisfying(
                        ApiException.class,
                        refusal -> assertThat(refusal.status()).isEqualTo(FORBIDDEN));
    }
}
