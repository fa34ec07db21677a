package io.nonet.digitalocean.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.digitalocean.internal.api.ApiAccess;
import io.nonet.digitalocean.internal.api.DigitalOceanException;
import io.nonet.digitalocean.internal.api.Pauses;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Removes the droplets that their {@link Reaper} should have removed and did not, for example because the host was off. It handles the
 * overdue runs of this user and this project, and restarts the reapers of the others. Connects to nothing unless a run is due. A failure is
 * only a warning.
 *
 * <p>It starts all removals, and then waits up to two minutes for them. If the token is not that of the launch and its account has no droplets of the run, they may
 * be in another account. It then warns until {@code nonet down --on digitalocean --run ID}.
 *
 * @param project absolute
 * @param say gets each message
 */
record OverdueRunRemoval(
        Reapers reapers, Path project, Supplier<DigitalOcean> account, Pauses pauses, Consumer<String> say) {
    /** Twice as long as a removal usually takes. A slower one goes on in the background. */
    private static final Duration WAIT = Duration.ofMinutes(2);

    private static final Duration POLL = Duration.ofMillis(250);

    void run() {
        Instant now = reapers.clock().instant();
        List<ReaperFolder> removals = new ArrayList<>();
        for (RunEnd end : runs(now).values()) {
            Optional<String> due = end.due(now);
            try {
                if (due.isPresent()) {
                    startRemoval(end, due.get()).ifPresent(removals::add);
                } else if (end.owner().isEmpty() && hasToken() && reapers.isOwnAccount(end) && !hasReaper(end)) {
                    reapers.watch(end);
                }
            } catch (EnvironmentUnusableException | DigitalOceanException e) {
                say.accept("Cannot see to the end of run " + end.run() + " on DigitalOcean, which costs money. "
                        + e.getMessage());
            }
        }
        long deadline = pauses.nanos() + WAIT.toNanos();
        removals.forEach(folder -> awaitRemoval(folder, deadline));
    }

    /** A project also knows runs that have no reaper's folder: those of earlier releases, or from before the cache was emptied. */
    private Map<RunId, RunEnd> runs(Instant now) {
        Map<RunId, RunEnd> runs = new LinkedHashMap<>();
        reapers.all().forEach(end -> runs.put(end.run(), end));
        for (RunEnd local : LocalState.ends(project)) {
            RunEnd known = runs.getOrDefault(local.run(), local);
            RunEnd first = local.due(now).isPresent() ? local : known;
            // The project may have moved since the launch.
            runs.put(
                    local.run(),
                    new RunEnd(
                            local.run(), project, first.expires(), first.owner(), known.budget(), known.fingerprint()));
        }
        return runs;
    }

    /** Returns the folder of the reaper to wait for, if there is one. */
    private Optional<ReaperFolder> startRemoval(RunEnd end, String why) {
        String run = "run " + end.run() + " on DigitalOcean";
        if (hasReaper(end) && !(hasToken() && end.project().equals(project))) {
            say.accept("A background process is removing " + run + ": " + why + ".");
            return Optional.empty();
        }
        if (!hasToken()) {
            say.accept("Warning: " + run + " may still cost money, though " + why + ". The next command with "
                    + ApiAccess.TOKEN + " removes it, and so does: nonet down --on digitalocean --run " + end.run());
            return Optional.empty();
        }
        boolean isOwnAccount = reapers.isOwnAccount(end);
        if (isOwnAccount) {
            // Before the first call, so that it goes on trying if the API cannot be reached now.
            watchAsDue(end);
        }
        // Also keeps a command from waiting while the API cannot be reached.
        boolean hasDroplets = account.get().hasDroplets(end.run());
        if (!isOwnAccount) {
            if (!hasDroplets) {
                say.accept("Warning: " + run + " should end, as " + why + ", but the account of this token has no"
                        + " droplets of it. If they are in another account, use its token. If they are gone: nonet"
                        + " down --on digitalocean --run " + end.run());
                return Optional.empty();
            }
            watchAsDue(end);
        }
        say.accept("Removing " + run + ": " + why + " ...");
        return Optional.of(reapers.folder(end.run()));
    }

    /** A budget that is used up now may last again once another run is removed. */
    private void watchAsDue(RunEnd end) {
        Instant now = reapers.clock().instant();
        Instant expires = end.expires().isBefore(now) ? end.expires() : now;
        reapers.watch(new RunEnd(end.run(), end.project(), expires, end.owner(), end.budget(), reapers.fingerprint()));
    }

    private void awaitRemoval(ReaperFolder folder, long deadline) {
        while (folder.process().isPresent() && pauses.nanos() < deadline) {
            pauses.pause(POLL);
        }
        if (folder.read().isEmpty()) {
            say.accept("Removed run " + folder.run() + ".");
        } else if (folder.process().isPresent()) {
            say.accept("The removal of run " + folder.run() + " goes on in the background.");
        } else {
            say.accept("Warning: run " + folder.run() + " is not removed, and costs money. " + folder.logText());
        }
    }

    private boolean hasToken() {
        return !reapers.environment().getOrDefault(ApiAccess.TOKEN, "").isBlank();
    }

    private boolean hasReaper(RunEnd end) {
        return reapers.folder(end.run()).process().isPresent();
    }
}
