package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.CANARY_USED;

import io.nonet.jobs.internal.model.Strategy;
import io.nonet.observe.Advice;
import io.nonet.trial.internal.advice.ReleaseAdvice;
import io.nonet.trial.internal.advice.RestartAdvice;
import io.nonet.trial.internal.advice.ServiceAdvice;
import io.nonet.trial.internal.advice.ShutdownDelay;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.facts.Symptom;
import io.nonet.trial.internal.facts.Symptoms;
import io.nonet.trial.internal.finding.AdviceKind;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Group;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The rules that advise how Nomad should place, update or stop a group. */
final class SettingsRules {
    /** Those for any disturbance, in the order of their advice. */
    static final Rule<Symptoms> ALL = Rule.all(
            new NoShutdownDelay(),
            new OneDatacenter(),
            new ShortKillTimeout(),
            new NoCanary(),
            new ParallelUpdate(),
            new LimitedReschedule(),
            new OneClient(),
            new SecondInstance(),
            new NoCheck(),
            new ShortStagger());

    private SettingsRules() {}

    /** Instances stop at the moment at which their service is removed. */
    static final class NoShutdownDelay implements Rule.OfSettings<Symptoms> {
        @Override
        public void check(Symptoms symptoms, Report report) {
            if (symptoms.failedInHandover() && !symptoms.have(Symptom.ONE_WRITER)) {
                String why = "Keep tasks running for a while after Nomad removes their service. Requests failed"
                        + " because callers still used the addresses of stopped instances.";
                ShutdownDelay.whereLacking(symptoms.group(), symptoms.probes(), why)
                        .ifPresent(report::advise);
            }
        }
    }

    /** All instances ran in the datacenter that was lost. */
    static final class OneDatacenter implements Rule.OfSettings<Symptoms> {
        @Override
        public void check(Symptoms symptoms, Report report) {
            if (symptoms.impact().has(DisturbanceEffect.HITS_DATACENTER) && symptoms.lackedASpread("datacenter")) {
                report.advise(ServiceAdvice.spread(
                        symptoms.group(), "${node.datacenter}", "datacenters", "in the one that was lost"));
            }
        }
    }

    /** Nomad has killed a task that was still shutting down. */
    static final class ShortKillTimeout implements Rule.OfSettings<Symptoms> {
        @Override
        public void check(Symptoms symptoms, Report report) {
            Group group = symptoms.group();
            if (symptoms.failedInHandover() && group.delaysShutdown()) {
                String why = "Give the task more time to shut down. Nomad killed it too early, and requests failed.";
                symptoms.killed()
                        .flatMap(group::task)
                        .flatMap(task -> group.longerKillTimeout(task.name())
                                .map(line -> ServiceAdvice.inTask(task.name(), line)))
                        .ifPresent(lines -> report.advise(group, AdviceKind.KILL_TIMEOUT, why, lines));
            }
        }
    }

    /** An update has stopped the only instance before its replacement was healthy, and one more instance would do no harm. */
    static final class NoCanary implements Rule.OfSettings<Symptoms> {
        @Override
        public void check(Symptoms symptoms, Report report) {
            Group group = symptoms.group();
            // A canary of a system job replaces the old instance.
            boolean mayGetOne = symptoms.have(Symptom.MAY_HAVE_TWIN) && !group.isSystem() && !group.hasCanary();
            boolean isOnlyOne = symptoms.instances() == 1
                    || (group.count() == 1 && group.block().update().stopsEarly());
            if (symptoms.wasDownInUpdate() && isOnlyOne && mayGetOne) {
                List<String> lines = new ArrayList<>(oneAtATime(group));
                lines.addAll(List.of("canary = 1", "auto_promote = true"));
                String why = "Start a canary first. Then the old instance runs until the new one is healthy.";
                report.advise(group, AdviceKind.CANARY_UPDATE, why, ServiceAdvice.settings("update", lines));
            }
        }

        /** The lines of the block {@code update} that a group lacks for that. */
        static List<String> oneAtATime(Group group) {
            Strategy update = group.block().update();
            List<String> lines = new ArrayList<>();
            if (update.maxParallel().orElse(1) != 1) {
                lines.add("max_parallel = 1");
            }
            if (!update.healthCheck().orElse("checks").equals("checks")) {
                lines.add("health_check = \"checks\"");
            }
            return lines;
        }
    }

    /** An update has stopped old instances too early, and another instance could have gone on serving. */
    static final class ParallelUpdate implements Rule.OfSettings<Symptoms> {
        @Override
        public void check(Symptoms symptoms, Report report) {
            Group group = symptoms.group();
            boolean helps =
                    group.isSystem() ? group.hasDeployments() : symptoms.instances() > 1 && !report.has(NoCanary.class);
            if (symptoms.wasDownInUpdate() && group.block().update().stopsEarly() && helps) {
                String why = "Replace one instance at a time, and wait until it is healthy.";
                report.advise(
                        group,
                        AdviceKind.SERIAL_UPDATE,
                        why,
                        ServiceAdvice.settings("update", NoCanary.oneAtATime(group)));
            }
        }
    }

    /** The job did not come back, and Nomad replaces its allocations only so often. */
    static final class LimitedReschedule implements Rule.OfSettings<Symptoms> {
        @Override
        public void check(Symptoms symptoms, Report report) {
            boolean isUnlimited =
                    symptoms.group().block().reschedule().isUnlimited().orElse(true);
            if (symptoms.have(Symptom.NOT_RECOVERED) && !isUnlimited) {
                String why =
                        "Let Nomad reschedule without a limit. It gave up on a failed allocation and did not replace it.";
                report.advise(symptoms.group(), AdviceKind.UNLIMITED_RESCHEDULE, why, RestartAdvice.WITHOUT_LIMIT);
            }
        }
    }

    /** All instances ran on the client that was disturbed. */
    static final class OneClient implements Rule.OfSettings<Symptoms> {
        @Override
        public void check(Symptoms symptoms, Report report) {
            if (symptoms.impact().has(DisturbanceEffect.HITS_CLIENT)
                    && symptoms.lackedASpread("unique")
                    && symptoms.have(Symptom.ON_ONE_CLIENT)) {
                report.advise(ServiceAdvice.spread(
                        symptoms.group(), "${node.unique.name}", "clients", "on the client that was disturbed"));
            }
        }
    }

    /** A service was down with its only instance, and a second would do no harm. */
    static final class SecondInstance implements Rule.OfSettings<Symptoms> {
        @Override
        public void check(Symptoms symptoms, Report report) {
            Group group = symptoms.group();
            boolean wasHit = Stream.of(
                            DisturbanceEffect.HITS_CLIENT,
                            DisturbanceEffect.HITS_DATACENTER,
                            DisturbanceEffect.KILLS_TASK)
                    .anyMatch(symptoms.impact()::has);
            boolean wasDown = symptoms.have(Symptom.SILENT) || symptoms.failedDuringStop();
            boolean isSingle = symptoms.instances() == 1 && group.block().count() == 1 && !group.isSystem();
            if (wasHit
                    && wasDown
                    && isSingle
                    && symptoms.have(Symptom.MAY_HAVE_TWIN)
                    && !symptoms.have(Symptom.PINNED)) {
                report.advise(advice(group));
            }
        }

        static Advice advice(Group group) {
            String why =
                    "Run two instances, if they may work side by side and keep no state in memory. Nonet saw none on disk.";
            return ServiceAdvice.inGroup(group, AdviceKind.SECOND_INSTANCE, why, "count = 2");
        }
    }

    /** A service has no check, so a new instance gets requests before it can answer. */
    static final class NoCheck implements Rule.OfSettings<Symptoms> {
        @Override
        public void check(Symptoms symptoms, Report report) {
            if (symptoms.failedInHandover()) {
                ServiceAdvice.check(symptoms.group(), symptoms.probes()).ifPresent(report::advise);
            }
        }
    }

    /** Before it has deployments for system jobs, Nomad paces their updates only by the job's own block {@code update}. */
    static final class ShortStagger implements Rule.OfSettings<Symptoms> {
        private static final Duration DEFAULT = Duration.ofSeconds(30);

        @Override
        public void check(Symptoms symptoms, Report report) {
            Group group = symptoms.group();
            if (!symptoms.wasDownInUpdate() || !group.isSystem() || group.hasDeployments()) {
                return;
            }
            boolean isOneAtATime = group.jobUpdate().isGiven()
                    && group.jobUpdate().maxParallel().orElse(1) == 1;
            if (!isOneAtATime || group.jobUpdate().stagger().orElse(DEFAULT).compareTo(DEFAULT) < 0) {
                String why = (isOneAtATime
                                ? "Wait longer between two clients. Nomad stopped the next instance before the last was healthy."
                                : "Update one client at a time. Nomad stopped several instances at once.")
                        + " In a system job, the block works only outside the groups.";
                List<String> lines = new ArrayList<>(isOneAtATime ? List.of() : List.of("max_parallel = 1"));
                if (group.jobUpdate().stagger().orElse(Duration.ZERO).compareTo(DEFAULT) < 0) {
                    lines.add("stagger = \"" + DEFAULT.toSeconds() + "s\"");
                }
                report.advise(ServiceAdvice.inJob(
                        group, AdviceKind.SERIAL_UPDATE, why, ServiceAdvice.settings("update", lines)));
            }
        }
    }

    /** Advises how a bad release does less harm. Of the usual advice only that for a gentle stop is left, if old instances went on serving. */
    static final class ReleaseSettings implements Rule<GroupFacts> {
        @Override
        public void check(GroupFacts facts, Report report) {
            facts.release.ifPresent(bad -> {
                boolean failedAtCanary = facts.group.hasCanary()
                        && report.found(CANARY_USED)
                        && facts.failedRequests().findAny().isPresent();
                ReleaseAdvice.Seen seen = new ReleaseAdvice.Seen(
                        bad.hasLostAll(), facts.mayHaveTwin(), facts.probes(), failedAtCanary, timeToComeBack(facts));
                ReleaseAdvice.of(facts.group, bad.release(), seen).forEach(report::advise);
                report.supersedes(NoCanary.class, ParallelUpdate.class, ShortStagger.class, LimitedReschedule.class);
                if (bad.release().lost() == 0 || bad.hasLostAll()) {
                    report.supersedesAdviceOf(Rule.OfSettings.class);
                }
            });
        }

        /** Returns the time from the start of the group's own way back. Those of other groups may come before and after it. */
        private static Duration timeToComeBack(GroupFacts facts) {
            return facts.seen
                    .down()
                    .flatMap(down -> facts.job.phases().stream()
                            .filter(phase -> phase.begin() < down.last())
                            .reduce((earlier, later) -> later)
                            .map(wayBack -> Duration.ofNanos(down.last() - wayBack.begin())))
                    .orElse(Duration.ZERO);
        }
    }
}
