package io.nonet.scenarios.trial;

import static io.nonet.scenarios.trial.AdviceProof.prove;
import static io.nonet.scenarios.trial.MistakenJob.FORMS;
import static io.nonet.scenarios.trial.MistakenJob.OF_SERVICE_JOBS;

import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.NonetExtension;
import io.nonet.scenarios.SmallTopology;
import io.nonet.scenarios.trial.MistakenJob.Mistake;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Each job fails for one mistake, and survives with nothing but the advice for that. Up to twelve jobs share a round, which leaves two
 * cores no room for other trials.
 */
@Tag("alone")
class AdviceIT {
    @RegisterExtension
    static final NonetExtension NONET =
            NonetExtension.builder().topology(SmallTopology.WITH_TWO_CLIENTS).build();

    @Test
    void aStopCutsNoAnswerOffWithADelayOrMoreTime(RunningCluster cluster) {
        prove(
                cluster,
                Stream.concat(Mistake.NO_DELAY.in(FORMS), Mistake.SHORT_KILL_TIMEOUT.in(FORMS.subList(1, 4))),
                trial -> trial.against(Disturbance.DRAINED_CLIENT));
    }

    @Test
    void aReplacementGetsNoRequestsBeforeItsCheckPasses(RunningCluster cluster) {
        prove(cluster, Mistake.NO_CHECK.in(OF_SERVICE_JOBS), trial -> trial.against(Disturbance.DRAINED_CLIENT));
    }

    @Test
    void anUpdateKeepsAnInstanceThatAnswers(RunningCluster cluster) {
        prove(
                cluster,
                Stream.concat(
                        Mistake.ALL_UPDATED_AT_ONCE.in(FORMS.subList(2, 6)), Mistake.NO_CHECK.in(FORMS.subList(6, 8))),
                trial -> trial.against(Disturbance.ROLLING_UPDATE));
    }

    @Test
    void aChangedKeyRestartsNoTask(RunningCluster cluster) {
        cluster.consul().kv().put("level", "1");

        prove(
                cluster,
                Stream.concat(
                        Mistake.RESTARTING_FILE.in(FORMS.subList(2, 5)),
                        Mistake.RESTARTING_ENVIRONMENT.in(List.of(FORMS.get(0), FORMS.get(1), FORMS.get(5)))),
                trial -> trial.against(Disturbance.CHANGED_KEY));
    }

    @Test
    void aCrashOfTheOnlyInstanceIsShortOrHidden(RunningCluster cluster) {
        prove(
                cluster,
                Stream.of(Mistake.SLOW_TIMERS, Mistake.SLOW_REPLACEMENT, Mistake.SINGLE)
                        .flatMap(one -> one.in(OF_SERVICE_JOBS)),
                trial -> trial.against(Disturbance.KILLED_TASK).maxOutage(Duration.ofSeconds(27)));
    }
}
