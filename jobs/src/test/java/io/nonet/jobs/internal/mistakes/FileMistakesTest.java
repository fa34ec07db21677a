package io.nonet.jobs.internal.mistakes;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.model.JobReader;
import io.nonet.jobs.internal.model.Obstacle;
import io.nonet.jobs.internal.standin.StandIns;
import io.nonet.jobs.testing.TestingJob;
import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import io.nonet.topology.versions.internal.JobSetting;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FileMistakesTest {
    private static final String NETWORK =
            "'Networks':[{'Mode':'%s','DynamicPorts':[{'Label':'http'},{'Label':'my-api'}]}]";

    /** The last column is the word that the only mistake names. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            docker   | 'image':'a','ports':['http'],'privileged':'true','shm_size':'64'   |
            dokcer   | 'image':'a'                                                        | dokcer
            Docker   | 'image':'a'                                                        | Docker
            raw-exec | 'command':'a'                                                      | raw-exec
            exec2    | 'command':'a'                                                      |
            lxc      | 'anything':'a'                                                     |
            docker   | 'imgae':'a'                                                        | imgae
            docker   | 'image':''                                                         | image
            docker   | 'image':'a:'                                                       | image
            docker   | 'image':'a','port':['http']                                        | port
            docker   | 'image':'a','restart':'always'                                     | restart
            docker   | 'image':'a','args':'-v'                                            | args
            docker   | 'image':'a','command':['sh']                                       | command
            docker   | 'image':'a','init':'yes'                                           | init
            docker   | 'image':'a','mounts':[{'target':'/a','read_only':true}]            | read_only
            docker   | 'image':'a','logging':[{'config':[{'any':'x'}]}],'labels':{'a':1}  |
            podman   | 'image':'a','userns':'auto'                                        |
            podman   | 'image':'a','volume':['a:b']                                       | volume
            docker   | 'image':'a','ports':['htp']                                        | htp
            docker   | 'image':'a','ports':['8080']                                       | 8080
            """)
    void findsWhatADriverRefuses(String driver, String config, @Nullable String word) {
        assertNames(word, mistakes(NETWORK.formatted("") + task(driver, config), true));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'PortLabel':'http','Checks':[{'Type':'tcp','PortLabel':'my-api'}] |
            'PortLabel':'9000'                                                |
            'PortLabel':'connect-proxy-web'                                   |
            'PortLabel':'htp'                                                 | htp
            'PortLabel':'http','Checks':[{'Type':'tcp','PortLabel':'admin'}]  | admin
            """)
    void findsThePortsThatAServiceLacks(String service, @Nullable String word) {
        // In a bridge nobody looks at this list of ports.
        String task = task("docker", "'image':'a','ports':['ignored']");

        assertNames(
                word,
                mistakes(NETWORK.formatted("bridge") + ",'Services':[{'Name':'web'," + service + "}]" + task, true));
    }

    @ParameterizedTest
    @CsvSource({"future_option, futureFunction, 0", "imgae, keyOrDefualt, 2"})
    void forANewerNomadOnlySlipsCount(String option, String function, int found) {
        String group =
                "'Tasks':[{'Driver':'docker','Config':{'image':'a','%s':1},'Templates':[{'EmbeddedTmpl':'{{ %s }}'}]}]"
                        .formatted(option, function);

        assertThat(mistakes(group, true)).hasSize(2);
        assertThat(mistakes(group, false)).hasSize(found);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        'Tasks':[{'KillSignal':'SIGINT','Templates':[{'ChangeMode':'signal','ChangeSignal':'sighup'}]}] |
        'Tasks':[{'Templates':[{'ChangeMode':'restart','ChangeSignal':'unused'}]}]                      |
        'Tasks':[{'Templates':[{'ChangeMode':'signal','ChangeSignal':'SIGHPU'}]}]                       | SIGHPU
        'Services':[{'Connect':{'SidecarService':{},'SidecarTask':{'KillSignal':'TERM'}}}]              | TERM
        'Services':[{'Connect':{'SidecarService':{},'SidecarTask':{'Driver':'dokcer'}}}]                | dokcer
        'Networks':[{'Mode':'brigde'}]                                                                  | brigde
        'Tasks':[{'KillSignal':'TERM'}]                                                                 | TERM
        'Services':[{'Connect':{'SidecarService':{},'SidecarTask':{'Config':{'tty':true}}}}]            |
        'Services':[{'Connect':{'SidecarService':{},'SidecarTask':{'Config':{'imgae':'a'}}}}]           | imgae
        """)
    void findsWrongSignalsAndOptionsOfSidecars(String group, @Nullable String word) {
        assertNames(word, mistakes(group, true));
    }

    @Test
    void knowsEachOptionThatTheTableOfVersionsHas() {
        assertThat(JobSetting.ALL)
                .filteredOn(setting -> setting.kind() == JobSetting.Kind.OPTION)
                .isNotEmpty()
                .allSatisfy(setting -> {
                    String[] parts = setting.name().split("\\.", -1);
                    assertThat(DriverOptions.of(parts[0]).types()).containsKey(parts[1]);
                });
    }

    @Test
    void aStandInKeepsAnUnknownOptionForItsDriverToJudge() {
        JobSpec job = TestingJob.job("{'Name':'g'" + task("docker", "'image':'a','restart':'always','tty':true") + "}");

        assertThat(JobReader.read(new StandIns(job, text -> false).spec)
                        .tasks()
                        .get(0)
                        .settings()
                        .get()
                        .names())
                .contains("restart")
                .doesNotContain("tty");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        'Artifacts':[{'GetterMode':'file','RelativeDest':'local/'}]                | local/
        'Artifacts':[{'GetterMode':'file','RelativeDest':'local/a'}]               |
        'Artifacts':[{'GetterMode':'any','RelativeDest':'local/'}]                 |
        'Artifacts':[{'GetterSource':'htps://a/b'}]                                | htps
        'Artifacts':[{'GetterSource':'git::ssh://a/b'}]                            |
        'Templates':[{'DestPath':'${NOMAD_SECRETS_DIR}'}]                          | SECRETS
        'Templates':[{'DestPath':'${NOMAD_ALLOC_DIR}/data'}]                       | data
        'Templates':[{'DestPath':'local/a'},{'DestPath':'local/a/b'}]              | local/a
        'Templates':[{'DestPath':'local/a'},{'DestPath':'local/ab'}]               |
        'Vault':{'ChangeMode':'signal','ChangeSignal':'HUP'}                       | HUP
        'VolumeMounts':[{'Destination':'data'}]                                    | data
        'VolumeMounts':[{'Destination':'${NOMAD_ALLOC_DIR}/a'}]                    |
        'Config':{'image':'a','volumes':['local/a:etc/a']}                         | etc/a
        'Config':{'image':'a','volumes':['local/a:/a:ro','c:/a:c:/a']}             |
        'Config':{'image':'a','mount':[{'type':'bnid','target':'/a'}]}             | bnid
        'Config':{'image':'example/Web:1'}                                         | image
        'Config':{'image':'Hub.example/web:1-Final'}                               |
        'Config':{'image':'a','network_mode':'hots'}                               | hots
        'Config':{'image':'a','network_mode':'ghost','logging':[{'type':'loki'}]}  |
        """)
    void findsNamesAndDestinationsThatNoClientCanUse(String task, @Nullable String word) {
        String config = task.startsWith("'Config'") ? "" : "'Config':{'image':'a'},";

        assertNames(word, mistakes("'Tasks':[{'Name':'t','Driver':'docker'," + config + task + "}]", true));
    }

    @ParameterizedTest
    @CsvSource({
        "sprig_env, 1.10.1, 0, 1",
        "sprig_env, 1.10.2, 1, 1",
        "sprig_upper, 1.10.2, 0, 0",
        "executeTemplate, 1.9.4, 1, 1"
    })
    void aRemovedFunctionIsAGapUntilAVersionIsNamed(String function, String nomad, int mistakes, int gaps) {
        JobSpec job = TestingJob.job(
                "{'Name':'g','Tasks':[{'Name':'t','Templates':[{'EmbeddedTmpl':'{{ " + function + " `a` }}'}]}]}");

        assertThat(FileMistakes.of(
                        job, JobReader.read(job), Topology.nineNodes().withVersion(Agent.NOMAD, nomad)))
                .hasSize(mistakes);
        assertThat(new LaterChanges(job, JobReader.read(job)).gapsOn(Topology.nineNodes()))
                .hasSize(gaps);
        assertThat(new LaterChanges(job, JobReader.read(job))
                        .gapsOn(Topology.nineNodes().withVersion(Agent.NOMAD, "1.6.3")))
                .isEmpty();
    }

    private static String task(String driver, String config) {
        return ",'Tasks':[{'Name':'t','Driver':'" + driver + "','Config':{" + config + "}}]";
    }

    private static List<String> mistakes(String group, boolean knowsAllNames) {
        JobSpec job = TestingJob.job("{'Name':'g'," + group + "}");
        return new FileMistakes(job, JobReader.read(job), knowsAllNames)
                .all().stream().map(Obstacle::text).toList();
    }

    private static void assertNames(@Nullable String word, List<String> mistakes) {
        assertThat(mistakes)
                .hasSize(word == null ? 0 : 1)
                .allSatisfy(mistake -> assertThat(mistake).contains(word));
    }
}
