package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nonet.docker.internal.BrowserContainer;
import java.net.MalformedURLException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.openqa.selenium.By;
import org.openqa.selenium.ImmutableCapabilities;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.remote.RemoteWebDriver;

/** A dashboard in Chromium. */
final class DashboardTab implements AutoCloseable {
    static final Duration SOON = Duration.ofSeconds(90);

    /** The element that the list of faults has while no fault is active. */
    static final String NO_FAULTS = "#faults .empty";

    final URI address;
    final RemoteWebDriver driver;
    private final BrowserContainer container;

    DashboardTab(String cluster, String printedAddress) throws MalformedURLException {
        address = URI.create(printedAddress);
        container = BrowserContainer.start(cluster + "-page", "browser", List.of());
        try {
            container.allow(address);
            driver = new RemoteWebDriver(
                    container.driver().toURL(),
                    new ImmutableCapabilities(Map.of(
                            "browserName",
                            "chrome",
                            "goog:chromeOptions",
                            Map.of("args", List.of("--headless=new", "--window-size=1400,1600")))));
        } catch (RuntimeException e) {
            container.close();
            throw e;
        }
    }

    /** Loads the page anew, and waits for its nodes. */
    void open() {
        driver.get("about:blank");
        driver.get(address.toString());
        shows("#nodes", "Power off");
    }

    /** The card of a node or a service. */
    WebElement card(String name) {
        return driver.findElement(By.xpath("//article[.//h3[text()='" + name + "']]"));
    }

    WebElement button(String card, String label) {
        return card(card).findElement(By.xpath(".//button[text()='" + label + "']"));
    }

    WebElement button(String node, String agent, String label) {
        return card(node).findElement(By.xpath(".//b[text()='" + agent + "']/..//button[text()='" + label + "']"));
    }

    void healAll() {
        driver.findElement(By.id("heal-all")).click();
        shows(NO_FAULTS, "");
    }

    /** Where each button of the nodes is on the page. */
    Object places() {
        return driver.executeScript("return [...document.querySelectorAll('#nodes button, #heal-all')].map(one => {"
                + " const box = one.getBoundingClientRect();"
                + " return `${one.dataset.order} at ${box.x + scrollX}, ${box.y + scrollY}`; })");
    }

    void shows(String where, String words) {
        eventually(() -> assertThat(text(where)).as(where).contains(words));
    }

    void eventually(Runnable assertion) {
        await().atMost(SOON)
                .ignoreExceptionsInstanceOf(WebDriverException.class)
                .untilAsserted(assertion::run);
    }

    String text(String where) {
        return driver.findElement(By.cssSelector(where)).getText();
    }

    @Override
    public void close() {
        try (container) {
            driver.quit();
        }
    }
}
