package io.nonet.reports.internal.machine;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.observe.FaultStage;
import io.nonet.observe.Observation.Measurement;
import io.nonet.observe.Observation.Placed;
import io.nonet.observe.Observation.Promised;
import io.nonet.observe.Observation.RunStarted;
import io.nonet.observe.Observation.StockDifference;
import io.nonet.observe.TimedObservation;
import io.nonet.reports.model.ClusterOutcome;
import io.nonet.reports.model.FaultReport;
import io.nonet.reports.model.RequestStats.Counts;
import io.nonet.reports.model.RunReport;
import io.nonet.reports.model.RunReport.CheckResult;
import io.nonet.reports.model.RunReport.StepTime;
import io.nonet.reports.model.TypedCommand;
import io.nonet.reports.summary.internal.Narrative;
import io.nonet.support.internal.VisibleText;
import java.util.List;

/** Writes runs as JSON; see {@code docs/formats.md} and the schema {@code summary.schema.json}. */
public final class SummaryJson {
    /** The field {@code schema} of the summary of one run. */
    public static final String SCHEMA = "nonet-summary/1";

    private static final double NANOS = 1e9;
    private static final JsonMapper MAPPER = JsonMapper.builder().build();

    private SummaryJson() {}

    /** Writes one run, with a line feed at the end. */
    public static String write(RunReport run) {
        return text(of(run));
    }

    /** Writes several runs as one object with the fields {@code runs} and {@code unreadable}. */
    public static String write(List<RunReport> runs, List<UnreadableRun> unreadable) {
        ObjectNode all = MAPPER.createObjectNode().put("schema", "nonet-summaries/1");
        ArrayNode array = all.putArray("runs");
        runs.forEach(run -> array.add(of(run)));
        ArrayNode problems = all.putArray("unreadable");
        unreadable.forEach(run -> problems.addObject().put("file", run.file()).put("problem", run.problem()));
        return text(all);
    }

    private static String text(ObjectNode json) {
        return VisibleText.ofLines(json.toPrettyString()) + "\n";
    }

    static ObjectNode of(RunReport run) {
        RunStarted started = run.started();
        ObjectNode json = MAPPER.createObjectNode().put("schema", SCHEMA);
        if (run.outcome().isRecorded()) {
            add(json.putObject("outcome"), run.outcome());
        }
        json.put("runId", started.runId())
                .put("name", started.name())
                .put("verdict", run.ending().verdictWord())
                .put("reason", run.ending().reason())
                .put("complete", run.ending().complete())
                .put("lines", run.ending().lastLine())
                .put("cutOff", run.ending().cutOff())
                .put("startedAt", started.startedAt().toString())
                .put("seconds", run.endNanos() / NANOS);
        if (!run.diagnosis().problems().isEmpty()) {
            json.set("problems", DiagnosisJson.problems(run.diagnosis()));
        }
        Narrative.rehearsal(run).ifPresent(rehearsal -> json.set("rehearsal", rehearsal.json()));
        if (run.ending().skipped()) {
            json.put("skipped", true);
        }
        if (run.ending().byHand()) {
            json.put("byHand", true);
        }
        run.commands().forEach(command -> add(json.withArray("commands").addObject(), command));
        started.seed().ifPresent(seed -> json.put("seed", seed));
        json.put("command", started.command());
        json.set("nodes", MAPPER.valueToTree(started.nodes()));
        json.set("versions", MAPPER.valueToTree(started.versions()));
        json.set("images", MAPPER.valueToTree(started.images()));
        run.placed().ifPresent(placed -> add(json, placed, run.differences()));
        json.put("observations", run.observations());
        ArrayNode checks = json.putArray("checks");
        run.checks().forEach(check -> add(checks.addObject(), check));
        ArrayNode measurements = json.putArray("measurements");
        run.measurements().forEach(seen -> add(measurements.addObject(), seen));
        ArrayNode promises = json.putArray("promises");
        run.promises().forEach(promise -> add(promises.addObject(), promise));
        ArrayNode faults = json.putArray("faults");
        run.faults().forEach(fault -> add(faults.addObject(), fault));
        ArrayNode steps = json.putArray("steps");
        ArrayNode phases = json.putArray("phases");
        run.stepTimes().forEach(time -> add((time.kind() == StepTime.Kind.STEP ? steps : phases).addObject(), time));
        ObjectNode requests = json.putObject("requests");
        add(requests, run.requests().total());
        ArrayNode operations = requests.putArray("operations");
        run.requests()
                .operations()
                .forEach((name, counts) -> add(operations.addObject().put("name", name), counts));
        requests.set("errors", MAPPER.valueToTree(run.requests().errors()));
        return json;
    }

    private static void add(ObjectNode json, Placed placed, List<StockDifference> bearing) {
        json.put("place", placed.where()).set("lacks", MAPPER.valueToTree(placed.lacks()));
        placed.like().ifPresent(folder -> json.put("like", folder));
        for (StockDifference difference : placed.differences()) {
            json.withArray("differences")
                    .addObject()
                    .put("id", difference.id())
                    .put("text", difference.text())
                    .put(
                            "bearsOnVerdict",
                            bearing.stream().anyMatch(noted -> noted.id().equals(difference.id())));
        }
    }

    private static void add(ObjectNode json, ClusterOutcome outcome) {
        ArrayNode events = json.put("summary", outcome.summary()).putArray("events");
        for (ClusterOutcome.Event event : outcome.events()) {
            ObjectNode entry = events.addObject()
                    .put("kind", event.kind().word())
                    .put("subject", event.subject())
                    .put("count", event.count())
                    .put("atSeconds", event.fromNanos() / NANOS);
            event.toNanos().ifPresent(to -> entry.put("seconds", (to - event.fromNanos()) / NANOS));
            entry.put("text", event.text()).set("lines", MAPPER.valueToTree(event.lines()));
        }
        json.set("gaps", MAPPER.valueToTree(outcome.gaps()));
    }

    private static void add(ObjectNode json, TypedCommand command) {
        json.put("line", command.line())
                .put("atSeconds", command.fromNanos() / NANOS)
                .put("seconds", (command.toNanos() - command.fromNanos()) / NANOS);
        command.exitCode().ifPresent(code -> json.put("exitCode", code));
    }

    private static void add(ObjectNode json, CheckResult check) {
        json.put("name", check.name())
                .put("passed", check.passed())
                .put("held", check.held())
                .put("broken", check.broken())
                .put("atSeconds", check.lastNanos() / NANOS);
        check.last().expected().ifPresent(expected -> json.put("expected", expected));
        check.last().actual().ifPresent(actual -> json.put("actual", actual));
        check.last().bound().ifPresent(bound -> json.set("bound", MAPPER.valueToTree(bound)));
    }

    private static void add(ObjectNode json, TimedObservation<Measurement> seen) {
        Measurement measured = seen.observation();
        json.put("name", measured.name())
                .put("value", measured.value())
                .put("unit", measured.unit())
                .put("atSeconds", seen.nanos() / NANOS);
        measured.bound().ifPresent(bound -> {
            json.put("withinBound", measured.value() <= bound.limit());
            json.set("bound", MAPPER.valueToTree(bound));
        });
    }

    private static void add(ObjectNode json, Promised promise) {
        json.put("mode", promise.mode())
                .put("disturbance", promise.disturbance())
                .put("must", promise.must())
                .put("may", promise.may())
                .put("held", promise.held())
                .put("saw", promise.saw());
        json.set("sources", MAPPER.valueToTree(promise.sources()));
    }

    private static void add(ObjectNode json, FaultReport fault) {
        json.put("id", fault.id()).put("kind", fault.kind()).put("name", fault.name());
        json.set("targets", MAPPER.valueToTree(fault.targets()));
        put(json, "injectedAtSeconds", fault, FaultStage.INJECTED);
        put(json, "provedAtSeconds", fault, FaultStage.PROVED);
        put(json, "healedAtSeconds", fault, FaultStage.HEALED);
        put(json, "healProvedAtSeconds", fault, FaultStage.HEAL_PROVED);
    }

    private static void put(ObjectNode json, String name, FaultReport fault, FaultStage stage) {
        fault.at(stage).ifPresent(nanos -> json.put(name, nanos / NANOS));
    }

    private static void add(ObjectNode json, StepTime time) {
        json.put("name", time.name()).put("endSeconds", time.endNanos() / NANOS).put("seconds", time.nanos() / NANOS);
        time.error().ifPresent(error -> json.put("error", error));
    }

    private static void add(ObjectNode json, Counts counts) {
        json.put("ok", counts.ok()).put("fail", counts.fail()).put("info", counts.info());
        json.set("latencyMillis", MAPPER.valueToTree(counts.latencies()));
    }
}
