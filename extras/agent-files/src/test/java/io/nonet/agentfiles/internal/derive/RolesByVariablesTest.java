package io.nonet.agentfiles.internal.derive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.nonet.agentfiles.internal.AgentFilesReader;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.EffectiveSettings;
import io.nonet.topology.internal.LikeSummary;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the user's tasks and templates do decides the roles, and neither a file's name nor a variable's default. */
class RolesByVariablesTest {
    private static final String SERVER = "server {\n enabled = true\n heartbeat_grace = \"77s\"\n}\n";
    private static final String CLIENT = "client {\n enabled = true\n max_kill_timeout = \"9m\"\n}\n";
    private static final String TASKS = "roles/agent/tasks/main.yml";
    private static final String DEFAULTS = "roles/agent/defaults/main.yml";
    private static final String TEMPLATE = "roles/agent/templates/nomad.j2";
    private static final String INSTALL = "- template: {src: nomad.j2, dest: /etc/nomad.d/nomad.hcl}\n";

    private static Topology like(Map<String, String> files, String... values) {
        return AgentFilesReader.ofTexts("ours", files, List.of(values));
    }

    private static Map<String, String> playbook(String... pathsAndTexts) {
        Map<String, String> files =
                new HashMap<>(Map.of("site.yml", "- hosts: all\n  roles: [agent]\n", TASKS, INSTALL));
        for (int i = 0; i < pathsAndTexts.length; i += 2) {
            files.put(pathsAndTexts[i], pathsAndTexts[i + 1]);
        }
        return files;
    }

    private static String either(String condition) {
        return "{% if " + condition + " %}\n" + SERVER + "{% else %}\n" + CLIENT + "{% endif %}\n";
    }

    private static void assertBothRolesHaveTheirSettings(Topology topology) {
        assertThat(topology.nomadServers())
                .allSatisfy(node -> assertThat(EffectiveSettings.of(topology, node, Agent.NOMAD)
                                .text("server.heartbeat_grace"))
                        .contains("77s"));
        assertThat(topology.nomadClients())
                .allSatisfy(node -> assertThat(EffectiveSettings.of(topology, node, Agent.NOMAD)
                                .text("client.max_kill_timeout"))
                        .contains("9m"));
    }

    private static List<Map<String, String>> oneTemplateForBoth() {
        String ofTerraform =
                "variable \"part\" { default = %s }\nlocals { a = templatefile(\"n.tpl\", { p = var.part }) }";
        return List.of(
                playbook(TEMPLATE, either("votes"), DEFAULTS, "votes: no\nverbose: yes"),
                playbook(TEMPLATE, either("votes"), DEFAULTS, "votes: yes"),
                playbook(TEMPLATE, either("votes | default(false)")),
                playbook(TEMPLATE, either("votes"), DEFAULTS, "tier: edge\nvotes: \"{{ tier == 'core' }}\""),
                playbook(TEMPLATE, either("'server' in parts"), DEFAULTS, "parts: [client]"),
                playbook(TEMPLATE, either("inventory_hostname == 'first'")),
                playbook(TEMPLATE, either("'brains' in group_names")),
                playbook(TEMPLATE, either("inventory_hostname in groups['brains']")),
                Map.of("nomad.json.j2", """
                        {"data_dir": "/d", "server": {"enabled": {{ votes | default(false) | lower }}, "heartbeat_grace": "77s"},
                         "client": {"enabled": {{ (not votes | default(false)) | lower }}, "max_kill_timeout": "9m"}}
                        """),
                playbook(
                        TEMPLATE,
                        either("votes"),
                        DEFAULTS,
                        "votes: no",
                        "site.yml",
                        "- hosts: masters:workers\n  roles: [agent]"),
                Map.of(
                        "main.tf",
                        ofTerraform.formatted("true"),
                        "n.tpl",
                        "%{ if p }\n" + SERVER + "%{ else }\n" + CLIENT + "%{ endif }"),
                Map.of(
                        "main.tf",
                        ofTerraform.formatted("\"worker\""),
                        "n.tpl",
                        "%{ if p == \"manager\" }\n" + SERVER + "%{ else }\n" + CLIENT + "%{ endif }"),
                Map.of(
                        "up.sh",
                        "if [ \"${ROLE:-client}\" = \"server\" ]; then\ncat > /etc/nomad.d/a.hcl <<EOF\n" + SERVER
                                + "EOF\nelse\ncat > /etc/nomad.d/a.hcl <<EOF\n" + CLIENT + "EOF\nfi\n"));
    }

    @ParameterizedTest
    @MethodSource("oneTemplateForBoth")
    void aTemplateIsRenderedForTheRoleThatItsDefaultLacks(Map<String, String> files) {
        Topology topology = like(files);

        assertBothRolesHaveTheirSettings(topology);
        assertThat(topology.nomadServers()).hasSize(3).noneMatch(node -> node.is(Role.NOMAD_CLIENT));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void serversAreClientsIfNoConditionKeepsThatFileFromThem(boolean hasPlaybook) {
        Map<String, String> files = playbook(
                TASKS,
                "- copy: {src: server.hcl, dest: /etc/nomad.d/}\n  when: tier == 'core'\n- copy: {src: client.hcl, dest: /etc/nomad.d/}",
                DEFAULTS,
                "tier: edge",
                "roles/agent/files/server.hcl",
                SERVER,
                "roles/agent/files/client.hcl",
                CLIENT);
        if (!hasPlaybook) {
            files.remove("site.yml");
        }
        Topology topology = like(files);

        assertBothRolesHaveTheirSettings(topology);
        assertThat(topology.nomadNodes())
                .extracting(NodeSpec::rolesLabel)
                .containsOnly("nomad-server+client", "nomad-client");
    }

    @Test
    void consulHasAVariableOfItsOwn() {
        Topology topology = like(playbook(
                TASKS,
                INSTALL + "- template: {src: consul.j2, dest: /etc/consul.d/consul.hcl}",
                TEMPLATE,
                either("votes"),
                "roles/agent/templates/consul.j2",
                "data_dir = \"/d\"\nserver = {{ stores | lower }}\nperformance { raft_multiplier = 2 }",
                DEFAULTS,
                "votes: no\nstores: no"));

        assertThat(topology.nodes()).extracting(NodeSpec::rolesLabel).hasSize(6);
        assertThat(topology.nodes())
                .allSatisfy(node -> assertThat(EffectiveSettings.of(topology, node, Agent.CONSUL)
                                .text("performance.raft_multiplier"))
                        .contains("2"));
    }

    @Test
    void theKindThatTheUserDoesNotNameHasTheDefaults() {
        assertBothRolesHaveTheirSettings(
                like(playbook(TEMPLATE, either("votes"), DEFAULTS, "votes: no"), "server:votes=true"));
    }

    private static List<Map<String, String>> twoWaysToAServer() {
        String blocks = "{%% if %s %%}\n" + SERVER + "{%% endif %%}\n{%% if %s %%}\n" + CLIENT + "{%% endif %%}";
        return List.of(
                playbook(TEMPLATE, blocks.formatted("votes", "works"), DEFAULTS, "votes: no\nworks: yes"),
                playbook(
                        TEMPLATE,
                        blocks.formatted("part in ['server', 'both']", "part != 'server'"),
                        DEFAULTS,
                        "part: client"));
    }

    @ParameterizedTest
    @MethodSource("twoWaysToAServer")
    void theUserChoosesWhetherServersAreClientsAndEachChoiceWorks(Map<String, String> files) {
        List<Topology> choices = String.valueOf(
                        catchThrowable(() -> like(files)).getMessage())
                .lines()
                .filter(line -> line.contains("--like-var server:"))
                .map(line -> like(
                        files,
                        Pattern.compile("--like-var (\\S+)")
                                .matcher(line)
                                .results()
                                .map(found -> found.group(1))
                                .toArray(String[]::new)))
                .toList();

        assertThat(choices).allSatisfy(RolesByVariablesTest::assertBothRolesHaveTheirSettings);
        assertThat(choices)
                .map(topology -> topology.nomadServers().getFirst().is(Role.NOMAD_CLIENT))
                .containsExactlyInAnyOrder(true, false);
    }

    private static List<Map<String, String>> foldersThatMakeOnlyOneRole() {
        return List.of(
                playbook(TEMPLATE, either("votes"), DEFAULTS, "votes: no", "hosts", "[workers]\none\n"),
                playbook(
                        TASKS,
                        INSTALL + "- copy: {src: s.hcl, dest: /etc/nomad.d/}\n  when: inventory_hostname == 'one'",
                        TEMPLATE,
                        "data_dir = \"/d\"",
                        "roles/agent/files/s.hcl",
                        SERVER,
                        "hosts",
                        "[boxes]\none\ntwo\n"),
                Map.of(
                        "main.tf",
                        "locals { a = templatefile(\"nomad.j2\", { p = false }) }",
                        "nomad.j2",
                        "%{ if p }\n" + SERVER + "%{ else }\n" + CLIENT + "%{ endif }"));
    }

    @ParameterizedTest
    @MethodSource("foldersThatMakeOnlyOneRole")
    void aFileThatMayBeForAStockAgentIsNamed(Map<String, String> files) {
        assertThat(LikeSummary.brief(like(files)))
                .anyMatch(line -> line.matches("assumed: .*stock Nomad [^;]*nomad\\.j2.*"));
    }

    @Test
    void aFileThatTurnsARoleOffIsNotNamedForIt() {
        assertThat(LikeSummary.brief(like(Map.of("nomad.hcl", CLIENT + "server {\n enabled = false\n}"))))
                .noneMatch(line -> line.matches("assumed: .*nomad\\.hcl.*"));
    }
}
