package io.nonet.jobs.internal.refusals;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.agentfiles.internal.AgentFilesReader;
import io.nonet.jobs.internal.placement.ClientProperties;
import io.nonet.jobs.internal.prepare.AdaptedJob;
import io.nonet.jobs.internal.prepare.JobAdapter;
import io.nonet.jobs.internal.prepare.JobObstacles;
import io.nonet.jobs.testing.TestingJob;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobNeeds;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.fit.ClusterFit;
import io.nonet.trial.internal.fit.FittedCluster;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RefusalsTest {
    private static final String SERVER = "server { enabled = true }";
    private static final String CLIENT = "client { enabled = true }";
    private static final String BIND =
            "'Tasks':[{'Name':'t','Driver':'docker','Config':{'image':'a','volumes':['/srv:/srv']}}]";
    private static final String VOLUMES = "plugin 'docker' { config { volumes { enabled = true } } }";

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            raw_exec |                                   |               | raw_exec.config.enabled | plugin 'raw_exec' { config { enabled = true } }
            docker   | 'volumes':['/srv:/srv']           |               | volumes.enabled         | plugin 'docker' { config { volumes { enabled = true } } }
            docker   | 'volumes':['../../x:/x']          |               | volumes.enabled         | client { options { 'docker.volumes.enabled' = 'true' } }
            docker   | 'mount':[{'target':'/x'}]         |               | volumes.enabled         | plugin 'docker' { config { volumes { enabled = true } } }
            docker   | 'privileged':true                 |               | allow_privileged        | plugin 'docker' { config { allow_privileged = true } }
            docker   | 'cap_add':['NET_ADMIN']           |               | docker.config.allow_caps | plugin 'docker' { config { allow_caps = ['ALL'] } }
            exec     | 'cap_add':['net_raw']             |               | exec.config.allow_caps  | plugin 'exec' { config { allow_caps = ['CAP_NET_RAW'] } }
            docker   | 'runtime':'runsc'                 |               | allow_runtimes          | plugin 'docker' { config { allow_runtimes = ['runsc'] } }
            exec     |                                   | 'User':'root' | user.denylist           | client { options { 'user.denylist' = '' } }
            exec     |                                   | 'Vault':{}    | vault.enabled           | vault { enabled = true }
            exec     | | 'Templates':[{'DestPath':'a','EmbeddedTmpl':'{{plugin `a`}}'}]    | function_denylist    | client { template { function_denylist = [] } }
            exec     | | 'Templates':[{'DestPath':'a','EmbeddedTmpl':'{{file `/etc/a`}}'}] | disable_file_sandbox | client { template { disable_file_sandbox = true } }
            exec     | | 'Templates':[{'DestPath':'a','SourcePath':'/etc/a'}]              | disable_file_sandbox | client { template { disable_file_sandbox = true } }
            """)
    void aTaskIsRefusedUntilTheClientsAllowIt(
            String driver, @Nullable String config, @Nullable String ofTask, String setting, String allowing) {
        String group = "'Tasks':[{'Name':'t','Driver':'%s','Config':{'%s':'a'%s}%s}]"
                .formatted(
                        driver,
                        driver.equals("docker") ? "image" : "command",
                        config == null ? "" : "," + config,
                        ofTask == null ? "" : "," + ofTask);

        assertRefusedOnlyBy("", allowing, group, setting);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            'Constraints':[{'LTarget':'${node.class}','Operand':'=','RTarget':'a'}]      | node_class       | client { node_class = 'b' }      | client { node_class = 'a' }
            'Constraints':[{'LTarget':'${meta.Rack}','Operand':'=','RTarget':'a'}]       | meta.Rack        | ~~                               | client { meta { Rack = 'a' } }
            'Constraints':[{'LTarget':'${node.datacenter}','Operand':'=','RTarget':'a'}] | datacenter       | ~~                               | datacenter = 'a'
            'Count':1                                                                    | node_pool        | client { node_pool = 'a' }       | ~~
            'Volumes':{'v':{'Type':'host','Source':'v'}}                                 | host_volume.v    | ~~                               | client { host_volume 'v' { path = '/v' } }
            'Volumes':{'v':{'Type':'host','Source':'v'}}                                 | read_only        | client { host_volume 'v' { path = '/v', read_only = true } } | client { host_volume 'v' { path = '/v' } }
            'Networks':[{'DynamicPorts':[{'Label':'p','HostNetwork':'n'}]}]              | host_network.n   | ~~                               | client { host_network 'n' { interface = 'eth7' } }
            'Networks':[{'ReservedPorts':[{'Label':'p','Value':81}]}]                    | reserved_ports   | client { reserved { reserved_ports = '22,80-90' } } | client { reserved { reserved_ports = '80,90' } }
            'Networks':[{'ReservedPorts':[{'Label':'p','Value':81}]}]                    | host_network.b.reserved_ports | client { host_network 'b' { cidr = '10.0.0.0/8', reserved_ports = '80-90' } } | client { host_network 'b' { cidr = '10.0.0.0/8', reserved_ports = '90' } }
            'Networks':[{'DynamicPorts':[{'Label':'p'}]}]                                | reserved_ports   | client { reserved { reserved_ports = '20000-25000,25001-32000' } } | client { reserved { reserved_ports = '20000-31000' } }
            'Tasks':[{'Name':'t','Driver':'exec','Config':{'command':'a'},'Resources':{'MemoryMB':900}}] | client.reserved.memory | client { memory_total_mb = 1000, reserved { memory = 101 } } | client { memory_total_mb = 1000, reserved { memory = 100 } }
            'Count':7,'Tasks':[{'Name':'t','Driver':'exec','Config':{'command':'a'},'Resources':{'CPU':400}}] | cpu_total_compute | client { cpu_total_compute = 1100 } | client { cpu_total_compute = 1200 }
            'Tasks':[{'Name':'t','Driver':'exec','Config':{'command':'a'}}]              | driver.allowlist | client { options { 'driver.allowlist' = 'docker' } } | ~~
            """)
    void aGroupIsRefusedIfNoClientSuitsIt(String group, String setting, String refusing, String allowing) {
        assertRefusedOnlyBy(refusing, allowing, group, setting);
    }

    @Test
    void aTaskThatEndsBeforeTheOthersStartNeedsNoRoomBesideThem() {
        Topology topology = like("client { memory_total_mb = 400 }");
        String tasks = "'Tasks':[{'Name':'t','Driver':'exec','Config':{'command':'a'}},"
                + "{'Name':'u','Driver':'exec','Config':{'command':'a'},'Lifecycle':{'Hook':'prestart','Sidecar':%s}}]";

        assertThat(JobObstacles.refusals(job(topology, JobNeeds.NONE, tasks.formatted(false)), topology))
                .isEmpty();
        assertThat(JobObstacles.refusals(job(topology, JobNeeds.NONE, tasks.formatted(true)), topology))
                .hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"batch, 1", "service, 0"})
    void aJobNeedsAServerThatSchedulesItsType(String scheduler, int refusals) {
        String server = "server { enabled = true, enabled_schedulers = [\"" + scheduler + "\"] }";
        Topology topology = AgentFilesReader.ofTexts(
                "agents", Map.of("server/nomad.d/a.hcl", server, "client/nomad.d/a.hcl", CLIENT), List.of());

        assertThat(JobObstacles.refusals(job(topology, JobNeeds.NONE, "'Count':1"), topology))
                .hasSize(refusals);
    }

    @Test
    void aContainerMayMountItsAllocationsFiles() {
        assertThat(JobObstacles.refusals(
                        job(like(""), JobNeeds.NONE, BIND.replace("'/srv:/srv'", "'local/a:/a','../alloc:/b'")),
                        like("")))
                .isEmpty();
    }

    @Test
    void aStandInForAnotherEngineNeedsNoVolumesOfDocker() {
        AdaptedJob job = job(like(""), JobNeeds.NONE.withStandIns(), BIND.replace("docker", "podman"));

        assertThat(JobObstacles.refusals(job, like(""))).isEmpty();
        assertThat(job.model().tasks().get(0).mounts()).isEmpty();
    }

    @Test
    void privilegesThatTheClientsAllowStillNeedConsent() {
        Topology topology = like("plugin 'docker' { config { allow_privileged = true } }");
        List<AdaptedJob> jobs =
                List.of(job(topology, JobNeeds.NONE, BIND.replace("'volumes':['/srv:/srv']", "'privileged':true")));

        assertThat(ClusterFit.from(topology, "amd64").fit(jobs).unmet())
                .singleElement()
                .asString()
                .contains("--allow-privileged");
        assertThat(ClusterFit.from(topology, "amd64")
                        .allowingPrivileged()
                        .fit(jobs)
                        .unmet())
                .isEmpty();
    }

    @Test
    void aClientThatPretendsAHostNameKeepsTheBehaviourOfItsKind() {
        Topology topology = AgentFilesReader.ofTexts(
                "agents",
                Map.of(
                        "server/nomad.d/a.hcl",
                        SERVER,
                        "a/nomad.d/a.hcl",
                        CLIENT,
                        "b/nomad.d/a.hcl",
                        ("client { enabled = true, node_class = 'b' }\n" + VOLUMES).replace('\'', '"')),
                List.of());
        AdaptedJob job = job(
                topology,
                JobNeeds.NONE,
                BIND + ",'Constraints':[{'LTarget':'${node.class}','Operand':'=','RTarget':'b'},"
                        + "{'LTarget':'${attr.unique.hostname}','Operand':'=','RTarget':'nas'}]");

        FittedCluster fitted = ClusterFit.from(topology, "amd64").fit(List.of(job));

        assertThat(fitted.unmet()).isEmpty();
        assertThat(ClientProperties.allowing(
                        fitted.topology(), job.model().groups().get(0)))
                .hasSize(1);
        assertThat(JobObstacles.refusals(job(topology, JobNeeds.NONE, BIND), topology))
                .as("where it may land on either kind")
                .hasSize(1);
    }

    private static void assertRefusedOnlyBy(String refusing, String allowing, String group, String setting) {
        Topology strict = like(refusing);
        Topology lenient = like(allowing);
        for (JobNeeds needs : List.of(JobNeeds.NONE, JobNeeds.NONE.withStandIns())) {
            FittedCluster fitted =
                    ClusterFit.from(strict, "amd64").allowingPrivileged().fit(List.of(job(strict, needs, group)));
            assertThat(fitted.unmet()).singleElement().asString().contains(setting);
            assertThat(fitted.topology()).isEqualTo(strict);
            assertThat(JobObstacles.refusals(job(lenient, needs, group), lenient))
                    .isEmpty();
        }
    }

    private static Topology like(String ofClient) {
        return AgentFilesReader.ofTexts(
                        "agents",
                        Map.of(
                                "server/nomad.d/a.hcl",
                                SERVER,
                                "client/nomad.d/a.hcl",
                                CLIENT,
                                "client/nomad.d/b.hcl",
                                ofClient.replace('\'', '"')),
                        List.of())
                .toBuilder()
                .offline(true)
                .build();
    }

    private static AdaptedJob job(Topology topology, JobNeeds needs, String group) {
        return JobAdapter.of(
                new JobFile("shop.nomad", "").withNeeds(needs),
                topology,
                any -> TestingJob.job("{'Name':'web'," + group + "}"));
    }
}
