package io.nonet.reports.summary.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.observe.Bound;
import io.nonet.observe.FaultStage;
import io.nonet.observe.Finding;
import io.nonet.observe.Observation.Check;
import io.nonet.observe.Observation.Fault;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.Measurement;
import io.nonet.observe.Observation.RunFinished;
import io.nonet.observe.Observation.RunStarted;
import io.nonet.observe.Observation.Step;
import io.nonet.observe.Outcome;
import io.nonet.observe.Verdict;
import io.nonet.observe.internal.Repair;
import io.nonet.reports.TestingRun;
import io.nonet.reports.model.FaultReport;
import io.nonet.reports.model.Lane;
import io.nonet.reports.model.RunReader;
import io.nonet.reports.model.RunReport;
import io.nonet.reports.model.internal.RunTitle;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NarrativeTest {
    private static final String NODES = "consul-0 | consul-1,consul-2,nomad-server-0,nomad-client-0";

    @TempDir
    Path folder;

    @Test
    void describesStepsFaultsAndResults() {
        Narrative told = tell(new TestingRun()
                .at(1, Step.finished("the leader is cut off", Duration.ofSeconds(1)))
                .at(2, fault("partition", NODES, FaultStage.INJECTED))
                .at(3, fault("partition", NODES, FaultStage.PROVED))
                .at(4, Step.finished("the others elect a leader", Duration.ofSeconds(1)))
                .at(5, fault("partition", NODES, FaultStage.HEALED))
                .request(6, Outcome.OK, 10)
                .request(6, Outcome.INFO, 10)
                .at(7, measured("write-outage", 2))
                .at(7, measured("election-time", 4))
                .at(7, Check.of("no write is lost", true, "1", "1"))
                .at(7, Check.of("one leads", true, "1", "1"))
                .at(8, new RunFinished(Verdict.PASSED, "every check held")));
        assertThat(told.title()).isEqualTo("partition: a leader is cut off");
        assertThat(told.outcome()).isEqualTo("All 2 checks held.");
        assertThat(told.story())
                .containsExactly(
                        "2 steps: the leader is cut off; the others elect a leader.",
                        "12:00:02 UTC – f1 partition: from 2.0 s to 5.0 s consul-0 was cut off from 4 nodes.",
                        "Clients sent 2 requests: 1 answered, 1 with an unknown outcome."
                                + " Half of the answers took at most 10 ms, the slowest 10 ms.",
                        "Closest to its limit: election time, 4 seconds of at most 5 seconds.");
        assertThat(told.reason()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            nullValues = "none",
            value = {
                "Consul keeps its leader, bridge: Consul keeps its leader",
                "' ', bridge: Consul's leader stays",
                "none, bridge: Consul's leader stays"
            })
    void theTitleOfARunIsItsTestInWords(@Nullable String displayName, String title) {
        Narrative told = tell(new TestingRun(new RunStarted(
                "20260301T120000.000Z-run",
                "BridgeScenario-consulsLeaderStays",
                TestingRun.BEGUN,
                Optional.empty(),
                List.of(),
                Map.of(),
                Map.of(),
                "./nonet scenario run bridge",
                Optional.ofNullable(displayName))));
        assertThat(told.title()).isEqualTo(title);
    }

    @Test
    void namesTheFailedCheckBeforeAnyAssertion() {
        Narrative told = tell(new TestingRun()
                .at(1, Check.of("one leads", true, "1", "1"))
                .at(2, Check.of("no write is lost", false, "3", "2"))
                .at(3, new RunFinished(Verdict.FAILED, "Expecting 3")));
        assertThat(told.outcome()).isEqualTo("Check did not hold: no write is lost.");
        assertThat(told.story()).containsExactly("1 of 2 checks held.");
        assertThat(told.reason()).isEqualTo("Expecting 3");
    }

    @Test
    void quotesExpectedAndActualValue() {
        String assertion = "\nexpected: \"unpaid\"\n but was: \"paid\"";
        assertThat(tell(new TestingRun().at(1, new RunFinished(Verdict.FAILED, assertion)))
                        .outcome())
                .isEqualTo("Expected: \"unpaid\" but was: \"paid\".");
    }

    @Test
    void namesAllDisturbancesThatAJobDidNotSurvive() {
        Narrative told = tell(new TestingRun()
                .at(1, Step.finished("drain nomad-client-0", Duration.ofSeconds(1)))
                .at(2, Step.finished("wait until the drain is complete", Duration.ofSeconds(1)))
                .at(3, tried("drained-client", Verdict.FAILED))
                .at(4, tried("killed-task", Verdict.PASSED))
                .at(5, tried("rolling-update", Verdict.FAILED))
                .at(6, new RunFinished(Verdict.FAILED, "The job did not survive")));
        assertThat(told.outcome()).isEqualTo("The job did not survive: drained-client, rolling-update.");
        assertThat(told.story())
                .containsExactly(
                        "1 step besides waits: drain nomad-client-0.", "The job survived 1 of 3 disturbances.");
    }

    @Test
    void countsADisturbanceOfSeveralJobsOnce() {
        Narrative told = tell(new TestingRun()
                .at(1, tried("both-failed", "web", Verdict.FAILED))
                .at(1, tried("both-failed", "db", Verdict.FAILED))
                .at(2, tried("one-failed", "web", Verdict.PASSED))
                .at(2, tried("one-failed", "db", Verdict.FAILED))
                .at(3, tried("one-unchecked", "web", Verdict.PASSED))
                .at(3, tried("one-unchecked", "db", Verdict.INCONCLUSIVE))
                .at(4, tried("both-unchecked", "web", Verdict.INCONCLUSIVE))
                .at(4, tried("both-unchecked", "db", Verdict.INCONCLUSIVE))
                .at(5, tried("one-vacuous", "web", Verdict.PASSED))
                .at(5, tried("one-vacuous", "db", Verdict.VACUOUS))
                .at(6, new RunFinished(Verdict.FAILED, "lost")));
        assertThat(told.outcome()).isEqualTo("A job did not survive: both-failed, one-failed.");
        assertThat(told.story()).containsExactly("The jobs survived 0 of 5 disturbances.");
    }

    @Test
    void saysThatAJobCameBackUnchecked() {
        TestingRun run = new TestingRun();
        IntStream.range(0, 500).forEach(number -> run.at(1, tried("d" + number, "web", Verdict.INCONCLUSIVE)));
        assertThat(tell(run).story()).containsExactly("The job came back after 500 disturbances, but was not checked.");
    }

    /** With the verdict {@code INCONCLUSIVE}, the job came back unchecked. */
    private static JobTried tried(String disturbance, String job, Verdict verdict) {
        var note = new Finding(Finding.NOT_CHECKED, Finding.NOTE, "no check", Optional.empty());
        var details = new JobTried.Details(job, job + ".hcl", List.of(), List.of(), List.of(note), List.of());
        return new JobTried(
                disturbance,
                verdict,
                "so it went",
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.of(details));
    }

    private static JobTried tried(String disturbance, Verdict verdict) {
        return new JobTried(
                disturbance,
                verdict,
                "so it went",
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty());
    }

    @Test
    void omitsAReasonThatAFailureAlreadyGives() {
        Narrative told = tell(new TestingRun()
                .at(1, Step.failed("try", Duration.ofSeconds(1), "refused by consul-0"))
                .at(2, new RunFinished(Verdict.FAILED, "refused by consul-0")));
        assertThat(told.outcome()).isEqualTo("Step failed: try.");
        assertThat(told.reason()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "PASSED, the cluster is ready, The cluster is ready.",
        "PASSED, every check held, The run ended without an error. It recorded no check.",
        "FAILED, consul-0 is down, consul-0 is down.",
        "INCONCLUSIVE, interrupted, This run shows neither success nor failure. Interrupted.",
        "VACUOUS, the traffic was too thin, This run proves nothing. The traffic was too thin.",
        "UNSUPPORTED, No engine., This environment does not support the run. No engine."
    })
    void saysWhatEachVerdictMeans(Verdict verdict, String reason, String outcome) {
        assertThat(tell(new TestingRun().at(1, new RunFinished(verdict, reason)))
                        .outcome())
                .isEqualTo(outcome);
    }

    @ParameterizedTest
    @CsvSource({
        "INCONCLUSIVE, interrupted, This run shows neither success nor failure. Interrupted.",
        "VACUOUS, too few requests, This run proves nothing. Too few requests.",
        "VACUOUS, 'too few requests, so the run proves nothing', 'Too few requests, so the run proves nothing.'",
        "VACUOUS, '', This run proves nothing. Check did not hold: clients saw no violation.",
        "UNSUPPORTED, No engine., This environment does not support the run. No engine."
    })
    void namesTheReasonBeforeAFailedCheckIfTheRunDidNotFail(Verdict verdict, String reason, String outcome) {
        Narrative told = tell(new TestingRun()
                .at(1, Check.of("clients saw no violation", false, "ok", "unknown"))
                .at(2, new RunFinished(verdict, reason)));
        assertThat(told.outcome()).isEqualTo(outcome);
        assertThat(told.reason()).isEmpty();
    }

    @Test
    void givesTheWholeReasonIfTheOutcomeHasOnlyItsFirstLine() {
        Narrative told = tell(new TestingRun()
                .at(1, Check.of("the engine answers", false, "yes", "no"))
                .at(2, new RunFinished(Verdict.UNSUPPORTED, "No engine.\nStart one.")));
        assertThat(told.outcome()).isEqualTo("This environment does not support the run. No engine.");
        assertThat(told.reason()).isEqualTo("No engine.\nStart one.");
    }

    @Test
    void saysThatTheRecordIsIncomplete() {
        assertThat(tell(new TestingRun()).outcome())
                .startsWith("The record of this run is incomplete. The run file ends with line 1");
    }

    @Test
    void limitsTheNumberOfStepsAndFaults() {
        TestingRun run = new TestingRun();
        IntStream.range(0, 30)
                .forEach(number -> run.at(number, Step.finished("s" + number, Duration.ofSeconds(1)))
                        .at(
                                number,
                                TestingRun.fault(
                                        "f" + number,
                                        "kill",
                                        List.of("a"),
                                        number == 29 ? FaultStage.INJECTED : FaultStage.HEALED,
                                        Optional.empty())));
        assertThat(tell(run).story())
                .hasSize(5)
                .contains(
                        "30 steps: s0; s1; s2; s3; s4; s5; s6; s7; s8; s9; and 20 more.",
                        "27 more faults were injected.")
                .element(1)
                .as("the active fault")
                .asString()
                .contains("f29");
    }

    @Test
    void tellsNonetsRepairsApartFromTheSteps() {
        Duration took = Duration.ofSeconds(1);
        TestingRun run = new TestingRun()
                .at(1, Step.finished("make a join", took).withId(Repair.STEP_ID))
                .at(2, Step.finished("write", took));

        assertThat(tell(run).story()).containsExactly("1 step: write.", "Make a join.");
    }

    @Test
    void includesWarningsAboutVersions() {
        String warning = "Consul 1.99.0 was never tested with Nonet.";
        assertThat(tell(new TestingRun().at(0, Step.finished(warning, Duration.ZERO)))
                        .story())
                .containsExactly(warning);
    }

    @ParameterizedTest
    @CsvSource({
        "partition, 'a | b', from 1.0 s to 3.0 s a was cut off from b.",
        "partition, 'a,b | c', 'from 1.0 s to 3.0 s a,b were cut off from c.'",
        "partition, a > b, from 1.0 s to 3.0 s a could not send to b.",
        "partition, 'ring of a,b,c', 'from 1.0 s to 3.0 s the network was partitioned: ring of a,b,c.'",
        "pause, consul-0/consul, from 1.0 s to 3.0 s Consul on consul-0 was paused.",
        "kill, n/nomad, from 1.0 s to 3.0 s Nomad on n was killed.",
        "stop, n/dockerd, from 1.0 s to 3.0 s n/dockerd was stopped.",
        "restart, n/nomad, at 1.0 s Nomad on n was restarted.",
        "machine-down, n, from 1.0 s to 3.0 s n was powered off.",
        "latency, 'a | b', from 1.0 s to 3.0 s the fault latency was active on a | b."
    })
    void saysWhatAFaultDid(String kind, String target, String sentence) {
        TestingRun run = new TestingRun()
                .at(1, fault(kind, target, FaultStage.INJECTED))
                .at(2, fault(kind, target, FaultStage.PROVED))
                .at(3, fault(kind, target, FaultStage.HEALED));
        assertThat(tell(run).story()).containsExactly("12:00:01 UTC – f1 " + kind + ": " + sentence);
    }

    @ParameterizedTest
    @CsvSource({
        "'drop, tcp and udp', from 1.0 s to the end a was cut off from b.",
        "'drop, udp', from 1.0 s to the end a was cut off from b (only UDP).",
        "'refuse, tcp of consul', from 1.0 s to the end a was cut off from b (only TCP of Consul).",
        "'drop, tcp and udp of nomad', from 1.0 s to the end a was cut off from b (only traffic of Nomad).",
        "'NetworkFault[links=LinkFault[drop, udp]]', from 1.0 s to the end a was cut off from b."
    })
    void saysWhichTrafficAPartitionAffected(String detail, String sentence) {
        TestingRun run = new TestingRun()
                .at(1, TestingRun.fault("f1", "partition", List.of("a | b"), FaultStage.INJECTED, Optional.of(detail)))
                .at(2, fault("partition", "a | b", FaultStage.PROVED));
        assertThat(tell(run).story()).containsExactly("12:00:01 UTC – f1 partition: " + sentence);
    }

    @ParameterizedTest
    @CsvSource({
        "latency, a | b, 'latency 300 ms, jitter 0 ms, tcp and udp', 'f1 latency a | b (300 ms, jitter 0 ms)'",
        "loss, 'a > b,c,d,e', 'loss 30 %, udp of nomad', 'f1 loss a > 4 nodes (30 %, udp of nomad)'",
        "partition, a | b, 'drop, tcp and udp', f1 partition a | b",
        "kill, a/consul, SIGKILL, f1 kill a/consul"
    })
    void aFaultHasOneNameWithItsNodesAndSize(String kind, String target, String deed, String name) {
        RunReport run = RunReader.read(new TestingRun()
                .at(1, TestingRun.fault("f1 " + kind, kind, List.of(target), FaultStage.INJECTED, Optional.of(deed)))
                .write(folder));

        assertThat(FaultReport.name("f1", kind, List.of(target), deed)).isEqualTo(name);
        assertThat(run.lanes().getFirst().lanes()).extracting(Lane::name).containsExactly(name);
        assertThat(Narrative.of(run).story())
                .singleElement()
                .asString()
                .contains("f1 " + kind, name.replaceFirst("[^(]*", ""));
    }

    @Test
    void saysIfTheEffectOfAFaultWasNotConfirmed() {
        assertThat(tell(new TestingRun().at(1, fault("pause", "n", FaultStage.INJECTED)))
                        .story())
                .containsExactly("12:00:01 UTC – f1 pause: from 1.0 s to the end n was paused, effect not confirmed.");
    }

    private static Fault fault(String kind, String target, FaultStage stage) {
        return TestingRun.fault("f1", kind, List.of(target), stage, Optional.empty());
    }

    @ParameterizedTest
    @CsvSource({
        "NodeDrainScenario-aForcedDrainStopsEverythingAtOnce, node-drain: a forced drain stops everything at once",
        "PartitionScenario-consulsLeaderInABlackHole, partition: Consul's leader in a black hole",
        "BridgeScenario-consulsLeaderWithoutUdp, bridge: Consul's leader without UDP",
        "ShopIT-survives3Faults, shop: survives 3 faults",
        "ConsulKVTest-a_lock_is_held, consul-kv: a lock is held",
        "Scenario-runs, scenario: runs"
    })
    void makesWordsOfTheNameOfATest(String runName, String title) {
        assertThat(RunTitle.title(runName, Optional.empty())).isEqualTo(title);
    }

    @ParameterizedTest
    @ValueSource(strings = {"leader-election", "up nonet", "torture nonet", "Outage", "-", ""})
    void keepsOtherNames(String runName) {
        assertThat(RunTitle.title(runName, Optional.empty())).isEqualTo(runName);
    }

    private static Measurement measured(String name, double seconds) {
        return new Measurement(name, seconds, "s", Optional.of(new Bound(5, "s", "formula")));
    }

    private Narrative tell(TestingRun run) {
        return Narrative.of(RunReader.read(run.write(folder)));
    }
}
