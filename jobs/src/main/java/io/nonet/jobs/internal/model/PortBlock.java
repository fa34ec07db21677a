package io.nonet.jobs.internal.model;

/**
 * A port of a network.
 *
 * @param number on the host; 0 for a dynamic port
 * @param to its number inside the network; at most 0 if that is the same
 * @param hostNetwork empty if the file leaves it out
 */
public record PortBlock(Origin origin, String label, int number, int to, String hostNetwork) {
    /** Whether it asks for another host network than the default one, by a fixed name. */
    public boolean namesHostNetwork() {
        return !hostNetwork.isEmpty() && !hostNetwork.equals("default") && !hostNetwork.contains("${");
    }

    public boolean isStatic() {
        return number > 0;
    }
}
