package io.nonet.trial.internal.disturb;

import io.nonet.chaos.FaultException;
import io.nonet.chaos.Injection;
import io.nonet.chaos.ServiceFault;
import io.nonet.chaos.VacuousFaultException;
import io.nonet.chaos.link.Effect;
import io.nonet.chaos.link.internal.TaskOrder;
import io.nonet.junit.internal.FailureWords;
import io.nonet.trial.internal.observe.Dependency;
import io.nonet.trial.internal.round.JobObservation.BrokenCalls;
import io.nonet.trial.internal.round.JobObservation.MissedCalls;
import io.nonet.trial.internal.round.Phrases;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;

/**
 * Slows or cuts the calls of one task group to one service, while Consul goes on listing that service as healthy. It watches how that group
 * and its own callers behave.
 */
final class BrokenDependency {
    /** The longest delay in each direction that Toxiproxy's effect allows. */
    private static final Duration LONGEST_DELAY = Duration.ofSeconds(4);

    private static final Duration SHORTEST_FAULT = Duration.ofSeconds(10);

    private final RoundContext context;
    private final Dependency dependency;
    private final Effect effect;
    private final String state;

    /** @param state such as {@code cut off} */
    private BrokenDependency(RoundContext context, Dependency dependency, Effect effect, String state) {
        this.context = context;
        this.dependency = dependency;
        this.effect = effect;
        this.state = state;
    }

    /** An answer takes a third longer than Nonet's clients wait. */
    static void slow(RoundContext context) {
        Duration delay = Collections.min(List.of(
                LONGEST_DELAY,
                Duration.ofMillis(Math.max(100, context.limits.requestTimeout().toMillis() * 2 / 3))));
        each(context, new Effect.Latency(delay, Duration.ZERO), "slower by " + Phrases.seconds(delay.multipliedBy(2)));
    }

    static void cut(RoundContext context) {
        each(context, new Effect.Drop(), "cut off");
    }

    private static void each(RoundContext context, Effect effect, String state) {
        boolean isBack = true;
        for (Dependency dependency : context.setup.chosenDependencies()) {
            BrokenDependency broken = new BrokenDependency(context, dependency, effect, state);
            if (!dependency.wasSeen()) {
                broken.notShown("it was never called. Send a request that needs it, with --request or --check");
            } else if (isBack) {
                isBack = broken.run();
            } else {
                broken.notShown("the jobs had not recovered from the one before");
            }
        }
        if (context.notes.evidence().isEmpty()) {
            context.jobs.all.stream()
                    .filter(job -> context.notes.observations(job).isEmpty())
                    .forEach(job -> context.notes.notShown(job, "no call was " + state));
        }
    }

    /** Returns whether the jobs work again. */
    private boolean run() {
        List<Caller> callers = dependency.withTheirCallers(context.setup.dependencies()).stream()
                .map(group -> new Caller(context, group))
                .toList();
        Duration time = callers.stream()
                .map(Caller::toRestart)
                .reduce(
                        Collections.max(List.of(
                                SHORTEST_FAULT, context.limits.requestTimeout().multipliedBy(3))),
                        BinaryOperator.maxBy(Comparator.naturalOrder()));
        long injectedBefore = context.faults.injectedAt();
        Injection injection;
        try {
            injection = context.faults.during(
                    new ServiceFault(
                            TaskOrder.GROUP + dependency.caller().job() + "/"
                                    + dependency.caller().name(),
                            ServiceFault.SERVICE + dependency.service(),
                            effect,
                            true,
                            true),
                    () -> context.waits.hold(
                            dependency.service() + " was " + state + " for " + time.toSeconds() + " s", time));
        } catch (FaultException e) {
            if (context.faults.injectedAt() != injectedBefore) {
                throw e;
            }
            // Nothing was changed, as for a service that speaks only UDP. The other dependencies can still be tried.
            notShown(FailureWords.reason(e).replaceFirst("\\.$", ""));
            return true;
        }
        boolean isBack = context.recovery.awaitBack().isEmpty()
                && context.notes.failing().isEmpty();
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
                context.faults.checkErrors().stream().findFirst(),
                isBack);
        callers.forEach(caller -> context.notes.saw(caller.job, calls));
    }

    private void notShown(String why) {
        context.notes.saw(
                context.jobs.of(dependency.caller()),
                new MissedCalls(dependency.caller().name(), dependency.service(), why));
    }
}
