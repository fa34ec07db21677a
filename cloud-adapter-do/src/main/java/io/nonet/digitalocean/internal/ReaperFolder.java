package io.nonet.digitalocean.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.Owner;
import io.nonet.observe.files.internal.OwnerOnly;
import io.nonet.support.internal.Folders;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import java.util.Properties;

/**
 * The folder of a run's {@link Reaper}, in the user's cache: the {@link RunEnd}, the reaper's process ID, its log and its classes. It
 * exists until the run is removed, and contains no secrets.
 *
 * @param parent has the folders of all runs of this user
 */
record ReaperFolder(Path parent, RunId run, Clock clock) {
    Path path() {
        return parent.resolve(run.toString());
    }

    Path log() {
        return path().resolve("log");
    }

    /** What the reaper has written about its failures. */
    String logText() {
        try {
            return Files.readString(log()).strip();
        } catch (IOException e) {
            return "";
        }
    }

    private Path endFile() {
        return path().resolve("end.properties");
    }

    private Path processFile() {
        return path().resolve("pid");
    }

    void write(RunEnd end) {
        Properties values = new Properties();
        values.setProperty("project", end.project().toString());
        values.setProperty("expires", end.expires().toString());
        values.setProperty("fingerprint", end.fingerprint());
        end.owner().ifPresent(owner -> {
            values.setProperty("owner", owner.toString());
            values.setProperty("mark", RunEnd.markOf(owner));
        });
        end.budget().ifPresent(budget -> {
            values.setProperty("budget", budget.limit().toPlainString());
            values.setProperty("budget.file", budget.file().toString());
        });
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try {
            values.store(text, null);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        write(endFile(), text.toByteArray());
    }

    /** Empty if the file is missing or invalid. */
    Optional<RunEnd> read() {
        Properties values = new Properties();
        try (InputStream file = Files.newInputStream(endFile())) {
            values.load(file);
            return Optional.of(new RunEnd(
                    run,
                    Path.of(values.getProperty("project", "")),
                    Instant.parse(values.getProperty("expires", "")),
                    Owner.parse(values.getProperty("owner", ""))
                            .map(owner -> RunEnd.seenFromHere(owner, values.getProperty("mark", ""))),
                    Optional.ofNullable(values.getProperty("budget"))
                            .map(limit -> new Budget(
                                    new BigDecimal(limit), Path.of(values.getProperty("budget.file", "")), clock)),
                    values.getProperty("fingerprint", "")));
        } catch (IOException | DateTimeException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    void writeProcess(long id) {
        write(processFile(), Long.toString(id).getBytes(UTF_8));
    }

    /**
     * The reaper, if it runs. After a reboot another process may have its ID, but not its command line. The package of the main class does
     * not count, since another release may have started it.
     */
    Optional<ProcessHandle> process() {
        try {
            return ProcessHandle.of(Long.parseLong(Files.readString(processFile())))
                    .filter(found -> found.info().commandLine().orElse("").endsWith(".Reaper " + run));
        } catch (IOException | NumberFormatException e) {
            return Optional.empty();
        }
    }

    private void write(Path file, byte[] content) {
        try {
            OwnerOnly.createFolders(path());
            // Two commands may write at once.
            OwnerOnly.replace(file, "." + ProcessHandle.current().pid(), content);
        } catch (IOException e) {
            throw new EnvironmentUnusableException(
                    "Cannot write " + file + ", which tells when to remove the droplets: " + e,
                    "Check the free disk space and who owns the folder, or name another cache in NONET_CACHE.",
                    e);
        }
    }

    /** Deletes all that this computer has of a run that was removed, and stops counting its cost. */
    void forget(RunEnd end) {
        try {
            end.budget().ifPresent(budget -> budget.removed(run.cluster()));
            Journal.of(end.project(), clock).close(run);
            LocalState state = LocalState.of(end.project(), run.cluster());
            if (state.isOf(run)) {
                // Certificates first: without the state, they would keep the name in use for good.
                new ClusterDirectory(state.path()).delete();
                state.delete();
            }
        } finally {
            delete();
        }
    }

    private void delete() {
        try {
            Files.deleteIfExists(endFile());
            Folders.delete(path());
        } catch (NoSuchFileException | DirectoryNotEmptyException | UncheckedIOException e) {
            // Another process deletes it, too.
        } catch (IOException e) {
            throw EnvironmentUnusableException.unremovable(path(), e);
        }
    }
}
