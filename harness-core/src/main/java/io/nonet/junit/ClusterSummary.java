package io.nonet.junit;

/** Carries the state of the cluster in a test's exception, as a suppressed one. So a build tool prints it even without a logger. */
final class ClusterSummary extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ClusterSummary(String summary) {
        super(summary, null, false, false);
    }
}
