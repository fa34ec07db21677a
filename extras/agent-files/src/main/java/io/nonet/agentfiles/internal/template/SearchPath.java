package io.nonet.agentfiles.internal.template;

import static io.nonet.agentfiles.internal.template.Values.oneOrMany;
import static io.nonet.agentfiles.internal.template.Values.print;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.topology.settings.internal.MissingValue;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the file that an Ansible task names, in the folders in which Ansible would look. A "part" is the subfolder of a role for such
 * files, such as {@code templates/}.
 */
record SearchPath(Folder folder, TaskPlace place, String playbook) {
    Optional<String> find(String name, String part) {
        return folder.find(name, folders(part));
    }

    /** The file of this name. If it has placeholders, they are all files that it could name. */
    List<String> candidates(String name, String part) {
        if (!MissingValue.isIn(name)) {
            return find(name, part).stream().toList();
        }
        String pattern = Pattern.quote(MissingValue.shown(Folder.name(name))).replaceAll("\\*++", "\\\\E[^/]*\\\\Q");
        String below = MissingValue.isIn(Folder.of(name)) ? "" : Folder.of(name);
        return folders(part)
                .map(start -> folder.below(
                        Folder.resolveFolder(start, below), (below.equals(Folder.of(name)) ? "" : "(.*/)?") + pattern))
                .filter(paths -> !paths.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    /** The files of {@code with_fileglob}. */
    Stream<JsonNode> matching(JsonNode glob) {
        if (Values.isUnknown(glob)) {
            return Stream.of(glob);
        }
        String name = Pattern.quote(Folder.name(print(glob))).replace("*", "\\E[^/]*\\Q");
        return folders("files/")
                .map(start -> folder.below(Folder.resolveFolder(start, Folder.of(print(glob))), name))
                .filter(paths -> !paths.isEmpty())
                .limit(1)
                .flatMap(List::stream)
                .map(path -> Values.text("/" + path));
    }

    /** A name that depends on a fact is unknown only if some file could have it. */
    Optional<JsonNode> firstFound(JsonNode choices, Task task) {
        String part =
                task.module().contains("var") ? "vars/" : task.module().equals("template") ? "templates/" : "files/";
        for (JsonNode choice : oneOrMany(choices)) {
            List<JsonNode> starts = choice.has("paths") ? oneOrMany(choice.path("paths")) : List.of(Values.text("."));
            for (JsonNode name : oneOrMany(choice.isObject() ? choice.path("files") : choice)) {
                for (JsonNode start : starts) {
                    String path = print(name).startsWith("/") ? print(name) : print(start) + "/" + print(name);
                    if (!candidates(path, part).isEmpty()) {
                        return Optional.of(
                                Values.text(find(path, part).map("/"::concat).orElse(path)));
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** The folders in which Ansible looks for a file. Tasks are first looked for beside the one that includes them. */
    Stream<String> folders(String part) {
        return Stream.concat(
                part.equals("tasks/") ? Stream.of(Folder.of(place.file())) : Stream.empty(),
                Stream.concat(place.rolesOutwards(), Stream.of(Folder.of(place.file()), Folder.of(playbook)))
                        .flatMap(near -> Stream.of(near + part, near)));
    }
}
