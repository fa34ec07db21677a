package io.nonet.junit;

import io.nonet.cluster.internal.Waiting;
import io.nonet.cluster.internal.reset.FaultHealer;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.observe.Timeline;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The faults that tests have left in a cluster.
 *
 * @param kept the ids of those that were there before the tests, such as the ones of a class's set-up
 */
record FaultsOfTests(RunningCluster cluster, List<String> kept) {
    private static final Logger LOG = LoggerFactory.getLogger(FaultsOfTests.class);

    private List<String> ids() {
        return cluster.directory().activeFaults().stream()
                .filter(id -> !kept.contains(id))
                .toList();
    }

    /** Heals them, and waits until what they have hit works again. */
    void heal(Timeline next) {
        List<String> ids = ids();
        if (!ids.isEmpty()) {
            FaultHealer.find()
                    .ifPresent(healer -> new Story(next).step(words(ids), () -> healer.healAndVerify(cluster, ids)));
        }
    }

    /**
     * Heals them, and waits until the cluster is ready. The cluster must not be used any more if that fails or takes longer than the limit.
     *
     * @return nothing, or in that case the faults in words
     */
    List<String> healWithin(Duration limit, Timeline next) {
        List<String> ids = ids();
        boolean isHealed = ids.isEmpty()
                || FaultHealer.find()
                        .filter(healer -> new Story(next).step(words(ids), () -> recovers(healer, ids, limit)))
                        .isPresent();
        return isHealed
                ? List.of()
                : List.of("it has not recovered from " + String.join(", ", ids) + " in the time of a launch");
    }

    private boolean recovers(FaultHealer healer, List<String> ids, Duration limit) {
        try {
            Waiting.await("the cluster's recovery").atMost(limit).untilAsserted(() -> {
                healer.heal(cluster, ids);
                try (FastVoterPromotion quick = new FastVoterPromotion(cluster)) {
                    quick.begin();
                    cluster.readiness().check().despiteDrainsAndCatalog().recover(limit);
                }
            });
            return true;
        } catch (RuntimeException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw e;
            }
            LOG.debug("Cluster {} has not recovered", cluster.name(), e);
            return false;
        }
    }

    private static String words(List<String> ids) {
        return "heal what an earlier test has left: " + String.join(", ", ids);
    }
}
