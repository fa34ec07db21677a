package io.nonet.topology.internal.template;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Where a task of a playbook stands, with what it inherits from the roles, blocks and includes around it. In each list the innermost comes
 * last.
 *
 * @param roles their folders
 * @param defaults those of the roles
 * @param variables those of the roles, the blocks and the task, which {@code set_fact} overrides
 * @param parameters those of roles and includes, and the items of loops, which override {@code set_fact}
 * @param conditions Ansible computes them anew for each task. One that it computed for an include is here as its result
 */
record TaskPlace(
        String file,
        List<String> roles,
        List<JsonNode> defaults,
        List<JsonNode> variables,
        List<JsonNode> parameters,
        List<JsonNode> conditions,
        int depth) {
    static TaskPlace of(String playbook) {
        return new TaskPlace(playbook, List.of(), List.of(), List.of(), List.of(), List.of(), 0);
    }

    /** The folders of the roles, the innermost first. */
    Stream<String> rolesOutwards() {
        return IntStream.range(0, roles.size()).mapToObj(i -> roles.get(roles.size() - 1 - i));
    }

    TaskPlace in(String otherFile) {
        return new TaskPlace(otherFile, roles, defaults, variables, parameters, conditions, depth + 1);
    }

    TaskPlace inRole(String other, List<JsonNode> itsDefaults, List<JsonNode> itsVariables) {
        return new TaskPlace(
                file,
                joined(roles, List.of(other)),
                joined(defaults, itsDefaults),
                joined(variables, itsVariables),
                parameters,
                conditions,
                depth + 1);
    }

    TaskPlace withVariables(JsonNode more) {
        return new TaskPlace(file, roles, defaults, joined(variables, List.of(more)), parameters, conditions, depth);
    }

    TaskPlace withParameters(JsonNode more) {
        return new TaskPlace(file, roles, defaults, variables, joined(parameters, List.of(more)), conditions, depth);
    }

    TaskPlace withConditions(List<JsonNode> all) {
        return new TaskPlace(file, roles, defaults, variables, parameters, all, depth);
    }

    /** Adds the conditions of a task, a block or the call of a role. */
    TaskPlace when(JsonNode entry) {
        return withConditions(joined(conditions, Values.oneOrMany(entry.path("when"))));
    }

    private static <T> List<T> joined(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
