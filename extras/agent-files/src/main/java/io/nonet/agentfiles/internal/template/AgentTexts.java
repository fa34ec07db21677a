package io.nonet.agentfiles.internal.template;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.agentfiles.internal.derive.AgentRole;
import io.nonet.agentfiles.internal.derive.AgentRoles;
import io.nonet.agentfiles.internal.derive.FolderMessages;
import io.nonet.support.internal.Utf8;
import io.nonet.topology.profiles.internal.AgentText;
import io.nonet.topology.profiles.internal.AgentText.Line;
import io.nonet.topology.profiles.internal.AgentText.Use;
import io.nonet.topology.settings.internal.MissingValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Renders the Ansible, Terraform and shell templates in the user's configuration folder ({@code --like}) into the texts that agents would
 * read. It is the entry point of this package.
 */
public final class AgentTexts {
    private static final String TEMPLATE_ENDING = "\\.(j2|jinja2?|tpl|tmpl|tftpl|template|erb|epp|in)$";
    private static final Pattern OF_SETTINGS =
            Pattern.compile("(?is).*(\\.(hcl|json|nomad|conf)|" + TEMPLATE_ENDING + ")");
    private static final Pattern OF_SCRIPTS = Pattern.compile(
            "(?is).*(\\.(sh|bash|ya?ml|tf|bu|pkr\\.hcl)|vagrantfile|(user|cloud).?(data|init|config)[^/]*)");
    private static final Pattern OF_VALUES = Pattern.compile(
            "(?is).*\\.(tfvars|ini|cfg|env)|(.*/)?((group|host)_vars/|inventor[^/]*/).*|(.*/)?([^/]*(hosts|inventory)[^/]*|prod(uction)?|staging)");
    /** Templates may include these, and a change of them matters. */
    private static final Pattern OF_OTHERS = Pattern.compile("(?is)(.*/)?templates/.*|.*(consul|nomad)[^/]*\\.service");

    private static final Pattern OF_SAMPLES =
            Pattern.compile("(?is)(.*/)?(examples?|samples?|tests?|molecule|docs?|archived?|old|deprecated)/.*");

    private final Folder folder;
    private final GivenValues given;
    private final FolderMessages remarks = new FolderMessages();
    private final TerraformCalls terraform;
    private final ShellWords words = new ShellWords();
    private final Map<String, JsonNode> valuesNear = new HashMap<>();
    private final List<UnsupportedEdit> edits = new ArrayList<>();
    private final List<AgentText> texts = new ArrayList<>();

    private AgentTexts(Folder folder, GivenValues given) {
        this.folder = folder;
        this.given = given;

        this.terraform = new TerraformCalls(folder);
    }

    /** Whether a file of this name may have settings of agents, or values for them. */
    public static boolean isWorthReading(String path) {
        return Stream.of(OF_SETTINGS, OF_SCRIPTS, OF_VALUES, OF_OTHERS)
                        .anyMatch(pattern -> pattern.matcher(path).matches())
                && !path.matches("(?is).*\\.(pem|key|crt|p12)");
    }

    /** Whether a file of this name may change what agents get, so that it must not be skipped if it is in another encoding. */
    public static boolean mustBeText(String path) {
        return path.matches("(?is).*(\\.(hcl|json|ya?ml|tf|tfvars|sh|ini|env|j2|t\\w*pl)|/(hosts|all))")
                && !OF_SAMPLES.matcher(path).matches();
    }

    /**
     * All of a folder. It notes what it skips, assumes or has to ask.
     *
     * @param files by their paths below the folder. Of one that is not {@linkplain #isWorthReading worth reading}, a checksum will do
     * @param values each is {@code [KIND:]NAME=VALUE}
     */
    public static List<AgentText> in(Map<String, String> files, List<String> values, FolderMessages remarks) {
        Map<String, String> real = new HashMap<>(files);
        // A repository's own files come before its samples.
        if (files.entrySet().stream()
                .anyMatch(file ->
                        !OF_SAMPLES.matcher(file.getKey()).matches() && AgentText.hasAgentsKeys(file.getValue()))) {
            real.keySet()
                    .removeIf(path ->
                            OF_SAMPLES.matcher(path).matches() && !path.matches("(?s)(.*/)?inventor.*(?<!inventory)"));
            files.forEach((path, text) -> {
                if (!real.containsKey(path) && AgentText.hasAgentsKeys(text)) {
                    remarks.skip(path, "it is among samples or tests");
                }
            });
        }
        Map<String, String> all = Map.copyOf(real);
        real.keySet().removeIf(path -> !isWorthReading(path));
        real.replaceAll((path, text) -> Utf8.withoutMark(text));
        GivenValues given = new GivenValues(values);
        AgentTexts reading = ofRolesAlone(real, given).orElseGet(() -> withAllRoles(real, given));
        remarks.addAll(reading.remarks);
        remarks.keep(all, reading.folder.included);
        return reading.texts;
    }

    /** Empty unless the folder has only roles of Ansible, and all their tasks can be followed. */
    private static Optional<AgentTexts> ofRolesAlone(Map<String, String> files, GivenValues given) {
        if (files.keySet().stream().noneMatch(path -> path.matches("(?s)(.*/)?tasks/main\\.ya?ml"))) {
            return Optional.empty();
        }
        return new Playbooks(new Folder(files), given, new FolderMessages())
                .forRolesAlone()
                .map(playbook -> {
                    Map<String, String> all = new HashMap<>(files);
                    all.put("site.yml", playbook);
                    return withAllRoles(all, given);
                })
                .filter(reading -> !reading.remarks.has(FolderMessages.Obstacle.UNFOLLOWED)
                        && !reading.installed().isEmpty());
    }

    private static AgentTexts withAllRoles(Map<String, String> files, GivenValues given) {
        FolderMessages remarks = new FolderMessages();
        AgentTexts first = new AgentTexts(new Folder(files), given).withPlaybooks();
        GivenValues values = first.completed(files, remarks);
        AgentTexts reading = values.equals(given) ? first : new AgentTexts(new Folder(files), values).withPlaybooks();

        if (!reading.folder.hasAssumedInventory
                || Playbooks.hasServer(reading.installed())
                || !(reading.folder.mayGive(AgentRole.NOMAD_SERVER)
                        || reading.folder.mayGive(AgentRole.CONSUL_SERVER))) {
            reading.remarks.addAll(remarks);
            return reading;
        }
        AgentTexts byNames = new AgentTexts(new Folder(files), given).beside(List.of());
        byNames.remarks.assume(
                "each file's machines by its keys and its name, since the playbooks make no server without an inventory");
        byNames.remarks.addProblems(reading.remarks);
        return byNames;
    }

    /** The user's values, and those that give the roles which the defaults do not. While values are missing, so are roles. */
    private GivenValues completed(Map<String, String> files, FolderMessages found) {
        boolean hasInventory = !installed().isEmpty() && !folder.hasAssumedInventory;
        if (folder.defaults.isEmpty() && (given.kinds().isEmpty() || hasInventory)) {
            return given;
        }
        FolderMessages lacks = new FolderMessages();
        Set<Set<AgentRole>> roles = AgentRoles.among(texts, lacks);
        if (lacks.lacksRole()) {
            return given;
        }
        Folder scratch = new Folder(files);
        return new RoleSearch(folder, texts, values -> new AgentTexts(scratch, values).withPlaybooks().texts, found)
                .complete(given, roles);
    }

    private List<AgentText> installed() {
        return texts.stream().filter(text -> text.use().isByPlaybook()).toList();
    }

    private AgentTexts withPlaybooks() {
        return beside(new Playbooks(folder, given, remarks).installed());
    }

    /** Reads all texts, of which the playbooks install these. */
    private AgentTexts beside(List<AgentText> installed) {
        Set<String> sources = installed.stream().map(AgentText::file).collect(Collectors.toSet());
        Set<String> beside = sources.stream().map(Folder::of).collect(Collectors.toSet());
        List<String> others = new ArrayList<>();
        for (String path : folder.paths()) {
            boolean isOfAnsible = path.matches("(?s)(.*/)?roles/.*|.*\\.j2")
                    || beside.contains(Folder.of(path))
                    || (!installed.isEmpty()
                            && path.matches("(?s).*\\.ya?ml")
                            && folder.yaml(path).isArray());
            if (installed.isEmpty() || !isOfAnsible) {
                others.add(path);
            } else if (!sources.contains(path) && AgentText.hasAgentsKeys(folder.text(path))) {
                remarks.skip(path, "no playbook installs it");
            }
        }
        // Scripts come first, since they tell which words of the other files are placeholders.
        others.stream().filter(this::isScript).forEach(path -> texts.addAll(written(path)));
        others.stream()
                .filter(path -> !isScript(path) && OF_SETTINGS.matcher(path).matches())
                .forEach(path -> texts.addAll(whole(path)));
        // A template within another one is no file of its own.
        texts.removeIf(text -> folder.included.contains(text.file())
                && texts.stream()
                        .anyMatch(other -> !other.file().equals(text.file())
                                && MissingValue.shown(other.text())
                                        .contains(
                                                MissingValue.shown(text.text()).strip())));
        for (AgentText text : installed) {
            texts.add(text.with(
                    words.fill(text.lines(), new Scope(given.of(List.of()), (name, any) -> Optional.empty()))));
        }
        UnsupportedEdit.refuseThoseOfAgents(edits, texts, remarks);
        return this;
    }

    private boolean isScript(String path) {
        String name = path.replaceFirst(TEMPLATE_ENDING, "");
        String text = folder.text(path);
        return !name.matches("(?s).*(?<!\\.pkr)\\.(hcl|json|nomad)")
                && (OF_SCRIPTS.matcher(name).matches()
                        || text.matches("(?s)\\s*+(#!|#cloud-config).*")
                        || text.contains("write_files:")
                        || text.contains("cat <<")
                        || text.contains("cat >"));
    }

    private List<AgentText> whole(String file) {
        String rendered = file.replaceFirst(TEMPLATE_ENDING, "");
        if (!rendered.equals(file) && folder.has(rendered)) {
            if (AgentText.hasAgentsKeys(folder.text(file))) {
                remarks.skip(file, Folder.name(rendered) + " is taken as its result");
            }
            return List.of();
        }
        // Ansible takes both folders of a role as one.
        String path = rendered.replaceFirst("(?s)^((.*/)?)(files|templates)/(?=[^/]*$)", "$1");
        return fillings(file).stream()
                .map(one -> new AgentText(
                        file, path, one.kind, Use.FOUND, words.fill(one.lines, one.scope), one.scope.unset))
                .toList();
    }

    private List<AgentText> written(String file) {
        List<AgentText> found = new ArrayList<>();
        for (Filling one : fillings(file)) {
            for (Script.Written written : Script.files(file, one.lines, one.scope, words, edits)) {
                String script = Folder.of(file)
                        + Folder.name(file).replaceFirst("(?<=.)\\..*", "")
                        + (written.machine() == 0 ? "" : "-" + (char) ('a' + written.machine() % 26));
                found.add(new AgentText(
                        file,
                        script + "/"
                                + Folder.resolve(
                                        "", MissingValue.shown(written.path().isEmpty() ? "*" : written.path())),
                        one.kind,
                        Use.WRITTEN,
                        written.lines(),
                        one.scope.unset));
            }
        }
        return found;
    }

    /** A file for one kind of machine, after all but the shell have filled it in. */
    private record Filling(String kind, List<Line> lines, Scope scope) {}

    private List<Filling> fillings(String file) {
        String text = folder.text(file);
        // Few of Terraform's files have to do with settings, and their values cost time.
        if (file.endsWith(".tf") && !AgentText.hasAgentsKeys(text) && !text.matches("(?s).*\\.(hcl|json).*")) {
            return List.of();
        }
        List<Filling> fillings = new ArrayList<>();
        for (String kind : given.kinds().isEmpty() ? List.of("") : given.kinds()) {
            Map<String, JsonNode> values = given.of(List.of(kind));
            List<Scope.Source> calls = file.endsWith(".tf")
                    ? terraform.sources(Folder.of(file))
                    : terraform.of(file, values).stream()
                            .<Scope.Source>map(own -> (name, scope) -> Optional.ofNullable(own.get(name)))
                            .toList();
            Language language = calls.isEmpty() ? languageOf(file) : Language.TERRAFORM;
            List<Scope.Source> sources = calls.isEmpty() ? List.of(nearby(file)) : calls;
            for (int call = 0; call < sources.size(); call++) {
                Scope scope = new Scope(values, sources.get(call));
                fillings.add(new Filling(
                        sources.size() == 1 ? kind : kind + (char) ('a' + call % 26) + (call < 26 ? "" : call / 26),
                        Template.fill(file, Line.of(text), language, scope),
                        scope));
            }
        }
        return List.copyOf(fillings);
    }

    private Language languageOf(String file) {
        if (file.endsWith(".tftpl") || folder.text(file).matches("(?s).*(%\\{[\\s~]*+(if|for)\\s|\\$\\$\\{).*")) {
            return Language.TERRAFORM;
        }
        return file.matches("(?s).*\\.j2|(.*/)?roles/.*") ? Language.ANSIBLE : Language.JINJA;
    }

    /** The values near a template that nothing is known to render. They are read when it needs one. */
    private Scope.Source nearby(String file) {
        boolean isOfAgent = AgentText.hasAgentsKeys(folder.text(file));
        return new Scope.Source() {
            @Override
            public Optional<JsonNode> find(String name, Scope scope) {
                JsonNode near = valuesNear
                        .computeIfAbsent(Folder.of(file), AgentTexts.this::valuesIn)
                        .path(name);
                if (isOfAgent) {
                    folder.defaults.putIfAbsent(name, near);
                }
                return Optional.of(near)
                        .filter(value -> !value.isMissingNode())
                        .map(value -> Template.filled(value, scope))
                        .or(() -> Optional.of(Values.text(MissingValue.doubtful(name)))
                                .filter(any -> name.matches(
                                        "ansible_\\w++|inventory_hostname\\w*+|group_names|groups|hostvars")));
            }

            @Override
            public Optional<String> template(String name) {
                return folder.find(name, Folder.above(file).stream()).map(folder::include);
            }

            @Override
            public String placeOf(JsonNode written) {
                return folder.place(written);
            }
        };
    }

    /** Later ones win. */
    private JsonNode valuesIn(String own) {
        List<JsonNode> layers = new ArrayList<>();
        String role = Folder.above(own).stream()
                .filter(above -> Stream.of("defaults", "vars", "tasks")
                        .anyMatch(part ->
                                !folder.below(above + part + "/main", "[./].*").isEmpty()))
                .findFirst()
                .orElse(own);
        layers.addAll(YamlVariables.read(folder, role + "defaults/", "main"));
        Map<String, Set<JsonNode>> ofGroups = new HashMap<>();
        for (String above : Folder.above(own)) {
            folder.below(above, "([^/]*/){0,2}(group|host)_vars/.*")
                    .forEach(other -> folder.yaml(other)
                            .properties()
                            .forEach(entry -> ofGroups.computeIfAbsent(entry.getKey(), any -> new HashSet<>())
                                    .add(entry.getValue())));
            folder.below(above, "(values|vars|variables)\\.(ya?ml|json)")
                    .forEach(other -> layers.add(folder.yaml(other)));
            folder.below(above, "[^/]*\\.env")
                    .forEach(other ->
                            layers.add(Inventory.assignments(folder.text(other).replaceAll("(?m)^\\s*+#.*", ""))));
        }
        // Where groups differ, nothing tells which of them gets this file.
        ofGroups.forEach((name, values) -> layers.add(
                Values.map().set(name, values.size() == 1 ? values.iterator().next() : Values.unknown())));
        layers.addAll(YamlVariables.read(folder, role + "vars/", "main"));
        return Values.merged(layers);
    }
}
