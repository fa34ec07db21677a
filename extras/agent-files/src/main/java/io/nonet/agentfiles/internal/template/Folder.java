package io.nonet.agentfiles.internal.template;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.nonet.agentfiles.internal.derive.AgentRole;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files of the user's configuration folder ({@code --like}), held in memory as texts. A path has slashes, and that of a folder ends
 * with one, unless it is empty. Not thread-safe.
 */
final class Folder {
    private final SortedMap<String, String> texts;
    private final Map<String, JsonNode> yaml = new HashMap<>();

    private final IdentityHashMap<JsonNode, Integer> lines = new IdentityHashMap<>();
    private final IdentityHashMap<JsonNode, String> files = new IdentityHashMap<>();
    private final Map<String, Pattern> patterns = new HashMap<>();
    private final Map<String, Boolean> setByTasks = new HashMap<>();

    /** The templates that others have included. */
    final Set<String> included = new HashSet<>();
    /** The files of variables and tasks that were needed, and are not YAML. */
    final Set<String> unreadable = new TreeSet<>();

    /** The files of variables that are encrypted, or are not in the folder. */
    final Set<String> closed = new TreeSet<>();

    /** The values of the variables that were read, and that something outside the folder may set. One without a value is missing. */
    final Map<String, JsonNode> defaults = new HashMap<>();

    /** The groups that stand for kinds of machine, since there is no inventory. */
    final Set<String> assumedGroups = new HashSet<>();

    boolean hasAssumedInventory;

    Folder(Map<String, String> texts) {
        this.texts = new TreeMap<>(texts);
    }

    List<String> paths() {
        return List.copyOf(texts.keySet());
    }

    /** The files whose path below a folder matches a pattern. */
    List<String> below(String folder, String pattern) {
        Pattern rest = patterns.computeIfAbsent(pattern, any -> Pattern.compile(pattern, Pattern.DOTALL));
        return texts.subMap(folder, folder + Character.MAX_VALUE).keySet().stream()
                .filter(path -> rest.matcher(path.substring(folder.length())).matches())
                .toList();
    }

    boolean has(String path) {
        return texts.containsKey(path);
    }

    /** Empty if there is no such file. */
    String text(String path) {
        return texts.getOrDefault(path, "");
    }

    JsonNode yaml(String path) {
        return has(path) ? yaml.computeIfAbsent(path, this::readYaml) : MissingNode.getInstance();
    }

    private JsonNode readYaml(String path) {
        IdentityHashMap<JsonNode, Integer> own = new IdentityHashMap<>();
        JsonNode content = YamlValues.read(text(path), own);
        lines.putAll(own);
        own.keySet().forEach(part -> files.put(part, path));
        return content;
    }

    /** The map in a file. One that Ansible Vault has encrypted is taken to hold only secrets, and so to be empty. */
    JsonNode variables(String path) {
        if (text(path).startsWith("$ANSIBLE_VAULT")) {
            closed.add(path);
            return Values.map();
        }
        return tasks(path);
    }

    /** The YAML of a file that a playbook needs. */
    JsonNode tasks(String path) {
        JsonNode content = yaml(path);
        if (!content.isContainerNode()
                && !text(path).lines().allMatch(line -> line.matches("(---|\\.\\.\\.)?\\s*+(#.*)?"))) {
            unreadable.add(path);
        }
        return content;
    }

    String include(String path) {
        included.add(path);
        return text(path);
    }

    /** The line in which a part of a YAML file begins; 0 for any other value. */
    int line(JsonNode part) {
        return lines.getOrDefault(part, 0);
    }

    String place(String file, JsonNode part) {
        return file + ":" + line(part);
    }

    /** The file and the line of a part of a YAML file; empty for any other value. */
    String place(JsonNode part) {
        return files.containsKey(part) ? place(files.get(part), part) : "";
    }

    /** Whether a file could give an agent this role. */
    boolean mayGive(AgentRole role) {
        return texts.entrySet().stream().anyMatch(file -> role.mayComeFrom(file.getKey(), file.getValue()));
    }

    /** Whether {@code set_fact} or {@code register} may give a host this variable. */
    boolean isSetByTask(String name) {
        return setByTasks.computeIfAbsent(name, any -> {
            Pattern setting = Pattern.compile(
                    "register:\\s*+" + Pattern.quote(name) + "\\s|set_fact:((?!\\n\\s*+- ).){0,500}?\\b"
                            + Pattern.quote(name) + "[:=]",
                    Pattern.DOTALL);
            return below("", ".*\\.ya?ml").stream()
                    .anyMatch(path -> setting.matcher(text(path)).find());
        });
    }

    /** The first of these folders that has a file. */
    Optional<String> find(String name, Stream<String> folders) {
        return folders.map(folder -> resolve(folder, name)).filter(this::has).findFirst();
    }

    /** A path that begins with a slash starts at the user's folder. */
    static String resolve(String folder, String path) {
        Deque<String> names = new ArrayDeque<>();
        for (String name : (path.startsWith("/") ? path : folder + path).split("/", -1)) {
            if (name.equals("..")) {
                names.pollLast();
            } else if (!name.isEmpty() && !name.equals(".")) {
                names.add(name);
            }
        }
        return String.join("/", names);
    }

    static String resolveFolder(String folder, String path) {
        return (resolve(folder, path) + "/").replaceFirst("^/", "");
    }

    static String of(String path) {
        return path.substring(0, path.lastIndexOf('/') + 1);
    }

    static String name(String path) {
        return path.substring(of(path).length());
    }

    /** The folders around a file, the nearest first. */
    static List<String> above(String path) {
        List<String> folders = new ArrayList<>(List.of(of(path)));
        for (String folder = of(path); !folder.isEmpty(); folders.add(folder)) {
            folder = of(folder.substring(0, folder.length() - 1));
        }
        return folders;
    }
}
