package io.nonet.scenarios.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.jobs.internal.outline.Reading;
import io.nonet.jobs.internal.parse.JobSource;
import io.nonet.jobs.internal.prepare.AdaptedJob;
import io.nonet.jobs.internal.prepare.JobAdapter;
import io.nonet.jobs.testing.TestingJob;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Dry runs, trials and the library all read their jobs in this way. */
class JobReferencesTest {
    private static final JobFile FILE = new JobFile("a.nomad", "");

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        'Services':[{'Tags':['p=${NOMAD_HOST_PORT_www}']}]                                             | www
        'Services':[{'CanaryMeta':{'${NOMAD_IP_www}':'a'}}]                                            | www
        'Services':[{'Tags':['${NOMAD_PORT_8080}']}]                                                   | 8080
        'Services':[{'Tags':['${NOMAD_PORT_elsewhere}']}]                                              | elsewhere
        'Tasks':[{'Services':[{'Checks':[{'Args':['${NOMAD_ADDR_www}']}]}]}]                           | www
        'Tasks':[{'Config':{'args':['${NOMAD_PORT_www}']}}]                                            | www
        'Tasks':[{'Artifacts':[{'GetterSource':'http://${NOMAD_ADDR_www}/a'}]}]                        | www
        'Services':[{'Connect':{'SidecarService':{'Proxy':{'Expose':{'Paths':[{'ListenerPort':'www'}]}}}}}] | www
        'Tasks':[{'Env':{'A':'${secret.db.key}'}}]                                                     | secret.db
        'Tasks':[{'Secrets':[{'Name':'db'}]},{'Config':{'auth':[{'password':'${secret.db.key}'}]}}]    | secret.db
        """)
    void refusesANameThatLeadsNowhere(String group, String name) {
        assertThatThrownBy(() -> read(FILE, group))
                .isInstanceOf(JobFileException.class)
                .hasMessageContaining(name);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'Services':[{'Tags':['${NOMAD_PORT_http}','${NOMAD_ADDR_my_api}','${NOMAD_UPSTREAM_PORT_db}']}]",
                "'Services':[{'Tags':['${NOMAD_PORT_connect_proxy_a}','${NOMAD_PORT_mesh}'],'Connect':{'SidecarService':{'Port':'mesh'}}}]",
                "'Tasks':[{'Env':{'NOMAD_PORT_own':'1'},'Services':[{'Tags':['${NOMAD_PORT_own}']}]}]",
                "'Tasks':[{'Templates':[{'Envvars':true,'EmbeddedTmpl':'NOMAD_PORT_own=1'}],'Config':{'args':['${NOMAD_PORT_own}']}}]",
                "'Tasks':[{'Templates':[{'EmbeddedTmpl':'${secret.db.key} ${NOMAD_PORT_www:-80}'},{'EmbeddedTmpl':'$NOMAD_PORT_http-a'}]}]",
                "'Tasks':[{'Secrets':[{'Name':'db'}],'Env':{'A':'${secret.db.key}'}}]"
            })
    void acceptsWhatHasAValueOrNeedsNone(String group) {
        assertThat(read(FILE, group).substitutes().notChecked()).isEmpty();
    }

    @Test
    void aVariableThatOnlyTheApplicationReadsIsACaveatEvenWithStandIns() {
        String task =
                "'Tasks':[{'Name':'t','Driver':'exec','Config':{'command':'sh','args':['a $NOMAD_PORT_b']},'Env':{'A':'${NOMAD_PORT_c}'}}]";

        assertThat(String.join(
                        "\n",
                        read(FILE.withNeeds(JobNeeds.NONE.withStandIns()), task)
                                .substitutes()
                                .notChecked()))
                .contains("NOMAD_PORT_b", "NOMAD_PORT_c");
    }

    @Test
    void aReleaseMayFixTheReferencesOfItsOldVersion() {
        assertThatCode(() -> read(
                        JobSource.of(FILE).withReading(Reading.USUAL.asOldVersion()),
                        "'Services':[{'Tags':['${NOMAD_PORT_www}']}]"))
                .doesNotThrowAnyException();
    }

    private static AdaptedJob read(JobFile file, String group) {
        return JobAdapter.of(
                file,
                any -> TestingJob.job("{'Name':'g','Networks':[{'DynamicPorts':[{'Label':'http'},{'Label':'my-api'}]}],"
                        + group + "},{'Name':'h','Networks':[{'DynamicPorts':[{'Label':'elsewhere'}]}]}"));
    }
}
