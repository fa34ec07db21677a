package io.nonet.digitalocean.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.Owner;
import io.nonet.cluster.internal.Waiting;
import io.nonet.digitalocean.internal.api.ApiAccess;
import io.nonet.observe.files.internal.OwnerOnly;
import io.nonet.topology.Topology;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URISyntaxException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Starts a {@link Reaper} in a JVM that depends on nothing of this one: it has its own session, its own streams and its own copy of the
 * classes, and is no descendant. The token goes through a pipe, so it is in no file, command line or environment.
 */
final class ReaperProcess {
    /** The program of the new process, which runs from a copy of the classes. */
    private static final String MAIN_CLASS = ReaperProcess.class.getPackageName() + ".Reaper";

    /**
     * Starts its arguments with this script's input, and prints their process ID. It reads all input first, since Java closes the pipe
     * when the shell ends; printf is a builtin. macOS has no setsid, but Perl. Ignored signals stay ignored after exec.
     */
    private static final String DETACH = """
            trap '' HUP INT QUIT TSTP
            umask 077
            input=$(cat)
            if command -v setsid >/dev/null; then
                set -- setsid "$@"
            elif command -v perl >/dev/null; then
                set -- perl -MPOSIX -e 'POSIX::setsid(); exec @ARGV' "$@"
            fi
            exec 3>&1 >>log 2>&1
            printf '%s\\n' "$input" 3>&- | "$@" 3>&- &
            echo $! >&3
            """;

    /** A class of each library that a reaper needs. Under Maven and Gradle, the class path of the JVM may have none of them. */
    private static final List<String> LIBRARIES = List.of(
            MAIN_CLASS,
            Owner.class.getName(),
            Topology.class.getName(),
            "com.fasterxml.jackson.databind.JsonNode",
            "com.fasterxml.jackson.core.JsonParser",
            "com.fasterxml.jackson.annotation.JsonProperty",
            "okhttp3.OkHttpClient",
            "okio.Okio",
            "kotlin.Unit",
            "org.slf4j.Logger");

    /** The others may be secrets, or the marks by which a CI finds and kills the processes of a job. */
    private static final Pattern VARIABLES = Pattern.compile("PATH|LANG|LC_.*|(DY)?LD_LIBRARY_PATH");

    /** The system properties for proxies and TLS. */
    private static final Pattern NETWORK = Pattern.compile("(https?|java\\.net|javax\\.net)\\..*|socks.*");

    private ReaperProcess() {}

    /**
     * Starts the reaper of a folder that has its {@link RunEnd}. Does not wait for its JVM.
     *
     * @throws EnvironmentUnusableException if it cannot be started
     */
    static void start(ReaperFolder folder, ApiAccess access) {
        // An interrupt would close the files and the pipe.
        Waiting.uninterruptibly(() -> {
            try {
                folder.writeProcess(spawn(folder, access));
            } catch (IOException | URISyntaxException | ClassNotFoundException | NumberFormatException e) {
                throw new EnvironmentUnusableException(
                        "Cannot start the process that removes the droplets in time, in " + folder.path() + ": " + e,
                        "Check the free disk space and who owns the folder, or name another cache in NONET_CACHE.",
                        e);
            }
        });
    }

    private static long spawn(ReaperFolder folder, ApiAccess access)
            throws IOException, URISyntaxException, ClassNotFoundException {
        ProcessBuilder builder = new ProcessBuilder(
                        "/bin/sh",
                        "-c",
                        DETACH,
                        "sh",
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx64m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:-UsePerfData",
                        "-cp",
                        copyClasses(folder.path()),
                        MAIN_CLASS,
                        folder.run().toString())
                .directory(folder.path().toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().keySet().removeIf(VARIABLES.asMatchPredicate().negate());
        Process shell = builder.start();
        try (OutputStream input = shell.getOutputStream()) {
            settings(access).store(input, null);
        }
        try (InputStream output = shell.getInputStream()) {
            return Long.parseLong(new String(output.readAllBytes(), UTF_8).strip());
        }
    }

    /** A build or an upgrade may replace the originals at any time. Returns the class path, relative to the folder. */
    private static String copyClasses(Path folder) throws IOException, URISyntaxException, ClassNotFoundException {
        Set<Path> originals = new LinkedHashSet<>();
        for (String name : LIBRARIES) {
            Class<?> type = Class.forName(name, false, ReaperProcess.class.getClassLoader());
            originals.add(Path.of(
                    type.getProtectionDomain().getCodeSource().getLocation().toURI()));
        }
        Path copies = Files.createTempDirectory(folder, "classes");
        List<String> classPath = new ArrayList<>();
        for (Path original : originals) {
            Path copy = copies.resolve(classPath.size() + "-" + original.getFileName());
            copy(original, copy);
            classPath.add(folder.relativize(copy).toString());
        }
        return String.join(File.pathSeparator, classPath);
    }

    /** Copies a jar, or a folder of classes. */
    private static void copy(Path original, Path copy) throws IOException {
        try (Stream<Path> files = Files.walk(original, FileVisitOption.FOLLOW_LINKS)) {
            for (Path file : files.toList()) {
                Path target = copy.resolve(original.relativize(file));
                if (Files.isDirectory(file)) {
                    OwnerOnly.createFolders(target);
                } else {
                    Files.copy(file, target);
                }
            }
        }
    }

    private static Properties settings(ApiAccess access) {
        Properties settings = new Properties();
        for (String name : System.getProperties().stringPropertyNames()) {
            if (NETWORK.matcher(name).matches()) {
                String value = System.getProperty(name, "");
                boolean isFile = name.endsWith("Store") && new File(value).isFile();
                settings.setProperty(name, isFile ? new File(value).getAbsolutePath() : value);
            }
        }
        settings.putAll(access.variables());
        return settings;
    }

    /** In the reaper's JVM: reads what {@link #start} has sent, and sets its system properties. */
    static ApiAccess readSettings(InputStream input) throws IOException {
        Properties settings = new Properties();
        settings.load(input);
        Map<String, String> variables = new HashMap<>();
        for (String name : settings.stringPropertyNames()) {
            if (NETWORK.matcher(name).matches()) {
                System.setProperty(name, settings.getProperty(name));
            } else {
                variables.put(name, settings.getProperty(name));
            }
        }
        return ApiAccess.from(variables);
    }
}
