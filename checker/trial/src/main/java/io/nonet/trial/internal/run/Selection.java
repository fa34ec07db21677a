package io.nonet.trial.internal.run;

import io.nonet.jobs.internal.model.JobModel;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.scenarios.trial.TrialResult;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Limits;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The disturbances, such as a drain or a killed task, that the user has asked a trial to run.
 *
 * @param all in the order in which they run; none if the jobs are only started
 * @param named those that must run. The others were chosen by default or by {@code all}, which mean those that apply
 * @param hasOldVersion whether the jobs have one, from which they are released
 * @param followsFiles whether the user has left the choice to the job files, and these have not made it yet
 * @param calledFor those that they have added, each with its reason
 */
public record Selection(
        List<Disturbance> all,
        Set<Disturbance> named,
        boolean hasOldVersion,
        boolean followsFiles,
        Map<Disturbance, String> calledFor) {
    /** The disturbances that need an old version. They run on one cluster, one after the other. */
    public static final List<Disturbance> OF_RELEASE = List.of(Disturbance.RELEASE, Disturbance.ROLLBACK);

    /** The disturbances of a rehearsal, which has no others. */
    public static final List<Disturbance> OF_CHANGE = List.of(Disturbance.CHANGE, Disturbance.WAY_BACK);

    static final Selection USUAL = parse("");

    public Selection {
        all = all.stream().distinct().sorted().toList();
        named = Set.copyOf(named);
        calledFor = Collections.unmodifiableMap(new TreeMap<>(calledFor));
    }

    public Selection(List<Disturbance> all, Set<Disturbance> named) {
        this(all, named, false, false, Map.of());
    }

    /** Returns a copy that also has the release of the jobs over their old versions, and the rollback. */
    public Selection withRelease() {
        return new Selection(
                Stream.concat(OF_RELEASE.stream(), all.stream()).toList(), named, true, followsFiles, calledFor);
    }

    /** Returns a copy with the disturbances that these jobs make relevant, unless the user has chosen. */
    public Selection forJobs(List<JobModel> jobs, Topology topology, Limits limits) {
        if (!followsFiles) {
            return this;
        }
        Map<Disturbance, String> reasons = new FileChoice(Group.allOf(jobs, topology), topology).defaults(limits);
        return with(reasons.keySet().stream(), reasons);
    }

    /** Returns a copy with the disturbances that the files have added in a trial, for further trials of their copies. */
    public Selection asIn(TrialResult result) {
        Stream<Disturbance> tried = Stream.of(Disturbance.values())
                .filter(one -> result.disturbances().stream()
                        .anyMatch(own -> own.disturbance().equals(one.label())));
        // They do not count as called for: one that a copy leaves unproved must not be passed over.
        return followsFiles ? with(tried, Map.of()) : this;
    }

    private Selection with(Stream<Disturbance> added, Map<Disturbance, String> reasons) {
        return new Selection(Stream.concat(all.stream(), added).toList(), named, hasOldVersion, false, reasons);
    }

    /** Reads the option {@code --against}; see {@link Disturbance#chosen}. */
    public static Selection parse(String list) {
        List<Disturbance> all = Disturbance.chosen(list);
        List<String> words = Stream.of(list.split(",", -1)).map(String::strip).toList();
        return new Selection(
                all,
                all.stream().filter(one -> words.contains(one.label())).collect(Collectors.toSet()),
                false,
                list.isBlank(),
                Map.of());
    }

    /** These by name, unless they are all that there are, or the basic seven. */
    public static Selection of(Collection<Disturbance> chosen) {
        boolean isAll = chosen.containsAll(Disturbance.chosen("all"))
                || Set.copyOf(chosen).equals(Set.copyOf(USUAL.all));
        List<Disturbance> possible =
                chosen.stream().filter(one -> !OF_CHANGE.contains(one)).toList();
        return new Selection(possible, isAll ? Set.of() : Set.copyOf(possible));
    }

    public Selection only(Predicate<Disturbance> which) {
        return new Selection(all.stream().filter(which).toList(), named, hasOldVersion, false, calledFor);
    }
}
