package io.nonet.cluster.internal.running;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.UnfinishedOperation;
import io.nonet.cluster.testing.PartialMachine;
import io.nonet.cluster.testing.StandingCluster;
import io.nonet.topology.NodeSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OperationsTest {
    private final List<String> changed = new ArrayList<>();

    private RunningCluster cluster;

    private record IdleMachine(NodeSpec node) implements PartialMachine {}

    @BeforeEach
    void stand(@TempDir Path folder) {
        cluster = StandingCluster.of(folder, IdleMachine::new);
    }

    @Test
    void whatIsLeftOfAFailedOperationIsUnfinished() {
        failAtB();

        assertThat(cluster.operations().unfinished()).singleElement().satisfies(left -> {
            assertThat(left.arguments()).containsExactly("node", "replace", "b", "c", "--keep-data");
            assertThat(left.isRunning()).isFalse();
        });
    }

    @Test
    void anOperationIsRecordedWhileItRunsAndNotAfterwards() {
        run(
                replace("a"),
                () -> assertThat(cluster.directory().readUnfinished())
                        .singleElement()
                        .matches(UnfinishedOperation::isRunning));

        assertThat(cluster.directory().unfinished()).doesNotExist();
    }

    @Test
    void aRefusedOperationIsNotRecorded() {
        Operations operations = cluster.operations();

        assertThatThrownBy(() ->
                        operations.run(replace("a"), () -> operations.refuse("No.", "Wait."), () -> changed.add("a")))
                .isInstanceOf(EnvironmentUnusableException.class);

        assertThat(changed).isEmpty();
        assertThat(operations.unfinished()).isEmpty();
    }

    @Test
    void othersWaitUntilItIsFinishedUnlessTheyAreForced() {
        failAtB();

        assertThatThrownBy(() -> run(replace("d"), () -> changed.add("refused")))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining("nonet node replace b c --keep-data");
        cluster.operations().forced(() -> run(replace("d"), () -> changed.add("forced")));
        run(replace("b", "c"), () -> changed.add("finished"));
        run(replace("d"), () -> changed.add("free"));

        assertThat(changed).containsExactly("forced", "finished", "free");
        assertThat(cluster.operations().unfinished()).isEmpty();
    }

    @Test
    void aDamagedRecordIsNamed() {
        cluster.directory().write(cluster.directory().unfinished(), "[{".getBytes(UTF_8));

        assertThatThrownBy(cluster.operations()::unfinished)
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining("unfinished.json");
    }

    private void failAtB() {
        assertThatThrownBy(() -> cluster.operations().asOne(replace("a", "b", "c"), () -> {
                    run(replace("a"), () -> {});
                    run(replace("b"), () -> {
                        throw new MachineException("b", "it does not start");
                    });
                }))
                .isInstanceOf(MachineException.class);
    }

    /** As a part of itself, since only a whole asks the agents for their leaders. */
    private void run(UnfinishedOperation operation, Runnable changes) {
        cluster.operations().asOne(operation, () -> cluster.operations().run(operation, () -> {}, changes));
    }

    private static UnfinishedOperation replace(String... nodes) {
        List<String> arguments = new ArrayList<>(List.of(nodes));
        arguments.add("--keep-data");
        return UnfinishedOperation.of("node replace", List.of(nodes), arguments);
    }
}
