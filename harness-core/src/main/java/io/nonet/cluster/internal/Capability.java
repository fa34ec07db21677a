package io.nonet.cluster.internal;

/** Features that not every provider of clusters supports. */
public enum Capability {
    /** Containers on the network of the cluster, such as a load balancer or a web server. */
    CONTAINERS_BESIDE("sidecar containers"),
    /** Ports on this computer that lead to the agents, and stay open when a command has ended. */
    PUBLISHED_PORTS("agent ports published on this host"),
    LOGS_WITHOUT_POWER("logs of machines that are off"),
    UPGRADES("upgrades of a running cluster");

    private final String words;

    Capability(String words) {
        this.words = words;
    }

    /** The feature as text, such as {@code sidecar containers}. */
    public String words() {
        return words;
    }
}
