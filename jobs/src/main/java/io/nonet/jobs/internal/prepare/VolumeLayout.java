package io.nonet.jobs.internal.prepare;

import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.Mounts;
import io.nonet.jobs.internal.placement.ClientProperties;
import io.nonet.jobs.internal.placement.VolumePlacement;
import io.nonet.scenarios.workload.JobNeeds;
import io.nonet.scenarios.workload.JobNeeds.Sharing;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.topology.HostVolume;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Works out which Nomad clients have the host volumes of a job and which should have them, and explains that to the user. */
final class VolumeLayout {
    private final Topology topology;
    private final AdaptedJob job;
    private final JobNeeds needs;
    /** The jobs that run together, including this one. */
    private final List<AdaptedJob> together;

    private final List<JobModel> models;
    private final Map<NodeSpec, Map<String, String>> offered;
    private final Map<String, NodeSpec> homes;

    /**
     * @param together the jobs that will run with it; it may be among them
     * @param offered the folders that each client has now, by the names of the volumes
     */
    VolumeLayout(
            Topology topology, AdaptedJob job, List<AdaptedJob> together, Map<NodeSpec, Map<String, String>> offered) {
        this.topology = topology;
        this.job = job;
        this.needs = job.file().needs();
        this.together = together.stream().anyMatch(one -> one.spec().equals(job.spec()))
                ? together
                : Stream.concat(Stream.of(job), together.stream()).toList();
        this.models = this.together.stream().map(AdaptedJob::model).toList();
        this.offered = offered;
        this.homes = VolumePlacement.choose(
                topology,
                models,
                name -> isOpen(name) && foldersOf(name).size() <= 1,
                (client, name) -> foldersOf(name).isEmpty() || foldersOf(name).containsKey(client));
    }

    /** Returns a copy with what the clients have later. */
    VolumeLayout offering(Map<NodeSpec, Map<String, String>> now) {
        return new VolumeLayout(topology, job, together, now);
    }

    /** What the user will be told about the volumes that are on one client by default, on a new cluster of a topology. */
    static Substitutes expected(Topology topology, AdaptedJob job) {
        Map<NodeSpec, Map<String, String>> offered = new LinkedHashMap<>();
        for (NodeSpec client : topology.nomadClients()) {
            Map<String, String> own = offered.computeIfAbsent(client, any -> new HashMap<>());
            client.client().hostVolumes().forEach(volume -> own.put(volume.name(), volume.path()));
        }
        new VolumeLayout(topology, job, List.of(), offered)
                .homes.forEach((name, client) ->
                        offered.computeIfAbsent(client, any -> new HashMap<>()).put(name, Mounts.folder(name, false)));
        VolumeLayout layout = new VolumeLayout(topology, job, List.of(), offered);
        return layout.substitutes(
                namesOf(job).stream().filter(layout::isOnOneByDefault).toList());
    }

    /** The host volumes that a job mounts, and those that the user gave for it. */
    static Set<String> namesOf(AdaptedJob job) {
        Set<String> names = new TreeSet<>(job.file().needs().hostVolumes().keySet());
        job.model().groups().forEach(group -> names.addAll(group.hostVolumes()));
        names.removeIf(name -> name.isEmpty() || name.startsWith("/"));
        return names;
    }

    static boolean isNonets(String path) {
        return path.startsWith(Mounts.OWN_VOLUMES + "/") || path.startsWith(HostVolume.SHARED + "/");
    }

    Map<NodeSpec, String> foldersOf(String name) {
        Map<NodeSpec, String> folders = new LinkedHashMap<>();
        offered.forEach((client, volumes) ->
                Optional.ofNullable(volumes.get(name)).ifPresent(path -> folders.put(client, path)));
        return folders;
    }

    /** Whether the clients have a volume, and in the way that the user has asked for. */
    boolean isAsAsked(String name) {
        Map<NodeSpec, String> folders = foldersOf(name);
        boolean isShared = folders.values().stream().allMatch(path -> path.startsWith(HostVolume.SHARED));
        return !folders.isEmpty()
                && (!needs.sharing().containsKey(name)
                        || switch (needs.sharingOf(name)) {
                            case EACH -> !isShared && !pins(name);
                            case ONE -> folders.size() == 1;
                            case SHARED -> isShared;
                        });
    }

    /**
     * Whether the clients have a volume as the user has asked, unless Nonet has put it on one client for an earlier job, and that does not
     * suit the present ones.
     */
    boolean isAsNeeded(String name) {
        return isAsAsked(name) && (homes.containsKey(name) || !mayWiden(name));
    }

    /** Whether it is only by Nonet's choice on the running cluster that other clients lack a volume. */
    boolean mayWiden(String name) {
        return isOpen(name) && pins(name);
    }

    /** The clients that should get a volume which is not as needed. */
    List<NodeSpec> clientsFor(String name) {
        if (needs.sharingOf(name) != Sharing.ONE) {
            return homes.containsKey(name) ? List.of(homes.get(name)) : topology.nomadClients();
        }
        List<NodeSpec> fitting = new ArrayList<>(topology.nomadClients());
        mounting(name).forEach(group -> fitting.retainAll(ClientProperties.allowing(topology, group)));
        return List.of((fitting.isEmpty() ? topology.nomadClients() : fitting).get(0));
    }

    /** What is made up about these volumes, once the clients have them. */
    Substitutes substitutes(Collection<String> names) {
        List<String> madeUp = new ArrayList<>();
        List<String> notChecked = new ArrayList<>();
        for (String name : names) {
            boolean isGiven = needs.hostVolumes().containsKey(name);
            if (isOnOneByDefault(name)) {
                boolean isEmpty =
                        needs.hostVolumes().getOrDefault(name, JobNeeds.EMPTY).equals(JobNeeds.EMPTY);
                madeUp.add("the host volume " + name + ", which starts "
                        + (isEmpty ? "empty" : "as a copy of your folder") + " on one client");
                if (pins(name)) {
                    notChecked.add("what happens if several clients have a host volume " + name
                            + ": Nomad may then start the group on one whose volume is empty or out of date (--volume-on "
                            + name + "=each)");
                }
            } else if (!isGiven && foldersOf(name).values().stream().allMatch(VolumeLayout::isNonets)) {
                madeUp.add("the host volume " + name + ", which starts empty "
                        + switch (needs.sharingOf(name)) {
                            case EACH -> "on each client";
                            case ONE -> "on one client";
                            case SHARED -> "and is shared";
                        });
            }
        }
        return new Substitutes(false, madeUp, notChecked);
    }

    /** Whether neither the user nor the topology says which clients have a volume. */
    private boolean isOpen(String name) {
        return together.stream().noneMatch(one -> one.file().needs().sharing().containsKey(name))
                && topology.nomadClients().stream()
                        .flatMap(client -> client.client().hostVolumes().stream())
                        .noneMatch(volume -> volume.name().equals(name))
                && foldersOf(name).values().stream().allMatch(Mounts.folder(name, false)::equals);
    }

    private boolean isOnOneByDefault(String name) {
        return !needs.sharing().containsKey(name)
                && isMadeOnOne(name)
                && job.model().groups().stream()
                        .anyMatch(group -> group.hostVolumes().contains(name));
    }

    private boolean isMadeOnOne(String name) {
        return List.copyOf(foldersOf(name).values()).equals(List.of(Mounts.folder(name, false)));
    }

    /** Whether a volume of Nonet's is on one client, and keeps a group there that could run on others. */
    private boolean pins(String name) {
        return isMadeOnOne(name)
                && mounting(name)
                        .flatMap(group -> ClientProperties.allowing(topology, group).stream())
                        .anyMatch(client -> !foldersOf(name).containsKey(client));
    }

    private Stream<GroupBlock> mounting(String name) {
        return models.stream()
                .flatMap(model -> model.groups().stream())
                .filter(group -> group.hostVolumes().contains(name));
    }
}
