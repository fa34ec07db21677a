package io.nonet.scenarios.workload;

import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.model.TemplateBlock;
import io.nonet.jobs.internal.outline.HclOutline;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A language from which people render job files, with the signs of it in a file. The first that fits is the likeliest. */
enum TemplateLanguage {
    PACK(
            "a template of a Nomad pack",
            "\\[\\[-?\\s*(?:var \"|meta \"|template \"|[^\\]\\n]*(?:\\.my\\.|\\.nomad_pack|\\(var \"))",
            "nomad-pack render PACK --to-dir rendered, then ./nonet try on the rendered file"),
    LEVANT(
            "a template for Levant",
            "\\[\\[-?\\s*(?:[.$]\\w|(?:if|else|range|end|with|or|define|env|consulKey\\w*|fileContents|timeNow\\w*)\\b)",
            "levant render -var-file=VALUES %s | ./nonet try -"),
    GO(
            "a Go template",
            "\\{\\{-?\\s*(?:[.$]\\w|(?:if|range|with|env|getenv|key|keyOrDefault)\\s+[.$\"(]|end\\b)",
            "gomplate --file %s | ./nonet try -, or consul-template -once"),
    JINJA(
            "a Jinja template",
            "\\{%|\\{\\{-?\\s*[\\w('\"]",
            "jinja2 %s VALUES | ./nonet try -, or with Ansible's module template"),
    TERRAFORM(
            "a Terraform template",
            "(?<!%)%\\{~?\\s*(?:if|for|else|end)|(?<!\\$)\\$\\{(?!(?:attr|meta|node|env|var|local|device|secret|path)[.\\[])[a-z][\\w.]*(?:}|\\([a-z][\\w.]*\\)})",
            "echo 'templatefile(\"%s\", {NAME = VALUE})' | terraform console"),
    ENVSUBST(
            "a template for envsubst",
            "(?<!\\$)\\$\\{(?!NOMAD_)[A-Z]\\w*(?::?-[^}]*)?}",
            "envsubst <%s | ./nonet try -");

    /** What only the task or consul-template reads, and comments. */
    private static final Pattern NOT_HCL =
            Pattern.compile("(?s:<<-?([\\w-]+)\\r?\\n.*?\\n[ \\t]*\\1\\b)|(?m:^[ \\t]*(?:#|//|data\\s*=\\s*\").*)");

    private static final Pattern QUOTED = Pattern.compile("\"(?:[^\"\\\\\\n]++|\\\\.)*+\"");
    private static final Pattern BEFORE_COMMENT = Pattern.compile("^((?:[^\"#]++|" + QUOTED + ")*+)#.*");
    private static final Pattern LINE_OF_ERROR = Pattern.compile(":(\\d{1,9}),\\d");

    private final String words;
    private final Pattern sign;
    private final String command;

    TemplateLanguage(String words, String sign, String command) {
        this.words = words;
        this.sign = Pattern.compile(sign);
        this.command = command;
    }

    /** What to tell about a file that Nomad refuses; empty unless it is a template. */
    static Optional<String> ofRefused(JobFile file, String error) {
        List<String> lines = NOT_HCL.matcher(file.hcl())
                .replaceAll(found -> found.group().replaceAll("[^\\n]", ""))
                .lines()
                .toList();
        Stream<String> wrong = LINE_OF_ERROR
                .matcher(error)
                .results()
                .map(found -> Integer.parseInt(found.group(1)))
                .filter(line -> line >= 1 && line <= lines.size())
                .map(line -> BEFORE_COMMENT.matcher(lines.get(line - 1)).replaceFirst("$1"));
        Stream<String> outsideTexts = lines.stream()
                .map(line -> QUOTED.matcher(line).replaceAll("\"\"").replaceFirst("(#|//).*", ""));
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

    /** The same for a file that Nomad parses, since the gaps are all in its texts. */
    static Optional<String> ofParsed(JobFile file, JobSpec spec) {
        JobModel job = JobModel.of(spec);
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
    static Optional<String> doubt(JobModel job) {
        return job.tasks().stream()
                .flatMap(task -> Stream.concat(
                        task.environment().get().values().stream(),
                        task.templates().stream()
                                .map(template -> template.content().get().text())))
                .map(String::strip)
                .filter(text -> text.matches("\\$\\{[a-z]\\w*}"))
                .findFirst()
                .map(gap -> "the file as it is meant: " + gap + " looks like a gap of " + TERRAFORM.words
                        + ", and stays as it is. Render it: " + TERRAFORM.command.replace("%s", "FILE"))
                .or(() -> Optional.of("the file as it is meant: {% include %} looks like a part of " + JINJA.words
                                + ". Render it: " + JINJA.command.replace("%s", "FILE"))
                        .filter(any -> job.templates().stream()
                                .anyMatch(template ->
                                        template.content().get().text().contains("{% include "))));
    }

    private static Optional<String> explain(JobFile file, List<String> texts) {
        return Stream.of(values())
                .filter(language -> texts.stream()
                        .anyMatch(text -> language.sign.matcher(text).find()))
                .findFirst()
                .map(language -> language == LEVANT && isInPack(file) ? PACK : language)
                .map(language -> file.name() + ": this is " + language.words
                        + ", not a job file. Nonet renders no templates.\n  What to do: "
                        + language.command.replace(
                                "%s", language == TERRAFORM ? file.name() : JobFile.quoted(file.name()))
                        + "\n  In nonet.yaml, the key render takes such a command, without the pipe."
                        + "\n  Or test the job as it runs: nomad job inspect JOB | ./nonet try -");
    }

    private static boolean isInPack(JobFile file) {
        return PACK.sign.matcher(file.hcl()).find()
                || file.path()
                        .map(Path::getParent)
                        .filter(folder -> Files.exists(folder.resolveSibling("metadata.hcl")))
                        .isPresent();
    }
}
