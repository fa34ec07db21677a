package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.DOWNTIME;
import static io.nonet.trial.internal.finding.FindingType.LAST_EVENT;
import static io.nonet.trial.internal.finding.FindingType.ONLY_INSTANCE;
import static io.nonet.trial.internal.finding.FindingType.SINGLE_DOWNTIME;
import static io.nonet.trial.internal.round.DisturbanceEffect.BREAKS_RELEASE;

import io.nonet.jobs.internal.model.EventType;
import io.nonet.observe.Finding;
import io.nonet.observe.Location;
import io.nonet.trial.internal.advice.ServiceAdvice;
import io.nonet.trial.internal.advice.ShutdownDelay;
import io.nonet.trial.internal.facts.Downtime;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.facts.JobFacts;
import io.nonet.trial.internal.facts.RoundFacts;
import io.nonet.trial.internal.facts.TaskEvent;
import io.nonet.trial.internal.finding.AdviceKind;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.Requests;
import io.nonet.trial.internal.round.RoundRecord;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The rules about the time for which a single instance was down. */
final class DowntimeRules {
    private DowntimeRules() {}

    /** Tells what the outage of a single instance was made of. */
    static final class DowntimeParts implements Rule<Downtime> {
        @Override
        public void check(Downtime downtime, Report report) {
            String text = downtime.named().stream()
                    .map(part -> words(part, downtime.owner) + " " + Phrases.seconds(downtime.time(part)))
                    .collect(Collectors.joining(", ", "Downtime of " + downtime.owner.group + ": ", "."));
            report.add(DOWNTIME.finding(text, downtime.down.longest()));
        }

        private static String words(Downtime.Part part, GroupFacts facts) {
            return switch (part) {
                case SHUTDOWN_DELAY -> "shutdown_delay";
                case STOPPING -> facts.killed.isEmpty() ? "shutdown" : "kill_timeout";
                case HEARTBEAT -> "missed heartbeat (the servers' min_heartbeat_ttl and heartbeat_grace)";
                case CLIENT_AWAY ->
                    "waiting for " + Phrases.some(GroupRecord.clients(facts.seen.after()))
                            + " (as long as that is away)";
                case RESTART_DELAY -> "restart.delay";
                case RESCHEDULE_DELAY -> "reschedule.delay";
                case PREPARING -> "task setup";
                case STARTING ->
                    facts.lackedAService()
                            ? "startup and waiting for a dependency"
                            : facts.group.checks().isEmpty() ? "startup" : "startup and check interval";
                case OTHER -> "other";
            };
        }
    }

    /** Advises what shortens the outage of a single instance. Nothing does while it depends on its client. */
    static final class LongTimers implements Rule<Downtime> {
        private static final Duration WORTH_A_CHANGE = Duration.ofMillis(2500);

        /** Nomad refuses a shorter delay. */
        private static final Duration SHORTEST_RESCHEDULE = Duration.ofSeconds(5);

        @Override
        public void check(Downtime downtime, Report report) {
            GroupFacts facts = downtime.owner;
            Group group = facts.group;
            if (!facts.hasSuffered() || downtime.waitedForItsClient) {
                return;
            }
            Duration reschedule = downtime.time(Downtime.Part.RESCHEDULE_DELAY);
            if (isLong(reschedule.minus(SHORTEST_RESCHEDULE))) {
                String why =
                        "Replace a failed instance as soon as Nomad allows. It waited " + Phrases.seconds(reschedule);
                String lines = "reschedule {\n  delay = \"" + SHORTEST_RESCHEDULE.toSeconds() + "s\"\n}";
                report.advise(group, AdviceKind.QUICK_RESCHEDULE, why + ".", lines);
            }
            Duration restart = downtime.time(Downtime.Part.RESTART_DELAY);
            if (isLong(restart)) {
                String why = "Lower the restart delay. The task waited " + Phrases.seconds(restart)
                        + ". This helps only after a crash, and a task that keeps failing uses up its attempts sooner.";
                for (String task : downtime.restarted()) {
                    report.advise(
                            group,
                            AdviceKind.QUICK_RESTART,
                            why,
                            ServiceAdvice.inTask(task, "restart {\n  delay = \"1s\"\n}"));
                }
            }
            // Beside a second instance the delay helps.
            if (isLong(downtime.time(Downtime.Part.SHUTDOWN_DELAY)) && !facts.mayHaveTwin() && !group.hasCanary()) {
                report.advise(ShutdownDelay.none(group));
            }
            if (isLong(downtime.time(Downtime.Part.STARTING)) && !facts.lackedAService()) {
                group.services()
                        .forEach(service -> service.checks().stream()
                                .filter(ServiceAdvice::mayRunMoreOften)
                                .forEach(check -> report.advise(ServiceAdvice.interval(group, service, check))));
            }
        }

        private static boolean isLong(Duration time) {
            return time.compareTo(WORTH_A_CHANGE) >= 0;
        }
    }

    /** A single instance was down while it started again. */
    static final class OnlyInstance implements Rule<GroupFacts> {
        @Override
        public void check(GroupFacts facts, Report report) {
            boolean wasInterrupted = facts.events.have(EventType.STARTED) && facts.impact.kind() != Kind.INDIRECT;
            if (facts.hasSuffered() && facts.isSingle && wasInterrupted && !facts.impact.has(BREAKS_RELEASE)) {
                String text = "Nothing answers for the only instance of " + facts.group;
                report.add(ONLY_INSTANCE, text + " while Nomad restarts or replaces it.");
                report.supersedes(LastEvent.class);
            }
        }
    }

    /** If nothing explains why requests failed, it tells what came just before. */
    static final class LastEvent implements Rule<GroupFacts> {
        @Override
        public void check(GroupFacts facts, Report report) {
            if (!facts.hasSuffered() || facts.impact.has(BREAKS_RELEASE)) {
                return;
            }
            facts.failedRequests()
                    .map(Requests::end)
                    .min(Comparator.naturalOrder())
                    .flatMap(nanos -> facts.round.record.timeZero().map(zero -> zero.plusNanos(nanos)))
                    .flatMap(failure -> facts.round
                            .events()
                            .filter(one -> one.time().isBefore(failure))
                            .max(Comparator.comparing(TaskEvent::time)))
                    .map(one -> "Nonet knows no cause. The last event before the first request to " + facts.group
                            + " failed was \"" + one.message() + "\", of " + one.subject() + ".")
                    .ifPresent(text -> report.add(LAST_EVENT, text));
        }
    }

    /** Marks the blocks whose failures are nothing but the downtime of a single instance. */
    static final class SingleDowntime implements Rule<JobFacts> {
        private final Rule<JobFacts> failures;

        /** @param failures the rules that find failures */
        SingleDowntime(Rule<JobFacts> failures) {
            this.failures = failures;
        }

        @Override
        public void check(JobFacts job, Report report) {
            // A check_restart that does not work is a fault of its own.
            boolean isWatched = job.groups.stream()
                    .flatMap(one -> one.group.checks().stream())
                    .anyMatch(check -> check.timeToRestart().isPresent());
            if (job.limits.recovery()
                    || (isWatched && report.found(FindingType.HANGS))
                    || job.round.record.groups().stream().noneMatch(seen -> wasDown(job.round.record, seen))) {
                return;
            }
            Set<Optional<Location>> blocks = failing(report);
            JobFacts recovering = new JobFacts(new RoundFacts(job.round.record.withRecovery()), job.record);
            blocks.removeAll(failing(Report.of(failures, recovering)));
            for (Optional<Location> block : blocks) {
                String text = "With --recovery this downtime of a single instance is accepted.";
                report.add(new Finding(
                        SINGLE_DOWNTIME.id(),
                        Finding.NOTE,
                        text,
                        Optional.empty(),
                        Optional.empty(),
                        block,
                        Optional.empty()));
            }
        }

        private static boolean wasDown(RoundRecord round, GroupRecord seen) {
            return round.isSingle(seen.group()) && !round.downFor(seen).isZero();
        }

        private static Set<Optional<Location>> failing(Report report) {
            return report.findings(Finding.FAILURE)
                    .filter(one -> FindingType.gravityOf(one) == FindingType.Gravity.TEMPORARY)
                    .map(Finding::location)
                    .collect(Collectors.toCollection(LinkedHashSet::new));
        }
    }

    /** Tells why a single instance that was down gets no advice to run a second. */
    static final class NoSecondInstance implements Rule<GroupFacts> {
        @Override
        public void check(GroupFacts facts, Report report) {
            if (facts.isSingle && facts.hasSuffered() && !facts.group.isSystem()) {
                reason(facts)
                        .ifPresent(reason -> report.add(
                                FindingType.NO_SECOND_INSTANCE,
                                "Nonet does not advise a higher count for " + facts.group + ", since " + reason + "."));
            }
        }

        private static Optional<String> reason(GroupFacts facts) {
            return facts.whyNoTwin().or(() -> facts.seen.pinnedTo().map(any -> "only one client can run it"));
        }
    }
}
