package io.nonet.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.Keep;
import io.nonet.cluster.internal.Provisioner;
import io.nonet.cluster.internal.RunRecord;
import io.nonet.junit.internal.ClusterRequest;
import io.nonet.topology.Topology;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterPoolTest {
    private static final Clock CLOCK = Clock.fixed(Instant.EPOCH, ZoneOffset.UTC);

    private final AtomicInteger connections = new AtomicInteger();
    private final TestingProvisioner provisioner = new TestingProvisioner();

    @TempDir
    private Path folder;

    private ClusterPool created;

    @AfterEach
    void removeTheShutdownHook() {
        created.close();
    }

    @Test
    void connectsOnlyOnceIfThereIsNoEngine() {
        ClusterPool pool = newPool(() -> {
            throw new EnvironmentUnusableException("No container engine answers.", "Start one.");
        });

        Throwable first = borrow(pool, request(Topology.nineNodes(), false));
        Throwable second = borrow(pool, request(Topology.nineNodes(), true));

        assertThat(first).isInstanceOf(EnvironmentUnusableException.class).hasMessageContaining("Start one.");
        assertThat(second).isSameAs(first);
        assertThat(connections).hasValue(1);
    }

    @Test
    void hasNoImageWithoutAnEngine() {
        ClusterPool pool = newPool(() -> {
            throw new EnvironmentUnusableException("No container engine answers.", "Start one.");
        });

        assertThat(pool.prepareImage(request(Topology.nineNodes(), false))).isEmpty();
    }

    @Test
    void doesNotRetryTheFailedLaunchOfASharedCluster() {
        ClusterPool pool = newPool(() -> provisioner);

        Throwable first = borrow(pool, request(Topology.nineNodes(), false));
        Throwable second = borrow(pool, request(Topology.builder().name("other").build(), false));

        assertThat(first).hasMessageContaining("There is no room.");
        assertThat(second).isSameAs(first);
        assertThat(provisioner.reserved).hasSize(1);
    }

    @Test
    void launchesAClusterForEachTopologyAndEachFreshRequest() {
        ClusterPool pool = newPool(() -> provisioner);

        borrow(pool, request(Topology.nineNodes(), false));
        borrow(pool, request(Topology.builder().nomadClients(1).build(), false));
        borrow(pool, request(Topology.nineNodes(), true));

        assertThat(provisioner.reserved)
                .hasSize(3)
                .doesNotHaveDuplicates()
                .allMatch(name -> name.matches("nonet-test-[0-9a-f]{8}"));
    }

    private ClusterPool newPool(Supplier<Provisioner> connect) {
        created = new ClusterPool(
                () -> {
                    connections.incrementAndGet();
                    return connect.get();
                },
                folder,
                CLOCK,
                Optional.empty());
        return created;
    }

    private static ClusterRequest request(Topology topology, boolean fresh) {
        return new ClusterRequest(topology, fresh, false, Keep.ON_FAILURE);
    }

    private Throwable borrow(ClusterPool pool, ClusterRequest request) {
        RunRecord record = RunRecord.start(
                folder.resolve("runs"),
                "SomeTest-works",
                Optional.empty(),
                Optional.empty(),
                request.topology(),
                Map.of(),
                "mvn it",
                CLOCK);
        TestRun run = new TestRun(record, request.keep());
        Throwable failure = catchThrowable(() -> pool.lend(request, run));
        run.finish(failure);
        return failure;
    }
}
