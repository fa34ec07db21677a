package io.nonet.scenarios;

import io.nonet.docker.internal.BrowserContainer;
import io.nonet.topology.config.internal.MachineFile;
import java.io.IOException;
import java.net.MalformedURLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.logging.Level;
import org.openqa.selenium.ImmutableCapabilities;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.remote.Command;
import org.openqa.selenium.remote.CommandInfo;
import org.openqa.selenium.remote.HttpCommandExecutor;
import org.openqa.selenium.remote.RemoteWebDriver;
import org.openqa.selenium.remote.http.ClientConfig;
import org.openqa.selenium.remote.http.HttpClient;
import org.openqa.selenium.remote.http.HttpMethod;

/** A Chromium without a network that shows one page from its disk. */
final class OfflineBrowser implements AutoCloseable {
    private static final String PAGE = "/etc/browser/run.html";
    private static final String DEVTOOLS = "devtools";
    private static final Duration ANSWERS_WITHIN = Duration.ofMinutes(1);

    private final BrowserContainer container;
    private final RemoteWebDriver driver;

    private OfflineBrowser(BrowserContainer container, RemoteWebDriver driver) {
        this.container = container;
        this.driver = driver;
    }

    static OfflineBrowser start(String page) throws MalformedURLException {
        String name = "nonet-report-page-" + UUID.randomUUID().toString().substring(0, 8);
        BrowserContainer container =
                BrowserContainer.start(name, "browser", List.of(new MachineFile(PAGE, page, 0600)));
        boolean runs = false;
        try {
            OfflineBrowser browser = new OfflineBrowser(container, connect(container));
            runs = true;
            return browser;
        } finally {
            if (!runs) {
                container.close();
            }
        }
    }

    private static RemoteWebDriver connect(BrowserContainer container) throws MalformedURLException {
        return new RemoteWebDriver(
                new HttpCommandExecutor(
                        HttpClient.Factory.createDefault()
                                .createClient(ClientConfig.defaultConfig()
                                        .baseUri(container.driver())
                                        .readTimeout(ANSWERS_WITHIN)),
                        Map.of(DEVTOOLS, new CommandInfo("/session/:sessionId/goog/cdp/execute", HttpMethod.POST)),
                        container.driver().toURL()),
                new ImmutableCapabilities(Map.of(
                        "browserName",
                        "chrome",
                        "goog:loggingPrefs",
                        Map.of(LogType.BROWSER, Level.ALL.getName()),
                        "goog:chromeOptions",
                        // No host name resolves, and even loopback goes through a proxy that does not exist.
                        Map.of(
                                "args",
                                List.of(
                                        "--headless=new",
                                        "--window-size=1400,900",
                                        "--host-resolver-rules=MAP * ~NOTFOUND",
                                        "--proxy-server=127.0.0.1:9",
                                        "--proxy-bypass-list=<-loopback>")))));
    }

    RemoteWebDriver driver() {
        return driver;
    }

    /** Opens the page again, on a screen and with the light color scheme. */
    void open() throws IOException {
        emulate("", "light");
        driver.get("file://" + PAGE);
    }

    /**
     * Sets the medium and the color scheme that the browser reports to the page.
     *
     * @param medium such as {@code print}; empty for a screen
     */
    void emulate(String medium, String colorScheme) throws IOException {
        Map<String, Object> wanted = new HashMap<>();
        wanted.put("media", medium);
        // The driver's clicks miss while a page scrolls smoothly.
        wanted.put(
                "features",
                List.of(
                        Map.of("name", "prefers-color-scheme", "value", colorScheme),
                        Map.of("name", "prefers-reduced-motion", "value", "reduce")));
        driver.getCommandExecutor()
                .execute(new Command(
                        driver.getSessionId(),
                        DEVTOOLS,
                        Map.of("cmd", "Emulation.setEmulatedMedia", "params", wanted)));
    }

    /** Gives the page a screen of this width; 0 for that of the window. */
    void setWidth(int pixels) throws IOException {
        Map<String, Object> screen = Map.of("width", pixels, "height", 0, "deviceScaleFactor", 0, "mobile", false);
        driver.getCommandExecutor()
                .execute(new Command(
                        driver.getSessionId(),
                        DEVTOOLS,
                        Map.of("cmd", "Emulation.setDeviceMetricsOverride", "params", screen)));
    }

    /** Runs a script in the page: the body of a function that returns an array of strings. */
    List<String> texts(String script, Object... arguments) {
        return driver.executeScript(script, arguments) instanceof List<?> returned
                ? returned.stream().map(String::valueOf).toList()
                : List.of();
    }

    /** Opens the page again, and returns what it writes to the console. */
    List<String> console() {
        // The first request removes the messages of earlier pages.
        driver.manage().logs().get(LogType.BROWSER);
        driver.navigate().refresh();
        return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
                .map(String::valueOf)
                .toList();
    }

    @Override
    public void close() {
        try {
            driver.quit();
        } finally {
            container.close();
        }
    }
}
