package io.nonet.trial.internal.verdict;

import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.internal.FindingType;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.RoundRecord;
import io.nonet.trial.internal.round.RoundRecord.Traffic;
import io.nonet.trial.internal.round.ServiceProbe;
import io.nonet.trial.internal.round.Trait;
import io.nonet.trial.internal.round.Writes;
import java.util.Optional;
import java.util.Set;

/** The causes of a failure that lie in how the instances of a store work together. */
record StoreCauses(RoundRecord round, GroupRecord seen, Traffic traffic) {
    /** @param hasSuffered whether the failed requests of its group count against it */
    Optional<Finding> find(boolean hasSuffered) {
        if (traffic.writes().isEmpty()) {
            return Optional.empty();
        }
        Writes writes = traffic.writes().get();
        boolean lacksRecords =
                !writes.areAllThere().orElse(true) && !round.limits().caches().contains(service());
        boolean wasAway = hasSuffered && !traffic.requests().failed().isEmpty();
        if (lacksRecords && isReplica()) {
            return staleReplica();
        }
        if (lacksRecords && hadTwoOnOneVolume()) {
            return Optional.of(FindingType.VOLUME_USED_TWICE.finding("Two copies of " + seen.group()
                    + " ran on one client at the same time, and so worked on the same volume."));
        }
        if (writes.hasOneWriter() && round.impact().has(Trait.CUTS_PEERS)) {
            return splitBrain().filter(any -> lacksRecords);
        }
        if (writes.hasOneWriter() && (lacksRecords || wasAway)) {
            return Optional.of(FindingType.ONE_WRITER.finding("Only one instance of service " + service()
                    + " takes writes, so nobody can write until it is back or another has taken over."
                    + (lacksRecords
                            ? " The replicas copy it, and so drop what it lacks after a restart or a failover."
                            : "")));
        }
        return pair().filter(any -> wasAway);
    }

    private String service() {
        return traffic.probe().service();
    }

    private boolean isReplica() {
        return traffic.probe().call().protocol() == ServiceProbe.Protocol.LOGINS;
    }

    private Optional<Finding> staleReplica() {
        boolean havePrimariesAll = round.traffic().stream()
                .filter(other -> other.probe().call().protocol() == ServiceProbe.Protocol.WRITES
                        && other.probe()
                                .call()
                                .method()
                                .equals(traffic.probe().call().method()))
                .flatMap(other -> other.writes().stream())
                .allMatch(primary -> primary.areAllThere().orElse(false));
        return Optional.of(FindingType.STALE_REPLICA.finding("Service " + service()
                        + " is a replica, and has stopped copying: its primary has the records that it lacks."))
                .filter(any -> havePrimariesAll);
    }

    private boolean hadTwoOnOneVolume() {
        return seen.group().block().volumes().stream()
                        .anyMatch(volume -> !volume.isReadOnly() && !volume.isPerAllocation())
                && seen.copies()
                        .filter(copies -> Set.copyOf(copies.clients()).size()
                                < copies.clients().size())
                        .isPresent();
    }

    private Optional<Finding> splitBrain() {
        boolean hasEnded = TaskEvents.of(seen).all().stream().anyMatch(TaskEvents.Happened::isExit);
        return Optional.of(FindingType.SPLIT_BRAIN.finding(
                        "No task of " + seen.group() + " ended, so its members dropped these writes"
                                + " when they met again. One of them had acknowledged writes without its peers."))
                .filter(any -> !hasEnded);
    }

    /** Both members take writes while they are together. */
    private Optional<Finding> pair() {
        boolean isPair = !isReplica()
                && !traffic.probe().isChosen()
                && round.instances(traffic.probe()) == 2
                && round.members().hasPeers(seen.group())
                && traffic.requests().silence().compareTo(round.limits().acceptableOutage()) > 0;
        return Optional.of(FindingType.NO_QUORUM.finding("Service " + service()
                        + " has two members, and took no writes without one of them. A majority of two is both."))
                .filter(any -> isPair);
    }
}
