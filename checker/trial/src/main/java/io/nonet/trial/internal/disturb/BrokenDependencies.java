package io.nonet.trial.internal.disturb;

import io.nonet.topology.Topology;
import io.nonet.trial.internal.observe.Dependency;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A disturbance that slows or cuts the calls to each service that a task group depends on, one after the other.
 *
 * @param how such as {@link BrokenDependency#cut}
 */
record BrokenDependencies(Consumer<RoundContext> how) implements DisturbanceAction {
    @Override
    public Impact impact() {
        return Impact.of(Kind.OUTAGE);
    }

    @Override
    public Optional<String> whyPointless(Topology topology, List<Group> groups) {
        return DisturbanceAction.unlessAny(
                groups,
                group -> Dependency.candidates(group, groups).findAny().isPresent(),
                "no other group has a service that a group could call");
    }

    @Override
    public boolean needsDependencies() {
        return true;
    }

    @Override
    public boolean hasControl() {
        return false;
    }

    @Override
    public void run(RoundContext context) {
        how.accept(context);
    }
}
