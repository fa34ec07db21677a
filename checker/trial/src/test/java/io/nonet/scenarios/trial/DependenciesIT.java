package io.nonet.scenarios.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.NonetExtension;
import io.nonet.observe.Finding;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.SmallTopology;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A stack with time-outs and retries, and one without, side by side. */
@Tag("trial")
class DependenciesIT {
    /** Four jobs on nine nodes, beside another test, leave two cores too busy for a verdict. */
    @RegisterExtension
    static final NonetExtension NONET =
            NonetExtension.builder().topology(SmallTopology.WITH_TWO_CLIENTS).build();

    @ParameterizedTest
    @ValueSource(strings = {"raw_exec", "docker", "bridge"})
    void onlyTheCallerWithTimeOutsSurvives(String kind, RunningCluster cluster) {
        TrialResult result = Trial.of(Stream.concat(
                                Stacks.of(cluster, "careful", kind, true).stream(),
                                Stacks.of(cluster, "naive", kind, false).stream())
                        .toList())
                .request("careful-web GET /")
                .request("naive-web GET /")
                .against(Disturbance.SLOW_DEPENDENCY, Disturbance.LOST_DEPENDENCY)
                // The heaviest jobs. A fault must outlast the launch of another test's cluster, which excuses all
                // requests of its time.
                .hold(Duration.ofSeconds(kind.equals("bridge") ? 25 : 0))
                .run(cluster);

        assertThat(result.disturbances())
                .as(result.reason())
                .hasSize(8)
                .allSatisfy(one -> assertThat(one.verdict())
                        .isEqualTo(
                                one.details().orElseThrow().job().equals("naive-web")
                                        ? Verdict.FAILED
                                        : Verdict.PASSED));
        assertThat(result.findings("waits-for-dependency")).hasSize(2);
        assertThat(result.findings("dependency"))
                .hasSize(4)
                .map(finding -> finding.call().orElseThrow())
                .containsOnly(new Finding.Call("careful-web", "careful-db"), new Finding.Call("naive-web", "naive-db"));
    }

    @Test
    void aDependencyThatNoRequestNeedsIsNotSurvived(RunningCluster cluster) {
        TrialResult result = Trial.of(Stacks.of(cluster, "idle", "raw_exec", false))
                .against(Disturbance.LOST_DEPENDENCY)
                .run(cluster);

        assertThat(result.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(result.disturbances()).hasSize(2).noneMatch(one -> one.verdict() == Verdict.PASSED);
    }

    @Test
    void aCallerThatNobodyAsksIsNotSurvived(RunningCluster cluster) {
        // Only its health check makes it call.
        TrialResult result = Trial.of(Stacks.of(cluster, "unasked", "raw_exec", true).stream()
                        .map(file -> file.withVariable("check", "/"))
                        .toList())
                .service("unasked-db")
                .against(Disturbance.LOST_DEPENDENCY)
                .run(cluster);

        assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(result.findings("not-shown")).hasSize(1);
    }

    @Test
    void aDelayWithinTheClientsPatienceShowsNothing(RunningCluster cluster) {
        TrialResult result = Trial.of(Stacks.of(cluster, "patient", "raw_exec", false))
                .request("patient-web GET /")
                .requestTimeout(Duration.ofSeconds(10))
                .against(Disturbance.SLOW_DEPENDENCY)
                .run(cluster);

        assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(result.findings("not-shown")).hasSize(1);
    }
}
