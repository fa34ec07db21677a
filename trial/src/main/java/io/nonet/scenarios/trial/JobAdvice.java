package io.nonet.scenarios.trial;

import static io.nonet.scenarios.trial.Disturbance.DRAINED_CLIENT;
import static io.nonet.scenarios.trial.Disturbance.FROZEN_AGENT;
import static io.nonet.scenarios.trial.Disturbance.ISOLATED_CLIENT;
import static io.nonet.scenarios.trial.Disturbance.KILLED_TASK;
import static io.nonet.scenarios.trial.Disturbance.LOST_CLIENT;
import static io.nonet.scenarios.trial.Disturbance.LOST_CONSUL_AGENT;
import static io.nonet.scenarios.trial.Disturbance.RESTARTED_DOCKER;
import static io.nonet.scenarios.trial.Disturbance.ROLLING_UPDATE;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.JobSpec;
import io.nonet.observe.Observation.JobTried.Advice;
import io.nonet.scenarios.workload.internal.JobParts;
import io.nonet.scenarios.workload.internal.JobService;
import io.nonet.topology.VersionFacts;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What to change in the file of a job that did not survive. Advises only what would have helped, and is not in the file yet. */
final class JobAdvice {
    /** Default of the clients' {@code max_kill_timeout}. */
    private static final long MAX_KILL_TIMEOUT = Duration.ofSeconds(30).toNanos();
    /** Disturbances after which the instances on one client are gone, or cannot be found. */
    private static final Set<Disturbance> CLIENT_DISTURBANCES = Set.of(
            DRAINED_CLIENT,
            LOST_CLIENT,
            ISOLATED_CLIENT,
            FROZEN_AGENT,
            RESTARTED_DOCKER,
            LOST_CONSUL_AGENT,
            Disturbance.CUT_OFF_CLIENT,
            Disturbance.REBOOTED_CLIENT,
            Disturbance.LOST_DATACENTER);

    private static final Rule ONE_AT_A_TIME = new Rule(
            "update",
            "Replace one instance at a time. Old instances stopped before new ones were healthy.",
            (symptoms, group, job) -> symptoms.disturbance() == ROLLING_UPDATE
                    && !isSystem(job)
                    && symptoms.failedDuringStop()
                    && !symptoms.mayHaveTwin()
                    && symptoms.instances() > 1
                    && stopsTooEarly(policy("Update", group, job)),
            """
                    update {
                      max_parallel = 1
                      health_check = "checks"
                    }""");

    private static final List<Rule> RULES = List.of(
            new Rule(
                    "spread",
                    "Spread the instances over the datacenters. All of them ran in the one that was lost.",
                    (symptoms, group, job) -> symptoms.disturbance() == Disturbance.LOST_DATACENTER
                            && symptoms.silent()
                            && symptoms.instances() > 1
                            && group.path("Spreads").isEmpty()
                            && job.path("Spreads").isEmpty(),
                    """
                    spread {
                      attribute = "${node.datacenter}"
                    }"""),
            new Rule(
                    "shutdown_delay",
                    "Keep tasks running for a while after Nomad removes their service from Consul. Requests failed"
                            + " because clients still used the addresses of stopped instances.",
                    (symptoms, group, job) -> symptoms.failedDuringStop() && !JobParts.delaysShutdown(group),
                    "shutdown_delay = \"5s\""),
            new Rule(
                    "kill_timeout",
                    "Give the task more time to shut down. Nomad killed it too early, and requests failed.",
                    (symptoms, group, job) -> symptoms.failedDuringStop()
                            && JobParts.delaysShutdown(group)
                            && tasks(group)
                                    .anyMatch(task -> symptoms.killed().equals(Optional.of(name(task)))
                                            && task.path("KillTimeout").asLong() < MAX_KILL_TIMEOUT),
                    """
                    task "TASK" {
                      kill_timeout = "30s"
                    }"""),
            new Rule(
                    "check",
                    "Add a health check. Without one Consul lists instances before they can answer, and requests fail.",
                    (symptoms, group, job) -> symptoms.failedDuringStop()
                            && servicesWithoutCheck(group).findAny().isPresent(),
                    """
                    service {
                      name = "SERVICE"
                      check {
                        type     = "http"
                        path     = "/"
                        interval = "2s"
                        timeout  = "1s"
                      }
                    }"""),
            new Rule(
                    "migrate",
                    "Move one instance at a time. Instances stopped before their replacements were healthy.",
                    (symptoms, group, job) -> symptoms.disturbance() == DRAINED_CLIENT
                            && !isSystem(job)
                            && symptoms.failedDuringStop()
                            && stopsTooEarly(policy("Migrate", group, job)),
                    """
                    migrate {
                      max_parallel = 1
                      health_check = "checks"
                    }"""),
            new Rule(
                    "update",
                    "Start a canary first. Old instances stopped before new ones were healthy.",
                    (symptoms, group, job) -> symptoms.disturbance() == ROLLING_UPDATE
                            && !isSystem(job)
                            && symptoms.failedDuringStop()
                            && symptoms.mayHaveTwin()
                            && (stopsTooEarly(policy("Update", group, job)) || symptoms.instances() == 1)
                            && policy("Update", group, job).path("Canary").asInt() == 0,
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
                    (symptoms, group, job) -> !symptoms.recovered() && isRescheduleLimited(group, job),
                    """
                    reschedule {
                      delay          = "5s"
                      delay_function = "constant"
                      unlimited      = true
                    }"""),
            new Rule(
                    "spread",
                    "Spread the instances over the clients. All of them ran on the client that was disturbed.",
                    (symptoms, group, job) -> CLIENT_DISTURBANCES.contains(symptoms.disturbance())
                            && symptoms.silent()
                            && symptoms.instances() > 1
                            && symptoms.onOneClient()
                            && symptoms.disturbance() != Disturbance.LOST_DATACENTER
                            && group.path("Spreads").isEmpty()
                            && job.path("Spreads").isEmpty(),
                    """
                    spread {
                      attribute = "${node.unique.name}"
                    }"""),
            new Rule(
                    "count",
                    "The service was down together with its only instance. Nonet saw it keep no data: if it keeps none in memory"
                            + " either, and may run twice, run two. Else say with --max-outage how long it may be down.",
                    (symptoms, group, job) -> (CLIENT_DISTURBANCES.contains(symptoms.disturbance())
                                    || symptoms.disturbance() == KILLED_TASK)
                            && (symptoms.silent() || symptoms.failedDuringStop())
                            && symptoms.instances() == 1
                            && symptoms.mayHaveTwin()
                            && !isSystem(job)
                            && group.path("Count").asInt(1) == 1,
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
    record Symptoms(
            Disturbance disturbance,
            int failed,
            boolean silent,
            boolean recovered,
            int instances,
            boolean onOneClient,
            Optional<String> killed,
            boolean mayHaveTwin) {
        /** Whether requests failed although Nomad only stopped instances. */
        private boolean failedDuringStop() {
            return failed > 0 && disturbance.kind == Kind.GRACEFUL;
        }
    }

    /**
     * A piece of advice.
     *
     * @param stanza the block or attribute to change
     * @param lines what to write into the group's block
     */
    private record Rule(String stanza, String why, Condition condition, String lines) {}

    private interface Condition {
        boolean holds(Symptoms symptoms, JsonNode group, JsonNode job);
    }

    /** @param nomad the version that schedules the job */
    static List<Advice> of(Symptoms symptoms, JobSpec spec, String nomad) {
        JsonNode job = spec.json();
        Stream<Advice> forGroups = job.path("TaskGroups").valueStream().flatMap(group -> RULES.stream()
                .filter(rule -> rule.condition().holds(symptoms, group, job))
                .map(rule -> new Advice(rule.stanza(), rule.why(), lines(rule, group, symptoms))));
        return Stream.concat(forGroups, forSystemJob(symptoms, spec, nomad).stream())
                .toList();
    }

    /** Before it has deployments for system jobs, Nomad reads only the job's own {@code update} block, not those of its groups. */
    private static Optional<Advice> forSystemJob(Symptoms symptoms, JobSpec spec, String nomad) {
        if (!isSystem(spec.json()) || symptoms.disturbance() != ROLLING_UPDATE || !symptoms.failedDuringStop()) {
            return Optional.empty();
        }
        if (VersionFacts.SYSTEM_DEPLOYMENTS.holdsFor(nomad)) {
            // A canary of a system job replaces the old instance, so it does not help.
            return JobParts.groups(spec).stream()
                    .filter(group -> stopsTooEarly(policy("Update", group, spec.json())))
                    .map(group -> new Advice(
                            ONE_AT_A_TIME.stanza(), ONE_AT_A_TIME.why(), lines(ONE_AT_A_TIME, group, symptoms)))
                    .findFirst();
        }
        JsonNode update = spec.json().path("Update");
        if (update.isObject() && update.path("MaxParallel").asInt(1) == 1) {
            return Optional.empty();
        }
        return Optional.of(new Advice(
                "update",
                "Update one client at a time. Nomad stopped several instances at once. In a system job, the block works only"
                        + " outside the groups.",
                """
                job "%s" {
                  update {
                    max_parallel = 1
                    stagger      = "30s"
                  }
                }""".formatted(spec.id())));
    }

    private static boolean isSystem(JsonNode job) {
        return job.path("Type").asText().equals("system");
    }

    /** Advice for a service that got no requests, and had no healthy instance: nothing that only helps single requests. */
    static List<Advice> forOutage(Symptoms symptoms, JobSpec spec, String nomad) {
        return of(symptoms, spec, nomad).stream()
                .filter(advice ->
                        !Set.of("shutdown_delay", "kill_timeout", "check").contains(advice.stanza()))
                .toList();
    }

    /** Advice for a job that survived: if no request failed while instances stopped, that may be luck. */
    static List<Advice> forSurvivor(Disturbance disturbance, int instances, JobSpec spec, String nomad) {
        Symptoms oneFailure = new Symptoms(disturbance, 1, false, true, instances, false, Optional.empty(), false);
        return instances == 0
                ? List.of()
                : of(oneFailure, spec, nomad).stream()
                        .filter(advice -> advice.stanza().equals("shutdown_delay"))
                        .map(advice -> new Advice(
                                advice.stanza(),
                                "No request failed this time, but some can: for a moment clients still use the address of an"
                                        + " instance that has stopped. Keep tasks running until Consul has told everybody.",
                                advice.lines()))
                        .toList();
    }

    /** What follows from the file alone: the changes that a failure during a drain or an update would lead to. */
    static List<Advice> forFile(JobSpec spec, String nomad) {
        Set<String> withServices = Stream.concat(JobService.inConsul(spec).stream(), JobService.inNomad(spec).stream())
                .map(JobService::group)
                .collect(Collectors.toSet());
        return JobParts.groups(spec).stream()
                .filter(group ->
                        withServices.contains(name(group)) && !spec.type().endsWith("batch"))
                .flatMap(group -> Stream.of(DRAINED_CLIENT, ROLLING_UPDATE)
                        .map(one -> new Symptoms(
                                one,
                                1,
                                false,
                                isSystem(spec.json()),
                                JobParts.count(group),
                                false,
                                Optional.empty(),
                                false))
                        .flatMap(symptoms ->
                                of(
                                        symptoms,
                                        spec.with(job ->
                                                job.putArray("TaskGroups").add(group)),
                                        nomad)
                                        .stream()))
                // The later sentences tell what was seen.
                .map(advice ->
                        new Advice(advice.stanza(), advice.why().replaceFirst("(?<=\\.) .*", ""), advice.lines()))
                .distinct()
                .toList();
    }

    private static String lines(Rule rule, JsonNode group, Symptoms symptoms) {
        String lines = rule.lines()
                .replace("TASK", symptoms.killed().orElse(""))
                .replace(
                        "SERVICE",
                        servicesWithoutCheck(group)
                                .findFirst()
                                .map(JobAdvice::name)
                                .orElse(""));
        return "group \"" + name(group) + "\" {\n" + lines.indent(2) + "}";
    }

    /** Whether a group's block shows that it keeps data, or that only one of it may run. */
    static boolean keepsDataOrWorksAlone(JsonNode group) {
        JsonNode disk = group.path("EphemeralDisk");
        Stream<JsonNode> mounts = tasks(group).flatMap(task -> Stream.of("volumes", "mount", "mounts")
                .flatMap(field -> task.path("Config").path(field).valueStream()));
        return disk.path("Sticky").asBoolean()
                || disk.path("Migrate").asBoolean()
                || group.path("StopAfterClientDisconnect").asLong() > 0
                || group.path("PreventRescheduleOnLost").asBoolean()
                || group.path("Disconnect").path("StopOnClientAfter").asLong() > 0
                || !group.path("Disconnect").path("Replace").asBoolean(true)
                || group.path("Scaling").path("Max").asInt() == 1
                || group.path("Volumes").valueStream().anyMatch(volume -> !volume.path("ReadOnly")
                        .asBoolean())
                || mounts.anyMatch(JobAdvice::isForData);
    }

    /** Whether a mount of the driver {@code docker} can be written to, and is no file of the allocation such as a template's. */
    private static boolean isForData(JsonNode mount) {
        String source =
                mount.isTextual() ? mount.asText() : mount.path("source").asText("");
        return !source.endsWith(":ro")
                && !mount.path("readonly").asBoolean()
                && !source.matches("(\\./)?(local|secrets)\\b.*");
    }

    /** A task that Nomad told to stop, and then killed since it was still running. */
    static Optional<String> killedTask(List<Allocation> allocations) {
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

    private static Stream<JsonNode> servicesWithoutCheck(JsonNode group) {
        return group.findValues("Services").stream()
                .flatMap(JsonNode::valueStream)
                .filter(service -> service.path("Checks").isEmpty());
    }

    /** A block of the group, or else of the job. */
    private static JsonNode policy(String block, JsonNode group, JsonNode job) {
        return group.hasNonNull(block) ? group.path(block) : job.path(block);
    }

    /** Whether instances may stop before new ones are healthy: several at once, or new ones without a check. */
    private static boolean stopsTooEarly(JsonNode strategy) {
        return strategy.path("MaxParallel").asInt(1) != 1
                || strategy.path("HealthCheck").asText().equals("task_states");
    }

    private static boolean isRescheduleLimited(JsonNode group, JsonNode job) {
        return !Job.reschedule(group, job).path("Unlimited").asBoolean(true);
    }

    private static Stream<JsonNode> tasks(JsonNode group) {
        return group.path("Tasks").valueStream();
    }

    private static String name(JsonNode part) {
        return part.path("Name").asText();
    }
}
