package io.nonet.histories.internal.judge;

import static java.util.Comparator.comparingLong;

import io.nonet.histories.internal.history.Operation;
import io.nonet.histories.internal.judge.VisitedStates.Configuration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PrimitiveIterator;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Searches for a valid order of a register's steps: each step finds the value that the one before it left, and takes effect between
 * its request and its answer.
 *
 * <p>This is the depth-first search of Wing and Gong, with Lowe's memory of visited configurations. It decides on an order as late
 * as possible: only when an answer comes. These decisions need no search, because no other choice could be better:
 *
 * <ul>
 *   <li>A read takes effect as soon as the register has its value.
 *   <li>A write that is in progress when another write takes effect may have been overwritten by that immediately. Whether it was
 *       is left open until its answer. So n concurrent writes do not need a search through all 2^n subsets.
 *   <li>Before its answer, a write takes effect only if another step in progress needs its value. The same holds for optional
 *       steps.
 *   <li>Of several writes of the same value, the one with the first answer takes effect first.
 * </ul>
 *
 * <p>J. Wing and C. Gong, "Testing and Verifying Concurrent Objects", 1993; G. Lowe, "Testing for Linearizability", 2017.
 */
final class LinearizabilitySearch {
    /** An event with candidates that were not tried yet, and the approximate size of all this in memory. */
    private record Choice(int event, Configuration from, PrimitiveIterator.OfInt untried, long bytes) {}

    private final Timeline timeline;
    private final Budget budget;
    private final VisitedStates visited;
    private final Deque<Choice> choices = new ArrayDeque<>();
    private long choiceBytes;
    /** The last event that the search has reached. */
    private int furthest = -1;

    private LinearizabilitySearch(List<Step> steps, Budget budget) {
        this.timeline = new Timeline(steps);
        this.budget = budget;
        this.visited = new VisitedStates(timeline.slots(), timeline.kinds());
    }

    /**
     * Finds the first step whose answer has no explanation: there is a valid order of everything before this answer, but none that
     * includes it. Empty if there is a valid order of all steps.
     *
     * @param initial the initial value of the register
     * @throws Budget.Exhausted if the budget does not suffice
     */
    static Optional<Step> firstUnexplained(int initial, List<Step> steps, Budget budget) {
        return new LinearizabilitySearch(steps, budget).run(initial);
    }

    private Optional<Step> run(int initial) {
        Configuration now = new Configuration(initial, timeline.slots(), timeline.kinds());
        while (advance(now)) {
            furthest = Math.max(furthest, timeline.at);
            budget.step(choiceBytes + visited.bytes());
            int[] candidates = visited.add(timeline.at, now) ? candidates(now) : new int[0];
            if (candidates.length > 0) {
                long bytes = 96 + 4L * candidates.length + now.bytes();
                choices.push(
                        new Choice(timeline.at, now, Arrays.stream(candidates).iterator(), bytes));
                choiceBytes += bytes;
            }
            if (choices.isEmpty()) {
                timeline.moveTo(furthest);
                return Optional.of(timeline.next());
            }
            now = choose();
        }
        return Optional.empty();
    }

    /**
     * Moves on to the next event that needs a choice: the answer of a step that has not taken effect yet. No choice is needed if
     * the step may have been overwritten immediately, and no later step needs its value. Returns false at the end.
     */
    private boolean advance(Configuration now) {
        while (timeline.at < timeline.events.length) {
            Step next = timeline.next();
            int slotOrKind = timeline.nextSlotOrKind();
            if (!next.required()) {
                if (timeline.ends()) {
                    now.used[slotOrKind] = 0;
                }
            } else if (timeline.ends()) {
                boolean overwritten = now.mayBeOverwritten(slotOrKind) && timeline.isUnneeded(next.newValue());
                if (!now.isDone(slotOrKind) && !overwritten) {
                    return true;
                }
                now.clear(slotOrKind);
            } else if (next.isRead() && next.oldValue() == now.value) {
                now.setDone(slotOrKind);
            }
            timeline.moveTo(timeline.at + 1);
        }
        return false;
    }

    /** Takes the next candidate of the latest choice, and drops the choice if that was its last. */
    private Configuration choose() {
        Choice choice = choices.getFirst();
        timeline.moveTo(choice.event());
        Configuration now = choice.from().copy();
        take(choice.untried().nextInt(), now);
        if (!choice.untried().hasNext()) {
            choiceBytes -= choices.pop().bytes();
        }
        return now;
    }

    /**
     * The steps that could take effect next, the most promising first: the step with the answer, and steps that write the value it
     * needs.
     *
     * <p>A number below {@code slots} is the slot of a required step; the following numbers are the kinds of optional steps; the
     * last one means that the step with the answer was overwritten immediately.
     */
    private int[] candidates(Configuration now) {
        Step due = timeline.next();
        int dueSlot = timeline.nextSlotOrKind();
        Set<Integer> needed = neededValues(now);
        List<Integer> first = new ArrayList<>();
        List<Integer> last = new ArrayList<>();
        for (int slot = 0; slot < timeline.slots(); slot++) {
            Step step = timeline.bySlot[slot];
            if (step == null || now.isDone(slot) || step.isRead() || !fits(step, now)) {
                continue;
            }
            if (slot == dueSlot) {
                first.add(slot);
            } else if (!step.isBlindWrite() || (needed.contains(step.newValue()) && hasFirstAnswer(step, now))) {
                (step.newValue() == due.oldValue() ? first : last).add(slot);
            }
        }
        for (int kind = 0; kind < timeline.kinds(); kind++) {
            Step step = timeline.byKind[kind];
            if (now.used[kind] < timeline.available[kind] && fits(step, now) && needed.contains(step.newValue())) {
                (step.newValue() == due.oldValue() ? first : last).add(timeline.slots() + kind);
            }
        }
        if (now.mayBeOverwritten(dueSlot)) {
            first.add(overwritten());
        }
        first.addAll(last);
        return first.stream().mapToInt(Integer::intValue).toArray();
    }

    /** The candidate for "the step with the answer was overwritten immediately by a write that has taken effect". */
    private int overwritten() {
        return timeline.slots() + timeline.kinds();
    }

    /** Whether this write has the first answer among the writes of its value that have not taken effect yet. */
    private boolean hasFirstAnswer(Step write, Configuration now) {
        for (int slot = 0; slot < timeline.slots(); slot++) {
            Step other = timeline.bySlot[slot];
            if (other != null
                    && other.isBlindWrite()
                    && !now.isDone(slot)
                    && other.newValue() == write.newValue()
                    && other.completed() < write.completed()) {
                return false;
            }
        }
        return true;
    }

    /** The values that the steps in progress need to find. */
    private Set<Integer> neededValues(Configuration now) {
        Set<Integer> needed = new HashSet<>();
        for (int slot = 0; slot < timeline.slots(); slot++) {
            Step step = timeline.bySlot[slot];
            if (step != null && !step.isBlindWrite() && !now.isDone(slot)) {
                needed.add(step.oldValue());
            }
        }
        for (int kind = 0; kind < timeline.kinds(); kind++) {
            if (now.used[kind] < timeline.available[kind] && !timeline.byKind[kind].isBlindWrite()) {
                needed.add(timeline.byKind[kind].oldValue());
            }
        }
        return needed;
    }

    /** Whether a step can take effect now. */
    private static boolean fits(Step step, Configuration now) {
        return step.isBlindWrite() || step.oldValue() == now.value;
    }

    private void take(int candidate, Configuration now) {
        if (candidate == overwritten()) {
            now.setDone(timeline.nextSlotOrKind());
            return;
        }
        boolean required = candidate < timeline.slots();
        Step step = required ? timeline.bySlot[candidate] : timeline.byKind[candidate - timeline.slots()];
        if (required) {
            now.setDone(candidate);
        } else {
            now.used[candidate - timeline.slots()]++;
        }
        now.value = step.newValue();
        for (int slot = 0; slot < timeline.slots(); slot++) {
            Step other = timeline.bySlot[slot];
            if (other == null || now.isDone(slot)) {
                continue;
            }
            if (other.isRead() && other.oldValue() == now.value) {
                now.setDone(slot);
            } else if (other.isBlindWrite() && step.isBlindWrite()) {
                now.setMayBeOverwritten(slot);
            }
        }
    }

    /**
     * The effect of an operation on a register, with numbers for values.
     *
     * @param oldValue the value that it finds; {@link #ANY} for a write, which works with any value
     * @param newValue the value afterwards; {@link #SAME} for a read, which changes nothing
     * @param required whether it took effect for sure, between its request and its answer; otherwise it may have taken effect at
     *     any time after its request, or never
     */
    record Step(Operation operation, int oldValue, int newValue, boolean required) {
        static final int ANY = -1;
        static final int SAME = -2;

        long invoked() {
            return operation.invoked();
        }

        /** The position of its answer; after everything else if it is not required. */
        long completed() {
            return required ? operation.completed() : Operation.OPEN;
        }

        boolean isRead() {
            return newValue == SAME;
        }

        boolean isBlindWrite() {
            return oldValue == ANY;
        }

        Step asOptional() {
            return new Step(operation, oldValue, newValue, false);
        }
    }

    /**
     * The requests and answers of a register's operations in order, with a current position that can move both ways. It knows which
     * operations are in progress there.
     *
     * <p>Each required operation in progress has a slot, which is reused after its answer. So a set of such operations takes only a
     * few bits. Optional operations with the same effect differ only in the time of their request, so they are counted by kind.
     * Once no later operation needs their value, their kind ends, and its number is reused, too. So a long history has no more
     * slots and kinds than a short one.
     */
    static final class Timeline {
        /**
         * The request or the end of a step.
         *
         * @param position in the history
         * @param step its index
         * @param ends whether it is the end: the answer, or for an optional step the last time that its value is needed
         */
        private record Event(long position, int step, boolean ends) {}

        private final List<Step> steps;
        private final Event[] events;
        /** By value: the position of the last answer that needs it, directly or through optional steps; -1 if there is none. */
        private final long[] neededUntil;
        /** By step: the slot of a required step, or the kind of an optional one. */
        private final int[] slotOrKind;
        /** By slot: the required step in progress, or null. */
        private final @Nullable Step[] bySlot;
        /** By kind: one of its steps; meaningless if none is {@link #available}. */
        private final Step[] byKind;
        /** By kind: the number of steps that are requested by now, and whose value is still needed. */
        private final int[] available;
        /** The index of the next event. */
        private int at;

        Timeline(List<Step> all) {
            neededUntil = neededUntil(all);
            steps = all.stream()
                    .filter(step -> step.required() || neededUntil[step.newValue()] > step.invoked())
                    .toList();
            events = events();
            slotOrKind = new int[steps.size()];
            bySlot = new Step[assign(Step::required)];
            byKind = new Step[assign(step -> !step.required())];
            available = new int[byKind.length];
        }

        private static long[] neededUntil(List<Step> all) {
            int highest = all.stream()
                    .mapToInt(step -> Math.max(step.oldValue(), step.newValue()))
                    .max()
                    .orElse(0);
            long[] until = new long[highest + 1];
            Arrays.fill(until, -1);
            boolean grew = true;
            while (grew) {
                grew = false;
                // Backwards, because the value of an optional step is needed by later steps.
                for (int i = all.size() - 1; i >= 0; i--) {
                    Step step = all.get(i);
                    long needed = step.required() ? step.completed() : until[step.newValue()];
                    if (!step.isBlindWrite() && needed > Math.max(step.invoked(), until[step.oldValue()])) {
                        until[step.oldValue()] = needed;
                        grew = true;
                    }
                }
            }
            return until;
        }

        private Event[] events() {
            List<Event> all = new ArrayList<>(2 * steps.size());
            for (int i = 0; i < steps.size(); i++) {
                Step step = steps.get(i);
                all.add(new Event(step.invoked(), i, false));
                all.add(new Event(step.required() ? step.completed() : neededUntil[step.newValue()], i, true));
            }
            // The answer that needs a value comes before the end of the optional steps that write it.
            all.sort(comparingLong(Event::position)
                    .thenComparing(event -> !steps.get(event.step()).required()));
            return all.toArray(Event[]::new);
        }

        /**
         * Gives these steps slots or kinds, numbered from 0. Steps that are in progress together get different numbers, unless they
         * are of one kind.
         *
         * @return the number of slots or kinds
         */
        private int assign(Predicate<Step> which) {
            Deque<Integer> free = new ArrayDeque<>();
            Map<Object, Integer> used = new HashMap<>();
            for (Event event : events) {
                Step step = steps.get(event.step());
                if (which.test(step)) {
                    Object same = step.required() ? event.step() : List.of(step.oldValue(), step.newValue());
                    if (event.ends()) {
                        Optional.ofNullable(used.remove(same)).ifPresent(free::push);
                    } else {
                        // Each number is either used or free.
                        slotOrKind[event.step()] =
                                used.computeIfAbsent(same, next -> free.isEmpty() ? used.size() : free.pop());
                    }
                }
            }
            return free.size();
        }

        int slots() {
            return bySlot.length;
        }

        int kinds() {
            return byKind.length;
        }

        /** Whether the next event is the end of its step. */
        boolean ends() {
            return events[at].ends();
        }

        /** The step of the next event. */
        Step next() {
            return steps.get(events[at].step());
        }

        /** The slot of that step, or its kind if it is optional. */
        int nextSlotOrKind() {
            return slotOrKind[events[at].step()];
        }

        /** Whether no step needs this value from now on, except perhaps steps that have already found it. */
        boolean isUnneeded(int value) {
            return neededUntil[value] < events[at].position();
        }

        /** Moves the position to just before this event. */
        void moveTo(int event) {
            while (at < event) {
                pass(events[at++], true);
            }
            while (at > event) {
                pass(events[--at], false);
            }
        }

        private void pass(Event event, boolean forward) {
            boolean begins = event.ends() != forward;
            int number = slotOrKind[event.step()];
            Step step = steps.get(event.step());
            if (step.required()) {
                bySlot[number] = begins ? step : null;
            } else {
                byKind[number] = step;
                available[number] += begins ? 1 : -1;
            }
        }
    }
}
