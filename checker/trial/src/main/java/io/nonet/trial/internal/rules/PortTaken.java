package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.PORT_TAKEN;

import io.nonet.trial.internal.facts.TaskFacts;
import io.nonet.trial.internal.round.Phrases;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: a task or its driver has found its
 * port in use.
 */
final class PortTaken implements Rule<TaskFacts> {
    private static final Pattern IN_USE =
            Pattern.compile("(?i)address (already )?in use|port is already allocated|EADDRINUSE");

    @Override
    public void check(TaskFacts tasks, Report report) {
        tasks.events().firstFailure().ifPresent(one -> {
            Stream<String> lines = Stream.concat(Stream.of(one.message()), tasks.output().stream());
            lines.filter(IN_USE.asPredicate()).findFirst().ifPresent(line -> {
                String text = "A port of " + one.subject() + " was taken: " + Phrases.quote(line)
                        + ". Declare the port in the block network and listen on NOMAD_PORT_<label>, so that Nomad"
                        + " keeps instances apart.";
                report.add(PORT_TAKEN, tasks.origin(one), text);
                report.supersedes(TaskEnded.class, OutOfMemory.class);
            });
        });
    }
}
