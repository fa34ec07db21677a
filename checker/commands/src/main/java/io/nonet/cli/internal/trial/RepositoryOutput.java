package io.nonet.cli.internal.trial;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.cli.internal.command.HumanText;
import io.nonet.cli.internal.command.Table;
import io.nonet.cli.internal.settings.Settings;
import io.nonet.observe.Diagnosis.Problem;
import io.nonet.observe.Observation.JobTried;
import io.nonet.pipeline.internal.findings.JobResults;
import io.nonet.pipeline.internal.report.JobFinding;
import io.nonet.pipeline.internal.report.JobFinding.Place;
import io.nonet.pipeline.internal.report.JobReport;
import io.nonet.pipeline.internal.report.JobReport.Status;
import io.nonet.pipeline.internal.report.RepositoryReport;
import io.nonet.pipeline.internal.repository.Accepted;
import io.nonet.reports.internal.machine.DiagnosisJson;
import io.nonet.support.internal.VisibleText;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.run.TrialOutcome;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of {@code nonet try} for the jobs of {@code nonet.yaml}, as text and as JSON.
 *
 * @param file the name of that file
 */
record RepositoryOutput(RepositoryReport report, JobResults results, String file, boolean isVerbose) {

    private static final Path HERE = Path.of("").toAbsolutePath();

    /** The result in one sentence, the table of all jobs, and then the findings of each. */
    List<String> lines(Optional<Path> page, Settings given) {
        List<String> lines = new ArrayList<>(List.of("Result: " + report.sentence() + "."));
        lines.addAll(report.notes());
        if (!report.jobs().isEmpty()) {
            Table table = new Table("JOB", "STATUS", "RESULT", "FINDINGS");
            report.jobs()
                    .forEach(job ->
                            table.row(VisibleText.of(job.name()), job.status().word(), job.result(), job.findingIds()));
            lines.add("");
            lines.addAll(table.lines());
        }
        report.jobs().forEach(job -> lines.addAll(findings(job)));
        lines.addAll(Paragraphs.list(
                "Accepted:",
                report.jobs().stream().flatMap(RepositoryOutput::accepted).toList()));
        lines.addAll(Paragraphs.list(
                "Suspicions:", report.jobs().stream().flatMap(this::suspicions).toList()));
        lines.addAll(Paragraphs.list("Out of scope:", report.notChecked()));
        lines.addAll(nextCommand(given));
        page.ifPresent(path -> lines.addAll(List.of("", "report: " + path)));
        return lines;
    }

    /** Returns the command for the first job whose trial has left a finding open. */
    private List<String> nextCommand(Settings given) {
        for (JobReport job : report.jobs()) {
            Optional<TrialOutcome> trial = results.trialOf(job.name());
            if (trial.isPresent() && job.findings().stream().anyMatch(JobFinding::isOpen)) {
                NextCommand next =
                        new NextCommand(trial.get(), job.diagnosis(), new TryLine(List.of(job.name()), given), true);
                return Stream.concat(Stream.of(""), next.lines().stream()).toList();
            }
        }
        return List.of();
    }

    /** The worst of a dry run, so that many jobs fit on a screen. */
    private Stream<String> suspicions(JobReport job) {
        return results.dryRunsOf(job.name()).orElse(List.of()).stream()
                .flatMap(run -> run.suspicions().stream())
                .limit(isVerbose ? Long.MAX_VALUE : 1)
                .map(suspicion ->
                        suspicion
                                        .location()
                                        .map(at -> shown(job, at.file()) + ":" + at.line())
                                        .orElse(job.name()) + ": " + suspicion.text());
    }

    private List<String> findings(JobReport job) {
        List<JobFinding> shown = job.findings().stream()
                .filter(one -> one.acceptedBecause().isEmpty())
                .toList();
        if (shown.isEmpty()) {
            return List.of();
        }
        List<String> lines = new ArrayList<>(List.of("", "Job " + VisibleText.of(job.name()) + ": " + job.result()));
        List<JobTried> tried = results.trialOf(job.name())
                .map(trial -> trial.result().disturbances())
                .orElse(List.of());
        List<Problem> problems = job.diagnosis().problems();
        if (!problems.isEmpty()) {
            // These places know which lines a change has touched.
            Set<Place> places = new HashSet<>();
            shown.stream()
                    .filter(one -> one.problem().isPresent() && places.add(one.place()))
                    .forEach(one -> lines.add(heading(one)));
            SingleText.sentences(tried).forEach(text -> lines.addAll(Paragraphs.wrap(text)));
            lines.addAll(new ProblemText(name -> shown(job, name), isVerbose).lines(job.diagnosis()));
        }
        for (JobFinding finding : shown) {
            if (finding.problem().isEmpty()) {
                lines.add(heading(finding));
                finding.text()
                        .lines()
                        .filter(line -> !line.isBlank())
                        .forEach(line -> lines.addAll(Paragraphs.wrap(line, 4)));
            }
        }
        if (problems.stream().anyMatch(problem -> problem.severity().isInherent())) {
            lines.addAll(List.of(
                    "", "  To accept the downtime of a single instance, add under this job:", "    recovery: true"));
            if (problems.get(0).severity().isInherent()) {
                return List.copyOf(lines);
            }
        }
        List<String> entries = toAccept(shown);
        if (!entries.isEmpty()) {
            lines.addAll(List.of("", "  Or accept that for now, under this job in " + file + ":", "    accept:"));
            entries.forEach(line -> lines.add("      " + line));
        }
        return List.copyOf(lines);
    }

    private String heading(JobFinding finding) {
        return "  " + shown(finding.place().file()) + ":" + finding.place().line() + ": " + finding.title();
    }

    private String shown(String path) {
        return VisibleText.of(HERE.relativize(results.root().resolve(path)).toString());
    }

    /** @param name as a trial knows the file */
    private String shown(JobReport job, String name) {
        return job.files().stream()
                .filter(path -> results.root().resolve(path).endsWith(name))
                .findFirst()
                .map(this::shown)
                .orElse(name);
    }

    /** Entries that accept these findings, and as few others as can be. Each leaves its reason to the user. */
    private static List<String> toAccept(List<JobFinding> findings) {
        Map<List<String>, List<String>> steps = new LinkedHashMap<>();
        for (JobFinding one : findings) {
            FindingType type = FindingType.of(one.id()).orElseThrow();
            if (one.isOpen() && type.canBeAccepted()) {
                String text = switch (type) {
                    case CANNOT_RUN, UNSUPPORTED, REGRESSION -> one.excerpt();
                    default ->
                        one.step().equals(JobFinding.START) || one.step().equals(JobFinding.DRY_RUN)
                                ? ""
                                : one.excerpt();
                };
                List<String> own = steps.computeIfAbsent(List.of(one.id(), text), any -> new ArrayList<>());
                if (one.isOfDisturbance() && !own.contains(one.step())) {
                    own.add(one.step());
                }
            }
        }
        return steps.entrySet().stream()
                .flatMap(entry -> new Accepted(
                                entry.getKey().subList(0, 1),
                                entry.getValue(),
                                entry.getKey().get(1),
                                "TODO",
                                0)
                        .yaml().stream())
                .toList();
    }

    static Stream<String> accepted(JobReport job) {
        return job.findings().stream()
                .filter(one -> one.acceptedBecause().isPresent())
                .collect(Collectors.groupingBy(
                        one -> one.acceptedBecause().orElseThrow(),
                        LinkedHashMap::new,
                        Collectors.mapping(
                                one -> one.title()
                                        + (one.isOfDisturbance()
                                                        || one.excerpt().isEmpty()
                                                ? ""
                                                : " (" + one.excerpt() + ")"),
                                Collectors.joining(", "))))
                .entrySet()
                .stream()
                .map(entry -> job.name() + ": " + entry.getValue() + ". Reason: " + entry.getKey());
    }

    /** {@code docs/formats.md} lists the fields. */
    ObjectNode json(Optional<Path> page) {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("status", report.status().map(Status::word).orElse("not tried"))
                .put("result", report.sentence());
        report.notes().forEach(json.putArray("notes")::add);
        ArrayNode jobs = json.putArray("jobs");
        report.jobs().forEach(job -> add(jobs.addObject(), job));
        return json.put("report", page.map(Path::toString).orElse(null));
    }

    private void add(ObjectNode json, JobReport job) {
        json.put("name", job.name()).put("status", job.status().word()).put("result", job.result());
        job.files().forEach(json.putArray("files")::add);
        json.put("seconds", job.took().toMillis() / 1e3);
        json.set("problems", DiagnosisJson.problems(job.diagnosis()));
        ArrayNode findings = json.putArray("findings");
        job.findings()
                .forEach(one -> findings.addObject()
                        .put("id", one.id())
                        .put("kind", HumanText.word(one.kind()))
                        .put("step", one.step())
                        .put("text", one.text())
                        .put("file", one.place().file())
                        .put("line", one.place().line())
                        .put("accepted", one.acceptedBecause().orElse(null)));
        job.notChecked().forEach(json.putArray("notChecked")::add);
        json.set(
                "trial",
                results.trialOf(job.name())
                        .map(trial -> TrialJson.of(job.name(), trial))
                        .orElse(null));
        json.set("dryRun", results.dryRunsOf(job.name()).map(DryRunOutput::json).orElse(null));
    }
}
