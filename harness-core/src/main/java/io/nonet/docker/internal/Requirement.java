package io.nonet.docker.internal;

/**
 * The result of checking one requirement of a cluster for the container engine or its host.
 *
 * @param subject what was checked, such as {@code kernel}
 * @param found what was found, or what is wrong
 * @param remedy what to do about it; empty unless the state is {@link State#MISSING}
 */
public record Requirement(String subject, State state, String found, String remedy) {
    static final String KERNEL = "kernel";

    static final String CAPABILITIES = "capabilities";

    public enum State {
        MET,
        /** This process cannot check it; a launch will show whether it is met. */
        UNKNOWN,
        MISSING
    }

    static Requirement met(String subject, String found) {
        return new Requirement(subject, State.MET, found, "");
    }

    static Requirement unknown(String subject, String why) {
        return new Requirement(subject, State.UNKNOWN, why, "");
    }

    static Requirement missing(String subject, String problem, String remedy) {
        return new Requirement(subject, State.MISSING, problem, remedy);
    }
}
