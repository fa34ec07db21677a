package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.NO_QUORUM;
import static io.nonet.trial.internal.finding.FindingType.ONE_WRITER;
import static io.nonet.trial.internal.finding.FindingType.SPLIT_BRAIN;
import static io.nonet.trial.internal.finding.FindingType.STALE_REPLICA;
import static io.nonet.trial.internal.finding.FindingType.UNSHARED_DATA;
import static io.nonet.trial.internal.finding.FindingType.VOLUME_USED_TWICE;
import static io.nonet.trial.internal.round.DisturbanceEffect.CUTS_PEERS;

import io.nonet.jobs.internal.model.EventType;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.facts.StoreFacts;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.RoundRecord;
import io.nonet.trial.internal.round.ServiceProbe;
import io.nonet.trial.internal.round.Writes;
import java.util.List;
import java.util.Set;

/** The rules that explain a failure by how the instances of a database or broker work together. */
final class StoreCauses {
    /** Those that look at one store, in the order of their findings. */
    static final Rule<StoreFacts> ALL = Rule.all(
            new StaleReplica(),
            new VolumeUsedTwice(),
            new SplitBrain(),
            new UnsharedData(),
            new OneWriter(),
            new NoQuorum());

    private StoreCauses() {}

    /** A replica lacks records that its primary has. */
    static final class StaleReplica implements Rule.OfStore<StoreFacts> {
        @Override
        public void check(StoreFacts store, Report report) {
            String product = store.service().probe.call().method();
            boolean havePrimariesAll = store.owner().round.record.traffic().stream()
                    .filter(other -> other.probe().speaks(ServiceProbe.Protocol.WRITES))
                    .filter(other -> other.probe().call().method().equals(product))
                    .allMatch(primary -> primary.writes().isEmpty() || primary.hasAllRecords());
            if (store.isReplica() && store.lacksRecords() && havePrimariesAll) {
                String text = " is a replica, and has stopped copying: its primary has the records that it lacks.";
                report.add(STALE_REPLICA, "Service " + store.name() + text);
            }
        }
    }

    /** Records were lost while two copies worked on one volume. */
    static final class VolumeUsedTwice implements Rule.OfStore<StoreFacts> {
        @Override
        public void check(StoreFacts store, Report report) {
            GroupFacts facts = store.owner();
            boolean sharesVolume =
                    facts.group.block().volumes().stream().anyMatch(one -> !one.isReadOnly() && !one.isPerAllocation());
            List<String> clients =
                    facts.seen.copies().map(GroupRecord.Copies::clients).orElse(List.of());
            if (store.hasLostRecords() && sharesVolume && Set.copyOf(clients).size() < clients.size()) {
                String text = " ran on one client at the same time, and so worked on the same volume.";
                report.add(VOLUME_USED_TWICE, "Two copies of " + facts.group + text);
                report.supersedes(SplitBrain.class, OneWriter.class, NoQuorum.class);
            }
        }
    }

    /** A writer that was cut off from its peers has acknowledged writes. */
    static final class SplitBrain implements Rule.OfStore<StoreFacts> {
        @Override
        public void check(StoreFacts store, Report report) {
            boolean wasCutOff =
                    store.writes().hasOneWriter() && store.owner().impact.has(CUTS_PEERS);
            if (wasCutOff && store.hasLostRecords() && !store.owner().events.have(EventType.EXIT)) {
                String text = "No task of " + store.owner().group + " ended, so its members dropped these writes"
                        + " when they met again. One of them had acknowledged writes without its peers.";
                report.add(SPLIT_BRAIN, text);
            }
        }
    }

    /** Records are only in the instance that got them, and are lost with it. */
    static final class UnsharedData implements Rule.OfStore<StoreFacts> {
        @Override
        public void check(StoreFacts store, Report report) {
            GroupFacts owner = store.owner();
            Writes writes = store.writes();
            boolean mayReplicate = writes.hasOneWriter()
                    || owner.impact.has(DisturbanceEffect.CUTS_PEERS)
                    || owner.round.record.members().hasPeers(owner.group);
            if (mayReplicate || !store.hasLostRecords() || writes.notEverywhere() == 0) {
                return;
            }
            List<String> unmounted = owner.data.unnamedVolumes;
            report.add(
                    UNSHARED_DATA,
                    "The instances of service " + store.name() + " share no data: " + writes.notEverywhere()
                            + (writes.lost() == 0 ? " records" : " of the records that are left")
                            + " are only in some of them."
                            + (unmounted.isEmpty()
                                    ? ""
                                    : " Nothing is mounted at " + Phrases.some(unmounted)
                                            + ", so each new container starts empty."));
        }
    }

    /** A database depends on the one instance that takes its writes. */
    static final class OneWriter implements Rule.OfStore<StoreFacts> {
        @Override
        public void check(StoreFacts store, Report report) {
            boolean hasFailed = store.lacksRecords() ? store.hasLostRecords() : store.wasAway();
            if (hasFailed
                    && store.writes().hasOneWriter()
                    && !store.owner().impact.has(CUTS_PEERS)) {
                String text = "Only one instance of service " + store.name()
                        + " takes writes, so nobody can write until it is back or another has taken over.";
                String loss = " The replicas copy it, and so drop what it lacks after a restart or a failover.";
                report.add(ONE_WRITER, text + (store.lacksRecords() ? loss : ""));
            }
        }
    }

    /** Both members of a database take writes, but only while they are together. */
    static final class NoQuorum implements Rule.OfStore<StoreFacts> {
        @Override
        public void check(StoreFacts store, Report report) {
            RoundRecord round = store.owner().round.record;
            boolean isPair = !store.isReplica()
                    && !store.writes().hasOneWriter()
                    && !store.service().probe.isChosen()
                    && round.instances(store.service().probe) == 2
                    && round.members().hasPeers(store.owner().group);
            if (isPair
                    && store.wasAway()
                    && round.limits().isTooLong(store.service().requests.silence())) {
                String text = " has two members, and took no writes without one of them. A majority of two is both.";
                report.add(NO_QUORUM, "Service " + store.name() + text);
            }
        }
    }

    /** A replica that has stopped copying may have the old address of its primary from a template. It must follow {@link StaleReplica}. */
    static final class OldPrimaryAddress implements Rule<GroupFacts> {
        @Override
        public void check(GroupFacts facts, Report report) {
            if (report.has(StaleReplica.class)) {
                TemplateRules.StaleTemplate.explain(facts.group, report);
                // Few databases take a new primary from a signal.
                report.supersedesAdviceOf(
                        TaskEndCauses.TemplateRestart.class,
                        TemplateRules.StaleTemplate.class,
                        OldPrimaryAddress.class);
            }
        }
    }
}
