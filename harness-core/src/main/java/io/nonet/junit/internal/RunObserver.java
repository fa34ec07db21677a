package io.nonet.junit.internal;

import io.nonet.observe.ObservationListener;
import java.nio.file.Path;

/**
 * Receives what is recorded about tests while they run. A program that runs tests puts an observer into the store of its JUnit launcher
 * session, in the namespace {@code RunObserver.class} under the key {@code RunObserver.class}.
 */
@FunctionalInterface
public interface RunObserver {
    /**
     * Called when the run of a test begins, before anything is recorded.
     *
     * @param seed the seed for everything random in the test
     * @param folder the run's folder
     * @return a listener that gets everything that is recorded
     */
    ObservationListener began(Class<?> test, String method, long seed, Path folder);
}
