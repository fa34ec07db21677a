package io.nonet.trial.internal.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.agentfiles.internal.AgentFilesReader;
import io.nonet.topology.Topology;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A change of a file that the reader of agents' files has passed over must not look rehearsed. */
class ChangedFilesTest {
    private static final String TEMPLATE = "roles/nomad/templates/nomad.hcl.j2";
    private static final String TASKS = "roles/nomad/tasks/main.yml";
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

    @ParameterizedTest
    @ValueSource(
            strings = {
                "roles/nomad/templates/disk.j2",
                "roles/nomad/files/nomad.service",
                "group_vars/all.yml",
                "filter_plugins/own.py"
            })
    void aChangedFileThatWasNotReadIsADifference(String file) {
        String gated = AGENT + "{% if has_disk is defined %}\n{% include 'disk.j2' %}\n{% endif %}";
        AgentChange change = new AgentChange(
                like(playbook(TEMPLATE, gated, file, "a: 1")), like(playbook(TEMPLATE, gated, file, "a: 2")));

        assertThat(change.differences()).singleElement().satisfies(one -> {
            assertThat(one.isRehearsed()).isFalse();
            assertThat(one.words()).contains(file, "has_disk");
        });
    }

    @Test
    void aJobThatChangesWithASettingIsNoGap() {
        AgentChange change = new AgentChange(
                like(playbook("nomad/web.hcl", "job \"a\" {}")),
                like(playbook("nomad/web.hcl", "job \"b\" {}", TEMPLATE, AGENT.replace("10s", "20s"))));

        assertThat(change.differences()).map(AgentDifference::isRehearsed).containsExactly(true);
    }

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
}
