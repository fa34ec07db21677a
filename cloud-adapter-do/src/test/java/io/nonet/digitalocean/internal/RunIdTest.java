package io.nonet.digitalocean.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.topology.Role;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RunIdTest {
    private static final RunId ID = new RunId("a-b", Instant.parse("2030-01-02T03:04:05Z"), "00ff");
    private static final Instant EXPIRES = Instant.ofEpochSecond(1893567845);

    @Test
    void parsesItsOwnText() {
        assertThat(ID).hasToString("a-b-20300102-030405-00ff");
        assertThat(RunId.parse(ID.toString())).contains(ID);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "nonet",
                "unknown",
                "a-20300102-030405",
                "a-20300102-030405-00FF",
                "a-20300230-030405-00ff",
                "-20300102-030405-00ff",
                "a-20300102-030405-00ff ",
                "a_b-20300102-030405-00ff"
            })
    void parsesNoOtherText(String text) {
        assertThat(RunId.parse(text)).isEmpty();
    }

    @Test
    void namesOfResourcesContainRunAndExpiry() {
        String name = ID.resourceName(EXPIRES);
        assertThat(name).isEqualTo("nonet-run-a-b-20300102-030405-00ff-expires-1893567845");
        assertThat(RunId.ofResourceName(name)).contains(ID);
        assertThat(RunId.expiryOfResourceName(name)).contains(EXPIRES);
        assertThat(RunId.ofResourceName("nonet-run-of-somebody-else")).isEmpty();
        assertThat(RunId.ofResourceName(name + "-old")).isEmpty();
        assertThat(RunId.expiryOfResourceName(name + "-old")).isEmpty();
    }

    @Test
    void hasNoTagThatProductionClustersUse() {
        assertThat(ID.tags(Role.CONSUL_SERVER, EXPIRES))
                .containsExactly(
                        "nonet",
                        "nonet:run-a-b-20300102-030405-00ff",
                        "nonet:expires-1893567845",
                        "nonet:role-consul-server")
                .allMatch(tag -> tag.matches("[a-zA-Z0-9_:-]{1,255}"));
        assertThat(RunId.isSharedTag("nonet-docs")).isFalse();
        assertThat(RunId.isSharedTag("nonet:run-unknown")).isFalse();
    }
}
