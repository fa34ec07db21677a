package io.nonet.topology.versions.internal;

import static io.nonet.topology.Agent.CONSUL;
import static io.nonet.topology.Agent.NOMAD;

import io.nonet.topology.Agent;
import io.nonet.topology.Versions;
import io.nonet.topology.versions.internal.VersionFact.Standing;
import java.util.List;
import java.util.stream.Stream;

/**
 * The table of what differs between versions of Consul and Nomad; {@link JobSetting} has its rows about job files. Code that depends on a
 * version asks a row that has a name here. {@code docs/generated/version-differences.md} shows the table, and {@code nonet selftest} compares it with a cluster.
 *
 * <p>To add a fact, add a row here and a line to {@code VersionFactsTest}. {@code GeneratedPagesTest} then writes the
 * new page. If a cluster shows the fact in seconds, let {@code FactChecks} look for it.
 */
public final class VersionFacts {
    private static final String BESIDE_A_FAILURE = "`try` notes that where a job meets it";
    private static final String FOR_SUCH_JOBS =
            "`try` and a dry run tell such a job, which does not pass until you name a version";

    public static final VersionFact GRPC_TLS_PORT = change(
            CONSUL,
            ">= 1.14",
            "listens for gRPC on one more port",
            "v1.14.0:agent/config/config.go",
            "closes it with `ports.grpc_tls`, a key that older versions refuse");
    public static final VersionFact NEEDS_HOME = change(
            CONSUL,
            "1.18.0 or 1.18.1",
            "does not start without the variable HOME",
            "v1.18.1:agent/setup.go",
            "sets it, also on droplets");
    public static final VersionFact SERVERS_FILTER_HEALTH = change(
            CONSUL,
            ">= 1.19",
            "leaves it to the server to filter instances by their health",
            "v1.19.0:agent/health_endpoint.go",
            "warns of older servers in the same cluster");
    public static final VersionFact CONSUL_PRE_VOTE = change(
            CONSUL,
            ">= 1.20.2",
            "holds a pre-vote before an election, so a server that is cut off keeps its term",
            "v1.20.2:go.mod",
            "`bridge` and `ring` expect no election when a minority returns");
    public static final VersionFact LOSES_DEVICES = change(
            NOMAD,
            "< 1.4.11 or >= 1.5, < 1.5.7",
            "takes running tasks' access to /dev away whenever another task starts or ends",
            "v1.5.7:CHANGELOG.md",
            "warns on a host with cgroup v2");
    public static final VersionFact RESTARTED_CLIENT_INITIALIZES = change(
            NOMAD,
            "< 1.4.5",
            "shows a restarted client as ready until it registers again, and then as initializing for up to 10 s",
            "v1.4.3:nomad/node_endpoint.go",
            "takes a client as ready only after it has registered");
    public static final VersionFact DATACENTER_WILDCARDS = change(
            NOMAD,
            ">= 1.5",
            "takes * in datacenters as a wildcard",
            "v1.5.0:scheduler/util.go",
            "tells an older cluster which version the job needs");
    public static final VersionFact IGNORES_LOGS_ENABLED = change(
            NOMAD, ">= 1.5.5", "ignores enabled in the block logs", "v1.5.5:command/agent/job_endpoint.go", "warns");
    public static final VersionFact NODE_POOLS = change(
            NOMAD,
            ">= 1.6",
            "has node pools",
            "v1.6.0:command/agent/node_pool_endpoint.go",
            "the reset removes those that no client is in");
    public static final VersionFact RAW_EXEC_LIMITS_MEMORY = change(
            NOMAD,
            ">= 1.7",
            "kills a task of raw_exec that exceeds its memory",
            "v1.7.0:drivers/shared/executor/executor_universal_linux.go",
            "gives such tasks of its own 128 MiB");
    public static final VersionFact LOGS_IN_TO_CONSUL = change(
            NOMAD,
            ">= 1.7",
            "logs in to Consul with the identity consul_default, or a service's, which fails without an auth method in Consul",
            "v1.7.0:client/allocrunner/consul_hook.go",
            "leaves these identities out of a job, and warns");
    public static final VersionFact DISCONNECT_BLOCK = change(
            NOMAD,
            ">= 1.8",
            "has the block disconnect",
            "v1.8.0:api/tasks.go",
            "uses it in `disconnected-client` and in advice; `try` expects no replacement with `replace = false`");
    public static final VersionFact NEEDS_CNI_VERSIONS = change(
            NOMAD,
            ">= 1.8",
            "places a group in bridge mode only where the CNI plugins report version 0.4.0 or newer",
            "v1.8.0:nomad/job_endpoint_hooks.go",
            "`selftest` checks what the machines' plugins report");
    public static final VersionFact SKIPS_SYSBATCH_EVALUATION = change(
            NOMAD,
            ">= 1.8.4",
            "does not evaluate a sysbatch job when a client goes down, so its allocation there is never lost",
            "v1.8.4:nomad/node_endpoint.go",
            "`batch-under-fault` asks for the evaluation");
    public static final VersionFact NOMAD_PRE_VOTE = change(
            NOMAD,
            ">= 1.9",
            "holds a pre-vote before an election, so a server that is cut off keeps its term",
            "v1.9.0:go.mod",
            "`bridge` and `ring` expect no election when a minority returns");
    public static final VersionFact REFUSES_OLD_CLIENTS =
            change(NOMAD, ">= 1.9", "refuses clients older than 1.6", "v1.9.0:CHANGELOG.md", "refuses such a cluster");
    public static final VersionFact IGNORES_OLD_DISCONNECT = change(
            NOMAD,
            ">= 1.10",
            "ignores max_client_disconnect, stop_after_client_disconnect and prevent_reschedule_on_lost",
            "v1.10.0:command/agent/job_endpoint.go",
            "warns, and names what replaces them");
    public static final VersionFact DYNAMIC_HOST_VOLUMES = change(
            NOMAD,
            ">= 1.10",
            "has dynamic host volumes",
            "v1.10.0:command/agent/host_volume_endpoint.go",
            "the reset removes them");
    public static final VersionFact DROPS_DRAINED_BATCH_WORK = change(
            NOMAD,
            ">= 1.11",
            "does not replace the batch allocations that a drain stops, though before 2.0.4 a later evaluation may",
            "v1.11.0:nomad/drainer/drainer.go",
            "`node-drain` does not expect that work to be done; a test that rests on it does not pass until you name a version");
    public static final VersionFact SYSTEM_DEPLOYMENTS = change(
            NOMAD,
            ">= 1.11",
            "updates a system job by a deployment, and ignores stagger",
            "v1.11.0:scheduler/scheduler_system.go",
            "advises health checks instead, and warns of what either side ignores");
    public static final VersionFact STOPS_ONE_GROUP = doubtful(
            NOMAD,
            "1.11.0",
            "stops only one group of a job at a time",
            "v1.11.0:scheduler/reconciler/reconcile_cluster.go",
            "stops the other allocations one by one");
    public static final VersionFact SYSTEM_DEPLOYMENTS_HANG = doubtful(
            NOMAD,
            "1.11.0 or 1.11.1 or 1.11.2",
            "may never end a system job's deployment",
            "v1.11.3:nomad/state/state_store.go",
            "`try` goes by the allocations");
    public static final VersionFact SKIPS_EVALUATIONS = doubtful(
            NOMAD,
            "1.11.2",
            "does not evaluate system jobs, and some others, after a drain or the loss of a client",
            "v1.11.2:nomad/node_endpoint.go",
            "asks for the evaluations");
    public static final VersionFact HOST_NETWORK_HIDES_DEFAULT = change(
            NOMAD,
            "< 1.4.13 or >= 1.5, < 1.5.9 or 1.6.0 or 1.6.1",
            "offers no ordinary ports on an address that is in a host network",
            "v1.6.2:client/fingerprint/network.go",
            "adds a host network `default` to a group's `host-networks`");
    public static final VersionFact TEMPLATES_SEND_NO_TOKEN = change(
            NOMAD,
            ">= 1.10, < 2.0.4",
            "no longer lets templates use the client's Consul token",
            "v1.10.0:client/allocrunner/taskrunner/template/template.go",
            "with ACLs, lets requests without a token read keys on clients");
    public static final VersionFact VAULT_NEEDS_IDENTITIES = change(
            NOMAD,
            ">= 1.10",
            "gets Vault tokens only by workload identities, and ignores policies in the block vault",
            "v1.10.0:client/allocrunner/taskrunner/vault_hook.go",
            "lets Vault trust Nomad's keys, and gives each task a role with its policies");
    public static final VersionFact SIDECARS_GET_NO_TOKEN = change(
            NOMAD,
            ">= 1.10, < 2.0.4",
            "gives a sidecar no Consul token without a workload identity",
            "v1.10.0:client/allocrunner/taskrunner/envoy_bootstrap_hook.go",
            "with ACLs and Connect, lets Consul's anonymous token and the clients' default token write services");
    public static final VersionFact FAILED_LOGIN_KILLS = change(
            NOMAD,
            ">= 1.10",
            "kills a task whose login to Vault fails, also while Vault is sealed or down",
            "v1.10.0:client/allocrunner/taskrunner/vault_hook.go",
            "`try` names that as the cause");
    public static final VersionFact CLIENTS_HAVE_IDENTITIES = change(
            NOMAD,
            ">= 1.11",
            "gives each client a signed identity, and refuses its heartbeats once the servers have lost that key",
            "v1.11.0:client/client.go",
            "lets the clients renew them after a restore");
    public static final VersionFact WATCHES_NOOP_TEMPLATES = change(
            NOMAD,
            ">= 2.0.3",
            "kills a task whose template has used up its retries, even if all its templates have change_mode noop",
            "v2.0.3:client/allocrunner/taskrunner/template/template.go",
            "`try` does not let such a task pass an outage that was too short for that");
    public static final VersionFact TEMPLATES_MAY_USE_TOKEN = change(
            NOMAD,
            ">= 2.0.4",
            "lets templates use the client's Consul token only on request",
            "v2.0.4:client/allocrunner/taskrunner/template_hook.go",
            "with ACLs, sets `use_client_consul_token`");
    public static final VersionFact GUARDS_HOST_NAMESPACES = change(
            NOMAD,
            ">= 2.0.4",
            "starts a container with pid_mode, ipc_mode, uts_mode or userns_mode only if the client allows it",
            "v2.0.4:drivers/docker/driver.go",
            "refuses the job unless you configure the clients");

    public static final VersionFact POSTSTOP_GETS_NO_TOKEN = change(
            NOMAD,
            "< 1.6.4",
            "gives a poststop task no Vault token when it stops an allocation",
            "v1.7.0:CHANGELOG.md",
            BESIDE_A_FAILURE);
    public static final VersionFact ENVOY_FAILS_AFTER_REBOOT = change(
            NOMAD,
            "< 1.6.8 or >= 1.7, < 1.7.5",
            "cannot restart Envoy after a reboot",
            "v1.7.5:CHANGELOG.md",
            BESIDE_A_FAILURE);
    public static final VersionFact SCRIPT_FAILS_AFTER_RESTART = change(
            NOMAD,
            "< 1.8.3",
            "cannot run a change_script for a change during the restart of its agent",
            "v1.8.3:CHANGELOG.md",
            BESIDE_A_FAILURE);
    public static final VersionFact KEEPS_STALE_LEASES = change(
            NOMAD,
            "< 1.9.4",
            "cannot restore a bridge network after a reboot",
            "v1.9.4:CHANGELOG.md",
            BESIDE_A_FAILURE);
    public static final VersionFact DISCONNECTED_STOP_HANGS = change(
            NOMAD,
            "< 1.10.2",
            "does not stop the allocations of a disconnected client if two expire together",
            "v1.10.2:CHANGELOG.md",
            BESIDE_A_FAILURE);
    public static final VersionFact SERVICES_STAY_DELETED = change(
            NOMAD,
            "< 1.10.4",
            "may not register its own services again after a missed heartbeat",
            "v1.10.4:CHANGELOG.md",
            BESIDE_A_FAILURE);
    public static final VersionFact EARLY_SIGNAL_FAILS = change(
            NOMAD,
            "< 2.0.3",
            "fails an allocation whose template signals a task that is restarting",
            "v2.0.3:CHANGELOG.md",
            BESIDE_A_FAILURE);
    public static final VersionFact TEMPLATES_RETRY_FOR_EVER = change(
            NOMAD,
            "1.6.10 or >= 1.7.7, < 1.9.7",
            "lets templates retry for ever by default",
            "v1.9.7:CHANGELOG.md",
            BESIDE_A_FAILURE);
    public static final VersionFact MERGES_TEMPLATE_BLOCKS = change(
            NOMAD,
            ">= 1.6.10, < 1.7 or >= 1.7.7",
            "merges the `client.template` blocks of an agent's files, where a later one replaced all before it",
            "v1.7.7:CHANGELOG.md",
            "reads the files of `--like` in the same way");
    public static final VersionFact DENIES_EXECUTE_TEMPLATE = change(
            NOMAD, ">= 1.9.4", "denies the function executeTemplate by default", "v1.9.4:CHANGELOG.md", FOR_SUCH_JOBS);
    public static final VersionFact LACKS_IMPURE_SPRIG = change(
            NOMAD,
            ">= 1.10.2",
            "lacks Sprig's functions for the time, the environment and random values",
            "v1.10.2:CHANGELOG.md",
            FOR_SUCH_JOBS);
    public static final VersionFact REFUSES_SYSBATCH_RESCHEDULE =
            change(NOMAD, ">= 1.11", "refuses reschedule in a sysbatch job", "v1.11.0:CHANGELOG.md", FOR_SUCH_JOBS);
    public static final VersionFact REFUSES_TASK_NAMED_ALLOC =
            change(NOMAD, ">= 1.11", "refuses a task named alloc", "v1.11.0:CHANGELOG.md", FOR_SUCH_JOBS);
    public static final VersionFact READ_ONLY_LOGS =
            change(NOMAD, ">= 2.0.1", "mounts alloc/logs read-only", "v2.0.1:CHANGELOG.md", FOR_SUCH_JOBS);
    public static final VersionFact RENEWAL_RESTARTS = change(
            NOMAD,
            "2.0.5",
            "restarts or signals a task at each renewal of its Vault token",
            "v2.0.5:client/allocrunner/taskrunner/vault_hook.go",
            "`try` and a dry run tell such a job");

    public static final VersionFact NEEDS_MAIN_TASK = change(
            NOMAD,
            ">= 2.0.6",
            "refuses a group whose tasks all have a lifecycle",
            "v2.0.6:CHANGELOG.md",
            FOR_SUCH_JOBS);

    /** All rows, by agent and first version. */
    public static final List<VersionFact> ALL = List.of(
            refused(
                    CONSUL,
                    "< 1.12",
                    "does not support the tls configuration block, which Nonet needs",
                    "v1.12.0:agent/config/config.go"),
            GRPC_TLS_PORT,
            NEEDS_HOME,
            doubtful(
                    CONSUL,
                    "1.19.0 or 1.19.1",
                    "gives wrong answers to some DNS queries for SRV records",
                    "v1.19.1:CHANGELOG.md",
                    ""),
            SERVERS_FILTER_HEALTH,
            CONSUL_PRE_VOTE,
            doubtful(
                    CONSUL,
                    "1.21.5",
                    "refuses keys with a space, a colon, a percent sign and most other punctuation",
                    "v1.21.5:agent/kvs_endpoint.go",
                    ""),
            doubtful(CONSUL, "1.22.4", "ends blocking queries after 30 s", "v1.22.5:agent/config/builder.go", ""),
            change(
                    CONSUL,
                    ">= 2.1",
                    "shows its nodes in a table of ten rows a page, not in a list",
                    "1d002b03ae42:ui/packages/consul-ui/app/components/consul/node/table/index.hbs",
                    "`web-interfaces` reads either"),
            refused(
                    NOMAD,
                    "< 1.4",
                    "does not support Nomad variables, which Nonet resets between tests",
                    "v1.4.0:CHANGELOG.md"),
            RESTARTED_CLIENT_INITIALIZES,
            LOSES_DEVICES,
            HOST_NETWORK_HIDES_DEFAULT,
            POSTSTOP_GETS_NO_TOKEN,
            ENVOY_FAILS_AFTER_REBOOT,
            SCRIPT_FAILS_AFTER_RESTART,
            KEEPS_STALE_LEASES,
            DISCONNECTED_STOP_HANGS,
            SERVICES_STAY_DELETED,
            EARLY_SIGNAL_FAILS,
            change(
                    NOMAD,
                    ">= 1.4.14, < 1.5 or >= 1.5.10, < 1.6 or >= 1.6.3",
                    "replaces the unknown tasks of a disconnected client only after a deployment, and mostly after the delay of reschedule",
                    "v1.6.3:scheduler/reconcile_util.go",
                    "`try` waits for the deployment first; the jobs of `disconnected-client` have none, and a delay of 5 s"),
            DATACENTER_WILDCARDS,
            change(
                    NOMAD,
                    ">= 1.5",
                    "gives no reason in the event of a failed artifact",
                    "v1.5.0:client/allocrunner/taskrunner/getter/util.go",
                    "`artifacts` reads the client's log, too"),
            doubtful(
                    NOMAD,
                    "1.5.0",
                    "removes containers that tasks with their own network need to restart",
                    "v1.5.1:CHANGELOG.md",
                    ""),
            doubtful(
                    NOMAD,
                    "1.5.4",
                    "collects no logs for some tasks after an upgrade to it",
                    "v1.5.5:CHANGELOG.md",
                    ""),
            IGNORES_LOGS_ENABLED,
            NODE_POOLS,
            RAW_EXEC_LIMITS_MEMORY,
            LOGS_IN_TO_CONSUL,
            doubtful(
                    NOMAD,
                    "1.7.0",
                    "does not replicate all encryption keys to its followers",
                    "v1.7.1:CHANGELOG.md",
                    ""),
            doubtful(NOMAD, "1.7.1", "detects a wrong speed for some CPUs", "v1.7.2:CHANGELOG.md", ""),
            TEMPLATES_RETRY_FOR_EVER,
            MERGES_TEMPLATE_BLOCKS,
            DISCONNECT_BLOCK,
            NEEDS_CNI_VERSIONS,
            change(
                    NOMAD,
                    ">= 1.8",
                    "shows a client as Ready Eligible Not Draining in its web UI",
                    "v1.8.0:ui/app/templates/components/client-node-row.hbs",
                    "`web-interfaces` compares the first word"),
            SKIPS_SYSBATCH_EVALUATION,
            NOMAD_PRE_VOTE,
            REFUSES_OLD_CLIENTS,
            change(
                    NOMAD,
                    ">= 1.9",
                    "keeps its keys in its snapshots, and has no key files on a new cluster",
                    "v1.9.0:nomad/leader.go",
                    "warns of a missing keystore only for a snapshot without its keys"),
            refused(NOMAD, "1.9.2", "can lose all server state when it starts", "v1.9.3:CHANGELOG.md"),
            refused(
                    NOMAD,
                    "1.9.3",
                    "does not purge stopped jobs on request, so tests would not start on a clean cluster",
                    "v1.9.4:CHANGELOG.md"),
            DENIES_EXECUTE_TEMPLATE,
            doubtful(
                    NOMAD,
                    "1.9.6",
                    "never finds a Consul agent that was down when it started",
                    "v1.9.7:CHANGELOG.md",
                    ""),
            IGNORES_OLD_DISCONNECT,
            TEMPLATES_SEND_NO_TOKEN,
            VAULT_NEEDS_IDENTITIES,
            FAILED_LOGIN_KILLS,
            SIDECARS_GET_NO_TOKEN,
            DYNAMIC_HOST_VOLUMES,
            LACKS_IMPURE_SPRIG,
            REFUSES_SYSBATCH_RESCHEDULE,
            REFUSES_TASK_NAMED_ALLOC,
            DROPS_DRAINED_BATCH_WORK,
            SYSTEM_DEPLOYMENTS,
            CLIENTS_HAVE_IDENTITIES,
            change(
                    NOMAD,
                    ">= 1.11",
                    "may answer with null for a group of a deployment",
                    "v1.11.0:scheduler/scheduler_system.go",
                    "leaves that group out"),
            STOPS_ONE_GROUP,
            SYSTEM_DEPLOYMENTS_HANG,
            SKIPS_EVALUATIONS,
            READ_ONLY_LOGS,
            WATCHES_NOOP_TEMPLATES,
            TEMPLATES_MAY_USE_TOKEN,
            GUARDS_HOST_NAMESPACES,
            change(
                    NOMAD,
                    ">= 2.0.4",
                    "places a sticky volume only on a dynamic host volume",
                    "v2.0.4:scheduler/feasible/feasible.go",
                    "refuses `sticky` on all versions, since it makes only static ones"),
            RENEWAL_RESTARTS,
            NEEDS_MAIN_TASK);

    private static final String CONSUL_READ = "1.22.7";
    private static final List<String> NOMAD_READ =
            List.of("1.7.7", "1.8.4", "1.9.7", "1.10.5", "1.11.3", "2.0.7", "2.1.1");

    private VersionFacts() {}

    /** The newest release whose source was read for the table. */
    public static String newestRead(Agent agent) {
        return agent == CONSUL ? CONSUL_READ : NOMAD_READ.get(NOMAD_READ.size() - 1);
    }

    /** The releases of Nomad to suggest, oldest first: the default, and then the last of each minor version that was read. */
    public static List<String> suggestedNomad() {
        return Stream.concat(Stream.of(Versions.DEFAULT.nomad()), NOMAD_READ.stream())
                .toList();
    }

    public static VersionFact preVote(Agent agent) {
        return agent == CONSUL ? CONSUL_PRE_VOTE : NOMAD_PRE_VOTE;
    }

    /** The rows that hold for a version. */
    public static List<VersionFact> of(Agent agent, String version) {
        return ALL.stream()
                .filter(fact -> fact.agent() == agent && fact.holdsFor(version))
                .toList();
    }

    private static VersionFact change(Agent agent, String versions, String behaviour, String source, String response) {
        return new VersionFact(agent, versions, behaviour, source, Standing.UNTESTED, response);
    }

    private static VersionFact doubtful(
            Agent agent, String versions, String behaviour, String source, String response) {
        return new VersionFact(agent, versions, behaviour, source, Standing.DOUBTFUL, response);
    }

    private static VersionFact refused(Agent agent, String versions, String behaviour, String source) {
        return new VersionFact(agent, versions, behaviour, source, Standing.REFUSED, "");
    }
}
