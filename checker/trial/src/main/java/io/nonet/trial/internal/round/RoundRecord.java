package io.nonet.trial.internal.round;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Records everything that happened to the jobs in a round, which is one run of a disturbance such as a drain. Their verdict depends on
 * nothing else.
 *
 * @param disturbance such as {@code drained-client}; several with commas if they shared the round
 * @param evidence what shows that it took effect
 * @param troubles what went wrong in the cluster or on the host without a disturbance; empty if nothing did
 * @param check empty if the user has none
 * @param traffic of each probe that was sent
 * @param servicesDown when each service had no healthy instance, if it ever had none
 * @param jobs in the order of their files
 * @param timeZero when the timeline began, by the clock of the tasks' events; empty if they had none
 * @param service the only one that the user has asked about; empty for all
 */
public record RoundRecord(
        String disturbance,
        Impact impact,
        Limits limits,
        String evidence,
        Optional<Troubles> troubles,
        Optional<CheckRecord> check,
        List<Traffic> traffic,
        Map<String, Span> servicesDown,
        List<JobRecord> jobs,
        Optional<Instant> timeZero,
        Optional<String> service) {
    public RoundRecord {
        traffic = List.copyOf(traffic);
        servicesDown = Collections.unmodifiableMap(new TreeMap<>(servicesDown));
        jobs = List.copyOf(jobs);
    }

    /**
     * The requests of one probe.
     *
     * @param stillFailing how the requests failed at the end; empty if they succeeded again
     * @param kept the connections that were kept open beside them
     * @param writes empty unless the probe writes records
     * @param noWrites why a server that Nonet knows got no records
     * @param isPaced whether the service was found slow, and so got requests at a pace
     */
    public record Traffic(
            Requests requests,
            Optional<String> stillFailing,
            List<KeptConnection> kept,
            Optional<Writes> writes,
            Optional<String> noWrites,
            boolean isPaced) {
        public Traffic {
            kept = List.copyOf(kept);
        }

        public ServiceProbe probe() {
            return requests.probe();
        }

        /** Whether its clients go on asking an instance for a moment after it has left the catalog. */
        public boolean keepsStaleAddresses() {
            return probe().through().isEmpty() && writes.isEmpty() && !isPaced;
        }

        /** Whether it goes to a store, or is meant to change something. */
        public boolean showsState() {
            return probe().asksForChanges() || writes.isPresent() || noWrites.isPresent();
        }

        /** Whether records were read back, and each instance had them all. */
        public boolean hasAllRecords() {
            return writes.flatMap(Writes::areAllThere).orElse(false);
        }
    }

    /** Returns a copy with what is known of the groups' files now. */
    public RoundRecord withDisks(Function<Group, DiskRecord> disks) {
        List<JobRecord> changed = jobs.stream()
                .map(job -> job.with(job.groups().stream()
                        .map(seen -> seen.with(disks.apply(seen.group())))
                        .toList()))
                .toList();
        return new RoundRecord(
                disturbance,
                impact,
                limits,
                evidence,
                troubles,
                check,
                traffic,
                servicesDown,
                changed,
                timeZero,
                service);
    }

    /** Returns the record as it would be if recovery had been the goal. */
    public RoundRecord withRecovery() {
        return new RoundRecord(
                disturbance,
                impact,
                limits.withRecovery(),
                evidence,
                troubles,
                check,
                traffic,
                servicesDown,
                jobs,
                timeZero,
                service);
    }

    public boolean isAimedAt(String name) {
        return service.map(name::equals).orElse(true);
    }

    /** Returns the groups of all jobs. */
    public List<GroupRecord> groups() {
        return jobs.stream().flatMap(job -> job.groups().stream()).toList();
    }

    public boolean wasDown(Group group) {
        return groups().stream()
                .anyMatch(seen -> seen.group().equals(group) && downtime(seen).isPresent());
    }

    public boolean answersAgain() {
        return traffic.stream().allMatch(some -> some.stillFailing().isEmpty());
    }

    /** Whether one of these groups looks up another, itself or through any number of others. */
    public boolean needs(List<Group> groups, Group needed) {
        return groups.stream()
                .flatMap(group -> Reach.from(group, members().all(), Group::looksUp).stream())
                .anyMatch(between -> between.looksUp(needed));
    }

    public Members members() {
        return new Members(groups().stream().map(GroupRecord::group).toList());
    }

    public List<Traffic> trafficOf(Group group) {
        return traffic.stream().filter(some -> some.probe().reaches(group)).toList();
    }

    /** Whether nothing stands in for the group's only instance. */
    public boolean isSingle(Group group) {
        return group.count() == 1
                && !group.isBatch()
                && (group.services().isEmpty()
                        || group.services().stream()
                                .anyMatch(service -> instances(service.name()) == 1
                                        && !members().isAddress(service)));
    }

    /** The user's limits. The {@link #excusedSingles} may be down for any time, unless they name one. */
    public Limits acceptedLimits() {
        return excusedSingles().isEmpty() ? limits : limits.withAnyOutage();
    }

    /** The groups whose only instance Nomad has stopped for a bad release, or need only recover. */
    public List<Group> excusedSingles() {
        return jobs.stream()
                .flatMap(job -> job.groups().stream()
                        .map(GroupRecord::group)
                        .filter(group -> isSingle(group)
                                && (limits.recovery()
                                        || job.badReleaseOf(group)
                                                .filter(release -> release.lost() > 0)
                                                .isPresent())))
                .toList();
    }

    /** The number of instances of a service. */
    public int instances(String service) {
        return instancesOf(group -> group.provides(service));
    }

    /** The number of instances that get a probe. */
    public int instances(ServiceProbe probe) {
        return instancesOf(probe::reaches);
    }

    /** The number of instances that can answer a probe at one time. */
    public int answering(Traffic some) {
        return some.writes().filter(Writes::hasOneWriter).isPresent() ? 1 : instances(some.probe());
    }

    private int instancesOf(Predicate<Group> which) {
        return groups().stream()
                .map(GroupRecord::group)
                .filter(which)
                .mapToInt(Group::count)
                .sum();
    }

    /** By the group's requests, which notice an outage at once; else by its health. */
    public Duration downFor(GroupRecord seen) {
        return downtime(seen).map(Span::longest).orElse(Duration.ZERO);
    }

    /** When that was; empty if it was never down. */
    public Optional<Span> downtime(GroupRecord seen) {
        List<Traffic> own = trafficOf(seen.group());
        return own.isEmpty()
                ? seen.down().map(span -> new Span(span.last() - span.longest().toNanos(), span.last(), span.longest()))
                : own.stream()
                        .map(Traffic::requests)
                        .filter(some -> !some.failed().isEmpty())
                        .map(Requests::longestSilence)
                        .max(Comparator.comparing(Span::longest));
    }

    /** For how long a new instance failed the requests of a probe before it was ready; empty if none did. */
    public Optional<Duration> unready(Traffic some) {
        // Clients ask each listed instance many times a second, unless answers are slow.
        return some.requests().unready(limits.requestTimeout().plusSeconds(1));
    }
}
