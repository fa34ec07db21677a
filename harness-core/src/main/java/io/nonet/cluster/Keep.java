package io.nonet.cluster;

/** Says when the cluster and the logs of a test run are kept after its end. */
public enum Keep {
    /** Keep the cluster and the attachments. */
    ALWAYS,
    /** Remove the cluster; keep the attachments if the run failed. */
    ON_FAILURE,
    /** Remove the cluster and the attachments; keep only the run file. */
    NEVER
}
