package com.example.shop;

import static io.nonet.scenarios.assertions.NonetAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.chaos.Chaos;
import io.nonet.client.nomad.DrainSpec;
import io.nonet.cluster.Cluster;
import io.nonet.junit.NonetTest;
import io.nonet.scenarios.workload.*;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

@NonetTest(nomad = "1.6.3")
class ShopTest {
    static final JobFile SHOP = JobFile.read(Path.of("shop.nomad.hcl"));

    @Test
    void theShopRunsOnWhileNomadElectsALeader(Cluster cluster) {
        var shop = RunningJob.deploy(cluster, SHOP);
        var before = shop.runningIds();
        var old = cluster.leaders().nomad();
        try (var traffic = shop.traffic("/");
                var off = Chaos.on(cluster).powerOff(old)) {
            cluster.leaders().awaitNomadOtherThan(old);
            assertThat(traffic).hasNoFailures();
            assertThat(shop.runningIds()).isEqualTo(before);
        }
    }

    @Test
    void nobodyNoticesADrain(Cluster cluster) {
        var shop = RunningJob.deploy(cluster, SHOP);
        var client = shop.anyClient();
        try (var traffic = shop.traffic("/")) {
            cluster.drain(client);
            shop.awaitHealthyWithout(client);
            assertThat(traffic).hasNoFailures();
        }
    }

    @Test
    void nobodyNoticesARollingUpdate(Cluster cluster) {
        var shop = RunningJob.deploy(cluster, SHOP);
        var before = shop.runningIds();
        try (var traffic = shop.traffic("/")) {
            shop.update(SHOP.withVariable("release", "2")).awaitHealthy();
            assertThat(traffic).hasNoFailures();
        }
        assertThat(shop.runningIds()).doesNotContainAnyElementsOf(before);
    }

    @Test
    void theInvoicesAreSentOnceThoughTheirClientIsDrained(Cluster cluster) {
        var invoices = RunningJob.run(cluster, JobFile.read(Path.of("invoices.nomad.hcl")));
        var client = invoices.anyClient();
        cluster.drain(client, DrainSpec.forced());
        invoices.awaitCompletion();
        assertThat(invoices.allocations()).anyMatch(one -> !one.nodeName().equals(client.name()));
        assertThat(invoices.logs()).containsOnlyOnce("sent");
        assertThat(invoices).hasCompletedAllocations(1);
    }

    @Test
    void theShopLeavesAClientThatIsCutOff(Cluster cluster) {
        var shop = RunningJob.deploy(cluster, SHOP);
        var client = shop.anyClient();
        try (var cut = Chaos.on(cluster).isolate(client)) {
            shop.awaitHealthyWithout(client);
        }
        shop.awaitHealthy();
        assertThat(shop).hasHealthyAllocations(3).withoutOverlap();
        assertThat(shop.runningOn(client)).isEmpty();
    }
}
