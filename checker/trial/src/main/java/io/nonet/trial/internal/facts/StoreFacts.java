package io.nonet.trial.internal.facts;

import io.nonet.trial.internal.round.ServiceProbe;
import io.nonet.trial.internal.round.Writes;
import java.util.List;

/** Tells whether a database or API of a task group has kept the numbered test records that Nonet wrote to it during a disturbance. */
public record StoreFacts(GroupFacts owner, ServiceFacts service, Writes writes) {
    public static List<StoreFacts> of(GroupFacts group) {
        return group.services.stream()
                .flatMap(one -> one.traffic.writes().stream().map(writes -> new StoreFacts(group, one, writes)))
                .toList();
    }

    public String name() {
        return service.probe.service();
    }

    public boolean isReplica() {
        return service.probe.speaks(ServiceProbe.Protocol.LOGINS);
    }

    public boolean lacksRecords() {
        return !writes.areAllThere().orElse(true) && !owner.limits.caches().contains(name());
    }

    /** A replica only copies, so what it lacks was not lost there. */
    public boolean hasLostRecords() {
        return lacksRecords() && !isReplica();
    }

    public boolean wasAway() {
        return owner.hasSuffered() && !service.failed.isEmpty();
    }
}
