package io.nonet.trial.internal.run;

import io.nonet.cluster.Cluster;
import io.nonet.observe.Observation.Check;
import io.nonet.observe.Observation.Step;
import io.nonet.observe.Timeline;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.trial.TrialResult;
import io.nonet.trial.internal.jobs.InconclusiveException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Runs a trial on one cluster or several, and puts their results together. */
public final class TrialRun {
    /** For the threads of an interrupted trial to heal their faults. */
    private static final long STOP_SECONDS = 20;

    private TrialRun() {}

    /** See {@link Trial#run(List)}. */
    public static TrialResult run(TrialOptions options, List<Cluster> clusters) {
        Agenda agenda = new Agenda(options.selection.all());
        options.idleOptions()
                .forEach(option -> agenda.notDone(option + " was not used, since nothing disturbed the jobs."));
        List<ClusterTrial> parts = clusters.stream()
                .map(cluster -> new ClusterTrial(options, agenda, cluster, result -> cluster.timeline()
                        .record(result)
                        .observation()))
                .toList();
        List<Ending> endings = parts.size() == 1 ? parts.get(0).run().stream().toList() : runAll(parts);
        Timeline first = clusters.get(0).timeline();
        parts.stream().skip(1).flatMap(part -> part.results().stream()).forEach(first::record);
        TrialResult result = Results.of(
                parts.stream().flatMap(part -> part.results().stream()).toList(),
                endings,
                agenda.notDone().stream().map(first.redaction()::apply).toList(),
                clusters.stream()
                        .flatMap(cluster -> cluster.timeline().snapshot().values(Step.class).stream())
                        .filter(Step::isWarning)
                        .map(Step::description)
                        .toList(),
                parts.get(0).substitutes());
        if (!options.onlyStarts() && (result.survived() || result.verdict() == Verdict.FAILED)) {
            first.record(new Check(
                            "the job survived every disturbance that took effect",
                            result.survived(),
                            Optional.empty(),
                            Optional.of(result.reason()).filter(any -> !result.survived()),
                            Optional.empty())
                    .withId("job-survived"));
        }
        return result;
    }

    private static List<Ending> runAll(List<ClusterTrial> parts) {
        ExecutorService threads = Executors.newFixedThreadPool(parts.size());
        try {
            CompletionService<Optional<Ending>> done = new ExecutorCompletionService<>(threads);
            parts.forEach(part -> {
                Future<Optional<Ending>> unused = done.submit(part::run);
            });
            List<Ending> endings = new ArrayList<>();
            for (int i = 0; i < parts.size(); i++) {
                done.take().get().ifPresent(endings::add);
            }
            return endings;
        } catch (ExecutionException e) {
            stop(threads);
            throw e.getCause() instanceof RuntimeException known ? known : new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            stop(threads);
            Thread.currentThread().interrupt();
            throw new InconclusiveException("interrupted");
        } finally {
            threads.shutdown();
        }
    }

    private static void stop(ExecutorService threads) {
        threads.shutdownNow();
        try {
            threads.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
