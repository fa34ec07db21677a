package io.nonet.scenarios.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.chaos.internal.ShippedJobs;
import io.nonet.client.consul.KeyValue;
import io.nonet.client.nomad.Job;
import io.nonet.client.nomad.JobSpec;
import io.nonet.client.nomad.JobStub;
import io.nonet.client.nomad.Jobs;
import io.nonet.cluster.internal.TaskTokens;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/** Steps and checks for batch jobs, which record their units of work as {@link Marks}. */
public interface BatchWork extends ClusterStory {
    /**
     * Time limit for Nomad to learn how work ended. If the servers refuse a client's update, as they do between leaders, the client repeats
     * it after {@code allocSyncRetryIntv}, 5 s, and up to as much again at random ({@code client/client.go} of Nomad 1.4.3).
     */
    Duration KNOWN = SOON.plusSeconds(2 * 5);

    /** The units of work of the job {@code batch}. */
    List<String> UNITS = List.of("0", "1", "2", "3", "4", "5");

    /** The clients that can run the jobs in this artifact. */
    @Override
    default List<NodeSpec> clients() {
        Topology topology = cluster().topology();
        return topology.nomadClients(ShippedJobs.driver(topology));
    }

    /** One of the jobs in this artifact. It may write its marks, if the cluster has Consul. */
    @Override
    default JobSpec shipped(String job) {
        JobSpec spec = ClusterStory.super.shipped(job);
        Topology topology = cluster().topology();
        return topology.hasConsul()
                ? TaskTokens.writing(
                        Marks.Mark.KEYS,
                        spec,
                        topology,
                        cluster().consul(),
                        cluster().timeline())
                : spec;
    }

    /** One of the jobs in this artifact, whose units of work each take this long. */
    default JobSpec withUnitsOf(String job, Duration each) {
        return shipped(job).withMeta("seconds", Long.toString(each.toSeconds()));
    }

    /** Runs the job {@code batch}, and waits until all its units of work have begun. */
    default RunningJob runBatchAndAwaitUnits(Duration each) {
        RunningJob job = run(withUnitsOf("batch", each));
        awaitRunningUnits(UNITS.size());
        return job;
    }

    default void awaitRunningUnits(int units) {
        step(
                "wait until " + units + " units of work are running",
                await("running units of work", SOON),
                () -> assertThat(marks().timesBegun(Set.of())).hasSize(units));
    }

    /** Dispatches a parameterized job for a unit of work, and returns the id of the dispatched job. */
    default String dispatch(RunningJob job, String unit, String payload) {
        Jobs jobs = cluster().nomad().jobs();
        return jobs.dispatch(job.id(), payload.getBytes(UTF_8), Map.of("unit", unit))
                .id();
    }

    /** The unit of work of a job that Nomad launched from a periodic one. */
    static String unitOfRun(JobStub child) {
        return child.id().substring(child.id().indexOf('/') + 1);
    }

    default void awaitEnded(String id, Duration limit) {
        step(
                "wait until job " + id + " has ended",
                await("end of job " + id, limit),
                () -> assertThat(cluster().nomad().jobs().read(id).map(Job::status))
                        .hasValue("dead"));
    }

    /** Stops a periodic job, and returns its runs once all have ended. */
    default List<JobStub> stopAndAwaitRuns(RunningJob periodic, Duration limit) {
        step("stop the job", () -> cluster().nomad().jobs().stop(periodic.id(), false));
        // A run that was due at that moment may be registered after Nomad has answered.
        Duration lateLaunch = Duration.ofSeconds(2);
        step(
                "wait until its runs have ended",
                await("end of the runs of job " + periodic.id(), limit.plus(lateLaunch))
                        .during(lateLaunch),
                () -> assertThat(children(periodic.id()))
                        .extracting(JobStub::status)
                        .containsOnly("dead"));
        return children(periodic.id());
    }

    /** The jobs that Nomad launched from a parameterized or periodic one. */
    default List<JobStub> children(String id) {
        return cluster().nomad().jobs().list(id + "/");
    }

    default Marks marks() {
        return new Marks(cluster().consul().kv().list(Marks.Mark.KEYS).stream()
                .map(Marks.Mark::of)
                .toList());
    }

    /** Checks that these units, and no others, were begun once and done once. */
    default void checkEachRanOnce(Collection<String> units) {
        Map<String, Integer> once = units.stream().collect(toMap(Function.identity(), unit -> 1));
        Marks marks = marks();
        check(
                "each unit of work was started once",
                () -> assertThat(marks.timesBegun(units))
                        .as("starts of each unit of work")
                        .isEqualTo(once));
        check(
                "each unit of work was done once",
                () -> assertThat(marks.timesDone(units))
                        .as("completions of each unit of work")
                        .isEqualTo(once));
    }

    /** What batch jobs wrote to Consul about their units of work, in the order of writing. Shows how often each unit was begun and done. */
    record Marks(List<Mark> all) {
        public Marks {
            all = all.stream().sorted(Comparator.comparingLong(Mark::index)).toList();
        }

        /** How often each of these units was begun, and each other unit that has a begun mark. */
        public Map<String, Integer> timesBegun(Collection<String> units) {
            return count(units, Mark::isBegun);
        }

        public Map<String, Integer> timesDone(Collection<String> units) {
            return count(units, Mark::isDone);
        }

        private Map<String, Integer> count(Collection<String> units, Predicate<Mark> counted) {
            Map<String, Integer> times = new TreeMap<>();
            units.forEach(unit -> times.put(unit, 0));
            all.stream().filter(counted).forEach(mark -> times.merge(mark.unit(), 1, Integer::sum));
            return times;
        }

        public Set<String> finishedAllocations() {
            return all.stream().filter(Mark::isDone).map(Mark::allocation).collect(toSet());
        }

        /** The units that one of these allocations began and did not finish. */
        public Set<String> interruptedUnits(Set<String> allocations) {
            Set<String> done =
                    all.stream().filter(Mark::isDone).map(Mark::attempt).collect(toSet());
            return all.stream()
                    .filter(mark ->
                            mark.isBegun() && allocations.contains(mark.allocation()) && !done.contains(mark.attempt()))
                    .map(Mark::unit)
                    .collect(toSet());
        }

        /** New marks follow the earlier ones, as marks are in the order of writing, and stay. */
        public List<String> allocationsBegunSince(Marks earlier) {
            return all.stream()
                    .skip(earlier.all.size())
                    .filter(Mark::isBegun)
                    .map(Mark::allocation)
                    .toList();
        }

        public List<String> values(String unit) {
            return all.stream()
                    .filter(mark -> mark.unit().equals(unit))
                    .map(Mark::value)
                    .toList();
        }

        /** The highest number of attempts that ran at the same time. An attempt that was never done counts until the end. */
        public int maxConcurrent() {
            int now = 0;
            int most = 0;
            for (Mark mark : all) {
                now += mark.isBegun() ? 1 : -1;
                most = Math.max(most, now);
            }
            return most;
        }

        /**
         * The key {@code marks/UNIT/ATTEMPT/STAGE}, which a task writes when it begins or has done a unit of work. Each key is written
         * once.
         *
         * @param attempt the allocation's id, a dot, and the number of its attempt from 1 on
         * @param isBegun whether the stage is {@code begun}; otherwise it is {@code done}
         * @param index the Raft index of the write: later marks have larger ones
         * @param value the client's name, or other text from the job
         */
        record Mark(String unit, String attempt, boolean isBegun, long index, String value) {
            static final String KEYS = "marks/";

            static Mark of(KeyValue entry) {
                String[] parts = entry.key().split("/", -1);
                if (!entry.key().startsWith(KEYS) || parts.length != 4) {
                    throw new IllegalArgumentException(
                            "Expected a key " + KEYS + "UNIT/ATTEMPT/STAGE, found " + entry.key());
                }
                if (!List.of("begun", "done").contains(parts[3])) {
                    throw new IllegalArgumentException("Expected a mark begun or done, found " + parts[3]);
                }
                return new Mark(parts[1], parts[2], parts[3].equals("begun"), entry.createIndex(), entry.text());
            }

            String allocation() {
                return attempt.substring(0, attempt.lastIndexOf('.'));
            }

            boolean isDone() {
                return !isBegun;
            }
        }
    }
}
