package io.nonet.cluster;

/** The choices of {@code Operator.restoreSnapshot}. */
public final class Snapshots {
    private Snapshots() {}

    /** What happens to the jobs of a snapshot that another cluster made. Those of the cluster's own go on as they were. */
    public enum ForeignJobs {
        STOPPED,
        STARTED
    }
}
