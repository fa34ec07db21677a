package io.nonet.scenarios.web;

import static io.nonet.scenarios.workload.Polling.SOON;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.Cluster;
import io.nonet.docker.internal.BrowserContainer;
import io.nonet.observe.Observation.LogLine;
import io.nonet.observe.RunFolder;
import io.nonet.scenarios.workload.Polling;
import io.nonet.topology.config.internal.MachineFile;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ConditionFactory;
import org.openqa.selenium.By;
import org.openqa.selenium.MutableCapabilities;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.remote.HttpCommandExecutor;
import org.openqa.selenium.remote.RemoteWebDriver;
import org.openqa.selenium.remote.http.ClientConfig;
import org.openqa.selenium.remote.http.HttpClient;

/**
 * A headless Chromium in its own container, for a single thread.
 *
 * <p>It verifies the certificates of servers, and has only the certificates that it was started with.
 */
record Browser(Cluster cluster, RunFolder folder, BrowserContainer container, RemoteWebDriver driver)
        implements AutoCloseable {
    private static final String NAME = "browser";
    private static final String PROGRAM = "chromium";
    /** The driver's name for the log of the browser's console. */
    private static final String CONSOLE_LOG = "browser";

    /** The time allowed for a page of 1 to 2 MB, on a machine that runs all nodes on two cores. */
    private static final Duration LOADS_WITHIN = Duration.ofSeconds(30);

    /** The height of a row, in pixels. Consul's UI renders only the visible rows of a list, so the window has room for all. */
    private static final int ROW_HEIGHT = 80;

    /**
     * Starts a browser.
     *
     * @param folder gets the screenshots, and is kept even if the test passes
     * @param certificates the client certificate and the CA that the browser uses, as files in {@code /etc/browser}
     */
    static Browser start(Cluster cluster, RunFolder folder, List<MachineFile> certificates) {
        BrowserContainer container = BrowserContainer.start(cluster.name(), NAME, certificates);
        try {
            return new Browser(cluster, folder, container, connect(cluster, container));
        } catch (RuntimeException | Error e) {
            close(cluster, container);
            throw e;
        }
    }

    private static RemoteWebDriver connect(Cluster cluster, BrowserContainer container) {
        int height = 700 + ROW_HEIGHT * cluster.topology().nodes().size();
        List<String> arguments = List.of("--headless=new", "--window-size=1400," + height);
        long limit = LOADS_WITHIN.toMillis();
        MutableCapabilities capabilities = new MutableCapabilities();
        capabilities.setCapability("browserName", "chrome");
        capabilities.setCapability("acceptInsecureCerts", false);
        capabilities.setCapability("timeouts", Map.of("pageLoad", limit, "script", limit));
        capabilities.setCapability("goog:loggingPrefs", Map.of(CONSOLE_LOG, "ALL"));
        capabilities.setCapability("goog:chromeOptions", Map.of("args", arguments));
        ClientConfig client = ClientConfig.defaultConfig()
                .baseUri(container.driver())
                // The driver takes longer only if the browser hangs.
                .readTimeout(LOADS_WITHIN.multipliedBy(2));
        return new RemoteWebDriver(
                new HttpCommandExecutor(
                        HttpClient.Factory.createDefault().createClient(client), requireNonNull(client.baseUrl())),
                capabilities);
    }

    /** Opens an address. If that fails, {@link #error} tells why. */
    void open(URI address) {
        container.allow(address);
        try {
            driver.get(address.toString());
        } catch (WebDriverException e) {
            // The page shows this error, too, and even errors that the driver does not report.
            if (!String.valueOf(e.getMessage()).contains("net::ERR_")) {
                throw e;
            }
        }
    }

    void click(String link) {
        await("link " + link).untilAsserted(() -> {
            List<WebElement> links = driver.findElements(By.linkText(link));
            assertThat(links).as(description()).isNotEmpty();
            links.get(0).click();
        });
    }

    /**
     * Runs a script in the page, and returns its result.
     *
     * @param script the body of a function that returns an array of strings
     */
    List<String> texts(String script, Object... arguments) {
        return driver.executeScript(script, arguments) instanceof List<?> returned
                ? returned.stream().map(String::valueOf).toList()
                : List.of();
    }

    /** Why the browser could not show the page, such as {@code ERR_CONNECTION_REFUSED}; empty if it could. */
    String error() {
        String script = "return [...document.querySelectorAll('.error-code')].map(one => one.textContent.trim())";
        return String.join(" ", texts(script)).replace("net::", "");
    }

    String title() {
        return driver.getTitle();
    }

    /** The current address, title and error, for failure messages. */
    String description() {
        return driver.getCurrentUrl() + ", titled '" + title() + "' " + error();
    }

    /** A wait for something on the page. It repeats queries that fail while the page changes. */
    static ConditionFactory await(String alias) {
        return Polling.await(alias, SOON)
                .pollInterval(Duration.ofMillis(100))
                .ignoreExceptionsInstanceOf(WebDriverException.class);
    }

    /** Runs a check of the page, and takes a screenshot at its end, even if it fails. */
    void withScreenshot(String name, Runnable check) {
        try {
            check.run();
        } catch (RuntimeException | AssertionError e) {
            try {
                takeScreenshot(name);
            } catch (WebDriverException noScreenshot) {
                e.addSuppressed(noScreenshot);
            }
            throw e;
        }
        takeScreenshot(name);
    }

    private void takeScreenshot(String name) {
        folder.keep();
        folder.attach("screenshots/" + name + ".png", driver.getScreenshotAs(OutputType.BYTES));
    }

    /** Stops the browser, records its console and its log on the timeline, and removes its container. */
    @Override
    public void close() {
        try {
            driver.manage()
                    .logs()
                    .get(CONSOLE_LOG)
                    .forEach(entry ->
                            cluster.timeline().record(new LogLine(NAME, PROGRAM, "console: " + entry.getMessage())));
            driver.quit();
        } finally {
            close(cluster, container);
        }
    }

    private static void close(Cluster cluster, BrowserContainer container) {
        try (container) {
            container.log().lines().forEach(line -> cluster.timeline().record(new LogLine(NAME, PROGRAM, line)));
        }
    }
}
