package io.nonet.scenarios.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.internal.BrowserCertificate;
import io.nonet.cluster.internal.WebInterfaces;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Story;
import io.nonet.junit.internal.Scenario;
import io.nonet.observe.RunFolder;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.config.internal.MachineFile;
import java.net.URI;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Both web UIs show the whole cluster to a browser with the client certificate of {@code nonet ui}. A browser without it is
 * refused, and one that does not know the CA shows a warning.
 */
@NonetTest
@Scenario(
        name = "web-interfaces",
        summary = "Both web UIs show the cluster, but only to browsers with a certificate.",
        typicalSeconds = 25,
        notWithAcl = "its browser does not sign in")
record WebInterfacesScenario(RunningCluster cluster, Story story, RunFolder folder) implements ClusterStory {
    /** Name and health of each node in Consul's list, or in the table that replaces it in newer versions. */
    private static final String CONSUL_NODES = """
            const list = [...document.querySelectorAll('.consul-node-list li .header')]
                .map(row => row.querySelector('a').innerText.trim() + ' ' + row.querySelector('dl').className);
            const table = [...document.querySelectorAll('.consul-node-table tbody tr')]
                .map(row => row.querySelector('a').innerText.trim() + ' ' + row.cells[1].innerText.trim().toLowerCase());
            return list.concat(table);
            """;
    /**
     * The rows of Nomad's table, with the columns that have these headings. Of each cell it takes the first word in lower case, since older
     * versions show a client as {@code ready} and newer ones as {@code Ready Eligible Not Draining}.
     */
    private static final String NOMAD_TABLE = """
            const headings = [...document.querySelectorAll('thead th')].map(heading => heading.innerText.trim());
            return [...document.querySelectorAll('tbody tr')].map(row =>
                [...arguments].map(heading => row.cells[headings.indexOf(heading)].innerText.trim().split(/\\s+/)[0])
                    .join(' ').toLowerCase());
            """;

    @Test
    @DisplayName("a browser with the certificate sees the whole cluster")
    void bothShowAllOfTheClusterToWhoeverHasTheCertificate() {
        try (var browser = start(
                Stream.concat(certificate().stream(), authority().stream()).toList())) {
            step("open the Consul UI", () -> browser.open(web().consul()));
            List<String> nodes = names(cluster.topology().nodes(), " passing");
            check("the Consul UI lists all nodes as healthy", () -> awaitTexts(browser, "Nodes", nodes, CONSUL_NODES));
            step("open the Nomad UI", () -> browser.open(web().nomad()));
            check(
                    "the Nomad UI lists all clients as ready",
                    () -> awaitTexts(browser, "Clients", names(clients(), " ready"), NOMAD_TABLE, "Name", "State"));
            String alive = "." + cluster.topology().region() + " alive";
            List<String> servers = names(cluster.topology().nomadServers(), alive);
            check(
                    "the Nomad UI lists all servers as alive",
                    () -> awaitTexts(browser, "Servers", servers, NOMAD_TABLE, "Name", "Status"));
            check(
                    "the Nomad UI shows exactly one leader",
                    () -> assertThat(browser.texts(NOMAD_TABLE, "Leader")).containsOnlyOnce("true"));
        }
    }

    @Test
    @DisplayName("a browser without the certificate is refused")
    void withoutTheCertificateABrowserIsRefused() {
        try (var browser = start(authority())) {
            // Chromium may first report only a closed connection, if it notices that before it reads the reason.
            checkRefused(browser, "Consul", web().consul(), "ERR_BAD_SSL_CLIENT_AUTH_CERT");
            checkRefused(browser, "Nomad", web().nomad(), "ERR_BAD_SSL_CLIENT_AUTH_CERT");
        }
    }

    @Test
    @DisplayName("a browser that does not know the CA warns")
    void aBrowserThatDoesNotKnowTheAuthorityWarns() {
        try (var browser = start(certificate())) {
            checkRefused(browser, "Consul", web().consul(), "ERR_CERT_AUTHORITY_INVALID");
            checkRefused(browser, "Nomad", web().nomad(), "ERR_CERT_AUTHORITY_INVALID");
        }
    }

    private Browser start(List<MachineFile> certificates) {
        return step("start a browser", () -> Browser.start(cluster, folder, certificates));
    }

    /** Clicks a link, and waits until the script finds exactly these texts on the new page. */
    private static void awaitTexts(
            Browser browser, String link, List<String> expected, String script, Object... arguments) {
        browser.withScreenshot(link.toLowerCase(Locale.ROOT), () -> {
            browser.click(link);
            Browser.await(link)
                    .untilAsserted(() -> assertThat(browser.texts(script, arguments))
                            .as(browser.description())
                            .containsExactlyInAnyOrderElementsOf(expected));
        });
    }

    /** Opens an address until the browser shows this error. Fails at once if it shows the UI. */
    private void checkRefused(Browser browser, String system, URI address, String error) {
        check(
                "the browser does not show the " + system + " UI: " + error,
                () -> browser.withScreenshot(
                        system.toLowerCase(Locale.ROOT) + "-not-shown",
                        () -> Browser.await(error)
                                .failFast(
                                        "the browser shows the " + system + " UI",
                                        () -> browser.title().contains(system))
                                .untilAsserted(() -> {
                                    browser.open(address);
                                    assertThat(browser.error())
                                            .as(browser.description())
                                            .isEqualTo(error);
                                })));
    }

    private static List<String> names(List<NodeSpec> nodes, String state) {
        return nodes.stream().map(node -> node.name() + state).toList();
    }

    private List<MachineFile> authority() {
        return List.of(file("ca.pem", cluster.directory().read().caCertificatePem()));
    }

    /**
     * The operator's certificate, like the one that {@code nonet ui} tells people to import. It gets its own password, and the file of
     * {@code nonet ui} stays unchanged.
     */
    private List<MachineFile> certificate() {
        BrowserCertificate certificate =
                BrowserCertificate.of(cluster.name(), cluster.directory().read());
        return List.of(
                file("operator.p12.base64", Base64.getEncoder().encodeToString(certificate.file())),
                file("password", certificate.password() + "\n"));
    }

    private static MachineFile file(String name, String content) {
        return new MachineFile("/etc/browser/" + name, content, 0600);
    }

    private WebInterfaces web() {
        return WebInterfaces.of(
                cluster.machines().of(cluster.topology().consulServers().get(0)),
                cluster.machines().of(cluster.topology().nomadServers().get(0)));
    }
}
