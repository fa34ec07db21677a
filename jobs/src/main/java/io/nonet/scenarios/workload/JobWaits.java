package io.nonet.scenarios.workload;

import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.Deployment;
import io.nonet.jobs.internal.health.Uptime;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.junit.Story;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The waits of a {@link RunningJob}. Each is a step of the run, and ends early once it is hopeless. */
record JobWaits(RunningJob job) {
    /** Nomad's default {@code progress_deadline}. */
    private static final Duration LONG_LIMIT = Duration.ofMinutes(10);
    /** Nomad takes up to half a minute to miss a client, and as long again to reschedule. */
    private static final Duration RECOVERY_LIMIT = Duration.ofMinutes(3);

    void deployed() {
        Uptime uptime = Uptime.forWait(job.model(), job.cluster().timeline());
        StartWatch watch = watch();
        long version = job.nomad().jobs().read(job.id()).orElseThrow().version();
        Predicate<Allocation> isOfThisVersion =
                allocation -> Long.valueOf(version).equals(allocation.jobVersion());
        await(
                "version " + version + " of job " + job.id() + " is deployed",
                LONG_LIMIT.plus(new JobTimes(job.spec()).startLimit()),
                () -> {
                    Optional<String> problem = unhealthy(uptime, isOfThisVersion);
                    // Those of earlier versions may have failed, which says nothing about this one.
                    watch.look(isOfThisVersion);
                    // After the allocations: Nomad creates the deployment together with the first of them.
                    Optional<String> unfinished = job.nomad().jobs().history(job.id()).deployments().stream()
                            .filter(deployment -> deployment.jobVersion() == version)
                            .max(Comparator.comparingLong(Deployment::createIndex))
                            .flatMap(this::advance);
                    return problem.or(() -> unfinished);
                });
    }

    /** Promotes healthy canaries, as an operator would. Returns what the deployment waits for. */
    private Optional<String> advance(Deployment deployment) {
        String state = "The deployment of job " + job.id() + " is " + deployment.status() + ": "
                + deployment.statusDescription();
        if (Set.of("failed", "cancelled").contains(deployment.status())) {
            throw new TaskEndedException(state + listed(job.health()));
        }
        List<Deployment.Group> withCanaries = deployment.groups().values().stream()
                .filter(group -> group.desiredCanaries() > 0 && !group.promoted())
                .toList();
        if (!withCanaries.isEmpty()
                && withCanaries.stream().allMatch(group -> group.healthy() >= group.desiredCanaries())) {
            job.nomad().deployments().promote(deployment.id());
        }
        return deployment.status().equals("successful") ? Optional.empty() : Optional.of(state);
    }

    void healthy(List<NodeSpec> without) {
        Uptime uptime = Uptime.forWait(job.model(), job.cluster().timeline());
        List<String> names = without.stream().map(NodeSpec::name).toList();
        await(
                "job " + job.id() + " is healthy" + (names.isEmpty() ? "" : " without " + String.join(", ", names)),
                RECOVERY_LIMIT.plus(uptime.limit()),
                () -> unhealthy(uptime, allocation -> !names.contains(allocation.nodeName())));
    }

    /** What is wrong, unless each group has its count of healthy allocations of the wanted kind, and Nomad wants no other to run. */
    private Optional<String> unhealthy(Uptime uptime, Predicate<Allocation> isWanted) {
        List<AllocationHealth> all = job.health();
        Optional<String> unproven = uptime.look(all, AllocationHealth::allocation, AllocationHealth::isHealthy);
        List<AllocationHealth> live = all.stream()
                .filter(one -> one.allocation().desiredStatus().equals("run")
                        && Set.of("pending", "running")
                                .contains(one.allocation().clientStatus()))
                .toList();
        int count = job.model().groups().stream().mapToInt(GroupBlock::count).sum();
        boolean areEnough = job.model().isEverywhere()
                ? !live.isEmpty() && newest(all).filter(isWanted).noneMatch(JobWaits::isDown)
                : live.size() == count;
        return areEnough && live.stream().allMatch(one -> one.isHealthy() && isWanted.test(one.allocation()))
                ? unproven.map(job.cluster().timeline().redaction()::apply)
                : Optional.of("its allocations are:" + listed(all));
    }

    void completed() {
        StartWatch watch = watch();
        await("job " + job.id() + " has completed", LONG_LIMIT, () -> {
            boolean isOver = job.isOver();
            // Until then Nomad may reschedule one that has failed.
            watch.look(allocation -> isOver || !allocation.isEnded());
            List<AllocationHealth> all = job.health();
            boolean isComplete = !all.isEmpty()
                    && newest(all)
                            .allMatch(last -> last.clientStatus().equals("complete")
                                    && last.desiredStatus().equals("run"));
            if (isOver && !isComplete) {
                throw new TaskEndedException("Job " + job.id() + " has ended without completing:" + listed(all));
            }
            return isOver ? Optional.empty() : Optional.of("its allocations are:" + listed(all));
        });
    }

    /** The newest allocation of each instance. Those of a system job all have one name. */
    private Stream<Allocation> newest(List<AllocationHealth> all) {
        return all.stream()
                .map(AllocationHealth::allocation)
                .collect(Collectors.groupingBy(one -> one.name() + (job.model().isEverywhere() ? one.nodeName() : "")))
                .values()
                .stream()
                .map(attempts -> Collections.max(attempts, Comparator.comparingLong(Allocation::createIndex)));
    }

    private static boolean isDown(Allocation allocation) {
        return Set.of("failed", "lost", "unknown").contains(allocation.clientStatus());
    }

    private StartWatch watch() {
        return new StartWatch(job, new Story(job.cluster().timeline())::warn);
    }

    private String listed(List<AllocationHealth> allocations) {
        return allocations.isEmpty()
                ? " none"
                : job.cluster()
                        .timeline()
                        .redaction()
                        .apply(allocations.stream().map(one -> "\n  - " + one).collect(Collectors.joining()));
    }

    private void await(String what, Duration limit, Supplier<Optional<String>> problem) {
        new Story(job.cluster().timeline()).await("wait until " + what, limit, () -> Polling.await(what, limit)
                .pollInterval(Duration.ofMillis(200))
                // For the test's line in the stack trace.
                .pollInSameThread()
                .untilAsserted(() -> problem.get().ifPresent(seen -> {
                    throw new AssertionError(seen);
                })));
    }
}
