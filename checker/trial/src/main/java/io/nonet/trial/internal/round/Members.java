package io.nonet.trial.internal.round;

import io.nonet.jobs.internal.model.ServiceBlock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Tells which task groups form one replicated system together, such as the servers of one etcd. */
public final class Members {
    private final List<Group> all;
    /** The positions of the groups that have each service. */
    private final Map<String, List<Integer>> providers = new HashMap<>();

    public Members(List<Group> all) {
        this.all = List.copyOf(all);
        for (int i = 0; i < all.size(); i++) {
            for (ServiceBlock service : all.get(i).services()) {
                providers
                        .computeIfAbsent(service.name(), any -> new ArrayList<>())
                        .add(i);
            }
        }
    }

    public List<Group> all() {
        return all;
    }

    /** The other groups that share a service with this one. */
    public List<Group> beside(Group group) {
        return providersOf(group.services())
                .filter(other -> !other.equals(group))
                .toList();
    }

    /** The number of instances that have a service of this group. */
    public int instancesLike(Group group) {
        return providersOf(group.services()).mapToInt(Group::count).sum();
    }

    private Stream<Group> providersOf(List<ServiceBlock> services) {
        return services.stream()
                .flatMap(service -> providers.getOrDefault(service.name(), List.of()).stream())
                .distinct()
                .sorted()
                .map(all::get);
    }

    /**
     * Whether a service is only the address of one member. Its callers use the service that all members share, so it may be away while
     * another answers.
     */
    public boolean isAddress(ServiceBlock service) {
        List<Group> owners = providersOf(List.of(service)).toList();
        if (owners.size() != 1) {
            return false;
        }
        Group group = owners.get(0);
        if (service.hasVariableInName()) {
            return service.namesEachInstance() && group.services().stream().anyMatch(Members::canAsk);
        }
        List<Group> others = beside(group);
        List<Group> callers = all.stream()
                .filter(other -> !other.equals(group))
                .filter(other -> other.block().lookups().stream().anyMatch(lookup -> service.isFoundBy(lookup)))
                .toList();
        return !others.isEmpty() && callers.equals(others) && others.stream().allMatch(group::looksUp);
    }

    /** Whether its instances know others of their kind, from which one that starts empty may get its data. */
    public boolean hasPeers(Group group) {
        return (group.count() > 1 && group.looksUp(group))
                || beside(group).stream().anyMatch(group::looksUp);
    }

    /** Whether a service has a fixed name and a port. */
    public static boolean canAsk(ServiceBlock service) {
        boolean hasPort = !service.port().isEmpty()
                || service.proxy()
                        .map(proxy -> !proxy.forwardsTo().isEmpty())
                        .orElseGet(() -> service.checks().stream()
                                .anyMatch(check -> !check.type().equals("script")
                                        && !check.port().contains("${")));
        return hasPort && !service.hasVariableInName();
    }
}
