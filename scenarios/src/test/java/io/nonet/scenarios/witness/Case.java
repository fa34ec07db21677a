package io.nonet.scenarios.witness;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A job, and what a test does to it.
 *
 * @param isWatched whether its waits are those of a test of the JUnit extension
 */
record Case(Type type, int count, boolean isWatched, List<Step> steps) {
    enum Type {
        SERVICE,
        WITH_CANARY,
        DISCONNECTING,
        SYSTEM,
        BATCH,
        STUBBORN_BATCH,
        DISPATCHED,
        SYSBATCH;

        boolean serves() {
            return compareTo(SYSTEM) <= 0;
        }

        boolean isEverywhere() {
            return this == SYSTEM || this == SYSBATCH;
        }
    }

    enum Deed {
        ISOLATE(4, any -> true),
        POWER_OFF(3, any -> true),
        KILL_AGENT(1, any -> true),
        PAUSE_AGENT(1, any -> true),
        KILL_LEADER(1, any -> true),
        HEAL(2, any -> true),
        DRAIN(1, any -> true),
        STOP_ALLOCATION(2, any -> true),
        CRASH(2, any -> true),
        HANG(2, Type::serves),
        FAIL(1, Type::serves),
        UPDATE(4, type -> type != Type.DISPATCHED),
        BAD_UPDATE(4, type -> type == Type.WITH_CANARY),
        SCALE(1, type -> type.serves() && !type.isEverywhere()),
        PAUSE(3, any -> true),
        AWAIT_HEALTHY(5, Type::serves),
        AWAIT_HEALTHY_WITHOUT(3, Type::serves),
        AWAIT_COMPLETION(2, type -> !type.serves()),
        AWAIT_ROLLBACK(2, type -> type == Type.WITH_CANARY),
        PROMOTE(3, type -> type == Type.WITH_CANARY),
        ANY_CLIENT(1, any -> true),
        AWAIT_LEADER(1, any -> true);

        private final int weight;

        @SuppressWarnings("ImmutableEnumChecker") // None has any state.
        private final Predicate<Type> suits;

        Deed(int weight, Predicate<Type> suits) {
            this.weight = weight;
            this.suits = suits;
        }
    }

    /** @param number from 0 to 99; chooses the victim, the count or the length of a pause */
    record Step(Deed deed, int number) {}

    static Case draw(long seed) {
        Random random = new Random(new SplittableRandom(seed).nextLong());
        // Services have more calls, so they come twice as often.
        Type type = Type.values()[random.nextInt(Type.values().length + 4) % Type.values().length];
        List<Deed> deeds = Stream.of(Deed.values())
                .filter(deed -> deed.suits.test(type))
                .flatMap(deed -> Stream.generate(() -> deed).limit(deed.weight))
                .toList();
        List<Step> steps = new ArrayList<>();
        if (type.serves() && random.nextInt(4) > 0) {
            steps.add(new Step(Deed.AWAIT_HEALTHY, 0));
        } else {
            steps.add(new Step(Deed.ANY_CLIENT, 0));
        }
        for (int left = 2 + random.nextInt(4); left > 0; left--) {
            Deed deed = deeds.get(random.nextInt(deeds.size()));
            steps.add(new Step(deed, random.nextInt(100)));
            if (random.nextInt(3) > 0) {
                usualWait(type, deed).ifPresent(wait -> steps.add(new Step(wait, 0)));
            }
        }
        steps.add(new Step(Deed.HEAL, 0));
        steps.add(new Step(type.serves() ? Deed.AWAIT_HEALTHY : Deed.AWAIT_COMPLETION, 0));
        return new Case(type, type.isEverywhere() ? 3 : 1 + random.nextInt(2), random.nextInt(4) > 0, steps);
    }

    /** Without these, most faults would end before Nomad notices them, and some waits would never be green. */
    private static Optional<Deed> usualWait(Type type, Deed after) {
        return switch (after) {
            case ISOLATE, POWER_OFF, KILL_AGENT, PAUSE_AGENT, DRAIN ->
                Optional.of(type.serves() ? Deed.AWAIT_HEALTHY_WITHOUT : Deed.AWAIT_COMPLETION);
            case KILL_LEADER -> Optional.of(Deed.AWAIT_LEADER);
            case BAD_UPDATE -> Optional.of(Deed.AWAIT_ROLLBACK);
            case UPDATE ->
                Optional.of(
                        type == Type.WITH_CANARY
                                ? Deed.PROMOTE
                                : type.serves() ? Deed.AWAIT_HEALTHY : Deed.AWAIT_COMPLETION);
            default -> Optional.empty();
        };
    }

    /** Leaves out each step without which it still fails, the last first. */
    Case shrunk(Predicate<Case> fails) {
        Case smallest = this;
        for (int left = steps.size() - 1; left >= 0; left--) {
            List<Step> fewer = new ArrayList<>(smallest.steps);
            fewer.remove(left);
            Case smaller = new Case(type, count, isWatched, fewer);
            if (fails.test(smaller)) {
                smallest = smaller;
            }
        }
        return smallest;
    }

    @Override
    public String toString() {
        return type + " × " + count + (isWatched ? "" : ", unwatched") + ": "
                + steps.stream().map(step -> step.deed() + " " + step.number()).collect(Collectors.joining(", "));
    }
}
