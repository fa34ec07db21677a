package io.nonet.trial.internal.change;

import io.nonet.topology.internal.AgentChange;
import io.nonet.topology.internal.AgentChange.Difference;
import io.nonet.trial.internal.round.Phrases;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Tells which part of a change is behind a failure. */
public final class Suspects {
    /** Words of Nomad's errors, and the setting whose limit they tell of. Newer versions have it by default. */
    private static final Map<String, String> LIMITS = Map.of(
            "contains too many files", "client.artifact.decompression_file_count_limit",
            "larger than limit", "client.artifact.decompression_size_limit");

    private Suspects() {}

    /** A sentence with the differences that the failure names; with all if it names none. */
    public static String of(String failure, AgentChange change) {
        List<Difference> made =
                change.differences().stream().filter(Difference::isRehearsed).toList();
        String text = failure.toLowerCase(Locale.ROOT);
        List<Difference> named = made.stream()
                .filter(one -> !one.key().isEmpty() && names(text, one.key()))
                .toList();
        String limit = LIMITS.entrySet().stream()
                .filter(known -> text.contains(known.getKey()))
                .map(known -> " That limit is " + known.getValue() + " in the clients' files.")
                .findFirst()
                .orElse("");
        return "The change: "
                + Phrases.some((named.isEmpty() ? made : named)
                        .stream().map(Difference::words).distinct().toList()) + "." + limit;
    }

    /** Jobs know a setting by another name, such as {@code ${meta.tier}} or {@code ${node.class}}. */
    private static boolean names(String text, String key) {
        return text.contains(key.replaceFirst("^client\\.", "").replace("node_", "node."))
                || text.contains(key.replaceFirst(
                        "^plugin\\.(\\w+)\\.config\\.enabled$|^client\\.host_volume\\.([^.]+)\\..*", "$1$2"))
                || (key.contains("_") && text.contains(key.substring(key.lastIndexOf('.') + 1)));
    }
}
