package io.nonet.reports.internal.machine;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.observe.Advice;
import io.nonet.observe.Diagnosis;
import io.nonet.observe.Diagnosis.Evidence;
import io.nonet.observe.Diagnosis.Problem;
import io.nonet.observe.Finding;
import io.nonet.observe.Location;
import io.nonet.observe.Subject;
import io.nonet.reports.model.internal.ProblemWords;
import io.nonet.reports.model.internal.Words;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Writes problems, findings and advice as JSON. {@code docs/formats.md} lists the fields. */
public final class DiagnosisJson {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private DiagnosisJson() {}

    public static ArrayNode problems(Diagnosis diagnosis) {
        ArrayNode list = JSON.arrayNode();
        diagnosis.problems().forEach(problem -> add(list.addObject(), problem));
        return list;
    }

    private static void add(ObjectNode json, Problem problem) {
        Subject subject = problem.subject();
        json.put("id", problem.finding().id())
                .put("severity", Words.of(problem.severity()).replace('_', '-'))
                .put("title", ProblemWords.title(problem))
                .put("job", subject.job())
                .put("group", subject.group().orElse(null))
                .put("task", subject.task().orElse(null))
                .put("service", subject.service().orElse(null))
                .put("file", problem.location().map(Location::file).orElse(problem.file()))
                .put("line", problem.location().map(Location::line).orElse(null));
        json.set("causes", findings(problem.causes()));
        json.set("changes", advice(problem.changes()));
        json.put("remedy", problem.remedy().orElse(null));
        ArrayNode evidence = json.putArray("evidence");
        for (Evidence seen : problem.evidence()) {
            ObjectNode row = evidence.addObject().put("disturbance", seen.disturbance());
            row.set("findings", findings(seen.findings()));
            row.set("details", findings(seen.details()));
            row.put("downForSeconds", seconds(seen.downtime()))
                    .put("log", seen.log().orElse(null));
        }
    }

    public static ArrayNode findings(List<Finding> findings) {
        ArrayNode list = JSON.arrayNode();
        findings.forEach(finding -> list.addObject()
                .put("id", finding.id())
                .put("kind", finding.kind())
                .put("text", finding.text())
                .put("from", finding.call().map(Finding.Call::from).orElse(null))
                .put("to", finding.call().map(Finding.Call::to).orElse(null))
                .put("seconds", seconds(finding.duration()))
                .setAll(location(finding.location())));
        return list;
    }

    public static ArrayNode advice(List<Advice> advice) {
        ArrayNode list = JSON.arrayNode();
        advice.forEach(change -> list.addObject()
                .put("stanza", change.stanza())
                .put("why", change.why())
                .put("lines", change.lines())
                .setAll(location(change.location())));
        return list;
    }

    public static ObjectNode location(Optional<Location> location) {
        return JSON.objectNode()
                .put("file", location.map(Location::file).orElse(null))
                .put("line", location.map(Location::line).orElse(null));
    }

    public static @Nullable Double seconds(Optional<Duration> time) {
        return time.map(known -> known.toMillis() / 1e3).orElse(null);
    }
}
