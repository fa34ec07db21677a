package io.nonet.trial.internal.round;

import io.nonet.jobs.internal.model.ServiceBlock;
import java.util.List;

/** Tells which groups are members of one thing, such as the servers of one etcd. */
public record Members(List<Group> all) {
    public Members {
        all = List.copyOf(all);
    }

    /** The other groups that share a service with this one. */
    public List<Group> beside(Group group) {
        return all.stream()
                .filter(other -> !other.equals(group)
                        && other.services().stream().anyMatch(service -> group.provides(service.name())))
                .toList();
    }

    /**
     * Whether a service is only the address of one member. Its callers use the service that all members share, so it may be away while
     * another answers.
     */
    public boolean isAddress(ServiceBlock service) {
        List<Group> providers =
                all.stream().filter(group -> group.provides(service.name())).toList();
        if (providers.size() != 1) {
            return false;
        }
        Group group = providers.get(0);
        if (service.hasVariableInName()) {
            return service.namesEachInstance() && group.services().stream().anyMatch(ServiceProbe::canAsk);
        }
        List<Group> others = beside(group);
        List<Group> callers = all.stream()
                .filter(other -> !other.equals(group))
                .filter(other -> other.block().lookups().stream().anyMatch(lookup -> lookup.finds(service)))
                .toList();
        return !others.isEmpty() && callers.equals(others) && others.stream().allMatch(group::looksUp);
    }

    /** Whether its instances know others of their kind, from which one that starts empty may get its data. */
    public boolean hasPeers(Group group) {
        return (group.count() > 1 && group.looksUp(group))
                || beside(group).stream().anyMatch(group::looksUp);
    }
}
