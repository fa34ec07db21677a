package io.nonet.topology.internal;

import io.nonet.topology.Agent;
import io.nonet.topology.settings.internal.AgentSetting;
import io.nonet.topology.settings.internal.MissingValue;
import io.nonet.topology.settings.internal.SettingTable;
import io.nonet.topology.settings.internal.SettingTable.Row;
import io.nonet.topology.settings.internal.SettingTable.Treatment;
import io.nonet.topology.settings.internal.SettingWords;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces each site-specific value in the user's configuration by a harmless one of the same kind: a path by a path, a key by a key of
 * that size, an address by one that leads nowhere. Equal values stay equal, and different ones different. Not thread-safe.
 */
final class StandInValues {
    /** The stand-ins for words and paths have it. */
    static final String MARK = "nonet-value-";

    /** Their values are chosen among the vendor's. */
    private static final Pattern CHOICE = Pattern.compile(
            "(.*\\.)?(type|kind|protocol|mode|action|method|status|handler_type|ca_provider|metrics_provider|private_key_type|syslog_facility"
                    + "|tls_min_version|tls_cipher_suites|change_mode|preferred_address_family|enforcement)|config_entries\\.bootstrap\\.name");

    private static final Pattern PLAIN = Pattern.compile("|true|false|-?\\d{1,5}|([\\d.]{1,9}(ms|s|m|h)){1,3}");
    private static final Pattern UUID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    private static final Pattern BASE64 = Pattern.compile("([A-Za-z\\d+/]{4})+([A-Za-z\\d+/]{2}==|[A-Za-z\\d+/]{3}=)?");
    private static final Pattern ADDRESS =
            Pattern.compile("(?s)((?:https?|tcp)://)?.*?(:\\d{1,5}(?<!::\\d{1,5})|/\\d{1,2})?(?:/\\D.*)?");
    private static final Pattern LIKE_AN_ADDRESS =
            Pattern.compile("(?s)\\w+://.*|\\{\\{.*|[\\d.]{7,}([:/]\\d+)?|[\\w.-]+:\\d+");
    private static final Pattern OF_AN_ADDRESS = Pattern.compile(
            ".*_(addr|addr_wan|ipv4|ipv6|join|join_wan)|(addresses|advertise|tagged_addresses)\\..*|recursors|serf_[lw]an|client\\.servers");
    private static final int USUAL_KEY = 32;

    private final Agent agent;
    private final Map<String, Integer> numbers = new HashMap<>();

    StandInValues(Agent agent) {
        this.agent = agent;
    }

    /** Returns the substitute for a setting with one text. Empty if that is not the site's. */
    Optional<String> of(AgentSetting setting) {
        String value = setting.text();
        String key = setting.key();
        Optional<Row> row = SettingTable.find(agent, setting);
        boolean isFreeText = key.matches("(client\\.meta|node_meta|ui\\.label)\\..*");
        if (!isFreeText
                && row.filter(one -> one.treatment() != Treatment.REPLACED).isPresent()) {
            return Optional.empty();
        }
        if (value.isEmpty()
                || (!SettingWords.namesASecret(key) && PLAIN.matcher(value).matches())
                || (CHOICE.matcher(key).matches() && value.matches("[\\w,-]+"))) {
            return Optional.empty();
        }
        int number = numbers.computeIfAbsent(value, any -> numbers.size() + 1);
        if (key.matches("(server\\.)?encrypt")) {
            return Optional.of(gossipKey(value, number));
        } else if (UUID.matcher(value).matches()) {
            return Optional.of("00000000-0000-4000-8000-%012d".formatted(number));
        } else if (value.matches("(?s)(unix://)?/.*")
                || (MissingValue.isIn(value) && key.matches(".*(path|dir|file)"))) {
            return Optional.of((value.startsWith("unix") ? "unix://" : "") + "/tmp/" + MARK + number);
        } else if (OF_AN_ADDRESS.matcher(key).matches()
                || LIKE_AN_ADDRESS.matcher(value).matches()) {
            return Optional.of(address(value, number));
        }
        return Optional.of(MARK + number);
    }

    /** What is no key at all is a placeholder that some tool fills in. */
    private static String gossipKey(String value, int number) {
        byte[] key =
                new byte[BASE64.matcher(value).matches() ? Base64.getDecoder().decode(value).length : USUAL_KEY];
        key[0] = (byte) number;
        return Base64.getEncoder().encodeToString(key);
    }

    /** It keeps the scheme, and the port or the length of the prefix. Nobody routes 198.18.0.0/15. */
    private static String address(String value, int number) {
        Matcher parts = ADDRESS.matcher(value);
        String host = "198.18." + number / 256 + "." + number % 256;
        return parts.matches()
                ? Optional.ofNullable(parts.group(1)).orElse("")
                        + host
                        + Optional.ofNullable(parts.group(2)).orElse("").replaceFirst("/(3[3-9]|[4-9]\\d)", "/32")
                : host;
    }
}
