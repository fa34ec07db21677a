package io.nonet.agentfiles.internal.template;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.topology.profiles.internal.AgentText.Line;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares random templates and values of variables with what Ansible makes of them. */
class JinjaCheck {
    private static final int CASES = Integer.getInteger("nonet.templates", 3000);
    private static final String VARIABLES = """
            word: Server
            three: 3
            is_on: yes
            nil:
            names: [b, a, c]
            ports: [80, 8, 443]
            meta: &meta {rack: r1, Zone: z, size: 2}
            merged: {own: 1, <<: *meta, size: 3}
            servers: [{name: s1, port: 1}, {name: s2, tls: false}]
            grace: "{{ three * 10 }}s{{ word }}"
            sum: "{{ three + 1 }}"
            lines: |
              one

              two
            scalars: [No, on, y, ~, 010, 09, 1_000, 0x1f, 1.50, 1., .5, 1e3, 1.0e+3, +1, -0, "1", 1:30, 2024-01-02, 1.2.3, 10s,
              !!str 1, !unsafe a, TRUE, tRue, Null, 0o7, 0_7, 1_0.5, 1_, -0.0, 00, 0.00001, 'a''b', "a\\tb", 1.10, -.5, 0b1, 1__0, +.5, 08.5]
            """;
    private static final Map<String, String> PARTS = Map.of(
            "part.j2", "p{{ x | default(word) }}{% set three = 4 %}\n",
            "bare.j2", "{% if is_on %}\nb{{ loop is defined }}\n{% endif %}",
            "gap.j2", "g\n\n");
    private static final String PLAYBOOK = """
            - hosts: all
              vars_files: [variables.yml, own.json]
              tasks:
                - render: {count: "{{ count }}"}
            """;

    private record Case(String source, String ours) {}

    @Test
    void whatWeKnowOfATemplateIsWhatAnsiblePrints(@TempDir Path folder) throws Exception {
        Oracle oracle = new Oracle();
        Grammar grammar = new Grammar("jinja.txt", 2, oracle.random);
        ObjectNode variables = (ObjectNode) YamlValues.read(VARIABLES);
        ObjectNode own = Values.map();
        Map<String, String> files = new HashMap<>(PARTS);
        List<Case> cases = new ArrayList<>();
        for (int i = 0; i < CASES; i++) {
            // Each fourth case is the value of a variable, which keeps its type.
            String name = "own" + i;
            String value = i % 4 == 0 ? grammar.make("variable") : "";
            String body = value.isEmpty() ? grammar.make("template") : grammar.make("use");
            String template = grammar.make("header") + "(" + body.replaceAll("\\bown\\b", name) + ")\n";
            variables.put(name, value);
            fill(template, variables).ifPresent(ours -> {
                own.put(name, value);
                files.put(cases.size() + ".j2", template);
                cases.add(new Case(template + value, ours));
            });
        }
        own.properties().removeIf(entry -> entry.getValue().asText().isEmpty());
        files.put("own.json", own.put("count", cases.size()).toString());
        files.putAll(Map.of(
                "variables.yml", VARIABLES, "site.yml", PLAYBOOK, ".actions/render.py", Oracle.resource("render.py")));
        Oracle.write(folder, files);

        Oracle.ansible(folder, "one,");

        JsonNode results =
                new ObjectMapper().readTree(folder.resolve("results.json").toFile());
        for (int i = 0; i < cases.size(); i++) {
            oracle.compare(
                    cases.get(i).source, cases.get(i).ours, results.get(i).asText(Oracle.REFUSED));
        }
        oracle.assertAgreement("Jinja", CASES, 40);
    }

    private static Optional<String> fill(String template, JsonNode variables) {
        Scope scope = new Scope(Map.of(), new Scope.Source() {
            @Override
            public Optional<JsonNode> find(String name, Scope inner) {
                return Optional.ofNullable(variables.get(name)).map(value -> Template.filled(value, inner));
            }

            @Override
            public Optional<String> template(String name) {
                return Optional.ofNullable(PARTS.get(name));
            }
        });
        return Oracle.known(Template.fill("", Line.of(template), Language.ANSIBLE, scope));
    }
}
