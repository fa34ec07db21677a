package io.nonet.cli.internal.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.nomad.Deployment;
import io.nonet.observe.Observation.DeploymentChanged;
import io.nonet.observe.TimedObservation;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PastDeploymentsTest {
    private static List<TimedObservation<?>> read(
            List<TimedObservation<?>> earlier, String status, Map<Integer, Integer> secondsByIndex) {
        PastDeployments past = new PastDeployments();
        secondsByIndex.forEach((index, second) -> past.addTime(index, Instant.ofEpochSecond(second)));
        past.add(new Deployment("d", "web", 0, status, "", Map.of(), 10, 20));
        return past.after(earlier, Instant.ofEpochSecond(999));
    }

    private static List<String> words(List<TimedObservation<?>> states) {
        return states.stream()
                .map(seen -> ((DeploymentChanged) seen.observation()).status() + " "
                        + seen.time().getEpochSecond())
                .toList();
    }

    @Test
    void aStateHasTheLatestTimeBeforeItsIndex() {
        assertThat(words(read(List.of(), "failed", Map.of(9, 100, 18, 130, 19, 105, 21, 200))))
                .containsExactly("running 100", "failed 130");
    }

    @Test
    void aServerThatIsBehindDoesNotReopenADeployment() {
        List<TimedObservation<?>> earlier = read(List.of(), "failed", Map.of(9, 100));

        assertThat(read(earlier, "running", Map.of(19, 300))).isEmpty();
    }

    @Test
    void anEndComesAfterWhatIsKnownThoughItsTimeIsForgotten() {
        List<TimedObservation<?>> earlier = read(List.of(), "paused", Map.of(9, 100, 19, 130));

        assertThat(words(read(earlier, "successful", Map.of(5, 50)))).containsExactly("successful 130");
    }
}
