package io.nonet.trial.internal.fit;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.model.JobReader;
import io.nonet.jobs.internal.model.ObstacleList;
import io.nonet.jobs.internal.placement.ClientProperties;
import io.nonet.jobs.internal.prepare.AdaptedJob;
import io.nonet.jobs.internal.prepare.JobAdapter;
import io.nonet.jobs.internal.prepare.JobObstacles;
import io.nonet.jobs.testing.TestingJob;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobNeeds;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.topology.Layout;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.Versions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterFitTest {
    private static final Topology NINE = Topology.nineNodes();
    private static final String PORT = "'Networks': [{'ReservedPorts': [{'Label': 'a', 'Value': 80}]}]";

    @Test
    void aJobThatAsksForNothingGetsTheUsualCluster() {
        FittedCluster fitted = fit(job(
                "'Datacenters': ['dc1'], 'Region': 'global'",
                "'Count': 3, " + needs("attr.kernel.name", "=", "linux")));

        assertThat(fitted).isEqualTo(new FittedCluster(NINE, List.of(), new ObstacleList(List.of())));
    }

    @Test
    void clientsAreSpreadOverTheJobsDatacentersInItsRegionAndPool() {
        Topology topology = fit(job(
                        "'Datacenters': ['home', 'Far_Away'], 'Region': 'eu', 'NodePool': 'big'", "'Count': 2"))
                .topology();

        assertThat(topology.region()).isEqualTo("eu");
        assertThat(topology.nomadClients())
                .extracting(topology::datacenter)
                .containsExactly("home", "Far_Away", "home");
        assertThat(topology.nomadClients())
                .allMatch(client -> client.client().pool().equals(Optional.of("big")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            node.class                     ; =                ; web         ; 3
            meta.disk.kind                 ; set_contains     ; ssd,fast    ; 3
            meta.app                       ; version          ; > 2, < 3    ; 3
            attr.os.name                   ; !=               ; debian      ; 3
            attr.unique.hostname           ; regexp           ; ^web-       ; 3
            attr.unique.hostname           ; regexp           ; ^(a1|B_2)$  ; 2
            attr.unique.hostname           ; set_contains_any ; one,two     ; 2
            node.unique.name               ; =                ; pi-98       ; 1
            node.unique.name               ; =                ; consul-0    ; 1
            attr.unique.hostname           ; =                ; Pi4.local   ; 1
            attr.unique.network.ip-address ; =                ; 192.168.1.5 ; 1
            """)
    void asManyClientsMeetAConstraintAsItAllows(String property, String operator, String value, int clients) {
        AdaptedJob job = job("", needs(property, operator, value));

        FittedCluster fitted = fit(job);

        assertThat(fitted.unmet()).isEmpty();
        assertThat(fitted.topology().nomadClients()).hasSize(3);
        assertThat(allowing(fitted, job)).hasSize(clients);
        assertThat(fitted.assumed().stream().anyMatch(line -> line.contains("pinned")))
                .isEqualTo(clients == 1);
    }

    @Test
    void theArchitectureIsNotPretendedForAnAffinity() {
        assertThat(fit(job("", needs("attr.cpu.arch", "=", "arm64").replace("Constraints", "Affinities")))
                        .topology())
                .isEqualTo(NINE);
    }

    @Test
    void groupsThatExcludeEachOtherGetClientsOfTheirOwn() {
        AdaptedJob web = job("", needs("node.class", "=", "web"));
        AdaptedJob other = job("", needs("node.class", "!=", "web"));

        FittedCluster fitted = fit(web, other);

        assertThat(allowing(fitted, web)).hasSize(3).doesNotContainAnyElementsOf(allowing(fitted, other));
        assertThat(allowing(fitted, other)).hasSize(3);
    }

    @Test
    void instancesThatNeedAClientEachGetASpareOneUnlessTheNodesAreKept() {
        AdaptedJob racks = job("", "'Count': 6, " + needs("meta.rack", "distinct_property", "2"));
        AdaptedJob ports = job(
                "", "'Count': 4, 'Networks': [{'ReservedPorts': [{'Label': 'a', 'Value': 80, 'HostNetwork': 'vpn'}]}]");

        assertThat(fit(racks).topology().nomadClients())
                .extracting(client -> client.client().meta().get("rack"))
                .hasSize(4)
                .doesNotHaveDuplicates()
                .doesNotContainNull();
        assertThat(fit(ports).topology().nomadClients())
                .hasSize(5)
                .allMatch(client -> client.client().hostNetworks().equals(List.of("vpn")));
        assertThat(from(Topology.of(Layout.THREE))
                        .keepingNodes()
                        .fit(List.of(racks))
                        .topology()
                        .nodes())
                .hasSize(3);
        assertThat(from(Topology.of(Layout.THREE))
                        .keepingNodes()
                        .fit(List.of(ports))
                        .unmet())
                .hasSize(1);
    }

    @Test
    void aVolumeOnOneClientIsOnlyThere() {
        AdaptedJob job = job(
                JobNeeds.NONE.withSharing("db", JobNeeds.Sharing.ONE),
                "",
                "'Volumes': {'v': {'Type': 'host', 'Source': 'db'}}");

        assertThat(fit(job).topology().nomadClients())
                .extracting(client -> client.client().hostVolumes().size())
                .containsExactlyInAnyOrder(1, 0, 0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            service | 1 | false | 1
            service | 1 | true  | 3
            service | 2 | false | 3
            batch   | 1 | false | 3
            system  | 1 | false | 3
            """)
    void onlyTheWritableVolumeOfASingleInstanceIsOnOneClientByDefault(
            String type, int count, boolean isReadOnly, int clients) {
        AdaptedJob job = job(
                "'Type': '" + type + "'",
                "'Count': %d, 'Volumes': {'v': {'Type': 'host', 'Source': 'db', 'ReadOnly': %b}}"
                        .formatted(count, isReadOnly));

        FittedCluster fitted = fit(job);

        assertThat(having(fitted, "db")).hasSize(clients);
        Substitutes told = JobObstacles.substitutesOn(job, fitted.topology());
        assertThat(told.madeUp()).hasSize(clients == 1 ? 1 : 0);
        assertThat(told.notChecked()).hasSameSizeAs(told.madeUp()).allMatch(line -> line.contains("db=each"));
    }

    @Test
    void aVolumeIsOnEachClientIfTheUserSaysSoOrSeveralInstancesMountItToo() {
        assertThat(having(fit(job(JobNeeds.NONE.withSharing("db", JobNeeds.Sharing.EACH), "", mounts("db"))), "db"))
                .hasSize(3);
        assertThat(having(fit(job("", mounts("db")), job("", "'Count': 2, " + mounts("db"))), "db"))
                .hasSize(3);
    }

    @Test
    void volumesAreSpreadUnlessAGroupTiesThemTogether() {
        FittedCluster fitted =
                fit(job("", mounts("a")), job("", mounts("b")), job("", mounts("a", "c")), job("", mounts("d")));

        assertThat(having(fitted, "a", "b", "d")).hasSize(3).doesNotHaveDuplicates();
        assertThat(having(fitted, "c")).isEqualTo(having(fitted, "a"));
    }

    @Test
    void theVolumeOfEachAllocationIsOnAClientOfItsOwn() {
        FittedCluster fitted = fit(job(
                "", "'Count': 3, " + PORT + ", 'Volumes': {'v': {'Type': 'host', 'Source': 'db', 'PerAlloc': true}}"));

        assertThat(having(fitted, "db[0]", "db[1]", "db[2]")).hasSize(3).doesNotHaveDuplicates();
    }

    @Test
    void aVolumeIsOnAClientThatAllItsGroupsAllowOrElseOnEach() {
        AdaptedJob second = job("", mounts("db") + ", " + needs("node.unique.name", "=", "pi"));
        AdaptedJob third = job("", mounts("db") + ", " + needs("node.unique.name", "!=", "pi"));

        assertThat(having(fit(job("", mounts("db")), second), "db")).containsExactly("pi");
        assertThat(having(fit(second, third), "db")).contains("pi").hasSizeGreaterThan(1);
    }

    @Test
    void aVolumeIsOnEachClientIfAnotherInstanceMayTakeItsPort() {
        AdaptedJob database = job("", PORT + ", " + mounts("a"));

        assertThat(having(fit(database, job("", PORT)), "a")).hasSize(3);
        assertThat(having(fit(database, database), "a")).hasSize(3);
        assertThat(having(fit(database, job("", PORT + ", " + mounts("b"))), "a", "b"))
                .hasSize(2)
                .doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @CsvSource({"1.4.3, 3", "1.5.6, 3", "1.5.10, 1", "1.6.1, 3", "1.6.3, 1"})
    void aVolumeIsOnEachClientIfNomadMayOverlookOne(String nomad, int clients) {
        Topology base = NINE.toBuilder()
                .versions(new Versions(NINE.versions().consul(), nomad))
                .build();

        assertThat(having(from(base).fit(List.of(job("", mounts("db")))), "db")).hasSize(clients);
    }

    @Test
    void clientsAnnounceEnoughAndOfferThePlainApiToATaskThatCallsIt() {
        Topology topology = fit(job(
                        "",
                        "'Count': 2, 'Tasks': [{'Resources': {'MemoryMB': 50000}, 'Env': {'A': 'http://172.17.0.1:8500'}}]"))
                .topology();

        assertThat(topology.plainApi()).isTrue();
        assertThat(topology.nomadClients())
                .allMatch(client -> client.client().memory().orElse(0) >= 100_000);
    }

    @Test
    void privilegesAreGrantedOnlyWhenAllowed() {
        AdaptedJob job = job(
                "",
                "'Tasks': [{'Driver': 'docker', 'Config': {'privileged': true, 'cap_add': ['NET_ADMIN', 'chown']}}]");

        assertThat(fit(job).unmet()).singleElement().asString().contains("--allow-privileged");
        assertThat(fit(job).topology()).isEqualTo(NINE);
        FittedCluster allowed = from(NINE).allowingPrivileged().fit(List.of(job));
        assertThat(allowed.unmet()).isEmpty();
        assertThat(allowed.topology().nomadClients())
                .allMatch(client -> client.client().privileged()
                        && client.client().capabilities().equals(List.of("net_admin")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1    | attr.cpu.arch      | =              | arm64   | amd64
            1    | attr.kernel.name   | =              | windows | Linux
            1    | attr.nomad.version | semver         | >= 1.9  | --nomad
            1    | meta.a             | regexp         | (       | regexp
            1    | node.datacenter    | =              | a b     | a b
            5000 | meta.a             | distinct_hosts | true    | at most 12
            """)
    void namesWhatNoClusterCanMeet(int count, String property, String operator, String value, String named) {
        assertThat(fit(job("", "'Count': " + count + ", " + needs(property, operator, value)))
                        .unmet())
                .singleElement()
                .asString()
                .contains(named);
    }

    @Test
    void theUsersOwnClusterIsOnlyChecked() {
        AdaptedJob job = job("'Datacenters': ['home']", needs("meta.zone", "=", "dmz"));

        assertThat(from(NINE).check(List.of(job)).unmet())
                .singleElement()
                .asString()
                .contains("home", "dmz");
        assertThat(from(fit(job).topology()).check(List.of(job)).unmet()).isEmpty();
    }

    /** The names of the clients of each volume, one after the other. */
    private static List<String> having(FittedCluster fitted, String... volumes) {
        assertThat(fitted.unmet()).isEmpty();
        return Stream.of(volumes)
                .flatMap(name -> fitted.topology().nomadClients().stream()
                        .filter(client -> client.client().hostVolumes().stream()
                                .anyMatch(volume -> volume.name().equals(name))))
                .map(NodeSpec::name)
                .toList();
    }

    private static String mounts(String... volumes) {
        return Stream.of(volumes)
                .map("'%1$s': {'Type': 'host', 'Source': '%1$s'}"::formatted)
                .collect(Collectors.joining(", ", "'Volumes': {", "}"));
    }

    private static List<NodeSpec> allowing(FittedCluster fitted, AdaptedJob job) {
        return ClientProperties.allowing(
                fitted.topology(), JobReader.read(job.spec()).groups().get(0));
    }

    private static ClusterFit from(Topology base) {
        return ClusterFit.from(base, "amd64");
    }

    private static FittedCluster fit(AdaptedJob... jobs) {
        return from(NINE).fit(List.of(jobs));
    }

    private static String needs(String property, String operator, String value) {
        return "'Constraints': [{'LTarget': '${%s}', 'Operand': '%s', 'RTarget': '%s'}]"
                .formatted(property, operator, value);
    }

    private static AdaptedJob job(String ofJob, String ofGroup) {
        return job(JobNeeds.NONE, ofJob, ofGroup);
    }

    private static AdaptedJob job(JobNeeds needs, String ofJob, String ofGroup) {
        ObjectNode fields =
                (ObjectNode) TestingJob.job("{" + ofJob + "}").json().at("/TaskGroups/0");
        JobSpec spec = TestingJob.job("{'Name': 'web', " + ofGroup + "}").with(job -> job.setAll(fields));
        return JobAdapter.of(new JobFile("shop.nomad", "").withNeeds(needs), any -> spec);
    }
}
