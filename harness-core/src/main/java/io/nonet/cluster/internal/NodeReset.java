package io.nonet.cluster.internal;

import io.nonet.cluster.Cluster;
import io.nonet.topology.HostVolume;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Takes the machines of a test's cluster back to their launch. It deletes what tasks and commands have put into the folders where people
 * leave files, ends what a test's shell has left running, and takes back the settings that Nonet has given the clients for jobs.
 */
public final class NodeReset {
    /** A file on each client with the paths that did not exist before a job needed them. Each ends with a zero byte. */
    public static final String PATHS_OF_JOBS = "/var/lib/nonet-job-paths";

    /** The variable that marks the processes of a test's shell. */
    public static final String OF_A_SHELL = "NONET_SHELL";

    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** Prints the checksum and the name of each file that configures a service. The API would have to ask for the gossip keys by gossip. */
    private static final String SETTINGS = """
        cksum /etc/consul.d/* /etc/nomad.d/* /etc/nonet/machine.env /etc/nonet/tls/* /etc/nonet/dockerd-proxy /etc/docker/daemon.json \\
            /etc/hosts /root/.docker/* /var/lib/consul/serf/local.keyring /var/lib/nomad/server/serf.keyring 2>/dev/null
        """;

    /** Nomad's plugins, the node's Docker engine and a droplet's systemd and connections make their own entries whenever they need them. */
    private static final String ENTRIES = """
        entries() {
            find / /tmp /var/tmp /dev/shm /home /root /srv /opt /mnt SHARED -mindepth 1 -maxdepth 1 \\
                ! -type s ! -path '/tmp/plugin*' ! -path '/tmp/nonet-ssh-*' ! -path '*/systemd-private-*' \\
                ! -path /opt/containerd ! -path /root/.docker "$@" 2>/dev/null
        }
        """.replace("SHARED", HostVolume.SHARED);

    /** Takes the entries of the launch. A client is killed, since one that is asked to stop may drain itself first. */
    private static final String RESET = """
        grep -lsz '^MARK=' /proc/[0-9]*/environ | cut -d / -f 3 | xargs -r kill -KILL 2>/dev/null
        entries -print0 | grep -zvxF "$(printf '%s\\n' "$@")" | xargs -0 rm -rf -- /var/lib/nonet-volumes || exit 1
        [ ! -e PATHS ] || { xargs -0 rm -rf -- <PATHS && rm PATHS; } || exit 1
        if [ -e /etc/nomad.d/own-job.hcl ]; then rm /etc/nomad.d/own-*.hcl && sv kill /etc/service/nomad || exit 1; fi
        """.replace("MARK", OF_A_SHELL).replace("PATHS", PATHS_OF_JOBS);

    /** What the scripts have printed on each node. Entries begin with a slash, and settings with their checksum. */
    private final Map<NodeSpec, List<String>> atLaunch;

    private NodeReset(Map<NodeSpec, List<String>> atLaunch) {
        this.atLaunch = atLaunch;
    }

    /** Takes note of the machines of a cluster that no test has used yet. */
    public static NodeReset ofNew(Cluster cluster, Machines machines) {
        return new NodeReset(
                Parallel.byItem(cluster.topology().nodes(), node -> run(machines.of(node), "entries\n", List.of())));
    }

    /**
     * Call it once no task runs any more. A client that had settings for jobs is starting again when this returns.
     *
     * @return the settings that differ from those of the launch, which only a new cluster undoes
     * @throws io.nonet.cluster.MachineException if that fails
     */
    public List<String> run(Machines machines) {
        return Parallel.map(
                        List.copyOf(atLaunch.keySet()),
                        node -> reset(machines.of(node.name()), atLaunch.getOrDefault(node, List.of())))
                .stream()
                .flatMap(List::stream)
                .toList();
    }

    private static List<String> reset(Machine machine, List<String> launch) {
        List<String> entries =
                launch.stream().filter(line -> line.startsWith("/")).toList();
        List<String> before =
                launch.stream().filter(line -> !line.startsWith("/")).toList();
        List<String> now = run(machine, RESET, entries);
        return Stream.concat(before.stream(), now.stream())
                .filter(line -> !before.contains(line) || !now.contains(line))
                .map(line -> "the file " + line.split(" ", 3)[2] + " on "
                        + machine.node().name())
                .distinct()
                .toList();
    }

    private static List<String> run(Machine machine, String script, List<String> arguments) {
        List<String> command = Stream.concat(
                        Stream.of("sh", "-c", ENTRIES + script + SETTINGS + "true", "sh"), arguments.stream())
                .toList();
        return machine.run(LIMIT, "cannot reset its files", command).lines().toList();
    }
}
