package io.nonet.chaos.link.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.chaos.ServiceFault;
import io.nonet.chaos.internal.fault.TestingCluster;
import io.nonet.client.internal.Json;
import io.nonet.cluster.internal.running.RunningCluster;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;

/** A client in a folder: the real scripts of {@link TaskTraffic}, with fakes for its tasks, agents, clock, nft and Toxiproxy. */
final class TestingClient {
    static final String SELF = "10.1.1.7";
    static final String OTHER = "10.1.1.8";

    /** An allocation with a network of its own, and one on the node's network. Both run here. */
    static final String BRIDGED = "aaaaaaaa-0000-0000-0000-000000000000";

    static final String ON_HOST = "bbbbbbbb-0000-0000-0000-000000000000";
    static final String ELSEWHERE = "cccccccc-0000-0000-0000-000000000000";

    final RunningCluster cluster;
    private final Path folder;
    private long now = 1000;

    /** The service {@code web} is {@link #BRIDGED}, and {@code db} has the port 5432 of {@link #OTHER}. */
    TestingClient(Path folder) throws IOException {
        this.folder = folder;
        this.cluster = TestingCluster.in(folder).cluster();
        for (String name : TaskTraffic.SCRIPTS) {
            copy("task-traffic/" + name);
        }
        copy("testing-client.pl");
        program("nft", """
                [ "$1" = -f ] || exec test -e table
                [ ! -e nft-refuses ] || { cat nft-refuses >&2; exit 1; }
                cat >table""");
        program("curl", """
                for word; do case $word in https:*) cat "service-${word##*/}" 2>/dev/null; printf '\\036' ;; esac; done""");
        program("ss", "[ ! -e connections ] || cat connections");
        write("tasks", """
                {"%s": {"networks": {"172.26.64.5": 41}, "groups": {}, "shared": []},
                 "%s": {"networks": {}, "groups": {"/groups/b": 1}, "shared": [42]}}""".formatted(BRIDGED, ON_HOST));
        write("tcp_syn_retries", "1");
        write("boot_id", "first");
        pass(0);
        list("web", BRIDGED, SELF + ":80");
        list("db", ELSEWHERE, OTHER + ":5432");
    }

    private void copy(String resource) throws IOException {
        try (InputStream script = TestingClient.class.getResourceAsStream(resource)) {
            Files.copy(script, folder.resolve(Path.of(resource).getFileName()));
        }
    }

    private void program(String name, String text) throws IOException {
        write(name, "#!/bin/sh\n" + text + "\n");
        Files.setPosixFilePermissions(folder.resolve(name), PosixFilePermissions.fromString("rwx------"));
    }

    void write(String file, String text) throws IOException {
        Files.writeString(folder.resolve(file), text);
    }

    String read(String file) throws IOException {
        return Files.readString(folder.resolve(file));
    }

    void delete(String file) throws IOException {
        Files.delete(folder.resolve(file));
    }

    void pass(int seconds) throws IOException {
        now += seconds;
        write("now", String.valueOf(now));
    }

    /** Lets the agent list a service at each {@code ADDRESS:PORT}, as Nomad does. */
    void list(String service, String allocation, String... instances) throws IOException {
        ArrayNode list = Json.object().arrayNode();
        for (String instance : instances) {
            String[] parts = instance.split(":");
            list.addObject()
                    .put("AllocID", allocation)
                    .put("Address", parts[0])
                    .put("Port", Integer.parseInt(parts[1]));
        }
        write("service-" + service, list.toString());
    }

    /** An order for the calls to {@code db}, from {@code web}, an address, or {@code *}. */
    ObjectNode order(String action, String callers) {
        ObjectNode order = new TaskTraffic(cluster, cluster.machines())
                .order(cluster.machines().all().get(6), action)
                .put("percent", 100);
        ObjectNode call = order.withArray("calls").addObject().put("name", TaskTraffic.PROXIES + "callers");
        call.putObject("to").putArray("urls").add("https://agent.invalid/db");
        ObjectNode from = call.putObject("from");
        if (callers.equals("web")) {
            from.putArray("urls").add("https://agent.invalid/web");
        } else if (!callers.equals(ServiceFault.ANYONE)) {
            from.put("address", callers);
        }
        return order;
    }

    void apply(String id, ObjectNode order) throws IOException, InterruptedException {
        assertThat(run("apply", id, order.toString())).isEmpty();
    }

    /** Lets so many seconds pass, and then the follower do one round. */
    void roundAfter(int seconds) throws IOException, InterruptedException {
        pass(seconds);
        assertThat(run("round")).isEmpty();
    }

    /** The rules of a chain of the table that was loaded last. */
    List<String> chain(String name) throws IOException {
        return read("table")
                .split("chain " + name + " \\{", 2)[1]
                .lines()
                .map(String::strip)
                .takeWhile(line -> !line.equals("}"))
                .filter(line -> !line.isEmpty() && !line.equals("ct mark 1 return"))
                .toList();
    }

    /** Runs a command of {@code testing-client.pl}; returns its output, with Perl's warnings. */
    String run(String... words) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("perl", "testing-client.pl"));
        command.addAll(List.of(words));
        return exec(command);
    }

    /** Runs a command that must succeed. */
    String exec(List<String> command) throws IOException, InterruptedException {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().put("PATH", folder + ":" + System.getenv("PATH"));
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output.strip();
    }
}
