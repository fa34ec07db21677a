package io.nonet.trial.internal.verdict;

import io.nonet.jobs.internal.model.Lookup;
import io.nonet.jobs.internal.model.PortBlock;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.internal.FindingType;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.RoundRecord;
import io.nonet.trial.internal.round.ServiceProbe;
import io.nonet.trial.internal.round.Sighting.Replaced;
import io.nonet.trial.internal.round.Trait;
import java.util.List;
import java.util.stream.Stream;

/** Compares the version of a job that was rolled out with the one that it has replaced. */
record VersionJudge(RoundRecord round, Replaced old) {
    List<Finding> findings() {
        return (isRelease() ? Stream.of(abruptStops(), lostPorts(), lostServices()) : Stream.of(abruptStops()))
                .flatMap(some -> some)
                .toList();
    }

    private boolean isRelease() {
        return !round.impact().has(Trait.GOES_BACK);
    }

    /** An instance stops as its own version says, whatever the one that replaces it says. */
    private Stream<Finding> abruptStops() {
        return old.groups().stream()
                .filter(group -> !group.delaysShutdown() && group.count() > 1)
                .filter(group -> groupsNow().anyMatch(own -> own.id().equals(group.id()) && own.delaysShutdown()))
                .filter(group -> round.trafficOf(group).stream()
                        .anyMatch(some -> !some.requests().failed().isEmpty()))
                .map(
                        group -> FindingType.STOPPED_WITHOUT_DELAY.finding(
                                "The " + (isRelease() ? "old" : "new")
                                        + " version of " + group
                                        + " has no shutdown_delay, and its instances stop as it says. That of the other version helps only once it runs."));
    }

    /** Nonet's requests follow a service to any port. Other callers do not. */
    private Stream<Finding> lostPorts() {
        List<Integer> kept = staticPorts(groupsNow()).map(PortBlock::number).toList();
        return staticPorts(chosen())
                .filter(port -> !kept.contains(port.number()))
                .map(
                        port -> FindingType.CHANGED_PORT.finding(
                                "The new version no longer has the static port " + port.number() + " (" + port.label()
                                        + "). Callers that know that number lose the service; keep the port until they have moved."));
    }

    /** Nonet asks only what both versions have. */
    private Stream<Finding> lostServices() {
        List<Lookup> kept = services(groupsNow()).map(ServiceProbe::lookupOf).toList();
        return services(chosen())
                .filter(service -> old.service().map(service.name()::equals).orElse(true))
                .map(ServiceProbe::lookupOf)
                .filter(lookup -> !kept.contains(lookup))
                .map(lookup -> FindingType.REMOVED_SERVICE.finding(
                        "The new version no longer has the service " + lookup.service() + " in " + lookup.provider()
                                + ". Callers that look it up find nothing; keep it until they have moved."));
    }

    private Stream<Group> chosen() {
        return old.groups().stream()
                .filter(group -> old.service().map(group::provides).orElse(true));
    }

    /** Of all jobs, since a port or a service may have moved to another. */
    private Stream<Group> groupsNow() {
        return round.groups().stream().map(GroupRecord::group);
    }

    private static Stream<PortBlock> staticPorts(Stream<Group> groups) {
        return groups.flatMap(group -> group.block().ports().stream()).filter(PortBlock::isStatic);
    }

    private static Stream<ServiceBlock> services(Stream<Group> groups) {
        return groups.flatMap(group -> group.services().stream()).filter(ServiceProbe::canAsk);
    }
}
