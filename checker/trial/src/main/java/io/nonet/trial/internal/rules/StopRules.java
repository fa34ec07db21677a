package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.CUT_OFF;
import static io.nonet.trial.internal.finding.FindingType.IGNORED_STOP_SIGNAL;
import static io.nonet.trial.internal.finding.FindingType.STOPPED_FIRST;
import static io.nonet.trial.internal.finding.FindingType.STOPPED_ON_RECONNECT;
import static io.nonet.trial.internal.round.DisturbanceEffect.DISCONNECTS_CLIENTS;
import static io.nonet.trial.internal.round.DisturbanceEffect.FREEZES_TASK;

import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.support.internal.MessageText;
import io.nonet.trial.internal.advice.ServiceAdvice;
import io.nonet.trial.internal.advice.ShutdownDelay;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.facts.ServiceFacts;
import io.nonet.trial.internal.facts.SlowAnswers;
import io.nonet.trial.internal.facts.StopSignal;
import io.nonet.trial.internal.facts.Symptoms;
import io.nonet.trial.internal.finding.AdviceKind;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.Requests;
import io.nonet.trial.internal.round.ServiceProbe;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The rules about how an instance stops. */
final class StopRules {
    private StopRules() {}

    /** A task did not end on its stop signal. */
    static final class IgnoredStopSignal implements Rule<GroupFacts> {
        @Override
        public void check(GroupFacts facts, Report report) {
            if (facts.job.substitutes().standIns() || facts.impact.has(FREEZES_TASK)) {
                return;
            }
            for (String task : facts.killed) {
                String text =
                        "Task " + task + " of " + facts.group + " did not end on its stop signal, and was killed after "
                                + facts.group.killTimeoutInWords(task) + ". ";
                report.add(IGNORED_STOP_SIGNAL, text + why(facts, task));
            }
        }

        private static String why(GroupFacts facts, String task) {
            if (facts.seen.disks().changes().stream()
                    .flatMap(change -> change.before().stream())
                    .anyMatch(disk -> disk.shells().contains(task))) {
                return "Its first process is a shell, which keeps the signal to itself: start the program with exec.";
            }
            boolean hadClients =
                    facts.services.stream().anyMatch(one -> !one.traffic.kept().isEmpty());
            return "The usual cause is a shell that starts the program without exec. Else the program has no handler for the signal, "
                    + (hadClients ? "waits for connections that callers keep open, " : "") + "or needs longer.";
        }
    }

    /** Nomad has stopped instances that had kept running while their clients were disconnected. */
    static final class StoppedOnReconnect implements Rule<GroupFacts> {
        @Override
        public void check(GroupFacts facts, Report report) {
            Group group = facts.group;
            if (!facts.impact.has(DISCONNECTS_CLIENTS) || !facts.hasSuffered() || group.plansForDisconnects()) {
                return;
            }
            report.add(
                    STOPPED_ON_RECONNECT,
                    "Nomad marked the allocations of " + group
                            + " as lost, and stopped them when their clients reconnected, before any replacement was healthy.");
            String why = "Let instances keep running when their client reconnects within this time.";
            if (group.takesDisconnectBlock()) {
                report.advise(
                        group, AdviceKind.DISCONNECT, why, ServiceAdvice.block("disconnect", "lost_after = \"1h\""));
            } else {
                report.advise(
                        group,
                        AdviceKind.MAX_CLIENT_DISCONNECT,
                        why + " From Nomad 1.8 on, write disconnect { lost_after = \"1h\" } instead.",
                        "max_client_disconnect = \"1h\"");
            }
            report.supersedesAdviceOf(Rule.OfSettings.class);
        }
    }

    /** Requests to an instance failed before the task with their service got its stop signal, and after another task had got its own. */
    static final class StoppedFirst implements Rule.OfSettings<GroupFacts> {
        /** Signals that are closer were sent together. */
        private static final Duration APART = Duration.ofMillis(200);

        @Override
        public void check(GroupFacts facts, Report report) {
            if (!facts.hasSuffered() || !facts.impact.stopsInstances() || facts.instances < 2) {
                return;
            }
            List<StopSignal> signals = StopSignal.of(facts.round, facts.seen);
            facts.services.stream()
                    .flatMap(service -> ServiceProbe.asked(facts.group, List.of(service.probe)).stream()
                            .flatMap(block ->
                                    signals.stream().filter(own -> block.task().equals(Optional.of(own.task()))))
                            .flatMap(own ->
                                    signals.stream().map(first -> new StopOrder(facts.group, service, first, own))))
                    .filter(StopOrder::explains)
                    .findFirst()
                    .ifPresent(order -> order.addTo(report));
        }

        /** @param own the signal of the task that has the service */
        private record StopOrder(Group group, ServiceFacts service, StopSignal first, StopSignal own) {
            boolean explains() {
                return first.allocation().equals(own.allocation())
                        && group.lastingTasks().contains(first.task())
                        && !first.task().equals(own.task())
                        && (waitsForFirst()
                                || group.shutdownDelay(first.task()).compareTo(group.shutdownDelay(own.task())) < 0)
                        && service.failed.stream()
                                .filter(request -> request.target().startsWith(own.client() + " "))
                                .map(Requests::end)
                                .anyMatch(end -> end >= first.nanos() && end < own.nanos() - APART.toNanos());
            }

            /** Whether Nomad removes the service only when the other task has ended, so that no delay of a task helps. */
            private boolean waitsForFirst() {
                return group.task(first.task()).filter(TaskBlock::isLeader).isPresent()
                        || group.task(own.task()).filter(TaskBlock::isSidecar).isPresent();
            }

            void addTo(Report report) {
                String text = "Nomad stopped task " + first.task() + " of " + group + " "
                        + Phrases.seconds(Duration.ofNanos(own.nanos() - first.nanos())) + " before task " + own.task()
                        + ", which has service " + service.probe.service() + ", and requests failed in between. ";
                String why = waitsForFirst()
                        ? "It stops a leader first and sidecars last, and removes the service of a task only in that task's turn."
                        : "The shutdown_delay of a task holds for no other.";
                report.add(STOPPED_FIRST, text + why);
                report.supersedesAdviceOf(CutOff.class, SettingsRules.NoShutdownDelay.class);
                if (!waitsForFirst()) {
                    report.advise(ShutdownDelay.ofHelper(group, first.task(), group.shutdownDelay(own.task())));
                }
            }
        }
    }

    /** A stop has cut off the requests of a slow service, although other instances went on. */
    static final class CutOff implements Rule.OfSettings<GroupFacts> {
        @Override
        public void check(GroupFacts facts, Report report) {
            if (!facts.hasSuffered() || !facts.impact.stopsInstances()) {
                return;
            }
            List<SlowAnswers> hit = facts.services.stream()
                    .filter(service -> facts.round.record.instances(service.probe) > 1)
                    .flatMap(service -> service.slow.stream())
                    .filter(slow -> slow.cutOff() > 0 && !slow.isOutlastedBy(facts.group))
                    .toList();
            for (SlowAnswers slow : hit) {
                String text = MessageText.count(slow.cutOff(), "request") + " of service "
                        + slow.requests().probe().service() + " broke off while under way. A response takes "
                        + Phrases.seconds(slow.answer()) + ", and the instance ended before that.";
                // A task that was killed has a note of its own.
                report.add(CUT_OFF, text + (facts.killed.isEmpty() ? signals(facts) : ""));
            }
            hit.stream().max(Comparator.comparing(SlowAnswers::answer)).ifPresent(slow -> {
                String why = "Keep tasks running until their slowest responses are sent.";
                report.advise(ShutdownDelay.advice(facts.group, slow.services(facts.group), slow.safeDelay(), why));
                report.supersedes(SettingsRules.NoShutdownDelay.class);
            });
        }

        private static String signals(GroupFacts facts) {
            return facts.group
                    .mainTasks()
                    .map(task -> "task " + task.name() + " with " + nameOf(task))
                    .collect(Collectors.joining(
                            ", and ",
                            " Nomad stops ",
                            ". If the program finishes its requests on another signal, make that its kill_signal."));
        }

        private static String nameOf(TaskBlock task) {
            if (!task.killSignal().isEmpty()) {
                return task.killSignal();
            }
            return task.driver().equals("docker") ? "SIGTERM, unless its image names another" : "SIGINT";
        }
    }

    /** No request has failed, although instances have stopped without a delay, and Nonet's clients could not keep their addresses. */
    static final class LuckyStop implements Rule.OfSettings<GroupFacts> {
        @Override
        public void check(GroupFacts facts, Report report) {
            boolean wasForced = facts.services.stream().anyMatch(service -> service.traffic.keepsStaleAddresses());
            if (!wasForced
                    && facts.failedRequests().findAny().isEmpty()
                    && Symptoms.of(facts).couldHandOver()) {
                String why = "Keep tasks running until all callers know that they stop.";
                ShutdownDelay.whereLacking(facts.group, facts.probes(), why).ifPresent(advice -> {
                    report.add(
                            FindingType.LUCKY_STOP,
                            "No request to " + facts.group
                                    + " failed this time, but some can: for a moment callers still use the address of an"
                                    + " instance that has stopped. Give it a shutdown_delay.");
                    report.advise(advice);
                });
            }
        }
    }

    /** The callers of a service come through Traefik, which learns of a stop much later than Nonet's own clients. */
    static final class PollingBalancer implements Rule<GroupFacts> {
        @Override
        public void check(GroupFacts facts, Report report) {
            if (!Symptoms.of(facts).couldHandOver()
                    || facts.round.record.traffic().stream()
                            .anyMatch(some -> some.probe().through().isPresent())) {
                return;
            }
            facts.group.services().stream()
                    .filter(service -> facts.round.record.isAimedAt(service.name())
                            && !ShutdownDelay.outlastsTraefik(facts.group, service))
                    .forEach(service -> report.add(
                            FindingType.POLLING_BALANCER,
                            service.origin(),
                            "The callers of service " + service.name()
                                    + " come through Traefik, which by default uses a stopped instance for up to 17 s, and its shutdown_delay is shorter."
                                    + " Test that with --through traefik."));
        }
    }
}
