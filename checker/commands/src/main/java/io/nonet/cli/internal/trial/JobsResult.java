package io.nonet.cli.internal.trial;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.command.Table;
import io.nonet.cli.internal.use.ServiceTable;
import io.nonet.jobs.internal.parse.GivenValues;
import io.nonet.observe.Diagnosis;
import io.nonet.support.internal.MessageText;
import io.nonet.trial.internal.run.Ending;
import io.nonet.trial.internal.run.LastingStart.Outcome;
import io.nonet.trial.internal.run.LastingStart.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;

/**
 * What has become of the jobs of {@code nonet up}, as text and as JSON.
 *
 * @param shown the name of a job file for the user
 */
record JobsResult(List<Outcome> outcomes, UnaryOperator<String> shown) {
    int exitCode() {
        return outcomes.stream().allMatch(Outcome::isWell) ? ExitCode.OK : ExitCode.FAILED;
    }

    /** Why jobs do not run, as a trial tells it. */
    List<String> problems() {
        List<Ending> endings =
                outcomes.stream().flatMap(one -> one.ending().stream()).toList();
        List<Diagnosis.Problem> explained = endings.stream()
                .filter(ending -> !ending.problems().isEmpty())
                .flatMap(ending -> ending.result(List.of(), List.of()).diagnosis().problems().stream())
                .toList();
        List<String> lines = new ArrayList<>(new ProblemText(shown, true).lines(new Diagnosis(explained, List.of())));
        for (Ending ending : endings) {
            if (ending.problems().isEmpty()) {
                lines.add("");
                lines.addAll(shown.apply(ending.reason()).lines().toList());
            }
        }
        return lines;
    }

    List<String> lines(ServiceTable services) {
        Table jobs = new Table("JOB", "FILE", "RESULT");
        outcomes.forEach(one -> jobs.row(id(one), shown.apply(one.job().file().name()), words(one)));
        List<String> lines = new ArrayList<>(problems());
        lines.add("");
        lines.addAll(jobs.lines());
        lines.add("");
        lines.addAll(services.lines());
        long failed = outcomes.stream().filter(one -> !one.isWell()).count();
        if (failed > 0) {
            lines.add("");
            lines.add(
                    failed + " of " + MessageText.count(outcomes.size(), "job")
                            + " did not start. The cluster and the others keep running; correct the cause, and repeat this command.");
        }
        return lines;
    }

    private static String id(Outcome outcome) {
        return GivenValues.hide(outcome.job().file(), outcome.job().spec().id());
    }

    private static String words(Outcome outcome) {
        boolean isBatch = outcome.job().model().isBatch();
        String words = switch (outcome.state()) {
            case STARTED -> isBatch ? "done" : "started";
            case UPDATED -> isBatch ? "done again" : "updated";
            case PROMOTED -> "updated, and its canaries promoted";
            case UNCHANGED -> "unchanged";
            case REGISTERED -> "registered";
            case FAILED -> "does not start";
            case WAITING -> "waits for a job that does not start";
            case REFUSED -> "cannot run";
        };
        return words
                + (outcome.job().substitutes().standIns() && outcome.state() != State.REFUSED
                        ? ", with stand-ins"
                        : "");
    }

    /** Adds the field {@code jobs}. */
    void describe(ObjectNode json) {
        ArrayNode jobs = json.putArray("jobs");
        outcomes.forEach(one -> jobs.addObject()
                .put("id", id(one))
                .put("file", shown.apply(one.job().file().name()))
                .put("result", one.state().name().toLowerCase(Locale.ROOT))
                .put("standIns", one.job().substitutes().standIns())
                .put("reason", one.ending().map(Ending::reason).orElse(null)));
    }
}
