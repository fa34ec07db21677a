package io.nonet.docker.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.docker.internal.Requirement.State;
import io.nonet.topology.Topology;
import io.nonet.topology.Versions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PreflightTest {
    private static final Topology NINE = Topology.nineNodes();
    private static final Topology SERVERS = Topology.builder().nomadClients(0).build();
    private static final String IMAGE = "GET /images/nonet%2Fmachine";
    /** The answer of Docker 26 on cgroup v2. */
    private static final String INFO = """
            {"ServerVersion": "26.1.5", "Driver": "overlay2", "DockerRootDir": "/nowhere", "KernelVersion": "6.12.1",
             "MemoryLimit": true, "CPUShares": true, "CPUSet": true, "PidsLimit": true, "CgroupVersion": "2",
             "SecurityOptions": ["name=apparmor", "name=seccomp,profile=builtin", "name=cgroupns"], "Warnings": null}""";

    @TempDir
    private Path root;

    private final TestingEngine engine = new TestingEngine();
    private EngineConnection connection = EngineConnection.defaultSocket();

    /** The files of a Debian host whose engine runs as root. */
    @BeforeEach
    void writeHostFiles() throws IOException {
        write("var/run/docker.pid", "42");
        write("proc/42/comm", "dockerd\n");
        write("proc/42/status", "Name:\tdockerd\nCapBnd:\t000001ffffffffff\n");
        probeEndsWith(0, "");
    }

    @Test
    void acceptsCgroupV2() {
        answers(INFO);

        assertThat(states(NINE)).containsOnlyKeys("image", "engine type", "cgroups", "kernel", "capabilities", "disk");
        assertThat(states(NINE).values()).containsOnly(State.MET);
        assertThatCode(() -> preflight().check(NINE)).doesNotThrowAnyException();
    }

    @Test
    void warnsIfTasksLoseTheirDevicesOnCgroupV2() {
        Topology older = NINE.withVersions(new Versions("1.14.3", "1.4.3"));
        answers(INFO);
        assertThat(preflight().warnings(NINE)).isEmpty();
        assertThat(preflight().warnings(older)).singleElement().asString().contains("cgroup v2, as here, Nomad 1.4.3");
        answers(INFO.replace("\"CgroupVersion\": \"2\"", "\"CgroupVersion\": \"1\""));
        assertThat(preflight().warnings(older)).isEmpty();
    }

    @Test
    void refusesMoreNodesThanTheArpTableHoldsAndWarnsIfItsSizeIsUnknown() throws IOException {
        Topology large = Topology.builder().nomadClients(50).build();
        answers(INFO);
        assertThat(preflight().warnings(large)).singleElement().asString().contains("gc_thresh3");

        write("proc/sys/net/ipv4/neigh/default/gc_thresh3", "1024\n");
        preflight().check(Topology.builder().nomadClients(24).build());
        assertThatExceptionOfType(EnvironmentUnusableException.class)
                .isThrownBy(() -> preflight().check(large))
                .withMessageContaining("gc_thresh3");

        write("proc/sys/net/ipv4/neigh/default/gc_thresh3", "4096\n");
        preflight().check(large);
    }

    @Test
    void triesAKernelOnlyOnceUntilItChanges() {
        answers(INFO);
        preflight().check(NINE);
        List<String> ofOneProbe = engine.changes();

        preflight().check(NINE);
        assertThat(engine.changes()).isNotEmpty().isEqualTo(ofOneProbe);

        answers(INFO.replace("6.12.1", "6.13.0"));
        preflight().check(NINE);
        assertThat(engine.changes()).hasSize(2 * ofOneProbe.size());
    }

    @ParameterizedTest
    @CsvSource({"10, modprobe -a nf_tables", "11, modprobe overlay", "255, docker image rm"})
    void refusesALaunchOnARemoteKernelThatFailsAndTriesItAgainNextTime(int exitCode, String remedy) {
        answers(INFO);
        connection = EngineConnection.parse("tcp://192.0.2.1:2375", null, "DOCKER_HOST");
        probeEndsWith(exitCode, "Could not process rule");

        assertThatExceptionOfType(EnvironmentUnusableException.class)
                .isThrownBy(() -> preflight().check(NINE))
                .withMessageContainingAll("Could not process rule", remedy);

        probeEndsWith(0, "");
        assertThatCode(() -> preflight().check(NINE)).doesNotThrowAnyException();
    }

    @Test
    void theProbeHasEachKindOfRuleThatNodesAndFaultsUse() {
        answers(INFO);

        preflight().check(NINE);

        assertThat(engine.bodies().getFirst())
                .contains(
                        "redirect to",
                        "ct direction",
                        "reject with tcp reset",
                        "dnat to",
                        "numgen random",
                        "flags dynamic");
    }

    @Test
    void listsAllMissingRequirements() throws IOException {
        answers(INFO.replace("\"CPUSet\": true", "\"CPUSet\": false"));
        write("proc/42/status", "CapBnd:\t00000000a80425fb\n");

        assertThatExceptionOfType(EnvironmentUnusableException.class)
                .isThrownBy(() -> preflight().check(NINE))
                .withMessageContaining("2 problems:")
                .withMessageContaining("lacks the cgroup controllers cpuset")
                .withMessageContaining("cannot grant nodes NET_ADMIN, SYS_PTRACE, SYS_ADMIN");
    }

    @Test
    void readsTheControllersOfCgroupV2FromTheEngineInfo() {
        answers(INFO.replace("\"PidsLimit\": true", "\"PidsLimit\": false")
                .replace("null}", "[\"WARNING: No io.weight support\", \"WARNING: No io.max (rbps) support\"]}"));

        assertThat(found("cgroups")).contains("controllers pids, io");
        assertThat(states(SERVERS)).containsEntry("cgroups", State.MET);
    }

    @Test
    void refusesDockerBefore2010() {
        answers(INFO.replace("\"CgroupVersion\": \"2\",", ""));

        assertThat(found("cgroups")).contains("no cgroup namespaces");
    }

    @Test
    void refusesNomadClientsOnRootlessDocker() {
        answers(INFO.replace("\"name=cgroupns\"", "\"name=rootless\""));

        assertThat(found("engine type")).contains("rootless Docker, and Nomad clients do not run in a user namespace");
        assertThat(states(SERVERS)).containsEntry("engine type", State.UNKNOWN);
    }

    @Test
    void acceptsUserNamespaceRemapping() {
        answers(INFO.replace("\"name=cgroupns\"", "\"name=userns\""));

        assertThat(states(NINE)).containsEntry("engine type", State.MET);
    }

    @Test
    void refusesPodman() {
        answers(INFO.replace("\"Driver\"", "\"BuildahVersion\": \"1.28.2\", \"Driver\""));

        assertThat(states(NINE)).containsEntry("engine type", State.MISSING);
        assertThat(found("engine type")).contains("Podman 26.1.5");
    }

    @Test
    void acceptsAnEngineOnAnotherHost() {
        answers(INFO);
        // Reserved for documentation (RFC 5737), so no interface here has it.
        connection = EngineConnection.parse("tcp://192.0.2.1:2375", null, "DOCKER_HOST");

        assertThatCode(() -> preflight().check(NINE)).doesNotThrowAnyException();
        assertThat(preflight().mayShareLoopback()).isFalse();
    }

    @Test
    void reportsWhatCannotBeCheckedInAVirtualMachine() {
        answers(INFO);
        connection =
                EngineConnection.parse("unix:///home/me/.colima/default/docker.sock", null, "Docker context colima");

        assertThat(states(NINE))
                .containsEntry("kernel", State.MET)
                .containsEntry("capabilities", State.MET)
                .containsEntry("disk", State.UNKNOWN);
        assertThatCode(() -> preflight().check(NINE)).doesNotThrowAnyException();
    }

    @Test
    void refusesAnEngineThatCannotStartTheProbe() {
        answers(INFO);
        connection =
                EngineConnection.parse("unix:///home/me/.colima/default/docker.sock", null, "Docker context colima");
        engine.answers("POST /containers/create", 201, "{\"Id\": \"trial\"}")
                .answers("POST /containers/trial/start", 500, "{\"message\": \"unable to apply caps\"}")
                .answers("DELETE /containers/trial", 204, "");

        List<Requirement> all = preflight().requirements(NINE, false);

        assertThat(all)
                .filteredOn(requirement -> requirement.state() == State.MISSING)
                .singleElement()
                .extracting(Requirement::found)
                .asString()
                .contains("SYS_ADMIN]: Status 500", "unable to apply caps");
        assertThat(engine.changes()).endsWith("DELETE /containers/trial");
    }

    @Test
    void acceptsAnEngineOutsideThisContainer() throws IOException {
        answers(INFO);
        engine.answers("GET /networks/bridge", 200, """
                {"Name": "bridge", "Options": {"com.docker.network.bridge.name": "docker0"}}""");
        write(".dockerenv", "");
        write("proc/net/dev", "Inter-|   Receive\n    lo: 0 0\n  eth0: 0 0\n");

        assertThatCode(() -> preflight().check(NINE)).doesNotThrowAnyException();
        assertThat(preflight().mayShareLoopback()).isFalse();

        write("proc/net/dev", "Inter-|   Receive\n    lo: 0 0\ndocker0: 0 0\n");

        assertThat(preflight().mayShareLoopback()).isTrue();
    }

    @Test
    void listsTheExistingImagesIfOneIsMissing() {
        engine.answers("GET /info", 200, INFO)
                .answers(IMAGE, 404, "{}")
                .answers("GET /images/json", 200, "[{\"Id\": \"sha256:2\", \"RepoTags\": [\"nonet/machine:other\"]}]");

        assertThat(found("image")).contains("images of nonet/machine that it has: nonet/machine:other.");
    }

    private void answers(String info) {
        engine.answers("GET /info", 200, info)
                .answers(IMAGE, 200, "{\"Id\": \"sha256:1\"}")
                .answers("GET /images/json", 200, "[]");
    }

    private void probeEndsWith(int exitCode, String output) {
        String frame = "\2\0\0\0\0\0\0" + (char) output.length() + output;
        engine.answers("POST /containers/create", 201, "{\"Id\": \"trial\"}")
                .answers("POST /containers/trial/start", 204, "")
                .answers("POST /containers/trial/wait", 200, "{\"StatusCode\": " + exitCode + "}")
                .answers("GET /containers/trial/logs", 200, frame)
                .answers("DELETE /containers/trial", 204, "");
    }

    private Preflight preflight() {
        return new Preflight(engine.client(), connection, root, root.resolve("cache"));
    }

    private Map<String, State> states(Topology topology) {
        return preflight().requirements(topology, false).stream()
                .collect(Collectors.toMap(Requirement::subject, Requirement::state));
    }

    private String found(String subject) {
        List<Requirement> all = preflight().requirements(NINE, false);
        return all.stream()
                .filter(requirement -> requirement.subject().equals(subject))
                .map(Requirement::found)
                .findFirst()
                .orElseThrow();
    }

    private void write(String file, String text) throws IOException {
        Path path = root.resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, text);
    }
}
