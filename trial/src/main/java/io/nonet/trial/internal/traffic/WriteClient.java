package io.nonet.trial.internal.traffic;

import static java.util.Objects.requireNonNullElse;

import io.nonet.scenarios.workload.Answered;
import io.nonet.scenarios.workload.ServiceTraffic;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.Requests;
import io.nonet.trial.internal.round.Writes;
import io.nonet.trial.internal.store.Ledger;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Writes the records of a {@link Ledger} to one instance after the other, each on a new connection. Safe for use by several threads. */
final class WriteClient implements ServiceTraffic.Client, KeptClients.Connector {
    final Ledger ledger;

    private final Function<Target, InetSocketAddress> way;
    private final Supplier<List<Target>> listed;
    private final Supplier<Optional<Target>> nextTarget;
    private final LongSupplier nanos;

    /** @param way the port on this computer that leads to an instance */
    WriteClient(
            Ledger ledger, Function<Target, InetSocketAddress> way, Supplier<List<Target>> listed, LongSupplier nanos) {
        this.ledger = ledger;
        this.way = way;
        this.listed = listed;
        this.nextTarget = Targets.inTurn(listed);
        this.nanos = nanos;
    }

    @Override
    public String operation() {
        return "write";
    }

    @Override
    public Answered request(long start) {
        return nextTarget
                .get()
                .map(target -> {
                    Optional<String> error = write(target);
                    return new Answered(
                            target.toString(), start, Duration.ofNanos(nanos.getAsLong() - start), "", error);
                })
                .orElseGet(() -> Requests.withoutInstance(start));
    }

    /** Returns why the record was not acknowledged. */
    Optional<String> write(Target target) {
        try (KeptClients.Connection connection = connect(target)) {
            connection.ask();
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(reason(e));
        }
    }

    @Override
    public KeptClients.Connection connect(Target target) throws IOException {
        Ledger.Writer writer = ledger.connect(way.apply(target));
        return new KeptClients.Connection() {
            @Override
            public boolean ask() throws IOException {
                writer.write();
                return true;
            }

            @Override
            public void close() {
                writer.close();
            }
        };
    }

    @Override
    public String reason(IOException e) {
        return requireNonNullElse(e.getMessage(), "failed");
    }

    /** Reads the records back, if the service lists all its instances: any of them may have one. */
    Writes readBack(int instances) {
        List<Target> targets = listed.get();
        if (targets.size() < instances) {
            return notRead(targets.size() + " of " + Phrases.count(instances, "instance") + " were healthy");
        }
        try {
            return writes(ledger.readBack(targets.stream().map(way).toList()), Optional.empty());
        } catch (IOException e) {
            return notRead(reason(e));
        }
    }

    private Writes notRead(String why) {
        return writes(new Ledger.Count(0, 0), Optional.of(why));
    }

    private Writes writes(Ledger.Count count, Optional<String> notRead) {
        return new Writes(
                ledger.task(),
                count.acknowledged(),
                count.lost(),
                notRead,
                ledger.weakness(),
                ledger.looksLikeACache());
    }
}
