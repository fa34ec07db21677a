package io.nonet.cli.internal.use;

import io.nonet.cli.internal.command.CliCommand.ClusterCommand;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.command.NameOption;
import io.nonet.cli.internal.use.WriteLoad.Counts;
import io.nonet.client.ApiException;
import io.nonet.client.ClientException;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.RepeatedWork;
import io.nonet.support.internal.MessageText;
import io.nonet.topology.Agent;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

@Command(
        name = "load",
        header = "Write to Consul or Nomad at a chosen rate and value size.",
        description = {
            "Writes random values to Consul's key-value store or to Nomad's variables, and goes on through faults. At the end, or"
                    + " after Ctrl-C, it prints the rate that it reached, the failures and the latencies, and deletes its keys.",
            "Exit codes: 0 writes were acknowledged, 1 none was or the keys could not be deleted, 3 the cluster is gone, 64 the"
                    + " agents do not take such values. For images, see ./nonet image load."
        },
        footer = {"  ./nonet load --rate 20 --size 400KB --for 5m", "  ./nonet load nomad --rate 200 --keys 1000 --json"
        })
public final class LoadCommand extends ClusterCommand {
    private static final double LOWEST_RATE = 0.01;
    private static final int HIGHEST_RATE = 10_000;

    /** Well below the 100 connections that Nomad allows one address ({@code http_max_conns_per_client}), which other commands share. */
    private static final int AT_ONCE = 32;

    /** The memory for the values that are under way. Each is in memory several times. */
    private static final int MEMORY = 64 << 20;

    /** {@code maxVariableSize} in {@code nomad/structs/variables.go}. Older versions take less, and say so at the first write. */
    private static final int LARGEST_VARIABLE = 64 << 10;

    private static final Duration TICK = Duration.ofMillis(2);
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(250);
    private static final Duration BETWEEN_LINES = Duration.ofSeconds(5);

    /** Longer than an election, and than a call to a server that does not answer. */
    private static final Duration FINISH_TIMEOUT = Duration.ofSeconds(20);

    @Parameters(
            arity = "0..1",
            paramLabel = "SYSTEM",
            description = "consul or nomad. Default: consul, if the cluster has it.")
    private @Nullable Agent system;

    @Option(names = "--rate", paramLabel = "N", description = "Writes a second. Default: 100.")
    private double rate = 100;

    @Option(
            names = "--size",
            paramLabel = "SIZE",
            converter = Size.class,
            description = "The size of each value, such as 100, 16KB or 1MB. Default: 1KB, which is 1024 bytes.")
    private int size = 1 << 10;

    @Option(
            names = "--keys",
            paramLabel = "N",
            description = "The number of keys, which are written in turn. Default: 100.")
    private int keys = 100;

    @Option(names = "--for", paramLabel = "DURATION", description = "How long to write. Default: 1m.")
    private Duration length = Duration.ofMinutes(1);

    @Option(
            names = "--keep-data",
            description = "Leave the keys in the cluster, for example to make its snapshots large.")
    private boolean keepsData;

    @Option(
            names = "--json",
            description = "Print the result as one JSON object: seconds, askedRate, reachedRate, acknowledged, failed,"
                    + " failures (by reason), notSent, longestGapSeconds, and latencyMillis (median, p99, max). A"
                    + " write that has failed may still have happened.")
    private boolean json;

    /** Parses a number of bytes. */
    static final class Size implements ITypeConverter<Integer> {
        private static final Pattern SIZE = Pattern.compile("(\\d{1,9}(?:\\.\\d{1,9})?) ?(?:([km])(?:i?b)?|b)?");

        @Override
        public Integer convert(String text) {
            Matcher size = SIZE.matcher(text.toLowerCase(Locale.ROOT));
            if (size.matches()) {
                int unit = size.group(2) == null ? 1 : size.group(2).equals("k") ? 1 << 10 : 1 << 20;
                double bytes = Double.parseDouble(size.group(1)) * unit;
                if (bytes >= 1 && bytes <= MEMORY) {
                    return (int) bytes;
                }
            }
            throw new TypeConversionException(
                    "expected a size from 1 byte to 64MB, such as 100, 16KB or 1MB, found '" + text + "'");
        }
    }

    @Override
    public Integer call() {
        if (!(rate >= LOWEST_RATE && rate <= HIGHEST_RATE)) {
            throw wrong("--rate: expected " + LOWEST_RATE + " to " + HIGHEST_RATE + " writes a second, found " + rate);
        }
        if (keys < 1) {
            throw wrong("--keys: expected at least 1, found " + keys);
        }
        if (length.isZero()) {
            throw wrong("--for: expected a duration above 0");
        }
        FollowedCluster cluster = new FollowedCluster(context, name());
        Agent agent = system != null ? system : cluster.now().topology().hasConsul() ? Agent.CONSUL : Agent.NOMAD;
        LoadedStore store = new LoadedStore(cluster, agent, size);
        requireSize(cluster, agent, store);
        return UntilInterrupted.run(running -> run(cluster, agent, store, running));
    }

    private void requireSize(FollowedCluster cluster, Agent agent, LoadedStore store) {
        if (cluster.now().machines().allOff().size()
                == cluster.now().machines().all().size()) {
            throw new EnvironmentUnusableException(
                    "Cluster " + name() + " is stopped.", "Start it with ./nonet start" + NameOption.of(name()) + ".");
        }
        if (agent == Agent.NOMAD) {
            int limit = LARGEST_VARIABLE - LoadedStore.ITEM.length();
            if (size > limit) {
                throw wrong("--size: expected at most " + limit + " bytes, found " + size
                        + ". Nomad limits a variable with its names to 64KB, and no setting raises that.");
            }
            return;
        }
        // Fails if the cluster has none.
        var _ = cluster.now().systems().consul();
        store.consulsLimit().filter(limit -> size > limit).ifPresent(limit -> {
            throw wrong("--size: expected at most the " + limit + " bytes that Consul takes, found " + size
                    + ".\n  What to do: write limits { kv_max_value_size = " + size
                    + " } into limits.hcl, and run ./nonet configure consul-server limits.hcl --restart"
                    + NameOption.of(name()));
        });
    }

    private int run(FollowedCluster cluster, Agent agent, LoadedStore store, UntilInterrupted running) {
        tryOneWrite(agent, store);
        terminal.say("Writing " + LoadResult.number(rate) + " values of " + MessageText.count(size, "byte")
                + " a second to " + MessageText.count(keys, agent == Agent.CONSUL ? "key" : "variable") + " below "
                + store.prefix + " in " + agent.title() + ". Press Ctrl-C to end early.");
        ExecutorService writers = Executors.newFixedThreadPool(Math.min(AT_ONCE, MEMORY / size));
        RecordedWrites writes =
                new RecordedWrites(cluster.now().timeline(), agent, number -> store.write(number % keys));
        WriteLoad load = new WriteLoad(rate, length, writes, cluster::nanos, writers);
        Optional<EnvironmentUnusableException> gone = Optional.empty();
        try (RepeatedWork ticks = RepeatedWork.start(TICK, List.of(load::startDueWrites))) {
            watch(cluster, load, running);
            ticks.requireGoing();
        } catch (EnvironmentUnusableException e) {
            gone = Optional.of(e);
        }
        Duration elapsed = load.elapsed();
        load.startDueWrites();
        awaitAnswers(writers);

        LoadResult result = new LoadResult(rate, elapsed.compareTo(length) < 0 ? elapsed : length, load.counts());
        terminal.print(
                json
                        ? result.json()
                                .put("system", agent.label())
                                .put("size", size)
                                .put("keys", keys)
                                .put("prefix", store.prefix)
                                .toPrettyString()
                        : String.join("\n", result.lines()));
        warn(result.shortfall().stream().toList());
        if (gone.isPresent()) {
            throw gone.get();
        }
        boolean isTidy = cleanUp(cluster, store);
        return isTidy && result.counts().acknowledged() > 0 ? ExitCode.OK : ExitCode.FAILED;
    }

    /** It does not count, since it also opens the first connection. */
    private void tryOneWrite(Agent agent, LoadedStore store) {
        try {
            store.write(0);
        } catch (ClientException | MachineException e) {
            if (e instanceof ApiException answer && LoadedStore.isRefusal(answer)) {
                throw wrong(agent.title() + " refuses a value of " + MessageText.count(size, "byte") + ": "
                        + (answer.status() == 404
                                ? "this version has no variables"
                                : answer.body().strip()));
            }
            // A fault may be active already.
            warn(List.of("the first write failed: " + e.getMessage()));
        }
    }

    /** Prints the progress until the load is to end. */
    private void watch(FollowedCluster cluster, WriteLoad load, UntilInterrupted running) {
        Counts shown = load.counts();
        Duration shownAt = Duration.ZERO;
        long failures = 0;
        while (load.elapsed().compareTo(length) < 0 && running.goesOnAfter(BETWEEN_LOOKS)) {
            Counts now = load.counts();
            Duration time = load.elapsed();
            Duration since = time.minus(shownAt);
            if (since.compareTo(BETWEEN_LINES) >= 0) {
                terminal.say(MessageText.duration(time) + " of " + MessageText.duration(length) + ": "
                        + LoadResult.number((now.acknowledged() - shown.acknowledged()) * 1e9 / since.toNanos())
                        + " writes a second, " + (now.failures() - shown.failures()) + " failed, "
                        + (now.notSent() - shown.notSent()) + " not sent");
                shown = now;
                shownAt = time;
            }
            if (now.failures() > failures) {
                failures = now.failures();
                cluster.lookAgain();
            }
        }
    }

    /** Each write has a time limit of its own. */
    private static void awaitAnswers(ExecutorService writers) {
        writers.shutdown();
        try {
            writers.awaitTermination(FINISH_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns whether the keys are gone, or are to stay. */
    private boolean cleanUp(FollowedCluster cluster, LoadedStore store) {
        if (keepsData) {
            terminal.say("Its keys stay. To delete them: " + store.removal());
            return true;
        }
        terminal.say("Deleting its keys.");
        long deadline = cluster.nanos() + FINISH_TIMEOUT.toNanos();
        while (true) {
            try {
                store.remove();
                return true;
            } catch (ClientException | MachineException e) {
                if (cluster.nanos() > deadline) {
                    terminal.say("nonet: Cannot delete its keys: " + e.getMessage()
                            + "\n  What to do: heal the cluster, and run: " + store.removal());
                    return false;
                }
                cluster.lookAgain();
                // Unlike the command's other pauses, this one also lasts after Ctrl-C.
                LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
            }
        }
    }
}
