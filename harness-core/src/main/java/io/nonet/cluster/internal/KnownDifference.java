package io.nonet.cluster.internal;

import io.nonet.observe.Observation.Placed;
import io.nonet.observe.Observation.StockDifference;
import io.nonet.observe.Observations;
import io.nonet.observe.Timeline;
import io.nonet.topology.Agent;
import io.nonet.topology.Driver;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.topology.settings.internal.AgentSettings;
import java.util.List;
import java.util.Locale;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Lists the ways in which Nonet's test clusters differ from a stock install, which has HashiCorp's packages and defaults on separate
 * machines. The reports and {@code docs/generated/differences.md} follow from this table, and {@code StockAgentsIT} compares it with the
 * agents.
 */
public enum KnownDifference {
    CONSUL_MULTIPLIER(
            When.BY_DEFAULT,
            Where.FAST_CONSUL_SERVERS,
            "Consul's raft_multiplier is 1 here. With its default of 5, elections take longer.",
            "performance.raft_multiplier",
            ""),
    NOMAD_MULTIPLIER(
            When.BY_DEFAULT,
            Where.SLOW_NOMAD_SERVERS,
            "Nomad has the same raft_multiplier as Consul. Its own default is 1.",
            "",
            "server.raft_multiplier"),
    CONSUL_LEAVING(
            When.BY_DEFAULT,
            Where.CONSUL_CLIENTS,
            "A stopped Consul client counts as failed. By default it leaves the cluster.",
            "leave_on_terminate",
            ""),
    CONSUL_JOINING(
            When.BY_DEFAULT, Where.CONSUL, "Consul retries a join every second, not every 30 s.", "retry_interval", ""),
    CONSUL_UI(When.BY_DEFAULT, Where.CONSUL, "Consul's web UI is on. By default it is off.", "ui_config.enabled", ""),
    NO_CONNECT(
            When.BY_DEFAULT,
            Where.WITHOUT_CONNECT,
            "Consul's service mesh is off. From Consul 1.14 on, servers have it by default.",
            "connect.enabled",
            ""),
    NOMAD_JOINING(
            When.BY_DEFAULT,
            Where.NOMAD_SERVERS,
            "Nomad's servers retry a join every second, not every 30 s.",
            "",
            "server.server_join.retry_interval"),
    NOMAD_DISCOVERY(
            When.BY_DEFAULT,
            Where.NOMAD,
            "Nomad finds its servers by address only. By default it asks Consul.",
            "",
            "consul.server_auto_join consul.client_auto_join"),
    STOP_SIGNAL(When.BY_DEFAULT, Where.NOMAD, "Nomad is stopped with SIGTERM. The vendor's systemd unit sends SIGINT."),
    RAW_EXEC(
            When.BY_DEFAULT,
            Where.RAW_EXEC,
            "The raw_exec driver is on here. A stock client does not run such tasks.",
            "",
            "plugin.raw_exec.config.enabled"),
    BIND_MOUNTS(
            When.BY_DEFAULT,
            Where.DOCKER,
            "Docker's volumes.enabled is on here. A stock client refuses mounts from the host.",
            "",
            "plugin.docker.config.volumes.enabled"),

    REPLACED_SETTINGS(
            When.WITH_LIKE,
            Where.ALL,
            "Nonet replaces or leaves out your settings that name paths, addresses, programs or secrets. A dry run lists them."),

    ADDRESSES(
            When.ALWAYS,
            Where.ALL,
            "Nonet chooses the agents' names, folders, addresses and ports. Consul has no WAN gossip.",
            "node_name data_dir bind_addr advertise_addr client_addr addresses ports retry_join",
            "name data_dir bind_addr addresses advertise consul.address consul.grpc_address client.network_interface client.servers client.server_join.retry_join server.server_join.retry_join"),
    ENCRYPTION(
            When.ALWAYS,
            Where.ALL,
            "Agents use mutual TLS and encrypt gossip, with Nonet's keys. By default they do neither.",
            "tls encrypt",
            "tls server.encrypt consul.ssl consul.ca_file consul.cert_file consul.key_file"),
    NO_OUTSIDE_CALLS(
            When.ALWAYS,
            Where.ALL,
            "Agents do not check for updates, or ask a cloud's metadata service. By default they do both.",
            "disable_update_check",
            "disable_update_check client.options.fingerprint.denylist"),
    TOKENS(
            When.ALWAYS,
            Where.WITH_ACLS,
            "Nonet bootstraps the ACLs, and gives the agents and DNS its own tokens and policies.",
            "acl.default_policy acl.tokens",
            "consul.token client.template.use_client_consul_token"),
    DRIVERS(
            When.ALWAYS,
            Where.NOMAD_CLIENTS,
            "A client loads only the drivers of its topology. By default it loads all that it finds.",
            "",
            "client.options.driver.allowlist"),
    RESERVED_PORTS(
            When.ALWAYS,
            Where.NOMAD_CLIENTS,
            "Tasks cannot have the ports of Nonet's own services, such as 8474, 8653 and some from 20000 on.",
            "",
            "client.reserved.reserved_ports"),
    IMAGE_PULL(
            When.ALWAYS,
            Where.DOCKER,
            "Clients have the job's images here. Elsewhere an outage may also include a pull."),
    IMAGE_GC(
            When.ALWAYS,
            Where.DOCKER,
            "Clients keep unused images. By default Nomad removes them after 3 min.",
            "",
            "plugin.docker.config.gc.image"),
    PREPARED_CLIENTS(
            When.ALWAYS,
            Where.NOMAD_CLIENTS,
            "Clients have the CNI plugins, and host volumes that any user may write to. Elsewhere you set these up."),
    CONSUL_DNS(
            When.ALWAYS,
            Where.CLIENTS_WITH_CONSUL,
            "Names under .consul resolve in tasks. A stock machine needs a DNS forwarder for that."),
    VAULT(
            When.ALWAYS,
            Where.VAULT,
            "Vault is a single server that unseals itself. By default it stays sealed after a restart.",
            "",
            "vault"),
    PROXIES(When.ALWAYS, Where.ALL, "TCP connections between agents pass through Toxiproxy."),
    CONNECT_TIMEOUT(
            When.ALWAYS,
            Where.ALL,
            "A node gives up connecting to a silent peer after one retry, in about 3 s. Linux's default is about 2 min."),
    ICMP_RATE(When.ALWAYS, Where.ALL, "Nodes send ICMP errors without Linux's rate limit."),
    OPEN_FILES(
            When.ALWAYS,
            Where.ALL,
            "Agents and tasks inherit the limit on open files from Docker, or 1,048,576 on droplets. The vendor's units set 65,536."),
    START_ORDER(
            When.ALWAYS,
            Where.NOMAD,
            "Nomad's start waits for Consul, Docker and Vault. The vendor's systemd unit does not."),
    RESTARTS(
            When.ALWAYS,
            Where.ALL,
            "Runit restarts an agent at once, however it ended. The vendor's units do so only after a failure, Nomad's after 2 s."),
    HELP(
            When.ALWAYS,
            Where.ALL,
            "Nonet may join agents, make clients eligible or have jobs evaluated. After the launch, a run records that as its help."),

    UNSYNCED_WRITES(When.ON_DOCKER, Where.ALL, "A power cut keeps unsynced writes here. A real machine may lose them."),
    ONE_HOST(
            When.ON_DOCKER,
            Where.ALL,
            "Nodes share one kernel, clock and disk, boot in seconds, and each sees all processors and memory of the host."),
    HOST_KERNEL(
            When.ON_DOCKER,
            Where.ALL,
            "Nodes have the host's vm.*, fs.*, kernel.* and TCP settings, such as vm.max_map_count, and its limits on processes and core files."),
    NO_IPV6(When.ON_DOCKER, Where.ALL, "Nodes have no IPv6 address, and with older Docker engines not even ::1."),
    LASTING_TMP(
            When.ON_DOCKER,
            Where.ALL,
            "A node keeps /tmp over a reboot. Debian 13 has it in memory, and so empties it."),
    THREADS(
            When.ON_DOCKER,
            Where.ALL,
            "Agents other than Nomad's clients use about an eighth of the processors, and their timers may be 1 ms late.");

    /** The clusters that have a difference. */
    public enum When {
        /** The clusters that were launched without {@code --like}. */
        BY_DEFAULT,
        WITH_LIKE,
        ALWAYS,
        ON_DOCKER
    }

    /** The nodes that have a difference. */
    public enum Where {
        ALL("all nodes"),
        CONSUL("Consul agents"),
        CONSUL_CLIENTS("Consul clients"),
        FAST_CONSUL_SERVERS("Consul servers, if `raft-multiplier` is 1"),
        WITHOUT_CONNECT("Consul servers, without Connect"),
        NOMAD("Nomad agents"),
        NOMAD_SERVERS("Nomad servers"),
        SLOW_NOMAD_SERVERS("Nomad servers, if `raft-multiplier` is not 1"),
        NOMAD_CLIENTS("Nomad clients"),
        CLIENTS_WITH_CONSUL("Nomad clients with Consul"),
        RAW_EXEC("clients with `raw_exec`"),
        DOCKER("clients with `docker`"),
        WITH_ACLS("clusters with ACLs"),
        VAULT("clusters with Vault");

        /** The description, in Markdown. */
        public final String words;

        Where(String words) {
            this.words = words;
        }

        private boolean has(Topology topology, NodeSpec node) {
            return switch (this) {
                case ALL -> true;
                case CONSUL -> node.runs(Agent.CONSUL);
                case CONSUL_CLIENTS -> node.runs(Agent.CONSUL) && !node.is(Role.CONSUL_SERVER);
                case FAST_CONSUL_SERVERS -> node.is(Role.CONSUL_SERVER) && topology.raftMultiplier() == 1;
                case WITHOUT_CONNECT -> node.is(Role.CONSUL_SERVER) && !topology.connect();
                case NOMAD -> node.runs(Agent.NOMAD);
                case NOMAD_SERVERS -> node.is(Role.NOMAD_SERVER);
                case SLOW_NOMAD_SERVERS -> node.is(Role.NOMAD_SERVER) && topology.raftMultiplier() != 1;
                case NOMAD_CLIENTS -> node.is(Role.NOMAD_CLIENT);
                case CLIENTS_WITH_CONSUL -> node.is(Role.NOMAD_CLIENT) && topology.hasConsul();
                case RAW_EXEC -> topology.drivers(node).contains(Driver.RAW_EXEC);
                case DOCKER -> topology.drivers(node).contains(Driver.DOCKER);
                case WITH_ACLS -> topology.acl();
                case VAULT -> topology.vault();
            };
        }
    }

    public final When when;
    public final Where where;

    /** Whole sentences. Those that results name fit into one line of a terminal. */
    public final String text;

    private final String consulKeys;
    private final String nomadKeys;

    KnownDifference(When when, Where where, String text) {
        this(when, where, text, "", "");
    }

    KnownDifference(When when, Where where, String text, String consulKeys, String nomadKeys) {
        this.when = when;
        this.where = where;
        this.text = text;
        this.consulKeys = consulKeys;
        this.nomadKeys = nomadKeys;
    }

    /** Stable, such as {@code image-pull}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The settings and blocks of an agent that it concerns. */
    public List<String> keys(Agent agent) {
        String keys = agent == Agent.CONSUL ? consulKeys : nomadKeys;
        return keys.isEmpty() ? List.of() : List.of(keys.split(" "));
    }

    /** Whether a user's file ends it. A block {@code plugin} replaces Nonet's as a whole. */
    public boolean isEndedBy(Agent agent, AgentSettings file) {
        return (when == When.BY_DEFAULT || this == IMAGE_GC)
                && keys(agent).stream()
                        .map(key -> key.replaceFirst("^(plugin\\.\\w+\\.config).*", "$1"))
                        .anyMatch(file::has);
    }

    /**
     * Returns the differences that at least one node of a cluster has.
     *
     * @param provider such as {@code docker}
     * @param isEnded whether a file of the user has ended one on a node
     */
    public static List<StockDifference> of(
            Topology topology, String provider, BiPredicate<KnownDifference, NodeSpec> isEnded) {
        return Stream.of(values())
                .filter(row -> switch (row.when) {
                    case BY_DEFAULT -> topology.like().isEmpty();
                    case WITH_LIKE -> topology.like().isPresent();
                    case ALWAYS -> true;
                    case ON_DOCKER -> provider.equals("docker");
                })
                .filter(row -> topology.nodes().stream()
                        .anyMatch(node -> row.where.has(topology, node) && !isEnded.test(row, node)))
                .map(row -> new StockDifference(row.id(), row.text))
                .toList();
    }

    /** Whether the cluster of a run has it. */
    public boolean holdsOn(Timeline timeline) {
        return timeline.snapshot().values(Placed.class).stream()
                .flatMap(placed -> placed.differences().stream())
                .anyMatch(held -> held.id().equals(id()));
    }

    /** Records that it bears on the verdict of a run. Does nothing if the run's cluster does not have it, or the second time. */
    public void noteOn(Timeline timeline) {
        Observations seen = timeline.snapshot();
        seen.values(Placed.class).stream()
                .flatMap(placed -> placed.differences().stream())
                .filter(held -> held.id().equals(id()))
                .filter(held -> !seen.values(StockDifference.class).contains(held))
                .findFirst()
                .ifPresent(timeline::record);
    }
}
