package io.nonet.bench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.nonet.chaos.Chaos;
import io.nonet.chaos.Fault;
import io.nonet.chaos.Injection;
import io.nonet.chaos.NetworkFault;
import io.nonet.chaos.ServiceFault;
import io.nonet.chaos.link.Partition;
import io.nonet.client.nomad.Jobs;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Waiting;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.docker.internal.DockerProvisioner;
import io.nonet.observe.Timeline;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Port;
import io.nonet.topology.config.internal.MachineFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Measures how long partitions of nine nodes, and of a service, take: to cut the links, to prove that, to heal them and to prove that. For comparison it cuts
 * one node off by plain nftables rules. Also measures the overhead of a link without faults. Prints JSON on stdout and progress on stderr.
 *
 * <p>Argument: the number of runs.
 */
record FaultBench(RunningCluster cluster, Figures figures) {
    private static final Duration COMMAND_LIMIT = Duration.ofSeconds(60);
    /** The prefix that runs a command as Toxiproxy's user, whose connections do not go through the link. */
    private static final String BYPASS = "chpst -u toxiproxy ";

    private static final String FOLDER = "/usr/local/lib/nonet/bench/";
    private static final int ROUNDS = 1000;
    private static final int MEGABYTES = 200;

    public static void main(String[] arguments) throws Exception {
        Path folder = Files.createTempDirectory("nonet-bench");
        try (RunningCluster cluster = BenchCluster.launch(DockerProvisioner.connect(), folder, "nonet-bench-faults")) {
            FaultBench bench = new FaultBench(cluster, new Figures());
            int runs = Integer.parseInt(arguments[0]);
            bench.startService();
            for (int run = 1; run <= runs; run++) {
                bench.run();
                System.err.println("run " + run + " of " + runs + ": " + bench.figures.last());
            }
            bench.openConnection(runs);
            System.out.println(bench.figures.json().toPrettyString());
        }
    }

    private void run() {
        List<String> all =
                cluster.topology().nodes().stream().map(NodeSpec::name).toList();
        partition("isolate one", Partition.isolate(cluster.topology(), all.get(0)));
        measure("isolate a service", ServiceFault.isolate("db").sparingChecks());
        partition("halves", Partition.halves(all));
        partition("all links", Partition.split(all.stream().map(List::of).toList()));
        plainRules(cluster.topology().nodes().get(0));
        // Not await: after a short cut, gossip may show a server as leaving for good. Gossip says why.
        cluster.readiness().check().recover(Duration.ofMinutes(2));
    }

    private void startService() {
        Jobs jobs = cluster.nomad().jobs();
        jobs.run(jobs.parse("""
        job "db" {
          type = "system"
          group "db" {
            network {
              port "db" {}
            }
            service {
              name = "db"
              port = "db"
              check {
                type     = "tcp"
                interval = "2s"
                timeout  = "1s"
              }
            }
            task "db" {
              driver = "raw_exec"
              config {
                command = "perl"
                args    = ["-MIO::Socket::INET", "-e", "$s = IO::Socket::INET->new(Listen => 99, LocalPort => shift); 1 while $s->accept", "${NOMAD_PORT_db}"]
              }
            }
          }
        }""", true));
        Waiting.await("the service is healthy")
                .atMost(COMMAND_LIMIT)
                .until(
                        () -> cluster.consul().health().passing("db").size(),
                        count -> count == cluster.topology().nomadClients().size());
    }

    private void partition(String name, Partition partition) {
        measure(name, NetworkFault.drop(partition));
    }

    private void measure(String name, Fault fault) {
        Timeline timeline = cluster.timeline();
        long called = timeline.nanos();
        try (Injection injection = Chaos.on(cluster).inject(fault)) {
            long cut = timeline.nanos();
            injection.awaitEffect();
            long proved = timeline.nanos();
            injection.heal();
            long healed = timeline.nanos();
            injection.awaitHealed();
            millis(name + ": cut", cut - injection.orderedAt());
            millis(name + ": proof", proved - cut);
            millis(name + ": heal", healed - proved);
            long over = timeline.nanos();
            millis(name + ": proof of heal", over - healed);
            // Includes the check before the fault that the links work.
            millis(name + ": call to last link proven cut", proved - called);
            millis(name + ": call to last link proven healed", over - proved);
        }
    }

    /** Cuts one node off as a simple firewall script would do it. */
    private void plainRules(NodeSpec node) {
        String drop = "table inet nonet_bench {\n chain in {\n type filter hook input priority -200\n ip saddr "
                + cluster.machines().of(node).address() + "/24 drop\n }\n}\n";
        Timeline timeline = cluster.timeline();
        long start = timeline.nanos();
        nft(node, drop);
        millis("isolate one by plain rules: cut", timeline.nanos() - start);
        nft(node, "delete table inet nonet_bench\n");
    }

    private void nft(NodeSpec node, String script) {
        cluster.machines().of(node).run(COMMAND_LIMIT, "cannot load plain rules", List.of("nft", script));
    }

    private void millis(String name, long nanos) {
        figures.add(name + ", ms", nanos / 1_000_000);
    }

    /**
     * Measures an open connection between two Nomad clients, alternately through the link and around it. The second client's Nomad agent
     * is stopped, and a test program listens on its port. Nothing restores that, so this measurement comes last.
     */
    private void openConnection(int runs) {
        List<NodeSpec> clients = cluster.topology().nomadClients();
        Machine from = cluster.machines().of(clients.get(0));
        Machine to = cluster.machines().of(clients.get(1));
        from.write(List.of(program("talk")));
        to.write(List.of(program("echo")));
        to.services().stop(Service.NOMAD);
        run(to, "setsid " + FOLDER + "echo " + Port.NOMAD_HTTPS.number() + " </dev/null >/dev/null 2>&1 &");
        Waiting.await("the echo listens")
                .atMost(COMMAND_LIMIT)
                .ignoreExceptions()
                .until(() -> !talk(from, to, BYPASS).isEmpty());
        for (int run = 0; run < runs; run++) {
            openConnection("through an idle link", talk(from, to, ""));
            openConnection("past the link", talk(from, to, BYPASS));
        }
    }

    private void openConnection(String where, String measured) {
        String[] values = measured.split(" ", 2);
        figures.add("live round trip " + where + ", µs", Long.parseLong(values[0]));
        figures.add("throughput " + where + ", MB/s", Long.parseLong(values[1]));
    }

    /** The median round trip in microseconds and the throughput in megabytes a second, with a space between them. */
    private static String talk(Machine from, Machine to, String prefix) {
        String script = "%s%stalk %s %d %d %d"
                .formatted(prefix, FOLDER, to.address(), Port.NOMAD_HTTPS.number(), ROUNDS, MEGABYTES);
        return run(from, script).strip();
    }

    private static String run(Machine machine, String script) {
        return machine.run(COMMAND_LIMIT, "'" + script + "' fails", List.of("sh", "-c", script));
    }

    private static MachineFile program(String name) {
        try (InputStream in = FaultBench.class.getResourceAsStream(name)) {
            return new MachineFile(FOLDER + name, new String(requireNonNull(in).readAllBytes(), UTF_8), 0755);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
