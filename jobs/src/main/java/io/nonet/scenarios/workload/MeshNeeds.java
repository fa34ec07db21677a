package io.nonet.scenarios.workload;

import io.nonet.cluster.internal.RunningCluster;
import static java.util.Objects.requireNonNull;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.ExecResult;
import io.nonet.cluster.internal.Machine;
import io.nonet.scenarios.workload.internal.ValuesFile;
import io.nonet.topology.config.internal.MachineFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a job needs in Consul's service mesh.
 *
 * @param entries the texts of configuration entries in HCL or JSON, by the names of their files
 * @param intentions they come after the entries
 */
public record MeshNeeds(Map<String, String> entries, List<Intention> intentions) {
    public static final MeshNeeds NONE = new MeshNeeds(Map.of(), List.of());

    private static final Pattern INTENTION = Pattern.compile("(\\*|[\\w.-]+):(\\*|[\\w.-]+)(?:=(allow|deny))?");

    /** Whether one service may call another; {@code *} stands for all. */
    public record Intention(String source, String destination, boolean allows) {}

    public MeshNeeds {
        entries = Map.copyOf(entries);
        intentions = List.copyOf(intentions);
    }

    /**
     * Adds an intention: {@code web:api} allows calls, and {@code web:api=deny} denies them.
     *
     * @throws JobFileException if it has another form
     */
    public MeshNeeds withIntention(String intention) {
        Matcher parts = INTENTION.matcher(intention);
        if (!parts.matches()) {
            throw new JobFileException(
                    "--intention: expected SOURCE:DESTINATION or SOURCE:DESTINATION=deny, such as web:api, found '"
                            + intention + "'");
        }
        Intention added = new Intention(parts.group(1), parts.group(2), !"deny".equals(parts.group(3)));
        return new MeshNeeds(
                entries, Stream.concat(intentions.stream(), Stream.of(added)).toList());
    }

    /**
     * Adds a configuration entry, as for {@code consul config write}.
     *
     * @throws JobFileException if the file cannot be read
     */
    public MeshNeeds withEntry(Path file) {
        String text = ValuesFile.requireNoMark(file.toString(), ValuesFile.asSaved(file), "Consul");
        return new MeshNeeds(JobNeeds.merged(entries, Map.of(file.toString(), text)), intentions);
    }

    void setUp(Cluster cluster) {
        // Consul refuses an entry that comes before one that it depends on.
        List<String> left = entries.keySet().stream().sorted().toList();
        while (!left.isEmpty()) {
            Map<String, String> refused = new TreeMap<>();
            left.forEach(file -> write(cluster, file).ifPresent(why -> refused.put(file, file + ": " + why)));
            if (refused.size() == left.size()) {
                throw new JobFileException(
                        "Consul refuses a configuration entry. " + String.join("\n", refused.values()));
            }
            left = List.copyOf(refused.keySet());
        }
        intentions.forEach(
                one -> cluster.consul().connect().putIntention(one.source(), one.destination(), one.allows()));
    }

    private Optional<String> write(Cluster cluster, String file) {
        Machine server = RunningCluster.of(cluster).machines().of(cluster.topology().consulServers().get(0));
        String path = "/run/nonet-entry";
        server.write(List.of(new MachineFile(path, requireNonNull(entries.get(file)), 0600)));
        ExecResult result =
                server.exec(Polling.SOON, List.of("sh", "-c", "trap 'rm $0' EXIT; consul config write $0", path));
        return result.succeeded()
                ? Optional.empty()
                : Optional.of(result.stderr().strip());
    }

    /** Leaves out the entries' texts, whose headers may be secret. */
    @Override
    public String toString() {
        return "MeshNeeds[entries=" + entries.keySet() + ", intentions=" + intentions + "]";
    }
}
