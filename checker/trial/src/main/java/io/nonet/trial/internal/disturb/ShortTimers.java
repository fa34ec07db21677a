package io.nonet.trial.internal.disturb;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.Waiting;
import io.nonet.cluster.internal.running.Readiness;
import io.nonet.jobs.internal.ClientAgent;
import io.nonet.junit.Story;
import io.nonet.scenarios.workload.Polling;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Port;
import io.nonet.topology.Topology;
import io.nonet.topology.config.internal.MachineFile;
import io.nonet.topology.internal.EffectiveSettings;
import io.nonet.topology.versions.internal.VersionFacts;
import io.nonet.trial.internal.jobs.TrialJobs;
import io.nonet.trial.internal.jobs.Waits;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * Shortens the clients' timers, so that templates notice an outage of Consul, Nomad or Vault within seconds. They read a key-value secret
 * again only after minutes or days, which Nomad has no setting for. So a proxy on each client shortens the lease in Vault's answers. The
 * pauses between retries are shortened, too; their number stays.
 */
public final class ShortTimers implements AutoCloseable {
    static final Duration LEASE = Duration.ofSeconds(5);

    static final String OF_CONSUL =
            "Nonet shortened a timer that is not the job's own: templates give Consul up within seconds, not after 5 min.";

    static final String OF_NOMAD = OF_CONSUL.replace("Consul", "Nomad");
    static final String OF_VAULT =
            "Nonet shortened timers that are not the job's own: templates read their secrets every " + LEASE.toSeconds()
                    + " s, not every 5 min (version 2) or as their lease says (version 1), and give up within about 1 min, not 6.";

    private static final String SERVICE = "/etc/service/vault-leases";

    /** Its name comes before those of the files that the user adds, so a block {@code template} there wins. */
    private static final String SETTINGS = "/etc/nomad.d/short-timers.hcl";

    private static final int PORT = 8299;

    private final Cluster cluster;
    private final Machines machines;
    private final Readiness readiness;
    private boolean isApplied;

    public ShortTimers(Cluster cluster, Machines machines, Readiness readiness) {
        this.cluster = cluster;
        this.machines = machines;
        this.readiness = readiness;
    }

    /** Restarts the clients' agents with them, unless they have them. Returns whether the jobs are healthy then. */
    public boolean apply(TrialJobs jobs, boolean wereHealthy) {
        if (isApplied) {
            return wereHealthy;
        }
        isApplied = true;
        new Story(cluster.timeline())
                .step(
                        "shorten the clients' timers for templates",
                        () -> restartAfter(client -> {
                            client.write(List.of(settings(client.node())));
                            if (!cluster.topology().vault()) {
                                return;
                            }
                            client.write(proxy());
                            client.run(
                                    Polling.READY_AGAIN,
                                    "cannot start the proxy for Vault",
                                    List.of("/usr/local/lib/nonet/wait-for", "port", Integer.toString(PORT)));
                        }));
        // A template that gets a new certificate at each start of the agent restarts its task within its splay.
        new Waits(cluster.timeline()).hold("templates were rendered again", LEASE);
        return wereHealthy
                && jobs.awaitHealthy("the jobs are healthy and stay so", Waits.RECOVERY, List.of())
                        .isEmpty();
    }

    private List<MachineFile> proxy() {
        String proxy = """
                daemon off; master_process off; pid nginx.pid; events {}
                http {
                  log_format calls '$status $request_method $uri';
                  access_log calls calls;
                  server {
                    listen 127.0.0.1:%1$d;
                    location / {
                      proxy_pass https://%2$s:%3$d;
                      proxy_set_header Accept-Encoding "";
                      sub_filter_types application/json;
                      sub_filter '"renewable":false,"lease_duration":0,' '"renewable":false,"lease_duration":%4$d,';
                      sub_filter '"renewable":false,"lease_duration":2764800,' '"renewable":false,"lease_duration":%4$d,';
                    }
                  }
                }
                """.formatted(PORT, machines.ofVault().address(), Port.VAULT_HTTPS.number(), LEASE.toSeconds());
        return List.of(
                new MachineFile(SERVICE + "/nginx.conf", proxy, 0600),
                new MachineFile(SERVICE + "/run", "#!/bin/sh\nexec nginx -p \"$PWD\" -e errors -c nginx.conf\n", 0700));
    }

    private MachineFile settings(NodeSpec client) {
        Topology topology = cluster.topology();
        String settings = """
                %s
                client {
                  template {
                    %s
                    consul_retry %s
                    vault_retry %<s
                    nomad_retry %<s
                  }
                }
                """.formatted(
                        topology.vault() ? "vault { address = \"http://127.0.0.1:" + PORT + "\" }" : "",
                        topology.acl() && VersionFacts.TEMPLATES_MAY_USE_TOKEN.holdsIn(topology)
                                ? "use_client_consul_token = true"
                                : "",
                        "{\nbackoff = \"250ms\"\nmax_backoff = \"250ms\"\n}");
        // A later block template replaces an earlier one as a whole.
        return new MachineFile(
                SETTINGS,
                topology.like().isPresent()
                        ? EffectiveSettings.fromUser(topology, client, Agent.NOMAD)
                                .blockWith("client.template", settings)
                        : settings,
                0600);
    }

    /** The number of reads by a client's templates that Vault has not answered. */
    static long failedReads(Machine client) {
        return Long.parseLong(
                client.exec(Polling.SOON, List.of("grep", "-cP", "^502 GET /v1/(?!sys/|auth/)", SERVICE + "/calls"))
                        .stdout()
                        .strip());
    }

    private void restartAfter(Consumer<Machine> change) {
        Parallel.forEach(cluster.topology().nomadClients(), client -> {
            change.accept(machines.of(client));
            new ClientAgent(cluster, machines, client).restartWithoutLeaving();
        });
        readiness.check().recover(Polling.READY_AGAIN);
    }

    /** Restores the usual timers, also on an interrupted thread. */
    @Override
    public void close() {
        if (isApplied) {
            Waiting.uninterruptibly(() -> new Story(cluster.timeline())
                    .step(
                            "restore the clients' timers for templates",
                            () -> restartAfter(client -> client.run(
                                    Polling.SOON,
                                    "cannot remove the short timers",
                                    List.of("sh", "-c", "sv -w 5 down $0; rm -rf $0 $1", SERVICE, SETTINGS)))));
        }
    }
}
