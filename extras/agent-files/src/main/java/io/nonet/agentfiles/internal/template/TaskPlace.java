package io.nonet.agentfiles.internal.template;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.agentfiles.internal.template.Roles.Role;
import io.nonet.topology.settings.internal.MissingValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Where a task of a playbook stands, with what it inherits from the roles, blocks and includes around it. In each list the innermost comes
 * last.
 *
 * @param variables those of the blocks and the task, which {@code set_fact} overrides
 * @param parameters those of includes, and the items of loops, which override {@code set_fact}
 * @param conditions Ansible computes them anew for each task. One that it computed for an include is here as its result
 */
record TaskPlace(
        String file,
        List<Role> roles,
        List<JsonNode> variables,
        List<JsonNode> parameters,
        List<JsonNode> conditions,
        int depth) {
    static TaskPlace of(String playbook) {
        return new TaskPlace(playbook, List.of(), List.of(), List.of(), List.of(), 0);
    }

    /** The folders of the roles, the innermost first. */
    Stream<String> rolesOutwards() {
        return IntStream.range(0, roles.size())
                .mapToObj(i -> roles.get(roles.size() - 1 - i).folder());
    }

    TaskPlace in(String otherFile) {
        return new TaskPlace(otherFile, roles, variables, parameters, conditions, depth + 1);
    }

    TaskPlace inRole(Role role) {
        return new TaskPlace(file, joined(roles, List.of(role)), variables, parameters, conditions, depth + 1);
    }

    /** In these three lists, a later map overrides the earlier ones. */
    List<JsonNode> allDefaults() {
        List<JsonNode> layers = new ArrayList<>();
        innermost().ifPresent(role -> layers.add(role.neededDefaults()));
        roles.forEach(role -> layers.add(role.defaults()));
        return layers;
    }

    List<JsonNode> allVariables() {
        List<JsonNode> layers = new ArrayList<>();
        roles.forEach(role -> layers.addAll(List.of(role.call().path("vars"), role.variables())));
        innermost()
                .ifPresent(role -> layers.addAll(List.of(
                        role.neededVariables(), role.variables(), role.call().path("vars"))));
        return joined(layers, variables);
    }

    List<JsonNode> allParameters() {
        return joined(
                roles.stream().map(role -> Roles.parametersIn(role.call())).toList(), parameters);
    }

    private Optional<Role> innermost() {
        return roles.stream().reduce((outer, inner) -> inner);
    }

    TaskPlace withVariables(JsonNode more) {
        return new TaskPlace(file, roles, joined(variables, List.of(more)), parameters, conditions, depth);
    }

    TaskPlace withParameters(JsonNode more) {
        return new TaskPlace(file, roles, variables, joined(parameters, List.of(more)), conditions, depth);
    }

    TaskPlace withConditions(List<JsonNode> all) {
        return new TaskPlace(file, roles, variables, parameters, all, depth);
    }

    /** Adds the conditions of a task, a block or the call of a role. */
    TaskPlace when(JsonNode entry) {
        return withConditions(joined(conditions, Values.oneOrMany(entry.path("when"))));
    }

    /**
     * The place of what a task includes. Its own conditions are decided by now, but those of the blocks and roles around it are not.
     *
     * @param missing the variables without which it is unknown whether the task runs
     */
    TaskPlace included(JsonNode entry, Set<String> missing) {
        List<JsonNode> outer = conditions.subList(
                0, conditions.size() - Values.oneOrMany(entry.path("when")).size());
        return withConditions(missing.isEmpty() ? outer : joined(outer, List.of(Values.text(MissingValue.of(missing)))))
                .withParameters(entry.path("vars"));
    }

    private static <T> List<T> joined(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
