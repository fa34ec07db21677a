package io.nonet.topology.internal.template;

import static io.nonet.topology.internal.template.Values.oneOrMany;
import static io.nonet.topology.internal.template.Values.print;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.topology.internal.AgentText;
import io.nonet.topology.internal.AgentText.Line;
import io.nonet.topology.internal.Hole;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Follows playbooks for one host, and notes the files that it would get. It runs no task. Not thread-safe. */
final class HostRun {
    private static final Pattern SHORT_FORM = Pattern.compile("(\\w++)=((?:\\{\\{.*?}}|\"[^\"]*+\"|\\S)++)");
    private static final List<String> MODULES = List.of(
            "template",
            "copy",
            "blockinfile",
            "set_fact",
            "include_vars",
            "include_tasks",
            "import_tasks",
            "include",
            "include_role",
            "import_role",
            "block");
    private static final int MOST_TASKS = 20_000;
    private static final int DEEPEST = 30;

    private final Folder folder;
    private final HostVariables variables;
    private final String host;
    private final Map<String, JsonNode> given;
    /** By their paths on the host. */
    private final Map<String, AgentText> files = new TreeMap<>();

    private final ObjectNode facts = Values.map();
    private final Set<String> results = new HashSet<>();
    private ObjectNode defaults = Values.map();
    private ObjectNode ofPlay = Values.map();
    private String playbook = "";
    private int tasks;

    /**
     * Where a task stands.
     *
     * @param role its folder, or that of the playbook
     * @param own the variables of the task and of all that is around it, the innermost last
     * @param conditions the missing variables that decide whether it runs
     */
    private record Place(String file, String role, List<JsonNode> own, Set<String> conditions, int depth) {
        Place with(JsonNode more) {
            return new Place(
                    file, role, Stream.concat(own.stream(), Stream.of(more)).toList(), conditions, depth);
        }

        Place in(String otherFile, String otherRole) {
            return new Place(otherFile, otherRole, own, conditions, depth + 1);
        }
    }

    HostRun(Folder folder, HostVariables variables, String host, Map<String, JsonNode> given) {
        this.folder = folder;
        this.variables = variables;
        this.host = host;
        this.given = given;
    }

    List<AgentText> installed(String kind, AgentText.Use use) {
        return files.values().stream()
                .map(text -> new AgentText(text.file(), text.path(), kind, use, text.lines(), text.unset()))
                .toList();
    }

    void playbook(String file) {
        playbook = file;
        for (JsonNode play : folder.yaml(file)) {
            Place place = new Place(file, Folder.of(file), List.of(), Set.of(), 0);
            defaults = Values.map();
            ofPlay = HostVariables.merged(oneOrMany(play.path("vars")));
            String hosts = oneOrMany(play.path("hosts")).stream()
                    .map(one -> text(one, place))
                    .collect(Collectors.joining(","));
            if (!Hole.isIn(hosts) && !variables.inventory.matches(hosts, host)) {
                continue;
            }
            oneOrMany(play.path("vars_prompt"))
                    .forEach(prompt -> ofPlay.put(prompt.path("name").asText(), Hole.of("")));
            oneOrMany(play.path("vars_files")).forEach(name -> find(text(name, place), "vars/", place)
                    .ifPresent(found -> ofPlay.setAll(HostVariables.merged(List.of(folder.yaml(found))))));
            // The defaults of all roles of a play hold for each.
            play.path("roles").forEach(role -> roleFolder(role, place).ifPresent(this::loadDefaults));
            tasks(play.path("pre_tasks"), place);
            play.path("roles").forEach(role -> role(role, place));
            tasks(play.path("tasks"), place);
            tasks(play.path("post_tasks"), place);
        }
    }

    private Optional<String> roleFolder(JsonNode call, Place place) {
        String name = text(call.isObject() ? (call.has("role") ? call.path("role") : call.path("name")) : call, place);
        Stream<String> near = Folder.above(playbook).stream().flatMap(above -> Stream.of(above + "roles/", above));
        Stream<String> anywhere = folder.below("", "(.*/)?roles/" + Pattern.quote(name) + "/tasks/[^/]*").stream()
                .map(path -> path.substring(0, path.lastIndexOf(name + "/tasks/")));
        return Stream.concat(near, anywhere)
                .map(above -> Folder.resolveFolder(above, name))
                .filter(role -> !folder.below(role, "(tasks|meta|defaults)/.*").isEmpty())
                .findFirst();
    }

    private void loadDefaults(String role) {
        defaults.setAll(HostVariables.merged(HostVariables.read(folder, role + "defaults/", "main")));
    }

    /** Its keys but the name are variables, too. */
    private void role(JsonNode call, Place outer) {
        roleFolder(call, outer).filter(any -> outer.depth < DEEPEST).ifPresent(role -> {
            loadDefaults(role);
            ofPlay.setAll(HostVariables.merged(HostVariables.read(folder, role + "vars/", "main")));
            ObjectNode parameters = HostVariables.merged(List.of(call, call.path("vars")));
            parameters.remove(List.of("role", "name"));
            when(call, outer.in(outer.file, role).with(parameters)).ifPresent(place -> {
                HostVariables.read(folder, role + "meta/", "main")
                        .forEach(meta -> meta.path("dependencies").forEach(other -> role(other, place)));
                String first = call.path("tasks_from").asText("main").replaceFirst("\\.ya?ml$", "");
                folder.below(role + "tasks/", Pattern.quote(first) + "\\.ya?ml")
                        .forEach(file -> tasks(folder.yaml(file), place.in(file, role)));
            });
        });
    }

    private void tasks(JsonNode list, Place outer) {
        for (JsonNode task : list) {
            results.add(task.path("register").asText());
            Optional<Map.Entry<String, JsonNode>> module = task.properties().stream()
                    .filter(entry -> MODULES.contains(shortName(entry.getKey())))
                    .findFirst();
            if (module.isEmpty() || task.has("delegate_to") || outer.depth >= DEEPEST) {
                continue;
            }
            Place place = outer.with(task.path("vars"));
            for (JsonNode item : items(task, place)) {
                if (++tasks < MOST_TASKS) {
                    when(task, place.with(item))
                            .ifPresent(sure -> run(
                                    shortName(module.get().getKey()),
                                    module.get().getValue(),
                                    sure));
                }
            }
        }
    }

    private static String shortName(String module) {
        return module.replaceFirst("^ansible\\.(builtin|legacy)\\.", "");
    }

    /** The variable of each round of a loop; one round without any for other tasks. */
    private List<JsonNode> items(JsonNode task, Place place) {
        Optional<String> loop = Stream.of("loop", "with_items", "with_list", "with_fileglob", "with_first_found")
                .filter(task::has)
                .findFirst();
        if (loop.isEmpty()) {
            return List.of(Values.map());
        }
        Stream<JsonNode> items = oneOrMany(HostVariables.filled(task.path(loop.get()), scope(place))).stream();
        if (loop.get().equals("with_fileglob")) {
            items = items.flatMap(glob -> Stream.of("files/", "", "templates/")
                            .flatMap(part -> folder
                                    .below(
                                            Folder.resolveFolder(place.role + part, Folder.of(print(glob))),
                                            Pattern.quote(Folder.name(print(glob)))
                                                    .replace("*", "\\E[^/]*\\Q"))
                                    .stream()))
                    .distinct()
                    .map(path -> Values.text("/" + path));
        }
        String name = task.path("loop_control").path("loop_var").asText("item");
        return items.<JsonNode>map(item -> Values.map().set(name, item)).toList();
    }

    /** Empty if the task does not run. A condition on a fact or on the result of a task holds: it asks what is still to do. */
    private Optional<Place> when(JsonNode task, Place place) {
        Set<String> conditions = new HashSet<>(place.conditions);
        for (JsonNode condition : oneOrMany(task.path("when"))) {
            JsonNode value = Expression.compute(
                    print(condition).replaceAll("^\\s*+\\{\\{|}}\\s*+$", ""), Language.JINJA, scope(place));
            if (!Values.holds(value).orElse(true)) {
                return Optional.empty();
            }
            Hole.namesIn(value.asText()).stream()
                    .filter(name -> !name.matches("(ansible_|hostvars|inventory_file).*|")
                            && !results.contains(name.replaceFirst("\\..*", "")))
                    .forEach(conditions::add);
        }
        return Optional.of(new Place(place.file, place.role, place.own, conditions, place.depth));
    }

    private void run(String module, JsonNode written, Place place) {
        JsonNode arguments =
                written.isTextual() && written.asText().contains("=") ? shortForm(written.asText()) : written;
        String file = text(
                written.isTextual()
                        ? Values.text(written.asText().replaceFirst("(?s)\\s++\\w++=.*", ""))
                        : written.path("file"),
                place);
        switch (module) {
            case "block" -> tasks(written, place.in(place.file, place.role));
            case "set_fact" ->
                arguments
                        .properties()
                        .forEach(fact -> facts.set(
                                fact.getKey(),
                                place.conditions.isEmpty()
                                        ? HostVariables.filled(fact.getValue(), scope(place))
                                        : Values.text(Hole.of(place.conditions))));
            case "include_vars" ->
                find(file, "vars/", place)
                        .ifPresent(found -> facts.setAll(HostVariables.merged(List.of(folder.yaml(found)))));
            case "include_role", "import_role" -> role(arguments, place);
            case "template", "copy", "blockinfile" -> install(module, arguments, place);
            default ->
                find(file, "tasks/", place)
                        .ifPresent(found -> tasks(
                                folder.yaml(found), place.in(found, place.role).with(arguments)));
        }
    }

    private static JsonNode shortForm(String text) {
        ObjectNode arguments = Values.map();
        SHORT_FORM
                .matcher(text.length() > 1000 ? "" : text)
                .results()
                .forEach(found -> arguments.put(found.group(1), found.group(2).replaceAll("^[\"']|[\"']$", "")));
        return arguments;
    }

    private void install(String module, JsonNode arguments, Place place) {
        String source = text(arguments.path("src"), place);
        String path = text(arguments.has("dest") ? arguments.path("dest") : arguments.path("path"), place);
        if (path.endsWith("/") || path.endsWith(".d")) {
            path = path.replaceFirst("/$", "") + "/" + Folder.name(source);
        }
        if (!path.matches("(?s).*\\.(hcl|json)") && !Hole.isIn(Folder.name(path))) {
            return;
        }
        Scope scope = scope(place);
        Optional<String> file = find(source, module.equals("template") ? "templates/" : "files/", place);
        String inline = print(arguments.has("block") ? arguments.path("block") : arguments.path("content"));
        if (file.isEmpty() && inline.isEmpty()) {
            return;
        }
        List<Line> lines = new ArrayList<>(
                module.equals("blockinfile") && files.containsKey(path)
                        ? files.get(path).lines()
                        : List.of());
        List<Line> own = file.map(found -> Line.of(folder.text(found))).orElseGet(() -> linesIn(place.file, inline));
        for (Line line : module.equals("copy") && file.isPresent() ? own : Template.fill(own, Language.JINJA, scope)) {
            Set<String> conditions = new HashSet<>(place.conditions);
            conditions.addAll(line.conditions());
            lines.add(new Line(line.text(), line.number(), conditions));
        }
        String name = module.equals("blockinfile") && files.containsKey(path)
                ? files.get(path).file()
                : file.orElse(place.file);
        // A file that may or may not replace another one leaves both open.
        String key = place.conditions.isEmpty() ? path : path + "\n" + name;
        files.put(key, new AgentText(name, path, "", AgentText.Use.INSTALLED, lines, scope.unset));
    }

    /** The lines of a text in YAML, with their numbers in that file. */
    private List<Line> linesIn(String file, String text) {
        String first = text.lines().findFirst().orElse("").strip();
        int before = Line.of(folder.text(file)).stream()
                .filter(line -> line.text().contains(first))
                .mapToInt(line -> line.number() - 1)
                .findFirst()
                .orElse(0);
        return Line.of(text).stream()
                .map(line -> new Line(line.text(), before + line.number(), Set.of()))
                .toList();
    }

    private Optional<String> find(String name, String part, Place place) {
        return folder.find(
                name,
                Stream.of(place.role, Folder.of(place.file), Folder.of(playbook))
                        .flatMap(near -> Stream.of(near + part, near)));
    }

    private String text(JsonNode value, Place place) {
        return print(HostVariables.filled(value, scope(place)));
    }

    private Scope scope(Place place) {
        List<JsonNode> layers = new ArrayList<>(List.of(defaults, variables.of(host, playbook), ofPlay, facts));
        layers.addAll(place.own);
        return new Scope(given, new Scope.Source() {
            @Override
            public Optional<JsonNode> find(String name, Scope scope) {
                if (name.equals("role_path") || results.contains(name)) {
                    return Optional.of(Values.text(name.equals("role_path") ? "/" + place.role : Hole.of(name)));
                }
                return layers.stream()
                        .filter(layer -> layer.has(name))
                        .reduce((earlier, later) -> later)
                        .map(layer -> HostVariables.filled(layer.get(name), scope))
                        .or(() -> variables.builtIn(name, host, playbook, scope));
            }

            @Override
            public Optional<String> template(String name) {
                return HostRun.this.find(name, "templates/", place).map(folder::text);
            }
        });
    }
}
