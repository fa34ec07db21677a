package io.nonet.cli.internal.trial;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Details;
import io.nonet.observe.Verdict;
import io.nonet.pipeline.internal.findings.OutcomeWords;
import io.nonet.reports.internal.html.Survival;
import io.nonet.reports.internal.machine.DiagnosisJson;
import io.nonet.reports.model.internal.TrialClaims;
import io.nonet.scenarios.trial.TrialResult;
import io.nonet.trial.internal.run.TrialOutcome;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The result of a trial as JSON. {@code docs/formats.md} lists its fields. */
final class TrialJson {
    private TrialJson() {}

    /** @param job the first file or folder of the command line */
    static ObjectNode of(String job, TrialOutcome outcome) {
        TrialResult result = outcome.result();
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("job", job);
        json.put("survived", (outcome.onlyStarts() && result.survived()) ? null : survived(result.verdict()))
                .put("result", OutcomeWords.result(outcome));
        json.set("problems", DiagnosisJson.problems(result.diagnosis()));
        json.put("reason", result.reason());
        Survival.asked(result.disturbances()).forEach(json.putArray("asked")::add);
        addClaims(json, result.disturbances());
        OutcomeWords.notChecked(outcome).forEach(json.putArray("notChecked")::add);
        outcome.assumed().forEach(json.putArray("assumed")::add);
        ArrayNode differences = json.putArray("differences");
        outcome.differences()
                .forEach(difference ->
                        differences.addObject().put("id", difference.id()).put("text", difference.text()));
        json.put("standIns", result.substitutes().standIns());
        result.substitutes().madeUp().forEach(json.putArray("madeUp")::add);
        ArrayNode disturbances = json.putArray("disturbances");
        for (List<JobTried> ofJobs : Survival.byDisturbance(result.disturbances())) {
            ObjectNode row =
                    disturbances.addObject().put("disturbance", ofJobs.get(0).disturbance());
            add(row, Survival.together(ofJobs));
            Survival.conditions(ofJobs.get(0)).ifPresent(conditions -> {
                row.put("mayFail", conditions.mayFail())
                        .put("cluster", conditions.cluster())
                        .put("run", conditions.run().orElse(null));
                conditions.togetherWith().forEach(row.putArray("togetherWith")::add);
            });
            ArrayNode jobs = row.putArray("jobs");
            ofJobs.forEach(one -> add(
                    jobs.addObject()
                            .put("job", Survival.job(one))
                            .put("file", one.details().map(Details::file).orElse("the job file")),
                    one));
        }
        json.set("otherFindings", DiagnosisJson.findings(result.otherFindings()));
        result.warnings().forEach(json.putArray("warnings")::add);
        outcome.page().ifPresent(path -> json.put("report", path.toString()));
        return json;
    }

    private static void add(ObjectNode row, JobTried one) {
        row.put("survived", survived(one.verdict())).put("result", Survival.result(one));
        row.put("reason", one.reason());
        row.put("requests", one.requests().orElse(null));
        row.put("failedRequests", one.failedRequests().orElse(null));
        row.put("longestSilenceSeconds", DiagnosisJson.seconds(one.longestSilence()));
        row.put("backAfterSeconds", DiagnosisJson.seconds(one.backAfter()));
        one.leftOver().forEach(row.putArray("leftOver")::add);
        row.set("advice", DiagnosisJson.advice(one.advice()));
        addCoverage(row, List.of(one));
        row.set("findings", DiagnosisJson.findings(one.findings()));
        ArrayNode singles = row.putArray("singles");
        one.details().stream()
                .flatMap(details -> details.singles().stream())
                .forEach(single -> singles.addObject()
                        .put("group", single.group())
                        .put("downForSeconds", DiagnosisJson.seconds(Optional.of(single.downFor())))
                        .put("cameBack", single.cameBack())
                        .put("withData", single.withData().orElse(null)));
    }

    private static void addCoverage(ObjectNode json, List<JobTried> tried) {
        Survival.asked(tried).forEach(json.putArray("asked")::add);
        Survival.notChecked(tried).forEach(json.putArray("notChecked")::add);
        addClaims(json, tried);
    }

    private static void addClaims(ObjectNode json, List<JobTried> tried) {
        ArrayNode claims = json.putArray("claims");
        TrialClaims.of(tried)
                .forEach(claim -> claims.addObject()
                        .put("id", claim.id())
                        .put("state", claim.state())
                        .put("evidence", claim.evidence()));
    }

    private static @Nullable Boolean survived(Verdict verdict) {
        return switch (verdict) {
            case PASSED -> true;
            case FAILED -> false;
            default -> null;
        };
    }
}
