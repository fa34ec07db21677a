package io.nonet.scenarios.trial;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.nonet.chaos.Chaos;
import io.nonet.chaos.Fault;
import io.nonet.chaos.Injection;
import io.nonet.chaos.MachineFault;
import io.nonet.chaos.NetworkFault;
import io.nonet.chaos.link.Partition;
import io.nonet.client.ApiException;
import io.nonet.client.internal.Json;
import io.nonet.client.vault.VaultClient;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.VaultReset;
import io.nonet.cluster.internal.WorkloadIdentities;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.parse.ShippedJobFiles;
import io.nonet.jobs.internal.prepare.JobPreparation;
import io.nonet.jobs.internal.steps.Task;
import io.nonet.jobs.internal.values.Texts;
import io.nonet.jobs.internal.vault.TemplatedPolicy;
import io.nonet.junit.NonetTest;
import io.nonet.observe.Observation;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.scenarios.workload.JobNeeds;
import io.nonet.scenarios.workload.Polling;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.scenarios.workload.VaultNeeds;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Jobs on a cluster with a real Vault. */
@NonetTest(vault = true, nomad = "1.6.3")
@Tag("trial")
class VaultIT {
    private static final String PASSWORD = "hunter2";
    private static final String TOKEN = "a-token-of-the-test";
    private static final VaultNeeds SECRETS =
            VaultNeeds.NONE.withSecret("kv/shop/db", "password", PASSWORD).withSecret("old/secretive", "token", TOKEN);

    @Test
    void aCarefulJobSurvivesAllButALongOutage(Cluster cluster) {
        TrialResult result = Trial.of(secretive(SECRETS))
                .against(
                        Disturbance.SEALED_VAULT_UPDATE,
                        Disturbance.SEALED_VAULT_DRAIN,
                        Disturbance.LOST_VAULT,
                        Disturbance.CHANGED_SECRET)
                .run(cluster);

        assertThat(result.disturbances())
                .as(result.reason())
                .extracting(JobTried::verdict)
                .containsExactly(Verdict.PASSED, Verdict.PASSED, Verdict.FAILED, Verdict.PASSED);
        assertThat(result.findings("template-gave-up")).hasSize(1);
        assertThat(result.findings("no-token")).hasSize(2);
        assertThat(result.findings("short-timers")).hasSize(2);
        assertThat(cluster.timeline().snapshot().values(Observation.class))
                .noneMatch(seen -> seen.toString().matches("(?s).*(hunter|a-token-of).*"));
        assertThat(cluster.nomad(cluster.topology().nomadClients().get(0))
                        .agent()
                        .configuration()
                        .at("/Vault/Addr")
                        .asText())
                .endsWith(":8200");
    }

    @Test
    void aJobThatStopsAllInstancesAtOnceDoesNot(Cluster cluster) {
        TrialResult result = Trial.of(
                        secretive(SECRETS).withVariable("parallel", "2").withVariable("change_mode", "restart"))
                .against(Disturbance.SEALED_VAULT_UPDATE, Disturbance.CHANGED_SECRET)
                .run(cluster);

        assertThat(result.disturbances())
                .as(result.reason())
                .extracting(JobTried::verdict)
                .containsExactly(Verdict.FAILED, Verdict.FAILED);
        assertThat(result.findings("template-restart")).isNotEmpty();
    }

    @Test
    void anUpdateThatNomadGivesUpWhileVaultIsSealedIsNotStuck(Cluster cluster) {
        JobFile impatient = RealServers.changed(
                secretive(SECRETS),
                "update {",
                "update {\nhealthy_deadline = \"20s\"\nprogress_deadline = \"21s\"\nauto_revert = true");

        TrialResult result = Trial.of(impatient)
                .against(Disturbance.SEALED_VAULT_UPDATE)
                .hold(Duration.ofSeconds(25))
                .run(cluster);

        assertThat(result.findings("failed-update")).as(result.reason()).hasSize(1);
        assertThat(result.findings("stuck-update")).isEmpty();
    }

    @Test
    void namesWhatATemplateWouldWaitFor(RunningCluster cluster) {
        assertThatThrownBy(() -> new JobPreparation(cluster)
                        .prepare(secretive(VaultNeeds.NONE.withSecret("kv/shop/db", "user", "shop"))))
                .isInstanceOf(JobFileException.class)
                .hasMessageContainingAll("kv/shop/db/password", "old/secretive/token");
        assertThatThrownBy(() -> new JobPreparation(cluster)
                        .prepare(secretive(SECRETS.withPolicy("shop", "path \"old/*\" { capabilities = [\"read\"] }"))))
                .isInstanceOf(JobFileException.class)
                .hasMessageContaining("kv/data/shop/db")
                .hasMessageNotContaining("old/secretive");
        assertThatThrownBy(() -> new JobPreparation(cluster)
                        .prepare(secretive(SECRETS.withSetUp("vault secrets enable nonsense"))))
                .isInstanceOf(JobFileException.class)
                .hasMessageContaining("nonsense");
    }

    @Test
    void aTaskWithARoleGetsACertificateAndNoOtherSecret(RunningCluster cluster) {
        JobFile file = new JobFile("reader.nomad", """
                job "reader" {
                  type = "batch"
                  task "read" {
                    driver = "raw_exec"
                    vault { role = "reader" }
                    template {
                      destination = "secrets/read"
                      data = "{{ with secret `pki/issue/web` `common_name=a` `ttl=1h` }}{{ .Data.certificate }}{{ end }} {{ (secret `kv/shop/db`).Data.data.password }}"
                    }
                    config {
                      command = "/bin/sh"
                      args = ["-c", "cat secrets/read; for path in old/data/secretive auth/token/lookup-self; do curl -s --cacert $NOMAD_CACERT -H X-Vault-Token:$VAULT_TOKEN https://vault.service.consul:8200/v1/$path; done"]
                    }
                  }
                }
                """).withNeeds(JobNeeds.NONE.withVault(SECRETS.withSetUp("""
                vault secrets enable pki
                vault write pki/root/generate/internal common_name=root
                vault write pki/roles/web allow_any_name=true
                """)));
        RunningJob job = RunningJob.run(cluster, file);

        Polling.await("its output", Polling.READY_AGAIN)
                .untilAsserted(() -> assertThat(
                                String.join("\n", Task.of(job, "read").output()))
                        .contains(
                                "BEGIN CERTIFICATE",
                                PASSWORD,
                                "permission denied",
                                "\"role\":\"nomad-cluster\"",
                                "[\"default\",\"reader\"]")
                        .doesNotContain(TOKEN));
        // It needs version 1 of an engine that the first job got in version 2, and the script has run.
        new JobPreparation(cluster).prepare(secretive(file.needs().vault()));
        assertThat(cluster.vault().client().read("old/secretive")).isPresent();

        cluster.clusterVault().reset();
        assertThat(cluster.vault().client().mounts()).containsOnlyKeys("sys", "identity", "cubbyhole");
        assertThat(cluster.vault().client().policy("reader")).isEmpty();
    }

    @Test
    void comesBackFromFaultsWithItsData(RunningCluster cluster) {
        String node = cluster.machines().ofVault().node().name();
        cluster.vault().client().write("cubbyhole/kept", Map.of("a", "b"));
        for (Fault fault :
                List.of(NetworkFault.drop(Partition.isolate(cluster.topology(), node)), new MachineFault(node))) {
            try (Injection injection = Chaos.on(cluster).inject(fault)) {
                injection.awaitEffect();
                injection.heal();
                injection.awaitHealthy(Polling.READY_AGAIN);
            }
        }
        cluster.vault().client().write("sys/seal", Map.of());

        assertThat(cluster.readiness().check().problems()).anyMatch(problem -> problem.contains("sealed"));
        assertThat(Chaos.on(cluster).healAll().leftovers()).hasSize(1);
        assertThat(cluster.vault().client().read("cubbyhole/kept")).isPresent();
    }

    /** An engine and a policy stand for those that Vault 2.0 starts with. */
    @Test
    void aResetKeepsWhatVaultHadAtItsStart(RunningCluster cluster) {
        VaultClient vault = cluster.vault().client();
        JsonNode start = vault.read("cubbyhole/nonet/at-start").orElseThrow();
        try {
            vault.write("sys/mounts/built-in", Map.of("type", "kv"));
            vault.putPolicy("built-in", "# Nothing.");
            new VaultReset(vault).noteStart();
            vault.write("sys/mounts/later", Map.of("type", "kv"));
            vault.putPolicy("later", "# Nothing.");

            cluster.clusterVault().reset();

            assertThat(vault.mounts()).containsKey("built-in").doesNotContainKey("later");
            assertThat(vault.list("sys/policies/acl")).contains("built-in").doesNotContain("later");
        } finally {
            vault.write("cubbyhole/nonet/at-start", start);
        }
    }

    @Test
    void aPolicyForWorkloadIdentitiesHoldsWithoutThem(RunningCluster cluster) {
        String rules = """
                path "kv/data/shop/db" { capabilities = ["read"] }
                path "old/{{identity.entity.aliases.auth_jwt_1a2b3c4d.metadata.%s}}" { capabilities = ["read"] }""";

        assertThatThrownBy(() -> new JobPreparation(cluster)
                        .prepare(secretive(SECRETS.withPolicy("shop", rules.formatted("nomad_task")))))
                .isInstanceOf(JobFileException.class)
                .hasMessageContaining("old/secretive");
        RunningJob job =
                RunningJob.run(cluster, secretive(SECRETS.withPolicy("shop", rules.formatted("nomad_job_id"))));

        Polling.await("healthy instances", Polling.READY_AGAIN)
                .untilAsserted(() -> assertThat(job.healthy()).hasSize(2));
    }

    /** Only Vault's side: this test signs in place of a Nomad that has workload identities. */
    @Test
    void takesAnIdentityThatATrustedKeyHasSigned(Cluster cluster) throws Exception {
        KeyPair trusted = KeyPairGenerator.getInstance("RSA").generateKeyPair();
        WorkloadIdentities identities = new WorkloadIdentities(cluster.vault().client());
        identities.trust(keys(trusted));
        identities.addToRole("shop", List.of("one"), List.of());
        identities.addToRole("shop", List.of("two"), List.of("other"));

        assertThat(logIn(cluster, trusted, "shop")).containsExactly("default", "one", "two");
        assertThat(logIn(cluster, trusted, "")).containsExactly("default", "nomad-workloads");
        assertThatThrownBy(
                        () -> logIn(cluster, KeyPairGenerator.getInstance("RSA").generateKeyPair(), "shop"))
                .isInstanceOf(ApiException.class);
    }

    /** The key of a snapshot from before Nomad 1.7 has another type. */
    @Test
    void noticesAndTakesOtherSigningKeys(Cluster cluster) throws Exception {
        KeyPair first = KeyPairGenerator.getInstance("RSA").generateKeyPair();
        KeyPair second = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        WorkloadIdentities identities = new WorkloadIdentities(cluster.vault().client());
        identities.trust(keys(first));

        assertThat(identities.trusts(keys(first))).isTrue();
        assertThat(identities.trusts(keys(first, second))).isFalse();
        identities.trust(keys(first, second));
        assertThat(identities.trusts(keys(first, second))).isTrue();
        assertThat(logIn(cluster, second, "")).contains("nomad-workloads");
    }

    @Test
    void aPolicyOfAnotherVaultHoldsWithThisOnesAccessor(Cluster cluster) throws Exception {
        KeyPair trusted = KeyPairGenerator.getInstance("RSA").generateKeyPair();
        VaultClient vault = cluster.vault().client();
        WorkloadIdentities identities = new WorkloadIdentities(vault);
        identities.trust(keys(trusted));
        TemplatedPolicy policy = new TemplatedPolicy("""
                path "kv/{{identity.entity.aliases.auth_jwt_1a2b3c4d.metadata.nomad_job_id}}" { capabilities = ["read"] }""");
        Supplier<String> rights = () -> vault.write(
                        "sys/capabilities",
                        Map.of("token", auth(cluster, trusted, "").path("client_token"), "path", "kv/shop"))
                .at("/data/capabilities/0")
                .asText();

        vault.putPolicy("nomad-workloads", policy.text());
        assertThat(rights.get()).isEqualTo("deny");
        vault.putPolicy(
                "nomad-workloads", policy.withAccessor(identities.accessor().orElseThrow()));
        assertThat(rights.get()).isEqualTo("read");
    }

    /** The public keys as Nomad lists them. */
    private static JsonNode keys(KeyPair... pairs) {
        ArrayNode keys = Json.object().arrayNode();
        for (KeyPair pair : pairs) {
            byte[] der = pair.getPublic().getEncoded();
            if (pair.getPublic() instanceof RSAPublicKey key) {
                keys.addObject()
                        .put("kty", "RSA")
                        .put("n", encode(key.getModulus().toByteArray()))
                        .put("e", encode(key.getPublicExponent().toByteArray()));
            } else {
                keys.addObject()
                        .put("kty", "OKP")
                        .put("x", encode(Arrays.copyOfRange(der, der.length - 32, der.length)));
            }
        }
        return keys;
    }

    private static List<String> logIn(Cluster cluster, KeyPair keys, String role) {
        return Texts.in(auth(cluster, keys, role).path("policies")).toList();
    }

    private static JsonNode auth(Cluster cluster, KeyPair keys, String role) {
        String claims = Json.object()
                .put("aud", "vault.io")
                .put("iat", cluster.timeline().instant().getEpochSecond())
                .put("nomad_namespace", "default")
                .put("nomad_job_id", "shop")
                .put("nomad_task", "web")
                .toString();
        boolean isRsa = keys.getPublic() instanceof RSAPublicKey;
        String header = Json.object().put("alg", isRsa ? "RS256" : "EdDSA").toString();
        String text = encode(header.getBytes(UTF_8)) + "." + encode(claims.getBytes(UTF_8));
        try {
            Signature signature = Signature.getInstance(isRsa ? "SHA256withRSA" : "Ed25519");
            signature.initSign(keys.getPrivate());
            signature.update(text.getBytes(UTF_8));
            return cluster.vault()
                    .client()
                    .withToken("")
                    .write("auth/jwt-nomad/login", Map.of("role", role, "jwt", text + "." + encode(signature.sign())))
                    .path("auth");
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    private static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static JobFile secretive(VaultNeeds needs) {
        return ShippedJobFiles.read("secretive").withNeeds(JobNeeds.NONE.withVault(needs));
    }
}
