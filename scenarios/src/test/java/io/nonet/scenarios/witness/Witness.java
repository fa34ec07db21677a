package io.nonet.scenarios.witness;

import io.nonet.scenarios.witness.Call.Claim;
import io.nonet.scenarios.witness.Call.Situation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Judges calls by the records of the job's processes. It knows nothing of Nomad, Consul or the code under test. */
record Witness(Case.Type type, List<Life> lives, List<Call> calls) {
    /** A check runs every second for up to a second, and its agent then tells the servers. */
    private static final long TO_NOTICE_SICKNESS = 4000;
    /** A client stops an allocation within this time, with its {@code shutdown_delay}. */
    private static final long TO_STOP = 6000;
    /** After so long the agents agree with the processes, and those have stayed up. */
    private static final long TO_SETTLE = 14_000;

    private static final long EARLY = 12_000;
    private static final long MOMENT = 1000;

    /** The times of a task's events and those of its own record differ by less. */
    private static final long TO_STAMP = 300;

    /** How a call has lied; empty if it has not. */
    Optional<String> lie(Call call) {
        if (call.failure().isEmpty()) {
            return mayHaveHeld(call) ? Optional.empty() : Optional.of("green");
        }
        return hasSurelyHeld(call) ? Optional.of("red") : Optional.empty();
    }

    private boolean mayHaveHeld(Call call) {
        Situation now = call.situation();
        return switch (call.claim()) {
            case AWAIT_HEALTHY ->
                call.words().stream()
                                .allMatch(node -> now.touched().contains(node)
                                        || any(life -> life.node().equals(node)))
                        && sometime(call, time -> mayServe(call, time) >= wanted(call) && runsNoOther(call, time));
            case HEALTHY_ALLOCATIONS ->
                sometime(call, time -> mayServe(call, time) >= call.number() && staying(call, time) <= call.number());
            case AWAIT_COMPLETION -> finishes(now, call.until()).size() >= wanted(call);
            case COMPLETED_ALLOCATIONS ->
                sometime(call, time -> isCompleted(call, time))
                        && finishes(now, call.from()).values().stream().allMatch(times -> times == 1);
            case WITHOUT_OVERLAP ->
                sometime(
                        call,
                        time -> !overlaps(life ->
                                life.surelyRuns(time) && !isLeaving(life, call, time) && !mayBeCanary(life, call)));
            case NEVER_OVERLAPPED -> longestOverlap(call.from(), type == Case.Type.WITH_CANARY) < TO_STAMP;
            case RUNNING_IDS ->
                call.words().stream()
                        .allMatch(id -> sometime(
                                call, time -> any(life -> life.allocation().equals(id) && life.mayRun(time))));
            case ANY_CLIENT ->
                sometime(
                        call,
                        time -> any(life ->
                                call.words().contains(life.node()) && isCurrent(life, now) && life.mayRun(time)));
            case PROMOTE ->
                any(life -> isCurrent(life, now) && life.start() < call.until())
                        && !now.release().startsWith("bad");
            case AWAIT_ROLLBACK ->
                any(life -> isCurrent(life, now) && (life.did("crashed", call.until()) || life.isSick(call.until())))
                        || !now.touched().isEmpty();
            case AWAIT_LEADER ->
                now.leaders().containsAll(call.words()) && call.words().size() == 2;
            case NO_FAILURES ->
                answers("bad", now.trafficSince(), call.from()) == 0
                        && !isSickInstance(call)
                        && !endsDuringAnUpdate(call);
            case GOOD_ANSWERS -> answers("good", now.trafficSince(), call.until()) >= call.number();
            case NO_EARLY_END -> !any(life -> endsEarly(life, call));
        };
    }

    private boolean hasSurelyHeld(Call call) {
        Situation now = call.situation();
        boolean isWait = call.claim().name().startsWith("AWAIT") || call.claim() == Claim.ANY_CLIENT;
        long since = (isWait ? call.until() : call.from()) - TO_SETTLE;
        boolean isCalm = now.calmSince() < since && !now.isSpoiled();
        return switch (call.claim()) {
            case AWAIT_HEALTHY -> isCalm && call.words().isEmpty() && surelyServes(call, since, now.count());
            case HEALTHY_ALLOCATIONS -> (isCalm && surelyServes(call, since, call.number())) || followsAGreenWait(call);
            case ANY_CLIENT -> isCalm && surelyServes(call, since, now.count());
            case AWAIT_COMPLETION -> isCalm && finishes(now, since).size() >= now.count() && isPlainlyOver(call);
            case COMPLETED_ALLOCATIONS ->
                call.number() == now.count()
                        && now.calmSince() < call.until()
                        && isCompleted(call, call.from() - MOMENT / 10)
                        && isPlainlyOver(call);
            case WITHOUT_OVERLAP ->
                any(life -> isCurrent(life, now) && life.start() < call.from())
                        && !sometime(call, time -> overlaps(life -> life.mayRun(time)))
                        && !now.release().startsWith("bad")
                        && !mentionsRollback(call);
            case NEVER_OVERLAPPED ->
                call.number() == 0
                        && any(life -> life.start() < call.from() - MOMENT)
                        && longestOverlap(call.until(), false) < -TO_STAMP
                        && !now.release().startsWith("bad")
                        && !mentionsRollback(call);
            case NO_FAILURES -> now.touched().isEmpty() && now.calmSince() < now.trafficSince() && !now.isSpoiled();
            case GOOD_ANSWERS ->
                now.touched().isEmpty() && answers("good", now.trafficSince(), call.from() - MOMENT) >= call.number();
            case NO_EARLY_END ->
                !any(life -> life.did("crashed", call.until())) && now.touched().isEmpty();
            case AWAIT_LEADER ->
                call.failure().orElseThrow() instanceof IllegalArgumentException
                        && now.leaders().containsAll(call.words());
            case RUNNING_IDS, PROMOTE, AWAIT_ROLLBACK -> false;
        };
    }

    private static boolean mentionsRollback(Call call) {
        return String.valueOf(call.failure().orElseThrow().getMessage()).contains("awaitRollback");
    }

    /** Nothing has happened since a wait has called the job healthy. */
    private boolean followsAGreenWait(Call call) {
        Situation now = call.situation();
        return call.number() == now.count()
                && now.touched().isEmpty()
                && !now.isSpoiled()
                && calls.stream()
                        .anyMatch(wait ->
                                isGreenWait(wait) && now.calmSince() < wait.from() && wait.until() <= call.from());
    }

    private static boolean isGreenWait(Call call) {
        return call.claim() == Claim.AWAIT_HEALTHY && call.failure().isEmpty();
    }

    private boolean any(Predicate<Life> test) {
        return lives.stream().anyMatch(test);
    }

    private static boolean sometime(Call call, LongPredicate test) {
        return LongStream.iterate(call.until(), time -> time >= call.from(), time -> time - 10)
                .anyMatch(test);
    }

    private static boolean isCurrent(Life life, Situation now) {
        return life.release().equals(now.release());
    }

    private String instance(Life life) {
        return type.isEverywhere() ? life.node() : life.index();
    }

    /** Nomad does not want a job on a client that it has lost, or that was drained. */
    private int wanted(Call call) {
        return call.situation().count()
                - (type.isEverywhere() ? call.situation().touched().size() : 0);
    }

    /** How many instances may have served, outside of the nodes that the call leaves out. */
    private long mayServe(Call call, long time) {
        return lives.stream()
                .filter(life -> isCurrent(life, call.situation())
                        && life.mayRun(time)
                        && !life.isSick(time - TO_NOTICE_SICKNESS))
                .filter(life -> !call.words().contains(life.node()) && !isIsolated(life, call))
                .count();
    }

    private static boolean isIsolated(Life life, Call call) {
        return call.situation().isolated().equals(Optional.of(life.node()));
    }

    private boolean runsNoOther(Call call, long time) {
        Predicate<Life> runs = life -> life.surelyRuns(time) && !call.words().contains(life.node());
        return !overlaps(runs)
                && !any(runs.and(life -> !isCurrent(life, call.situation())))
                && lives.stream().filter(runs).count() <= call.situation().count();
    }

    /** How many processes have run for a while, and stay, on clients that Nomad has never lost. */
    private long staying(Call call, long time) {
        return lives.stream()
                .filter(life -> life.surelyRuns(time - MOMENT) && life.surelyRuns(time + TO_STOP))
                .filter(life -> !call.situation().touched().contains(life.node()))
                .count();
    }

    private boolean surelyServes(Call call, long since, int count) {
        List<Life> running = lives.stream()
                .filter(life -> life.last() >= since && life.start() <= call.until())
                .toList();
        return running.size() == count
                && count == call.situation().count()
                && running.stream().map(this::instance).distinct().count() == count
                && running.stream()
                        .allMatch(life -> isCurrent(life, call.situation())
                                && life.surelyRuns(since)
                                && life.surelyRuns(call.until())
                                && !life.isSick(call.until()));
    }

    private boolean overlaps(Predicate<Life> runs) {
        List<String> instances = lives.stream().filter(runs).map(this::instance).toList();
        return Set.copyOf(instances).size() < instances.size();
    }

    /** The longest time for which two allocations of one instance have run at once. If none have, the shortest pause between two, below zero. */
    private long longestOverlap(long until, boolean ofOneRelease) {
        return lives.stream()
                .flatMapToLong(one -> lives.stream()
                        .filter(other -> !other.allocation().equals(one.allocation())
                                && instance(other).equals(instance(one))
                                && (!ofOneRelease || other.release().equals(one.release())))
                        .mapToLong(other -> Math.min(until, Math.min(one.last(), other.last()))
                                - Math.max(one.start(), other.start())))
                .max()
                .orElse(Long.MIN_VALUE);
    }

    /** Nothing has held the update up, and a process of an earlier release still runs. */
    private boolean endsDuringAnUpdate(Call call) {
        Situation now = call.situation();
        return now.touched().isEmpty()
                && !now.isSpoiled()
                && now.calmSince() < call.from()
                && any(life -> !isCurrent(life, now) && life.surelyRuns(call.until() + TO_STAMP));
    }

    /** A client that was away needs longer, since it must find its servers first. */
    private static boolean isLeaving(Life life, Call call, long time) {
        long limit = call.situation().touched().contains(life.node()) ? TO_SETTLE : TO_STOP;
        return life.start() > time - MOMENT || (life.last() < time + limit && !isIsolated(life, call));
    }

    private boolean mayBeCanary(Life life, Call call) {
        return type == Case.Type.WITH_CANARY
                && !life.release().equals("0")
                && call.situation().isSpoiled();
    }

    /** How often each instance has done its work. */
    private Map<String, Long> finishes(Situation now, long until) {
        return lives.stream()
                .filter(life -> isCurrent(life, now) && life.did("finished", until))
                .collect(Collectors.groupingBy(this::instance, Collectors.counting()));
    }

    private boolean isCompleted(Call call, long time) {
        Map<String, Long> finishes = finishes(call.situation(), time);
        return finishes.size() == call.number()
                && finishes.values().stream().allMatch(times -> times == 1)
                && !any(life -> isCurrent(life, call.situation())
                        && life.surelyRuns(time)
                        && !life.did("finished", time)
                        && finishes.containsKey(instance(life)));
    }

    /** No work has ended where Nomad could not see it, or after the order to stop, and none goes on. */
    private boolean isPlainlyOver(Call call) {
        Situation now = call.situation();
        return lives.stream()
                .filter(life -> isCurrent(life, now))
                .allMatch(life -> life.last() < call.from()
                        && !(life.did("finished", life.last()) && now.touched().contains(life.node())));
    }

    private long answers(String kind, long from, long until) {
        return lives.stream().mapToLong(life -> life.times(kind, from, until)).sum();
    }

    /** One that has had requests, and has failed so shortly before the call that Consul still lists it. */
    private boolean isSickInstance(Call call) {
        return any(life -> life.isSick(call.from()) && life.times("bad", call.from(), call.from() + MOMENT / 4) > 0);
    }

    /** It has crashed young, after a wait had called it healthy, on a client that nothing else has hit. */
    private boolean endsEarly(Life life, Call call) {
        return life.did("crashed", call.from() - MOMENT)
                && life.last() - life.start() < EARLY - MOMENT
                && !call.situation().touched().contains(life.node())
                && calls.stream().anyMatch(wait -> isGreenWait(wait) && life.surelyRuns(wait.until()));
    }
}
