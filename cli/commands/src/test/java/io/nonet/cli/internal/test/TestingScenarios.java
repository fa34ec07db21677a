package io.nonet.cli.internal.test;

import io.nonet.cli.internal.test.ScenarioCommand.ShippedScenarios;
import java.util.Map;
import java.util.TreeMap;

/** Gives tests of other packages the scenarios that come with the program. */
public final class TestingScenarios {
    private TestingScenarios() {}

    /** The summaries of all scenarios, by name. */
    public static Map<String, String> summaries() {
        Map<String, String> summaries = new TreeMap<>();
        ShippedScenarios.find().all().forEach(scenario -> summaries.put(scenario.name(), scenario.summary()));
        return summaries;
    }
}
