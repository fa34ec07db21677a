package io.nonet.digitalocean.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.MachineException;
import io.nonet.digitalocean.internal.api.ApiValue.Action;
import io.nonet.digitalocean.internal.api.ApiValue.Firewall;
import io.nonet.digitalocean.internal.api.DigitalOceanApi;
import io.nonet.digitalocean.internal.api.DigitalOceanException;
import io.nonet.digitalocean.internal.api.Exchange;
import io.nonet.digitalocean.internal.api.Pauses;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * An account at DigitalOcean: launches runs, finds them, and removes them.
 *
 * <p>It finds resources by their tags and names only, so any computer with the token can remove a run. Every method throws
 * {@link io.nonet.digitalocean.internal.api.DigitalOceanException} if the API refuses a call, or cannot be reached for two minutes.
 */
public final class DigitalOcean {
    private static final Duration POWER_LIMIT = Duration.ofMinutes(3);
    private static final Duration POWER_POLL = Duration.ofSeconds(1);

    /** How long it may take until a droplet's status shows a completed action. */
    private static final Duration STATUS_DELAY = Duration.ofSeconds(10);

    private final DigitalOceanApi api;
    private final Pauses pauses;
    private final Clock clock;
    private final Journal journal;
    private final CancellablePauses launchPauses;
    private final Optional<Reapers> reapers;

    /**
     * Connects to nothing yet. Its runs have no {@link Reaper}, so launch them in the account of {@link DropletPlace}.
     *
     * @param exchange sends the API calls
     * @param journals the folder for the {@link Journal} of each run; created when needed
     */
    public DigitalOcean(Exchange exchange, Pauses pauses, Clock clock, Path journals) {
        this(exchange, pauses, clock, journals, Optional.empty());
    }

    DigitalOcean(Exchange exchange, Pauses pauses, Clock clock, Path journals, Optional<Reapers> reapers) {
        this.reapers = reapers;
        this.pauses = pauses;
        this.clock = clock;
        this.launchPauses = new CancellablePauses(pauses);
        this.api = new DigitalOceanApi(exchange, pauses);
        this.journal = new Journal(journals, clock);
    }

    /**
     * Checks whether a launch is possible, and what it costs; creates nothing. Checks token, account, region, sizes, image,
     * network, droplet limit and price.
     *
     * @throws UnavailableChoiceException if the region or a size is not available
     * @throws EnvironmentUnusableException if the launch is impossible for another reason, which the message names
     */
    public Quote check(LaunchPlan plan) {
        return PlanCheck.check(plan, api, clock.instant());
    }

    /**
     * Creates the droplets of a run, and the resources that they need. Returns once all are active and the firewall protects them.
     *
     * @param operator the only address that may connect to the droplets
     * @param publicKey the SSH key that opens them, as OpenSSH writes it; only for this run, since it is removed with it
     * @return in the order of the nodes
     * @throws EnvironmentUnusableException if the launch is cancelled or fails, for example because a droplet is not ready in time; by
     *     then its resources are removed, or the message names those that are left and their price
     */
    public List<NodeDroplet> up(Quote quote, OperatorAddress operator, String publicKey) {
        RunId run = quote.plan().run();
        ExactlyOnce once = new ExactlyOnce(journal, launchPauses, run);
        try {
            return new DropletCreation(api.waitingBy(launchPauses), launchPauses, once, quote, operator, publicKey)
                    .run();
        } catch (RuntimeException | Error e) {
            undo(run, quote.hourly(), e);
            throw e;
        }
    }

    /** Cancels the current launch, which then creates nothing more and fails soon, and all later ones. */
    void cancelLaunches() {
        launchPauses.cancel();
    }

    /**
     * Removes a run whose launch failed, even if the thread is interrupted. If the removal fails as well, it throws an exception with
     * both messages.
     *
     * @param hourly the price of all droplets in US dollars an hour
     */
    void undo(RunId run, BigDecimal hourly, Throwable failure) {
        boolean interrupted = Thread.interrupted();
        AtomicBoolean mayCostMoney = new AtomicBoolean(true);
        try {
            down(run, left -> mayCostMoney.set(!left.droplets().isEmpty()));
        } catch (RuntimeException notRemoved) {
            EnvironmentUnusableException both = new EnvironmentUnusableException(
                    failure.getMessage() + "\nSome resources of run " + run + " could not be removed: "
                            + notRemoved.getMessage(),
                    "Remove run " + run + " as soon as the API works again"
                            + (mayCostMoney.get()
                                    ? "; until then it costs up to " + Quote.dollars(hourly) + " an hour."
                                    : "."),
                    failure);
            both.addSuppressed(notRemoved);
            throw both;
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /**
     * Removes all resources of a run, no matter how far its launch got, and its droplets first. Safe to repeat.
     *
     * @return the number of removed resources; 0 if there were none
     * @throws EnvironmentUnusableException if resources are left, or the API refuses calls or cannot be reached; the message names
     *     the droplets that were listed last, and their price
     */
    public int down(RunId run) {
        return down(run, left -> {});
    }

    /**
     * Does the same.
     *
     * @param progress gets the droplets that are left each time when they are listed
     */
    public int down(RunId run, Consumer<RunResources> progress) {
        int removed = new Teardown(api, pauses, journal, run, progress).run();
        reapers.ifPresent(all -> all.removed(run, removed > 0));
        return removed;
    }

    /**
     * Deletes only the droplets of several runs, side by side, so that no run waits for another. {@link #down} removes the rest.
     *
     * @param progress gets the droplets that are left of a run each time when they are listed
     * @return the failure of each run that may still have droplets
     */
    public Map<RunId, EnvironmentUnusableException> removeDroplets(List<RunId> runs, Consumer<RunResources> progress) {
        Map<RunId, DropletRemoval> open = new LinkedHashMap<>();
        runs.forEach(run -> open.put(run, new DropletRemoval(api, pauses, run, progress)));
        Map<RunId, EnvironmentUnusableException> failures = new LinkedHashMap<>();
        while (true) {
            open.entrySet().removeIf(removal -> {
                try {
                    return removal.getValue().step();
                } catch (EnvironmentUnusableException e) {
                    failures.put(removal.getKey(), e);
                    return true;
                }
            });
            if (open.isEmpty()) {
                return failures;
            }
            pauses.pause(DropletRemoval.POLL);
        }
    }

    /**
     * Lets another address connect to the droplets of a run, in place of the present one.
     *
     * @throws EnvironmentUnusableException if the account has no firewall of the run
     */
    void admit(RunId run, OperatorAddress operator) {
        List<Firewall> firewalls = run.own(api.firewalls());
        if (firewalls.isEmpty()) {
            throw new EnvironmentUnusableException(
                    "The account of this token has no firewall of run " + run + ".",
                    "Use the token with which it was launched.");
        }
        firewalls.forEach(firewall -> api.updateFirewall(firewall, run.tag(), operator.cidr()));
    }

    Optional<Reapers> reapers() {
        return reapers;
    }

    /** Repeats no call. */
    boolean hasDroplets(RunId run) {
        return api.hasDropletsOnce(run.tag());
    }

    /** Whether the run was launched from this computer, and may have resources left. */
    boolean mayHaveResources(RunId run) {
        return journal.isOpen(run);
    }

    /**
     * Switches a droplet on, or off as a power cut does, and returns once it is active or off. A droplet costs the same while it is
     * off. If the result of a call is unknown, it checks the status before it repeats the call.
     */
    void power(NodeDroplet droplet, boolean on) {
        String node = droplet.node().name();
        String wanted = on ? "active" : "off";
        String type = on ? "power_on" : "power_off";
        long deadline = pauses.nanos() + POWER_LIMIT.toNanos();
        Duration statusDelay = Duration.ZERO;
        String last = "nothing";
        do {
            try {
                String status = awaitStatus(droplet, wanted, statusDelay);
                if (status.equals(wanted)) {
                    return;
                }
                last = "it is " + status;
                Action action = awaitEnd(api.act(droplet.id(), type), deadline);
                last = "the action " + type + " is " + action.status();
                statusDelay = action.isErrored() ? Duration.ZERO : STATUS_DELAY;
            } catch (DigitalOceanException e) {
                if (!e.isTransient() && !e.mayHaveHappened()) {
                    throw new MachineException(node, "DigitalOcean cannot switch its power: " + e.getMessage(), e);
                }
                last = String.valueOf(e.getMessage());
            }
            pauses.pause(POWER_POLL);
        } while (pauses.nanos() < deadline);
        throw new MachineException(
                node, "expected its droplet to be " + wanted + " within " + POWER_LIMIT.toMinutes() + " min; " + last);
    }

    /** Waits for a status, and returns it, or the last one if the time is over. */
    private String awaitStatus(NodeDroplet droplet, String wanted, Duration limit) {
        long end = pauses.nanos() + limit.toNanos();
        String status = api.droplet(droplet.id()).status();
        while (!status.equals(wanted) && pauses.nanos() < end) {
            pauses.pause(POWER_POLL);
            status = api.droplet(droplet.id()).status();
        }
        return status;
    }

    private Action awaitEnd(Action started, long deadline) {
        Action action = started;
        while (action.status().equals("in-progress") && pauses.nanos() < deadline) {
            pauses.pause(POWER_POLL);
            action = api.action(action.id());
        }
        return action;
    }

    /** All runs with resources, oldest first. */
    public List<RunResources> runs() {
        return RunResources.all(api);
    }

    /** All runs with droplets, oldest first, each with only its droplets. Nothing about a free resource can delay this. */
    public List<RunResources> runsWithDroplets() {
        return RunResources.allDroplets(api);
    }
}
