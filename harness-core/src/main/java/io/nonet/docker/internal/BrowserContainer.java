package io.nonet.docker.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.image.internal.ImageRecipe;
import io.nonet.stream.internal.RemoteSockets;
import io.nonet.stream.internal.Tunnel;
import io.nonet.topology.config.internal.MachineFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import nonet.internal.com.github.dockerjava.api.exception.DockerException;
import nonet.internal.com.github.dockerjava.api.model.Capability;
import nonet.internal.com.github.dockerjava.api.model.HostConfig;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A container with Chromium and ChromeDriver, from the image {@code nonet/browser} .
 *
 * <p>Neither program has authentication, and the browser may hold the operator's certificate. So both listen only inside the container, and
 * nginx passes on the requests whose path begins with a secret. Its processes run as an ordinary user without capabilities.
 */
public final class BrowserContainer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BrowserContainer.class);

    /** The user id from images/browser/Dockerfile. */
    private static final int USER = 1000;

    /** Docker's default profile forbids user namespaces, which the browser's sandbox needs. */
    private static final String SECCOMP_PROFILE = "{\"defaultAction\": \"SCMP_ACT_ALLOW\"}";

    private static final String STARTED = "ChromeDriver was started successfully";
    private static final String LOOPBACK = "127.0.0.1";
    private static final int GATE_PORT = 9514;

    /** It logs no request, since its path has the secret. */
    private static final String GATE = """
            pid /tmp/nginx.pid;
            error_log stderr emerg;
            events {}
            http {
              access_log off;
              client_body_temp_path /tmp/body;
              proxy_temp_path /tmp/proxy;
              fastcgi_temp_path /tmp/fastcgi;
              scgi_temp_path /tmp/scgi;
              uwsgi_temp_path /tmp/uwsgi;
              server {
                listen 127.0.0.1:%d;
                location / { return 403; }
                location /%s/ {
                  proxy_pass http://127.0.0.1:9515/;
                  proxy_http_version 1.1;
                  proxy_read_timeout 10m;
                }
              }
            }
            """;

    private final SideContainer container;
    private final ContainerLink link;
    private final Tunnel gate;
    private final String secret = UUID.randomUUID().toString();
    private final Map<Integer, GatewayTunnel> tunnels = new ConcurrentHashMap<>();

    private BrowserContainer(Engine engine, SideContainer container) {
        String name = container.networkName();
        this.container = container;
        this.link =
                new ContainerLink(engine.connection, name, new ExecTransport(engine, name, ":", Duration.ofSeconds(2)));
        try {
            this.gate = new Tunnel(
                    () -> link.current().map(streams -> new Tunnel.Way(streams, LOOPBACK, GATE_PORT)), false);
        } catch (IOException e) {
            container.close();
            throw new UncheckedIOException("Cannot listen on 127.0.0.1 for the browser: " + e.getMessage(), e);
        }
    }

    /**
     * Starts a container and returns once ChromeDriver listens; a WebDriver client then starts the browser. Close it after use; it is
     * also removed with the cluster.
     *
     * @param cluster the name of the cluster that it belongs to; any unused name if there is none
     * @param name the container's name, unique in the cluster
     * @param files in {@code /etc/browser}, as {@code images/browser/rootfs/usr/local/lib/nonet/browser} reads them
     * @throws EnvironmentUnusableException if the image cannot be made, or the container does not start
     */
    public static BrowserContainer start(String cluster, String name, List<MachineFile> files) {
        Engine engine = Engine.connect();
        ImageRecipe image = ImageRecipe.browser();
        ImageMaker.of(engine, LOG::info).provide(image);
        HostConfig host = HostConfig.newHostConfig()
                .withCapDrop(Capability.ALL)
                .withSecurityOpts(
                        List.of("no-new-privileges", Unconfined.WITHOUT_APPARMOR, "seccomp=" + SECCOMP_PROFILE));
        var container = SideContainer.create(
                engine.docker, cluster, name, image.name(), creating -> creating.withHostConfig(host));
        BrowserContainer browser = new BrowserContainer(engine, container);
        List<MachineFile> all = new ArrayList<>(files);
        all.add(new MachineFile("/etc/browser/nginx.conf", GATE.formatted(GATE_PORT, browser.secret), 0600));
        container.startWith(all, USER, () -> container.log().contains(STARTED) && browser.gateListens());
        return browser;
    }

    private boolean gateListens() {
        try (RemoteSockets sockets = new RemoteSockets(_ -> Optional.of(link.connect()));
                Socket socket = sockets.create(Duration.ZERO)) {
            socket.connect(new InetSocketAddress(InetAddress.ofLiteral(LOOPBACK), GATE_PORT));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** The address of ChromeDriver, for WebDriver clients on this host. Its path is a secret. */
    public URI driver() {
        return URI.create("http://" + LOOPBACK + ":" + gate.port() + "/" + secret);
    }

    /**
     * Lets the browser reach a page on 127.0.0.1 of this host, at the same address. Safe to repeat.
     *
     * @throws EnvironmentUnusableException if the container does not take that port
     */
    public void allow(URI page) {
        tunnels.computeIfAbsent(page.getPort(), port -> {
            try {
                return GatewayTunnel.open(
                        "port " + port,
                        link.connect(),
                        LOOPBACK,
                        port,
                        () -> new Socket(InetAddress.ofLiteral(LOOPBACK), port));
            } catch (IOException | DockerException e) {
                throw new EnvironmentUnusableException(
                        "The browser cannot reach port " + port + " of this host: " + e.getMessage() + ".",
                        "Check the engine's log, and try again.",
                        e);
            }
        });
    }

    public String log() {
        return container.log();
    }

    /** Kills and removes the container. Safe to repeat. */
    @Override
    public void close() {
        gate.close();
        link.drop();
        container.close();
    }
}
