package io.nonet.agentfiles.internal.template;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the files in which Ansible keeps the variables of a host, a group or a role. */
final class YamlVariables {
    private YamlVariables() {}

    /** The first of the folder of this name, and the files of this name. Only a role's files come before its folder. */
    static List<JsonNode> read(Folder folder, String place, String name) {
        List<String> within = folder.below(place + name + "/", "([^./]*/)*+[^.]*+(.*\\.(ya?ml|json))?");
        Optional<String> file = Stream.of("", ".yml", ".yaml", ".json")
                .map(ending -> place + name + ending)
                .filter(folder::has)
                .findFirst();
        boolean isFile = file.isPresent() && (within.isEmpty() || !place.endsWith("_vars/"));
        return (isFile ? file.stream() : within.stream()).map(folder::variables).toList();
    }
}
