package io.nonet.scenarios.bugs;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/** The track record, for callers that have no JUnit to compile against. */
public final class Bugs {
    private Bugs() {}

    /** The class with their tests. The tag of each is its bug's name. */
    public static Class<?> tests() {
        return TrackRecord.class;
    }

    public static Map<String, Bug> byName() {
        return Stream.of(tests().getDeclaredMethods())
                .filter(method -> method.isAnnotationPresent(Bug.class))
                .collect(Collectors.toUnmodifiableMap(
                        method -> method.getAnnotation(Tag.class).value(), method -> method.getAnnotation(Bug.class)));
    }
}
