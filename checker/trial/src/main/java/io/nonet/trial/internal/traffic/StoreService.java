package io.nonet.trial.internal.traffic;

import static java.util.Objects.requireNonNullElse;

import io.nonet.jobs.internal.discovery.Instance;
import io.nonet.jobs.internal.relay.Target;
import io.nonet.jobs.internal.running.Sender;
import io.nonet.observe.Timeline;
import io.nonet.scenarios.workload.Answered;
import io.nonet.support.internal.MessageText;
import io.nonet.trial.internal.jobs.Waits;
import io.nonet.trial.internal.round.Requests;
import io.nonet.trial.internal.round.ServiceProbe;
import io.nonet.trial.internal.round.Writes;
import io.nonet.trial.internal.store.Database;
import io.nonet.trial.internal.store.Ledger;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** A service from which Nonet can read back its numbered test records: the one that took the writes, or a replica. */
final class StoreService {
    /** The time allowed for replicas to catch up, and for a server that has just come back. */
    private static final Duration TO_READ = Duration.ofSeconds(30);
    /** A replica that has got nothing for so long is none. Redis and PostgreSQL wait 5 s before they connect again. */
    private static final Duration WITHOUT_PROGRESS = Duration.ofSeconds(12);

    /** What its clients send. */
    final ServiceProbe probe;

    final Ledger ledger;
    final Supplier<List<Target>> listed;
    /** Empty for a replica. */
    final Optional<WriteClient> writer;

    private final String task;
    private final Function<Target, InetSocketAddress> way;
    /** A service may list only its leader. */
    private final int usuallyListed;

    /**
     * Call it while the service is well.
     *
     * @param task that runs the server; empty if that is not known
     */
    StoreService(
            ServiceProbe probe,
            String task,
            Ledger ledger,
            Optional<WriteClient> writer,
            Function<Target, InetSocketAddress> way,
            Supplier<List<Target>> listed) {
        this.probe = probe;
        this.task = task;
        this.ledger = ledger;
        this.writer = writer;
        this.way = way;
        this.listed = listed;
        this.usuallyListed = listed.get().size();
    }

    /**
     * The one of these instances that takes the writes of its peers.
     *
     * @param targets where an instance gets its writes. Behind a pooler that is not the port which it has registered
     */
    Optional<Leader> leader(List<Instance> instances, Function<Instance, List<Target>> targets) {
        return writer.flatMap(WriteClient::leader)
                .flatMap(target -> instances.stream()
                        .filter(one -> targets.apply(one).contains(target))
                        .findFirst())
                .map(one -> new Leader(one.allocation(), task));
    }

    /** Whether it is a replica, or has several instances. */
    boolean hasCopies() {
        return usuallyListed > 1 || writer.isEmpty();
    }

    /** A replica gets logins, since it takes no writes. */
    Sender.Client client(LongSupplier nanos) {
        if (writer.isPresent()) {
            return writer.get();
        }
        Supplier<Optional<Target>> next = Targets.inTurn(listed);
        return start -> next.get()
                .map(target -> {
                    Optional<String> error = logIn(target);
                    return new Answered(
                            target.toString(), start, Duration.ofNanos(nanos.getAsLong() - start), "", error);
                })
                .orElseGet(() -> Requests.withoutInstance(start));
    }

    private Optional<String> logIn(Target target) {
        try {
            ledger.store().logIn(way.apply(target)).close();
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(reason(e));
        }
    }

    /**
     * Reads the records back from each instance that callers would ask.
     *
     * @param instances how many it has now; a release may have lowered that
     * @param hopeful whether the service answers, so that a failed read is worth another
     */
    Writes readBack(Timeline timeline, int instances, boolean hopeful) {
        Ledger.Reading reading = ledger.reading();
        Deque<Writes> reads = new ArrayDeque<>();
        AtomicLong lastProgress = new AtomicLong();
        new Waits(timeline).until("the writes to service " + probe.service() + " are read back", TO_READ, () -> {
            Writes now = read(reading, Math.min(usuallyListed, instances));
            if (!now.equals(reads.peek())) {
                lastProgress.set(timeline.nanos());
            }
            reads.push(now);
            if (now.notRead().isPresent()) {
                return hopeful ? now.notRead() : Optional.empty();
            }
            boolean mayLag = hasCopies() || probe.isChosen();
            boolean mayCatchUp = mayLag && timeline.since(lastProgress.get()).compareTo(WITHOUT_PROGRESS) < 0;
            // A leader that was cut off stays listed until it learns of its successor.
            boolean hasTwoLeaders = listed.get().size() > usuallyListed
                    && writer.filter(WriteClient::hasOneWriter).isPresent();
            return (mayCatchUp || hasTwoLeaders) && now.lost() + now.notEverywhere() > 0
                    ? Optional.of("not every instance has them all")
                    : Optional.empty();
        });
        if (writer.isPresent() && reads.element().notRead().isEmpty()) {
            reading.writeOff();
        }
        return reads.element();
    }

    private Writes read(Ledger.Reading reading, int expected) {
        List<Target> targets = listed.get();
        // One that is missing may be the only one that has a record.
        if (targets.size() < expected) {
            return notRead(targets.size() + " of " + MessageText.count(expected, "instance") + " were healthy");
        }
        try {
            return writes(reading.read(targets.stream().map(way).toList()), Optional.empty());
        } catch (IOException e) {
            return notRead(reason(e));
        }
    }

    private Writes notRead(String why) {
        return writes(new Ledger.Count(0, 0, 0), Optional.of(why));
    }

    private Writes writes(Ledger.Count count, Optional<String> notRead) {
        Optional<Database> database = ledger.store() instanceof Database own ? Optional.of(own) : Optional.empty();
        return new Writes(
                task,
                count.acknowledged(),
                count.lost(),
                count.notEverywhere(),
                notRead,
                database.flatMap(Database::weakness),
                database.filter(Database::looksLikeACache).isPresent(),
                writer.filter(WriteClient::hasOneWriter).isPresent());
    }

    private static String reason(IOException e) {
        return requireNonNullElse(e.getMessage(), "failed");
    }
}
