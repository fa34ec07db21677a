package io.nonet.digitalocean.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.observe.files.internal.OwnerOnly;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The money that one build may spend. All its processes share a file, which has a line for each launch and for each removal. So the
 * cluster of a killed process goes on counting until its {@link Reaper} has removed it. Thread-safe.
 *
 * @param limit in US dollars
 */
record Budget(BigDecimal limit, Path file, Clock clock) {
    /** A launch can take that long. */
    private static final Duration SHORTEST_USE = Duration.ofMinutes(10);

    private static final Duration TO_REMOVE = Duration.ofMinutes(3);
    private static final Pattern BUILD_TOOL =
            Pattern.compile("classworlds|MavenWrapperMain|MavenDaemon|GradleDaemon|GradleMain|GradleWrapperMain");

    /** The build is the nearest process of Maven or Gradle from this one upwards, or else this process. */
    static Budget ofThisBuild(BigDecimal limit, Path folder, Clock clock) {
        ProcessHandle build = buildOf(ProcessHandle.current()).orElse(ProcessHandle.current());
        long started = build.info().startInstant().map(Instant::getEpochSecond).orElse(0L);
        return new Budget(limit, fileOf(folder, build.pid(), started), clock);
    }

    /**
     * On Linux a start time moves when the clock is set, so the name has the time since the boot. A build's daemon may still have a file from
     * an earlier release.
     */
    static Path fileOf(Path folder, long process, long startedSecond) {
        Path byTime = folder.resolve(process + "-" + startedSecond);
        try {
            String stat = Files.readString(Path.of("/proc", Long.toString(process), "stat"));
            // Field 22 of proc_pid_stat(5). The second is the name, which may have any character.
            String ticks = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[19];
            String boot = Files.readAllLines(Path.of("/proc/sys/kernel/random/boot_id"))
                    .get(0);
            return Files.exists(byTime) ? byTime : folder.resolve(process + "-" + ticks + "-" + boot);
        } catch (IOException notLinux) {
            return byTime;
        }
    }

    private static Optional<ProcessHandle> buildOf(ProcessHandle process) {
        return process.info().commandLine().filter(BUILD_TOOL.asPredicate()).isPresent()
                ? Optional.of(process)
                : process.parent().flatMap(Budget::buildOf);
    }

    /**
     * Counts a cluster from now on.
     *
     * @return when the budget will be used up at the latest, which is if the other clusters are removed now; but not after the plan's
     *     expiry
     * @throws EnvironmentUnusableException if the rest does not pay for its launch
     */
    Instant admit(Quote quote) {
        RunId run = quote.plan().run();
        Use use = new Use(run.started(), Instant.MAX, quote.lines());
        return locked(uses -> {
            BigDecimal spent = cost(uses, clock.instant());
            uses.put(run.cluster(), use);
            Instant end = clock.instant()
                    .truncatedTo(ChronoUnit.SECONDS)
                    .plus(SHORTEST_USE)
                    .plus(TO_REMOVE);
            if (!lasts(uses, end)) {
                throw new EnvironmentUnusableException(
                        "This build has spent about $" + spent + " of its nonet.budget of $" + limit
                                + ". The rest does not pay for " + quote + ", and at least $" + quote.minimum() + ".",
                        "Raise nonet.budget, or let more tests share a cluster. A daemon of Gradle or mvnd counts as one build until it stops.");
            }
            Instant now = clock.instant();
            uses.replaceAll((cluster, other) ->
                    cluster.equals(run.cluster()) || other.to().isBefore(now)
                            ? other
                            : new Use(other.from(), now, other.lines()));
            while (end.isBefore(quote.plan().expires()) && lasts(uses, end.plusSeconds(60))) {
                end = end.plusSeconds(60);
            }
            append("launch " + run.cluster() + " " + run.started()
                    + quote.lines().stream()
                            .map(line -> " " + line.count() + " " + line.priceHourly())
                            .collect(Collectors.joining()));
            return end;
        });
    }

    /** Stops counting a cluster. Safe to repeat. */
    void removed(String cluster) {
        locked(uses -> {
            Use use = uses.get(cluster);
            return use != null && use.to().equals(Instant.MAX)
                    ? append("removal " + cluster + " " + clock.instant())
                    : file;
        });
    }

    /** Whether the clusters must be removed now. */
    boolean isUsedUp() {
        return locked(uses -> !lasts(uses, clock.instant().plus(TO_REMOVE)));
    }

    BigDecimal spent() {
        return locked(uses -> cost(uses, clock.instant()));
    }

    private record Use(Instant from, Instant to, List<Quote.Line> lines) {}

    private boolean lasts(Map<String, Use> uses, Instant until) {
        return cost(uses, until).compareTo(limit) <= 0;
    }

    private static BigDecimal cost(Map<String, Use> uses, Instant until) {
        return uses.values().stream()
                .map(use -> Quote.cost(
                        use.lines(), Duration.between(use.from(), Collections.min(List.of(use.to(), until)))))
                .reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    private interface Step<T> {
        T apply(Map<String, Use> byCluster) throws IOException;
    }

    private <T> T locked(Step<T> step) {
        // If another thread of this process has the file's lock, lock() fails instead of waiting. So it does after an
        // interrupt.
        synchronized (Budget.class) {
            boolean interrupted = Thread.interrupted();
            try {
                OwnerOnly.createFolders(requireNonNull(file.getParent()));
                try (FileChannel lock = OwnerOnly.openForLock(file.resolveSibling("lock"))) {
                    lock.lock();
                    return step.apply(read());
                }
            } catch (IOException e) {
                throw EnvironmentUnusableException.unwritable("count this build's costs in " + file, e);
            } finally {
                if (interrupted) {
                    Thread.currentThread().interrupt();
                }
            }
        }
    }

    private Map<String, Use> read() throws IOException {
        if (!Files.exists(file)) {
            OwnerOnly.write(file, new byte[0]);
        }
        Map<String, Use> uses = new HashMap<>();
        for (String line : Files.readAllLines(file, UTF_8)) {
            String[] words = line.split(" ", -1);
            Instant time = Instant.parse(words[2]);
            List<Quote.Line> lines = IntStream.iterate(3, i -> i < words.length, i -> i + 2)
                    .mapToObj(i -> new Quote.Line(Integer.parseInt(words[i]), "any", new BigDecimal(words[i + 1])))
                    .toList();
            uses.merge(
                    words[1],
                    new Use(time, Instant.MAX, lines),
                    (launch, removal) -> new Use(launch.from(), time, launch.lines()));
        }
        return uses;
    }

    private Path append(String line) throws IOException {
        return Files.writeString(file, line + "\n", StandardOpenOption.APPEND);
    }
}
