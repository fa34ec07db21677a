package io.nonet.scenarios.internal;

import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/** Recognizes the tests of maintenance procedures that make an operator's mistake on purpose. Such a test passes if the damage shows. */
public final class Mistakes {
    /** JUnit's tag of these tests. */
    public static final String TAG = "mistake";

    private Mistakes() {}

    /** Whether a scenario has one. */
    public static boolean anyIn(Class<?> scenario) {
        return Stream.of(scenario.getDeclaredMethods())
                .flatMap(method -> Stream.of(method.getAnnotationsByType(Tag.class)))
                .anyMatch(tag -> tag.value().equals(TAG));
    }
}
