package io.nonet.jobs.internal.parse;

import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.JobReader;
import io.nonet.jobs.internal.model.Obstacle;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.model.TemplateBlock;
import io.nonet.jobs.internal.model.TemplateLanguage;
import io.nonet.jobs.internal.outline.HclOutline;
import io.nonet.jobs.internal.render.Recipe;
import io.nonet.jobs.internal.render.TemplateLine;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.topology.settings.internal.HclLexer;
import io.nonet.topology.settings.internal.HclLexer.Dialect;
import io.nonet.topology.settings.internal.HclLexer.Kind;
import io.nonet.topology.settings.internal.HclLexer.Token;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognizes that a supposed job file is a template that must be rendered first, and tells the user how to render it. */
public final class TemplateSigns {
    private static final Pattern LINE_OF_ERROR = Pattern.compile(":(\\d{1,9}),\\d");

    private TemplateSigns() {}

    /** What to tell about a file that Nomad refuses; empty unless it is a template. */
    static Optional<Obstacle> ofRefused(JobFile file, String error) {
        List<String> lines = TemplateLine.hcl(file.hcl());
        Stream<String> wrong = LINE_OF_ERROR
                .matcher(error)
                .results()
                .map(found -> Integer.parseInt(found.group(1)))
                .filter(line -> line >= 1 && line <= lines.size())
                .map(line -> HclLexer.blank(lines.get(line - 1), Dialect.JSON, Token::isComment));
        Stream<String> outsideTexts = lines.stream()
                // Nomad fills in nothing in the name of a job.
                .map(line -> line.startsWith("job ")
                        ? line
                        : HclLexer.blank(line, Dialect.JSON, token -> token.isComment() || token.kind() == Kind.TEXT));
        // In a wrong line of a file with variables, or of one in HCL 1, ${…} is more often a mistake than a sign.
        boolean mayBeOne = file.name().matches(".*\\.(tpl|tftpl|tmpl|template|in)(\\.\\w+)?|.*templates?/.*")
                || (!hasVariables(file) && !error.contains("-hcl1"));
        return explain(
                file,
                Stream.concat(outsideTexts, wrong.map(line -> mayBeOne ? line : line.replace("${", "")))
                        .toList());
    }

    private static boolean hasVariables(JobFile file) {
        return HclOutline.of(file.hcl()).stream().anyMatch(entry -> entry.name().matches("\\.(variables?|locals)"));
    }

    /** Returns what to tell about a template that Nomad parses, because its placeholders are all inside strings. */
    static Optional<Obstacle> ofParsed(JobFile file, JobSpec spec) {
        JobModel job = JobReader.read(spec);
        // No template of a task belongs in any of these.
        List<String> texts =
                new ArrayList<>(List.of(job.id(), job.region(), job.namespace(), job.nodePool(), job.type()));
        texts.addAll(job.datacenters());
        for (GroupBlock group : job.groups()) {
            texts.add(group.name());
            group.placement().constraints().forEach(constraint -> texts.add(constraint.right()));
            group.volumes().forEach(volume -> texts.add(volume.source()));
            // Here clients fill in ${…}.
            Stream.concat(
                            group.allServices().stream().map(ServiceBlock::name),
                            group.tasks().stream().flatMap(task -> task.settings().get().volumes().stream()))
                    .forEach(text -> texts.add(text.replace("${", "")));
            for (TaskBlock task : group.tasks()) {
                texts.addAll(List.of(task.name(), task.driver()));
                // A client completes the name of an image from the task's environment.
                boolean setsVariables = task.templates().stream().anyMatch(TemplateBlock::isEnvironment);
                String image = task.settings().get().image().orElse("");
                for (String variable : task.environment().get().keySet()) {
                    image = image.replace("${" + variable + "}", "");
                }
                texts.add(setsVariables ? image.replace("${", "") : image);
            }
        }
        return explain(file, texts);
    }

    /** A doubt about a job that has a whole template or variable like <code>${config}</code>. It runs, but probably not as it is meant to. */
    public static Optional<String> doubt(JobModel job) {
        return job.tasks().stream()
                .flatMap(task -> Stream.concat(
                        task.environment().get().values().stream(),
                        task.templates().stream()
                                .map(template -> template.content().get().text())))
                .map(String::strip)
                .filter(text -> text.matches("\\$\\{[a-z]\\w*}"))
                .findFirst()
                .map(
                        gap -> "The text " + gap + " looks like a gap of " + TemplateLanguage.TERRAFORM.words()
                                + ", and stays as it is. Render the file first, as docs/job-needs.md#job-files-that-are-templates shows.")
                .or(() -> Optional.of("The text {% include %} looks like a part of "
                                + TemplateLanguage.JINJA.words()
                                + ". Render the file first, as docs/job-needs.md#job-files-that-are-templates shows.")
                        .filter(any -> job.templates().stream()
                                .anyMatch(template ->
                                        template.content().get().text().contains("{% include "))));
    }

    private static Optional<Obstacle> explain(JobFile file, List<String> texts) {
        return TemplateLanguage.of(texts)
                .map(language ->
                        language == TemplateLanguage.LEVANT && isInPack(file) ? TemplateLanguage.PACK : language)
                .map(language -> Obstacle.ofTemplate(
                        file.name() + ": this is " + language.words() + ", not a job file."
                                + "\n  What to do: ./nonet init writes a command that renders it with your values. This one has placeholders:\n    "
                                + Recipe.advice(language, file.name(), file.hcl(), System.getenv()) + " | ./nonet try -"
                                + "\n  Or test the job as it runs: nomad job inspect JOB | ./nonet try -",
                        language));
    }

    private static boolean isInPack(JobFile file) {
        return TemplateLanguage.PACK.isIn(file.hcl())
                || file.path()
                        .map(Path::getParent)
                        .filter(folder -> Files.exists(folder.resolveSibling("metadata.hcl")))
                        .isPresent();
    }
}
