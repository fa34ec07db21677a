package io.nonet.cli;

import static io.nonet.cli.ReleasedJson.requireKept;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.nonet.chaos.ActiveFault;
import io.nonet.chaos.Chaos;
import io.nonet.chaos.ClockFault;
import io.nonet.chaos.DiskFault;
import io.nonet.chaos.Fault;
import io.nonet.chaos.MachineFault;
import io.nonet.chaos.NetworkFault;
import io.nonet.chaos.ProcessFault;
import io.nonet.chaos.internal.schedule.Schedule;
import io.nonet.chaos.internal.schedule.ScheduleFile;
import io.nonet.chaos.link.Effect;
import io.nonet.chaos.link.Partition;
import io.nonet.chaos.link.Scope;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.Lease;
import io.nonet.cluster.internal.Owner;
import io.nonet.cluster.internal.ProvisionedCluster;
import io.nonet.cluster.internal.TopologyText;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.cluster.testing.StandingCluster;
import io.nonet.digitalocean.internal.DropletProvisioner;
import io.nonet.histories.internal.history.Histories;
import io.nonet.histories.internal.history.History;
import io.nonet.histories.internal.history.Model;
import io.nonet.histories.internal.history.Operation;
import io.nonet.observe.internal.RecordedRun;
import io.nonet.observe.internal.RunFile;
import io.nonet.observe.internal.RunFileReader;
import io.nonet.reports.ReportFormat;
import io.nonet.reports.RunIndex;
import io.nonet.reports.internal.Comparison;
import io.nonet.reports.model.RunReader;
import io.nonet.topology.Agent;
import io.nonet.topology.ConfigurationFile;
import io.nonet.topology.Driver;
import io.nonet.topology.HostVolume;
import io.nonet.topology.NodeGroup;
import io.nonet.topology.Role;
import io.nonet.topology.Subnet;
import io.nonet.topology.Topology;
import io.nonet.topology.Versions;
import io.nonet.topology.file.TopologyFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Nonet must still read the files of earlier releases, and files for other programs must keep their fields.
 *
 * <p>Earlier releases wrote the samples; do not edit them. Their keys give access to nothing. If a release changes a format, add a sample
 * of it beside the old one. Those in the folders {@code second} and {@code third} are of these releases.
 */
class ReleasedFilesTest {
    private static final Path RUNS = ReleasedLines.FOLDER.resolve("runs");
    private static final Path EARLIER = RUNS.resolve("20260301T120000.000Z-leader-election/run.json");
    private static final Path LATER = RUNS.resolve("20260301T130000.000Z-leader-election/run.json");

    private static final Partition CUT = Partition.oneWay(List.of("consul-0"), List.of("consul-1"));
    private static final Scope NOMAD = new Scope(Scope.Protocols.TCP, Scope.Services.NOMAD);
    private static final List<Fault> FAULTS = List.of(
            NetworkFault.drop(CUT),
            NetworkFault.refuse(CUT),
            NetworkFault.of(CUT, NOMAD, new Effect.Latency(Duration.ofMillis(200), Duration.ofMillis(50))),
            NetworkFault.of(CUT, NOMAD, new Effect.Bandwidth(10)),
            NetworkFault.of(CUT, NOMAD, new Effect.Slice(100, Duration.ofMillis(5))),
            NetworkFault.of(CUT, NOMAD, new Effect.LimitData(1000)),
            NetworkFault.of(CUT, NOMAD, new Effect.SlowClose(Duration.ofSeconds(2))),
            NetworkFault.of(CUT, Scope.ALL, new Effect.Loss(30)),
            new ProcessFault("consul-0", Service.CONSUL, ProcessFault.Action.PAUSE),
            new DiskFault("consul-1", Service.CONSUL, DiskFault.Failure.FULL),
            new MachineFault("nomad-client-0"),
            new ClockFault("consul-2", Duration.ofSeconds(-30)));

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {"runs/20260301T120000.000Z-leader-election/run.json", "second/try/run.json", "third/try/run.json"
            })
    void readsAndWritesARunWithoutLoss(String sample) throws IOException {
        RecordedRun run = RunFileReader.read(ReleasedLines.FOLDER.resolve(sample));
        Path copy = folder.resolve("run.json");
        try (RunFile file = RunFile.create(copy)) {
            run.observations().all().forEach(file::seen);
        }

        assertThat(run.cutOffAtLine()).isEmpty();
        assertThat(run.observations().finished()).isPresent();
        List<String> released = released(sample).lines().toList();
        List<String> now = Files.readAllLines(copy);
        assertThat(now).hasSameSizeAs(released);
        for (int i = 0; i < now.size(); i++) {
            requireKept(released.get(i), now.get(i));
        }
    }

    @Test
    void summaryOfARunKeepsItsFields() throws IOException {
        requireKept(released("summary.json"), ReportFormat.JSON.text(RunReader.read(EARLIER)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"second", "third"})
    void summaryOfATrialKeepsItsFields(String release) throws IOException {
        Path run = ReleasedLines.FOLDER.resolve(release + "/try/run.json");
        requireKept(released(release + "/try/summary.json"), ReportFormat.JSON.text(RunReader.read(run)));
    }

    @Test
    void summaryOfSeveralRunsKeepsItsFields() throws IOException {
        copy(RUNS, folder);
        List<Path> runs = Stream.of(EARLIER, LATER)
                .map(file -> folder.resolve(RUNS.relativize(file)))
                .toList();

        assertThat(RunIndex.writeReports(folder, "two runs", runs)).isPresent();

        requireKept(released("summaries.json"), Files.readString(folder.resolve("summary.json")));
    }

    @Test
    void comparisonOfTwoRunsKeepsItsFields() throws IOException {
        Comparison comparison = Comparison.of(RunReader.read(EARLIER), RunReader.read(LATER));

        requireKept(released("comparison.json"), comparison.json());
    }

    @Test
    void readsATopology() throws IOException {
        assertThat(TopologyFile.parse("small.yaml", released("small.yaml")))
                .isEqualTo(Topology.builder()
                        .name("small")
                        .versions(new Versions("1.14.3", "1.4.3"))
                        .consulServers(1)
                        .nomadServers(1)
                        .nomadClients(1)
                        .drivers(Driver.EXEC, Driver.RAW_EXEC)
                        .build());
    }

    @Test
    void readsATopologyWithVersionsAndConfiguration() throws IOException {
        String limits = released("second/limits.hcl");
        String meta = released("second/meta.json");
        Map<String, String> files = Map.of("limits.hcl", limits, "meta.json", meta);

        assertThat(TopologyFile.parse("mixed.yaml", released("second/mixed.yaml"), files::get))
                .isEqualTo(mixed().configuration(
                                ConfigurationFile.of(Agent.CONSUL, "limits.hcl", limits),
                                ConfigurationFile.of(Agent.NOMAD, "meta.json", meta, Role.NOMAD_CLIENT))
                        .build());
    }

    @Test
    void readsTheVersionsWithWhichAClusterWasLaunched() throws IOException {
        assertThat(TopologyText.read("mixed", released("second/cluster/topology-label")))
                .contains(mixed().subnet(Subnet.parse("10.115.101.0/24"))
                        .allow("all")
                        .build());
    }

    @Test
    void readsTheVersionsToWhichAClusterWasUpgraded() throws IOException {
        Path own = folder.resolve(".nonet/nonet");
        copy(ReleasedLines.FOLDER.resolve("cluster"), own);
        copy(ReleasedLines.FOLDER.resolve("second/cluster"), own);
        Lease lease = new Lease("run", Owner.current(), true, Instant.parse("2030-01-02T00:00:00Z"), own);

        Optional<Topology> now = new ProvisionedCluster(
                        "mixed", Optional.of(mixed().build()), Optional.of(lease), List.of(), true)
                .current();

        assertThat(now.orElseThrow().allVersions()).containsExactly(new Versions("1.14.3", "1.6.1"));
    }

    @Test
    void readsATopologyWithGroupsAclsAndVault() throws IOException {
        Topology expected = Topology.builder()
                .name("third")
                .subnet(Subnet.parse("10.83.7.0/24"))
                .versions(new Versions("1.14.3", "1.6.3"))
                .group(NodeGroup.named("core").runs(Role.CONSUL_SERVER, Role.NOMAD_SERVER))
                .group(NodeGroup.named("east")
                        .names(List.of("pi-98"))
                        .runs(Role.NOMAD_CLIENT)
                        .datacenter("east")
                        .nodeClass("small")
                        .pool("edge")
                        .meta("rack", "a")
                        .drivers(Driver.DOCKER, Driver.RAW_EXEC)
                        .hostVolume("data", "/srv/data")
                        .hostVolume(new HostVolume("certs", "/etc/ssl/certs", true))
                        .hostNetwork("public")
                        .cpu(2000)
                        .memory(1024)
                        .privileged(true)
                        .capability("net_admin"))
                .acl(true)
                .plainApi(true)
                .offline(true)
                .connect(true)
                .vault(true)
                .vaultVersion("1.13.2")
                .clientDisks(true)
                .build();

        assertThat(TopologyFile.parse("saved.yaml", released("third/saved.yaml")))
                .isEqualTo(expected);
        assertThat(TopologyText.read("third", released("third/topology-label"))).contains(expected);
        // It names no versions, and the defaults may change.
        assertThat(TopologyFile.parse("by-hand.yaml", released("third/by-hand.yaml")))
                .extracting(Topology::nodes, Topology::acl, Topology::vault, Topology::connect)
                .containsExactly(expected.nodes(), true, true, true);
    }

    private static Topology.Builder mixed() {
        return Topology.builder()
                .name("mixed")
                .consulServers(1)
                .nomadServers(1)
                .nomadClients(1)
                .drivers(Driver.RAW_EXEC)
                .versions(new Versions("1.14.3", "1.6.1"))
                .version(Agent.NOMAD, "nomad-client=1.4.3");
    }

    @Test
    void readsASchedule() throws IOException {
        List<Schedule.Entry> entries = new ArrayList<>();
        FAULTS.forEach(fault -> entries.add(
                new Schedule.Entry(Duration.ofMillis(1500L * (entries.size() + 1)), Duration.ofSeconds(10), fault)));

        assertThat(ScheduleFile.parse("schedule.json", released("schedule.json")))
                .isEqualTo(new Schedule(7, entries));
    }

    @Test
    void readsAHistory() {
        History history = Histories.read(ReleasedLines.FOLDER.resolve("history.jsonl"), Optional.empty());

        assertThat(history.model()).isEqualTo(Model.REGISTER);
        assertThat(history.problems()).isEmpty();
        assertThat(history.initial(Optional.of("k0")).intValue()).isZero();
        assertThat(history.byKey().get(Optional.of("k0")))
                .extracting(
                        Operation::process,
                        Operation::function,
                        operation -> operation.answered().toString())
                .containsExactly(
                        tuple("0", "read", "0"),
                        tuple("1", "read", "0"),
                        tuple("0", "write", "2"),
                        tuple("0", "read", "2"),
                        tuple("0", "read", "2"));
    }

    @Test
    void worksWithAClusterOfAnEarlierRelease() throws IOException {
        RunningCluster cluster = StandingCluster.of(folder, node -> new TestingMachine(node, "10.83.7.10", 1000, true));
        Path own = cluster.directory().path();
        copy(ReleasedLines.FOLDER.resolve("cluster"), own);

        assertThat(cluster.directory().read().operator().certificatePem()).isEqualTo(released("cluster/operator.pem"));
        assertThat(Chaos.on(cluster).active()).extracting(ActiveFault::fault).isEqualTo(FAULTS);
        assertThat(Chaos.on(cluster).active().get(0))
                .isEqualTo(new ActiveFault(
                        "f1",
                        FAULTS.get(0),
                        Instant.parse("2030-01-02T03:04:05.123456789Z"),
                        Optional.of("no answer on 2 links")));
    }

    @Test
    void findsAClusterOnDigitalOcean() throws IOException {
        copy(ReleasedLines.FOLDER.resolve("cluster"), folder.resolve(".nonet/nonet"));
        try (DropletProvisioner droplets = DropletProvisioner.of(
                () -> {
                    throw new IllegalStateException("nobody asks for the account");
                },
                folder)) {
            ProvisionedCluster found = droplets.find("nonet").orElseThrow();

            assertThat(found.complete()).isTrue();
            assertThat(found.topology())
                    .contains(Topology.builder()
                            .subnet(Subnet.parse("10.83.7.0/24"))
                            .versions(new Versions("1.14.3", "1.4.3"))
                            .allow("all")
                            .build());
            assertThat(found.lease().orElseThrow().expires()).isEqualTo(Instant.parse("2030-01-02T07:04:05Z"));
            assertThat(found.machines())
                    .extracting(machine -> machine.address())
                    .startsWith("10.83.7.10")
                    .hasSize(9);
            assertThat(droplets.run("nonet").orElseThrow()).hasToString("nonet-20300102-030405-1f0c");
            assertThat(droplets.price("nonet")).contains("$0.10716 an hour");
            assertThat(droplets.sshArguments("nonet", "consul-1", List.of("true")))
                    .contains("root@203.0.113.11");
        }
    }

    private static String released(String file) throws IOException {
        return Files.readString(ReleasedLines.FOLDER.resolve(file));
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = to.resolve(from.relativize(file));
                Files.createDirectories(copy.getParent());
                Files.write(copy, Files.readAllBytes(file));
            }
        }
    }
}
