package io.nonet.trial.internal.facts;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.RoundRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The facts that all jobs share in one round, which is one run of a disturbance such as a drain. The verdict's rules read them. */
public final class RoundFacts {
    public final RoundRecord record;

    /** Empty if the user has none. */
    public final Optional<CheckFacts> check;

    private final Map<Group, TaskEvents> events = new HashMap<>();

    public RoundFacts(RoundRecord record) {
        this.record = record;
        this.check = record.check().map(runs -> CheckFacts.of(record, runs));
        record.groups()
                .forEach(seen -> events.put(seen.group(), TaskEvents.since(seen.group(), seen.before(), seen.seen())));
    }

    public TaskEvents events(GroupRecord seen) {
        return requireNonNull(events.get(seen.group()));
    }

    public Stream<TaskEvent> events() {
        return record.groups().stream().flatMap(seen -> events(seen).all().stream());
    }

    /** The moment of an event on the timeline; only for a round that knows its {@code timeZero}. */
    public long nanos(TaskEvent one) {
        Instant zero = record.timeZero().orElseThrow();
        return Duration.between(zero, requireNonNullElse(one.event().time(), zero))
                .toNanos();
    }

    public boolean checkFailed() {
        return check.filter(CheckFacts::hasFailed).isPresent();
    }

    public boolean checkPassed() {
        return check.isPresent() && !checkFailed();
    }
}
