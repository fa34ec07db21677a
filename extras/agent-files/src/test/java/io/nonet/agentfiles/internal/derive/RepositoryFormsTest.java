package io.nonet.agentfiles.internal.derive;

import static io.nonet.agentfiles.internal.derive.DerivedClusterTest.CLIENT;
import static io.nonet.agentfiles.internal.derive.DerivedClusterTest.SERVER;
import static io.nonet.agentfiles.internal.derive.DerivedClusterTest.like;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.agentfiles.internal.AgentFilesReader;
import io.nonet.topology.Agent;
import io.nonet.topology.Driver;
import io.nonet.topology.Layout;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.EffectiveSettings;
import io.nonet.topology.internal.LikeSummary;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The forms in which operators keep their agents' files. */
class RepositoryFormsTest {
    private static final String BOTH_ROLES = """
            data_dir = "{{ folder }}"
            {% if is_server %}
            server {
              enabled = true
              bootstrap_expect = {{ groups['servers'] | length }}
              heartbeat_grace = "{{ grace }}"
            }
            {% else %}
            client { enabled = true servers = [{% for h in groups['servers'] %}"{{ hostvars[h].ip }}",{% endfor %}] }
            {% endif %}
            """;

    private static final Map<String, String> ANSIBLE = Map.of(
            "site.yml", "- hosts: all\n  roles: [nomad]\n",
            "hosts.ini", "[servers]\ncore\n[workers]\nwork[1:2]\n[servers:vars]\nis_server=true\n",
            "group_vars/servers.yml", "grace: 44s\n",
            "host_vars/work2.yml", "raw: yes\n",
            "roles/nomad/defaults/main.yml", "is_server: no\ngrace: 1s\nraw: no\n",
            "roles/nomad/tasks/main.yml", """
                    - template: src=nomad.hcl.j2 dest=/etc/nomad.d/nomad.hcl
                    - ansible.builtin.copy: {src: raw.hcl, dest: /etc/nomad.d/}
                      when: raw | bool
                    """,
            "roles/nomad/templates/nomad.hcl.j2", BOTH_ROLES,
            "roles/nomad/files/raw.hcl", "plugin \"raw_exec\" { config { enabled = true } }",
            "roles/nomad/files/unused.hcl", "data_dir = \"/d\"\nleave_on_interrupt = true");

    private static Topology with(Map<String, String> files, String... values) {
        return AgentFilesReader.ofTexts("ours", files, List.of(values));
    }

    private static Optional<String> ofServer(Topology topology, String key) {
        return EffectiveSettings.of(topology, topology.nomadServers().get(0), Agent.NOMAD)
                .text(key);
    }

    private static Optional<String> ofClient(Topology topology, String key) {
        return EffectiveSettings.of(topology, topology.nomadClients().get(0), Agent.NOMAD)
                .text(key);
    }

    @Test
    void eachHostOfAnInventoryGetsWhatThePlaybookInstalls() {
        Topology topology = with(ANSIBLE);

        assertThat(topology.nomadServers()).hasSize(1);
        assertThat(topology.nomadClients()).hasSize(2);
        assertThat(topology.nomadClients(Driver.RAW_EXEC)).hasSize(1);
        assertThat(ofServer(topology, "server.heartbeat_grace")).contains("44s");
        assertThat(ofServer(topology, "leave_on_interrupt")).isEmpty();
        assertThat(ofServer(with(ANSIBLE, "grace=5s"), "server.heartbeat_grace"))
                .contains("5s");
    }

    @Test
    void aWordWithinANameGivesNoRole() {
        String volume = "client { host_volume \"sql\" { path = \"/s\" } max_kill_timeout = \"5m\" }";
        for (String name : List.of("sqlserver-volume.hcl", "observer.hcl", "file-server.hcl")) {
            Topology topology = like("server.hcl", SERVER, "client.hcl", CLIENT, name, volume);

            assertThat(ofClient(topology, "client.max_kill_timeout")).as(name).contains("5m");
        }
        Topology topology =
                like("server.hcl", SERVER, "client.hcl", CLIENT, "workers.hcl", "server { heartbeat_grace = \"9s\" }");
        assertThat(ofServer(topology, "server.heartbeat_grace")).contains("9s");
    }

    @ParameterizedTest
    @ValueSource(strings = {"client-%d.hcl", "host%d/nomad.d/nomad.hcl", "hosts/n%d/nomad.hcl"})
    void manyMachinesThatAreAlikeBecomeAFew(String name) {
        Map<String, String> files = new HashMap<>(Map.of("core/nomad.d/server.hcl", SERVER));
        for (int i = 0; i < 200; i++) {
            files.put(
                    name.formatted(i),
                    "name = \"n%d\"\nclient { enabled = true node_class = \"%s\" meta { rack = \"r%1$d\" } }"
                            .formatted(i, i == 177 ? "rare" : "usual"));
        }

        assertThat(with(files).nomadClients())
                .map(node -> node.client().nodeClass().orElseThrow())
                .containsExactlyInAnyOrder("usual", "usual", "usual", "rare");
        assertThat(with(files).toBuilder().layout(Layout.THREE).build().nodes()).hasSize(3);
    }

    @Test
    void asksWhichOfTwoInventories() {
        Map<String, String> files = new HashMap<>(ANSIBLE);
        files.put("staging", ANSIBLE.get("hosts.ini").replace("[1:2]", "[1:3]"));

        assertThatThrownBy(() -> with(files))
                .hasMessageContainingAll("inventory_file=hosts.ini", "inventory_file=staging");
        assertThat(with(files, "inventory_file=staging").nomadClients()).hasSize(3);
    }

    @Test
    void asksForARoleAndATimerAndForNothingElse() {
        Map<String, String> files = Map.of("nomad.hcl.j2", BOTH_ROLES + "datacenter = \"{{ site }}\"");

        assertThatThrownBy(() -> with(files))
                .hasMessageContainingAll("is_server", "grace", "nomad.hcl.j2:6")
                .message()
                .doesNotContain("site", "folder:", "groups");
        Topology topology = with(files, "server:is_server=true", "client:is_server=false", "grace=1m");
        assertThat(topology.nodes()).extracting(NodeSpec::rolesLabel).containsOnly("nomad-server", "nomad-client");
        assertThat(ofServer(topology, "server.heartbeat_grace")).contains("1m");
        assertThat(LikeSummary.brief(topology))
                .anyMatch(line -> line.contains("site") && line.contains("nomad.hcl.j2:11"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "acl { enabled = $WANTED }",
                "client { max_kill_timeout = \"${WANTED}\" }",
                "client { max_kill_timeout = \"__WANTED__\" }",
                "leave_on_interrupt = WANTED",
                "{{ WANTED }}",
                "client {\n{% if WANTED %}\ndrain_on_shutdown {}\n{% endif %}\n}",
                "plugin \"docker\" { config { allow_caps = [\n\"kill\",\n%{ if WANTED }\n\"all\"\n%{ endif }\n] } }"
            })
    void guessesNoTimerOrPermission(String text) {
        assertThatThrownBy(() -> like("nomad.hcl", SERVER + CLIENT + text)).hasMessageContaining("WANTED: ");
    }

    @Test
    void terraformGivesCloudInitItsValues() {
        Topology topology = like(
                "main.tf",
                        "module \"a\" {\n source = \"./vm\"\n grace = \"${var.seconds}s\"\n}\nvariable \"seconds\" { default = 1 }",
                "terraform.tfvars", "seconds = 70",
                "vm/main.tf",
                        "resource \"x\" \"y\" {\n user_data = templatefile(\"${path.module}/init.yml\", {\n grace = var.grace\n ip = x.z.ip\n })\n}",
                "vm/init.yml", """
                        #cloud-config
                        write_files:
                          - content: |
                              bind_addr = "${ip}"
                              server { enabled = true heartbeat_grace = "${grace}" }
                            path: /etc/nomad.d/nomad.hcl
                          - path: /etc/docker/daemon.json
                            content: |
                              { "debug": ${debug} }
                        """);

        assertThat(ofServer(topology, "server.heartbeat_grace")).contains("70s");
        assertThat(LikeSummary.listing(topology)).anyMatch(line -> line.matches(" +5 .*heartbeat_grace.*"));
    }

    @Test
    void aScriptWritesTheFilesOfItsMachine() {
        Topology topology = like("server.hcl", SERVER.replace("3", "HOW_MANY"), "install.sh", """
                #!/bin/sh
                WAIT="${WAIT:-9s}"
                DRAIN=no
                sed -i 's/HOW_MANY/5/g' server.hcl
                cat <<EOF | sudo tee /etc/nomad.d/nomad.hcl >/dev/null
                client { enabled = true max_kill_timeout = "$WAIT" servers = ["$(hostname -I)"] }
                EOF
                if [ "$DRAIN" = yes ]; then
                  echo 'leave_on_interrupt = true' >> /etc/nomad.d/nomad.hcl
                else
                  echo 'leave_on_terminate = true' >> /etc/nomad.d/nomad.hcl
                fi
                """);

        assertThat(topology.nomadServers()).hasSize(5);
        assertThat(ofClient(topology, "client.max_kill_timeout")).contains("9s");
        assertThat(ofClient(topology, "leave_on_interrupt")).isEmpty();
        assertThat(ofClient(topology, "leave_on_terminate")).contains("true");
    }

    @Test
    void bothFoldersOfARoleAreOne() {
        Topology topology = like(
                "roles/consul/files/server.hcl", "server = true",
                "roles/consul/templates/consul.hcl", "data_dir = \"/d\"\nperformance { raft_multiplier = 2 }");

        assertThat(topology.nodes())
                .allSatisfy(node -> assertThat(EffectiveSettings.of(topology, node, Agent.CONSUL)
                                .text("performance.raft_multiplier"))
                        .contains("2"));
    }

    @Test
    void onlyWhatAnAgentWouldLoadCounts() {
        Topology topology = like(
                "core/nomad.d/nomad.hcl", SERVER,
                "work/nomad.d/nomad.hcl", "client { enabled = true servers = [\"a\"] }",
                "work/nomad.d/off/raw.hcl", "plugin \"raw_exec\" { config { enabled = true } }",
                "helper.hcl", "enable_debug = true\nconsul { address = \"a\" }\nvault { renew_token = false }",
                "nomad/daemon.json", "{ \"mirrors\": {{ mirrors }} }",
                "proxy/site.conf.j2", "server {\n  listen {{ port }};\n}");

        assertThat(topology.drivers()).doesNotContain(Driver.RAW_EXEC);
        assertThat(topology.hasConsul()).isFalse();
        assertThat(ofClient(topology, "enable_debug")).isEmpty();
    }

    @Test
    void contentDecidesBeforeTheName() {
        assertThat(ofClient(
                        like("server.hcl", SERVER, "client.hcl", CLIENT, "consul.hcl", "consul { timeout = \"20s\" }"),
                        "consul.timeout"))
                .contains("20s");
    }

    @Test
    void asksWhichOfTwoClustersButTakesTheMachinesOfOne() {
        assertThatThrownBy(() ->
                        like("east/s.hcl", SERVER, "east/c.hcl", CLIENT, "west/s.hcl", SERVER, "west/c.hcl", CLIENT))
                .hasMessageContainingAll("ours/east", "ours/west");
        assertThat(like("a/nomad.hcl", SERVER + CLIENT, "b/nomad.hcl", SERVER + CLIENT, "c/nomad.hcl", SERVER + CLIENT)
                        .nodes())
                .hasSize(3);
    }

    @Test
    void eachFileReachesTheNodeAndNomadKeepsAnEarlierTrue() {
        Topology topology = like(
                "nomad.d/90.hcl",
                "leave_on_interrupt = false\nacl { enabled = false }\nclient { drain_on_shutdown {} }",
                "nomad.d/10.hcl",
                SERVER + CLIENT + "leave_on_interrupt = true\nacl { enabled = true }");

        assertThat(EffectiveSettings.files(topology, topology.nodes().get(0), Agent.NOMAD)
                        .values())
                .filteredOn(text -> text.contains("leave_on_interrupt"))
                .satisfiesExactly(
                        first -> assertThat(first).contains("= true"),
                        second -> assertThat(second).contains("= false", "drain_on_shutdown {"));
        assertThat(topology.acl()).isTrue();
        assertThat(ofClient(topology, "leave_on_interrupt")).contains("true");
        assertThat(LikeSummary.brief(topology))
                .anyMatch(line -> line.startsWith("warning") && line.contains("90.hcl:1") && line.contains("90.hcl:2"));
    }

    @Test
    void nothingIsHonouredThatReachesNoNode() {
        Topology topology = like(
                "server.hcl",
                SERVER + "log_level = \"warn\"",
                "client.hcl",
                CLIENT + "server { heartbeat_grace = \"2m\" }");

        assertThat(ofServer(topology, "log_level")).isEmpty();
        assertThat(LikeSummary.listing(topology)).noneMatch(line -> line.contains("honoured"));
    }
}
