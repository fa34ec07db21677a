package io.nonet.cluster.internal.running;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.ApiException;
import io.nonet.client.ClientException;
import io.nonet.client.internal.Json;
import io.nonet.client.vault.VaultClient;
import io.nonet.client.vault.VaultClient.State;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.Service;
import io.nonet.cluster.Vault;
import io.nonet.cluster.internal.CurrentTopology;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.TimeoutRetry;
import io.nonet.cluster.internal.VaultReset;
import io.nonet.cluster.internal.Waiting;
import io.nonet.cluster.internal.WorkloadIdentities;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.config.internal.MachineFile;
import io.nonet.topology.internal.NodeFiles;
import io.nonet.topology.internal.TokenNames;
import io.nonet.topology.internal.VaultAccess;
import io.nonet.topology.internal.VaultServer;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;

/** The Vault server of a running cluster: its seal, Nomad's access to it, and its reset. Thread-safe. */
public final class ClusterVault implements Vault {
    private static final Duration TO_ANSWER = Duration.ofSeconds(2);
    private static final Duration TO_OPEN = Duration.ofSeconds(30);
    private static final String SERVER_POLICY = "nonet-nomad-server";
    private static final String PERIOD = "72h";

    private static final String SERVER_RULES = """
            path "auth/token/create/%1$s" { capabilities = ["update"] }
            path "auth/token/roles/%1$s" { capabilities = ["read"] }
            path "auth/token/lookup" { capabilities = ["update"] }
            path "auth/token/revoke-accessor" { capabilities = ["update"] }
            """.formatted(VaultAccess.TOKEN_ROLE);

    private final Cluster cluster;
    private final CurrentTopology currentTopology;
    private final Machines machines;
    private final KnownOutages outages;
    private final ClusterCredentials credentials;
    private final Procedure procedure;
    private @Nullable VaultClient anonymous;

    ClusterVault(
            Cluster cluster,
            CurrentTopology currentTopology,
            Machines machines,
            KnownOutages outages,
            ClusterCredentials credentials,
            Procedure procedure) {
        this.cluster = cluster;
        this.currentTopology = currentTopology;
        this.machines = machines;
        this.outages = outages;
        this.credentials = credentials;
        this.procedure = procedure;
    }

    private NodeSpec node() {
        return currentTopology.vaultNode();
    }

    private synchronized VaultClient anonymous() {
        if (anonymous == null) {
            anonymous = VaultClient.at(() -> machine().vault(), credentials.tls());
        }
        return anonymous;
    }

    private Machine machine() {
        return machines.of(node());
    }

    @Override
    public String token() {
        return credentials.token(TokenNames.VAULT_OPERATOR);
    }

    @Override
    public VaultClient client() {
        return anonymous().withToken(token());
    }

    @Override
    public Optional<State> state() {
        try {
            return Optional.of(TimeoutRetry.call(
                    machine().hostSpeed().stretch(TO_ANSWER),
                    this::state,
                    () -> outages.isExplained(node(), Service.VAULT)));
        } catch (ClientException | MachineException e) {
            return Optional.empty();
        }
    }

    private State state(Duration limit) {
        VaultClient client = anonymous().withCallTimeout(limit);
        try {
            return client.state();
        } catch (ClientException e) {
            if (TimeoutRetry.isTimeout(e)) {
                throw e;
            }
            // The first call may take a connection to an earlier process.
            return client.state();
        }
    }

    @Override
    public boolean is(State state) {
        return state().equals(Optional.of(state));
    }

    @Override
    public String status() {
        return state().map(state -> state.name().toLowerCase(Locale.ROOT)).orElse("no answer");
    }

    @Override
    public void unseal() {
        machine().run(TO_OPEN, "cannot unseal Vault", List.of(VaultServer.UNSEAL));
    }

    /** Initialises and unseals a new server, and replaces its root token by the one that was chosen beforehand. */
    public void initialize() {
        JsonNode keys = anonymous()
                .withCallTimeout(TO_OPEN)
                .write("sys/init", Map.of("secret_shares", 1, "secret_threshold", 1));
        String request = Json.object().put("key", keys.at("/keys/0").asText()).toString();
        machine().write(List.of(new MachineFile(VaultServer.UNSEAL_REQUEST, request, NodeFiles.SECRET)));
        unseal();
        awaitActive();
        takeOverFrom(keys.path("root_token").asText());
        new VaultReset(client()).noteStart();
    }

    private void awaitActive() {
        try {
            Waiting.await("an active Vault").atMost(TO_OPEN).until(() -> is(State.ACTIVE));
        } catch (ConditionTimeoutException e) {
            throw new MachineException(
                    node().name(),
                    "Vault was unsealed, but is " + status() + ". " + machine().endOfLog(Service.VAULT),
                    e);
        }
    }

    /** Replaces another root token by the operator's. */
    public void takeOverFrom(String rootToken) {
        VaultClient first = anonymous().withToken(rootToken);
        first.write(
                "auth/token/create",
                Map.of("id", token(), "policies", List.of("root"), "no_parent", true, "display_name", "operator"));
        first.write("auth/token/revoke-self", Map.of());
    }

    /** Lets Nomad get tokens for its tasks. With workload identities it needs Nomad's leader. Safe to repeat. */
    public void admitNomad() {
        VaultClient vault = client();
        if (VaultAccess.usesIdentities(cluster.topology())) {
            new WorkloadIdentities(vault).trust(cluster.nomad().agent().signingKeys());
            return;
        }
        vault.putPolicy(SERVER_POLICY, SERVER_RULES);
        vault.write(
                "auth/token/roles/" + VaultAccess.TOKEN_ROLE,
                Map.of("disallowed_policies", SERVER_POLICY, "orphan", true, "renewable", true, "period", PERIOD));
        if (!admitsNomad()) {
            vault.write(
                    "auth/token/create",
                    Map.of(
                            "id",
                            credentials.token(TokenNames.NOMAD_IN_VAULT),
                            "policies",
                            List.of(SERVER_POLICY),
                            "period",
                            PERIOD,
                            "no_parent",
                            true,
                            "display_name",
                            "nomad"));
        }
    }

    /** Tells Vault the keys that Nomad signs with after its state was replaced. Only warns if that fails, since the rest is done. */
    public void followNomad() {
        if (!VaultAccess.usesIdentities(cluster.topology())) {
            return;
        }
        procedure.repair(
                "tell Vault the keys that Nomad signs with",
                () -> procedure
                        .lastProblem(
                                machine().hostSpeed().stretch(TO_OPEN),
                                () -> {
                                    admitNomad();
                                    return Optional.empty();
                                },
                                () -> false)
                        .ifPresent(problem -> procedure.warn(
                                "Vault does not know the keys that Nomad now signs with, so tasks" + " cannot log in: "
                                        + problem + ". Run nonet heal --name " + cluster.name() + ".")));
    }

    private boolean admitsNomad() {
        if (VaultAccess.usesIdentities(cluster.topology())) {
            return new WorkloadIdentities(client())
                    .trusts(cluster.nomad().agent().signingKeys());
        }
        try {
            return anonymous()
                    .withToken(credentials.token(TokenNames.NOMAD_IN_VAULT))
                    .read("auth/token/lookup-self")
                    .isPresent();
        } catch (ApiException e) {
            if (e.status() != 403) {
                throw e;
            }
            return false;
        }
    }

    /** Why tasks cannot get tokens. */
    List<String> problems() {
        String remedy = ". If this lasts, run nonet heal --name " + cluster.name() + ".";
        String status = status();
        if (!status.equals("active")) {
            return List.of(node().name() + ": expected Vault to be active, found " + status + remedy);
        }
        if (!admitsNomad()) {
            return List.of((VaultAccess.usesIdentities(cluster.topology())
                            ? "Vault does not know all keys that Nomad signs with, as after a rotation of its keyring"
                            : "Vault does not admit Nomad")
                    + remedy);
        }
        return cluster.nomad().nodes().current().stream()
                .flatMap(client -> cluster.nomad().nodes().read(client.id()).stream())
                .filter(client -> !client.attributes().containsKey("vault.version"))
                .map(client -> client.name() + " has not found Vault yet")
                .toList();
    }

    /** Starts and unseals it, and removes all engines, policies and auth methods but those that it had at its start and Nonet's. */
    public void reset() {
        open();
        new VaultReset(client()).run(SERVER_POLICY);
        admitNomad();
    }

    /** Starts and unseals it, unless it is active. */
    public void open() {
        if (!is(State.ACTIVE)) {
            machine().services().revive(List.of(Service.VAULT));
            unseal();
            awaitActive();
        }
    }

    /** Whether {@link #reset} would remove something. Starts and unseals it. */
    public boolean hasData() {
        open();
        return !new VaultReset(client()).added(SERVER_POLICY).isEmpty();
    }
}
