package io.nonet.scenarios.internal.bugs;

import io.nonet.topology.Agent;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/** Lists the tests that reproduce known bugs of Consul and Nomad, for callers that have no JUnit to compile against. */
public final class Bugs {
    private Bugs() {}

    /** The program that has a bug. */
    public static Agent agent(String name) {
        return name.startsWith("consul-") ? Agent.CONSUL : Agent.NOMAD;
    }

    /** The class with the tests of a program's bugs. The tag of each is its bug's name. */
    public static Class<?> tests(Agent agent) {
        return agent == Agent.CONSUL ? ConsulBugs.class : NomadBugs.class;
    }

    public static Map<String, Bug> byName() {
        return Stream.of(Agent.values())
                .flatMap(agent -> Stream.of(tests(agent).getDeclaredMethods()))
                .filter(method -> method.isAnnotationPresent(Bug.class))
                .collect(Collectors.toUnmodifiableMap(
                        method -> method.getAnnotation(Tag.class).value(), method -> method.getAnnotation(Bug.class)));
    }
}
