package io.nonet.agentfiles.internal.template;

import static io.nonet.agentfiles.internal.template.Values.oneOrMany;
import static io.nonet.agentfiles.internal.template.Values.print;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.agentfiles.internal.template.Roles.Role;
import io.nonet.topology.settings.internal.MissingReason;
import io.nonet.topology.settings.internal.MissingValue;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Walks through Ansible playbooks for one host, and hands the tasks that may touch files to {@link HostFiles}. It runs no task. Not thread-safe. */
final class HostRun {
    private static final Pattern OF_AN_AGENT =
            Pattern.compile("(?i)(.*[-_./])?(consul|nomad)([-_](server|client|agent|cluster|role|config\\w*+)s?)?");
    private static final Pattern CHANGES_THE_RUN =
            Pattern.compile("set_fact|include_vars|include_tasks|include_role|include|group_by|meta");
    private static final int MOST_TASKS = 20_000;
    private static final int DEEPEST = 30;

    private final Folder folder;
    private final HostVariables variables;
    private final String host;
    private final Map<String, JsonNode> given;
    private final HostFiles files;

    private final ObjectNode included = Values.map();
    private final ObjectNode facts = Values.map();
    /** The names under which tasks register their results. */
    private final Set<String> results = new HashSet<>();

    private final Set<String> notified = new HashSet<>();
    private Play play;
    /** The name of the placeholder for the groups that a task has put this host in. */
    private Optional<String> unknownGroups = Optional.empty();

    private int tasks;

    /** What holds for all tasks of a play. The variables of its roles do so unless a role is only included. */
    private final class Play {
        final String file;
        final Roles roles;
        final List<JsonNode> defaults = new ArrayList<>();
        final List<JsonNode> own = new ArrayList<>();
        final List<JsonNode> ofRoles = new ArrayList<>();
        final Set<List<JsonNode>> rolesRun = new HashSet<>();
        final List<Runnable> handlers = new ArrayList<>();
        /** The unknown conditions under which the run has not ended. */
        final Set<String> conditions = new TreeSet<>();

        JsonNode entry = Values.map();
        /** Its pattern of hosts. */
        String hosts = "";

        boolean hasEnded;

        Play(String file) {
            this.file = file;
            this.roles = variables.rolesOf(file);
        }
    }

    HostRun(Folder folder, HostVariables variables, String host, Map<String, JsonNode> given, HostFiles files) {
        this.folder = folder;
        this.variables = variables;
        this.host = host;
        this.given = given;
        this.files = files;
        this.play = new Play("");
    }

    void playbook(String file) {
        plays(TaskPlace.of(file));
    }

    private void plays(TaskPlace outer) {
        for (JsonNode entry : folder.yaml(outer.file())) {
            play = new Play(outer.file());
            Optional<String> imported = Task.importedPlaybook(entry);
            if (Task.isNever(entry) || isTooMuch(entry, outer)) {
                continue;
            }
            if (imported.isEmpty()) {
                play(entry, outer);
                continue;
            }
            String name = text(Values.text(imported.get()), outer);
            folder.find(name, Stream.of(Folder.of(outer.file())))
                    .ifPresentOrElse(
                            file -> plays(outer.when(entry)
                                    .withParameters(entry.path("vars"))
                                    .in(file)),
                            () -> refuseIfOfAgent(
                                    name.matches("(\\.\\.)?/.*") || MissingValue.isIn(name) ? name : "", entry, outer));
        }
    }

    private void play(JsonNode entry, TaskPlace outer) {
        // The variables of import_playbook become the play's, and override these.
        play.own.addAll(oneOrMany(entry.path("vars")));
        play.own.addAll(outer.parameters());
        TaskPlace place = TaskPlace.of(outer.file()).withConditions(outer.conditions());
        String hosts = oneOrMany(entry.path("hosts")).stream()
                .flatMap(one -> oneOrMany(Template.filled(one, scope(place))).stream())
                .map(Values::print)
                .collect(Collectors.joining(","));
        play.entry = entry;
        play.hosts = hosts;
        if (MissingValue.isIn(hosts)) {
            play.conditions.addAll(MissingValue.namesIn(hosts));
        } else if (!Inventory.understands(hosts)) {
            play.conditions.add(nameOf("this pattern of hosts", entry.path("hosts")));
        } else if (!variables.inventory.matches(hosts, host)) {
            if (unknownGroups.isEmpty() || variables.inventory.knowsAll(hosts)) {
                return;
            }
            play.conditions.add(unknownGroups.get());
        }
        oneOrMany(entry.path("vars_prompt"))
                .forEach(prompt ->
                        play.own.add(Values.map().put(prompt.path("name").asText(), MissingValue.of(""))));
        for (JsonNode choices : oneOrMany(entry.path("vars_files"))) {
            Optional<String> found = oneOrMany(choices).stream()
                    .flatMap(name -> near(place).find(text(name, place), "vars/").stream())
                    .findFirst();
            found.ifPresentOrElse(
                    file -> play.own.add(folder.variables(file)),
                    () -> folder.closed.add(MissingValue.shown(text(choices, place))));
            refuseIfUnknown(text(choices, place), found, choices, place);
        }
        entry.path("roles").forEach(call -> load(call, place).ifPresent(this::publish));
        entry.path("roles")
                .forEach(call -> load(call, place).ifPresent(role -> publishImportsOf(role, Values.map(), place)));
        Stream.of("pre_tasks", "post_tasks", "tasks").forEach(part -> publishImports(entry.path(part), place));
        play.handlers.add(() -> handlers(entry.path("handlers"), place));
        tasks(entry.path("pre_tasks"), place);
        entry.path("roles").forEach(call -> listedRole(call, place));
        tasks(entry.path("tasks"), place);
        runHandlers();
        tasks(entry.path("post_tasks"), place);
        runHandlers();
    }

    private void runHandlers() {
        List.copyOf(play.handlers).forEach(Runnable::run);
        notified.clear();
    }

    private void handlers(JsonNode list, TaskPlace place) {
        for (JsonNode handler : list) {
            if (Stream.concat(Stream.of(handler.path("name")), oneOrMany(handler.path("listen")).stream())
                    .anyMatch(name -> notified.contains(name.asText()))) {
                // It runs only if another task has changed something.
                tasks(Values.list(List.of(handler)), place.when(Values.map().put("when", "handler_is_notified")));
            }
        }
    }

    /** Gives the whole play the variables of a role. */
    private void publish(Role role) {
        play.defaults.addAll(List.of(role.neededDefaults(), role.defaults()));
        play.ofRoles.addAll(List.of(role.neededVariables(), role.variables()));
    }

    /** Ansible publishes an imported role when it loads the tasks that import it, before any of them runs. */
    private void publishImports(JsonNode list, TaskPlace place) {
        for (JsonNode entry : list) {
            Stream.of("block", "rescue", "always").forEach(part -> publishImports(entry.path(part), place));
            Task.of(entry)
                    .filter(task -> task.module().startsWith("import_") && !isTooMuch(entry, place))
                    .ifPresent(task -> publishImport(task, place));
        }
    }

    private void publishImport(Task task, TaskPlace outer) {
        TaskPlace place = outer.withVariables(task.entry().path("vars"));
        if (task.module().equals("import_role")) {
            load(Values.map(), task.arguments(), place).ifPresent(role -> {
                publishImportsOf(role, task.arguments(), place);
                publish(role);
            });
        } else {
            near(place)
                    .find(text(task.argument("file", "free_form"), place), "tasks/")
                    .ifPresent(file -> publishImports(folder.tasks(file), place.in(file)));
        }
    }

    private void publishImportsOf(Role role, JsonNode arguments, TaskPlace outer) {
        TaskPlace place = outer.inRole(role);
        for (JsonNode call : play.roles.dependencies(role.folder())) {
            load(call, place)
                    .filter(other -> !isTooMuch(call, place))
                    .ifPresent(other -> publishImportsOf(other, Values.map(), place));
        }
        firstTasks(role, entryPoint(arguments, "tasks_from", outer))
                .ifPresent(file -> publishImports(folder.tasks(file), place.in(file)));
    }

    private Optional<Role> load(JsonNode call, TaskPlace place) {
        return load(call, Values.map().set("name", Roles.nameIn(call)), place);
    }

    private Optional<Role> load(JsonNode call, JsonNode arguments, TaskPlace place) {
        return play.roles
                .find(text(arguments.path("name"), place))
                .map(role -> play.roles.read(
                        role,
                        call,
                        entryPoint(arguments, "defaults_from", place),
                        entryPoint(arguments, "vars_from", place)));
    }

    private Optional<String> firstTasks(Role role, String name) {
        return folder.below(role.folder() + "tasks/", Pattern.quote(name) + "(\\.ya?ml)?").stream()
                .findFirst();
    }

    /** A role in {@code roles} or in {@code dependencies} runs once in a play, unless its call differs. Its dependencies decide for themselves. */
    private void listedRole(JsonNode call, TaskPlace outer) {
        if (Task.isNever(call)) {
            return;
        }
        TaskPlace inner = outer.when(call);
        enter(call, load(call, inner), text(Roles.nameIn(call), inner), inner).ifPresent(role -> {
            boolean allowsDuplicates = play.roles
                    .meta(role.folder())
                    .filter(file -> folder.yaml(file).path("allow_duplicates").asBoolean())
                    .isPresent();
            if (allowsDuplicates || !play.rolesRun.contains(Roles.identityOf(call))) {
                conditions(inner.inRole(role)).ifPresent(any -> play.rolesRun.add(Roles.identityOf(call)));
                role(role, call, "main", inner);
            }
        });
    }

    /** Follows {@code include_role} or {@code import_role}. */
    private void calledRole(Task task, TaskPlace place) {
        Optional<Role> found = load(Values.map(), task.arguments(), place);
        if (task.module().equals("include_role")) {
            found.ifPresent(role -> publishImportsOf(role, task.arguments(), place));
            found.filter(role -> task.argument("public").asBoolean()).ifPresent(this::publish);
        }
        enter(task.entry(), found, text(task.argument("name"), place), place)
                .ifPresent(role -> role(role, task.entry(), entryPoint(task.arguments(), "tasks_from", place), place));
    }

    /** Runs the roles that one depends on. Empty if it cannot be followed. */
    private Optional<Role> enter(JsonNode entry, Optional<Role> found, String name, TaskPlace outer) {
        if (found.isEmpty() || isTooMuch(entry, outer)) {
            refuseIfOfAgent(name, entry, outer);
            return Optional.empty();
        }
        Role role = found.get();
        play.roles
                .meta(role.folder())
                .ifPresent(meta -> play.roles
                        .dependencies(role.folder())
                        .forEach(call -> listedRole(call, outer.inRole(role).in(meta))));
        return found;
    }

    /** @param first the name of its file of tasks */
    private void role(Role role, JsonNode entry, String first, TaskPlace outer) {
        TaskPlace place = outer.inRole(role);
        Optional<String> file = firstTasks(role, first);
        file.ifPresent(path -> tasks(folder.tasks(path), place.in(path)));
        refuseIfUnknown(first, file, entry, outer);
        folder.below(role.folder(), "handlers/main\\.ya?ml")
                .forEach(path -> play.handlers.add(() -> handlers(folder.tasks(path), place.in(path))));
    }

    private String entryPoint(JsonNode arguments, String key, TaskPlace place) {
        return arguments.has(key) ? text(arguments.get(key), place) : "main";
    }

    private void tasks(JsonNode list, TaskPlace outer) {
        for (JsonNode entry : list) {
            if (Task.isNever(entry) || play.hasEnded || isTooMuch(entry, outer)) {
                continue;
            }
            TaskPlace place = outer.when(entry).when(onOtherHost(entry)).withVariables(entry.path("vars"));
            if (entry.has("block")) {
                tasks(entry.path("block"), place.in(place.file()));
                tasks(
                        entry.path("rescue"),
                        place.in(place.file()).when(Values.map().put("when", "block_has_failed")));
                tasks(entry.path("always"), place.in(place.file()));
            } else {
                Task.of(entry).ifPresent(task -> task(task, place));
            }
            oneOrMany(entry.path("notify")).forEach(name -> notified.add(name.asText()));
            if (entry.has("register")) {
                results.add(entry.path("register").asText());
                facts.put(
                        entry.path("register").asText(),
                        MissingValue.of(entry.path("register").asText()));
            }
        }
    }

    /** Whether this host is the one that runs a block once, or computes a fact for all, is an unknown condition. */
    private JsonNode onOtherHost(JsonNode entry) {
        boolean isBlock = entry.has("block");
        boolean isUnknown = (entry.has("run_once")
                        && (isBlock || entry.toString().matches("(?s).*(set_fact|_tasks|_role)\".*\\{\\{.*")))
                || (isBlock && entry.has("delegate_to"));
        String keyword = entry.has("run_once") ? "run_once" : "delegate_to";
        return isUnknown
                ? Values.map().put("when", MissingValue.of(nameOf("the keyword " + keyword, entry)))
                : Values.map();
    }

    /** The name of the placeholder for a part of a playbook that Nonet cannot compute. */
    private String nameOf(String construct, JsonNode written) {
        return MissingReason.of("").through(construct).at(folder.place(written)).name();
    }

    private void task(Task task, TaskPlace place) {
        if (task.module().equals("import_tasks")) {
            include(task, place);
        } else if (task.module().equals("import_role")) {
            calledRole(task, place);
        } else if (CHANGES_THE_RUN.matcher(task.module()).matches() || HostFiles.mayWrite(task)) {
            for (TaskPlace round : rounds(task, place)) {
                if (!isTooMuch(task.entry(), round)) {
                    conditions(round).ifPresent(conditions -> run(task, round, conditions));
                }
            }
        }
    }

    /** One for each item of a loop, or else only the task's own place. */
    private List<TaskPlace> rounds(Task task, TaskPlace place) {
        Optional<Map.Entry<String, JsonNode>> loop = task.entry().properties().stream()
                .filter(key -> key.getKey().matches("loop|with_\\w++"))
                .findFirst();
        if (loop.isEmpty()) {
            return List.of(place);
        }
        JsonNode all = Template.filled(loop.get().getValue(), scope(place));
        JsonNode control = task.entry().path("loop_control");
        String variable = control.path("loop_var").asText("item");
        Stream<JsonNode> written = oneOrMany(all).stream();
        Stream<JsonNode> items = switch (loop.get().getKey()) {
            case "loop", "with_list" -> written;
            case "with_items" -> written.flatMap(item -> item.isArray() ? oneOrMany(item).stream() : Stream.of(item));
            case "with_dict" ->
                oneOrMany(new JinjaFunctions(all, List.of(), Map.of(), scope(place), Template.NESTED)
                                .filter("dict2items"))
                        .stream();
            case "with_fileglob" -> written.flatMap(glob -> near(place).matching(glob));
            case "with_first_found" -> near(place).firstFound(all, task).stream();
            default ->
                Stream.of(Values.explained(
                        Values.text(MissingValue.of(variable)),
                        reason -> reason.through("the loop " + loop.get().getKey())
                                .at(folder.place(task.entry()))));
        };

        List<TaskPlace> rounds = new ArrayList<>();
        items.forEach(item -> {
            ObjectNode own = Values.map().set(variable, item);
            rounds.add(place.withParameters(own.put(control.path("index_var").asText(), rounds.size())));
        });
        return List.copyOf(rounds);
    }

    /** The missing variables that decide whether a task runs. Empty if it does not. */
    private Optional<Set<String>> conditions(TaskPlace place) {
        Set<String> conditions = new TreeSet<>(play.conditions);
        for (JsonNode condition : place.conditions()) {
            JsonNode value = MissingValue.isIn(condition.asText())
                    ? condition
                    : scope(place).located(truthOf(print(condition), scope(place)), condition);
            if (!Values.holds(value).orElse(true)) {
                return Optional.empty();
            }
            if (Values.holds(value).isEmpty()) {
                conditions.addAll(MissingValue.namesIn(Values.unknown(value).asText()));
            }
        }
        return Optional.of(conditions);
    }

    /** What a text such as {@code "false"} means as a condition differs between the versions of Ansible. */
    private static JsonNode truthOf(String code, Scope scope) {
        String bare = code.strip().replaceFirst("(?s)^\\{\\{(.*)}}$", "$1").strip();
        JsonNode value = Expression.condition(bare, Language.ANSIBLE, scope, Template.NESTED);
        return PythonSemantics.isText(value) && value.asText().matches("(?i)false|no")
                ? Values.because(
                        "a text as a condition", Values.text(MissingValue.of(bare.matches("\\w++") ? bare : "")))
                : value;
    }

    private void run(Task task, TaskPlace place, Set<String> conditions) {
        TaskPlace decided = place.included(task.entry(), conditions);
        switch (task.module()) {
            case "set_fact" -> {
                JsonNode values = Template.filled(task.arguments(), scope(place));
                values.properties()
                        .forEach(fact -> set(facts, fact.getKey(), asFact(fact.getValue()), conditions, place));
            }
            case "include_vars" -> includeVariables(task, place, conditions);
            case "include_role" -> calledRole(task, decided);
            case "include_tasks" -> include(task, decided);
            case "include" -> include(task, decided.withParameters(task.arguments()));
            case "group_by" -> unknownGroups = Optional.of(nameOf("the module group_by", task.entry()));
            case "meta" -> {
                if (task.argument("free_form").asText().matches("end_(play|host|batch)")) {
                    play.hasEnded = conditions.isEmpty();
                    play.conditions.addAll(conditions);
                }
            }
            default -> {
                Set<String> ofResults = conditions.stream()
                        .filter(name -> results.contains(
                                MissingReason.of(name).variable().replaceFirst("\\..*", "")))
                        .collect(Collectors.toSet());
                files.apply(new LineEdits.Step(
                        task,
                        place.file(),
                        scope(place),
                        conditions,
                        ofResults,
                        (name, part) -> near(place).find(name, part)));
            }
        }
    }

    /** Before 2.19, {@code set_fact} makes a truth value of such a word. */
    private static JsonNode asFact(JsonNode value) {
        return value.isTextual() && value.asText().matches("(?i)true|false|yes|no") && !(value instanceof Values.Loose)
                ? Values.beyond("a word that set_fact may take as true or false")
                : value;
    }

    /** A variable that may or may not be set is unknown, unless it has that value anyway. */
    private void set(ObjectNode layer, String name, JsonNode value, Set<String> conditions, TaskPlace place) {
        if (conditions.isEmpty()) {
            layer.set(name, value);
        } else if (!scope(place).find(name).equals(Optional.of(value))) {
            layer.put(name, MissingValue.doubtful(Values.nameAs(name, Values.text(MissingValue.of(conditions)))));
        }
    }

    private void includeVariables(Task task, TaskPlace place, Set<String> conditions) {
        String name = text(task.argument("file", "free_form", "dir"), place);
        List<String> found = task.arguments().has("dir")
                ? near(place)
                        .folders("vars/")
                        .map(start -> folder.below(Folder.resolveFolder(start, name), ".*\\.(ya?ml|json)"))
                        .filter(paths -> !paths.isEmpty())
                        .findFirst()
                        .orElse(List.of())
                : near(place).candidates(name, "vars/");
        Set<String> unsure = new HashSet<>(conditions);
        unsure.addAll(MissingValue.namesIn(name));
        task.arguments().properties().stream()
                .map(Map.Entry::getKey)
                .filter(key -> !key.matches("file|free_form|dir|name"))
                .forEach(key -> unsure.add(nameOf("include_vars with " + key, task.entry())));
        if (found.isEmpty()) {
            folder.closed.add(MissingValue.shown(name));
        }
        JsonNode values = Values.merged(found.stream().map(folder::variables).toList());
        (task.arguments().has("name") ? Values.map().<JsonNode>set(text(task.argument("name"), place), values) : values)
                .properties()
                .forEach(entry -> set(included, entry.getKey(), entry.getValue(), unsure, place));
    }

    /** If its name is unknown, each file that could have it may run. */
    private void include(Task task, TaskPlace place) {
        String name = text(task.argument("file", "free_form"), place);
        List<String> found = near(place).candidates(name, "tasks/");
        TaskPlace inner = MissingValue.isIn(name)
                ? place.when(Values.map().put("when", MissingValue.of(MissingValue.namesIn(name))))
                : place;
        found.stream()
                .filter(file ->
                        !MissingValue.isIn(name) || (!file.equals(place.file()) && !file.matches(".*/main\\.ya?ml")))
                .forEach(file -> {
                    if (!task.module().equals("import_tasks")) {
                        publishImports(folder.tasks(file), inner.in(file));
                    }
                    tasks(folder.tasks(file), inner.in(file));
                });
        if (found.isEmpty() && !MissingValue.isIn(name)) {
            refuseIfOfAgent(name, task.entry(), place);
        }
    }

    private void refuseIfUnknown(String name, Optional<String> found, JsonNode entry, TaskPlace place) {
        if (found.isEmpty() && MissingValue.isIn(name) && conditions(place).isPresent()) {
            files.ask(MissingValue.namesIn(name), folder.place(place.file(), entry));
        }
    }

    /** Of a role or a file that is not there, only its name tells whether it configures an agent. */
    private void refuseIfOfAgent(String name, JsonNode entry, TaskPlace place) {
        refuseIfUnknown(name, Optional.empty(), entry, place);
        if (OF_AN_AGENT.matcher(name.replaceFirst("\\.ya?ml$", "")).matches()
                && conditions(place).isPresent()) {
            files.refuse(folder.place(place.file(), entry), name + " is not in this folder");
        }
    }

    private boolean isTooMuch(JsonNode entry, TaskPlace place) {
        boolean isTooMuch = ++tasks > MOST_TASKS || place.depth() > 2 * DEEPEST;
        if (isTooMuch && !play.hasEnded) {
            files.refuse(folder.place(place.file(), entry), "too many tasks come before it, or lie around it");
            play.hasEnded = true;
        }
        return isTooMuch;
    }

    private SearchPath near(TaskPlace place) {
        return new SearchPath(folder, place, play.file);
    }

    private String text(JsonNode value, TaskPlace place) {
        return print(Template.filled(value, scope(place)));
    }

    /** The variables that Ansible sets for a play. */
    private Optional<JsonNode> ofPlay(String name) {
        if (name.equals("ansible_play_name") && play.entry.has("name")) {
            return Optional.of(play.entry.get("name"));
        }
        if (!name.matches("ansible_play_hosts(_all)?|ansible_play_batch|play_hosts")) {
            return Optional.empty();
        }
        boolean isBatch = !name.startsWith("ansible_play_hosts") && play.entry.has("serial");
        if (isBatch || play.entry.has("order")) {
            return Optional.of(Values.beyond(name + " with the keyword " + (isBatch ? "serial" : "order")));
        }
        return Optional.of(variables.hostsOf(play.hosts));
    }

    private Scope scope(TaskPlace place) {
        List<JsonNode> layers = new ArrayList<>(play.defaults);
        layers.addAll(place.allDefaults());
        layers.addAll(variables.of(host, play.file));
        layers.addAll(play.own);
        layers.addAll(play.ofRoles);
        layers.addAll(place.allVariables());
        layers.addAll(List.of(included, facts));
        layers.addAll(place.allParameters());
        place.rolesOutwards()
                .findFirst()
                .ifPresent(role -> layers.add(Values.map()
                        .put("role_path", "/" + role)
                        .put("role_name", Folder.name(role.replaceFirst("/$", "")))
                        .put("ansible_role_name", Folder.name(role.replaceFirst("/$", "")))));
        return new Scope(given, new Scope.Source() {
            @Override
            public Optional<JsonNode> find(String name, Scope scope) {
                return ofPlay(name).or(() -> variables.find(name, layers, host, play.file, scope));
            }

            @Override
            public String placeOf(JsonNode written) {
                return folder.place(written);
            }

            @Override
            public Optional<String> template(String name) {
                return near(place).find(name, "templates/").map(folder::include);
            }
        });
    }
}
