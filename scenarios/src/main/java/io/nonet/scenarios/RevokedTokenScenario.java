package io.nonet.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.client.AclToken;
import io.nonet.client.ApiException;
import io.nonet.client.consul.ConsulAcl;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.JobSpec;
import io.nonet.client.nomad.NomadClient;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.running.JobWaits;
import io.nonet.jobs.internal.running.TrafficSender;
import io.nonet.jobs.internal.steps.WorkloadSteps;
import io.nonet.junit.Needs;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Story;
import io.nonet.junit.internal.Scenario;
import io.nonet.scenarios.internal.Safety;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.internal.TokenNames;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * ACL tokens are deleted while they are in use. What needs a token anew stops, and what already runs goes on: tasks do not depend on the
 * token that started them, and a service stays in Consul although its client can register no other.
 */
@NonetTest(acl = true)
@Needs(usualClients = true)
@Scenario(
        name = "revoked-token",
        summary = "Without its token nothing new starts or registers; what runs goes on.",
        typicalSeconds = 50)
record RevokedTokenScenario(RunningCluster cluster, Story story) implements ClusterStory {
    private static final int COUNT = 3;
    private static final int FORBIDDEN = 403;
    /** An agent in client mode trusts what it knows of a token for {@code acl.token_ttl}, 30 s. */
    private static final Duration FORGOTTEN = SOON.plusSeconds(30);

    @Test
    @DisplayName("a deployer without its Nomad token changes nothing, and its job runs on")
    void aDeployersNomadTokenIsDeleted() {
        JobSpec spec = shipped("spread");
        check(
                "without a token Nomad lists no jobs",
                () -> requireForbidden(
                        () -> cluster.nomad().withToken("").jobs().list()));
        AclToken token = step(
                "create a token that may run jobs",
                () -> cluster.nomad().acl().createToken("deployer", "namespace \"default\" { policy = \"write\" }"));
        cluster.timeline().keepSecret(List.of(token.secretId()));
        NomadClient deployer = cluster.nomad().withToken(token.secretId());
        step("run a job with it", () -> deployer.jobs().run(spec));
        premise(
                "the job runs",
                await("running tasks", JobWaits.GET_HEALTHY),
                () -> assertThat(running(spec)).hasSize(COUNT));
        List<String> before = running(spec);

        step("delete the token", () -> cluster.nomad().acl().deleteToken(token.accessorId()));
        check(
                "Nomad refuses the token",
                Safety.within(
                        await("a refusal", SOON),
                        () -> requireForbidden(() -> deployer.jobs().list())));
        check(
                "it can no longer stop its job",
                () -> requireForbidden(() -> deployer.jobs().stop(spec.id(), false)));
        check(
                "the same allocations still run",
                () -> assertThat(running(spec)).containsExactlyInAnyOrderElementsOf(before));
    }

    @Test
    @DisplayName("clients without their Consul tokens register no new service, and the old ones go on")
    @Needs(consul = true)
    void theClientsConsulTokensAreDeleted() {
        check(
                "without a token Consul takes no key",
                () -> requireForbidden(() -> cluster.consul().withToken("").kv().put("a", "b")));
        JobSpec old = webServers("old");
        RunningJob running = run(old);
        premise(
                "the first service is healthy",
                await("healthy instances", JobWaits.GET_HEALTHY),
                () -> assertThat(running.healthy()).hasSize(2));
        List<String> before = running(old);

        try (var traffic = TrafficSender.discovering(cluster, cluster.machines(), old.id())) {
            revokeClientsTokens();
            long revoked = now();
            JobSpec fresh = webServers("new");
            run(fresh);
            check(
                    "the tasks of a new job start",
                    await("running tasks", JobWaits.GET_HEALTHY),
                    () -> assertThat(running(fresh)).hasSize(2));
            check(
                    "their clients log that Consul refuses them",
                    await("a refusal in the log", FORGOTTEN),
                    () -> assertThat(clients())
                            .anyMatch(client -> cluster.machines()
                                    .of(client)
                                    .log(Service.NOMAD, 50)
                                    .contains("ACL not found")));
            check(
                    "their service is not in Consul",
                    () -> assertThat(cluster.consul().catalog().service(fresh.id()))
                            .isEmpty());
            check(
                    "the first job's allocations still run",
                    () -> assertThat(running(old)).containsExactlyInAnyOrderElementsOf(before));
            check("its service is still in Consul, and answers every request", await("answers", SOON), () -> {
                assertThat(cluster.consul().health().passing(old.id())).hasSize(2);
                assertThat(traffic.answersSince(revoked))
                        .as("answers")
                        .isGreaterThanOrEqualTo(WorkloadSteps.ENOUGH_ANSWERS);
                assertThat(traffic.failures()).isEmpty();
            });

            step("create the tokens again", cluster.systems().consul()::restoreTokens);
            check(
                    "the new service appears in Consul",
                    await("registered instances", JobWaits.GET_HEALTHY),
                    () -> assertThat(cluster.consul().health().passing(fresh.id()))
                            .hasSize(2));
        }
    }

    private void revokeClientsTokens() {
        List<String> names = clients().stream()
                .map(client -> TokenNames.inConsul(TokenNames.of(Agent.NOMAD, client)))
                .toList();
        ConsulAcl acl = cluster.consul().acl();
        step(
                "delete the Consul tokens of Nomad's clients",
                () -> acl.tokens().forEach((accessor, name) -> {
                    if (names.contains(name)) {
                        acl.deleteToken(accessor);
                    }
                }));
        premise("each client's Consul agent refuses its token", await("refusals", FORGOTTEN), () -> {
            for (NodeSpec client : clients()) {
                String probe =
                        "curl -s -o /dev/null -w '%{http_code}' --header @/etc/nonet/consul-token-header --cacert $CONSUL_CACERT"
                                + " --cert $CONSUL_CLIENT_CERT --key $CONSUL_CLIENT_KEY $CONSUL_HTTP_ADDR/v1/agent/services";
                assertThat(cluster.machines()
                                .of(client)
                                .exec(SOON, List.of("sh", "-c", probe))
                                .stdout())
                        .as("status on %s", client.name())
                        .isEqualTo(Integer.toString(FORBIDDEN));
            }
        });
    }

    /** A job of two web servers, whose id is also the name of its service. */
    private JobSpec webServers(String id) {
        return shipped("web").withCount(2).with(job -> {
            job.put("ID", id).put("Name", id);
            job.withObject("/TaskGroups/0/Services/0").put("Name", id);
        });
    }

    private List<String> running(JobSpec job) {
        return cluster.nomad().allocations().list().stream()
                .filter(one -> one.jobId().equals(job.id()))
                .filter(Allocation::isMeantToRunAndDoes)
                .map(Allocation::id)
                .toList();
    }

    private static void requireForbidden(Runnable call) {
        assertThatThrownBy(call::run)
                .isInstanceOfSatisfying(
                        ApiException.class,
                        refusal -> assertThat(refusal.status()).isEqualTo(FORBIDDEN));
    }
}
