package io.nonet.cli.trial;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.cli.command.Table;
import io.nonet.cli.command.Terminal;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Advice;
import io.nonet.observe.Observation.JobTried.Details;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.Observation.JobTried.Location;
import io.nonet.observe.Verdict;
import io.nonet.reports.html.Survival;
import io.nonet.reports.model.TrialSummary;
import io.nonet.scenarios.trial.TrialResult;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The result of {@code nonet try}, as text and as JSON. */
final class TryOutput {
    private TryOutput() {}

    /**
     * What the command knows about a trial, and its result does not.
     *
     * @param assumed what the cluster had for the jobs
     * @param onlyStarts whether no disturbance was asked for
     */
    record Setting(List<String> assumed, boolean onlyStarts) {}

    /** The result in one sentence, what to change, and the evidence: a table, what was found in each row, and what the verdict covers. */
    static List<String> lines(TrialResult result, Setting setting, Path workingDirectory) {
        List<JobTried> tried = result.disturbances();
        String sentence =
                "Result: " + word(result, setting) + (result.substitutes().standIns() ? ", with stand-ins" : "")
                        + (tried.isEmpty() ? "" : " – " + TrialSummary.of(tried)) + ".";
        // Scripts read by line.
        List<String> lines = new ArrayList<>(
                Table.wrap(sentence, Terminal.printsToTerminal() ? Terminal.textWidth() : Integer.MAX_VALUE));
        if (!result.survived() || setting.onlyStarts()) {
            TrialSummary.untold(tried, result.reason()).forEach(line -> lines.addAll(wrap(line)));
        }
        tried.stream()
                .collect(Collectors.groupingBy(TryOutput::file, LinkedHashMap::new, Collectors.toList()))
                .forEach((file, own) -> lines.addAll(advice(shown(file, workingDirectory), own)));
        if (!tried.isEmpty()) {
            lines.add("");
            lines.addAll(table(tried, Terminal.textWidth()));
            Survival.rule(tried).ifPresent(rule -> lines.addAll(Table.wrap(rule, Terminal.textWidth())));
            lines.addAll(findings(tried));
        }
        lines.addAll(list("Assumed:", setting.assumed()));
        lines.addAll(list("Made up:", result.substitutes().madeUp()));
        lines.addAll(list("Asked:", Survival.asked(tried)));
        lines.addAll(list("Not checked:", notChecked(result, setting)));
        lines.addAll(list("Tried on:", Survival.clusters(tried)));
        return lines;
    }

    /** A narrow window loses columns from the right, which the paragraphs and the page have where they matter. */
    static List<String> table(List<JobTried> tried, int width) {
        Map<String, Function<JobTried, String>> columns = new LinkedHashMap<>();
        columns.put("DISTURBANCE", JobTried::disturbance);
        if (Survival.hasSeveralJobs(tried)) {
            columns.put("JOB", Survival::job);
        }
        columns.put("SURVIVED", Survival::word);
        int fewest = columns.size();
        columns.put("REQUESTS FAILED", Survival::requests);
        columns.put("MAY FAIL", Survival::mayFail);
        columns.put("NO ANSWER FOR", row -> Survival.seconds(row.longestSilence()));
        columns.put("BACK AFTER", row -> Survival.seconds(row.backAfter()));
        if (tried.stream().anyMatch(one -> !one.leftOver().isEmpty())) {
            columns.put("LEFT OVER", row -> Integer.toString(row.leftOver().size()));
        }
        for (int count = columns.size(); ; count--) {
            List<Function<JobTried, String>> cells =
                    List.copyOf(columns.values()).subList(0, count);
            boolean isNarrow = width < Table.WIDTH;
            Table table = new Table(columns.keySet().stream()
                    .limit(count)
                    .map(heading -> isNarrow ? heading.replaceFirst(" (?=\\w+$)", "\n") : heading)
                    .toArray(String[]::new));
            Survival.rows(tried)
                    .forEach(row -> table.row(
                            cells.stream().map(cell -> cell.apply(row)).toArray(String[]::new)));
            List<String> lines = isNarrow ? table.lines(Integer.MAX_VALUE) : table.lines();
            if (!isNarrow || count == fewest || lines.stream().allMatch(line -> line.length() <= width)) {
                return lines;
            }
        }
    }

    /** A paragraph for each result that has something to say. Those that say the same share one. */
    private static List<String> findings(List<JobTried> tried) {
        boolean severalJobs = Survival.hasSeveralJobs(tried);
        Map<List<String>, List<String>> disturbances = new LinkedHashMap<>();
        for (JobTried one : tried) {
            List<String> paragraph = new ArrayList<>();
            paragraph.add((severalJobs ? "job " + Survival.job(one) + ", " : "") + Survival.result(one) + ":");
            Survival.lead(one).forEach(line -> paragraph.addAll(wrap(line)));
            if (!Survival.survived(one) && !one.cameBackUnchecked()) {
                one.reason().lines().forEach(line -> paragraph.addAll(wrap(line)));
            }
            Survival.remarks(one).forEach(remark -> paragraph.addAll(wrap(remark)));
            if (paragraph.size() > 1) {
                disturbances
                        .computeIfAbsent(paragraph, any -> new ArrayList<>())
                        .add(one.disturbance());
            }
        }
        List<String> lines = new ArrayList<>();
        disturbances.forEach((paragraph, labels) -> {
            lines.add("");
            lines.addAll(Table.wrap(String.join(", ", labels) + ", " + paragraph.get(0), Terminal.textWidth()));
            lines.addAll(paragraph.subList(1, paragraph.size()));
        });
        return lines;
    }

    static List<String> list(String heading, List<String> items) {
        return items.isEmpty()
                ? List.of()
                : Stream.concat(Stream.of("", heading), items.stream().flatMap(item -> wrap(item).stream()))
                        .toList();
    }

    private static List<String> advice(String file, List<JobTried> tried) {
        List<String> lines = new ArrayList<>();
        for (Advice change : Survival.advice(tried)) {
            if (lines.isEmpty()) {
                lines.addAll(List.of("", "Change in " + file + ", then try again:"));
            }
            lines.add("");
            lines.addAll(wrap(change.stanza() + ": " + change.why()));
            change.lines().lines().forEach(line -> lines.add("    " + line));
        }
        return lines;
    }

    private static String file(JobTried tried) {
        return tried.details().map(Details::file).orElse("the job file");
    }

    static String shown(String file, Path workingDirectory) {
        String folder = workingDirectory + File.separator;
        return file.startsWith(folder) ? file.substring(folder.length()) : file;
    }

    /** Wraps a text to the width of a table, and indents it by two spaces; the lines that continue it by four. */
    static List<String> wrap(String text) {
        List<String> lines = Table.wrap(text.strip().replaceAll("\\s+", " "), Terminal.textWidth() - 4);
        return IntStream.range(0, lines.size())
                .mapToObj(i -> (i == 0 ? "  " : "    ") + lines.get(i))
                .toList();
    }

    static List<String> notChecked(TrialResult result, Setting setting) {
        Stream<String> undisturbed = Stream.of(
                        "whether the job survives anything: nothing disturbed it, and it got no request")
                .filter(any -> setting.onlyStarts() && result.survived());
        return Stream.of(
                        result.substitutes().notChecked().stream(),
                        Survival.notChecked(result.disturbances()).stream(),
                        undisturbed)
                .flatMap(some -> some)
                .distinct()
                .toList();
    }

    static String word(TrialResult result, Setting setting) {
        if (setting.onlyStarts() && (result.survived() || result.verdict() == Verdict.FAILED)) {
            return result.survived() ? "healthy" : "not healthy";
        }
        List<JobTried> tried = result.disturbances();
        boolean unchecked = !tried.isEmpty() && tried.stream().allMatch(JobTried::cameBackUnchecked);
        return unchecked ? Survival.UNCHECKED : Survival.result(result.verdict());
    }

    /**
     * The result as JSON; {@code docs/formats/try-result.md} lists its fields.
     *
     * @param job the first file or folder of the command line
     * @param page the run's report; empty if it could not be written
     */
    static ObjectNode json(String job, TrialResult result, Setting setting, Optional<Path> page) {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("job", job);
        json.put("survived", (setting.onlyStarts() && result.survived()) ? null : survived(result.verdict()))
                .put("result", word(result, setting));
        json.put("reason", result.reason());
        Survival.asked(result.disturbances()).forEach(json.putArray("asked")::add);
        notChecked(result, setting).forEach(json.putArray("notChecked")::add);
        setting.assumed().forEach(json.putArray("assumed")::add);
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
            ofJobs.forEach(
                    one -> add(jobs.addObject().put("job", Survival.job(one)).put("file", file(one)), one));
        }
        add(json.putArray("otherFindings"), result.otherFindings());
        result.warnings().forEach(json.putArray("warnings")::add);
        page.ifPresent(path -> json.put("report", path.toString()));
        return json;
    }

    private static void add(ObjectNode row, JobTried one) {
        row.put("survived", survived(one.verdict())).put("result", Survival.result(one));
        row.put("reason", one.reason());
        row.put("requests", one.requests().orElse(null));
        row.put("failedRequests", one.failedRequests().orElse(null));
        row.put("longestSilenceSeconds", seconds(one.longestSilence()));
        row.put("backAfterSeconds", seconds(one.backAfter()));
        one.leftOver().forEach(row.putArray("leftOver")::add);
        ArrayNode advice = row.putArray("advice");
        one.advice().forEach(change -> advice.addObject()
                .put("stanza", change.stanza())
                .put("why", change.why())
                .put("lines", change.lines())
                .setAll(json(change.location())));
        addCoverage(row, List.of(one));
        add(row.putArray("findings"), one.findings());
        ArrayNode singles = row.putArray("singles");
        one.details().stream().flatMap(details -> details.singles().stream()).forEach(single -> singles.addObject()
                .put("group", single.group())
                .put("downForSeconds", seconds(Optional.of(single.downFor())))
                .put("cameBack", single.cameBack())
                .put("withData", single.withData().orElse(null)));
    }

    private static void add(ArrayNode list, List<Finding> findings) {
        findings.forEach(finding -> list.addObject()
                .put("id", finding.id())
                .put("kind", finding.kind())
                .put("text", finding.text())
                .put("from", finding.call().map(JobTried.Call::from).orElse(null))
                .put("to", finding.call().map(JobTried.Call::to).orElse(null))
                .put("seconds", seconds(finding.duration()))
                .setAll(json(finding.location())));
    }

    static ObjectNode json(Optional<Location> location) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("file", location.map(Location::file).orElse(null))
                .put("line", location.map(Location::line).orElse(null));
    }

    private static void addCoverage(ObjectNode json, List<JobTried> tried) {
        Survival.asked(tried).forEach(json.putArray("asked")::add);
        Survival.notChecked(tried).forEach(json.putArray("notChecked")::add);
    }

    private static @Nullable Boolean survived(Verdict verdict) {
        return switch (verdict) {
            case PASSED -> true;
            case FAILED -> false;
            default -> null;
        };
    }

    private static @Nullable Double seconds(Optional<Duration> time) {
        return time.map(known -> known.toMillis() / 1e3).orElse(null);
    }
}
