package io.nonet.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.topology.settings.internal.ConfigurationFiles;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigurationFileTest {
    @Test
    void appliesToAllNodesThatRunTheAgent() {
        assertThat(ConfigurationFiles.of(Agent.CONSUL, "x.hcl", "log_level = \"WARN\"")
                        .roles())
                .containsExactly(Role.values());
        assertThat(ConfigurationFiles.of(Agent.NOMAD, "x.hcl", "log_level = \"WARN\"")
                        .roles())
                .containsExactly(Role.NOMAD_SERVER, Role.NOMAD_CLIENT);
    }

    @Test
    void appliesToTheGivenRole() {
        var file = ConfigurationFiles.read(Agent.NOMAD, "nomad-client=a/b.json", path -> "{\"client\": {}}");

        assertThat(file.roles()).containsExactly(Role.NOMAD_CLIENT);
        assertThat(file.name()).isEqualTo("a/b.json");
        assertThat(ConfigurationFiles.read(Agent.NOMAD, "./a=b.hcl", path -> "client {}")
                        .name())
                .isEqualTo("./a=b.hcl");
    }

    @Test
    void refusesUnknownRolesAndThoseWithoutTheAgent() {
        assertThatThrownBy(() -> ConfigurationFiles.read(Agent.NOMAD, "client=x.hcl", path -> "client {}"))
                .isInstanceOf(TopologyException.class)
                .hasMessage("the role in client=x.hcl: expected one of nomad-server, nomad-client, found client");
        assertThatThrownBy(() -> ConfigurationFiles.read(Agent.NOMAD, "consul-server=x.hcl", path -> "client {}"))
                .hasMessage("x.hcl: expected a role that runs nomad, found consul-server");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "CONSUL | ports { https = 1 }                         | 1 | ports",
                "CONSUL | ports \"https\" { a = 1 }                   | 1 | ports",
                "CONSUL | \\n\\n\"ports\" = { }                       | 3 | ports",
                "CONSUL | {\\n\"log_level\": \"x\",\\n\"Encrypt\": 1} | 3 | Encrypt",
                "CONSUL | acl {\\n default_policy = \"deny\" }          | 2 | acl.default_policy",
                "CONSUL | a = [1, {b = 2}, \"]\"] # }\\n tls {}       | 2 | tls",
                "CONSUL | a = \"${f(\"{x}\")}\" encrypt = 1           | 1 | encrypt",
                "CONSUL | a = <<-E\\n b = {\\n  E\\nnode_name = 1     | 4 | node_name",
                "CONSUL | a = -1.5e-3 b = true /* \" */ data_dir = 1  | 1 | data_dir",
                "NOMAD  | client { cgroup_parent = \"x\" }            | 1 | client.cgroup_parent",
                "NOMAD  | client { options { \"driver.allowlist\" = 1 } } | 1 | client.options.driver.allowlist",
                "NOMAD  | {\"server\": [{\"enabled\": true}]}         | 1 | server.enabled"
            })
    void refusesReservedKeysWithTheirLine(Agent agent, String escaped, int line, String key) {
        assertThatThrownBy(() -> ConfigurationFiles.of(agent, "x.hcl", unescaped(escaped)))
                .isInstanceOf(TopologyException.class)
                .hasMessageContaining("x.hcl:" + line + ": " + key + " ");
    }

    @Test
    void namesAllRefusedKeysAtOnce() {
        String text =
                "data_dir = \"/x\"\nlog_level = \"WARN\"\nclient {\nenabled = true\nserver_join { retry_join = [\"SECRET\"] }\n}";

        assertThatThrownBy(() -> ConfigurationFiles.of(Agent.NOMAD, "x.hcl", text))
                .hasMessageContainingAll("x.hcl:1: data_dir", "x.hcl:4: client.enabled", "x.hcl:5: client.server_join")
                .hasMessageNotContainingAny("log_level", "SECRET");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "CONSUL | performance { raft_multiplier = 5 } leave_on_terminate = true retry_interval = \"9s\"",
                "NOMAD  | server { raft_multiplier = 2 server_join { retry_max = 3 } } leave_on_interrupt = true",
                "NOMAD  | consul { client_auto_join = true } client { reserved { reserved_ports = \"22\" } }"
            })
    void acceptsBehaviour(Agent agent, String text) {
        assertThat(ConfigurationFiles.of(agent, "x.hcl", text).text()).isEqualTo(text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "# ports {}\n// tls {}\n/* encrypt = 1 */",
                "node_meta { ports = \"encrypt = 1\", tls = \"\\\"\" }",
                "a = [0x1F, 017, -3, 1., .5, 2.5E+3, true, false]",
                "{\"a\": null}",
                "node_meta = { a = <<E\nports {\nE\n}",
                "{\"node_meta\": {\"a\": \"${\"}, \"limits\": {}}",
                "telemetry { prefix_filter = [\"+x\", \"-y\"] }\r\nlimits { http_max_conns_per_client = 400 }\r\n"
            })
    void ignoresReservedKeysInCommentsStringsAndOtherBlocks(String text) {
        assertThat(ConfigurationFiles.of(Agent.CONSUL, "x.hcl", text).text()).isEqualTo(text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"a = \"", "a {", "}", "a =", "a", "[1]", "<html>", "a = ]", "\"\\x70orts\" = 1", "{]", "/*"})
    void refusesInvalidSyntax(String text) {
        assertThatThrownBy(() -> ConfigurationFiles.of(Agent.CONSUL, "x.hcl", text))
                .isInstanceOf(TopologyException.class)
                .hasMessageStartingWith("x.hcl:1: expected ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a = SECRET", "a = [1, SECRET]", "a = 8f3a-SECRET", "a = trueSECRET", "a \"SECRET\\\\\""})
    void refusesAValueWithoutQuotationMarksAndDoesNotShowIt(String text) {
        assertThatThrownBy(() -> ConfigurationFiles.of(Agent.CONSUL, "x.hcl", text))
                .hasMessageStartingWith("x.hcl:1: expected ")
                .hasMessageNotContaining("SECRET");
    }

    @Test
    void refusesFilesThatAgentsIgnore() {
        assertThatThrownBy(() -> ConfigurationFiles.of(Agent.CONSUL, "x.yaml", "a: 1"))
                .hasMessageContaining("ends with .hcl or .json");
        assertThatThrownBy(() -> ConfigurationFiles.of(Agent.CONSUL, "x.hcl", " \n"))
                .hasMessage("x.hcl: expected at least one key, found an empty file");
        assertThatThrownBy(() -> ConfigurationFiles.of(Agent.CONSUL, "x.hcl", "a\0=\0"))
                .hasMessageContaining("expected text in UTF-8");
    }

    @Test
    void toStringOmitsTheText() {
        assertThat(ConfigurationFiles.of(Agent.CONSUL, "x.hcl", "token = \"secret\""))
                .asString()
                .contains("x.hcl")
                .doesNotContain("secret");
    }

    /** Puts random harmless text before a reserved key, and checks that only the reserved key is refused. */
    @Test
    void findsAReservedKeyAfterAnyOtherValue() {
        List<String> harmless = List.of(
                "# tls { \"\n",
                "// \" {\n",
                "/* ports = { \" */ ",
                "a = \"b } # /* \\\" //\" ",
                "a = \"${b(\"{}\")} {\" ",
                "a \"label\" { b = [1, { tls = 2 }, \"]\"] } ",
                "a = <<END\n } \" ENDS /*\nEND\n",
                "a-b = -1.5 ",
                "é = true, ");
        Random random = new Random(7);
        for (int i = 0; i < 2000; i++) {
            var text = new StringBuilder();
            random.ints(random.nextInt(8), 0, harmless.size()).forEach(n -> text.append(harmless.get(n)));
            String before = text.toString();

            assertThat(ConfigurationFiles.of(Agent.CONSUL, "x.hcl", before + "z = 1")
                            .name())
                    .isEqualTo("x.hcl");
            assertThatThrownBy(() -> ConfigurationFiles.of(Agent.CONSUL, "x.hcl", before + "tls {}"))
                    .as(before)
                    .hasMessageContaining(": tls ");
        }
    }

    private static String unescaped(String text) {
        return text.replace("\\n", "\n");
    }
}
