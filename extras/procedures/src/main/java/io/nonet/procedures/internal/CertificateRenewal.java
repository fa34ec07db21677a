package io.nonet.procedures.internal;

import io.nonet.client.ApiException;
import io.nonet.client.HttpApi;
import io.nonet.client.MutualTls;
import io.nonet.cluster.CertificateRotation.Nomad;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.Access;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.NodeNames;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.ProvisionedCluster;
import io.nonet.cluster.internal.UnfinishedOperation;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.Operations;
import io.nonet.cluster.internal.running.Procedure;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Port;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import io.nonet.topology.config.internal.MachineFile;
import io.nonet.topology.internal.Components;
import io.nonet.topology.internal.NodeFiles;
import io.nonet.topology.pki.Identity;
import io.nonet.topology.pki.internal.Authority;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Gives nodes new certificates, or the cluster a new authority. Machines that are off get their files, too. Each method is safe to repeat
 * after an interrupt. The rules of {@link Operations} hold.
 */
public final class CertificateRenewal {
    private final RunningCluster cluster;
    private final Procedure procedure;

    private CertificateRenewal(RunningCluster cluster) {
        this.cluster = cluster;
        this.procedure = cluster.procedure();
    }

    public static CertificateRenewal on(RunningCluster cluster) {
        return new CertificateRenewal(cluster);
    }

    /**
     * Gives nodes new keys and certificates of the cluster's authority, one by one, and checks that their agents show these.
     *
     * @param lifetime counts from each node's turn; empty for as long as the authority lasts
     * @throws EnvironmentUnusableException if the authority's key was not kept
     * @throws TopologyException if the lifetime is under a second, or beyond the authority's
     */
    public void renew(List<NodeSpec> nodes, Optional<Duration> lifetime, Nomad how) {
        Authority authority = authority(cluster, cluster.directory());
        lifetime.filter(time -> time.compareTo(rest(authority)) > 0).ifPresent(time -> {
            throw new TopologyException("lifetime", "at most the CA's", time.toString())
                    .saying(
                            "the CA expires at " + authority.expires()
                                    + ", and all its certificates with it. Choose a shorter time, or make a new one with nonet rotate ca.");
        });
        List<String> names = nodes.stream().map(NodeSpec::name).toList();
        List<String> arguments = new ArrayList<>(names);
        lifetime.ifPresent(time -> arguments.add("--lifetime=" + time.toSeconds() + "s"));
        if (how == Nomad.RELOAD) {
            arguments.add("--reload");
        }
        cluster.operations()
                .run(
                        UnfinishedOperation.of("rotate certificates", names, arguments),
                        () -> requirePossible(nodes, how),
                        () -> giveAll(nodes, authority, lifetime, how));
    }

    private void requirePossible(List<NodeSpec> nodes, Nomad how) {
        requireNoneFrozen(nodes);
        if (how == Nomad.RESTART && cluster.topology().hasNomad()) {
            List<NodeSpec> restarted = nodes.stream()
                    .filter(node -> running(node).stream().anyMatch(system -> system.agent() == Agent.NOMAD))
                    .toList();
            cluster.operations().requireRestartable(cluster.systems().nomad(), restarted);
        }
    }

    private void giveAll(List<NodeSpec> nodes, Authority authority, Optional<Duration> lifetime, Nomad how) {
        // A certificate that is meant to expire may do so before the cluster is ready.
        Runnable recover = lifetime.filter(time -> nodes.size() == 1).isPresent()
                ? () -> {}
                : cluster.operations().recovery();
        List<NodeSpec> inOrder =
                new ArrayList<>(cluster.systems().all().getLast().inRollingOrder(nodes));
        nodes.stream().filter(node -> !inOrder.contains(node)).forEach(inOrder::add);
        for (NodeSpec node : inOrder) {
            give(node, authority, lifetime.orElse(rest(authority)), how);
            if (node.is(Role.NOMAD_SERVER)) {
                recover.run();
            }
        }
        // Last, since a Nomad agent trusts a new authority for Vault only from its restart on.
        cluster.topology().vaultNode().filter(nodes::contains).ifPresent(node -> restartIfRunning(node, "vault"));
        recover.run();
    }

    /**
     * Replaces the authority without an outage: {@link #trust}, {@link #signBy}, {@link #trustOnly}. Needs no key of the old one.
     *
     * @param lifetime of the new authority and of all certificates
     */
    public void replaceAuthority(Duration lifetime) {
        Authority next = newAuthority(lifetime);
        List<NodeSpec> nodes = cluster.topology().nodes();
        List<String> subjects = new ArrayList<>(NodeNames.names(nodes));
        subjects.add("the authority");
        cluster.operations()
                .run(
                        UnfinishedOperation.of("rotate ca", subjects, List.of()),
                        () -> requirePossible(nodes, Nomad.RESTART),
                        () -> {
                            trust(next);
                            signBy(next);
                            trustOnly(next);
                        });
    }

    /** Creates an authority for the names and the subnet of this cluster. Nobody trusts it yet. */
    public Authority newAuthority(Duration lifetime) {
        // Only the provider knows the subnet of a cluster that this process has launched.
        Topology placed = cluster.provisioner()
                .find(cluster.name())
                .flatMap(ProvisionedCluster::topology)
                .orElseGet(cluster::topology);
        return new Authority(placed, now(), lifetime);
    }

    /** Lets all nodes and the operator trust one more authority, and checks that each agent accepts a client of it. */
    public void trust(Authority next) {
        requireNoneFrozen(cluster.topology().nodes());
        Access access = cluster.directory().read();
        String both = access.caCertificatePem() + next.certificatePem();
        cluster.credentials().recordAccess(new Access(both, access.operator()));
        MutualTls ofNext = MutualTls.client(next.issueToOperator(cluster.topology(), now(), rest(next)), both);
        giveAuthorities("add the new CA to ", both, "accepts the new CA", url -> answers(url, ofNext));
    }

    /** Gives all nodes and the operator certificates of an authority, and keeps its key for later ones. */
    public void signBy(Authority next) {
        cluster.directory().writeAuthority(next);
        renew(cluster.topology().nodes(), Optional.empty(), Nomad.RESTART);
        cluster.credentials()
                .recordAccess(new Access(
                        cluster.directory().read().caCertificatePem(),
                        next.issueToOperator(cluster.topology(), now(), rest(next))));
    }

    /** Lets all nodes and the operator trust no other authority. */
    public void trustOnly(Authority next) {
        Access access =
                new Access(next.certificatePem(), cluster.directory().read().operator());
        MutualTls only = MutualTls.client(access.operator(), access.caCertificatePem());
        giveAuthorities("remove the old CA from ", next.certificatePem(), "answers", url -> answers(url, only));
        cluster.credentials().recordAccess(access);
    }

    /** @throws EnvironmentUnusableException if its key was not kept */
    static Authority authority(Cluster cluster, ClusterDirectory directory) {
        return directory
                .readAuthority()
                .orElseThrow(() -> new EnvironmentUnusableException(
                        "Cluster " + cluster.name() + " has no key of its CA in " + directory.path() + ".",
                        "Give it a new CA with nonet rotate ca --name " + cluster.name() + ", or launch it again."));
    }

    private void giveAuthorities(String verb, String pem, String what, Predicate<URI> works) {
        Runnable recover = cluster.operations().recovery();
        for (NodeSpec node : cluster.topology().nodes()) {
            cluster.shell(node)
                    .asCommand(
                            verb + NodeFiles.CA_FILE,
                            () -> cluster.machines()
                                    .of(node)
                                    .write(List.of(new MachineFile(NodeFiles.CA_FILE, pem, NodeFiles.PUBLIC))));
            for (AgentSystem system : running(node)) {
                hangUp(node, system);
                procedure.require(
                        system.agent().title() + " on " + node.name() + " " + what, () -> works.test(system.url(node)));
            }
            restartIfRunning(node, "plain-api");
            if (node.is(Role.NOMAD_SERVER)) {
                // A server that reloads its certificates closes its connections to the others.
                recover.run();
            }
        }
        recover.run();
    }

    private static boolean answers(URI agent, MutualTls tls) {
        try {
            HttpApi.at(agent, tls).get("/v1/agent/members").send();
        } catch (ApiException e) {
            // A refusal comes over TLS, too.
        }
        return true;
    }

    private void give(NodeSpec node, Authority authority, Duration lifetime, Nomad how) {
        Machine machine = cluster.machines().of(node);
        Identity identity = authority.issue(cluster.topology(), node, machine.address(), now(), lifetime);
        cluster.shell(node)
                .asCommand(
                        "write " + NodeFiles.CERTIFICATE_FILE + " and " + NodeFiles.KEY_FILE,
                        () -> machine.write(List.of(
                                new MachineFile(
                                        NodeFiles.CERTIFICATE_FILE, identity.certificatePem(), NodeFiles.PUBLIC),
                                new MachineFile(NodeFiles.KEY_FILE, identity.privateKeyPem(), NodeFiles.SECRET))));
        // Nomad first: for its calls to Consul it trusts a new authority only from its restart on.
        List<AgentSystem> systems = new ArrayList<>(running(node));
        Collections.reverse(systems);
        for (AgentSystem system : systems) {
            if (system.agent() == Agent.NOMAD && how == Nomad.RESTART) {
                cluster.operations().requireRestartable(system, List.of(node));
                // Not AgentSystem.restart, which would wait in vain if the certificate has expired by then.
                cluster.shell(node)
                        .asCommand(
                                "sv restart /etc/service/nomad",
                                () -> machine.services().restart(Service.NOMAD));
            } else {
                hangUp(node, system);
            }
            Port port = system.agent() == Agent.CONSUL ? Port.CONSUL_HTTPS : Port.NOMAD_HTTPS;
            String show = "curl -sk -m 5 -o /dev/null -w '%%{certs}' --cert %s --key %s https://127.0.0.1:%d/"
                    .formatted(NodeFiles.CERTIFICATE_FILE, NodeFiles.KEY_FILE, port.number());
            procedure.require(
                    system.agent().title() + " on " + node.name() + " shows its new certificate",
                    () -> cluster.machines()
                            .of(node)
                            .attempt(show)
                            .stdout()
                            .contains(identity.certificatePem().strip()));
        }
        restartIfRunning(node, "plain-api");
    }

    /** One that is down reads its files when it starts, but one that resumes does not. */
    private void requireNoneFrozen(List<NodeSpec> nodes) {
        Parallel.forEach(
                nodes,
                node -> running(node).stream()
                        .filter(system -> cluster.machines().of(node).services().isPaused(system.service()))
                        .forEach(system -> {
                            throw new EnvironmentUnusableException(
                                    system.agent().title() + " on " + node.name()
                                            + " is frozen, and would keep its old certificates.",
                                    "Resume it first: nonet heal --name " + cluster.name() + ".");
                        }));
    }

    /** A signal works even if the agent's certificate has expired, unlike a call. */
    private void hangUp(NodeSpec node, AgentSystem system) {
        cluster.shell(node).run("sv hup /etc/service/" + system.agent().label());
    }

    private List<AgentSystem> running(NodeSpec node) {
        Machine machine = cluster.machines().of(node);
        return cluster.systems().all().stream()
                .filter(system -> node.runs(system.agent())
                        && machine.isUp()
                        && machine.services().isRunning(system.service()))
                .toList();
    }

    private void restartIfRunning(NodeSpec node, String service) {
        if (Components.services(cluster.topology(), node).contains(service)
                && cluster.machines().of(node).isUp()) {
            cluster.shell(node).run("sv -w 30 try-restart /etc/service/" + service);
        }
    }

    private Duration rest(Authority authority) {
        return Duration.between(now(), authority.expires());
    }

    private Instant now() {
        return cluster.timeline().instant();
    }
}
