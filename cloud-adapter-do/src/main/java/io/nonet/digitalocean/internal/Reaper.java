package io.nonet.digitalocean.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.Owner;
import io.nonet.digitalocean.internal.api.ApiAccess;
import io.nonet.digitalocean.internal.api.DigitalOceanException;
import io.nonet.digitalocean.internal.api.HttpExchange;
import io.nonet.digitalocean.internal.api.Pauses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Optional;

/**
 * Deletes the droplets of one launch (a run) when they are {@linkplain RunEnd#due due}, so that they stop costing money, and then ends. It
 * runs in a {@linkplain ReaperProcess process of its own}, which outlives the one that launched the run.
 *
 * <p>It looks at the wall clock each second, so it catches up after the computer has slept. It also ends if the droplets were removed
 * from elsewhere.
 */
final class Reaper {
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final Duration RETRY = Duration.ofSeconds(15);

    /** How often to ask whether the droplets still exist. That takes 60 of a token's 5000 calls an hour. */
    private static final Duration LOOK = Duration.ofMinutes(1);

    private final ReaperFolder folder;
    private final DigitalOcean account;
    private final Pauses pauses;
    private final Clock clock;
    private RunEnd end;

    Reaper(ReaperFolder folder, RunEnd end, DigitalOcean account, Pauses pauses) {
        this.folder = folder;
        this.end = end;
        this.account = account;
        this.pauses = pauses;
        this.clock = folder.clock();
    }

    /** Takes the run's ID. The working directory is its {@link ReaperFolder}. */
    public static void main(String[] arguments) throws IOException {
        ApiAccess access = ReaperProcess.readSettings(System.in);
        // Opens all jars now, so that it does not matter if the cache is emptied.
        var _ = Collections.list(ClassLoader.getSystemResources("none"));
        Clock clock = Clock.systemUTC();
        ReaperFolder folder = new ReaperFolder(
                Path.of("..").toRealPath(), RunId.parse(arguments[0]).orElseThrow(), clock);
        RunEnd end = folder.read().orElseThrow();
        DigitalOcean account = new DigitalOcean(
                new HttpExchange(access, HttpExchange.DEFAULT_LIMIT),
                Pauses.real(),
                clock,
                Journal.of(end.project(), clock).folder());
        new Reaper(folder, end, account, Pauses.real()).run();
    }

    /** Returns once the droplets are gone. If the token is no longer valid by then, it leaves the run to the next command. */
    void run() {
        awaitEnd();
        while (!remove()) {
            try {
                if (!account.hasDroplets(end.run())) {
                    // What is left is free, and nonet sweep finds it.
                    break;
                }
            } catch (DigitalOceanException e) {
                if (e.isUnauthorized()) {
                    return;
                }
            }
            pauses.pause(RETRY);
        }
        folder.forget(end);
    }

    private void awaitEnd() {
        Instant nextLook = clock.instant().plus(LOOK);
        while (true) {
            follow();
            if (isDue()) {
                return;
            }
            if (clock.instant().isAfter(nextLook)) {
                nextLook = clock.instant().plus(LOOK);
                // While it has an owner, the run may have no droplets yet.
                if (end.owner().isEmpty() && isGone()) {
                    return;
                }
            }
            pauses.pause(POLL);
        }
    }

    /** A laptop's host name changes with its network, and an owner on another host would count as running. */
    private boolean isDue() {
        Optional<Owner> here =
                end.owner().map(owner -> new Owner(Owner.current().host(), owner.process(), owner.startedMillis()));
        return end.withOwner(here).due(clock.instant()).isPresent();
    }

    /** Reads what other processes have changed, and restores the files if the cache was emptied. */
    private void follow() {
        try {
            folder.read().ifPresentOrElse(read -> end = read, () -> {
                folder.write(end);
                folder.writeProcess(ProcessHandle.current().pid());
            });
        } catch (EnvironmentUnusableException unwritable) {
            // The run ends as it was last read.
        }
    }

    /** Asks twice, since one wrong answer must not end a cluster that is in use. */
    private boolean isGone() {
        try {
            if (account.hasDroplets(end.run())) {
                return false;
            }
            pauses.pause(RETRY);
            return !account.hasDroplets(end.run());
        } catch (DigitalOceanException unknown) {
            return false;
        }
    }

    private boolean remove() {
        try {
            account.down(end.run());
            return true;
        } catch (RuntimeException e) {
            log(e);
            return false;
        }
    }

    private void log(RuntimeException failure) {
        try {
            Files.writeString(folder.log(), clock.instant() + " " + failure + "\n", StandardOpenOption.APPEND);
        } catch (IOException e) {
            // The removal matters more than its log.
        }
    }
}
