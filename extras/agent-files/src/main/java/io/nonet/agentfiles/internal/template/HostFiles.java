package io.nonet.agentfiles.internal.template;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.agentfiles.internal.derive.FolderMessages;
import io.nonet.topology.profiles.internal.AgentText;
import io.nonet.topology.profiles.internal.AgentText.Line;
import io.nonet.topology.settings.internal.MissingValue;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Simulates the Ansible tasks that write configuration files on one host, and keeps the resulting files. A task that may write an agent's
 * file is either simulated or refused. Not thread-safe.
 */
final class HostFiles {
    /** Any other module that has a path may write there. */
    private static final Pattern READING = Pattern.compile("stat|slurp|fetch|find|wait_for|acl|archive|debug|assert");

    private final Folder folder;
    /** By their paths on the host. A second one that may be there has a line feed and its source after that. */
    private final Map<String, AgentText> files = new TreeMap<>();

    private final List<UnsupportedEdit> unfollowed = new ArrayList<>();
    private final List<Consumer<FolderMessages>> remarks = new ArrayList<>();

    HostFiles(Folder folder) {
        this.folder = folder;
    }

    static boolean mayWrite(Task task) {
        return task.module().matches(Task.COMMANDS + "|file|lineinfile|blockinfile|replace")
                || (!task.argument("dest", "path", "destfile").isMissingNode()
                        && !READING.matcher(task.module()).matches());
    }

    List<AgentText> installed() {
        return List.copyOf(files.values());
    }

    void refuse(String place, String why) {
        remarks.add(all -> all.refuse(FolderMessages.Obstacle.UNFOLLOWED, place + ": " + why));
    }

    void ask(Set<String> names, String place) {
        remarks.add(all -> all.ask(names, place, "which file a task reads"));
    }

    /** @param texts all that this host gets, which tell where its agents' files lie */
    void tell(FolderMessages all, List<AgentText> texts) {
        remarks.forEach(remark -> remark.accept(all));
        UnsupportedEdit.refuseThoseOfAgents(unfollowed, texts, all);
    }

    /** Whether it edits a file of an agent that it has not installed, perhaps because another playbook has. */
    boolean editsOneOf(List<AgentText> texts) {
        return unfollowed.stream()
                .anyMatch(edit -> texts.stream().anyMatch(text -> text.path().equals(edit.target())));
    }

    void apply(LineEdits.Step step) {
        Task task = step.task();
        if (task.entry().path("delegate_to").asText().matches("localhost|127\\.0\\.0\\.1")) {
            return;
        }
        if (task.module().matches(Task.COMMANDS)) {
            command(step);
            return;
        }
        String path = step.text("dest", "path", "destfile", "name").replaceAll("//+", "/");
        String source = step.text("src");
        if (task.module().equals("file")) {
            if (step.text("state").equals("absent")) {
                remove(path, step.conditions());
            } else if (step.text("state").matches("link|hard") && UnsupportedEdit.isOfSettings(path)) {
                skip(step, "with a link", path);
            }
            return;
        }
        if (task.module().matches("template|copy") && isFolder(path, source)) {
            if (task.module().equals("copy") && copiesFolder(step, source, path.replaceFirst("/$", "") + "/")) {
                return;
            }
            path = path.replaceFirst("/$", "") + "/" + Folder.name(source);
        }
        if (!task.module().matches("template|copy|lineinfile|blockinfile|replace")) {
            skip(step, "", path);
        } else if (task.entry().has("delegate_to") || task.entry().has("run_once")) {
            skip(step, task.entry().has("run_once") ? "with run_once" : "with delegate_to", path);
        } else if (step.isOn("remote_src")) {
            skip(step, "with remote_src", path);
        } else if (task.module().matches("template|copy")
                && (UnsupportedEdit.isOfSettings(path) || isAgents(step, source, path))) {
            install(step, source, path);
        } else if (UnsupportedEdit.isOfSettings(path) || files.containsKey(path)) {
            edit(step, path);
        }
    }

    private static boolean isFolder(String path, String source) {
        return path.endsWith("/")
                || path.endsWith(".d")
                || (Folder.name(path).matches("(consul|nomad|conf(ig)?|server|client)")
                        && source.matches(".*\\.(hcl|json)"));
    }

    /** An agent can be started with a file of any name. */
    private boolean isAgents(LineEdits.Step step, String source, String path) {
        return path.matches("(?s).*(consul|nomad).*\\.(conf|config|cfg|nomad)")
                && step.finder()
                        .apply(source, step.task().module().equals("copy") ? "files/" : "templates/")
                        .filter(file -> AgentText.hasAgentsKeys(folder.text(file)))
                        .isPresent();
    }

    /** @param how what keeps Nonet from following a module that it knows */
    private void skip(LineEdits.Step step, String how, String path) {
        unfollowed.add(new UnsupportedEdit(
                folder.place(step.file(), step.task().entry()), (step.task().module() + " " + how).strip(), path));
    }

    private void command(LineEdits.Step step) {
        String command = step.text("cmd", "free_form", "argv").replaceAll("^\\[\"|\",\"|\"]$", " ");
        if (step.task().module().equals("script")) {
            command = step.finder()
                    .apply(command.strip().split("\\s", 2)[0], "files/")
                    .map(folder::text)
                    .orElse("");
        }
        String start = step.text("chdir");
        ShellEdits.targets(command)
                .forEach(path -> skip(step, "", path.startsWith("/") || start.isEmpty() ? path : start + "/" + path));
    }

    private void remove(String path, Set<String> conditions) {
        for (Map.Entry<String, AgentText> file : Map.copyOf(files).entrySet()) {
            String key = file.getKey();
            AgentText text = file.getValue();
            if ((text.path() + "/").startsWith(path.replaceFirst("/$", "") + "/")) {
                files.compute(
                        key,
                        (any, old) -> conditions.isEmpty() ? null : text.with(Line.under(text.lines(), conditions)));
            }
        }
    }

    /** With a slash at its end, the content of the folder is copied, and else the folder itself. */
    private boolean copiesFolder(LineEdits.Step step, String source, String target) {
        String own = source.endsWith("/") ? "" : Folder.name(source) + "/";
        for (String start : List.of("../files/", "files/", "")) {
            String from = Folder.resolveFolder(Folder.of(step.file()) + start, source);
            List<String> all = source.isEmpty() ? List.of() : folder.below(from, ".*");
            if (!all.isEmpty()) {
                all.stream()
                        .filter(UnsupportedEdit::isOfSettings)
                        .forEach(file -> install(step, "/" + file, target + own + file.substring(from.length())));
                return true;
            }
        }
        return false;
    }

    private void install(LineEdits.Step step, String source, String path) {
        boolean isTemplate = step.task().module().equals("template");
        Optional<String> file = step.finder().apply(source, isTemplate ? "templates/" : "files/");
        boolean isInline = step.task().argument("content").isTextual();
        Optional<String> option = step.task().arguments().properties().stream()
                .map(Map.Entry::getKey)
                .filter(key -> key.matches("\\w+_(string|blocks)"))
                .findFirst();
        if (file.isEmpty() && !isInline) {
            if (MissingValue.isIn(source)) {
                unfollowed.add(new UnsupportedEdit(
                        folder.place(step.file(), step.task().entry()), source, path));
            } else {
                skip(
                        step,
                        source.isEmpty()
                                ? "with content that is no text"
                                : "of " + source + ", which is not in this folder,",
                        path);
            }
            return;
        }
        if (option.isPresent()
                || Template.hasBackslashInExpression(
                        step.task().argument("content").asText())) {
            skip(step, "with " + option.orElse("a backslash in an expression"), path);
            return;
        }
        String name = file.orElse(step.file());
        List<Line> written = file.map(found -> Line.of(folder.text(found))).orElseGet(() -> inline(step, "content"));
        List<Line> lines =
                isTemplate || file.isEmpty() ? Template.fill(name, written, Language.ANSIBLE, step.scope()) : written;
        Optional<AgentText> earlier = Optional.ofNullable(files.get(path));
        if (earlier.isPresent() && step.text("force").matches("(?i)false|no")) {
            return;
        }
        Set<String> conditions = new HashSet<>(step.conditions());
        boolean isOnly = earlier.filter(
                        text -> !MissingValue.plain(text.text()).equals(MissingValue.plain(Line.join(lines))))
                .isEmpty();
        // The result of a task tells what is still to do, unless it chooses between two texts.
        if (isOnly && conditions.removeAll(step.ofResults()) && AgentText.hasAgentsKeys(Line.join(lines))) {
            String place = folder.place(step.file(), step.task().entry());
            remarks.add(all -> all.assume("that the task at " + place + " runs, which depends on an earlier result"));
        }
        if (conditions.isEmpty()) {
            files.values().removeIf(text -> text.path().equals(path));
        } else if (isOnly && earlier.isPresent()) {
            return;
        } else {
            remove(path, conditions);
        }
        files.put(
                files.containsKey(path) ? path + "\n" + name : path,
                new AgentText(
                        name, path, "", AgentText.Use.INSTALLED, Line.under(lines, conditions), step.scope().unset));
    }

    /** The lines of an argument, with their numbers in the task's file. */
    private List<Line> inline(LineEdits.Step step, String argument) {
        JsonNode text = step.task().argument(argument);
        int before = folder.line(text) - (text.asText().contains("\n") ? 0 : 1);
        return Line.of(text.asText()).stream()
                .map(line -> new Line(line.text(), Math.max(0, before) + line.number(), Set.of()))
                .toList();
    }

    private void edit(LineEdits.Step step, String path) {
        AgentText text = files.getOrDefault(
                path, new AgentText(step.file(), path, "", AgentText.Use.INSTALLED, List.of(), Set.of()));
        boolean isKnown = (files.containsKey(path) || step.isOn("create"))
                && files.keySet().stream().noneMatch(key -> key.startsWith(path + "\n"));
        int line = text.file().equals(step.file()) ? folder.line(step.task().entry()) : 0;
        if (!isKnown) {
            skip(step, "on a text that Nonet does not know", path);
            return;
        }
        LineEdits edits = new LineEdits(step, text.lines(), line);
        edits.result()
                .ifPresentOrElse(lines -> files.put(path, text.with(lines)), () -> skip(step, edits.obstacle(), path));
    }
}
