package io.nonet.cluster.testing;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.nonet.support.internal.Sha256;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** A local server that publishes fake programs with their checksums, as HashiCorp's release site does. */
public final class ReleaseSite implements AutoCloseable {
    /** Signs the lists of HashiCorp's releases. */
    public static final FakePublisher PUBLISHER = new FakePublisher();

    private final Map<String, byte[]> files = new ConcurrentHashMap<>();
    private final Map<String, Integer> refusals = new ConcurrentHashMap<>();
    private final Set<String> cutOff = ConcurrentHashMap.newKeySet();
    private final Set<String> standingStill = ConcurrentHashMap.newKeySet();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final ExecutorService answering = Executors.newCachedThreadPool();
    private final List<String> requests = Collections.synchronizedList(new ArrayList<>());
    private final HttpServer server;

    public ReleaseSite() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.setExecutor(answering);
        server.start();
    }

    public URI address() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    /** The requested paths. */
    public List<String> requests() {
        return requests;
    }

    /** Publishes a program in the form of HashiCorp's releases. Its content is its name. */
    public void publishArchive(String name, String version, String platform) throws IOException {
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(archive)) {
            zip.putNextEntry(new ZipEntry(name));
            zip.write(name.getBytes(StandardCharsets.UTF_8));
        }
        String release = name + "_" + version;
        String folder = "/" + name + "/" + version + "/";
        publish(folder, release + "_" + platform + ".zip", release + "_SHA256SUMS", archive.toByteArray());
        String sums = folder + release + "_SHA256SUMS";
        replace(sums + ".sig", PUBLISHER.sign(files.get(sums)));
    }

    /** Publishes a file, and adds its checksum to a list in the same folder. */
    public void publish(String folder, String file, String sums, byte[] content) {
        replace(folder + file, content);
        byte[] list = files.getOrDefault(folder + sums, new byte[0]);
        String longer = new String(list, StandardCharsets.UTF_8) + Sha256.of(content) + "  " + file + "\n";
        replace(folder + sums, longer.getBytes(StandardCharsets.UTF_8));
    }

    /** Replaces a file, but not its checksum. */
    public void replace(String path, byte[] content) {
        files.put(path, content);
    }

    /** Publishes HashiCorp's index of all versions of a program. */
    public void publishIndex(String name, String... versions) {
        String entries = Arrays.stream(versions)
                .map(version -> "\"" + version + "\":{\"name\":\"" + name + "\",\"version\":\"" + version
                        + "\",\"builds\":[{\"version\":\"" + version + "\",\"os\":\"linux\"}]}")
                .collect(Collectors.joining(","));
        String index = "{\"name\":\"" + name + "\",\"versions\":{" + entries + "}}";
        replace("/" + name + "/index.json", index.getBytes(StandardCharsets.UTF_8));
    }

    /** Makes the server answer with an error instead of a file. */
    public void refuse(String path, int status) {
        refusals.put(path, status);
    }

    /** Makes the server close the connection in the middle of a file. */
    public void cutOff(String path) {
        cutOff.add(path);
    }

    /** Makes the server send half of a file and then nothing more, without closing the connection. */
    public void standStill(String path) {
        standingStill.add(path);
    }

    public void remove(String path) {
        files.remove(path);
    }

    @Override
    public void close() {
        closed.countDown();
        server.stop(0);
        answering.shutdown();
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            requests.add(path);
            byte[] content = refusals.containsKey(path) ? null : files.get(path);
            if (content == null) {
                exchange.sendResponseHeaders(refusals.getOrDefault(path, 404), -1);
                return;
            }
            exchange.sendResponseHeaders(200, content.length);
            boolean whole = !cutOff.contains(path) && !standingStill.contains(path);
            exchange.getResponseBody().write(content, 0, whole ? content.length : content.length / 2);
            exchange.getResponseBody().flush();
            if (standingStill.contains(path)) {
                closed.await();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
