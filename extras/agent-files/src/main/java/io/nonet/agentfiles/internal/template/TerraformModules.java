package io.nonet.agentfiles.internal.template;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The Terraform modules of a repository, with the calls between them and the templates that they render. */
public final class TerraformModules {
    /** The names of the files that it reads. */
    public static final String FILES = ".*\\.(tf|tfvars|tfvars\\.json)";

    private final Folder folder;
    private final Map<String, TerraformModule> modules = new TreeMap<>();
    /** By the folder of the module that they call. */
    private final Map<String, List<Caller>> callers = new HashMap<>();

    private final List<TemplateUse> uses = new ArrayList<>();

    /** A block {@code module} in a module. */
    public record Caller(TerraformModule module, String block) {}

    /** @param files the texts by their paths, which have slashes and begin with none */
    public TerraformModules(Map<String, String> files) {
        this(new Folder(files));
    }

    TerraformModules(Folder folder) {
        this.folder = folder;
        folder.below("", ".*\\.tf")
                .forEach(file -> modules.computeIfAbsent(Folder.of(file), own -> TerraformModule.read(folder, own)));
        for (TerraformModule module : modules.values()) {
            for (String block : module.blocksOf("module").toList()) {
                module.sourceOf(block)
                        .ifPresent(source -> callers.computeIfAbsent(source, any -> new ArrayList<>())
                                .add(new Caller(module, block)));
            }
        }
        modules.values().forEach(module -> uses.addAll(TemplateUse.in(module, rootsOf(module.folder()))));
    }

    public Collection<TerraformModule> all() {
        return modules.values();
    }

    public TerraformModule in(String own) {
        return Optional.ofNullable(modules.get(own)).orElseThrow();
    }

    public List<Caller> callersOf(TerraformModule module) {
        return callers.getOrDefault(module.folder(), List.of());
    }

    public List<TemplateUse> usesOf(String template) {
        return TemplateUse.allOf(template, uses);
    }

    /** The folders in which Terraform runs for a module: those of its outermost callers, or else its own. */
    public List<String> rootsOf(String module) {
        List<String> found = new ArrayList<>(List.of(module));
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

    /** The files of values in and below a module's folder that Terraform loads only with {@code -var-file}. */
    public List<String> environmentsOf(TerraformModule module) {
        return folder.below(module.folder(), ".*\\.tfvars(\\.json)?").stream()
                .filter(file -> !module.files().contains(file))
                .filter(file -> Folder.above(file).stream()
                        .filter(modules::containsKey)
                        .findFirst()
                        .equals(Optional.of(module.folder())))
                .toList();
    }

    /** The module as it is with {@code -var-file}. */
    public TerraformModule withValuesOf(TerraformModule module, String environment) {
        return module.withValuesOf(folder, environment);
    }
}
