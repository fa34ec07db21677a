package io.nonet.agentfiles.internal.derive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.nonet.agentfiles.internal.AgentFilesReader;
import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.EffectiveSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What writes or edits an agent's file is followed or refused, and the advice of a refusal works. */
class FollowOrRefuseTest {
    private static final String TASKS = "roles/nomad/tasks/main.yml";
    private static final String TEMPLATE = "roles/nomad/templates/nomad.hcl.j2";
    private static final String INSTALL = "- template: {src: nomad.hcl.j2, dest: /etc/nomad.d/nomad.hcl}\n";
    private static final String AGENT = """
            data_dir = "/d"
            client { enabled = true }
            server {
              enabled = true
              bootstrap_expect = 1
              heartbeat_grace = "10s"
            }
            """;

    private static Map<String, String> playbook(String... pathsAndTexts) {
        Map<String, String> files = new HashMap<>(Map.of(
                "site.yml",
                "- hosts: all\n  roles: [nomad]\n",
                "hosts",
                "[servers]\none\n",
                TASKS,
                INSTALL,
                TEMPLATE,
                AGENT));
        for (int i = 0; i < pathsAndTexts.length; i += 2) {
            files.put(pathsAndTexts[i], pathsAndTexts[i + 1]);
        }
        return files;
    }

    private static Topology like(Map<String, String> files, String... values) {
        return AgentFilesReader.ofTexts("ours", files, List.of(values));
    }

    private static Optional<String> grace(Map<String, String> files, String... values) {
        Topology topology = like(files, values);
        return EffectiveSettings.of(topology, topology.nomadServers().get(0), Agent.NOMAD)
                .text("server.heartbeat_grace");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "lineinfile: {path: /etc/nomad.d/nomad.hcl, regexp: _grace, line: 'heartbeat_grace = \"77s\"'}",
                "ansible.builtin.replace: path=/etc/nomad.d/nomad.hcl regexp=10s replace=77s",
                "blockinfile: {path: /etc/nomad.d/z.hcl, create: yes, block: 'server { heartbeat_grace = \"77s\" }'}",
                "copy: {dest: /etc/nomad.d/z.hcl, content: 'server { heartbeat_grace = \"{{ 70 + 7 }}s\" }'}"
            })
    void followsAnEdit(String task) {
        assertThat(grace(playbook(TASKS, INSTALL + "- " + task))).contains("77s");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/etc/nomad", "/etc/nomad.conf", "/opt/nomad/config/", "'{{ folder }}/nomad.hcl'"})
    void findsTheFileWhereverItIsInstalled(String path) {
        assertThat(grace(playbook(
                        TASKS,
                        "- template: {src: n.hcl, dest: " + path + "}\n  vars: {grace: 77s}",
                        "roles/nomad/templates/n.hcl",
                        AGENT.replace("10s", "{{ grace }}"))))
                .contains("77s");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "shell: sed -i s/10s/77s/ /etc/nomad.d/nomad.hcl",
                "command: cp /tmp/more.hcl /etc/nomad.d/",
                "shell: {cmd: 'echo x >> nomad.hcl', chdir: /etc/nomad.d}",
                "get_url: {url: 'https://example.com/x', dest: /etc/nomad.d/x.hcl}",
                "unarchive: {src: all.tgz, dest: /etc/nomad.d}",
                "copy: {src: /tmp/x.hcl, dest: /etc/nomad.d/x.hcl, remote_src: yes}",
                "template: {src: missing.j2, dest: /etc/nomad.d/x.hcl}",
                "lineinfile: {path: /etc/consul.d/consul.hcl, line: 'ui = true'}",
                "lineinfile: {path: /etc/nomad.d/nomad.hcl, regexp: '(.*)10s', line: '\\g<1>1m', backrefs: yes}",
                "somebody.tools.json_patch: {path: /etc/nomad.d/more.json, op: add}",
                "include_role: {name: somebody.consul}"
            })
    void refusesAnotherEditWithItsLine(String task) {
        assertThatThrownBy(() -> like(playbook(TASKS, INSTALL + "- " + task)))
                .hasMessageContainingAll(TASKS + ":2: ", "ssh HOST");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "command: nomad config validate /etc/nomad.d/nomad.hcl",
                "shell: nomad job run /opt/jobs/web.hcl > /tmp/answer.json",
                "stat: {path: /etc/nomad.d/nomad.hcl}",
                "lineinfile: {path: /etc/hosts, line: x}",
                "file: {path: /etc/nomad.d/nomad.hcl, mode: '0600'}",
                "{shell: 'rm /etc/nomad.d/nomad.hcl', when: false}"
            })
    void otherTasksAreNoObstacle(String task) {
        assertThat(grace(playbook(TASKS, INSTALL + "- " + task))).contains("10s");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '¦', quoteCharacter = '`', textBlock = """
            up.sh ¦ sudo sed -i 's/10s/77s/' /etc/nomad.d/nomad.hcl
            up.sh ¦ sed -i '/heartbeat_grace/d' $FOLDER/server.hcl
            up.sh ¦ curl -o /etc/nomad.d/more.hcl https://example.com/x
            up.sh ¦ cat more.txt >> /etc/nomad.d/nomad.hcl
            up.sh ¦ echo leave_on_interrupt = true >> /etc/nomad.d/nomad.hcl
            main.tf ¦ inline = ["jq .a x > /etc/consul.d/x.json"]
            tasks/main.yml ¦ - lineinfile: path=/etc/nomad.d/nomad.hcl line=x
            """)
    void refusesTheEditOfAScript(String file, String line) {
        assertThatThrownBy(() -> like(Map.of("server.hcl", AGENT, file, "# first\n" + line)))
                .hasMessageContaining(file + ":2: ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"how_long", "HOW_LONG", "TTLs_GRACE", "GR"})
    void followsAPlaceholderOfSed(String word) {
        assertThat(grace(Map.of(
                        "server.hcl",
                        AGENT.replace("10s", word),
                        "up.sh",
                        "T=77s\nsed -i \"s/" + word + "/$T/g\" /etc/nomad.d/server.hcl")))
                .contains("77s");
    }

    private static List<Map<String, String>> repositoriesThatLackSomething() {
        String varied = AGENT.replace("10s", "{{ grace }}");
        String edit =
                "- lineinfile: {path: /etc/nomad.d/nomad.hcl, regexp: _grace, line: 'heartbeat_grace = \"77s\"'}\n";
        return List.of(
                playbook(TEMPLATE, AGENT.replace("10s", "{{ pillar['the grace'] }}")),
                playbook(TEMPLATE, AGENT.replace("10s", "{{ lookup('env', 'GRACE') }}")),
                playbook(TEMPLATE, varied, "staging", "[servers]\ntwo\n"),
                playbook(TASKS, INSTALL + edit + "  when: ansible_is_slow"),
                playbook(
                        TEMPLATE,
                        varied,
                        TASKS,
                        "- set_fact: {grace: '{{ inventory_hostname }}'}\n  run_once: yes\n" + INSTALL),
                playbook(TASKS, INSTALL + "- block: [{command: 'false'}]\n  rescue:\n  " + edit),
                playbook("slow.yml", "- hosts: all\n  tasks:\n  " + edit),
                Map.of(
                        "main.tf",
                        "locals { a = templatefile(\"up.sh\", { text = templatefile(\"n.tpl\", { grace = var.x }) }) }",
                        "up.sh",
                        "cat > /etc/nomad.d/nomad.hcl <<EOF\n${text}\nEOF",
                        "n.tpl",
                        AGENT.replace("10s", "${grace}")),
                Map.of(
                        "main.tf",
                        "variable \"g\" { default = \"1s\" }\nlocals { a = templatefile(\"n.tpl\", { grace = var.g }) }",
                        "prod.tfvars",
                        "g = \"2s\"",
                        "n.tpl",
                        AGENT.replace("10s", "${grace}")));
    }

    @ParameterizedTest
    @MethodSource("repositoriesThatLackSomething")
    void oneMessageAsksForAllAndItsAdviceWorks(Map<String, String> files) {
        String message = String.valueOf(catchThrowable(() -> like(files)).getMessage());
        Map<String, String> answers = new HashMap<>();
        Pattern.compile("(?m)^ +(?:--like-var (\\w+)=(\\S+)$|([\\w.]+): \\S+ \\()")
                .matcher(message)
                .results()
                .forEach(found -> answers.put(
                        found.group(found.group(3) == null ? 1 : 3), found.group(3) == null ? found.group(2) : "77s"));

        assertThat(grace(
                        files, answers.entrySet().stream().map(Object::toString).toArray(String[]::new)))
                .as(message)
                .contains("77s");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '¦', quoteCharacter = '`', textBlock = """
            {{ wait | human_time }} ¦ human_time
            {{ '7s' | regex_replace('7', '77') }} ¦ regex_replace
            {{ wait | int(0) }}s ¦ filter int
            {{ lookup('file', wait) }} ¦ lookup file
            {{ range(3) | last }}s ¦ function range
            {{ '7s'.zfill(3) }} ¦ zfill
            {{ '1s' if wait is match('a') else '2s' }} ¦ test match
            {{ [1, 2][1:] | first }}s ¦ slice
            {{ 'a' - 1 }} ¦ operator -
            {{ {'a': 1}.b }} ¦ part b
            {{ ansible_search_path | first }} ¦ ansible_search_path
            {% set w %}7s{% endset %}{{ w }} ¦ set
            {% from 'all.j2' import w %}{{ w() }} ¦ import
            {% macro w(a=1 + 1) %}7s{% endmacro %}{{ w() }} ¦ macro w
            {% set w = [] %}{{ w.append(1) }}{{ w | first }} ¦ append
            {{ (wait | from_yaml).grace }} ¦ from_yaml
            $(cat /etc/wait) ¦ command
            """)
    void namesTheConstructThatItCannotComputeAndAsksForNoValue(String code, String construct) {
        assertThat(refusal(playbook(TEMPLATE, AGENT.replace("10s", code))))
                .anyMatch(line -> line.startsWith(TEMPLATE + ":6: ") && line.contains(construct))
                .noneMatch(line -> line.matches("[\\w.]+: .*"));
    }

    private static List<String> refusal(Map<String, String> files) {
        return String.valueOf(catchThrowable(() -> like(files)).getMessage())
                .lines()
                .skip(1)
                .map(String::strip)
                .toList();
    }

    private static List<Arguments> constructsElsewhere() {
        String varied = AGENT.replace("10s", "{{ grace }}");
        String ofTerraform = "locals {\n a = templatefile(\"n.tpl\", {\n grace = %s\n })\n}";
        return List.of(
                arguments(playbook(TEMPLATE, "{% set grace = 7 | pow(2) %}\n" + varied), TEMPLATE + ":1", "pow"),
                arguments(
                        playbook(TEMPLATE, "{% filter upper %}\n" + AGENT + "{% endfilter %}"),
                        TEMPLATE + ":1",
                        "filter"),
                arguments(playbook(TEMPLATE, AGENT + "{% include 'gone.j2' %}"), TEMPLATE + ":8", "gone.j2"),
                arguments(
                        playbook(TASKS, INSTALL + "  when: inventory_hostname is search('o')"), TASKS + ":2", "search"),
                arguments(playbook(TASKS, INSTALL + "  run_once: yes"), TASKS + ":1", "run_once"),
                arguments(playbook("site.yml", "- roles: [nomad]\n  hosts: '~o.*'"), "site.yml:2", "pattern"),
                arguments(
                        playbook(
                                "site.yml", "- hosts: all\n  vars_files: ['{{ \"a\" | realpath }}']\n  roles: [nomad]"),
                        "site.yml:2",
                        "realpath"),
                arguments(
                        playbook(TEMPLATE, varied, "group_vars/all.yml", "a: 1\ngrace: '{{ a | pow(2) }}'"),
                        "group_vars/all.yml:2",
                        "pow"),
                arguments(
                        Map.of(
                                "main.tf",
                                ofTerraform.formatted("format(\"%ds\", 7)"),
                                "n.tpl",
                                AGENT.replace("10s", "${grace}")),
                        "main.tf:3",
                        "format"),
                arguments(
                        Map.of("n.tftpl", AGENT.replace("10s", "${join(\"\", [for a in b : a])}")),
                        "n.tftpl:6",
                        "for expression"));
    }

    @ParameterizedTest
    @MethodSource("constructsElsewhere")
    void namesTheLineOfAConstructThatStandsElsewhere(Map<String, String> files, String place, String construct) {
        assertThat(refusal(files)).anyMatch(line -> line.contains(place) && line.contains(construct));
    }

    @Test
    void asksForTheVariableThatHasAConstructAndNotForOneThatGoesIntoIt() {
        Map<String, String> files = playbook(
                TEMPLATE,
                AGENT.replace("10s", "{{ grace }}"),
                "group_vars/all.yml",
                "grace: '{{ wait | human_time }}'");

        assertThat(refusal(files))
                .anyMatch(line -> line.startsWith("grace: "))
                .noneMatch(line -> line.startsWith("wait: "));
        assertThat(grace(files, "grace=77s")).contains("77s");
    }

    @Test
    void aResultDecidesNothingEvenThroughAnUnknownTest() {
        assertThat(grace(playbook(TASKS, "- command: id\n  register: seen\n" + INSTALL + "  when: seen is changed")))
                .contains("10s");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{{ 76 + ansible_play_hosts | length }}s",
                "{{ vars['wait'] }}",
                "{{ lookup('template', inventory_file | dirname ~ '/wait.j2') }}",
                "{{ lookup('template', ansible_config_file | dirname ~ '/wait.j2') }}",
                "{{ wait if ansible_role_name == 'nomad' and not ansible_diff_mode else '1s' }}"
            })
    void knowsWhatAnsibleSetsItself(String code) {
        assertThat(grace(playbook(
                        TEMPLATE,
                        AGENT.replace("10s", code),
                        "ansible.cfg",
                        "",
                        "wait.j2",
                        "{{ wait }}",
                        "group_vars/all.yml",
                        "wait: 77s")))
                .contains("77s");
    }

    @Test
    void knowsTheRootOfTerraform() {
        assertThat(grace(Map.of(
                        "main.tf", "module \"a\" {\n source = \"./vm\"\n}",
                        "vm/main.tf",
                                "locals { a = templatefile(\"${path.module}/n.tpl\", { grace = templatefile(\"${path.root}/wait.in\", {}) }) }",
                        "vm/n.tpl", AGENT.replace("10s", "${grace}"),
                        "wait.in", "77s")))
                .contains("77s");
    }

    @ParameterizedTest
    @ValueSource(strings = {"consul-server.json", "nomad.hcl", "consul/server.hcl"})
    void aBrokenFileWithAnAgentsNameIsAnError(String name) {
        assertThatThrownBy(() -> like(Map.of("core.hcl", AGENT, name, "{\n“server”: true\n}")))
                .hasMessageContaining(name + ":2");
    }

    @Test
    void aBraceEndsAListAsInHcl1() {
        assertThat(grace(Map.of("nomad.hcl", AGENT + "server {\n enabled_schedulers = [\"batch\",\n }\n}")))
                .contains("10s");
    }
}
