package io.nonet.jobs.internal.placement;

import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses the client that gets a host volume with the data of a single allocation.
 *
 * <p>Nomad places instances one by one, and moves none aside for a later one. So a volume gets a home only where nothing else can take its
 * instance's place. For one use.
 */
public final class VolumePlacement {
    /**
     * The versions that ask each client for its volumes. Older ones ask one, and take its answer for all that are otherwise alike
     * (hashicorp/nomad#18679).
     */
    private static final List<String> FIND_VOLUMES = List.of("~> 1.4.14", "~> 1.5.10", ">= 1.6.3");

    private final Topology topology;
    private final List<Instances> all = new ArrayList<>();
    private final Map<Instances, NodeSpec> homes = new HashMap<>();

    /** Instances of a group that mount the same volumes, and the clients that can run them. */
    private record Instances(GroupClaim claim, int count, Set<String> volumes, List<NodeSpec> clients) {}

    private VolumePlacement(Topology topology, List<JobModel> jobs, BiPredicate<NodeSpec, String> mayHave) {
        this.topology = topology;
        for (JobModel job : jobs) {
            for (GroupBlock group : job.groups()) {
                GroupClaim claim = new GroupClaim(job, group);
                List<NodeSpec> allowed = ClientProperties.allowing(topology, group).stream()
                        .filter(client -> client.client().hostNetworks().containsAll(claim.hostNetworks()))
                        .filter(client -> hasDrivers(client, group))
                        .toList();
                List<Set<String>> mounts = mounts(group);
                for (Set<String> volumes : mounts) {
                    List<NodeSpec> clients = allowed.stream()
                            .filter(client -> volumes.stream().allMatch(name -> mayHave.test(client, name)))
                            .toList();
                    all.add(new Instances(claim, mounts.size() == 1 ? group.count() : 1, volumes, clients));
                }
            }
        }
    }

    /**
     * The clients by the names of the volumes. A volume that is left out should be on each client.
     *
     * @param jobs all that run together
     * @param isOpen whether Nonet makes a volume, and the user has not said where
     * @param mayHave whether a client has a volume, or can get it
     */
    public static Map<String, NodeSpec> choose(
            Topology topology, List<JobModel> jobs, Predicate<String> isOpen, BiPredicate<NodeSpec, String> mayHave) {
        Set<String> names = ofSingleInstances(jobs).stream().filter(isOpen).collect(Collectors.toSet());
        boolean findsVolumes = topology.nomadServers().stream()
                .map(server -> topology.versions(server).nomad())
                .allMatch(version -> FIND_VOLUMES.stream().anyMatch(range -> VersionConstraint.holds(version, range)));
        return names.isEmpty() || !findsVolumes ? Map.of() : new VolumePlacement(topology, jobs, mayHave).choose(names);
    }

    /** The host volumes that only single instances of services mount, and at least one of them writable. */
    private static Set<String> ofSingleInstances(List<JobModel> jobs) {
        Set<String> written = new LinkedHashSet<>();
        Set<String> ofMany = new LinkedHashSet<>();
        for (JobModel job : jobs) {
            for (GroupBlock group : job.groups()) {
                for (GroupBlock.Volume volume : group.count() == 0 ? List.<GroupBlock.Volume>of() : group.volumes()) {
                    if (job.isBatch() || job.isEverywhere() || (group.count() > 1 && !volume.isPerAllocation())) {
                        ofMany.addAll(group.namesOf(volume));
                    } else if (!volume.isReadOnly() && !volume.isCsi()) {
                        written.addAll(group.namesOf(volume));
                    }
                }
            }
        }
        written.removeAll(ofMany);
        return written;
    }

    /** The volumes of each instance; only once if all have the same. */
    private static List<Set<String>> mounts(GroupBlock group) {
        List<List<String>> names = group.volumes().stream().map(group::namesOf).toList();
        int different = names.stream().mapToInt(List::size).max().orElse(1);
        return IntStream.range(0, Math.min(different, group.count()))
                .mapToObj(number -> names.stream()
                        .map(own -> own.get(Math.min(number, own.size() - 1)))
                        .collect(Collectors.toSet()))
                .toList();
    }

    private boolean hasDrivers(NodeSpec client, GroupBlock group) {
        return topology.nomadClients().stream()
                .flatMap(any -> topology.drivers(any).stream())
                .filter(driver -> group.uses(driver.label()))
                .allMatch(topology.drivers(client)::contains);
    }

    private Map<String, NodeSpec> choose(Set<String> names) {
        List<List<Instances>> bundles = bundles(names);
        // Those without a home may run anywhere, which the others must allow for.
        for (var homeless = settle(bundles); homeless.isPresent(); homeless = settle(bundles)) {
            bundles.remove(homeless.get());
        }
        Map<String, NodeSpec> chosen = new TreeMap<>();
        homes.forEach((instance, client) ->
                instance.volumes.stream().filter(names::contains).forEach(name -> chosen.put(name, client)));
        return chosen;
    }

    /** The instances that these volumes tie to each other; first those with the fewest clients to choose from. */
    private List<List<Instances>> bundles(Set<String> names) {
        List<List<Instances>> bundles = new ArrayList<>();
        for (Instances instance : all) {
            Set<String> own = instance.volumes.stream().filter(names::contains).collect(Collectors.toSet());
            if (!own.isEmpty()) {
                List<List<Instances>> tied = bundles.stream()
                        .filter(bundle -> bundle.stream().anyMatch(one -> !Collections.disjoint(one.volumes, own)))
                        .toList();
                bundles.removeAll(tied);
                bundles.add(Stream.concat(tied.stream().flatMap(List::stream), Stream.of(instance))
                        .toList());
            }
        }
        bundles.sort(Comparator.comparingLong(bundle -> clientsOf(bundle).count()));
        return bundles;
    }

    private Stream<NodeSpec> clientsOf(List<Instances> bundle) {
        return topology.nomadClients().stream()
                .filter(client -> bundle.stream().allMatch(one -> one.clients.contains(client)));
    }

    /** Gives each bundle a home, the emptiest that will do. Returns the first that gets none. */
    private Optional<List<Instances>> settle(List<List<Instances>> bundles) {
        homes.clear();
        List<Instances> free = new ArrayList<>(all);
        bundles.forEach(free::removeAll);
        for (List<Instances> bundle : bundles) {
            Optional<NodeSpec> home = clientsOf(bundle)
                    .sorted(Comparator.comparingLong((NodeSpec client) -> Collections.frequency(homes.values(), client)
                                    + free.stream()
                                            .filter(one -> one.clients.equals(List.of(client)))
                                            .count())
                            // Faults spare the node of Vault where they can.
                            .thenComparing(client -> topology.vaultNode().equals(Optional.of(client))))
                    .filter(client -> hasRoom(client, bundle, free))
                    .findFirst();
            if (home.isEmpty()) {
                return Optional.of(bundle);
            }
            bundle.forEach(instance -> homes.put(instance, home.get()));
        }
        return Optional.empty();
    }

    /** Whether a client can run a bundle, even if all that may run there have come first. */
    private boolean hasRoom(NodeSpec client, List<Instances> bundle, List<Instances> free) {
        List<Instances> there = Stream.of(
                        bundle.stream(),
                        all.stream().filter(one -> client.equals(homes.get(one))),
                        free.stream().filter(one -> one.clients.contains(client)))
                .flatMap(some -> some)
                .toList();
        return bundle.stream()
                        .allMatch(one -> others(one, there).noneMatch(one.claim::excludes)
                                && others(one, all)
                                        .noneMatch(other -> one.claim.isApart(other, Constraint.DISTINCT_PROPERTY)))
                && suffices(client.client().cpu(), there, GroupClaim::megahertz)
                && suffices(client.client().memory(), there, GroupClaim::megabytes);
    }

    private static Stream<GroupClaim> others(Instances one, List<Instances> among) {
        return among.stream().filter(other -> !other.equals(one)).map(Instances::claim);
    }

    /** @param limit empty if the client has all that its computer has */
    private static boolean suffices(OptionalInt limit, List<Instances> there, ToLongFunction<GroupClaim> resource) {
        long needed = there.stream()
                .mapToLong(
                        some -> (some.claim.excludes(some.claim) ? 1 : some.count) * resource.applyAsLong(some.claim))
                .sum();
        return limit.isEmpty() || needed <= limit.getAsInt();
    }
}
