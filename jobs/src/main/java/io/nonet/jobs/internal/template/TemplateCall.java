package io.nonet.jobs.internal.template;

import io.nonet.jobs.internal.values.Hidden;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A call by which a template asks Consul, Nomad or Vault for something.
 *
 * @param function such as {@code keyOrDefault}
 * @param path of a key, variable or secret without a first slash, or the name of a service; without tag, datacenter and filter. It has
 *     {@link #UNKNOWN} for each part that only the running template knows
 * @param fallback the default of a key
 * @param items those that the template takes from a Nomad variable by their names
 */
public record TemplateCall(
        Source source, String function, String path, Hidden<Optional<String>> fallback, List<String> items) {
    public static final String UNKNOWN = "*";

    public TemplateCall {
        items = List.copyOf(items);
    }

    /** What a function reads. */
    public enum Source {
        /** {@code key}, {@code keyOrDefault}. */
        CONSUL_KEY,
        /** All keys below a path: {@code ls}, {@code tree} and their safe forms. */
        CONSUL_KEYS,
        /** {@code service}, {@code connect}. */
        CONSUL_SERVICE,
        /** Anything else in Consul, such as its nodes, or whether a key exists. */
        CONSUL_OTHER,
        /** {@code nomadVar}. */
        NOMAD_VARIABLE,
        /** {@code nomadService}. */
        NOMAD_SERVICE,
        /** Anything else in Nomad. */
        NOMAD_OTHER,
        VAULT;

        public boolean isConsul() {
            return name().startsWith("CONSUL");
        }
    }

    /** Whether it reads a Consul key or a Nomad variable, or tests that one exists. */
    public boolean readsKeys() {
        return Set.of(Source.CONSUL_KEY, Source.CONSUL_KEYS, Source.NOMAD_VARIABLE)
                        .contains(source)
                || function.endsWith("Exists");
    }

    public boolean isComputed() {
        return path.contains(UNKNOWN);
    }

    /** Whether the running template may have this path. */
    public boolean mayRead(String real) {
        return Stream.of(path.split(Pattern.quote(UNKNOWN), -1))
                .map(Pattern::quote)
                .collect(Collectors.collectingAndThen(Collectors.joining(".*"), real::matches));
    }
}
