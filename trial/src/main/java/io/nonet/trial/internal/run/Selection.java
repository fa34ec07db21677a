package io.nonet.trial.internal.run;

import io.nonet.scenarios.trial.Disturbance;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The disturbances that a user asks for.
 *
 * @param all in the order in which they run; none if the jobs are only started
 * @param named those that must run. The others were chosen by default or by {@code all}, which mean those that apply
 * @param hasOldVersion whether the jobs have one, from which they are released
 */
public record Selection(List<Disturbance> all, Set<Disturbance> named, boolean hasOldVersion) {
    /** Those that need an old version. They run on one cluster, one after the other. */
    public static final List<Disturbance> OF_RELEASE = List.of(Disturbance.RELEASE, Disturbance.ROLLBACK);

    static final Selection USUAL = parse("");

    public Selection {
        all = all.stream().distinct().sorted().toList();
        named = Set.copyOf(named);
    }

    public Selection(List<Disturbance> all, Set<Disturbance> named) {
        this(all, named, false);
    }

    /** The same after the release of the jobs over their old versions, and the way back. */
    public Selection withRelease() {
        return new Selection(Stream.concat(OF_RELEASE.stream(), all.stream()).toList(), named, true);
    }

    /** Reads the option {@code --against}; see {@link Disturbance#chosen}. */
    public static Selection parse(String list) {
        List<Disturbance> all = Disturbance.chosen(list);
        List<String> words = Stream.of(list.split(",", -1)).map(String::strip).toList();
        return new Selection(
                all, all.stream().filter(one -> words.contains(one.label())).collect(Collectors.toSet()));
    }

    /** These by name, unless they are all that there are. */
    public static Selection of(Collection<Disturbance> chosen) {
        boolean isAll = chosen.containsAll(List.of(Disturbance.values()));
        return new Selection(List.copyOf(chosen), isAll ? Set.of() : Set.copyOf(chosen));
    }

    Selection only(Predicate<Disturbance> which) {
        return new Selection(all.stream().filter(which).toList(), named, hasOldVersion);
    }
}
