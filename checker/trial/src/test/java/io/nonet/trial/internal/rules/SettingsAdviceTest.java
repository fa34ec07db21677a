package io.nonet.trial.internal.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.nomad.JobSpec;
import io.nonet.observe.Advice;
import io.nonet.scenarios.trial.Balancer;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.scenarios.trial.ServiceRequest;
import io.nonet.trial.internal.advice.ReleaseAdvice;
import io.nonet.trial.internal.disturb.DisturbanceActions;
import io.nonet.trial.internal.facts.Symptom;
import io.nonet.trial.internal.facts.Symptoms;
import io.nonet.trial.internal.round.BadRelease;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.ServiceProbe;
import io.nonet.trial.internal.round.TestingGroups;
import io.nonet.trial.internal.round.TestingRound;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class SettingsAdviceTest {
    private static final String NOMAD = "1.10.5";
    private static final String CHECKED = "'Services':[{'Name':'web','PortLabel':'http','Checks':[{'Type':'http'}]}]";
    private static final Seen NO_FAILURES =
            new Seen(impact(Disturbance.DRAINED_CLIENT), 0, false, true, 2, false, Optional.empty(), true);

    /** Symptoms, extra JSON of the group, and the expected advice. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            DRAINED_CLIENT    | 3 | false | true  | 2 | false |     |                                               | shutdown_delay
            DRAINED_CLIENT    | 3 | false | true  | 2 | false |     | 'ShutdownDelay':1000000000                             |
            DRAINED_CLIENT    | 0 | false | true  | 2 | false | web |                                               |
            DRAINED_CLIENT    | 3 | false | true  | 2 | false | web | 'ShutdownDelay':1000000000                             | kill_timeout
            DRAINED_CLIENT    | 3 | false | true  | 2 | false |     | 'ShutdownDelay':1000000000,'Migrate':{'MaxParallel':2} |
            DRAINED_CLIENT    | 3 | false | true  | 1 | true  |     | 'ShutdownDelay':1000000000                             | count
            DRAINED_CLIENT    | 3 | true  | true  | 2 | true  |     | 'ShutdownDelay':1000000000                             | spread
            DRAINED_CLIENT    | 3 | true  | true  | 2 | true  |     | 'ShutdownDelay':1000000000,'Spreads':[{'Attribute':'${node.unique.id}'}]              |
            ROLLING_UPDATE    | 3 | false | true  | 1 | true  |     | 'ShutdownDelay':1000000000                             | update
            ROLLING_UPDATE    | 3 | false | true  | 2 | false |     | 'ShutdownDelay':1000000000                             |
            ROLLING_UPDATE    | 3 | false | true  | 2 | false |     | 'ShutdownDelay':1000000000,'Update':{'MaxParallel':2}  | update
            KILLED_TASK       | 9 | true  | true  | 1 | true  |     |                                               | count
            KILLED_TASK       | 9 | false | false | 2 | false |     | 'ReschedulePolicy':{'Unlimited':false}        | reschedule
            KILLED_TASK       | 9 | false | false | 2 | false |     |                                               |
            LOST_NOMAD_LEADER | 9 | true  | true  | 1 | true  |     |                                               |
            """)
    void advisesWhatWouldHaveHelped(
            Disturbance disturbance,
            int failed,
            boolean silent,
            boolean recovered,
            int instances,
            boolean onOneClient,
            String killed,
            String group,
            String stanzas) {
        Seen symptoms = new Seen(
                impact(disturbance),
                failed,
                silent,
                recovered,
                instances,
                onOneClient,
                Optional.ofNullable(killed),
                true);
        String json = group == null ? CHECKED : CHECKED + "," + group;
        assertThat(of(symptoms, job(json), NOMAD).stream().map(Advice::stanza).toList())
                .isEqualTo(stanzas == null ? List.of() : List.of(stanzas));
    }

    @ParameterizedTest
    @EnumSource(names = {"DRAINED_CLIENT", "ROLLING_UPDATE"})
    void aGentlerStopIsNoAdviceForASingleInstance(Disturbance disturbance) {
        Seen down = new Seen(impact(disturbance), 90, true, true, 1, true, Optional.of("web"), false);
        JobSpec unchecked = job("'Services':[{'Name':'web','PortLabel':'http'}]");

        assertThat(advice(down, TestingGroups.of(unchecked, 1, NOMAD))).isEmpty();
        assertThat(forSurvivor(impact(disturbance), TestingGroups.of(unchecked, 1, NOMAD)))
                .isEmpty();
    }

    @Test
    void advisesShutdownDelayToASurvivorBehindABalancer() {
        assertThat(forSurvivor(impact(Disturbance.DRAINED_CLIENT), TestingGroups.of(job(CHECKED), 2, NOMAD)))
                .extracting(Advice::stanza)
                .containsExactly("shutdown_delay");
        assertThat(forSurvivor(
                        impact(Disturbance.DRAINED_CLIENT),
                        TestingGroups.of(job("'ShutdownDelay':1000000000," + CHECKED), 2, NOMAD)))
                .isEmpty();
        assertThat(forSurvivor(impact(Disturbance.LOST_CLIENT), TestingGroups.of(job(CHECKED), 2, NOMAD)))
                .isEmpty();
    }

    /** Further JSON of the group and of its task, and the lines of the advice. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            SERVICE           | 'A':1                     | group "g" { shutdown_delay = "5s" }
            SERVICE           | 'ShutdownDelay':1000000000         |
            'A':1             | SERVICE                   | group "g" { task "web" { shutdown_delay = "5s" } }
            'ShutdownDelay':1000000000 | SERVICE                   | group "g" { task "web" { shutdown_delay = "5s" } }
            'A':1             | SERVICE,'ShutdownDelay':1000000000 |
            SERVICE           | SERVICE                   | group "g" { shutdown_delay = "5s" task "web" { shutdown_delay = "5s" } }
            """)
    void aDelayGoesWhereItsServiceIs(String inGroup, String inTask, String lines) {
        Group group =
                TestingGroups.group((inGroup + ",'Tasks':[{'Name':'web'," + inTask + "}]").replace("SERVICE", CHECKED));
        Seen symptoms = new Seen(impact(Disturbance.DRAINED_CLIENT), 1, false, true, 2, false, Optional.empty(), true);

        assertThat(advice(symptoms, group))
                .map(advice -> advice.lines().replaceAll("\\s+", " "))
                .isEqualTo(Stream.ofNullable(lines).toList());
    }

    @Test
    void advisesNoCheckForAServiceThatGotNoRequest() {
        Group group = TestingGroups.group("""
                'ShutdownDelay':1000000000,'Services':[{'Name':'web','PortLabel':'http','Checks':[{'Type':'http'}]},
                    {'Name':'peer','PortLabel':'peer'}]""");
        Seen symptoms = new Seen(impact(Disturbance.DRAINED_CLIENT), 1, false, true, 2, false, Optional.empty(), true);

        assertThat(advice(symptoms, group, ServiceProbe.choose(List.of(group), Optional.of("web"), List.of())))
                .isEmpty();
    }

    @Test
    void showsTheLinesInTheirBlocks() {
        Seen symptoms =
                new Seen(impact(Disturbance.DRAINED_CLIENT), 1, false, true, 2, false, Optional.of("web"), true);
        assertThat(of(symptoms, job("'ShutdownDelay':1000000000," + CHECKED), NOMAD))
                .singleElement()
                .extracting(Advice::lines)
                .isEqualTo("""
                        group "g" {
                          task "web" {
                            kill_timeout = "30s"
                          }
                        }""");
    }

    @Test
    void namesTheServiceWithoutACheck() {
        Seen symptoms = new Seen(impact(Disturbance.ROLLING_UPDATE), 1, false, true, 2, false, Optional.empty(), true);
        assertThat(of(
                        symptoms,
                        job("'ShutdownDelay':1000000000,'Services':[{'Name':'shop','PortLabel':'http'}]"),
                        NOMAD))
                .singleElement()
                .satisfies(advice -> assertThat(advice.lines()).contains("name = \"shop\"", "check {"));
        assertThat(of(NO_FAILURES, job("'Services':[{'Name':'shop'}]"), NOMAD)).isEmpty();
    }

    /** The service's further JSON, the user's request, and how the advised check begins. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'PortLabel':'http'                                 |               | type = "tcp"
            'PortLabel':'http'                                 | GET /up?all=1 | type = "http" path = "/up"
            'PortLabel':'http'                                 | POST /orders  | type = "tcp"
            'PortLabel':''                                     |               |
            'PortLabel':'80','Connect':{'SidecarService':{}}   |               |
            'PortLabel':'80','Connect':{'SidecarService':{}}   | GET /up       | type = "http" path = "/up" expose = true
            """)
    void anUpdateAndABadReleaseAdviseTheSameCheck(String service, String request, String check) {
        Group group = TestingGroups.of(
                job("'ShutdownDelay':1000000000,'Services':[{'Name':'shop'," + service + "}]"), 2, NOMAD);
        List<ServiceProbe> probes = ServiceProbe.choose(
                List.of(group),
                Optional.empty(),
                Stream.ofNullable(request).map(ServiceRequest::parse).toList());
        Seen symptoms = new Seen(impact(Disturbance.ROLLING_UPDATE), 1, false, true, 2, false, Optional.empty(), true);
        BadRelease accepted = new BadRelease(
                "g",
                BadRelease.Defect.NEVER_PASSES,
                BadRelease.Outcome.ACCEPTED,
                0,
                Duration.ZERO,
                Duration.ZERO,
                false);

        List<Advice> advice = advice(symptoms, group, probes);

        assertThat(advice)
                .isEqualTo(ReleaseAdvice.of(
                        group, accepted, new ReleaseAdvice.Seen(false, true, probes, false, Duration.ZERO)))
                .map(one -> one.lines().replaceAll("\\s+", " ").replaceFirst(".* check \\{ (.*) interval .*", "$1"))
                .isEqualTo(Stream.ofNullable(check).toList());
    }

    @Test
    void advisesASecondInstanceOnlyForAGroupOfOne() {
        Seen symptoms = new Seen(impact(Disturbance.KILLED_TASK), 9, true, true, 1, false, Optional.empty(), true);

        assertThat(of(symptoms, job("'Count':1"), NOMAD))
                .extracting(Advice::stanza)
                .containsExactly("count");
        assertThat(of(symptoms, job("'Count':3"), NOMAD)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"KILLED_TASK", "DRAINED_CLIENT", "ROLLING_UPDATE"})
    void advisesNoTwinWhereOneWouldDoHarm(Disturbance disturbance) {
        Seen symptoms = new Seen(impact(disturbance), 9, true, true, 1, true, Optional.empty(), false);

        assertThat(of(symptoms, job("'ShutdownDelay':1000000000," + CHECKED), NOMAD))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'EphemeralDisk':{'Migrate':true}                                | true
            'Volumes':{'a':{'Type':'host'}}                                 | true
            'StopAfterClientDisconnect':1                                   | true
            'Disconnect':{'Replace':false}                                  | true
            'Disconnect':{'StopOnClientAfter':1}                            | true
            'Disconnect':{'LostAfter':1,'Replace':null}                     | false
            'Tasks':[{'Config':{'volumes':['/srv/db:/data']}}]              | true
            'Tasks':[{'Config':{'mount':[{'source':'db'}]}}]                | true
            'Volumes':{'a':{'ReadOnly':true}}                               | false
            'Tasks':[{'Config':{'volumes':['local/a:/etc/a','/ssl:/s:ro']}}] | false
            """)
    void seesInTheFileThatAGroupKeepsDataOrWorksAlone(String fields, boolean does) {
        assertThat(TestingGroups.group(fields).keepsDataOrWorksAlone()).isEqualTo(does);
    }

    @Test
    void readsTheJobsRescheduleBlockIfTheGroupHasNone() {
        Seen symptoms = new Seen(impact(Disturbance.KILLED_TASK), 9, false, false, 2, false, Optional.empty(), true);
        JobSpec limited =
                job(CHECKED).with(json -> json.withObject("/Reschedule").put("Unlimited", false));

        assertThat(of(symptoms, limited, NOMAD)).extracting(Advice::stanza).containsExactly("reschedule");
    }

    @Test
    void advisesASystemJobToUpdateOneClientAtATimeAndNoCanary() {
        Seen symptoms = new Seen(impact(Disturbance.ROLLING_UPDATE), 9, true, true, 3, false, Optional.empty(), true);
        JobSpec system = job("'ShutdownDelay':1000000000,'Update':{'MaxParallel':3}," + CHECKED)
                .with(json -> json.put("Type", "system"));

        assertThat(of(symptoms, system, NOMAD))
                .singleElement()
                .satisfies(advice -> assertThat(advice.lines())
                        .startsWith("job \"j\" {\n  update {")
                        .doesNotContain("canary"));
        assertThat(of(symptoms, system.with(json -> json.withObject("/Update").put("MaxParallel", 1)), NOMAD))
                .isEmpty();
    }

    @Test
    void advisesTheGroupAndNoStaggerOnceSystemJobsHaveDeployments() {
        Seen symptoms = new Seen(impact(Disturbance.ROLLING_UPDATE), 9, true, true, 3, false, Optional.empty(), true);
        JobSpec oneByOne = job("'ShutdownDelay':1000000000," + CHECKED).with(json -> json.put("Type", "system"));
        JobSpec allAtOnce =
                oneByOne.with(json -> json.withObject("/TaskGroups/0/Update").put("MaxParallel", 3));

        assertThat(of(symptoms, allAtOnce, "1.10.5"))
                .singleElement()
                .extracting(Advice::lines)
                .asString()
                .contains("stagger");
        assertThat(of(symptoms, allAtOnce, "1.11.0"))
                .singleElement()
                .extracting(Advice::lines)
                .asString()
                .contains("group \"g\"", "max_parallel")
                .doesNotContain("stagger", "canary");
        assertThat(of(symptoms, oneByOne, "1.11.0")).as("the default block").isEmpty();
    }

    @Test
    void advisesNoDelayAndNoHttpCheckForAnOutageWithoutRequests() {
        Seen symptoms = new Seen(impact(Disturbance.DRAINED_CLIENT), 1, false, true, 1, true, Optional.empty(), true);

        assertThat(advice(
                        symptoms,
                        TestingGroups.of(job("'Services':[{'Name':'db'}]"), 1, NOMAD),
                        List.of(),
                        Symptom.NO_REQUESTS))
                .extracting(Advice::stanza)
                .containsExactly("count");
    }

    private record Seen(
            Impact impact,
            int failed,
            boolean silent,
            boolean recovered,
            int instances,
            boolean onOneClient,
            Optional<String> killed,
            boolean mayHaveTwin) {}

    private static List<Advice> advice(Seen seen, Group group) {
        return advice(seen, group, List.of());
    }

    private static List<Advice> advice(Seen seen, Group group, List<ServiceProbe> probes, Symptom... more) {
        Map<Symptom, Boolean> shown = Map.of(
                Symptom.FAILED,
                seen.failed() > 0,
                Symptom.SILENT,
                seen.silent(),
                Symptom.NOT_RECOVERED,
                !seen.recovered(),
                Symptom.ON_ONE_CLIENT,
                seen.onOneClient(),
                Symptom.MAY_HAVE_TWIN,
                seen.mayHaveTwin());
        Set<Symptom> all = Stream.concat(
                        Stream.of(more), shown.keySet().stream().filter(shown::get))
                .collect(Collectors.toSet());
        return Report.of(
                        SettingsRules.ALL,
                        new Symptoms(group, seen.impact(), probes, seen.instances(), seen.killed(), all))
                .advice();
    }

    private static List<Advice> forSurvivor(Impact impact, Group group) {
        ServiceProbe probe = ServiceProbe.ofChecks(List.of(group)).get(0);
        return new TestingRound(impact)
                .group(group)
                .requests(TestingRound.tenSeconds(
                        new ServiceProbe(
                                probe.registrations(), probe.call(), false, false, Optional.of(Balancer.TRAEFIK_FAST)),
                        ""))
                .verdict()
                .advice();
    }

    private static Impact impact(Disturbance disturbance) {
        return DisturbanceActions.of(disturbance).impact();
    }

    private static List<Advice> of(Seen symptoms, JobSpec job, String nomad) {
        return advice(symptoms, TestingGroups.of(job, symptoms.instances(), nomad));
    }

    private static JobSpec job(String group) {
        String json =
                "{'ID':'j','TaskGroups':[{'Name':'g','Tasks':[{'Name':'web','KillTimeout':null}]," + group + "}]}";
        try {
            return new JobSpec((ObjectNode) new ObjectMapper().readTree(json.replace('\'', '"')));
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(json, e);
        }
    }
}
