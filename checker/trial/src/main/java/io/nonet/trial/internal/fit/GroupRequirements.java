package io.nonet.trial.internal.fit;

import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.PlacementRules;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.placement.ClientProperties;
import io.nonet.jobs.internal.placement.Constraint;
import io.nonet.jobs.internal.placement.GroupClaim;
import io.nonet.jobs.internal.prepare.AdaptedJob;
import io.nonet.scenarios.workload.JobNeeds.Sharing;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The constraints, drivers, volumes and networks that one task group requires of its Nomad clients. */
final class GroupRequirements {
    /** A property of Nonet's own, followed by the name of a volume that only one client has. */
    static final String ONLY_VOLUME = "volume.unique.";

    private static final Pattern META = Pattern.compile("meta(?:\\.[A-Za-z_][\\w-]*+)++");
    private static final Pattern READS_META = Pattern.compile("\\$\\{(" + META + ")}");

    final AdaptedJob job;
    final GroupBlock group;
    final List<Constraint> constraints;
    /** The properties in which its clients should differ, each with the values that the job names. */
    final Map<String, List<String>> varied = new TreeMap<>();

    private final JobModel ofJob;
    private final GroupClaim claim;
    private final Machines machines;

    /** @param machines whose attributes are not for it to choose */
    GroupRequirements(AdaptedJob job, GroupBlock group, Machines machines) {
        this.machines = machines;
        this.job = job;
        this.group = group;
        this.ofJob = job.model();
        this.claim = new GroupClaim(ofJob, group);
        this.constraints = new ArrayList<>(Constraint.onClients(group));
        group.hostVolumes().stream()
                .filter(name -> job.file().needs().sharingOf(name) == Sharing.ONE)
                .forEach(name -> constraints.add(new Constraint("${" + ONLY_VOLUME + name + "}", "=", "here")));
        if (ofJob.datacenters().size() > 1) {
            varied.put(Constraint.DATACENTER, List.of());
        }
        distinct(Constraint.DISTINCT_PROPERTY)
                .forEach(one -> one.property().ifPresent(property -> varied.put(property, List.of())));
        for (PlacementRules.Spread spread : group.placement().spreads()) {
            List<String> named = spread.targets().stream()
                    .filter(value -> !value.equals("*"))
                    .toList();
            Constraint.propertyIn(spread.attribute())
                    .filter(property -> !named.isEmpty() || !property.equals(Constraint.DATACENTER))
                    .ifPresent(property -> varied.put(property, named));
        }
        // These differ anyway.
        varied.keySet().removeIf(ClientProperties::isUnique);
        varied.keySet().removeIf(machines::decide);
    }

    private Stream<Constraint> distinct(String operator) {
        return group.placement().constraints().stream()
                .map(Constraint::of)
                .filter(one -> one.operator().equals(operator) && !one.right().equals("false"));
    }

    /** What one of its clients should have. */
    List<Constraint> affinities() {
        return group.placement().affinities().stream()
                .map(Constraint::of)
                .filter(one -> one.property()
                        .filter(property -> !machines.decide(property))
                        .isPresent())
                .toList();
    }

    /** What all should have: the {@code meta} that its tasks and services read. */
    List<Constraint> readMeta() {
        Stream<String> interpolated = Stream.concat(
                        group.tasks().stream().map(TaskBlock::texts),
                        group.allServices().stream().map(ServiceBlock::texts))
                .flatMap(texts -> texts.get().stream())
                .flatMap(text -> READS_META.matcher(text).results())
                .map(found -> found.group(1));
        Stream<String> ofTemplates = group.templates().stream()
                .flatMap(template -> template.content().get().environmentNames().stream())
                .filter(META.asMatchPredicate());
        return Stream.concat(interpolated, ofTemplates)
                .filter(property -> !property.startsWith("meta.connect."))
                .distinct()
                .map(property -> new Constraint("${" + property + "}", "is_set", ""))
                .toList();
    }

    List<String> hostNetworks() {
        return claim.hostNetworks();
    }

    boolean isEverywhere() {
        return ofJob.isEverywhere();
    }

    /** Whether Nomad would move an instance to another client. */
    boolean canUseASpare() {
        return job.spec().type().equals("service");
    }

    int count() {
        return group.count();
    }

    /** How many clients its own instances need. */
    int leastClients() {
        if (isEverywhere()) {
            return 1;
        }
        int perClient = !claim.staticPorts().isEmpty()
                        || distinct(Constraint.DISTINCT_HOSTS).findAny().isPresent()
                ? 1
                : distinct(Constraint.DISTINCT_PROPERTY)
                        .mapToInt(one -> one.right().matches("[1-9]\\d{0,8}") ? Integer.parseInt(one.right()) : 1)
                        .min()
                        .orElse(Integer.MAX_VALUE);
        return (count() - 1) / perClient + 1;
    }

    /** How many it needs together with the groups that it cannot share a client with. */
    int leastClientsAmong(List<GroupRequirements> all) {
        boolean jobIsApart = group.placement().constraints().stream()
                .anyMatch(rule -> rule.operator().equals(Constraint.DISTINCT_HOSTS)
                        && !rule.origin().isIn(group.origin()));
        Set<Integer> ports = claim.staticPorts();
        long others = (ports.isEmpty() && !jobIsApart ? Stream.<GroupRequirements>empty() : all.stream())
                .filter(other -> !other.equals(this) && !other.isEverywhere())
                .filter(other -> !Collections.disjoint(ports, other.claim.staticPorts())
                        || (jobIsApart && other.job.equals(job)))
                .mapToLong(GroupRequirements::count)
                .sum();
        return isEverywhere() ? 1 : (int) Math.min(Integer.MAX_VALUE - 1, leastClients() + others);
    }

    long megahertz() {
        return count() * claim.megahertz();
    }

    long megabytes() {
        return count() * claim.megabytes();
    }

    @Override
    public String toString() {
        return "group " + group.name() + " of job " + job.spec().id();
    }
}
