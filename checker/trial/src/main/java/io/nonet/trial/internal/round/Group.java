package io.nonet.trial.internal.round;

import static java.util.Objects.requireNonNullElse;

import io.nonet.client.consul.CheckStatus;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.TaskState;
import io.nonet.jobs.internal.mistakes.LostBehaviour;
import io.nonet.jobs.internal.model.CheckBlock;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.Origin;
import io.nonet.jobs.internal.model.ProxyBlock;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.jobs.internal.model.Strategy;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.placement.Placement;
import io.nonet.scenarios.workload.AllocationHealth;
import io.nonet.topology.Topology;
import io.nonet.topology.versions.internal.VersionFacts;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A task group of a job under test, with its count and settings. Only groups that get allocations have one.
 *
 * @param job the job's id
 * @param isSystem whether it runs on each client, in a job of the type {@code system} or {@code sysbatch}
 * @param count the number of its instances in this cluster
 * @param jobUpdate the job's own block {@code update}
 * @param nomad the version of Nomad that schedules it
 * @param isVersionAssumed whether the user has named none, so that this version stands in for a current one
 * @param mayMeet what this version may then do for it, unlike a current one
 */
public record Group(
        String job,
        boolean isSystem,
        Strategy jobUpdate,
        GroupBlock block,
        int count,
        String nomad,
        boolean isBatch,
        ClientTimes clients,
        boolean isVersionAssumed,
        List<LostBehaviour> mayMeet) {

    /** How long a caller goes on using an instance that has left the catalog. */
    public static final Duration CALLERS_LAG = Duration.ofSeconds(1);

    /** What a program gets to start. */
    public static final Duration TO_START = Duration.ofSeconds(15);

    private static final Pattern NAMES_CONSUL = Pattern.compile("(?i)consul|\\b(850[0-3]|8600)\\b");

    private static final Duration USUAL_KILL_TIMEOUT = Duration.ofSeconds(5);

    /** Default of the block {@code update}. */
    private static final Duration PROGRESS_DEADLINE = Duration.ofMinutes(10);

    public Group {
        // Rounds of earlier releases lack it.
        clients = requireNonNullElse(clients, ClientTimes.DEFAULT);
        mayMeet = List.copyOf(mayMeet);
    }

    public static Group of(JobModel job, GroupBlock block, int count, String nomad) {
        return new Group(
                job.id(),
                job.isEverywhere(),
                job.update(),
                block,
                count,
                nomad,
                job.isBatch(),
                ClientTimes.DEFAULT,
                false,
                List.of());
    }

    /** Returns the groups that these jobs would have in a cluster, before Nomad has planned them. */
    public static List<Group> allOf(List<JobModel> jobs, Topology topology) {
        return jobs.stream()
                .flatMap(job -> job.groups().stream()
                        .map(group -> of(
                                job,
                                group,
                                group.count()
                                        * (job.isEverywhere()
                                                ? topology.nomadClients().size()
                                                : 1),
                                Placement.scheduler(topology))))
                .filter(group -> group.count() > 0)
                .toList();
    }

    /** Returns this group as it is in a job that Nomad has launched from its own. */
    public Group in(String launch) {
        return new Group(launch, isSystem, jobUpdate, block, count, nomad, isBatch, clients, isVersionAssumed, mayMeet);
    }

    /** Returns this group on clients with these settings. */
    public Group on(ClientTimes times) {
        return new Group(job, isSystem, jobUpdate, block, count, nomad, isBatch, times, isVersionAssumed, mayMeet);
    }

    /** Returns this group for a user who has named no version. */
    public Group onAssumedVersion(List<LostBehaviour> lost) {
        return new Group(job, isSystem, jobUpdate, block, count, nomad, isBatch, clients, true, lost);
    }

    /** Whether advice should use the block {@code disconnect}. Nonet translates it for the default version, unless that was named. */
    public boolean takesDisconnectBlock() {
        return isVersionAssumed || VersionFacts.DISCONNECT_BLOCK.holdsFor(nomad);
    }

    public String name() {
        return block.name();
    }

    public Origin origin() {
        return block.origin();
    }

    /** What it has in common with the same group in another version of its job. */
    public List<String> id() {
        return List.of(job, name());
    }

    /** The services that each instance registers, in Consul or Nomad. */
    public List<ServiceBlock> services() {
        return block.lastingServices();
    }

    public boolean has(Allocation allocation) {
        return allocation.jobId().equals(job) && allocation.taskGroup().equals(name());
    }

    public boolean provides(String service) {
        return services().stream().anyMatch(own -> own.name().equals(service));
    }

    public boolean looksUp(Group other) {
        return block.lookups().stream()
                .anyMatch(lookup -> other.services().stream().anyMatch(service -> service.isFoundBy(lookup)));
    }

    /** The names of the tasks that run for as long as their allocation: first the main tasks, then the sidecars, then Envoy. */
    public List<String> lastingTasks() {
        Stream<String> own = block.tasks().stream()
                .filter(TaskBlock::lasts)
                .sorted(Comparator.comparing(task -> !task.isMain()))
                .map(TaskBlock::name);
        Stream<String> ofEnvoy = services().stream()
                .filter(service -> !service.hasVariableInName())
                .flatMap(service -> service.proxy().map(ProxyBlock::taskName).stream());
        return Stream.concat(own, ofEnvoy).distinct().toList();
    }

    /** The health of an instance with all its tasks. Nomad reports an allocation as running while one of them does. */
    public AllocationHealth withTasks(AllocationHealth health) {
        Map<String, TaskState> states = health.allocation().taskStates();
        return !health.isHealthy()
                ? health
                : new AllocationHealth(
                        health.allocation(),
                        lastingTasks().stream()
                                .filter(task -> !states.containsKey(task)
                                        || !states.get(task).state().equals("running"))
                                .map(task -> "its task " + task + " does not run")
                                .toList());
    }

    /** For how long its tasks go on after their services were removed: its own {@code shutdown_delay}, and the longest of a task. */
    public Duration shutdownDelay() {
        return block.tasks().stream()
                .map(TaskBlock::shutdownDelay)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO)
                .plus(block.shutdownDelay());
    }

    /**
     * Returns for how long an instance goes on after one of its services was removed. Nomad removes the services of a task only when it
     * stops that task, which is after the group's delay.
     */
    public Duration shutdownDelay(ServiceBlock service) {
        return service.task().map(this::shutdownDelay).orElseGet(this::shutdownDelay);
    }

    /** Whether an instance may stop while callers still use it for this service. */
    public boolean stopsTooSoon(ServiceBlock service) {
        return shutdownDelay(service).compareTo(CALLERS_LAG) < 0;
    }

    /** Whether its instances outlast one of their services. */
    public boolean delaysShutdown() {
        return services().stream().anyMatch(service -> !shutdownDelay(service).isZero());
    }

    /** A task's own {@code shutdown_delay}, which Nomad waits for between its event {@code Killing} and the signal. */
    public Duration shutdownDelay(String task) {
        return task(task).map(TaskBlock::shutdownDelay).orElse(Duration.ZERO);
    }

    /** How long Nomad lets a task take to stop. */
    public Duration killTimeout(String task) {
        return Collections.min(List.of(askedKillTimeout(task), clients.maxKillTimeout()));
    }

    /** The longest of its tasks. */
    public Duration killTimeout() {
        return block.tasks().stream()
                .map(task -> killTimeout(task.name()))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    private Duration askedKillTimeout(String task) {
        return task(task)
                .map(TaskBlock::killTimeout)
                .filter(time -> !time.isZero())
                .orElse(USUAL_KILL_TIMEOUT);
    }

    /** That time with the setting that decides it, such as {@code its kill_timeout of 5.0 s}. */
    public String killTimeoutInWords(String task) {
        return (killTimeout(task).equals(askedKillTimeout(task))
                        ? "its kill_timeout of "
                        : "the clients' max_kill_timeout of ")
                + Phrases.seconds(killTimeout(task));
    }

    /** The line that gives a task all the time to stop that its clients grant; empty if it has that. */
    public Optional<String> longerKillTimeout(String task) {
        long granted = clients.maxKillTimeout().toSeconds();
        // Nomad refuses one that is longer than the deadline.
        long seconds = Math.min(granted, Math.max(30, deploymentDeadline().toSeconds()));
        return killTimeout(task).toSeconds() < seconds
                ? Optional.of("kill_timeout = \"" + seconds + "s\"")
                : Optional.empty();
    }

    /** Whether Nomad can follow the health of its new instances. */
    public boolean hasDeployments() {
        return !isSystem || VersionFacts.SYSTEM_DEPLOYMENTS.holdsFor(nomad);
    }

    /** Whether its deployments wait for a check to pass. */
    public boolean awaitsChecks() {
        return block.update().healthCheck().orElse("checks").equals("checks")
                && services().stream()
                        .flatMap(service -> service.checks().stream())
                        .anyMatch(check -> !check.accepts(CheckStatus.CRITICAL));
    }

    /**
     * When Nomad gives up on a version of which no instance gets healthy, at the latest: {@code shouldFailEarly} and {@code watch} in
     * {@code nomad/deploymentwatcher/deployment_watcher.go}.
     */
    public Duration deploymentDeadline() {
        Duration progress = block.update().progressDeadline().orElse(PROGRESS_DEADLINE);
        return progress.isZero() || block.reschedule().isOff()
                ? block.update().healthyDeadline().orElse(Strategy.HEALTHY_DEADLINE)
                : progress;
    }

    /** Whether Nomad gives a version up before that deadline if its instances fail: it replaces none, or only so many. */
    private boolean mayGiveUpEarly() {
        return block.update().progressDeadline().equals(Optional.of(Duration.ZERO))
                || !block.reschedule().isUnlimited().orElse(true);
    }

    /**
     * How long to wait for Nomad to give up a version that has stopped all old instances, before the deadline alone decides whether the
     * outage is too long.
     */
    public Duration timeToGiveUp(Limits limits) {
        return limits.maxOutage()
                .filter(limit -> mayGiveUpEarly() && revertsByItself() && limit.compareTo(deploymentDeadline()) < 0)
                .orElse(Duration.ZERO);
    }

    public boolean neverMigrates() {
        return block.migrate().maxParallel().equals(Optional.of(0));
    }

    public boolean revertsByItself() {
        return block.update().autoRevert().orElse(false);
    }

    /** Whether anything in its file depends on Consul. */
    public boolean usesConsul() {
        return block.allServices().stream().anyMatch(service -> !service.isInNomad()) || callsConsul();
    }

    /** Whether its tasks, templates or sidecars may ask Consul while they run. A template in a file of the task may. */
    public boolean callsConsul() {
        return !block.proxies().isEmpty()
                || block.templates().stream().anyMatch(template -> template.isInFile() || template.readsConsul())
                || block.tasks().stream()
                        .flatMap(task -> task.texts().get().stream())
                        .anyMatch(NAMES_CONSUL.asPredicate());
    }

    /** How often Nomad replaces an instance that has failed; empty for no limit. Nomad's defaults depend on the job's type. */
    public Optional<Integer> replacements() {
        if (isSystem) {
            return Optional.of(0);
        }
        GroupBlock.Reschedule own = block.reschedule();
        return own.isUnlimited().orElse(!isBatch)
                ? Optional.empty()
                : own.attempts().or(() -> Optional.of(isBatch ? 1 : 0));
    }

    /** How long Nomad waits before it replaces the first instance that has failed. */
    public Duration rescheduleDelay() {
        return block.reschedule().delay().orElse(Duration.ofSeconds(isBatch ? 5 : 30));
    }

    /** Whether Nomad stops trying for good if this task fails often enough. It counts only the attempts within each interval. */
    public boolean isGivenUpFor(TaskBlock task) {
        Duration life = task.restart().toUseUp().plus(rescheduleDelay());
        Predicate<Integer> fitTheInterval = times -> block.reschedule()
                .interval()
                .filter(interval -> times > 0 && life.multipliedBy(times).compareTo(interval) >= 0)
                .isEmpty();
        return task.restart().fails()
                && task.restart().canBeUsedUp()
                && replacements().filter(fitTheInterval).isPresent();
    }

    /** Returns its task of this name; empty for one that Nomad adds. */
    public Optional<TaskBlock> task(String name) {
        return block.tasks().stream().filter(task -> task.name().equals(name)).findFirst();
    }

    /** The checks of its services. */
    public List<CheckBlock> checks() {
        return services().stream().flatMap(service -> service.checks().stream()).toList();
    }

    /** Whether the {@code check_restart} of a check may act before a task that has crashed is up again, unless its grace lasts. */
    public boolean outrunsARestart(CheckBlock check) {
        return check.timeToRestart()
                .filter(time -> time.compareTo(longestRestart()) < 0)
                .isPresent();
    }

    /** From the crash of a main task until it is up again: its delay, and what a program usually gets to start. */
    public Duration longestRestart() {
        return mainTasks()
                .map(task -> task.restart().longestDelay())
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO)
                .plus(TO_START);
    }

    public boolean usesVault() {
        return block.usesVault();
    }

    /** How long a client that has lost its servers lets the group run; zero for no limit. */
    public Duration stopsAfterDisconnect() {
        return block.disconnect().on(nomad).stopAfter();
    }

    /** Whether its file says what becomes of an instance whose client has lost its servers. */
    public boolean plansForDisconnects() {
        return !stopsAfterDisconnect().isZero()
                || !block.disconnect().on(nomad).lostAfter().isZero()
                || waitsForItsClient();
    }

    /** Whether Nomad waits for a client that it cannot reach, instead of replacing the group's instances there. */
    public boolean waitsForItsClient() {
        return !block.disconnect().on(nomad).replaces();
    }

    /** What to do so that an instance that has lost its servers stops before its replacement starts. */
    public String howToStopAfterDisconnect() {
        boolean hasBlock = takesDisconnectBlock();
        String setting = hasBlock ? "stop_on_client_after" : "stop_after_client_disconnect";
        if (!stopsAfterDisconnect().isZero()) {
            return "let each take a lock: " + setting + " did not stop the old one in time.";
        }
        // Nomad refuses both together.
        if (!block.disconnect().on(nomad).lostAfter().isZero()) {
            return "let each take a lock: the group asks Nomad to keep the old one.";
        }
        // With a shorter time a client stops its tasks between two ordinary heartbeats (Nomad 1.6.3).
        String line =
                setting + " = \"" + clients.heartbeatInterval().plusSeconds(10).toSeconds() + "s\"";
        return "set " + (hasBlock ? "disconnect { " + line + " }" : line) + " in the group, or let each take a lock.";
    }

    @Override
    public String toString() {
        return "group " + name();
    }

    public Stream<TaskBlock> mainTasks() {
        return block.tasks().stream().filter(TaskBlock::isMain);
    }

    public boolean hasCanary() {
        return block.update().canary().orElse(0) > 0;
    }

    /** Whether its block shows that it keeps data, or that only one of it may run. */
    public boolean keepsDataOrWorksAlone() {
        return block.disk().moves()
                || Stream.of(block.disconnect().block(), block.disconnect().older())
                        .anyMatch(settings -> !settings.stopAfter().isZero() || !settings.replaces())
                || block.mostInstances().equals(Optional.of(1))
                || block.volumes().stream().anyMatch(volume -> !volume.isReadOnly())
                || block.tasks().stream()
                        .flatMap(task -> task.mounts().stream())
                        .anyMatch(Group::isForData);
    }

    /** Whether a mount of the driver {@code docker} can be written to, and is no file of the allocation such as a template's. */
    public static boolean isForData(TaskBlock.Mount mount) {
        return !mount.isReadOnly() && !mount.source().matches("(\\./)?(local|secrets)\\b.*");
    }
}
