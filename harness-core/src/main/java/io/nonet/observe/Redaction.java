package io.nonet.observe;

import static java.util.Objects.requireNonNull;

import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Removes secrets from text: known ones, and all private keys in PEM format. Immutable. */
public final class Redaction {
    /** Removes private keys only. */
    public static final Redaction PRIVATE_KEYS = of(List.of());

    // If a key has no end line, it is cut off. Then everything after its first line is removed.
    private static final Pattern PRIVATE_KEY = Pattern.compile(
            "-----BEGIN [A-Z0-9 ]{0,40}PRIVATE KEY-----.*?(?:-----END [A-Z0-9 ]{0,40}PRIVATE KEY-----|\\z)",
            Pattern.DOTALL);

    private final List<String> secrets;

    private Redaction(List<String> secrets) {
        this.secrets = secrets;
    }

    /** Removes private keys and these secrets, such as gossip keys; blank ones are ignored. */
    public static Redaction of(Collection<String> secrets) {
        // The longest first: if one secret is the beginning of another, the rest of the longer one must not stay.
        return new Redaction(secrets.stream()
                .filter(secret -> !secret.isBlank())
                .distinct()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList());
    }

    /** Also removes these secrets. */
    public Redaction and(Collection<String> more) {
        return of(Stream.concat(secrets.stream(), more.stream()).toList());
    }

    /** Replaces each secret in the text with {@code [redacted]}. */
    public String apply(String text) {
        String redacted = PRIVATE_KEY.matcher(text).replaceAll("[redacted private key]");
        for (String secret : secrets) {
            redacted = redacted.replace(secret, "[redacted]");
        }
        return redacted;
    }

    /** The observation without secrets in any of its texts; the same object if no secrets are known. */
    @SuppressWarnings("unchecked") // a record is replaced with one of its own class
    <T extends Observation> T applyTo(T observation) {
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
                values[i] = redacted(fields[i].getAccessor().invoke(original));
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
