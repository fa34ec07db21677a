package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.Cluster;
import io.nonet.junit.NonetCluster;
import io.nonet.junit.NonetTest;
import io.nonet.topology.Layout;
import io.nonet.topology.Topology;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Runs a user's tests with the system properties in its arguments, and prints how many have passed. {@code test} names other classes. */
final class UsersBuild {
    private UsersBuild() {}

    public static void main(String[] properties) {
        for (String property : properties) {
            String[] parts = property.split("=", 2);
            System.setProperty(parts[0], parts[1]);
        }
        String classes = System.getProperty("test", WithResource.class.getName() + "," + WithExtension.class.getName());
        SummaryGeneratingListener results = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(Stream.of(classes.split(","))
                                        .map(DiscoverySelectors::selectClass)
                                        .toList())
                                .build(),
                        results);
        results.getSummary().getFailures().forEach(failure -> System.out.println(failure.getException()));
        System.out.println("passed: " + results.getSummary().getTestsSucceededCount());
        System.exit(0);
    }

    @NonetTest(layout = "single")
    static class WithExtension {
        @Test
        void hasAClient(Cluster cluster) {
            assertThat(cluster.nomad().nodes().list()).hasSize(1);
        }
    }

    static class WithResource {
        @Test
        void hasAClient() {
            try (NonetCluster nonet = NonetCluster.of(Topology.of(Layout.SINGLE))) {
                nonet.start();
                assertThat(nonet.cluster().nomad().nodes().list()).hasSize(1);
            }
        }
    }
}
