package io.nonet.pipeline.internal.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.pipeline.internal.report.JobFinding.Place;
import io.nonet.support.internal.VisibleText;
import io.nonet.trial.internal.finding.FindingType;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes the findings of a repository's jobs in SARIF 2.1.0, which code hosts show at their lines. */
public final class Sarif {
    private static final String SCHEMA =
            "https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json";

    private Sarif() {}

    public static String write(RepositoryReport report) {
        ObjectNode log =
                JsonNodeFactory.instance.objectNode().put("$schema", SCHEMA).put("version", "2.1.0");
        ObjectNode run = log.putArray("runs").addObject();
        List<String> ids = report.jobs().stream()
                .flatMap(job -> job.findings().stream())
                .map(JobFinding::id)
                .distinct()
                .sorted()
                .toList();
        ArrayNode rules =
                run.putObject("tool").putObject("driver").put("name", "Nonet").putArray("rules");
        for (String id : ids) {
            ObjectNode rule = rules.addObject().put("id", id);
            rule.putObject("shortDescription").put("text", "Nomad job: " + id);
            FindingType.of(id).ifPresent(type -> {
                rule.putObject("fullDescription").put("text", text(FindingType.plain(type.meaning())));
                rule.putObject("help")
                        .put("text", text(FindingType.plain(type.remedy()) + " See " + type.page() + "."));
            });
        }
        ArrayNode notes = run.putArray("invocations")
                .addObject()
                .put("executionSuccessful", true)
                .putArray("toolExecutionNotifications");
        Stream.concat(report.notes().stream(), report.notChecked().stream().map("Out of scope: "::concat))
                .forEach(note -> notes.addObject()
                        .put("level", "note")
                        .putObject("message")
                        .put("text", text(note)));
        ArrayNode results = run.putArray("results");
        report.jobs()
                .forEach(job -> job.findings()
                        .forEach(finding ->
                                add(results.addObject().put("ruleIndex", ids.indexOf(finding.id())), job, finding)));
        return log.toPrettyString() + "\n";
    }

    private static void add(ObjectNode result, JobReport job, JobFinding finding) {
        // GitHub ignores suppressions, so the level and the message tell them, too.
        result.put("ruleId", finding.id())
                .put("level", finding.acceptedBecause().isPresent() ? "note" : finding.isOpen() ? "error" : "warning");
        // A problem names its job and its disturbances itself.
        String lead = finding.problem().isPresent() ? "" : "Job " + job.name() + ", " + finding.title() + ": ";
        result.putObject("message")
                .put(
                        "text",
                        text(lead
                                        + finding.description()
                                        + finding.acceptedBecause()
                                                .map("\nAccepted: "::concat)
                                                .orElse(""))
                                + links(finding));
        add(result.putArray("locations").addObject(), finding.place());
        for (int i = 1; i < finding.places().size(); i++) {
            add(
                    result.withArrayProperty("relatedLocations").addObject().put("id", i),
                    finding.places().get(i));
        }
        finding.acceptedBecause()
                .ifPresent(reason -> result.putArray("suppressions")
                        .addObject()
                        .put("kind", "external")
                        .put("status", "accepted")
                        .put("justification", VisibleText.ofLines(reason)));
        result.putObject("properties").put("job", job.name()).put("step", finding.step());
    }

    /** GitHub shows a related location only if the message links to it. */
    private static String links(JobFinding finding) {
        return IntStream.range(1, finding.places().size())
                .mapToObj(id -> "\nSee also [" + text(finding.places().get(id).toString()) + "](" + id + ").")
                .collect(Collectors.joining());
    }

    private static void add(ObjectNode location, Place place) {
        ObjectNode physical = location.putObject("physicalLocation");
        physical.putObject("artifactLocation").put("uri", uri(place.file()));
        physical.putObject("region").put("startLine", place.line());
    }

    /** In a message, braces are placeholders and brackets are links: sections 3.11.5 and 3.11.6 of the standard. */
    private static String text(String untrusted) {
        return VisibleText.ofLines(untrusted).replaceAll("[{}]", "$0$0").replaceAll("[\\\\\\[\\]]", "\\\\$0");
    }

    private static String uri(String path) {
        StringBuilder uri = new StringBuilder();
        for (byte one : path.getBytes(UTF_8)) {
            String character = Character.toString(one & 0xff);
            uri.append(character.matches("[\\w./~-]") ? character : "%%%02X".formatted(one & 0xff));
        }
        return uri.toString();
    }
}
