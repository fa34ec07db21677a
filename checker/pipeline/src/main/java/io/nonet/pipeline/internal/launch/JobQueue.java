package io.nonet.pipeline.internal.launch;

import io.nonet.cli.internal.host.CommandReport;
import io.nonet.cli.internal.host.Host;
import io.nonet.cli.internal.host.InterruptHandler;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.RepeatedWork;
import io.nonet.docker.internal.EngineCapacity;
import io.nonet.jobs.internal.prepare.AdaptedJob;
import io.nonet.observe.Verdict;
import io.nonet.pipeline.internal.findings.JobResults;
import io.nonet.pipeline.internal.host.Frontend;
import io.nonet.support.internal.MessageText;
import io.nonet.support.internal.VisibleText;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.run.Shares;
import io.nonet.trial.internal.run.SmallestTopology;
import io.nonet.trial.internal.run.TrialOutcome;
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
public final class JobQueue {
    /** Two small clusters, or one of the usual size. */
    private static final double NODES_PER_PROCESSOR = 10;
    /** The memory for a small cluster and its tasks. */
    private static final int MEGABYTES_PER_START = 2000;

    private static final Duration SIGN_OF_LIFE = Duration.ofSeconds(30);

    private final Host host;
    private final Frontend frontend;
    private final CommandReport report;
    private final JobResults results;
    private final List<Turn> waiting = new ArrayList<>();
    private final List<Turn> running = new ArrayList<>();

    /** A job with the topology that is launched for it. */
    private record Turn(FittedJob fitted, Topology topology) {}

    public JobQueue(Host host, Frontend frontend, CommandReport report, JobResults results) {
        this.host = host;
        this.frontend = frontend;
        this.report = report;
        this.results = results;
    }

    public void run(List<FittedJob> jobs) {
        List<Turn> starts =
                starts(jobs.stream().filter(job -> job.request().onlyStarts()).toList());
        List<Turn> alone = new ArrayList<>();
        int atOnce = starts.size() < 2 ? 1 : Math.min(starts.size(), atOnce(starts));
        if (atOnce == 1) {
            alone.addAll(starts);
        } else {
            runAtOnce(starts, atOnce);
            // Others may have kept the host too busy.
            starts.stream()
                    .filter(turn -> results.isUnexplained(turn.fitted().job()))
                    .forEach(alone::add);
            if (!alone.isEmpty()) {
                host.say("Starting " + MessageText.count(alone.size(), "job") + " without a verdict again, alone");
            }
        }
        jobs.stream()
                .filter(job -> !job.request().onlyStarts())
                .forEach(job -> alone.add(new Turn(job, job.cluster().topology())));
        waiting.addAll(alone);
        work(host, frontend);
    }

    /** Returns the starts of the largest groups first. */
    private List<Turn> starts(List<FittedJob> jobs) {
        List<FittedJob> open =
                jobs.stream().filter(job -> job.job().cluster().mayShrink()).toList();
        List<Topology> common = CommonClusters.of(open.stream()
                .map(job -> SmallestTopology.smallest(
                        job.cluster().topology(),
                        job.parsed().jobs().stream().map(AdaptedJob::spec).toList(),
                        List.of()))
                .toList());
        Map<Topology, List<Turn>> groups = Stream.concat(
                        IntStream.range(0, open.size()).mapToObj(i -> new Turn(open.get(i), common.get(i))),
                        jobs.stream()
                                .filter(job -> !job.job().cluster().mayShrink())
                                .map(job -> new Turn(job, job.cluster().topology())))
                .collect(Collectors.groupingBy(Turn::topology, LinkedHashMap::new, Collectors.toList()));
        return groups.values().stream()
                .sorted(Comparator.comparingInt(group -> -group.size()))
                .flatMap(List::stream)
                .toList();
    }

    private int atOnce(List<Turn> starts) {
        if (frontend.isVerbose()
                || starts.get(0).fitted().job().cluster().running().isPresent()) {
            return 1;
        }
        Optional<Integer> wanted = starts.stream()
                .flatMap(turn -> turn.fitted().job().cluster().parallel().stream())
                .min(Comparator.naturalOrder());
        return wanted.orElseGet(() -> {
            EngineCapacity capacity = EngineCapacity.read();
            double nodes = starts.stream()
                    .mapToInt(turn -> turn.topology().nodes().size())
                    .average()
                    .orElse(1);
            long perProcessor = (long) Math.max(1, Math.min(2, NODES_PER_PROCESSOR / nodes));
            long borne = Math.min(perProcessor * capacity.processors(), capacity.megabytes() / MEGABYTES_PER_START);
            return (int) Math.max(1, Math.min(Shares.MOST_CLUSTERS, borne));
        });
    }

    private void runAtOnce(List<Turn> starts, int count) {
        for (Topology topology : starts.stream().map(Turn::topology).distinct().toList()) {
            try {
                // Here, where the progress shows.
                host.buildImages(topology);
            } catch (EnvironmentUnusableException expected) {
                // Each job on it gets this as its result.
            }
        }
        host.say("Starting " + MessageText.count(starts.size(), "job") + ", " + count + " at a time");
        waiting.addAll(starts);
        RepeatedWork signs = RepeatedWork.start(SIGN_OF_LIFE, List.of(this::sayWhatRuns));
        InterruptHandler handler =
                new InterruptHandler(any -> host.say("\nnonet: interrupted; removing the launched clusters ..."));
        try (signs;
                handler) {
            Parallel.run(Collections.nCopies(count, () -> work(host.silent(), frontend.silent())));
        }
    }

    private synchronized void sayWhatRuns() {
        if (!running.isEmpty() && results.hasBeenSilentFor(SIGN_OF_LIFE.dividedBy(2))) {
            host.say("still starting: "
                    + running.stream()
                            .map(turn ->
                                    VisibleText.of(turn.fitted().job().entry().name()))
                            .collect(Collectors.joining(", ")));
        }
    }

    /** Its parameters get the progress of each job. */
    private void work(Host told, Frontend shown) {
        KeptClusters kept = new KeptClusters(host.folder());
        try {
            for (Optional<Turn> next = next(kept); next.isPresent(); next = next(kept)) {
                Turn turn = next.get();
                Instant began = host.clock().instant();
                TrialOutcome outcome = run(turn, kept, told, shown);
                Verdict verdict = outcome.result().verdict();
                boolean hasVerdict = verdict == Verdict.PASSED || verdict == Verdict.FAILED;
                if (!hasVerdict || !KeptClusters.outlast(turn.fitted().parsed().ofAllVersions())) {
                    kept.removeAll();
                }
                results.tried(
                        turn.fitted().job(),
                        outcome,
                        Duration.between(began, host.clock().instant()));
                finish(turn);
            }
        } finally {
            kept.removeAll();
        }
    }

    /** What goes wrong with one job does not end the others. */
    private TrialOutcome run(Turn turn, KeptClusters kept, Host told, Frontend shown) {
        try {
            return new TrialRunner(told, shown, report, turn.fitted(), turn.topology(), Optional.of(kept))
                    .run(any -> {});
        } catch (RuntimeException e) {
            return TrialRunner.failed(turn.fitted().request(), e);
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
