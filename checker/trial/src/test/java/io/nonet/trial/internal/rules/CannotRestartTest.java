package io.nonet.trial.internal.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.nomad.TaskState;
import io.nonet.client.nomad.TaskState.Event;
import io.nonet.jobs.testing.TestingJob;
import io.nonet.observe.Observation.JobTried;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.TestingGroups;
import io.nonet.trial.internal.round.TestingRound;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CannotRestartTest {
    private static final Group GROUP = TestingGroups.group("'Tasks':[{'Name':'app'},{'Name':'db'}]");

    /** Each word is a task and an event: it is killed, exits, starts, or is given up. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            app:kill app:exit app:start app:exit app:given-up,                   true
            app:kill app:exit app:start,                                         false
            app:kill app:exit app:given-up,                                      false
            app:kill app:exit app:start app:exit app:start,                      false
            app:kill app:exit app:start db:kill db:exit app:exit app:given-up,   false
            db:kill db:exit db:start app:exit app:given-up,                      false
            """)
    void onlyATaskThatFailsAfterItsOwnKillCannotRestart(String story, boolean cannot) {
        Map<String, String> types =
                Map.of("kill", "Signaling", "exit", "Terminated", "start", "Started", "given-up", "Not Restarting");
        Map<String, List<Event>> events = new HashMap<>();
        String[] words = story.split(" ", -1);
        for (int i = 0; i < words.length; i++) {
            String[] parts = words[i].split(":", -1);
            events.computeIfAbsent(parts[0], any -> new ArrayList<>())
                    .add(new Event(types.get(parts[1]), Instant.ofEpochSecond(i), "", Map.of("signal", "SIGKILL")));
        }
        Map<String, TaskState> tasks = new HashMap<>();
        events.forEach((task, own) -> tasks.put(task, new TaskState("dead", false, 0, null, null, own)));

        JobTried result = new TestingRound(Impact.of(Kind.CRASH, DisturbanceEffect.KILLS_TASK))
                .group(GROUP, TestingJob.allocation("a", "g", "failed", tasks))
                .verdict();

        assertThat(TestingRound.has(result, "cannot-restart")).isEqualTo(cannot);
    }
}
