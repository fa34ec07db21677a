package io.nonet.pipeline.internal.terraform;

import static java.util.Objects.requireNonNull;

import io.nonet.jobs.internal.outline.HclText;
import io.nonet.pipeline.internal.host.Sources;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tells with which values the Terraform modules of a repository deploy a job file. */
public final class TerraformCode {
    private static final Pattern PLAIN_FILE = Pattern.compile("file\\(\\s*+(\"[^\"]*+\")\\s*+\\)");

    private final Sources sources;
    private final List<TemplateUse> uses;
    private final Map<Path, TerraformModule> modules = new TreeMap<>();
    /** By the folder of the module that they call. */
    private final Map<Path, List<Caller>> callers = new HashMap<>();

    private record Caller(TerraformModule module, String block) {}

    public TerraformCode(Sources sources) {
        this.sources = sources;
        sources.in(sources.root, ".*\\.tf")
                .forEach(file -> modules.computeIfAbsent(
                        file.resolveSibling(""), folder -> TerraformModule.read(sources, folder)));
        for (TerraformModule module : modules.values()) {
            for (String block : module.blocksOf("module").toList()) {
                module.sourceOf(block).ifPresent(source -> callers.computeIfAbsent(source, any -> new ArrayList<>())
                        .add(new Caller(module, block)));
            }
        }
        this.uses = TemplateUse.in(sources, this::rootsOf);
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

    /** Those of each use, by its own module and by each that calls this directly, in each environment. */
    public List<Call> calls(Path template) {
        List<Call> calls = new ArrayList<>();
        for (TemplateUse use : TemplateUse.allOf(template, uses)) {
            TerraformModule own = requireNonNull(modules.get(use.module()));
            String name = calls.isEmpty() ? "" : nameOf(own, use.block());
            List<Call> ofCallers = new ArrayList<>();
            for (Caller caller : callers.getOrDefault(own.folder(), List.of())) {
                use.rootFor(template, rootsOf(caller.module.folder()))
                        .ifPresent(root -> ofCallers.addAll(inEachEnvironment(
                                caller.module,
                                joined(name, nameOf(caller.module, caller.block)),
                                own.calledBy(caller.module, caller.block).wrongArgument(),
                                outer -> new ModuleExcerpt(own.calledBy(outer, caller.block), root, use, template))));
            }
            if (calls.isEmpty() || ofCallers.isEmpty()) {
                Path root = use.rootFor(template, use.roots()).orElseThrow();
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

    /** The folders in which Terraform runs for a module: those of its outermost callers, or else its own. */
    private List<Path> rootsOf(Path module) {
        List<Path> found = new ArrayList<>(List.of(module));
        for (int i = 0; i < found.size(); i++) {
            for (Caller caller : callers.getOrDefault(found.get(i), List.of())) {
                if (!found.contains(caller.module.folder())) {
                    found.add(caller.module.folder());
                }
            }
        }
        found.removeIf(callers::containsKey);
        return found.isEmpty() ? List.of(module) : found;
    }

    private List<Call> inEachEnvironment(
            TerraformModule root,
            String name,
            Optional<String> mistake,
            Function<TerraformModule, ModuleExcerpt> excerpt) {
        List<Path> files = filesOf(root);
        List<Call> calls =
                new ArrayList<>(List.of(new Call(name, files, Optional.empty(), mistake, excerpt.apply(root))));
        for (Path tfvars : sources.in(root.folder(), ".*\\.tfvars")) {
            Optional<Path> owner =
                    sources.above(tfvars).stream().filter(modules::containsKey).findFirst();
            if (!files.contains(tfvars) && owner.equals(Optional.of(root.folder()))) {
                calls.add(new Call(
                        joined(name, sources.name(tfvars)),
                        files,
                        Optional.of(tfvars),
                        mistake,
                        excerpt.apply(root.withValuesOf(sources, tfvars))));
            }
        }
        return calls;
    }

    public List<Resource> resources(Path jobFile) {
        return modules.values().stream()
                .flatMap(module -> module.blocksOf("resource nomad_job")
                        .flatMap(block -> resource(module, block, jobFile).stream()))
                .toList();
    }

    private Optional<Resource> resource(TerraformModule module, String block, Path jobFile) {
        Map<String, String> resource = module.entriesOf(block);
        Matcher file = PLAIN_FILE.matcher(resource.getOrDefault("jobspec", ""));
        String vars = HclText.entries(resource.getOrDefault("hcl2", "")).getOrDefault("vars", "");
        Path folder = module.folder();
        if (!file.matches() || !new TemplateUse(folder, rootsOf(folder), block, file.group(1), vars).names(jobFile)) {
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

    private List<Path> filesOf(TerraformModule module) {
        return Stream.concat(
                        sources.in(module.folder(), "[^/]*\\.tf").stream(),
                        TerraformModule.usualValues(sources, module.folder()).stream())
                .toList();
    }

    private String nameOf(TerraformModule module, String block) {
        return block.replaceFirst("^resource ", "")
                + (module.folder().equals(sources.root) ? "" : " of " + sources.name(module.folder()));
    }

    private static String joined(String first, String second) {
        return first.isEmpty() ? second : first + " and " + second;
    }
}
