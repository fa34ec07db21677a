package io.nonet.pipeline.internal.terraform;

import io.nonet.agentfiles.internal.template.TemplateUse;
import io.nonet.agentfiles.internal.template.TerraformModule;
import io.nonet.agentfiles.internal.template.TerraformModules;
import io.nonet.agentfiles.internal.template.TerraformModules.Caller;
import io.nonet.pipeline.internal.host.Sources;
import io.nonet.topology.settings.internal.HclText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Tells with which values the Terraform modules of a repository deploy a job file. */
public final class TerraformCode {
    private static final Pattern PLAIN_FILE = Pattern.compile("file\\(\\s*+(\"[^\"]*+\")\\s*+\\)");

    private final Sources sources;
    private final TerraformModules modules;

    public TerraformCode(Sources sources) {
        this.sources = sources;
        this.modules = new TerraformModules(sources.in(sources.root, TerraformModules.FILES).stream()
                .collect(Collectors.toMap(TerraformCode::keyOf, Sources::text)));
    }

    private static String keyOf(Path file) {
        return file.toString().substring(1);
    }

    /**
     * One way in which a template gets its values.
     *
     * @param name such as {@code module web of prod}; empty for its first call, with the usual values of that module
     * @param files those of the module from which its values start
     * @param tfvars the values of another environment, if it has those
     * @param mistake why Terraform refuses it
     */
    public record Call(
            String name, List<Path> files, Optional<Path> tfvars, Optional<String> mistake, ModuleExcerpt excerpt) {}

    /**
     * A resource {@code nomad_job} that gives variables to a file which is no template.
     *
     * @param variables empty for a value that is no plain text, number or truth value
     */
    public record Resource(String name, List<Path> files, Map<String, Optional<String>> variables) {}

    /** Returns the calls of each use, by its own module and by each that calls this directly, in each environment. */
    public List<Call> calls(Path template) {
        List<Call> calls = new ArrayList<>();
        String key = keyOf(template);
        for (TemplateUse use : modules.usesOf(key)) {
            TerraformModule own = modules.in(use.module());
            String name = calls.isEmpty() ? "" : nameOf(own, use.block());
            List<Call> ofCallers = new ArrayList<>();
            for (Caller caller : modules.callersOf(own)) {
                use.rootFor(key, modules.rootsOf(caller.module().folder()))
                        .ifPresent(root -> ofCallers.addAll(inEachEnvironment(
                                caller.module(),
                                joined(name, nameOf(caller.module(), caller.block())),
                                own.calledBy(caller.module(), caller.block()).wrongArgument(),
                                outer -> new ModuleExcerpt(
                                        own.calledBy(outer, caller.block()),
                                        ModuleExcerpt.pathOf(root),
                                        use,
                                        template))));
            }
            if (calls.isEmpty() || ofCallers.isEmpty()) {
                Path root = ModuleExcerpt.pathOf(use.rootFor(key, use.roots()).orElseThrow());
                calls.addAll(inEachEnvironment(
                        own, name, Optional.empty(), module -> new ModuleExcerpt(module, root, use, template)));
            }
            calls.addAll(ofCallers);
        }
        // The command has placeholders only for what the first lacks.
        return calls.stream()
                .filter(call -> call.mistake().isPresent()
                        || call.excerpt().knowsAllNames()
                        || !calls.get(0).excerpt().knowsAllNames())
                .toList();
    }

    private List<Call> inEachEnvironment(
            TerraformModule root,
            String name,
            Optional<String> mistake,
            Function<TerraformModule, ModuleExcerpt> excerpt) {
        TerraformModule usual = withUsualValues(root);
        List<Path> files = filesOf(usual);
        List<Call> calls =
                new ArrayList<>(List.of(new Call(name, files, Optional.empty(), mistake, excerpt.apply(usual))));
        for (String tfvars : modules.environmentsOf(usual)) {
            calls.add(new Call(
                    joined(name, sources.name(ModuleExcerpt.pathOf(tfvars))),
                    files,
                    Optional.of(ModuleExcerpt.pathOf(tfvars)),
                    mistake,
                    excerpt.apply(modules.withValuesOf(root, tfvars))));
        }
        return calls;
    }

    /** If Terraform loads no file of values by itself, those of the first other file in the module's folder count. */
    private TerraformModule withUsualValues(TerraformModule module) {
        return modules.environmentsOf(module).stream()
                .filter(any -> module.files().stream().allMatch(file -> file.endsWith(".tf")))
                .filter(file -> file.lastIndexOf('/') < module.folder().length())
                .findFirst()
                .map(file -> modules.withValuesOf(module, file))
                .orElse(module);
    }

    public List<Resource> resources(Path jobFile) {
        return modules.all().stream()
                .map(this::withUsualValues)
                .flatMap(module -> module.blocksOf("resource nomad_job")
                        .flatMap(block -> resource(module, block, jobFile).stream()))
                .toList();
    }

    private Optional<Resource> resource(TerraformModule module, String block, Path jobFile) {
        Map<String, String> resource = module.entriesOf(block);
        Matcher file = PLAIN_FILE.matcher(resource.getOrDefault("jobspec", ""));
        String vars = HclText.entries(resource.getOrDefault("hcl2", "")).getOrDefault("vars", "");
        String folder = module.folder();
        if (!file.matches()
                || !new TemplateUse(folder, modules.rootsOf(folder), block, file.group(1), vars)
                        .names(keyOf(jobFile))) {
            return Optional.empty();
        }
        return HclText.object(vars).map(entries -> {
            Map<String, Optional<String>> variables = new TreeMap<>();
            entries.forEach((name, value) -> variables.put(
                    name,
                    module.literal(value)
                            .filter(text -> text.matches("\"[^\"\\\\$%]*\"|[\\w.-]+"))
                            .map(text -> text.replace("\"", ""))));
            variables.keySet().removeIf(name -> !name.matches("[\\w-]+"));
            return new Resource(nameOf(module, block), filesOf(module), variables);
        });
    }

    private static List<Path> filesOf(TerraformModule module) {
        return module.files().stream().map(ModuleExcerpt::pathOf).toList();
    }

    private String nameOf(TerraformModule module, String block) {
        Path folder = ModuleExcerpt.pathOf(module.folder());
        return block.replaceFirst("^resource ", "")
                + (folder.equals(sources.root) ? "" : " of " + sources.name(folder));
    }

    private static String joined(String first, String second) {
        return first.isEmpty() ? second : first + " and " + second;
    }
}
