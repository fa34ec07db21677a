package io.nonet.observe;

import static java.util.Objects.requireNonNull;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Removes secrets from text: known ones, also in base64, and all private keys in PEM format. Immutable. */
public final class Redaction {
    /** Removes private keys only. */
    public static final Redaction PRIVATE_KEYS = of(List.of());

    // If a key has no end line, it is cut off. Then everything after its first line is removed.
    private static final Pattern PRIVATE_KEY = Pattern.compile(
            "-----BEGIN [A-Z0-9 ]{0,40}PRIVATE KEY-----.*?(?:-----END [A-Z0-9 ]{0,40}PRIVATE KEY-----|\\z)",
            Pattern.DOTALL);

    /** What is left of a key whose first line was cut off. */
    private static final Pattern END_OF_KEY = Pattern.compile("-----END [A-Z0-9 ]{0,40}PRIVATE KEY-----");

    private static final String KEY_MARK = "[redacted private key]";
    private static final String MARK = "[redacted]";

    /** Where a text was shortened. */
    private static final Pattern ELLIPSIS = Pattern.compile(" ?(?:…|\\.\\.\\.)");

    /** A text of this length may have been shortened without a mark: the lowest such limit, that of an answer in an error. */
    private static final int SHORTEST_LIMIT = 200;

    /** Fewer characters before a cut are likely to be those of another word. */
    private static final int SHORTEST_BEGINNING = 8;

    /** Fewer characters after a cut give nothing away. */
    private static final int SHORTEST_END = 3;

    /** The parts of observations that have only Nonet's own names, by which reports find things. */
    private static final Set<String> OWN_NAMES = Set.of("node", "disturbance");

    private final List<String> secrets;
    private final Base64Secrets encoded;

    private Redaction(List<String> secrets) {
        this.secrets = secrets;
        this.encoded = new Base64Secrets(secrets);
    }

    /** Removes private keys and these secrets, such as gossip keys; blank ones are ignored. */
    public static Redaction of(Collection<String> secrets) {
        return new Redaction(
                secrets.stream().filter(secret -> !secret.isBlank()).distinct().toList());
    }

    /** Returns a redaction that also removes these secrets. */
    public Redaction and(Collection<String> more) {
        return of(Stream.concat(secrets.stream(), more.stream()).toList());
    }

    /** Returns a redaction that also removes the secrets of another. */
    Redaction and(Redaction other) {
        return and(other.secrets);
    }

    /** Replaces each secret in the text with {@code [redacted]}, and the beginning of one where the text was cut off. Safe to repeat. */
    public String apply(String text) {
        return withoutSecrets(PRIVATE_KEY.matcher(text).replaceAll(KEY_MARK), 0);
    }

    /** Like {@link #apply}, for the end of a longer text, which may begin in the middle of a secret. */
    public String applyToEnd(String end) {
        String rest = PRIVATE_KEY.matcher(end).replaceAll(KEY_MARK);
        Matcher key = END_OF_KEY.matcher(rest);
        if (key.find()) {
            return withoutSecrets(KEY_MARK + rest.substring(key.end()), 0);
        }
        int hidden = 0;
        for (String secret : secrets) {
            for (int length = secret.length() - 1; length >= SHORTEST_END && length > hidden; length--) {
                if (rest.regionMatches(0, secret, secret.length() - length, length)) {
                    hidden = length;
                }
            }
        }
        return withoutSecrets(rest, hidden);
    }

    /** Replaces only the words of base64 that have a secret, with this mark. */
    public String replaceInBase64(String text, String mark) {
        return replaced(text, encoded.find(text), mark);
    }

    /** @param hidden how many characters at the start are removed in any case */
    private String withoutSecrets(String rest, int hidden) {
        if (secrets.isEmpty()) {
            return rest;
        }
        // Secrets may overlap, so all are found before any is replaced.
        SortedMap<Integer, Integer> ends = find(rest);
        if (hidden > 0) {
            ends.merge(0, hidden, Math::max);
        }
        return replaced(rest, ends, MARK);
    }

    private static String replaced(String text, SortedMap<Integer, Integer> ends, String mark) {
        StringBuilder redacted = new StringBuilder();
        int done = 0;
        for (Map.Entry<Integer, Integer> found : ends.entrySet()) {
            if (found.getKey() >= done) {
                redacted.append(text, done, found.getKey()).append(mark);
            }
            done = Math.max(done, found.getValue());
        }
        return redacted.append(text, done, text.length()).toString();
    }

    /** Where secrets end, by where they start. */
    private SortedMap<Integer, Integer> find(String text) {
        SortedMap<Integer, Integer> ends = encoded.find(text);
        List<Integer> cuts = new ArrayList<>();
        ELLIPSIS.matcher(text).results().forEach(mark -> cuts.add(mark.start()));
        if (text.length() >= SHORTEST_LIMIT) {
            cuts.add(text.length());
        }
        // An earlier mark stays whole, even if a secret is a part of it.
        addAll(text, MARK, ends);
        for (String secret : secrets) {
            addAll(text, secret, ends);
            for (int cut : cuts) {
                for (int length = Math.min(cut, secret.length() - 1); length >= SHORTEST_BEGINNING; length--) {
                    if (text.regionMatches(cut - length, secret, 0, length)) {
                        ends.merge(cut - length, cut, Math::max);
                        break;
                    }
                }
            }
        }
        return ends;
    }

    private static void addAll(String text, String secret, Map<Integer, Integer> ends) {
        for (int at = text.indexOf(secret); at >= 0; at = text.indexOf(secret, at + 1)) {
            ends.merge(at, at + secret.length(), Math::max);
        }
    }

    /** The observation without secrets in any of its texts; the same object if no secrets are known. */
    @SuppressWarnings("unchecked") // a record is replaced with one of its own class
    public <T extends Observation> T applyTo(T observation) {
        return secrets.isEmpty() ? observation : (T) requireNonNull(redacted(observation));
    }

    /** Goes through all parts by reflection, so that a new field of an observation cannot be forgotten. */
    private @Nullable Object redacted(@Nullable Object value) {
        if (value instanceof String text) {
            return apply(text);
        }
        if (value instanceof Optional<?> optional) {
            return optional.map(this::redacted);
        }
        if (value instanceof List<?> list) {
            return list.stream().map(this::redacted).toList();
        }
        if (value instanceof Map<?, ?> map) {
            Map<Object, @Nullable Object> copy = new LinkedHashMap<>();
            map.forEach((key, entry) -> copy.put(key, redacted(entry)));
            return copy;
        }
        return value instanceof Record parts ? redactedCopy(parts) : value;
    }

    private Record redactedCopy(Record original) {
        RecordComponent[] fields = original.getClass().getRecordComponents();
        Class<?>[] types = Stream.of(fields).map(RecordComponent::getType).toArray(Class<?>[]::new);
        @Nullable Object[] values = new Object[fields.length];
        try {
            for (int i = 0; i < fields.length; i++) {
                Object value = fields[i].getAccessor().invoke(original);
                values[i] = OWN_NAMES.contains(fields[i].getName()) ? value : redacted(value);
            }
            return original.getClass().getConstructor(types).newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "Cannot remove secrets from a " + original.getClass().getName(), e);
        }
    }

    /** Shows only the number of secrets. */
    @Override
    public String toString() {
        return "Redaction[%d secrets]".formatted(secrets.size());
    }
}
