package io.nonet.scenarios.trial;

import static io.nonet.scenarios.trial.AdviceProof.prove;
import static io.nonet.scenarios.trial.MistakenJob.OF_SERVICE_JOBS;

import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.NonetTest;
import io.nonet.scenarios.trial.MistakenJob.Mistake;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.Polling;
import io.nonet.scenarios.workload.RunningJob;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nomad puts the instances of a group in one place only if something draws them there. Datacenter east has one client, west two. */
@NonetTest(config = "/topologies/two-sites.yaml")
@Tag("trial")
class SpreadAdviceIT {
    /** Nomad fills a client that is in use first. Only with that does an affinity outweigh its wish to keep instances apart. */
    private static final JobFile NEIGHBOUR = new JobFile("neighbour.nomad", """
            job "neighbour" {
              datacenters = ["east"]
              group "neighbour" {
                task "sleep" {
                  driver = "raw_exec"
                  config {
                    command = "sleep"
                    args    = ["infinity"]
                  }
                  resources {
                    cpu    = 300
                    memory = 400
                  }
                }
              }
            }
            """);

    @Test
    void anInstanceOnAnotherClientGoesOn(RunningCluster cluster) {
        prove(cluster, Mistake.DRAWN_TO_ONE_CLIENT.in(OF_SERVICE_JOBS), trial -> {
            RunningJob neighbour = RunningJob.run(cluster, NEIGHBOUR);
            Polling.await("the neighbour runs", Polling.SOON)
                    .until(() -> !neighbour.running().isEmpty());
            return trial.against(Disturbance.LOST_CLIENT);
        });
    }

    @Test
    void anInstanceInAnotherDatacenterGoesOn(RunningCluster cluster) {
        prove(
                cluster,
                Mistake.DRAWN_TO_ONE_DATACENTER.in(OF_SERVICE_JOBS),
                trial -> trial.against(Disturbance.LOST_DATACENTER));
    }
}
