package io.nonet.docker.internal;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.cluster.internal.Lease;
import io.nonet.cluster.internal.Owner;
import io.nonet.cluster.internal.Provisioner.Leftover;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LeftoversTest {
    private static final String ALIVE = Owner.mark();
    /** No process has so high an id. */
    private static final String ENDED = ALIVE.replaceFirst("_\\d+_", "_999999999_");

    private static final String ELSEWHERE = ENDED.replaceFirst("^[^_]+", "0123456789ab");

    private final List<Map<String, Object>> containers = new ArrayList<>();
    private final List<Map<String, Object>> volumes = new ArrayList<>();
    private final List<Map<String, Object>> networks = new ArrayList<>();

    @TempDir
    private Path folder;

    @Test
    void findsOnlyTemporaryClustersOfProcessesThatHaveEnded() throws IOException {
        addCluster("killed", ENDED, true);
        addCluster("kept", ENDED, false);
        addCluster("testing", ALIVE, true);
        addCluster("of-another-container", ELSEWHERE, true);

        assertThat(find()).extracting(Leftover::what).containsExactly("cluster killed");
    }

    @Test
    void findsTheClusterOfAnotherContainerOnceItsRelayHasEnded() throws IOException {
        for (String name : List.of("killed", "testing")) {
            addCluster(name, ELSEWHERE, true);
            addRelay(name, ELSEWHERE, name.equals("killed") ? "exited" : "running");
        }
        addCluster("kept", ELSEWHERE, false);
        addRelay("kept", ELSEWHERE, "exited");
        addCluster("cut-off", ALIVE, true);
        addRelay("cut-off", ALIVE, "exited");

        assertThat(find()).extracting(Leftover::what).containsExactly("cluster killed");
    }

    @Test
    void leavesTheClusterOfAClonedHostWhoseRelayIsInUse() throws IOException {
        addCluster("clone", ENDED, true);
        addRelay("clone", ENDED, "running");
        TestingEngine engine = engine().answers(
                        "GET /containers/clone-relay/top", 200, "{\"Processes\": [[\"perl\"], [\"nonet-streams\"]]}");

        assertThat(new Leftovers(engine.client(), folder, folder).find()).isEmpty();
    }

    @Test
    void takesAContainerOfAnotherHostForAnOwnerThatCannotBeSeen() {
        assertThat(Labels.lease(labels("x", ELSEWHERE)).orElseThrow().owner().host())
                .isNotEqualTo(Owner.current().host());
        assertThat(Labels.lease(labels("x", ALIVE)).orElseThrow().owner()).isEqualTo(Owner.current());
    }

    @Test
    void findsTheNetworkOfALaunchThatWasKilledAtOnce() throws IOException {
        networks.add(resource("early", labels("early", ENDED)));
        networks.add(resource("launching", labels("launching", ALIVE)));

        assertThat(find()).extracting(Leftover::what).containsExactly("cluster early");
    }

    @Test
    void removesOnlyTheTemporaryContainersOfProcessesThatHaveEnded() throws IOException {
        containers.add(resource("killed", Map.of(Labels.PROCESS, ENDED)));
        containers.add(resource("parsing", Map.of(Labels.PROCESS, ALIVE)));
        TestingEngine engine = engine().answers("DELETE /containers/", 204, "");

        new Leftovers(engine.client(), folder, folder)
                .find()
                .forEach(leftover -> leftover.removal().run());

        assertThat(engine.changes()).containsExactly("DELETE /containers/killed");
    }

    @Test
    void leavesANewClusterThatHasTakenTheNameMeanwhile() throws IOException {
        addCluster("x", ENDED, true);
        TestingEngine engine = engine();
        List<Leftover> found = new Leftovers(engine.client(), folder, folder).find();
        Map<String, String> newer = labels("x", ALIVE);
        newer.put(Labels.RUN, "newer");
        engine.answers("GET /containers/json", 200, json(List.of(resource("new", newer))));

        found.get(0).removal().run();

        assertThat(engine.changes()).isEmpty();
    }

    @Test
    void removesOnlyTheFoldersOfProcessesThatHaveEnded() throws IOException {
        List<Path> killed =
                List.of(write(".nonet/killed/temporary", ENDED), write("nonet-from-" + ENDED + "-1/web.nomad", "job"));
        List<Path> others = List.of(
                write(".nonet/testing/temporary", ALIVE),
                write(".nonet/kept/ca.pem", "ca"),
                write(".nonet/killed/notes.txt", "the user's"),
                write(".nonet/cloud/temporary", ENDED),
                write(".nonet/cloud/droplets.json", "{}"),
                write("nonet-from-" + ALIVE + "-1/web.nomad", "job"),
                write("nonet-checkout/pom.xml", "the user's"));

        find().forEach(leftover -> leftover.removal().run());

        assertThat(killed).noneMatch(Files::exists);
        assertThat(others).allMatch(Files::exists);
    }

    private Path write(String file, String text) throws IOException {
        Path path = folder.resolve(file);
        Files.createDirectories(path.resolveSibling(""));
        return Files.writeString(path, text);
    }

    private void addCluster(String name, String mark, boolean isTemporary) {
        Map<String, String> labels = labels(name, mark);
        networks.add(resource(name, labels));
        containers.add(resource(name + "-node", labels));
        if (isTemporary) {
            Map<String, String> marked = new HashMap<>(labels);
            marked.put(Labels.TEMPORARY, "true");
            volumes.add(resource(name + "-temporary", marked));
        }
    }

    private void addRelay(String cluster, String mark, String state) {
        Map<String, String> labels = labels(cluster, mark);
        labels.put(Labels.RELAY, "true");
        containers.add(Map.of("Id", cluster + "-relay", "Labels", labels, "State", state));
    }

    private Map<String, String> labels(String cluster, String mark) {
        Lease lease = new Lease("run", Owner.current(), false, Instant.EPOCH, folder.resolve(".nonet/" + cluster));
        Map<String, String> labels = new HashMap<>(Labels.of(cluster, lease));
        labels.put(Labels.PROCESS, mark);
        return labels;
    }

    private static Map<String, Object> resource(String name, Map<String, String> labels) {
        return Map.of("Id", name, "Name", name, "Labels", labels);
    }

    private List<Leftover> find() throws IOException {
        return new Leftovers(engine().client(), folder, folder).find();
    }

    private TestingEngine engine() throws IOException {
        return new TestingEngine()
                .answers("GET /containers/json", 200, json(containers))
                .answers("GET /volumes", 200, json(Map.of("Volumes", volumes)))
                .answers("GET /networks", 200, json(networks));
    }

    private static String json(Object value) throws IOException {
        return new ObjectMapper().writeValueAsString(value);
    }
}
