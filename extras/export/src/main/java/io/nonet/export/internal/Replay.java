package io.nonet.export.internal;

import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.command.SecretMask;
import io.nonet.cli.internal.record.JobCalls;
import io.nonet.observe.FaultStage;
import io.nonet.observe.TimedObservation;
import io.nonet.observe.internal.RecordedCommand;
import io.nonet.topology.Topology;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The steps that repeat the recorded commands on a new cluster. An exported shell script and an exported JUnit test are both written from
 * it. Texts have a {@linkplain SecretMask#MARK mark} in place of each of the secrets.
 *
 * @param run the name of the recorded run
 * @param files the texts of the files that the launch and the steps read, by their paths in the replay's folder
 * @param history how the cluster changed, in the order of time
 * @param removed when the user began to remove the cluster
 * @param warnings what may differ from the record
 * @param omissions what the record has and the replay lacks; with any, a replay cannot pass
 */
record Replay(
        String run,
        Topology topology,
        Map<String, ReplayFiles.Content> files,
        List<SecretVariables.Variable> secrets,
        List<Step> steps,
        List<TimedObservation<?>> history,
        Optional<Instant> removed,
        List<String> warnings,
        List<String> omissions) {
    /**
     * A command.
     *
     * @param number from 1
     * @param call with the paths of the replay
     * @param overlaps whether the next step begins before this one ends
     * @param lookups those that come before it, if anything uses them
     * @param bindings what the names and IDs of the record stand for by then
     */
    record Step(
            int number,
            Call call,
            RecordedCommand recorded,
            boolean overlaps,
            List<Lookup.Variable> lookups,
            Map<String, Lookup> bindings,
            Optional<Failure> failure) {
        /** The ids of its faults, in the order of its targets. */
        List<String> injected() {
            return recorded.faults(FaultStage.INJECTED).stream()
                    .sorted(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()))
                    .toList();
        }

        List<String> healed() {
            return recorded.faults(FaultStage.HEALED);
        }

        /** One that was interrupted is replayed as far as it had got. */
        int exitCode() {
            if (JobSteps.startsJobs(call)) {
                // The record lacks the jobs that could not even be submitted.
                return call.invokes(JobCalls.FAILS) ? ExitCode.FAILED : ExitCode.OK;
            }
            return recorded.exitCode().orElse(ExitCode.OK);
        }

        /** Whether it ends all faults, also those that have ended with their machines. */
        boolean healsAll() {
            return call.invokes("heal", "startCluster");
        }
    }

    List<String> notes() {
        List<String> notes = new ArrayList<>(omissions);
        notes.addAll(warnings);
        secrets.forEach(secret -> notes.add(secret.description()));
        return notes;
    }
}
