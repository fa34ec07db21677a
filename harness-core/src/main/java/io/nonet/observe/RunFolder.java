package io.nonet.observe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.nonet.observe.files.internal.OwnerOnly;
import io.nonet.observe.files.internal.RunFileException;
import io.nonet.support.internal.FileErrors;
import io.nonet.support.internal.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The folder of one run. It contains the run file {@code run.json}, which {@code RunFile} writes, and attachments that explain a failure.
 * Thread-safe.
 *
 * <p>Only its owner can read the folder and its files.
 */
public final class RunFolder {
    private static final String RUN_FILE = "run.json";
    private static final String LATEST = "latest";
    private static final Pattern RUN_ID = Pattern.compile("\\d{8}T\\d{6}\\.\\d{3}Z-[\\w.-]+");
    private static final int NAME_LIMIT = 80;
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** Git ignores only what Nonet writes, since a user may have other files in a folder of this name. */
    private static final String IGNORED = """
            # Written by Nonet. Empty this file to commit runs.
            /.gitignore
            /[0-9]*T[0-9]*Z-*/
            /latest
            /index.html
            /jobs.html
            /junit.xml
            /open-test-report.xml
            /summary.json
            /summary.md
            /nonet-latest
            /nonet-index.html
            /nonet-jobs.html
            /nonet-junit.xml
            /nonet-open-test-report.xml
            /nonet-summary.json
            /nonet-summary.md
            """;

    private final Path path;
    /** What was the latest run before this one was created. */
    private final Optional<Path> earlier;

    private boolean keepAttachments;

    private RunFolder(Path path, Optional<Path> earlier) {
        this.path = path;
        this.earlier = earlier;
    }

    /**
     * Creates {@code <runs>/<time>-<name>/} and makes {@code <runs>/latest} point to it.
     *
     * @param runs the folder for all runs; created if it is missing
     * @param name any text; characters other than ASCII letters, digits, dots, dashes and underscores become dashes. A number is added if
     *     another run with this name began in the same millisecond
     * @throws RunFileException if the folder cannot be created
     */
    public static RunFolder create(Path runs, String name, Clock clock) {
        String stem = TIME.format(clock.instant()) + "-" + toFolderName(name);
        try {
            Files.createDirectories(runs);
            keepOutOfGit(runs);
            var folder = new RunFolder(createUnique(runs, stem), latest(runs));
            setLatest(runs, folder.path, Files::createSymbolicLink);
            return folder;
        } catch (IOException e) {
            throw new RunFileException(
                    runs.resolve(stem), "can't create the folder of the run: " + FileErrors.reason(e), e);
        }
    }

    /** The folder of a run that exists. */
    public static RunFolder of(Path folder) {
        return new RunFolder(folder.toAbsolutePath().normalize(), Optional.empty());
    }

    private static void keepOutOfGit(Path runs) throws IOException {
        // What is there before the first run is the user's, and Git must go on seeing it.
        String ignored = IGNORED.lines()
                .filter(line -> !Files.exists(runs.resolve(line.substring(1)), LinkOption.NOFOLLOW_LINKS))
                .collect(Collectors.joining("\n", "", "\n"));
        try {
            // An empty one would pass for the user's choice.
            OwnerOnly.fill(Files.createFile(runs.resolve(".gitignore")), ignored.getBytes(UTF_8));
        } catch (FileAlreadyExistsException expected) {
            // That of an earlier run, or the user's.
        }
    }

    /** The folder of the newest run; empty if there is none. */
    public static Optional<Path> latest(Path runs) {
        // The user's own link may lead to a run, too.
        return pointer(runs).flatMap(latest -> follow(runs, latest)).or(() -> follow(runs, runs.resolve(LATEST)));
    }

    /** Where {@code latest} is or goes: {@code nonet-latest} if the user has something of that name, and nowhere if of both. */
    private static Optional<Path> pointer(Path runs) {
        return Stream.of(LATEST, "nonet-" + LATEST)
                .map(runs::resolve)
                .filter(RunFolder::isFreeForPointer)
                .findFirst();
    }

    private static boolean isFreeForPointer(Path file) {
        try {
            if (Files.isSymbolicLink(file)) {
                return RUN_ID.matcher(Files.readSymbolicLink(file).toString()).matches();
            }
            return !Files.exists(file)
                    || (Files.isRegularFile(file)
                            && Files.size(file) <= 2 * NAME_LIMIT
                            && RUN_ID.matcher(Files.readString(file).strip()).matches());
        } catch (IOException e) {
            return !Files.exists(file, LinkOption.NOFOLLOW_LINKS);
        }
    }

    private static Optional<Path> follow(Path runs, Path latest) {
        try {
            Path folder = Files.isRegularFile(latest)
                    ? runs.resolve(Files.readString(latest).strip())
                    : latest.toRealPath();
            return Optional.of(folder).filter(Files::isDirectory);
        } catch (IOException | InvalidPathException e) {
            return Optional.empty();
        }
    }

    /**
     * Makes {@code latest} point to this folder again.
     *
     * @throws RunFileException if that fails
     */
    public void makeLatest() {
        try {
            setLatest(requireNonNull(path.getParent(), "parent"), path, Files::createSymbolicLink);
        } catch (IOException e) {
            throw new RunFileException(path, "can't make this run the latest: " + FileErrors.reason(e), e);
        }
    }

    /** For a run that was refused before it did anything: {@code latest} points to the run before it again, unless another has begun since. */
    public void withdraw() {
        Path runs = requireNonNull(path.getParent(), "parent");
        try {
            if (earlier.isPresent() && latest(runs).map(Path::getFileName).equals(Optional.of(Path.of(runId())))) {
                setLatest(runs, earlier.get(), Files::createSymbolicLink);
            }
        } catch (IOException expected) {
            // It must not hide the reason for the refusal.
        }
    }

    /** The id of the run, which is the folder's name. */
    public String runId() {
        return String.valueOf(path.getFileName());
    }

    public Path path() {
        return path;
    }

    /** The path of the run file, for {@code RunFile.create}. */
    public Path runFile() {
        return path.resolve(RUN_FILE);
    }

    /** Attaches a text and removes private keys from it; see {@link #attach(String, String, Redaction)}. */
    public Path attach(String relativePath, String content) {
        return attach(relativePath, content, Redaction.PRIVATE_KEYS);
    }

    /**
     * Attaches a text and removes secrets from it; replaces an earlier attachment with this path.
     *
     * @param relativePath with forward slashes, such as {@code logs/consul-0/consul.log}; folders are created
     * @return the file
     * @throws IllegalArgumentException if the path is outside the folder, or is the run file
     * @throws RunFileException if writing fails
     */
    public Path attach(String relativePath, String content, Redaction redaction) {
        return attach(relativePath, redaction.apply(content).getBytes(UTF_8));
    }

    /** Attaches binary data, such as a screenshot, in which there must be no secrets. */
    public synchronized Path attach(String relativePath, byte[] content) {
        Path file = path.resolve(relativePath).normalize();
        if (!file.startsWith(path) || file.equals(path) || file.equals(runFile())) {
            throw new IllegalArgumentException(
                    "expected a path inside %s other than %s, but was [%s]".formatted(path, RUN_FILE, relativePath));
        }
        try {
            OwnerOnly.createFolders(requireNonNull(file.getParent(), "parent"));
            OwnerOnly.write(file, content);
            return file;
        } catch (IOException e) {
            throw new RunFileException(file, "can't attach to the run: " + FileErrors.reason(e), e);
        }
    }

    /** Keeps all attachments: {@link #discard} does nothing after this. */
    public synchronized void keep() {
        keepAttachments = true;
    }

    /**
     * Deletes all attachments, as after a successful run; does nothing after {@link #keep}.
     *
     * @throws RunFileException if deleting fails
     */
    public synchronized void discard() {
        if (keepAttachments) {
            return;
        }
        try (Stream<Path> files = Files.list(path)) {
            for (Path file : files.filter(one -> !one.equals(runFile())).toList()) {
                Folders.delete(file);
            }
        } catch (IOException | UncheckedIOException e) {
            throw new RunFileException(path, "can't delete the run's attachments: " + FileErrors.reason(e), e);
        }
    }

    /**
     * Deletes the whole run, as that of a test that was never started. {@code latest} then points to the newest other one.
     *
     * @throws RunFileException if deleting fails
     */
    public synchronized void delete() {
        keepAttachments = false;
        discard();
        Path runs = requireNonNull(path.getParent(), "parent");
        try (Stream<Path> others = Files.list(runs)) {
            Files.deleteIfExists(runFile());
            Files.delete(path);
            Optional<Path> newest = others.filter(other ->
                            RUN_ID.matcher(String.valueOf(other.getFileName())).matches()
                                    && Files.exists(other.resolve(RUN_FILE)))
                    .max(Comparator.naturalOrder());
            Optional<Path> latest = pointer(runs);
            if (newest.isPresent()) {
                setLatest(runs, newest.get(), Files::createSymbolicLink);
            } else if (latest.isPresent()) {
                Files.deleteIfExists(latest.get());
            }
        } catch (IOException e) {
            throw new RunFileException(path, "can't delete the run: " + FileErrors.reason(e), e);
        }
    }

    private static Path createUnique(Path runs, String stem) throws IOException {
        Path folder = runs.resolve(stem);
        for (int number = 2; ; number++) {
            try {
                OwnerOnly.createFolder(folder);
                return folder.toAbsolutePath().normalize();
            } catch (FileAlreadyExistsException e) {
                // Another run has this name, perhaps of another process.
                folder = runs.resolve(stem + "-" + number);
            }
        }
    }

    private static String toFolderName(String name) {
        String clean = name.replaceAll("[^A-Za-z0-9._-]+", "-");
        clean = clean.substring(0, Math.min(clean.length(), NAME_LIMIT)).replaceAll("^[.-]+|[.-]+$", "");
        return clean.isEmpty() ? "run" : clean;
    }

    /**
     * Makes {@code latest} point to a folder. It is a symbolic link or, if the file system has none, a text file with the folder's name.
     * The change is atomic: there is always an old or a new {@code latest}.
     */
    static void setLatest(Path runs, Path folder, LinkCreator links) throws IOException {
        Optional<Path> latest = pointer(runs);
        if (latest.isEmpty()) {
            return;
        }
        Path name = folder.getFileName();
        // Unique, so that simultaneous commands do not use the same temporary file.
        Path temporary = runs.resolve("." + LATEST + "-" + UUID.randomUUID());
        try {
            links.create(temporary, name);
        } catch (UnsupportedOperationException | FileSystemException e) {
            // On Windows, only some users may create links.
            OwnerOnly.fill(Files.createFile(temporary), (name + "\n").getBytes(UTF_8));
        }
        Files.move(temporary, latest.get(), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Creates a symbolic link. Tests replace this to simulate a file system without links. */
    @FunctionalInterface
    interface LinkCreator {
        void create(Path link, Path target) throws IOException;
    }
}
