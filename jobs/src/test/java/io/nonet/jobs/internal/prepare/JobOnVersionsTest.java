package io.nonet.jobs.internal.prepare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.model.JobReader;
import io.nonet.jobs.internal.parse.NeededVersion;
import io.nonet.jobs.testing.TestingJob;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a job file is told on each side of a change of Nomad. */
class JobOnVersionsTest {
    private static final JobFile FILE = new JobFile("shop.nomad", "");

    private final List<String> warnings = new ArrayList<>();

    /** The text of a job, the last version without it, the first with it, and the one to suggest. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ui {}                                              | 1.7.7  | 1.8.0  | 1.8.4
            node_pool = "a"                                    | 1.5.6  | 1.6.0  | 1.6.3
            group "g" { disconnect {} }                        | 1.7.7  | 1.8.0  | 1.8.4
            group "g" { task "t" { identity {} } }             | 1.4.3  | 1.5.0  | 1.6.3
            group "g" { task "t" { identity { name = "a" } } } | 1.6.3  | 1.7.0  | 1.7.7
            group "g" { service { identity {} } }              | 1.6.3  | 1.7.0  | 1.7.7
            group "g" { task "t" { consul {} } }               | 1.6.3  | 1.7.0  | 1.7.7
            group "g" { task "t" { action "a" {} } }           | 1.6.3  | 1.7.0  | 1.7.7
            group "g" { task "t" { secret "a" {} } }           | 1.10.5 | 1.11.0 | 1.11.3
            vault_token = "a"                                  | 1.10.0 | 1.9.7  | 1.6.3
            """)
    void aRefusedFileIsToldItsVersion(String body, String without, String with, String suggested) {
        String hcl = "job \"shop\" {\n" + body + "\n}";

        assertThat(explained(without, "Unsupported block type", hcl))
                .startsWith("Unsupported block type")
                .contains("line 2", without, "--nomad " + suggested);
        assertThat(explained(with, "Unsupported block type", hcl)).isEqualTo("Unsupported block type");
    }

    @Test
    void suggestsAVersionThatHasAllSettings() {
        String hcl = "job \"shop\" {\nui {}\ngroup \"g\" {\nservice {\nweights {}\n}\n}\n}";

        assertThat(explained("1.6.3", "Unsupported block type", hcl))
                .contains("ui in job", "weights in service", "--nomad 1.9.7");
        assertThat(explained("1.6.3", "Unsupported block type", "job \"a\" {\nvault_token = 1\nsecret {}\n}"))
                .doesNotContain("--nomad");
    }

    @Test
    void aBlockInTheWrongPlaceNeedsNoOtherVersion() {
        assertThat(explained("1.6.3", "Unsupported block type", "job \"shop\" {\ndisconnect {}\nmeta {\nui = 1\n}\n}"))
                .isEqualTo("Unsupported block type");
    }

    @Test
    void aRefusedValueIsToldItsVersion() {
        assertThat(explained("1.4.3", "1 error occurred: * Missing job datacenters", ""))
                .contains("--nomad 1.6.3");
        assertThat(explained("1.6.3", "Duplicate identity block; Only one", "")).contains("--nomad 1.7.7");
    }

    @Test
    void anOptionOfADriverIsRefusedBeforeItsTaskFails() {
        JobSpec exec = group("'Tasks':[{'Name':'t','Driver':'exec','Config':{'work_dir':'/'}}]");

        assertThatThrownBy(() -> fit(exec, "1.9.1"))
                .isInstanceOf(JobFileException.class)
                .hasMessageContainingAll("work_dir", "--nomad 1.9.7");
        assertThatCode(() -> fit(exec, "1.9.4")).doesNotThrowAnyException();
        assertThatCode(() -> fit(group("'Tasks':[{'Driver':'docker','Config':{'work_dir':'/'}}]"), "1.6.3"))
                .doesNotThrowAnyException();
    }

    @Test
    void aWildcardNeedsAVersionThatKnowsIt() {
        JobSpec anywhere =
                group("'Count':1").with(job -> job.putArray("Datacenters").add("*"));

        assertThatThrownBy(() -> fit(anywhere, "1.4.3")).hasMessageContaining("--nomad 1.6.3");
        assertThatCode(() -> fit(anywhere, "1.5.0")).doesNotThrowAnyException();
    }

    @Test
    void aHostNamespaceNeedsClientsThatAllowIt() {
        JobSpec monitor = group("'Tasks':[{'Name':'t','Driver':'docker','Config':{'pid_mode':'host'}}]");

        assertThatCode(() -> fit(monitor, "2.0.3")).doesNotThrowAnyException();
        assertThatThrownBy(() -> fit(monitor, "2.0.4"))
                .isInstanceOf(JobFileException.class)
                .hasMessageContaining("pid = [\"host\"]");
    }

    @Test
    void aJobInJsonIsToldWhichFieldsAreDropped() {
        JobSpec spec = group("'Disconnect':{'LostAfter':1},'Consul':{'Cluster':'default'},'Tasks':[{'Actions':null}]");
        JobFile json = new JobFile("shop.json", spec.json().toString());

        VersionFit.fitToVersion(on("1.8.0"), new AdaptedJob(json, spec, Substitutes.NONE, List.of()), warnings::add);
        assertThat(warnings).isEmpty();
        VersionFit.fitToVersion(on("1.6.3"), new AdaptedJob(json, spec, Substitutes.NONE, List.of()), warnings::add);
        assertThat(warnings)
                .singleElement()
                .asString()
                .contains("Disconnect", "--nomad 1.8.4")
                .doesNotContain("Cluster", "Actions");
    }

    /** The fields of a group, a version that reads them, one that does not, and what the warning names. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            service | 'MaxClientDisconnect':1                   | 1.9.7  | 1.10.0 | lost_after
            service | 'StopAfterClientDisconnect':1             | 1.9.7  | 1.10.0 | stop_on_client_after
            service | 'PreventRescheduleOnLost':true            | 1.9.7  | 1.10.0 | replace = false
            service | 'Tasks':[{'LogConfig':{'Enabled':false}}] | 1.5.4  | 1.5.5  | disabled
            system  | 'Update':{'MaxParallel':1}                | 1.11.0 | 1.10.5 | update
            """)
    void warnsOfASettingOnlyWhereItIsIgnored(String type, String fields, String reads, String ignores, String named) {
        JobSpec spec = group(fields).with(job -> job.put("Type", type));

        fit(spec, reads);
        assertThat(warnings).isEmpty();
        fit(spec, ignores);
        assertThat(warnings).singleElement().asString().contains("shop.nomad", ignores, named);
    }

    @Test
    void aSystemJobHasEitherAStaggerOrADeployment() {
        JobSpec spec = group("'Count':1")
                .with(job -> job.put("Type", "system")
                        .putObject("Update")
                        .put("Stagger", 1)
                        .put("AutoRevert", true)
                        .putNull("Canary"));

        fit(spec, "1.10.5");
        fit(spec, "1.11.0");

        assertThat(warnings)
                .satisfiesExactly(
                        older -> assertThat(older).contains("ignores auto_revert in"),
                        newer -> assertThat(newer).contains("ignores stagger"));
    }

    @Test
    void leavesOutOnlyTheIdentitiesThatLogInToConsul() {
        JobSpec spec = group("""
                'Services':[{'Name':'a','Identity':{}},{'Name':'b','Provider':'nomad','Identity':{}}],
                'Tasks':[{'Identity':{},'Identities':[{'Name':'consul_default'},{'Name':'aws'}],'Services':[{'Identity':{}}]}]""");

        assertThat(fit(spec, "1.6.3")).isEqualTo(spec);
        assertThat(fit(spec, "1.7.0")).isEqualTo(group("""
                'Services':[{'Name':'a'},{'Name':'b','Provider':'nomad','Identity':{}}],
                'Tasks':[{'Identity':{},'Identities':[{'Name':'aws'}],'Services':[{}]}]"""));
        assertThat(warnings).hasSize(3);
    }

    @Test
    void doesNotDenyTheAclsThatAClusterHas() {
        JobSpec spec = group("'Tasks':[{'Identities':[{'Name':'consul_default'}]}]");

        VersionFit.fitToVersion(
                on("1.7.0").toBuilder().acl(true).build(),
                new AdaptedJob(FILE, spec, Substitutes.NONE, List.of()),
                warnings::add);

        assertThat(warnings)
                .singleElement()
                .asString()
                .contains("needs a token")
                .doesNotContain("no ACLs");
    }

    @Test
    void refusesWhatOnlyNewerVersionsHaveAndNonetLacks() {
        JobSpec spec = group("'Volumes':{'a':{'Name':'a','Sticky':true}},'Tasks':[{'Secrets':[{'Provider':'aws'}]}]");

        assertThat(Obstacles.unsupported(JobReader.read(spec)).toString()).contains("sticky", "secret");
        assertThat(Obstacles.unsupported(
                        JobReader.read(group("'Tasks':[{'Secrets':[{'Provider':'nomad'},{'Provider':'vault'}]}]"))))
                .isEmpty();
    }

    @Test
    void splitsTheWarningsOfAPlan() {
        String text = "2 warnings:\n\n* Group \"g\" has warnings: 1 error occurred:\n\t* mbits is old\n\n* cron is old";

        assertThat(JobPlanner.eachWarning(text))
                .containsExactly("Group \"g\" has warnings: mbits is old", "cron is old");
        assertThat(JobPlanner.eachWarning("")).isEmpty();
    }

    /** Newer versions kill a task of that driver at its limit, and the command {@code consul} alone needs tens of MiB. */
    @Test
    void ourOwnTasksOfRawExecHaveEnoughMemory() throws IOException {
        Pattern task = Pattern.compile("(?s)driver +?= \"raw_exec\".*?memory += (\\d+)");
        Map<String, Integer> least = new TreeMap<>();
        for (String folder : List.of(
                "../scenarios/src/main/resources/jobs",
                "../extras/histories/src/main/resources/jobs",
                "../examples/own-job-test")) {
            try (Stream<Path> files = Files.list(Path.of(folder))) {
                for (Path file :
                        files.filter(one -> one.toString().contains(".nomad")).toList()) {
                    task.matcher(Files.readString(file))
                            .results()
                            .forEach(found -> least.merge(file.toString(), Integer.valueOf(found.group(1)), Math::min));
                }
            }
        }

        assertThat(least)
                .hasSizeGreaterThan(10)
                .allSatisfy((file, memory) -> assertThat(memory).as(file).isGreaterThanOrEqualTo(128));
    }

    private static String explained(String version, String refusal, String hcl) {
        return new NeededVersion(FILE.name(), on(version))
                .explain(new JobFileException(refusal), hcl)
                .getMessage();
    }

    private JobSpec fit(JobSpec spec, String version) {
        return VersionFit.fitToVersion(
                on(version), new AdaptedJob(FILE, spec, Substitutes.NONE, List.of()), warnings::add);
    }

    private static Topology on(String version) {
        return Topology.nineNodes().withVersion(Agent.NOMAD, version);
    }

    private static JobSpec group(String fields) {
        return TestingJob.job("{'Name':'g'," + fields + "}");
    }
}
