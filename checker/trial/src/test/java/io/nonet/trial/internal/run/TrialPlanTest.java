package io.nonet.trial.internal.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.scenarios.trial.Disturbance;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.disturb.DisturbanceActions;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.TestingGroups;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TrialPlanTest {
    private static final Topology NINE = Topology.nineNodes();
    private static final List<Group> PLAIN = List.of(TestingGroups.group("'Tasks':[{'Name':'a','Driver':'exec'}]"));

    @ParameterizedTest
    @ValueSource(strings = {"all", "", "killed-task,changed-key", "all, restarted-docker"})
    void eachDisturbanceThatWasAskedForRunsOrIsSkipped(String against) {
        Selection selection = Selection.parse(against);

        TrialPlan plan = TrialPlan.of(selection, NINE, PLAIN);

        assertThat(Stream.concat(plan.runs().stream(), plan.skips().stream().map(TrialPlan.Skip::disturbance)))
                .containsExactlyInAnyOrderElementsOf(Disturbance.chosen(against));
        assertThat(plan.skips())
                .allMatch(skip ->
                        skip.isNamed() == against.contains(skip.disturbance().label()));
    }

    @Test
    void skipsWhatAPlainJobHasNothingFor() {
        assertThat(TrialPlan.of(Selection.parse("all"), NINE, PLAIN).skips())
                .map(skip -> skip.disturbance().label())
                .containsExactlyInAnyOrder(
                        "release",
                        "rollback",
                        "hung-task",
                        "unhealthy-release",
                        "isolated-member",
                        "lost-datacenter",
                        "slow-dependency",
                        "lost-dependency",
                        "restarted-docker",
                        "lost-consul-agent",
                        "lost-datagrams",
                        "lost-consul-leader",
                        "isolated-consul-leader",
                        "full-disk",
                        "lost-artifacts",
                        "lost-consul",
                        "lost-nomad",
                        "changed-key",
                        "sealed-vault-update",
                        "sealed-vault-drain",
                        "lost-vault",
                        "changed-secret");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "key `a/b`",
                "`a/b` | key",
                "key (printf `a/%s` (env `NOMAD_ALLOC_INDEX`))",
                "$p := `a/b` }}{{ key $p",
                "`a/b` | nomadVar"
            })
    void changesAKeyHoweverItsTemplateSpellsIt(String action) {
        Group group = TestingGroups.group("'Tasks':[{'Templates':[{'EmbeddedTmpl':'{{ " + action + " }}'}]}]");

        assertThat(TrialPlan.of(Selection.parse("changed-key"), NINE, List.of(group))
                        .runs())
                .containsExactly(Disturbance.CHANGED_KEY);
    }

    @Test
    void skipsTheReleaseOfAJobThatHasNotChanged() {
        Selection selection = Selection.parse("release,killed-task").withRelease();

        assertThat(TrialPlan.of(selection, NINE, PLAIN).skips()).isEmpty();
        assertThat(TrialPlan.ofUnchanged(selection, NINE, PLAIN).skips())
                .map(skip -> skip.disturbance().label() + (skip.isNamed() ? " by name" : ""))
                .containsExactly("release by name", "rollback");
    }

    @Test
    void knowsWithoutTheJobsWhatHasTooFewNodes() {
        TrialPlan plan = TrialPlan.of(
                Selection.USUAL,
                NINE.toBuilder().nomadServers(1).nomadClients(1).build());

        assertThat(plan.skips())
                .allMatch(skip -> skip.lack().isPresent() && !skip.isNamed())
                .map(TrialPlan.Skip::disturbance)
                .containsExactly(Disturbance.DRAINED_CLIENT, Disturbance.LOST_CLIENT, Disturbance.LOST_NOMAD_LEADER);
    }

    @Test
    void theLibraryNamesWhatItListsUnlessThatIsAll() {
        assertThat(Selection.of(List.of(Disturbance.FULL_DISK)).named()).containsExactly(Disturbance.FULL_DISK);
        assertThat(Selection.of(List.of(Disturbance.values())).named()).isEmpty();
    }

    /** They would change what the later ones show. */
    @Test
    void thoseThatShortenTimersComeLast() {
        assertThat(Disturbance.chosen("all").stream()
                        .map(one -> DisturbanceActions.of(one).needsShortTimers())
                        .toList())
                .isSorted();
    }
}
