package io.nonet.chaos.link.internal;

import static io.nonet.chaos.link.internal.TestingClient.ON_HOST;
import static io.nonet.chaos.link.internal.TestingClient.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.cluster.internal.Gateways;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The rules for services that belong to no job: exposed ones, and those that are registered at an agent. */
class OwnServiceRulesTest {
    private TestingClient client;

    @BeforeEach
    void makeClient(@TempDir Path folder) throws IOException {
        client = new TestingClient(folder);
    }

    @Test
    void hitsAnAddressThatIsNoNodesOnlyIfATestHasExposedIt() throws Exception {
        client.write("service-db", """
                [{"ServiceID": "a", "ServiceAddress": "10.1.1.254", "ServicePort": 5432, "ServiceMeta": {"%s": "true"}},
                 {"ServiceID": "b", "ServiceAddress": "10.1.1.253", "ServicePort": 5432, "ServiceMeta": {}},
                 {"ServiceID": "c", "ServiceAddress": "10.1.1.252", "ServicePort": 5432, "ServiceMeta": null}]
                """.formatted(Gateways.META));
        client.apply("f1", client.order("drop", "web"));

        assertThat(dropped()).containsExactly("10.1.1.254:5432");
    }

    @Test
    void hitsTheCheckOnLocalhostOfAServiceThatIsNoTask() throws Exception {
        client.list("db", "", SELF + ":5432");
        client.apply("f1", client.order("drop", "*"));

        assertThat(dropped()).containsExactly(SELF + ":5432", "127.0.0.1:5432");
        assertThat(client.chain("mark_leaving")).contains("ct mark 0 ip daddr 127.0.0.1 ct mark set 3");
        assertThat(client.read("table")).contains("ct original ip daddr != { 10.1.1.0/24, 127.0.0.1 } return");
    }

    @Test
    void leavesLocalhostToTheTasksOfAnAllocation() throws Exception {
        client.list("db", ON_HOST, SELF + ":5432");
        client.apply("f1", client.order("drop", "*"));

        assertThat(dropped()).containsExactly(SELF + ":5432");
        assertThat(client.read("table")).doesNotContain("127.0.0.1");
    }

    @Test
    void fixedInstancesNeedNoAgentAndDoNotExpire() throws Exception {
        ObjectNode order = client.order("drop", "*");
        order.withObject("/calls/0/to").removeAll();
        order.withObject("/calls/0").putArray("fixed").add("10.1.1.254:5432");
        client.apply("f1", order);
        client.roundAfter(60);

        assertThat(dropped()).containsExactly("10.1.1.254:5432");
        assertThat(client.run("check", "f1")).isEmpty();
    }

    @Test
    void aNodeThatIsNoClientIsCheckedOnlyForTheOrdersThatItHas() throws Exception {
        client.apply("f1", client.order("drop", "*"));
        client.delete("table");
        String check = TaskTraffic.IF_ORDERED + TaskTraffic.CHECK;

        assertThat(client.exec(List.of("sh", "-c", check, "./", "f1"))).isEqualTo("its rules are gone");
        assertThat(client.exec(List.of("sh", "-c", check, "./", "f2"))).isEmpty();
    }

    private List<String> dropped() throws IOException {
        return client.chain("faults").stream()
                .filter(rule -> rule.endsWith(" drop"))
                .map(rule -> rule.replaceFirst(".* daddr (\\S+) ct original proto-dst (\\d+) drop", "$1:$2"))
                .toList();
    }
}
