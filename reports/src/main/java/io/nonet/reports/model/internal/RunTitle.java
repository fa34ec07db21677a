package io.nonet.reports.model.internal;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Words the title of a run, from the name of its test. */
public final class RunTitle {
    private static final Set<String> ACRONYMS = Set.of("dns", "http", "tcp", "tls", "udp");

    /** Words that a method's name has without their capitals and apostrophes. */
    private static final Map<String, String> NAMES =
            Map.of("consul", "Consul", "consuls", "Consul's", "nomad", "Nomad", "nomads", "Nomad's");

    /** The name of a run of a test, {@code Class-method}; the JUnit extension names runs so. */
    private static final Pattern TEST = Pattern.compile("([A-Z]\\w*)-(.+)");

    private static final Pattern CLASS_SUFFIX = Pattern.compile("(?<=.)(Scenario|TestCase|Tests?|IT)$");

    private static final Pattern BETWEEN_WORDS =
            Pattern.compile("[_\\s]+|(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])|(?<=[a-z])(?=[0-9])");

    private RunTitle() {}

    /**
     * The title of a run, such as {@code node-drain: a forced drain stops everything at once} for
     * {@code NodeDrainScenario-aForcedDrainStopsEverythingAtOnce}; a name of another form is its own title.
     *
     * @param displayName the test's name in words; empty if it has none, and in runs of earlier releases
     */
    public static String title(String runName, Optional<String> displayName) {
        Optional<String> written = displayName.filter(words -> !words.isBlank());
        Matcher test = TEST.matcher(runName);
        return test.matches()
                ? scenario(test.group(1)) + ": " + written.orElseGet(() -> inWords(test.group(2)))
                : written.orElse(runName);
    }

    private static String scenario(String className) {
        String name = CLASS_SUFFIX.matcher(className).replaceFirst("");
        return String.join("-", BETWEEN_WORDS.split(name)).toLowerCase(Locale.ROOT);
    }

    private static String inWords(String method) {
        return Arrays.stream(BETWEEN_WORDS.split(method)).map(RunTitle::word).collect(Collectors.joining(" "));
    }

    static String word(String part) {
        String upper = part.toUpperCase(Locale.ROOT);
        String lower = part.toLowerCase(Locale.ROOT);
        boolean acronym = ACRONYMS.contains(lower) || (part.length() > 1 && part.equals(upper));
        return acronym ? upper : NAMES.getOrDefault(lower, lower);
    }
}
