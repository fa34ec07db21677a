package io.nonet.scenarios.trial;

import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import io.nonet.topology.profiles.internal.AgentProfiles;
import io.nonet.topology.profiles.internal.FolderReader;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A change of a cluster's agents, for {@link Trial#rehearse}: other files, other versions, or both. Immutable.
 *
 * <p>Example: {@code Change.ofFiles(Path.of("production"), Path.of("production-next")).andVersion(Agent.NOMAD, "1.6.3")}.
 */
public final class Change {
    private final List<Topology> files;
    private final Map<Agent, String> versions;
    private final Optional<Path> snapshot;

    private Change(List<Topology> files, Map<Agent, String> versions, Optional<Path> snapshot) {
        this.files = files;
        this.versions = versions;
        this.snapshot = snapshot;
    }

    /**
     * Returns the change from one folder of agents' files to another. The cluster must be {@code like} the first.
     *
     * @throws io.nonet.topology.TopologyException if Nonet cannot make a cluster of one
     */
    public static Change ofFiles(Path today, Path next) {
        return new Change(
                List.of(
                        FolderReader.installed().read(today, today.toString(), List.of()),
                        FolderReader.installed().read(next, next.toString(), List.of())),
                Map.of(),
                Optional.empty());
    }

    /** An upgrade of all agents of Consul or of Nomad. */
    public static Change ofVersion(Agent agent, String version) {
        return new Change(List.of(), Map.of(), Optional.empty()).andVersion(agent, version);
    }

    public Change andVersion(Agent agent, String version) {
        Map<Agent, String> all = new EnumMap<>(Agent.class);
        all.putAll(versions);
        all.put(agent, version);
        return new Change(files, all, snapshot);
    }

    /**
     * Returns a copy that starts from the state in a folder of snapshots, whose jobs stay stopped. Give the cluster {@code offline}, since
     * that state may name real addresses.
     */
    public Change withSnapshot(Path folder) {
        return new Change(files, versions, Optional.of(folder));
    }

    public Optional<Path> snapshot() {
        return snapshot;
    }

    /**
     * The topology of a running cluster before this change.
     *
     * @throws IllegalArgumentException if the cluster is not like the old files
     */
    public Topology before(Topology running) {
        Topology from = files.isEmpty() ? running : withVersionsOf(running, files.get(0));
        if (!AgentProfiles.of(from)
                .map(like -> like.profiles())
                .equals(AgentProfiles.of(running).map(like -> like.profiles()))) {
            throw new IllegalArgumentException("Expected a cluster like "
                    + AgentProfiles.of(from).orElseThrow().folder() + ", found another");
        }
        return from;
    }

    /** The topology of a running cluster after this change. */
    public Topology after(Topology running) {
        Topology to = files.isEmpty() ? running : withVersionsOf(running, files.get(1));
        for (Map.Entry<Agent, String> version : versions.entrySet()) {
            to = to.withVersion(version.getKey(), version.getValue());
        }
        return to;
    }

    private static Topology withVersionsOf(Topology running, Topology derived) {
        return derived.toBuilder()
                .versions(running.versions())
                .acl(running.acl())
                .connect(running.connect())
                .build();
    }
}
