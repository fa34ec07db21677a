package io.nonet.trial.internal.disturb;

import io.nonet.chaos.FaultException;
import io.nonet.chaos.Injection;
import io.nonet.chaos.ServiceFault;
import io.nonet.chaos.VacuousFaultException;
import io.nonet.chaos.link.Effect;
import io.nonet.chaos.link.TaskOrder;
import io.nonet.junit.Story;
import io.nonet.trial.internal.observe.Dependency;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.Sighting.BrokenCalls;
import io.nonet.trial.internal.round.Sighting.MissedCalls;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;

/** Slows or cuts the calls of one group to one service, which Consul goes on listing, and watches that group and its callers. */
final class BrokenDependency {
    /** In each direction: the most that Toxiproxy's effect allows. */
    private static final Duration LONGEST_DELAY = Duration.ofSeconds(4);

    private static final Duration SHORTEST_FAULT = Duration.ofSeconds(10);

    private final Stage stage;
    private final Dependency dependency;
    private final Effect effect;
    private final String state;

    /** @param state such as {@code cut off} */
    private BrokenDependency(Stage stage, Dependency dependency, Effect effect, String state) {
        this.stage = stage;
        this.dependency = dependency;
        this.effect = effect;
        this.state = state;
    }

    /** An answer takes a third longer than Nonet's clients wait. */
    static void slow(Stage stage) {
        Duration delay = Collections.min(List.of(
                LONGEST_DELAY,
                Duration.ofMillis(Math.max(100, stage.limits.requestTimeout().toMillis() * 2 / 3))));
        each(stage, new Effect.Latency(delay, Duration.ZERO), "slower by " + Phrases.seconds(delay.multipliedBy(2)));
    }

    static void cut(Stage stage) {
        each(stage, new Effect.Drop(), "cut off");
    }

    private static void each(Stage stage, Effect effect, String state) {
        boolean isBack = true;
        for (Dependency dependency : stage.setup.chosenDependencies()) {
            BrokenDependency broken = new BrokenDependency(stage, dependency, effect, state);
            if (!dependency.wasSeen()) {
                broken.notShown("it was never called. Send a request that needs it, with --request or --check");
            } else if (isBack) {
                isBack = broken.run();
            } else {
                broken.notShown("the jobs had not recovered from the one before");
            }
        }
        if (stage.notes.evidence().isEmpty()) {
            stage.jobs.all.stream()
                    .filter(job -> stage.notes.sightings(job).isEmpty())
                    .forEach(job -> stage.notes.notShown(job, "no call was " + state));
        }
    }

    /** Returns whether the jobs work again. */
    private boolean run() {
        List<Caller> callers = dependency.withTheirCallers(stage.setup.dependencies()).stream()
                .map(group -> new Caller(stage, group))
                .toList();
        Duration time = callers.stream()
                .map(Caller::toRestart)
                .reduce(
                        Collections.max(List.of(
                                SHORTEST_FAULT, stage.limits.requestTimeout().multipliedBy(3))),
                        BinaryOperator.maxBy(Comparator.naturalOrder()));
        long injectedBefore = stage.faults.injectedAt();
        Injection injection;
        try {
            injection = stage.faults.during(
                    new ServiceFault(
                            TaskOrder.GROUP + dependency.caller().job() + "/"
                                    + dependency.caller().name(),
                            TaskOrder.SERVICE + dependency.service(),
                            effect,
                            true,
                            true),
                    () -> stage.waits.hold(
                            dependency.service() + " was " + state + " for " + time.toSeconds() + " s", time));
        } catch (FaultException e) {
            if (stage.faults.injectedAt() != injectedBefore) {
                throw e;
            }
            // Nothing was changed, as for a service that speaks only UDP. The other dependencies can still be tried.
            notShown(Story.reason(e).replaceFirst("\\.$", ""));
            return true;
        }
        boolean isBack =
                stage.comeback.awaitBack().isEmpty() && stage.notes.failing().isEmpty();
        try {
            injection.requireMetTraffic();
            record(callers, isBack);
        } catch (VacuousFaultException e) {
            notShown("the fault was vacuous, since it met no call. --hold keeps it for longer");
        }
        return isBack;
    }

    /** @param callers the one whose calls were hit, and then those that depend on it */
    private void record(List<Caller> callers, boolean isBack) {
        BrokenCalls calls = new BrokenCalls(
                dependency.service(),
                state,
                effect instanceof Effect.Latency delay
                        ? Optional.of(delay.latency().multipliedBy(2))
                        : Optional.empty(),
                callers.stream().map(Caller::conduct).toList(),
                stage.faults.checkErrors().stream().findFirst(),
                isBack);
        callers.forEach(caller -> stage.notes.saw(caller.job, calls));
    }

    private void notShown(String why) {
        stage.notes.saw(
                stage.jobs.of(dependency.caller()),
                new MissedCalls(dependency.caller().name(), dependency.service(), why));
    }
}
