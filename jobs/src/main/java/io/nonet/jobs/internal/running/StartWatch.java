package io.nonet.jobs.internal.running;

import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.TaskState;
import io.nonet.client.nomad.TaskState.Event;
import io.nonet.client.vault.VaultClient;
import io.nonet.jobs.internal.health.JobVersion;
import io.nonet.jobs.internal.health.StartBlocker;
import io.nonet.jobs.internal.health.StartBlocker.Limit;
import io.nonet.jobs.internal.image.ClientPulls;
import io.nonet.jobs.internal.model.EventType;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.vault.Engines;
import io.nonet.scenarios.workload.AllocationHealth;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.scenarios.workload.TaskEndedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Watches the tasks of a job's current version while it starts. Reports each task that ends, with its exit code and last output, or cannot start. If the job
 * takes long, reports once what it waits for, such as a failing health check.
 */
public final class StartWatch {
    private static final int MOST_CAUSES = 3;

    /**
     * A key, variable or secret that a template waits for, as consul-template names it. After an at sign follows its datacenter, or its namespace
     * and region.
     */
    private static final Pattern MISSING_DATA =
            Pattern.compile("(kv|nomad\\.var|vault)\\.(?:block|read|write|list|pki)\\(([^@)]+)");

    /** How often a service's task is started on one client by default: once, and two restarts. */
    private static final int MAX_ENDS = 3;

    /** With {@code mode = "delay"} Nomad restarts a task only after the policy's {@code interval}, by default half an hour. */
    private static final Duration LONGEST_DELAY = Duration.ofMinutes(2);

    /** By now most jobs are healthy, and health checks have run. */
    private static final Duration SLOW = Duration.ofSeconds(25);

    private final RunningJob job;
    private final Consumer<String> report;
    private final Set<String> reported = new HashSet<>();
    private final long start;
    private boolean delayReported;

    /** @param report gets each message once */
    public StartWatch(RunningJob job, Consumer<String> report) {
        this.job = job;
        this.report = report;
        this.start = job.cluster().timeline().nanos();
    }

    /**
     * Checks that each task of the current version runs, or can still start. Call it while the job starts: in Awaitility's {@code untilAsserted} it ends the wait.
     *
     * @throws TaskEndedException if a task has ended, and Nomad will not restart or reschedule it
     */
    public static void requireTasksAlive(RunningJob job) {
        new StartWatch(job, ignored -> {}).requireAlive();
    }

    /**
     * Checks that each task runs, or that Nomad will restart or reschedule it. In Awaitility's {@code untilAsserted} it ends the wait.
     *
     * @throws TaskEndedException if Nomad has given up a task by its restart and reschedule policies. Nomad may reschedule for ever, so a
     *     task that has ended three times and is not restarted on its client counts as given up
     * @throws JobFileException if a client cannot pull an image, which is not the job's failure
     */
    public void look() {
        JobVersion version = JobVersion.current(job.cluster(), job.spec());
        look(version, job.allocations(), job::health, Limit.USUAL, any -> true);
    }

    /**
     * Makes the same check on the state that a wait has seen.
     *
     * @param counts whether the blocker of a task is one of this wait
     */
    void look(JobState state, Limit limit, Predicate<StoppedTask> counts) {
        look(state.version(), state.allocations(), state::all, limit, counts);
    }

    private void look(
            JobVersion version,
            List<Allocation> all,
            Supplier<List<AllocationHealth>> healthOfAll,
            Limit limit,
            Predicate<StoppedTask> counts) {
        List<StoppedTask> stopped = stoppedTasks(version, version::has, all);
        requireImages(stopped);
        requireAlive(stopped, limit, counts);
        for (StoppedTask task : stopped) {
            String id = task.allocation().id() + " " + task.name() + " "
                    + task.cause().time();
            if (!reported.contains(id)) {
                String restart = task.restart();
                report.accept(message(task) + (restart.isEmpty() ? "" : "\n" + restart));
                reported.add(id);
            }
        }
        if (!delayReported && job.cluster().timeline().since(start).compareTo(SLOW) > 0) {
            delayReported = true;
            healthOfAll.get().stream()
                    .filter(health -> !health.isHealthy() && version.has(health.allocation()))
                    .filter(health -> health.allocation().desiredStatus().equals("run")
                            && !version.hasCompleted(health.allocation()))
                    .findFirst()
                    .ifPresent(health -> report.accept("Not healthy after " + SLOW.toSeconds() + " s: " + health));
        }
    }

    private void requireImages(List<StoppedTask> stopped) {
        for (StoppedTask task : stopped) {
            if (EventType.FAILED_PULL.matches(task.cause())) {
                throw new JobFileException(message(task) + "\n  What to do: " + ClientPulls.REMEDY + ".");
            }
        }
    }

    /** Does the same without reports. */
    void requireAlive() {
        JobVersion version = JobVersion.current(job.cluster(), job.spec());
        requireAlive(stoppedTasks(version, version::has, job.allocations()), Limit.USUAL, any -> true);
    }

    private void requireAlive(List<StoppedTask> stopped, Limit limit, Predicate<StoppedTask> counts) {
        List<StoppedTask> givenUp = stopped.stream()
                .filter(task -> task.blocker()
                        .filter(found -> found.endsWait(Duration.ZERO, limit))
                        .isPresent())
                .filter(task -> counts.test(task) && !hasTemplateData(task.cause()))
                .toList();
        if (!givenUp.isEmpty()) {
            throw new TaskEndedException(
                    givenUp.stream().map(this::message).distinct().collect(Collectors.joining("\n")));
        }
    }

    /** Why the tasks of some allocations do not run, with their last output. Each begins with a line break. */
    String causes(JobState state, Predicate<Allocation> counts) {
        return stoppedTasks(state.version(), counts, state.allocations()).stream()
                .limit(MOST_CAUSES)
                .map(task -> "\n" + message(task))
                .collect(Collectors.joining());
    }

    /** Whether the data that a template waits for exists. On a busy machine a client may report it as missing, and find it soon after. */
    private boolean hasTemplateData(Event cause) {
        List<MatchResult> data =
                MISSING_DATA.matcher(cause.displayMessage()).results().toList();
        return !data.isEmpty() && data.stream().allMatch(this::exists);
    }

    private boolean exists(MatchResult data) {
        if ("vault".equals(data.group(1))) {
            return job.cluster().topology().vault()
                    && (!data.group().startsWith("vault.read") || mayBeInVault(data.group(2)));
        }
        return "kv".equals(data.group(1))
                ? job.cluster().topology().hasConsul()
                        && job.cluster().consul().kv().get(data.group(2)).isPresent()
                : job.nomad().variables().read(data.group(2)).isPresent();
    }

    /** To read anything but a key-value secret would create it. */
    private boolean mayBeInVault(String path) {
        VaultClient vault = job.cluster().vault().client();
        Engines engines = new Engines(vault.mounts());
        return engines.find(path).map(secret -> secret.read(vault).isPresent()).orElseGet(() -> engines.serve(path));
    }

    private String message(StoppedTask task) {
        String subject = "Task " + task.name() + " of " + task.allocation().name() + " on "
                + task.allocation().nodeName();
        String message = EventType.EXIT.matches(task.cause())
                ? subject + " ended: " + task.cause().displayMessage()
                        + new TaskOutput(job, task.allocation(), task.name()).afterItsEnd()
                : subject + " cannot start: " + task.cause().displayMessage()
                        + EventType.howToSupply(task.cause()).map("\n"::concat).orElse("");
        return job.cluster().timeline().redaction().apply(message);
    }

    /** The tasks that should run, but have ended or cannot start. */
    private List<StoppedTask> stoppedTasks(JobVersion version, Predicate<Allocation> counts, List<Allocation> all) {
        Map<String, List<Allocation>> byName =
                all.stream().filter(counts).collect(Collectors.groupingBy(version::instanceOf));
        List<StoppedTask> stopped = new ArrayList<>();
        for (List<Allocation> sameName : byName.values()) {
            Allocation newest = sameName.stream()
                    .max(Comparator.comparingLong(Allocation::createIndex))
                    .orElseThrow();
            newest.taskStates().forEach((name, state) -> {
                boolean cannotStart = state.state().equals("pending")
                        && TaskCauses.cause(state).filter(TaskCauses::isCause).isPresent();
                if (state.failed() || cannotStart) {
                    Optional<StartBlocker> blocker =
                            blocker(version.model(), state, ends(sameName, name), newest.taskGroup());
                    TaskCauses.cause(state)
                            .ifPresent(event -> stopped.add(new StoppedTask(newest, name, event, blocker)));
                }
            });
        }
        stopped.sort(
                Comparator.comparing((StoppedTask task) -> task.allocation().name())
                        .thenComparing(StoppedTask::name));
        return stopped;
    }

    private static long ends(Collection<Allocation> sameName, String task) {
        return sameName.stream()
                .flatMap(allocation -> Stream.ofNullable(allocation.taskStates().get(task)))
                // Nomad keeps only the last ten events of a task.
                .mapToLong(state -> Math.max(
                        state.events().stream()
                                .filter(event -> TaskCauses.isCause(event) && !EventType.TEMPLATE_WAITS.matches(event))
                                .count(),
                        state.restarts() + (state.failed() ? 1L : 0L)))
                .sum();
    }

    private static Optional<StartBlocker> blocker(JobModel model, TaskState state, long ends, String group) {
        // A missing program is missing on every client.
        if (mentions(state, "unrecoverable")) {
            return state.failed() ? Optional.of(StartBlocker.FINAL) : Optional.empty();
        }
        // Another task of the job may write what the template waits for; without one nobody will.
        if (TaskCauses.cause(state).filter(EventType.TEMPLATE_WAITS::matches).isPresent()) {
            return model.tasks().size() == 1 ? Optional.of(StartBlocker.NO_DATA) : Optional.empty();
        }
        boolean restarts = !state.failed()
                && EventType.restartDelay(state).orElse(Duration.ZERO).compareTo(LONGEST_DELAY) <= 0;
        if (restarts || (ends < MAX_ENDS && isRescheduled(model, group))) {
            return Optional.empty();
        }
        return Optional.of(
                state.failed() && !isRescheduled(model, group) ? StartBlocker.FINAL : StartBlocker.REPEATED_FAILURE);
    }

    private static boolean mentions(TaskState state, String text) {
        return TaskCauses.last(state.events())
                .filter(event -> event.displayMessage().contains(text)
                        || event.details().getOrDefault("restart_reason", "").contains(text))
                .isPresent();
    }

    /** By {@code reschedule} of the group, or else of the job. By default Nomad reschedules services and batch jobs. */
    private static boolean isRescheduled(JobModel model, String group) {
        return !model.isEverywhere()
                && model.groups().stream()
                        .filter(found -> found.name().equals(group))
                        .map(GroupBlock::reschedule)
                        .allMatch(policy ->
                                policy.isUnlimited().orElse(model.type().equals("service"))
                                        || policy.attempts().orElse(1) > 0);
    }

    /**
     * A task that does not run.
     *
     * @param cause the event that says why
     * @param blocker empty if Nomad will soon start it again
     */
    record StoppedTask(Allocation allocation, String name, Event cause, Optional<StartBlocker> blocker) {
        /** When Nomad restarts the task; empty if it does not. */
        String restart() {
            return Optional.ofNullable(allocation.taskStates().get(name))
                    .flatMap(EventType::restartDelay)
                    .map(delay -> "Nomad restarts it in " + delay.toSeconds() + " s.")
                    .orElse("");
        }
    }
}
