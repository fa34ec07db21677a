package io.nonet.trial.internal.jobs;

import io.nonet.client.ClientException;
import io.nonet.client.nomad.Allocation;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Machines;
import io.nonet.jobs.internal.model.EventType;
import io.nonet.junit.Story;
import io.nonet.junit.internal.FailureWords;
import io.nonet.observe.internal.Notes;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.support.internal.Resources;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds out whether the host's AppArmor profiles keep jobs from starting. Nodes are unconfined, so a profile attaches to every program in
 * them that has its path (moby 38420). A task may be gone within milliseconds, so the jobs start once more, and are traced.
 *
 * <p>A profile's refusal cannot be told from that of a file's mode, so the job gets its verdict only after the profile is unloaded.
 */
public final class AppArmorProfiles {
    private static final String DENIALS = Resources.text(AppArmorProfiles.class, "denials.pl");
    private static final List<String> IS_ENABLED =
            List.of("grep", "-qs", "Y", "/sys/module/apparmor/parameters/enabled");
    private static final Duration COMMAND_LIMIT = Duration.ofSeconds(10);

    /** The time allowed for the old task to stop, and for an entrypoint to reach its program. The clients have the images by now. */
    private static final Duration TO_FAIL_AGAIN = Duration.ofSeconds(30);

    private final Cluster cluster;
    private final Machines machines;
    private final Story story;

    /** A process to which a profile has denied something, and which has not exited with 0. */
    record Denial(boolean hasFailed, String profile, String program) {
        static Denial parse(String line) {
            String[] fields = line.split("\t", -1);
            return new Denial(fields[0].equals("failed"), fields[1], fields[2]);
        }
    }

    public AppArmorProfiles(Cluster cluster, Machines machines) {
        this.cluster = cluster;
        this.machines = machines;
        this.story = new Story(cluster.timeline());
    }

    /**
     * Call it once jobs have failed to start. On a host without AppArmor it only asks one client for that.
     *
     * @param failure what the jobs are blamed for
     * @throws EnvironmentUnusableException if a profile is to blame instead
     */
    public void requireNoneToBlame(TrialJobs jobs, String failure) {
        List<Machine> clients = cluster.topology().nomadClients().stream()
                .flatMap(client -> machines.find(client).stream())
                .toList();
        List<Denial> denials;
        try {
            if (clients.isEmpty()
                    || !clients.get(0).exec(COMMAND_LIMIT, IS_ENABLED).succeeded()) {
                return;
            }
            denials = story.step("see whether the host's AppArmor is to blame", () -> trace(jobs, clients));
        } catch (MachineException | ClientException | InconclusiveException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw e;
            }
            Notes.incident(
                    cluster.timeline(),
                    "Nonet cannot tell whether the host's AppArmor is to blame: " + FailureWords.reason(e));
            return;
        }
        if (!denials.isEmpty()) {
            throw refusal(denials, failure);
        }
    }

    private List<Denial> trace(TrialJobs jobs, List<Machine> clients) {
        List<TrialJob> failed =
                jobs.all.stream().filter(AppArmorProfiles::mayHaveFailed).toList();
        if (failed.isEmpty()) {
            return List.of();
        }
        Duration limit = clients.get(0).hostSpeed().stretch(TO_FAIL_AGAIN);
        Set<String> before = failed.stream()
                .flatMap(job -> job.running.allocations().stream())
                .map(Allocation::id)
                .collect(Collectors.toSet());
        List<Machine> traced = new ArrayList<>();
        try {
            for (Machine client : clients) {
                script(client, "start", Long.toString(limit.multipliedBy(2).toSeconds()));
                traced.add(client);
            }
            // A new version replaces the allocations that have failed, and Nomad keeps their logs.
            List<RunningJob> again = failed.stream()
                    .map(job -> RunningJob.run(
                                    job.running.cluster(), job.running.spec().withMeta("nonet_traced", "true"))
                            .work(job.dispatch))
                    .toList();
            Waits.Condition ended = Waits.that(() -> again.stream()
                    .flatMap(job -> job.allocations().stream())
                    .anyMatch(one -> !before.contains(one.id()) && hasFailed(one)));
            boolean hasTaskEnded = new Waits(cluster.timeline())
                    .until("a task fails again", limit, ended)
                    .isEmpty();
            return toBlame(
                    clients.stream()
                            .flatMap(client -> script(client, "read").lines())
                            .map(Denial::parse)
                            .toList(),
                    hasTaskEnded);
        } finally {
            traced.forEach(client -> script(client, "stop"));
        }
    }

    /** Every batch job that was submitted counts, since its launches may be jobs of their own. */
    private static boolean mayHaveFailed(TrialJob job) {
        if (job.running.nomad().jobs().read(job.id()).isEmpty()) {
            return false;
        }
        return job.isBatch()
                || job.shortcomings().isPresent()
                || job.running.allocations().stream().anyMatch(AppArmorProfiles::hasFailed);
    }

    private static boolean hasFailed(Allocation allocation) {
        return allocation.taskStates().values().stream()
                .anyMatch(task -> task.failed() || EventType.RESTART_DECISION.isIn(task));
    }

    /** A process that still runs may be why a check fails, but not why a task has ended. */
    static List<Denial> toBlame(List<Denial> denials, boolean hasTaskEnded) {
        return denials.stream().filter(one -> one.hasFailed() || !hasTaskEnded).toList();
    }

    static EnvironmentUnusableException refusal(List<Denial> denials, String failure) {
        String confined = denials.stream()
                .map(one -> "The host's AppArmor profile " + one.profile() + " has attached to " + one.program()
                        + " in a task, and denies it access.")
                .distinct()
                .sorted()
                .collect(Collectors.joining(" "));
        String commands = denials.stream()
                // A child profile goes with its parent.
                .map(one -> one.profile().split("//", -1)[0].replace("'", "'\\''"))
                .distinct()
                .sorted()
                .map(profile -> "\n    printf %s '" + profile + "' | sudo tee /sys/kernel/security/apparmor/.remove")
                .collect(Collectors.joining());
        return new EnvironmentUnusableException(
                confined + " So the job cannot be judged on this host.\n" + failure,
                "Unload the profile on Docker's host, and try again. The host's own program is then unconfined until the"
                        + " next boot." + commands);
    }

    private static String script(Machine client, String... arguments) {
        return client.run(
                COMMAND_LIMIT,
                "cannot trace its tasks",
                Stream.concat(Stream.of("perl", "-e", DENIALS, "--"), Stream.of(arguments))
                        .toList());
    }
}
