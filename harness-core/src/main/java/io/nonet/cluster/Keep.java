package io.nonet.cluster;

/** Says what is kept at the end of a test run: its cluster, and its attachments, such as logs. */
public enum Keep {
    /** Keep the cluster and the attachments. */
    ALWAYS,
    /** Remove the cluster; keep the attachments if the run failed. */
    ON_FAILURE,
    /** Remove the cluster and the attachments; keep only the run file. */
    NEVER
}
