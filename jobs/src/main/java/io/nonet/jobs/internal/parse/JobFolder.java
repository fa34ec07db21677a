package io.nonet.jobs.internal.parse;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nonet.cluster.ExecResult;
import io.nonet.cluster.internal.FileArchive;
import io.nonet.cluster.internal.Machine;
import io.nonet.jobs.internal.outline.FileScope;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.support.internal.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files around a job file, of which a machine gets only what the job file reads. For one use, by one thread.
 *
 * <p>Only Nomad knows the paths, since a job file may compute them. Its errors do not name them all: {@code fileexists}, {@code fileset}
 * and {@code try} pass over a missing file. So Nomad runs under {@code strace}, and runs again with what it looked for, until it has
 * everything. A file that it only finds or lists is empty on the machine, and does not count toward the limits.
 *
 * <p>On a host that forbids tracing, the whole folder counts toward the limits, except {@code runs} and hidden folders. From those, Nomad
 * gets only the files that it reports as missing.
 */
public final class JobFolder {
    /** A system call and its path in hexadecimal, such as {@code 62 openat(AT_FDCWD, "\x61", O_RDONLY) = 3}. */
    private static final Pattern CALL = Pattern.compile("(\\w+)\\((?:AT_FDCWD, )?\"([\\\\x0-9a-f]+)\"");

    private static final Pattern MISSING_FILE = Pattern.compile("no file exists at (.+)\\.$", Pattern.MULTILINE);

    private static final int MAX_FILES = 2000;
    private static final long MAX_BYTES = 8 << 20;
    /** The limit for files and folders that {@code fileset} searches. */
    private static final int MAX_NAMES = 50_000;

    private static final byte[] EMPTY = {};

    private final String name;
    private final FileScope scope;
    private final Path root;
    private final Path working;
    private final Path own;
    private final String target;
    /** What exists on the machine, perhaps empty. */
    private final Set<Path> created = new HashSet<>();
    /** The files that have their content on the machine, and the folders that have their entries. */
    private final Set<Path> filled = new HashSet<>();
    /** What the machine gets next, by relative path; those of folders end with a slash. */
    private final Map<String, byte[]> pending = new LinkedHashMap<>();

    private int files;
    private long bytes;

    /**
     * @param name the job file's name in messages
     * @param jobFile absolute
     * @param working the folder in which Nomad runs. On the machine it has the job file
     * @param target the root of the scope on the machine
     */
    JobFolder(String name, Path jobFile, FileScope scope, Path working, String target) {
        this.name = name;
        this.scope = scope;
        this.root = scope.root();
        this.working = working;
        this.own = jobFile.normalize().resolveSibling("");
        this.target = target;
        Path copy = working.resolve(String.valueOf(jobFile.getFileName()));
        created.addAll(List.of(root, working, copy));
        filled.add(copy);
    }

    /** A path that Nomad looked for; it reads or lists those that it opens. */
    private record Access(String path, boolean opens) {}

    /**
     * Runs the command that parses the job file, as often as needed, and returns its last result.
     *
     * @param limit for each run
     * @throws JobFileException if the job file reads more than 2000 files or 8 MB, or a file that cannot be read
     */
    ExecResult run(Machine machine, Duration limit, List<String> command) {
        String trace = target + ".trace";
        List<String> strace = List.of("strace", "-f", "--seccomp-bpf", "-qq", "-xx", "-e", "trace=%file", "-o", trace);
        try {
            boolean canTrace =
                    machine.exec(limit, join(strace, List.of("true"))).succeeded();
            if (!canTrace) {
                addVisible(own);
                send(machine);
            }
            while (true) {
                ExecResult result = machine.exec(limit, canTrace ? join(strace, command) : command);
                List<Access> accesses = canTrace ? traced(machine, limit, trace) : missing(result);
                Optional<Path> tooMuch = add(accesses);
                if (pending.isEmpty()) {
                    // Not earlier: once Nomad has the first file of a try(), it no longer opens the second.
                    if (tooMuch.isPresent()) {
                        throw new JobFileException(name + ": the job file reads more than " + MAX_FILES
                                + " files or 8 MB; " + root.relativize(tooMuch.get()) + " exceeds the limit."
                                + " Put large files in a host volume or an artifact.");
                    }
                    return result;
                }
                send(machine);
            }
        } catch (IOException e) {
            throw new JobFileException(name + ": cannot read " + FileErrors.fileAndReason(e), e);
        }
    }

    private static List<String> join(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    private static List<Access> traced(Machine machine, Duration limit, String trace) {
        // Calls that return 0 found their file and did not open it. A search makes thousands of them.
        String calls = machine.run(limit, "cannot read " + trace, List.of("sed", "/ = 0$/d", trace));
        return CALL.matcher(calls)
                .results()
                .map(call -> new Access(
                        new String(HexFormat.of().withPrefix("\\x").parseHex(call.group(2)), UTF_8),
                        call.group(1).startsWith("open")))
                .toList();
    }

    private static List<Access> missing(ExecResult result) {
        return missingIn(result.stderr()).stream()
                .map(path -> new Access(path, true))
                .toList();
    }

    /** The paths that an error of Nomad calls missing. */
    public static List<String> missingIn(String error) {
        return MISSING_FILE
                .matcher(error)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    /** For hosts that forbid tracing: adds all files, except those in hidden folders and in Nonet's runs. */
    private void addVisible(Path folder) throws IOException {
        for (Path entry : entries(folder)) {
            if (Files.isDirectory(entry) && !Files.isSymbolicLink(entry)) {
                if (!String.valueOf(entry.getFileName()).startsWith(".") && !entry.equals(own.resolve("runs"))) {
                    addVisible(entry);
                }
            } else if (Files.isRegularFile(entry) && Files.isReadable(entry) && !addContent(entry)) {
                throw new JobFileException(name + ": the job file's folder has more than " + MAX_FILES
                        + " files or 8 MB, and this host does not let strace find out which of them it reads;"
                        + " move it to a folder with only those");
            }
        }
    }

    /** Adds what Nomad looked for and does not have yet. Returns the first file that does not fit. */
    private Optional<Path> add(List<Access> accesses) throws IOException {
        List<Path> tooMuch = new ArrayList<>();
        for (Access access : accesses) {
            Path path = find(access.path()).orElse(null);
            if (path == null) {
                continue;
            }
            addName(path);
            if (access.opens() && Files.isDirectory(path) && filled.add(path)) {
                entries(path).forEach(this::addName);
            } else if (access.opens() && Files.isRegularFile(path) && !addContent(path)) {
                tooMuch.add(path);
            }
        }
        return tooMuch.stream().findFirst();
    }

    /** The path on this host for one on the machine; empty if it is outside the scope. */
    private Optional<Path> find(String onMachine) {
        try {
            Path folder = Path.of(target);
            return Optional.of(folder.resolve(root.relativize(working))
                            .resolve(onMachine)
                            .normalize())
                    .filter(path -> path.startsWith(folder))
                    .map(path -> root.resolve(folder.relativize(path)))
                    .filter(scope::contains);
        } catch (InvalidPathException e) {
            // This host's locale cannot spell the name. Nomad reports the file as missing.
            return Optional.empty();
        }
    }

    /** The entries of a folder; none if it is not readable, as for {@code fileset}. */
    private static List<Path> entries(Path folder) throws IOException {
        if (!Files.isReadable(folder)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.sorted().toList();
        }
    }

    /** Adds a file without its content, or a folder without its entries. Does nothing if there is neither. */
    private void addName(Path path) {
        boolean isFolder = Files.isDirectory(path);
        if ((isFolder || Files.isRegularFile(path)) && created.add(path)) {
            pending.put(root.relativize(path) + (isFolder ? "/" : ""), EMPTY);
        }
        if (created.size() > MAX_NAMES) {
            throw new JobFileException(name + ": the job file searches more than " + MAX_NAMES
                    + " files and folders, such as " + root.relativize(path) + "; give fileset() a smaller folder");
        }
    }

    /** Adds a file with its content, unless that would exceed a limit. Returns whether the machine has it or gets it. */
    private boolean addContent(Path file) throws IOException {
        if (filled.contains(file)) {
            return true;
        }
        if (files == MAX_FILES || bytes + Files.size(file) > MAX_BYTES) {
            return false;
        }
        byte[] content = Files.readAllBytes(file);
        files++;
        bytes += content.length;
        created.add(file);
        filled.add(file);
        pending.put(root.relativize(file).toString(), content);
        return true;
    }

    private void send(Machine machine) throws IOException {
        machine.unpack(FileArchive.ofContents(pending), target);
        pending.clear();
    }
}
