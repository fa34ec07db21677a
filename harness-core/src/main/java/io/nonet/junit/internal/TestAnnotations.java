package io.nonet.junit.internal;

import io.nonet.support.internal.Implementations;
import io.nonet.topology.Agent;
import java.lang.reflect.AnnotatedElement;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads what the annotations of a test ask for. {@code @NonetTest} names the extension, so the extension finds this reader as a service. */
public interface TestAnnotations {
    static TestAnnotations installed() {
        return Implementations.of(TestAnnotations.class, "nonet-harness-core");
    }

    /**
     * What {@code @NonetTest} asks for.
     *
     * @param chosen the agents whose version it names
     */
    record Asked(ClusterRequest request, Set<Agent> chosen) {}

    /**
     * Empty if no class has the annotation.
     *
     * @param test the class beside which the annotation's files lie
     * @param classes that class, and then those around it. The first that has the annotation counts
     */
    Optional<Asked> asked(Class<?> test, List<Class<?>> classes);

    /** What {@code @Needs} on a class or method says; empty without it. */
    List<Need> needs(AnnotatedElement test);
}
