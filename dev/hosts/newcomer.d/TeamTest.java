package com.example.shop;

import static io.nonet.scenarios.assertions.NonetAssertions.assertThat;

import io.nonet.cluster.Cluster;
import io.nonet.junit.NonetTest;
import io.nonet.scenarios.workload.RunningJob;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

/** The tests that the jobs of dev/hosts/newcomer run in the project of examples/own-job-test. */
@NonetTest(nomad = "1.6.3", layout = "three")
class TeamTest {
    @Test
    void deploysTheShop(Cluster cluster) {
        long millis = System.currentTimeMillis() - Long.parseLong(System.getenv("BEGAN"));
        System.out.printf("The first line of the test runs %.1f s after the job has begun.%n", millis / 1000.0);
        assertThat(RunningJob.deploy(cluster, ShopTest.SHOP)).hasHealthyAllocations(3);
    }

    @Test
    void isKilled(Cluster cluster) throws IOException, InterruptedException {
        RunningJob.deploy(cluster, ShopTest.SHOP).traffic("/");
        cluster.expose("payments", new ServerSocket(0, 1, InetAddress.getLoopbackAddress()).getLocalPort(), 80);
        System.out.println("The test is killed now.");
        new ProcessBuilder("sh", "-c", "sleep 1; kill -9 $PPID").start().waitFor();
    }
}
