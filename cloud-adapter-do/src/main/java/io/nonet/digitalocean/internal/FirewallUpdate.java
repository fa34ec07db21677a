package io.nonet.digitalocean.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.digitalocean.internal.api.DigitalOceanException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves a cluster's firewall to the operator's new address, for example after a laptop has changed its network. That is the address in
 * {@code NONET_OPERATOR}, or else this computer's if the launch has looked that up, too. Thread-safe.
 */
final class FirewallUpdate {
    private static final Logger LOG = LoggerFactory.getLogger(FirewallUpdate.class);

    /** Short enough for several checks within the minute in which a lost session can be resumed. */
    private static final Duration INTERVAL = Duration.ofSeconds(15);

    private final LocalState state;
    private final Supplier<DigitalOcean> account;
    private final Map<String, String> environment;
    private final Supplier<OperatorAddress> lookUp;
    /** By {@link System#nanoTime}. */
    private final AtomicLong nextCheck = new AtomicLong(System.nanoTime());

    private boolean hasWarned;

    FirewallUpdate(
            LocalState state,
            Supplier<DigitalOcean> account,
            Map<String, String> environment,
            Supplier<OperatorAddress> lookUp) {
        this.state = state;
        this.account = account;
        this.environment = environment;
        this.lookUp = lookUp;
    }

    /** Runs in the background, so that the caller goes on trying to connect. Does nothing soon after the last time. */
    void startIfDue() {
        if (takeTurn()) {
            Thread.startVirtualThread(this::run);
        }
    }

    /** Does the same in this thread. */
    void runIfDue() {
        if (takeTurn()) {
            run();
        }
    }

    private boolean takeTurn() {
        long now = System.nanoTime();
        long due = nextCheck.get();
        return now - due >= 0 && nextCheck.compareAndSet(due, now + INTERVAL.toNanos());
    }

    /** Calls the API only if the address has changed. A failure is a warning. */
    synchronized void run() {
        try {
            state.read().ifPresent(this::update);
        } catch (EnvironmentUnusableException | DigitalOceanException e) {
            if (!hasWarned) {
                hasWarned = true;
                LOG.warn(
                        "Cannot make sure that the firewall of cluster {} admits this host's address. {}",
                        state.name(),
                        e.getMessage());
            }
        }
    }

    private void update(DropletCluster cluster) {
        boolean isLookedUp = cluster.operator().map(OperatorAddress::isLookedUp).orElse(false);
        Optional<OperatorAddress> current = OperatorAddress.inVariable(environment)
                .or(() -> isLookedUp ? Optional.of(lookUp.get()) : Optional.empty())
                .map(address -> new OperatorAddress(address.cidr(), isLookedUp));
        if (current.isEmpty() || current.equals(cluster.operator())) {
            return;
        }
        account.get().admit(cluster.run(), current.get());
        LOG.warn(
                "The firewall of cluster {} now admits {}, and no other address",
                state.name(),
                current.get().cidr());
        // The cluster may have changed or ended meanwhile.
        state.read()
                .filter(now -> now.run().equals(cluster.run()))
                .ifPresent(now -> state.write(now.withOperator(current.get())));
    }
}
