package io.nonet.trial.internal.disturb;

import io.nonet.topology.Topology;
import io.nonet.trial.internal.round.BadRelease.Defect;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import java.util.List;
import java.util.Optional;

/**
 * A disturbance that deploys a version of the job in which one task group is broken on purpose. It does so for one group after the other.
 *
 * <p>A version that never starts names a program that does not exist. In one that never gets healthy, stand-ins that listen on no port
 * replace the tasks. One that dies runs the real tasks, and its main task is killed each time that it has passed its checks for 20 s.
 */
record BrokenRelease(Defect defect) implements DisturbanceAction {
    @Override
    public Impact impact() {
        return Impact.of(
                defect == Defect.DIES ? Kind.CRASH : Kind.GRACEFUL,
                DisturbanceEffect.UPDATES,
                DisturbanceEffect.BREAKS_RELEASE);
    }

    @Override
    public Optional<String> whyPointless(Topology topology, List<Group> groups) {
        return DisturbanceAction.unlessAny(groups, this::canHaveIt, "no group has a service");
    }

    private boolean canHaveIt(Group group) {
        return defect != Defect.NEVER_PASSES || !group.services().isEmpty();
    }

    @Override
    public boolean hasControl() {
        return false;
    }

    @Override
    public void run(RoundContext context) {
        context.victims.aimAt(this::canHaveIt).stream().findFirst().ifPresent(group -> {
            context.victims.hits(group);
            new BrokenDeployment(context, group, defect).run();
        });
    }
}
