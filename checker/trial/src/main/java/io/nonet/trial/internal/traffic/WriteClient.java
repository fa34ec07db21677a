package io.nonet.trial.internal.traffic;

import static java.util.Objects.requireNonNullElse;

import io.nonet.jobs.internal.relay.Target;
import io.nonet.jobs.internal.running.Sender;
import io.nonet.scenarios.workload.Answered;
import io.nonet.trial.internal.round.Requests;
import io.nonet.trial.internal.store.Ledger;
import io.nonet.trial.internal.store.Store;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Writes the numbered test records of a {@link Ledger} to a job's database, each on a new connection. Where all instances take writes, it
 * asks one after the other. Else it stays with the one that does, and looks for another when that fails. Safe for use by several threads.
 */
final class WriteClient implements Sender.Client, KeptClients.Connector {
    final Ledger ledger;

    private final Function<Target, InetSocketAddress> way;
    private final Supplier<List<Target>> listed;
    private final Supplier<Optional<Target>> nextTarget;
    private final LongSupplier nanos;
    private final Set<Target> replicas = ConcurrentHashMap.newKeySet();
    private volatile Optional<Target> lastWriter = Optional.empty();
    private volatile boolean hasOneWriter;

    /** @param way the address on this computer that leads to an instance */
    WriteClient(
            Ledger ledger, Function<Target, InetSocketAddress> way, Supplier<List<Target>> listed, LongSupplier nanos) {
        this.ledger = ledger;
        this.way = way;
        this.listed = listed;
        this.nextTarget = Targets.inTurn(listed);
        this.nanos = nanos;
    }

    /**
     * Finds out which of the listed instances take writes. Call it before the first request.
     *
     * @param instances how many the service has, listed or not
     * @throws IOException if one neither does, nor says that it is a replica
     */
    void findWriters(int instances) throws IOException {
        List<Target> targets = listed.get();
        for (Target target : targets) {
            try {
                write(target);
            } catch (IOException e) {
                if (!Store.isReadOnly(e)) {
                    throw e;
                }
            }
        }
        hasOneWriter = instances > 1 && targets.size() - replicas.size() == 1;
    }

    /** Whether only one of several instances takes writes at a time, or is listed. */
    boolean hasOneWriter() {
        return hasOneWriter;
    }

    /** The instance that takes the writes, or to which the others pass them on; empty if there is none, or nobody can tell. */
    Optional<Target> leader() {
        return hasOneWriter
                ? lastWriter
                : listed.get().stream().filter(this::leads).findFirst();
    }

    private boolean leads(Target target) {
        try (Store.Session session = logIn(target)) {
            return session.leads();
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public String operation() {
        return "write";
    }

    @Override
    public Answered request(long start) {
        Optional<Answered> failure = Optional.empty();
        boolean takesTurns = !hasOneWriter && replicas.isEmpty();
        for (Target target : takesTurns ? nextTarget.get().stream().toList() : candidates()) {
            try {
                write(target);
                return answered(target, start, Optional.empty());
            } catch (IOException e) {
                if (takesTurns && Store.isReadOnly(e)) {
                    // The first replica is known now, so this looks for the writer.
                    return request(start);
                }
                if (failure.isEmpty()) {
                    failure = Optional.of(answered(target, start, Optional.of(reason(e))));
                }
            }
        }
        return failure.orElseGet(() -> Requests.withoutInstance(start));
    }

    /** Returns the targets to try for one record, the likeliest first. */
    private List<Target> candidates() {
        Optional<Target> last = lastWriter;
        return listed.get().stream()
                .sorted(Comparator.comparing((Target target) -> !last.equals(Optional.of(target)))
                        .thenComparing(Set.copyOf(replicas)::contains))
                .toList();
    }

    private Answered answered(Target target, long start, Optional<String> error) {
        return new Answered(target.toString(), start, Duration.ofNanos(nanos.getAsLong() - start), "", error);
    }

    private void write(Target target) throws IOException {
        try (Store.Session session = logIn(target)) {
            ledger.write(session);
            replicas.remove(target);
            lastWriter = Optional.of(target);
        } catch (IOException e) {
            if (Store.isReadOnly(e)) {
                replicas.add(target);
            }
            throw e;
        }
    }

    private Store.Session logIn(Target target) throws IOException {
        return ledger.store().logIn(way.apply(target));
    }

    @Override
    public KeptClients.Connection connect(Target target) throws IOException {
        Store.Session session = logIn(target);
        return new KeptClients.Connection() {
            @Override
            public boolean ask() throws IOException {
                ledger.write(session);
                return true;
            }

            @Override
            public void close() {
                session.close();
            }
        };
    }

    @Override
    public String reason(IOException e) {
        return requireNonNullElse(e.getMessage(), "failed");
    }
}
