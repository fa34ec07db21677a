package io.nonet.cli;

import static io.nonet.cli.DashboardTab.NO_FAULTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.architecture.Checkout;
import io.nonet.cli.internal.command.ExitCode;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.interactions.Actions;

/** {@code nonet up --dashboard} on a real cluster: injects and heals faults with the buttons of its page in Chromium, and reads the page. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DashboardIT {
    private static final Duration LAUNCHED = Duration.ofMinutes(3);
    private static final String NAME = "panel-" + UUID.randomUUID().toString().substring(0, 8);
    private static final String ADDRESS = "http://127.0.0.1:";

    @TempDir
    static Path folder;

    private static TestingCommand up;
    private static DashboardTab page;

    @BeforeAll
    static void launch() throws IOException, InterruptedException {
        Files.writeString(folder.resolve("small.yaml"), """
                consul-servers: 1
                nomad-servers: 3
                nomad-clients: 2
                drivers: [raw_exec]
                """);
        // The server that a test cuts off may be the leader, and the next one would wait five minutes for a dead
        // client.
        Files.writeString(folder.resolve("failover.hcl"), "server { failover_heartbeat_ttl = \"20s\" }");
        up = TestingCommand.start(
                folder,
                "up",
                "--name",
                NAME,
                "--config",
                "small.yaml",
                "--nomad-config",
                "nomad-server=failover.hcl",
                "--dashboard");
        page = new DashboardTab(NAME, up.line(ADDRESS, LAUNCHED));
    }

    @AfterAll
    static void remove() throws IOException, InterruptedException {
        try {
            if (page != null) {
                page.close();
            }
        } finally {
            up.end();
            nonet("down");
        }
    }

    @BeforeEach
    void open() {
        page.open();
    }

    @Test
    @Order(1)
    void buttonsPauseAnAgentAndHealItAndStayWhereTheyAre() throws IOException, InterruptedException {
        page.shows(NO_FAULTS, "");
        page.shows("#state", "✓ ready");
        Object places = page.places();
        WebElement pause = page.button("nomad-client-0", "consul", "Pause");

        pause.sendKeys(Keys.ENTER);
        page.shows("#faults", "pause nomad-client-0/consul – ");
        page.shows("#said", "f1 confirmed: ");
        page.eventually(() -> assertThat(page.card("nomad-client-0").getText()).contains("no answer", "f1 pause"));
        assertThat(page.card("nomad-client-1").getText()).doesNotContain("f1");
        assertThat(page.places()).isEqualTo(places);
        assertThat(page.driver.switchTo().activeElement()).isEqualTo(pause);

        assertThat(page.text("#lost")).isEmpty();
        nonet("exec", "nomad-client-0", "--", "sv", "cont", "consul");
        page.shows("#lost", "f1 is no longer in place on nomad-client-0");
        assertThat(page.places()).isEqualTo(places);

        page.driver.findElement(By.cssSelector("#faults button")).click();
        page.shows(NO_FAULTS, "");
        page.shows("#said", "f1 healed: ");
        page.shows("#state", "✓ ready");
        assertThat(page.text("#nodes")).doesNotContain("no answer", "f1");
    }

    @Test
    @Order(2)
    void aKilledClientHasTheProblemsOfNonetStatusAndARefusalStandsInItsCard() throws Exception {
        page.button("nomad-client-1", "nomad", "Kill").click();
        page.shows("#problems", "f2");
        page.shows("#said", "f2 confirmed: ");
        TestingCommand status = TestingCommand.start(folder, "status", "--name", NAME, "--json");
        assertThat(status.exitCode()).isEqualTo(ExitCode.FAILED);
        JsonNode problems =
                new ObjectMapper().readTree(status.output().toFile()).path("problems");
        List<String> told = new ArrayList<>();
        problems.forEach(problem -> told.add(problem.asText()));
        page.eventually(() -> assertThat(page.text("#problems").lines()).containsExactlyElementsOf(told));

        page.button("nomad-client-1", "nomad", "Pause").click();
        page.eventually(
                () -> assertThat(refusalIn("nomad-client-1")).contains("f2").doesNotContain("--name"));
        String seen = page.text("#seen-at");
        page.eventually(() -> assertThat(page.text("#seen-at")).isNotEqualTo(seen));
        assertThat(refusalIn("nomad-client-1")).contains("f2");
        assertThat(refusalIn("nomad-client-0")).isEmpty();

        nonet("heal");
        page.eventually(() -> assertThat(refusalIn("nomad-client-1")).isEmpty());
        page.shows("#state", "✓ ready");
        // The job starts only now, since Nomad moves it away from a client whose agent is dead for longer than its
        // heartbeat.
        String job = Checkout.path("examples/web.nomad.hcl").toAbsolutePath().toString();
        nonet("cp", job, "nomad-server-0:/tmp/web.hcl");
        nonet("exec", "nomad-server-0", "--", "nomad", "job", "run", "/tmp/web.hcl");
        page.eventually(() -> assertThat(page.card("nomad-client-1").getText()).contains("1 running"));
    }

    @Test
    @Order(3)
    void refusesPagesWithoutTheTokenUntilItsAddressIsPasted() {
        for (String given : List.of("", "#token=", "#token=wrong")) {
            page.driver.executeScript("sessionStorage.clear()");
            page.driver.get("about:blank");
            page.driver.get(page.address.resolve("/" + given).toString());
            page.shows("#state", "the token is missing or wrong");
            assertThat(page.text("#nodes")).isEmpty();
        }
        page.driver.get(page.address.toString());
        page.shows("#nodes", "nomad-client-0");
        page.driver.navigate().refresh();
        page.shows("#state", "✓ ready");
        assertThat(page.driver.getCurrentUrl()).doesNotContain("token");

        Object status =
                page.driver.executeAsyncScript("fetch('/faults', {method: 'POST', headers: {'X-Nonet-Token': 'wrong'},"
                        + " body: '{\"action\":\"power-off\",\"node\":\"consul-0\"}'})"
                        + ".then(answer => arguments[arguments.length - 1](String(answer.status)))");
        assertThat(status).isEqualTo("403");
        page.shows(NO_FAULTS, "");
        assertThat(page.text("#busy")).isEmpty();
    }

    @Test
    @Order(4)
    void theAllocationsAreThoseOfTheLeaderAndADoubleClickInjectsOneFault() {
        WebElement cut = page.button("nomad-server-0", "Cut off");
        new Actions(page.driver).doubleClick(cut).perform();
        page.shows("#said", "f3 confirmed: ");
        page.eventually(() -> {
            cut.click();
            assertThat(refusalIn("nomad-server-0")).contains("f3");
        });
        assertThat(page.text("#active-faults")).isEqualTo("1");
        assertThat(page.card("nomad-server-1").getText()).doesNotContain("f3");

        page.button("nomad-client-1", "Power off").click();
        page.eventually(() -> {
            assertThat(allocationsOn("nomad-client-1")).anyMatch(row -> row.endsWith("lost"));
            assertThat(allocationsOn("nomad-client-1")).noneMatch(row -> row.endsWith("running"));
            assertThat(allocationsOn("nomad-client-0").stream().filter(row -> row.endsWith("run running")))
                    .hasSize(2);
        });
        // A window cannot be that narrow.
        assertThat(page.driver.executeScript(
                        "document.documentElement.style.width = '390px';" + " return document.body.scrollWidth <= 390"))
                .isEqualTo(true);
    }

    @Test
    @Order(5)
    void withoutALeaderTheAllocationsAreOld() {
        page.shows("#running", "2");
        Stream.of(1, 2, 0)
                .forEach(server ->
                        page.button("nomad-server-" + server, "nomad", "Kill").click());

        page.shows("#nomad-leader", "none");
        page.eventually(() -> assertThat(
                        page.driver.executeScript(
                                "const list = document.getElementById('faults');"
                                        + " return list.querySelectorAll('button').length > 3 && list.scrollHeight <= list.clientHeight"))
                .isEqualTo(true));
        page.eventually(() -> assertThat(page.text("#running")).matches("2, \\d+ s ago"));
        assertThat(page.text("#allocations-age")).contains("ago");
    }

    @Test
    @Order(6)
    void theDashboardEndsWithItsCommandAndANewOneKnowsNoAllocationsAndSeesTheClusterGo() throws Exception {
        up.end();

        assertThat(up.said()).contains("the dashboard is closed");
        page.shows("#state", "nonet dashboard has ended");
        assertThat(page.button("consul-0", "Power off").isEnabled()).isFalse();
        assertThatThrownBy(() -> new Socket(page.address.getHost(), page.address.getPort()).close())
                .isInstanceOf(ConnectException.class);

        up = TestingCommand.start(folder, "dashboard", "--name", NAME);
        page.close();
        page = new DashboardTab(NAME, up.line(ADDRESS, LAUNCHED));
        page.open();
        assertThat(page.text("#running")).isEqualTo("unknown");
        assertThat(page.text("#services")).isEmpty();

        nonet("down");
        page.shows("#state", "the cluster is gone");
        assertThat(page.driver.findElements(By.tagName("button"))).noneMatch(WebElement::isEnabled);
        assertThat(page.text("#nodes")).isEmpty();
        assertThat(folder.resolve(".nonet").resolve(NAME)).doesNotExist();
    }

    private static String refusalIn(String card) {
        return page.card(card).findElement(By.className("refused")).getText();
    }

    private static List<String> allocationsOn(String node) {
        return page.text("#allocations")
                .lines()
                .filter(row -> row.contains(node))
                .toList();
    }

    private static void nonet(String command, String... words) throws IOException, InterruptedException {
        TestingCommand.start(
                        folder,
                        Stream.concat(Stream.of(command, "--name", NAME), Stream.of(words))
                                .toArray(String[]::new))
                .requireExit(ExitCode.OK, LAUNCHED);
    }
}
