package io.nonet.trial.internal.change;

import io.nonet.trial.internal.rollout.AgentDifference;
import io.nonet.trial.internal.round.Phrases;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Tells which changed setting or version is behind a failure in {@code nonet rehearse}. */
public final class Suspects {
    /** Words of Nomad's errors, and the setting whose limit they tell of. Newer versions have it by default. */
    private static final Map<String, String> LIMITS = Map.of(
            "contains too many files", "client.artifact.decompression_file_count_limit",
            "larger than limit", "client.artifact.decompression_size_limit");

    /** Changes that need several stages, each as its agent, its key and its words. */
    private static final Map<String, String> STAGES = Map.of(
            "consul acl\\.enabled \\S+ (= |from false to )true.*",
            "HashiCorp's way has three stages: ACLs that allow everything, then the tokens, and then deny.",
            "consul encrypt \\S+ is added.*",
            "HashiCorp's way has three stages: the key with encrypt_verify_outgoing and encrypt_verify_incoming off, then the first on, and then both.",
            "nomad server\\.encrypt \\S+ is added.*",
            "Nomad has no stages for that: stop all servers, and then start them with the key.",
            "consul \\S*cert_file \\S+ is added.*",
            "HashiCorp's way has three stages: the certificates with verify_outgoing and verify_incoming off, then the first on, and then both.",
            "nomad tls\\.rpc \\S+ (= |from false to )true.*",
            "HashiCorp's way has two stages: TLS with rpc_upgrade_mode on all agents, and then without it.");

    private static final Pattern PLACED = Pattern.compile("(.*) \\(([^()]*:\\d+)\\)");

    private static final Pattern ONLY_REPORTS = Pattern.compile("(telemetry|ui|ui_config)\\..*|log_level|enable_debug");

    private static final Sign GOSSIP =
            new Sign("gossip", "|.*(encrypt|gossip|ports|node_name|data_dir|join|leave|reconnect|autopilot|domain).*");

    /** The most telling ones come first. */
    private static final List<Sign> SIGNS = List.of(
            new Sign("without (its|their) state", ".*(data|state)_dir"),
            new Sign("rate limit", ".*(rpc_rate|rpc_max_burst|request_limits).*"),
            new Sign("too many concurrent", ".*max_conns.*"),
            new Sign("\\b413\\b|too large", ".*(kv_max_value_size|txn_max_req_len)"),
            new Sign("\\b403\\b|permission denied|\\bacls?\\b", "acl.*|consul\\.token"),
            new Sign("(de|en)crypt|checksum|msg type", ".*encrypt.*"),
            new Sign(
                    "tls|x509|certificate|https",
                    ".*(tls|verify_|ssl|_file|ca_path|auto_encrypt|ports.https|domain).*"),
            new Sign(
                    "nxdomain|bad hostname|no such host|resolve|a query for|with no instance",
                    "(alt_)?domain|ports\\.dns|dns_config.*|acl.*"),
            new Sign("is reserved by|name conflict|renam", "node_name"),
            new Sign("template", "client\\.template.*"),
            new Sign("connection refused", "ports.*|.*address|.*join|client\\.servers"),
            GOSSIP);

    /** Words of a failure, and the keys that can lead to them. A version has the empty key. */
    private record Sign(Pattern words, Pattern keys) {
        Sign(String words, String keys) {
            this(Pattern.compile(words, Pattern.CASE_INSENSITIVE), Pattern.compile(keys));
        }

        boolean isIn(String failure) {
            return words.matcher(failure).find();
        }

        boolean fits(AgentDifference change) {
            return keys.matcher(change.key()).matches();
        }
    }

    private Suspects() {}

    /**
     * A sentence with the differences that the failure names, or that its errors speak of; with all if there are none.
     *
     * @param made those that some agent had got by then
     */
    public static String of(String failure, List<AgentDifference> made) {
        String text = failure.toLowerCase(Locale.ROOT);
        Predicate<AgentDifference> isNamed = one -> !one.key().isEmpty() && names(text, one.key());
        Predicate<AgentDifference> doesMoreThanReport =
                one -> !ONLY_REPORTS.matcher(one.key()).matches();
        List<AgentDifference> guilty = Stream.of(
                        Stream.of(isNamed),
                        SIGNS.stream()
                                .filter(sign -> sign.isIn(failure))
                                .<Predicate<AgentDifference>>map(sign -> sign::fits),
                        Stream.of(doesMoreThanReport))
                .flatMap(ways -> ways)
                .map(isGuilty -> made.stream().filter(isGuilty).toList())
                .filter(some -> !some.isEmpty())
                .findFirst()
                .orElse(made);
        String limit = LIMITS.entrySet().stream()
                .filter(known -> text.contains(known.getKey()))
                .map(known -> " That limit is " + known.getValue() + " in the clients' files.")
                .findFirst()
                .orElse("");
        String stages = new TreeMap<>(STAGES)
                .entrySet().stream()
                        .filter(way -> guilty.stream()
                                .anyMatch(one -> (one.agent().label() + " " + one.key() + " " + one.words())
                                        .matches(way.getKey())))
                        .map(way -> "\n" + way.getValue())
                        .findFirst()
                        .orElse("");
        return "The change: " + Phrases.some(withAllPlaces(guilty)) + "." + limit + stages;
    }

    /** The same change in several files is told once, with the place in each. */
    private static List<String> withAllPlaces(List<AgentDifference> differences) {
        Map<String, Set<String>> places = new LinkedHashMap<>();
        for (AgentDifference one : differences) {
            Matcher placed = PLACED.matcher(one.words());
            boolean hasPlace = placed.matches();
            Set<String> own =
                    places.computeIfAbsent(hasPlace ? placed.group(1) : one.words(), any -> new LinkedHashSet<>());
            if (hasPlace) {
                own.add(placed.group(2));
            }
        }
        return places.entrySet().stream()
                .map(one ->
                        one.getKey() + (one.getValue().isEmpty() ? "" : " (" + String.join(", ", one.getValue()) + ")"))
                .toList();
    }

    /** Whether a failure has the mark of a changed setting, which a busy host would not leave. */
    public static boolean isEvident(String failure, List<AgentDifference> made) {
        return failure.contains(" has no effect: ")
                || SIGNS.stream()
                        .anyMatch(sign -> !sign.equals(GOSSIP)
                                && sign.isIn(failure)
                                && made.stream().anyMatch(sign::fits));
    }

    /** Whether agents have lost each other, though the change has nothing to do with how they meet. */
    public static boolean isUnrelated(String failure, List<AgentDifference> made) {
        return GOSSIP.isIn(failure) && made.stream().noneMatch(GOSSIP::fits);
    }

    /** How much an error tells of a change; the lower, the more. Empty if it tells nothing. */
    static OptionalInt rankOf(String error, List<AgentDifference> made) {
        return IntStream.range(0, SIGNS.size())
                .filter(i -> SIGNS.get(i).isIn(error) && made.stream().anyMatch(SIGNS.get(i)::fits))
                .findFirst();
    }

    /** Jobs know a setting by another name, such as {@code ${meta.tier}} or {@code ${node.class}}. */
    private static boolean names(String text, String key) {
        String end = key.substring(key.lastIndexOf('.') + 1);
        return Pattern.compile("\\b"
                                + Pattern.quote(
                                        key.replaceFirst("^client\\.", "").replace("node_", "node.")) + "s?\\b")
                        .matcher(text)
                        .find()
                || (key.matches("plugin\\.\\w+\\.config\\.enabled|client\\.host_volume\\..*")
                        && text.contains(key.split("\\.", -1)[key.startsWith("plugin") ? 1 : 2]))
                || (end.contains("_") && text.contains(end));
    }
}
