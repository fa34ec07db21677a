package io.nonet.topology.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.topology.Agent;
import io.nonet.topology.profiles.internal.AgentText;
import io.nonet.topology.settings.internal.ConfigurationReader;
import io.nonet.topology.settings.internal.MissingValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StandInTextTest {
    private static final String SECRET = "hunter2";

    @Test
    void keepsTheFormOfATextWithItsMistakes() {
        String text = "{\n  \"limits\": {\"http_max_conns_per_client\": 400},\n  \"typo\": true,\n}";

        assertThat(of(Agent.CONSUL, text).text()).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            data_dir        | /srv/shop/consul                     | /tmp/\\S+
            data_dir        | state                                | [^/]+
            bind_addr       | {{ GetInterfaceIP `eth1` }}          | 198\\.18\\.[\\d.]+
            advertise_addr  | fd00::1                              | 198\\.18\\.[\\d.]+
            license_path    | https://shop.example:8200/v1         | https://198\\.18\\.[\\d.]+:8200
            acl_token       | 3f2b1c1e-1111-2222-3333-444455556666 | 0{8}-[-\\d]+
            acl_token       | 12345                                | nonet-\\S+
            tls_min_version | TLSv1_2                              | TLSv1_2
            log_level       | DEBUG                                | DEBUG
            """)
    void aValueOfTheSiteGetsOneOfItsKind(String key, String value, String expected) {
        assertThat(value(key + " = \"" + value + "\"")).matches(expected);
    }

    @Test
    void aGossipKeyKeepsItsSize() {
        String key = Base64.getEncoder().encodeToString("twenty bytes of text".getBytes(UTF_8));

        assertThat(Base64.getDecoder().decode(value("encrypt = \"" + key + "\"")))
                .hasSize(20)
                .isNotEqualTo(Base64.getDecoder().decode(key));
    }

    @Test
    void equalValuesStayEqual() {
        List<String> values = ConfigurationReader.read(
                        "",
                        of(Agent.CONSUL, "retry_join = [\"a.example\", \"b.example\", \"a.example\"]")
                                .text())
                .get(0)
                .values();

        assertThat(values.get(0)).isEqualTo(values.get(2)).isNotEqualTo(values.get(1));
    }

    @Test
    void noSecretIsLeftAndEachSettingKeepsItsLine() {
        List<String> parts = new ArrayList<>(List.of(
                "# the token is X",
                "/* X\n X */",
                "acl {\n tokens { agent = \"X\" }\n}",
                "encrypt = \"X\" // X",
                "node_meta { owner = \"X\" }",
                "watches = [{ type = \"key\", args = [\"-p\", \"X\"] }]",
                "unknown = <<END\nX\nX\nEND",
                "recursors = [\"X.example\",\n \"10.1.2.3\"]"));
        Random random = new Random(1);
        for (int round = 0; round < 200; round++) {
            Collections.shuffle(parts, random);
            String text = String.join("\n", parts.subList(0, 1 + random.nextInt(parts.size())))
                    .replace("X", SECRET);
            String replaced = of(Agent.CONSUL, text).text();

            assertThat(replaced).doesNotContain(SECRET, "10.1.2.3");
            assertThat(ConfigurationReader.read("", replaced).toString())
                    .isEqualTo(ConfigurationReader.read("", text).toString());
        }
    }

    @Test
    void jsonStaysValidWithoutAnyOfItsMembers() throws IOException {
        StandInText file =
                of(Agent.CONSUL, "{\"a\": 1, \"b\": {\"c\": [1, 2],\n\"d\": null}, \"e\": [{\"f\": true}], \"g\": 2}");
        List<ConfigurationReader.Piece> members = file.members();
        for (int chosen = 0; chosen < 1 << members.size(); chosen++) {
            int bits = chosen;
            String rest = file.without(member -> (bits >> members.indexOf(member) & 1) == 1)
                    .text();

            assertThat(new ObjectMapper().readTree(rest).isObject()).as(rest).isTrue();
            assertThat(rest).hasSameSizeAs(file.text());
        }
    }

    @Test
    void whatATemplateLeavesOpenIsLeftOut() {
        String placeholder = MissingValue.of("x");
        String text =
                "name = \"X\"\ntls {\n http = true\n ca_file = \"X\"\n}\nclient {\n enabled = true\n host_volume \"a\" { path = \"X\" }\n}";

        assertThat(of(Agent.NOMAD, text.replace("X", placeholder)).text())
                .contains("enabled = true", "path = \"/tmp/")
                .doesNotContain(placeholder, "name", "tls");
    }

    private static String value(String text) {
        return ConfigurationReader.read("", of(Agent.CONSUL, text).text())
                .get(0)
                .text();
    }

    private static StandInText of(Agent agent, String text) {
        AgentText source = new AgentText("agent", "agent", "", AgentText.Use.FOUND, AgentText.Line.of(text), Set.of());
        return StandInText.of(agent, 1, source, new StandInValues(agent));
    }
}
