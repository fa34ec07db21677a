package io.nonet.scenarios.trial;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.chaos.Injection;
import io.nonet.chaos.ServiceFault;
import io.nonet.chaos.VacuousFaultException;
import io.nonet.chaos.link.Effect;
import io.nonet.chaos.link.TaskOrder;
import io.nonet.scenarios.workload.Answered;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Slows or cuts the calls of one group to one service, which Consul goes on listing, and judges that group. */
final class BrokenDependency {
    /** In each direction: the most that Toxiproxy's effect allows. */
    private static final Duration LONGEST_DELAY = Duration.ofSeconds(4);

    private static final Duration SHORTEST_FAULT = Duration.ofSeconds(10);

    private final Stage stage;
    private final Dependency dependency;
    private final Group caller;
    private final Job job;
    private final String state;
    private final List<String> seen = new ArrayList<>();
    private boolean hasFailed;

    /** @param state such as {@code cut off} */
    private BrokenDependency(Stage stage, Dependency dependency, String state) {
        this.stage = stage;
        this.dependency = dependency;
        this.caller = dependency.caller();
        this.job = stage.jobs.of(caller);
        this.state = state;
    }

    /** An answer takes a third longer than Nonet's clients wait. */
    static void slow(Stage stage) {
        Duration delay = Collections.min(List.of(
                LONGEST_DELAY,
                Duration.ofMillis(Math.max(100, stage.limits.requestTimeout().toMillis() * 2 / 3))));
        each(stage, new Effect.Latency(delay, Duration.ZERO), "slower by " + Words.seconds(delay.multipliedBy(2)));
    }

    static void cut(Stage stage) {
        each(stage, new Effect.Drop(), "cut off");
    }

    private static void each(Stage stage, Effect effect, String state) {
        boolean isBack = true;
        for (Dependency dependency : stage.dependencies()) {
            BrokenDependency broken = new BrokenDependency(stage, dependency, state);
            if (!dependency.wasSeen()) {
                broken.notShown("it was never called. Send a request that needs it, with --request or --check");
            } else if (isBack) {
                isBack = broken.run(effect);
            } else {
                broken.notShown("the jobs had not recovered from the one before");
            }
        }
    }

    /** Returns whether the jobs work again. */
    private boolean run(Effect effect) {
        List<Answered> usual = requests(now() - Requests.LONG_ENOUGH.toNanos());
        Set<String> processes = processes();
        Duration time = Collections.max(
                List.of(SHORTEST_FAULT, stage.limits.requestTimeout().multipliedBy(3), toRestart()));
        Injection injection = stage.during(
                new ServiceFault(
                        TaskOrder.GROUP + caller.job + "/" + caller.name,
                        TaskOrder.SERVICE + dependency.service(),
                        effect,
                        true,
                        true),
                () -> {
                    stage.waits.hold(dependency.service() + " was " + state + " for " + time.toSeconds() + " s", time);
                });
        judgeAnswers(
                usual,
                requests(stage.provedAt()).stream()
                        .filter(request ->
                                request.startNanos() + request.latency().toNanos() < stage.heldUntil())
                        .toList());
        boolean isBack = stage.awaitBack().isEmpty() && stage.failing().isEmpty();
        stage.checkErrors().stream()
                .findFirst()
                .ifPresent(error -> note(false, "", "failed your check (" + error + ")"));
        note(processes().containsAll(processes), "did not restart", "was restarted");
        note(isBack, "recovered by itself", "did not recover by itself once it was back");
        try {
            injection.requireMetTraffic();
            String text = "While service " + dependency.service() + " was " + state + ", " + caller + " "
                    + String.join("; it ", seen) + ".";
            stage.found(
                    job,
                    dependency.mark(
                            hasFailed ? Findings.failure("dependency", text) : Findings.note("dependency", text)));
        } catch (VacuousFaultException e) {
            notShown("the fault was vacuous, since it met no call. --hold keeps it for longer");
        }
        return isBack;
    }

    /** The time that a {@code check_restart} of the group takes to act. */
    private Duration toRestart() {
        return caller.services.stream()
                .flatMap(service -> service.json().findValues("CheckRestart").stream()
                        .filter(JsonNode::isObject)
                        .flatMap(restart -> service.checks().stream().map(check -> check.cycle()
                                .multipliedBy(restart.path("Limit").asInt())
                                .plus(check.timeToCritical()))))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    /** A status of its own is an answer: a caller cannot be asked to have its dependency's data. That of a balancer is none. */
    private void judgeAnswers(List<Answered> usual, List<Answered> during) {
        if (during.isEmpty()) {
            seen.add("got no request that needs an answer");
            return;
        }
        boolean isDirect = stage.requestsSince(now()).stream()
                .map(some -> some.probe())
                .noneMatch(probe -> probe.reaches(caller) && probe.through().isPresent());
        long errors = during.stream()
                .filter(request -> request.error()
                        .filter(error -> error.matches("5\\d\\d|429|not serving"))
                        .filter(error -> isDirect || !error.matches("50[234]"))
                        .isPresent())
                .count();
        long unanswered = during.stream().filter(Answered::isFailure).count() - errors;
        note(
                unanswered == 0,
                "answered all " + during.size() + " requests, "
                        + (errors == 0 ? "" : errors + " of them with an error, ") + "in " + median(during)
                        + " ms in place of " + median(usual),
                "did not answer " + unanswered + " of " + during.size() + " requests, which took " + median(during)
                        + " ms in place of " + median(usual));
        if (unanswered > 0) {
            boolean wasUnlisted =
                    during.stream().anyMatch(request -> request.error().equals(Optional.of(ProbeClient.NO_INSTANCE)));
            stage.found(
                    job,
                    Findings.cause(
                            "waits-for-dependency",
                            wasUnlisted
                                    ? "No instance of " + caller + " stayed healthy without " + dependency.service()
                                            + ". Let its check ask only for the instance itself."
                                    : "Give the calls of " + caller + " to " + dependency.service()
                                            + " a time-out that, with all retries, is shorter than the "
                                            + Words.seconds(stage.limits.requestTimeout())
                                            + " that its own clients wait (--request-timeout)."));
        }
    }

    private void note(boolean isGood, String good, String bad) {
        seen.add(isGood ? good : bad);
        hasFailed |= !isGood;
    }

    private void notShown(String why) {
        stage.found(
                job,
                dependency.mark(Findings.note(
                        Findings.NOT_SHOWN,
                        "Not shown for the calls of " + caller + " to service " + dependency.service() + ": " + why
                                + ".")));
    }

    private List<Answered> requests(long since) {
        return stage.requestsSince(since).stream()
                .filter(some ->
                        some.probe().reaches(caller) && some.probe().call().protocol() != Probe.Protocol.TCP)
                .flatMap(some -> some.all().stream())
                .toList();
    }

    private static long median(List<Answered> requests) {
        return requests.stream()
                .mapToLong(request -> request.latency().toMillis())
                .sorted()
                .skip(requests.size() / 2)
                .findFirst()
                .orElse(0);
    }

    /** Changes whenever a task of the group starts again. */
    private Set<String> processes() {
        return job.running.running().stream()
                .filter(caller::has)
                .flatMap(one -> one.taskStates().entrySet().stream()
                        .map(task -> one.id() + task.getKey() + task.getValue().restarts()))
                .collect(Collectors.toSet());
    }

    private long now() {
        return stage.cluster.timeline().nanos();
    }
}
