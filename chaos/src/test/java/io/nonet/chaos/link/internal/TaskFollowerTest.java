package io.nonet.chaos.link.internal;

import static io.nonet.chaos.link.internal.TestingClient.ELSEWHERE;
import static io.nonet.chaos.link.internal.TestingClient.OTHER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client says when it has not followed the tasks of an order for more than 10 s, and why. */
class TaskFollowerTest {
    @TempDir
    private Path folder;

    private TestingClient client;

    @BeforeEach
    void applyAnOrder() throws Exception {
        client = new TestingClient(folder);
        client.apply("f1", client.order("drop", "web"));
    }

    @Test
    void aFollowerThatWorksHasNothingToSay() throws Exception {
        client.roundAfter(9);
        moveInstance();
        client.roundAfter(9);

        assertThat(check()).isEmpty();
    }

    @Test
    void aFollowerThatHasDiedIsNoticed() throws Exception {
        client.pass(10);
        assertThat(check()).isEmpty();

        client.pass(1);
        assertThat(check()).contains("11 s", "did not run");
    }

    @Test
    void rulesThatNftKeepsRefusingAreNoticedWithItsReason() throws Exception {
        client.write("nft-refuses", "Error: Could not process rule\nadd rule\n^^^");
        moveInstance();
        client.roundAfter(6);
        client.roundAfter(6);

        assertThat(check()).endsWith("Error: Could not process rule");
    }

    @Test
    void aToxiproxyThatStaysDownIsNoticed() throws Exception {
        client.apply("f1", client.order("proxy", "web"));
        client.write("toxiproxy-down", "");
        client.roundAfter(11);

        assertThat(check()).contains("Toxiproxy is down");
    }

    @Test
    void anAgentThatStaysSilentIsNoticedOnlyForOrdersThatAskIt() throws Exception {
        client.apply("f2", client.order("drop", "*"));
        client.delete("service-web");
        client.roundAfter(11);

        assertThat(check()).contains("agent.invalid/web");
        assertThat(client.run("check", "f2")).isEmpty();
    }

    @Test
    void aServiceWithoutInstancesIsNoError() throws Exception {
        client.list("db", ELSEWHERE);
        client.write("service-web", "null");
        client.roundAfter(9);
        client.roundAfter(9);

        assertThat(check()).isEmpty();
    }

    @Test
    void anErrorThatPassesInTimeRaisesNoAlarm() throws Exception {
        client.write("nft-refuses", "Error: No such file or directory");
        moveInstance();
        client.roundAfter(5);
        assertThat(check()).isEmpty();

        client.delete("nft-refuses");
        client.roundAfter(5);
        client.pass(5);
        assertThat(check()).isEmpty();
        assertThat(client.read("table")).contains("6000");
    }

    @Test
    void aMoveThatWasFollowedTooLateIsNotForgotten() throws Exception {
        client.delete("service-db");
        client.roundAfter(20);
        moveInstance();
        client.roundAfter(1);
        client.roundAfter(1);

        assertThat(check()).contains("21 s", "agent.invalid/db");
    }

    @Test
    void aGapInWhichNothingMovedIsForgotten() throws Exception {
        client.roundAfter(600);

        assertThat(check()).isEmpty();
    }

    @Test
    void aMachineThatWasOffHasMissedNothing() throws Exception {
        client.write("boot_id", "second");
        moveInstance();
        client.roundAfter(600);

        assertThat(check()).isEmpty();
    }

    @Test
    void aStateThatCannotBeSavedIsAnError() throws Exception {
        Files.createDirectory(folder.resolve("state.new"));

        assertThatThrownBy(() -> client.run("remove", "f1")).hasMessageContaining("state:");
    }

    @Test
    void theHostLearnsOfADeadFollowerBrokenScriptsAndMissingRules() throws Exception {
        List<String> check = List.of("sh", "-c", TaskTraffic.CHECK, "./", "f1");
        // This command has the real clock, by which the order is decades old.
        assertThat(client.exec(check)).contains("did not run");

        client.write("state", "{");
        assertThat(client.exec(check)).contains("scripts fail");

        client.delete("table");
        assertThat(client.exec(check)).contains("rules are gone");
    }

    private void moveInstance() throws IOException {
        client.list("db", ELSEWHERE, OTHER + ":6000");
    }

    private String check() throws Exception {
        return client.run("check", "f1");
    }
}
