package io.nonet.trial.internal.advice;

import static io.nonet.trial.internal.round.Trait.DRAINS;
import static io.nonet.trial.internal.round.Trait.HITS_CLIENT;
import static io.nonet.trial.internal.round.Trait.HITS_DATACENTER;
import static io.nonet.trial.internal.round.Trait.KILLS_TASK;
import static io.nonet.trial.internal.round.Trait.UPDATES;

import io.nonet.client.nomad.Allocation;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.observe.Observation.JobTried.Advice;
import io.nonet.topology.VersionFacts;
import io.nonet.trial.internal.round.Findings;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.ServiceProbe;
import io.nonet.trial.internal.round.Trait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** What to change in the file of a job that did not survive. Advises only what would have helped, and is not in the file yet. */
public final class JobAdvice {

    /** For callers to learn that an instance is leaving. */
    private static final Duration DELAY = Duration.ofSeconds(5);

    /** Nomad's default. */
    private static final Duration STAGGER = Duration.ofSeconds(30);

    private static final Rule ONE_AT_A_TIME = new Rule(
            "update",
            "Replace one instance at a time. Old instances stopped before new ones were healthy.",
            (symptoms, group) -> symptoms.has(UPDATES)
                    && !group.isSystem()
                    && symptoms.failedDuringStop()
                    && !symptoms.mayHaveTwin()
                    && symptoms.instances() > 1
                    && group.block().update().stopsEarly(),
            """
                    update {
                      max_parallel = 1
                      health_check = "checks"
                    }""");

    private static final List<Rule> RULES = List.of(
            new Rule(
                    "spread",
                    "Spread the instances over the datacenters. All of them ran in the one that was lost.",
                    (symptoms, group) -> symptoms.has(HITS_DATACENTER)
                            && symptoms.silent()
                            && group.count() > 1
                            && !group.block().isSpread(),
                    """
                    spread {
                      attribute = "${node.datacenter}"
                    }"""),
            new Rule(
                    "kill_timeout",
                    "Give the task more time to shut down. Nomad killed it too early, and requests failed.",
                    (symptoms, group) -> symptoms.failedBesideOthers(group)
                            && group.delaysShutdown()
                            && group.block().tasks().stream()
                                    .anyMatch(task -> symptoms.killed().equals(Optional.of(task.name()))
                                            && task.killTimeout().compareTo(Group.MAX_KILL_TIMEOUT) < 0),
                    """
                    task "TASK" {
                      kill_timeout = "30s"
                    }"""),
            new Rule(
                    "update",
                    "Start a canary first. Old instances stopped before new ones were healthy.",
                    (symptoms, group) -> symptoms.has(UPDATES)
                            && !group.isSystem()
                            && symptoms.failedDuringStop()
                            && symptoms.mayHaveTwin()
                            && (group.block().update().stopsEarly() || symptoms.instances() == 1)
                            && group.block().update().canary().orElse(0) == 0,
                    """
                    update {
                      max_parallel = 1
                      health_check = "checks"
                      canary       = 1
                      auto_promote = true
                    }"""),
            ONE_AT_A_TIME,
            new Rule(
                    "reschedule",
                    "Let Nomad reschedule without a limit. It gave up on a failed allocation and did not replace it.",
                    (symptoms, group) -> !symptoms.recovered()
                            && !group.block().reschedule().isUnlimited().orElse(true),
                    RestartAdvice.WITHOUT_LIMIT),
            new Rule(
                    "spread",
                    "Spread the instances over the clients. All of them ran on the client that was disturbed.",
                    (symptoms, group) -> symptoms.has(HITS_CLIENT)
                            && symptoms.silent()
                            && group.count() > 1
                            && symptoms.onOneClient()
                            && !group.block().isSpread(),
                    """
                    spread {
                      attribute = "${node.unique.name}"
                    }"""),
            new Rule(
                    "count",
                    "The service was down together with its only instance. Nonet saw it keep no data: if it keeps none in memory"
                            + " either, and may run twice, run two. Else say with --max-outage how long it may be down.",
                    (symptoms, group) ->
                            (symptoms.has(HITS_CLIENT) || symptoms.has(HITS_DATACENTER) || symptoms.has(KILLS_TASK))
                                    && (symptoms.silent() || symptoms.failedDuringStop())
                                    && symptoms.instances() == 1
                                    && symptoms.mayHaveTwin()
                                    && !group.isSystem()
                                    && group.block().count() == 1,
                    "count = 2"));

    private JobAdvice() {}

    /**
     * What happened to a job that did not survive.
     *
     * @param failed the number of failed requests
     * @param silent whether no client got an answer for too long
     * @param recovered whether the job got all its allocations back
     * @param instances the number of instances of the service that got requests; 0 without one
     * @param onOneClient whether all allocations ran on one client
     * @param killed a task that Nomad killed since it did not stop in time
     * @param mayHaveTwin whether a second instance would do no harm, not even for a moment
     */
    public record Symptoms(
            Impact impact,
            int failed,
            boolean silent,
            boolean recovered,
            int instances,
            boolean onOneClient,
            Optional<String> killed,
            boolean mayHaveTwin) {
        /** Whether requests failed although Nomad only stopped instances. */
        private boolean failedDuringStop() {
            return failed > 0 && impact.kind() == Kind.GRACEFUL;
        }

        /** The same while another instance could have answered. Else no gentler stop helps. */
        private boolean failedBesideOthers(Group group) {
            return failedDuringStop()
                    && (instances > 1
                            || group.isSystem()
                            || (has(UPDATES) && group.block().update().canary().orElse(0) > 0));
        }

        private boolean has(Trait trait) {
            return impact.has(trait);
        }
    }

    /**
     * A piece of advice.
     *
     * @param stanza the block or attribute to change
     * @param lines what to write into the group's block
     */
    private record Rule(String stanza, String why, BiPredicate<Symptoms, Group> condition, String lines) {}

    /** For a group that got no request of the user. */
    public static List<Advice> of(Symptoms symptoms, Group group) {
        return of(symptoms, group, List.of());
    }

    /** For a group that these probes reach. */
    public static List<Advice> of(Symptoms symptoms, Group group, List<ServiceProbe> probes) {
        List<Advice> advice = new ArrayList<>();
        if (symptoms.failedBesideOthers(group)) {
            delay(
                            group,
                            probes,
                            "Keep tasks running for a while after Nomad removes their service. Requests failed"
                                    + " because callers still used the addresses of stopped instances.")
                    .ifPresent(advice::add);
        }
        RULES.stream()
                .filter(rule -> rule.condition().test(symptoms, group))
                .forEach(rule -> advice.add(advice(rule, group, symptoms)));
        if (symptoms.failedBesideOthers(group)) {
            ServiceAdvice.check(group, probes).ifPresent(advice::add);
        }
        forSystemJob(symptoms, group).ifPresent(advice::add);
        return advice;
    }

    private static Optional<Advice> delay(Group group, List<ServiceProbe> probes, String why) {
        List<ServiceBlock> lacking = ShutdownDelay.lacking(group, ServiceProbe.asked(group, probes));
        return lacking.isEmpty() ? Optional.empty() : Optional.of(ShutdownDelay.advice(group, lacking, DELAY, why));
    }

    /** Before it has deployments for system jobs, Nomad reads only the job's own {@code update} block, not those of its groups. */
    private static Optional<Advice> forSystemJob(Symptoms symptoms, Group group) {
        if (!group.isSystem() || !symptoms.has(UPDATES) || !symptoms.failedDuringStop()) {
            return Optional.empty();
        }
        if (VersionFacts.SYSTEM_DEPLOYMENTS.holdsFor(group.nomad())) {
            // A canary of a system job replaces the old instance, so it does not help.
            return Optional.of(advice(ONE_AT_A_TIME, group, symptoms))
                    .filter(any -> group.block().update().stopsEarly());
        }
        boolean isOneAtATime =
                group.jobUpdate().isGiven() && group.jobUpdate().maxParallel().orElse(1) == 1;
        if (isOneAtATime && group.jobUpdate().stagger().orElse(STAGGER).compareTo(STAGGER) >= 0) {
            return Optional.empty();
        }
        return Optional.of(new Advice(
                "update",
                (isOneAtATime
                                ? "Wait longer between two clients. Nomad stopped the next instance before the last was healthy."
                                : "Update one client at a time. Nomad stopped several instances at once.")
                        + " In a system job, the block works only outside the groups.",
                """
                job "%s" {
                  update {
                    max_parallel = 1
                    stagger      = "30s"
                  }
                }""".formatted(group.job()),
                Findings.location(group.origin())));
    }

    /** Advice for a service that got no requests, and had no healthy instance: nothing that only helps single requests. */
    public static List<Advice> forOutage(Symptoms symptoms, Group group) {
        return of(symptoms, group).stream()
                .filter(advice ->
                        !Set.of("shutdown_delay", "kill_timeout", "check").contains(advice.stanza()))
                .toList();
    }

    /**
     * Advice for a group that got requests, of which none failed: while instances stopped, that may be luck.
     *
     * @param instances the number that its service has
     */
    public static List<Advice> forSurvivor(Impact impact, Group group, int instances, List<ServiceProbe> probes) {
        Symptoms oneFailure = new Symptoms(impact, 1, false, true, instances, false, Optional.empty(), false);
        if (!oneFailure.failedBesideOthers(group)) {
            return List.of();
        }
        return delay(
                        group,
                        probes,
                        "No request failed this time, but some can: for a moment callers still use the address of an"
                                + " instance that has stopped. Keep tasks running until all callers know that.")
                .stream()
                .toList();
    }

    /** What follows from the file alone: the changes that a failure during a drain or an update would lead to. */
    public static List<Advice> forFile(JobModel job, String nomad) {
        return job.groups().stream()
                .filter(block -> !block.lastingServices().isEmpty() && !job.isBatch())
                .map(block -> Group.of(job, block, block.count(), nomad))
                .flatMap(group -> Stream.of(DRAINS, UPDATES)
                        .map(trait -> new Symptoms(
                                Impact.of(Kind.GRACEFUL, trait),
                                1,
                                false,
                                job.isSystem(),
                                instances(job, group),
                                false,
                                Optional.empty(),
                                false))
                        .flatMap(symptoms -> of(symptoms, group).stream()))

                // The later sentences tell what was seen.
                .map(advice -> new Advice(
                        advice.stanza(),
                        advice.why().replaceFirst("(?<=\\.) .*", ""),
                        advice.lines(),
                        advice.location()))
                .distinct()
                .toList();
    }

    /** Of the groups in a file that share a service with this one. */
    private static int instances(JobModel job, Group group) {
        return job.groups().stream()
                .filter(block -> block.lastingServices().stream().anyMatch(service -> group.provides(service.name())))
                .mapToInt(GroupBlock::count)
                .sum();
    }

    private static Advice advice(Rule rule, Group group, Symptoms symptoms) {
        String lines = rule.lines().replace("TASK", symptoms.killed().orElse(""));
        return ServiceAdvice.inGroup(group, rule.stanza(), rule.why(), lines);
    }

    /** Whether a group's block shows that it keeps data, or that only one of it may run. */
    public static boolean keepsDataOrWorksAlone(GroupBlock group) {
        return group.disk().moves()
                || Stream.of(group.disconnect().block(), group.disconnect().older())
                        .anyMatch(settings -> !settings.stopAfter().isZero() || !settings.replaces())
                || group.mostInstances().equals(Optional.of(1))
                || group.volumes().stream().anyMatch(volume -> !volume.isReadOnly())
                || group.tasks().stream()
                        .flatMap(task -> task.mounts().stream())
                        .anyMatch(JobAdvice::isForData);
    }

    /** Whether a mount of the driver {@code docker} can be written to, and is no file of the allocation such as a template's. */
    private static boolean isForData(TaskBlock.Mount mount) {
        return !mount.isReadOnly() && !mount.source().matches("(\\./)?(local|secrets)\\b.*");
    }

    /** A task that Nomad told to stop, and then killed since it was still running. */
    public static Optional<String> killedTask(List<Allocation> allocations) {
        return allocations.stream()
                .flatMap(allocation -> allocation.taskStates().entrySet().stream())
                .filter(task -> task.getValue().events().stream()
                        .dropWhile(event -> !event.type().equals("Killing"))
                        .anyMatch(event -> event.type().equals("Terminated")
                                && ("9".equals(event.details().get("signal"))
                                        || "137".equals(event.details().get("exit_code")))))
                .map(Map.Entry::getKey)
                .findFirst();
    }
}
