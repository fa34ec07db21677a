package io.nonet.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.HostConfig;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.Listening;
import io.nonet.cluster.internal.Waiting;
import io.nonet.topology.config.MachineFile;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionTimeoutException;

/**
 * A container with Chromium and ChromeDriver, from the image {@code nonet/browser} that {@code images/build --browser} builds.
 *
 * <p>It uses the host's network, so the browser connects to the same addresses as one on the host. Its processes run as an ordinary
 * user without capabilities. ChromeDriver has no authentication: while the container runs, any program on the host can use the
 * browser. It listens on loopback only.
 */
public final class BrowserContainer implements AutoCloseable {
    private static final String IMAGE = "nonet/browser:latest";
    /** The user id from images/browser/Dockerfile. */
    private static final int USER = 1000;

    /**
     * Allows all system calls except netlink sockets (address family 16).
     *
     * <p>Docker's default profile forbids user namespaces, which the browser's sandbox needs. Over netlink the browser would notice each
     * container that starts or stops as a change of the host's network, and abort the pages that it is loading.
     */
    private static final String SECCOMP_PROFILE = """
            {"defaultAction": "SCMP_ACT_ALLOW", "syscalls": [{"names": ["socket"], "action": "SCMP_ACT_ERRNO",
             "args": [{"index": 0, "value": 16, "op": "SCMP_CMP_EQ"}]}]}""";

    private static final Pattern STARTED = Pattern.compile("ChromeDriver was started successfully on port (\\d+)");

    /** An engine in a virtual machine forwards a port of its host network a moment after it is opened. */
    private static final Duration FORWARDING_LIMIT = Duration.ofSeconds(10);

    private final SideContainer container;

    private BrowserContainer(SideContainer container) {
        this.container = container;
    }

    /**
     * Starts a container and returns once ChromeDriver listens; a WebDriver client then starts the browser. Close it after use; it is
     * also removed with the cluster.
     *
     * @param cluster the name of the cluster that it belongs to; any unused name if there is none
     * @param name the container's name, unique in the cluster
     * @param files in {@code /etc/browser}, as {@code images/browser/rootfs/usr/local/lib/nonet/browser} reads them
     * @throws EnvironmentUnusableException if the image is missing, the container cannot start, or ChromeDriver does not listen on this
     *     host in time
     */
    public static BrowserContainer start(String cluster, String name, List<MachineFile> files) {
        DockerClient docker = EngineConnection.open();
        requireImage(docker);
        HostConfig host = HostConfig.newHostConfig()
                .withNetworkMode("host")
                .withCapDrop(Capability.ALL)
                .withSecurityOpts(List.of("no-new-privileges", "seccomp=" + SECCOMP_PROFILE));
        var container = SideContainer.create(docker, cluster, name, IMAGE, creating -> creating.withHostConfig(host));
        BrowserContainer browser = new BrowserContainer(container);
        container.startWith(files, USER, () -> browser.driverAddress().isPresent());
        try {
            awaitOnThisHost(browser.driver(), FORWARDING_LIMIT);
        } catch (RuntimeException e) {
            browser.close();
            throw e;
        }
        return browser;
    }

    /** @throws EnvironmentUnusableException if a driver that has reported its port does not listen there on this host */
    static void awaitOnThisHost(URI driver, Duration limit) {
        try {
            Waiting.await("the browser").atMost(limit).until(() -> Listening.at(driver));
        } catch (ConditionTimeoutException e) {
            throw new EnvironmentUnusableException(
                    "The browser runs, but does not answer at " + driver
                            + ": the engine's host network is not this computer's.",
                    "Turn on host networking. In Docker Desktop 4.34 or newer: Settings, Resources, Network, Enable host"
                            + " networking. Only tests of web interfaces need it.",
                    e);
        }
    }

    private static void requireImage(DockerClient docker) {
        try {
            docker.inspectImageCmd(IMAGE).exec();
        } catch (NotFoundException e) {
            throw new EnvironmentUnusableException(
                    "The engine has no image " + IMAGE + ", which contains the browser for the web interfaces.",
                    "Run images/build --browser (a minute, once).",
                    e);
        }
    }

    /** The address of ChromeDriver, for WebDriver clients on this host. */
    public URI driver() {
        return driverAddress()
                .orElseThrow(() -> new IllegalStateException("ChromeDriver has not reported its port: " + log()));
    }

    private Optional<URI> driverAddress() {
        return STARTED.matcher(log())
                .results()
                .map(found -> URI.create("http://127.0.0.1:" + found.group(1)))
                .findFirst();
    }

    public String log() {
        return container.log();
    }

    /** Kills and removes the container. Safe to repeat. */
    @Override
    public void close() {
        container.close();
    }
}
