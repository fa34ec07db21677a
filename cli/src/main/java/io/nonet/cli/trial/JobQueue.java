package io.nonet.cli.trial;

import io.nonet.chaos.workload.RepeatedWork;
import io.nonet.cli.command.CliContext;
import io.nonet.cli.command.ExitCode;
import io.nonet.cli.command.HumanText;
import io.nonet.cli.command.InterruptHandler;
import io.nonet.cli.command.Terminal;
import io.nonet.cli.test.JobCluster;
import io.nonet.cli.trial.RepositoryJob.Ready;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.Parallel;
import io.nonet.docker.internal.EngineCapacity;
import io.nonet.junit.Story;
import io.nonet.observe.VisibleText;
import io.nonet.scenarios.workload.AdaptedJob;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.run.Shapes;
import io.nonet.trial.internal.run.Shares;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs jobs, each alone on its clusters, which it then leaves to the next job that they fit. Several jobs are started at once, since a start
 * is mostly waiting. A trial has the computer to itself, and shares its disturbances among clusters. For one use.
 */
final class JobQueue {
    /** Two small clusters, or one of the usual size. */
    private static final double NODES_PER_PROCESSOR = 10;
    /** For a small cluster and its tasks. */
    private static final int MEGABYTES_PER_START = 2000;

    private static final Duration SIGN_OF_LIFE = Duration.ofSeconds(30);

    private final CliContext context;
    private final RepositoryResults results;
    private final boolean isVerbose;
    private final List<Turn> waiting = new ArrayList<>();
    private final List<Turn> running = new ArrayList<>();

    /** A job with the topology that is launched for it. */
    private record Turn(Ready ready, Topology topology) {}

    JobQueue(CliContext context, RepositoryResults results, boolean isVerbose) {
        this.context = context;
        this.results = results;
        this.isVerbose = isVerbose;
    }

    void run(List<Ready> jobs) {
        List<Turn> starts =
                starts(jobs.stream().filter(job -> job.trial().onlyStarts()).toList());
        List<Turn> alone = new ArrayList<>();
        int atOnce = starts.size() < 2 ? 1 : Math.min(starts.size(), atOnce(starts));
        if (atOnce == 1) {
            alone.addAll(starts);
        } else {
            runAtOnce(starts, atOnce);
            // Others may have kept the host too busy.
            starts.stream()
                    .filter(turn -> results.isUnexplained(turn.ready().job()))
                    .forEach(alone::add);
            if (!alone.isEmpty()) {
                context.terminal()
                        .say("Starting " + HumanText.count(alone.size(), "job") + " without a verdict again, alone");
            }
        }
        jobs.stream()
                .filter(job -> !job.trial().onlyStarts())
                .forEach(job -> alone.add(new Turn(job, job.fitted().topology())));
        waiting.addAll(alone);
        work(context.terminal());
    }

    /** Those of the largest groups first. */
    private List<Turn> starts(List<Ready> jobs) {
        List<Ready> open = jobs.stream().filter(job -> job.job().mayShrink()).toList();
        List<Topology> common = CommonClusters.of(open.stream()
                .map(job -> Shapes.smallest(
                        job.fitted().topology(),
                        job.jobs().stream().map(AdaptedJob::spec).toList(),
                        List.of()))
                .toList());
        Map<Topology, List<Turn>> groups = Stream.concat(
                        IntStream.range(0, open.size()).mapToObj(i -> new Turn(open.get(i), common.get(i))),
                        jobs.stream()
                                .filter(job -> !job.job().mayShrink())
                                .map(job -> new Turn(job, job.fitted().topology())))
                .collect(Collectors.groupingBy(Turn::topology, LinkedHashMap::new, Collectors.toList()));
        return groups.values().stream()
                .sorted(Comparator.comparingInt(group -> -group.size()))
                .flatMap(List::stream)
                .toList();
    }

    private int atOnce(List<Turn> starts) {
        if (isVerbose || starts.get(0).ready().job().options.settings.cluster().isPresent()) {
            return 1;
        }
        Optional<Integer> wanted = starts.stream()
                .flatMap(turn -> turn.ready().job().options.parallel().stream())
                .min(Comparator.naturalOrder());
        return wanted.orElseGet(() -> {
            EngineCapacity host = EngineCapacity.read();
            double nodes = starts.stream()
                    .mapToInt(turn -> turn.topology().nodes().size())
                    .average()
                    .orElse(1);
            long perProcessor = (long) Math.max(1, Math.min(2, NODES_PER_PROCESSOR / nodes));
            long borne = Math.min(perProcessor * host.processors(), host.megabytes() / MEGABYTES_PER_START);
            return (int) Math.max(1, Math.min(Shares.MOST_CLUSTERS, borne));
        });
    }

    private void runAtOnce(List<Turn> starts, int count) {
        for (Topology topology : starts.stream().map(Turn::topology).distinct().toList()) {
            try {
                // Here, where the progress shows.
                context.buildNonDefaultImages(topology);
            } catch (EnvironmentUnusableException expected) {
                // Each job on it gets this as its result.
            }
        }
        context.terminal().say("Starting " + HumanText.count(starts.size(), "job") + ", " + count + " at a time");
        waiting.addAll(starts);
        RepeatedWork signs = RepeatedWork.start(SIGN_OF_LIFE, List.of(this::sayWhatRuns));
        InterruptHandler handler = new InterruptHandler(
                any -> context.terminal().say("\nnonet: interrupted; removing the launched clusters ..."));
        try (signs;
                handler) {
            Parallel.run(Collections.nCopies(count, () -> work(Terminal.silent())));
        }
    }

    private synchronized void sayWhatRuns() {
        if (!running.isEmpty() && results.hasBeenSilentFor(SIGN_OF_LIFE.dividedBy(2))) {
            context.terminal()
                    .say("still starting: "
                            + running.stream()
                                    .map(turn -> VisibleText.of(
                                            turn.ready().job().entry.name()))
                                    .collect(Collectors.joining(", ")));
        }
    }

    /** @param terminal for the progress of each job */
    private void work(Terminal terminal) {
        KeptClusters kept = new KeptClusters(context.workingDirectory());
        try {
            for (Optional<Turn> next = next(kept); next.isPresent(); next = next(kept)) {
                Turn turn = next.get();
                RepositoryJob job = turn.ready().job();
                Instant began = context.clock().instant();
                TrialOutcome outcome = run(turn, kept, terminal);
                results.tried(
                        job, outcome, Duration.between(began, context.clock().instant()));
                finish(turn);
            }
        } finally {
            kept.removeAll();
        }
    }

    /** What goes wrong with one job does not end the others. */
    private TrialOutcome run(Turn turn, KeptClusters kept, Terminal terminal) {
        Ready ready = turn.ready();
        try {
            return ready.job().run(ready, turn.topology(), kept, terminal, isVerbose);
        } catch (RuntimeException e) {
            kept.removeAll();
            int code = ExitCode.of(e);
            String reason = code == ExitCode.INTERNAL ? "Internal error: " + e : Story.reason(e);
            return TrialOutcome.without(
                    ready.trial(),
                    JobCluster.withoutSecrets(ready.trial().files, reason),
                    code == ExitCode.FAILED ? ExitCode.INCONCLUSIVE : code);
        }
    }

    /** One that fits a kept cluster, else one that fits nobody else's. */
    private synchronized Optional<Turn> next(KeptClusters kept) {
        Optional<Turn> next = waiting.stream()
                .filter(turn -> kept.has(turn.topology()))
                .findFirst()
                .or(() -> waiting.stream()
                        .filter(turn -> running.stream()
                                .noneMatch(other -> other.topology().equals(turn.topology())))
                        .findFirst())
                .or(() -> waiting.stream().findFirst());
        next.ifPresent(waiting::remove);
        next.ifPresent(running::add);
        return next;
    }

    private synchronized void finish(Turn turn) {
        running.remove(turn);
    }
}
