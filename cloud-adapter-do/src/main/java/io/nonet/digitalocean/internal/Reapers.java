package io.nonet.digitalocean.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.CacheFolder;
import io.nonet.cluster.internal.Waiting;
import io.nonet.digitalocean.internal.api.ApiAccess;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Finds and starts the {@link Reaper} processes, which delete expired droplets, for all projects of this user.
 *
 * @param environment names the cache and the token
 * @param starter starts the reaper of a folder
 */
record Reapers(Map<String, String> environment, Clock clock, BiConsumer<ReaperFolder, ApiAccess> starter) {
    Reapers(Map<String, String> environment, Clock clock) {
        this(environment, clock, ReaperProcess::start);
    }

    private Path parent() {
        return CacheFolder.of(environment).resolve("reapers");
    }

    ReaperFolder folder(RunId run) {
        return new ReaperFolder(parent(), run, clock);
    }

    /** The runs that are not known to be removed. Needs no token. */
    List<RunEnd> all() {
        String[] names = parent().toFile().list();
        if (names == null) {
            return List.of();
        }
        return Stream.of(names)
                .sorted()
                .flatMap(name -> RunId.parse(name).stream())
                .flatMap(run -> folder(run).read().stream())
                .toList();
    }

    /** Returns the fingerprint of this process's token. */
    String fingerprint() {
        return ApiAccess.from(environment).fingerprint();
    }

    /** Records when a run ends, and starts its reaper unless that is running. */
    void watch(RunEnd end) {
        ReaperFolder folder = folder(end.run());
        folder.write(end);
        if (folder.process().isEmpty()) {
            starter.accept(folder, ApiAccess.from(environment));
        }
    }

    /** @throws EnvironmentUnusableException if the reaper of a run has ended */
    void requireRunning(RunId run) {
        ReaperFolder folder = folder(run);
        if (folder.process().isEmpty()) {
            throw new EnvironmentUnusableException(
                    "The process that would remove them in time has ended. " + folder.logText(),
                    "Check that " + System.getProperty("java.home") + " can start another JVM.");
        }
    }

    /** Lets a run outlive the process that launched it. */
    void detach(RunId run) {
        ReaperFolder folder = folder(run);
        folder.read().ifPresent(end -> folder.write(end.withOwner(Optional.empty())));
    }

    /**
     * Ends the reaper of a run that this process has removed.
     *
     * @param wasFound whether the account had any of it. If not, the token may be that of another account, and then the reaper stays.
     */
    void removed(RunId run, boolean wasFound) {
        ReaperFolder folder = folder(run);
        Optional<RunEnd> end = folder.read();
        Optional<ProcessHandle> process = folder.process();
        if (end.isEmpty() || (!wasFound && process.isPresent() && !isOwnAccount(end.get()))) {
            return;
        }
        process.ifPresent(reaper -> {
            // It has nothing to finish, and would restore its files.
            reaper.destroyForcibly();
            Waiting.uninterruptibly(() -> Waiting.await("the end of process " + reaper.pid())
                    .until(() -> folder.process().isEmpty()));
        });
        folder.forget(end.get());
    }

    /** Whether this process's token is known to be for the run's account. */
    boolean isOwnAccount(RunEnd end) {
        return end.fingerprint().equals(fingerprint());
    }
}
