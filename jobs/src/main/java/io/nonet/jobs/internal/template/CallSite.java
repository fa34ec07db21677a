package io.nonet.jobs.internal.template;

import io.nonet.jobs.internal.template.TemplateCall.Source;
import io.nonet.jobs.internal.values.Hidden;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A function call in a task's template, and the fields that the template reads from its result. Changes only while the template is read. */
final class CallSite {
    /** By {@code funcMap} in {@code template/template.go} of consul-template. */
    private static final Map<Source, List<String>> FUNCTIONS = Map.of(
            Source.CONSUL_KEY, List.of("key", "keyOrDefault"),
            Source.CONSUL_KEYS, List.of("ls", "safeLs", "tree", "safeTree"),
            Source.CONSUL_SERVICE, List.of("service", "connect"),
            Source.CONSUL_OTHER,
                    List.of(
                            "keyExists",
                            "services",
                            "node",
                            "nodes",
                            "datacenters",
                            "caLeaf",
                            "caRoots",
                            "peerings",
                            "partitions",
                            "exportedServices",
                            "importedServices"),
            Source.NOMAD_VARIABLE, List.of("nomadVar"),
            Source.NOMAD_SERVICE, List.of("nomadService"),
            Source.NOMAD_OTHER, List.of("nomadServices", "nomadVarExists", "nomadVarList", "nomadVarListSafe"),
            Source.VAULT, List.of("secret", "secrets", "pkiCert"));

    /** The methods of {@code NomadVarItems}, which hide items of the same names. */
    private static final Set<String> METHODS = Set.of("Keys", "Values", "Tuples", "Metadata", "Parent", "ItemsMap");

    /** This stands in place of a field's name, for the elements of a loop. */
    static final String ELEMENT = TemplateValues.PLACEHOLDER;

    final Source source;
    final String function;
    final String path;
    final Optional<SecretRead> secret;

    /** Its place in the text, with the commands whose result is piped into it. */
    final int start;

    final int end;

    /** The items of a Nomad variable, each with a value that the template accepts. */
    final Map<String, String> items = new LinkedHashMap<>();

    /** A value of a key that the template accepts. */
    String value = TemplateValues.PLACEHOLDER;

    private final Optional<String> fallback;

    /** @param isCertain whether the template makes the call whatever its other data is */
    CallSite(Source source, String function, List<String> arguments, boolean isCertain, int start, int end) {
        String query =
                arguments.isEmpty() ? "" : arguments.get(source == Source.NOMAD_SERVICE ? arguments.size() - 1 : 0);
        this.source = source;
        this.function = function;
        this.secret = source == Source.VAULT && !arguments.isEmpty()
                ? Optional.of(new SecretRead(function, query, arguments.size() > 1, isCertain))
                : Optional.empty();
        this.path = secret.map(read -> read.path).orElseGet(() -> path(source, query));
        this.fallback = arguments.stream()
                .skip(1)
                .filter(text -> function.equals("keyOrDefault") && !text.contains(TemplateCall.UNKNOWN))
                .findFirst();
        this.start = start;
        this.end = end;
    }

    /** Empty if the function asks nobody. */
    static Optional<Source> sourceOf(String function) {
        return FUNCTIONS.entrySet().stream()
                .filter(kind -> kind.getValue().contains(function))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** A service is asked for as {@code tag.name?query@datacenter~near|filter}, all else as {@code path@place}. */
    private static String path(Source source, String query) {
        if (source == Source.CONSUL_SERVICE || source == Source.NOMAD_SERVICE) {
            String tagged = query.replaceFirst("(?s)[?@~|].*", "");
            return tagged.substring(tagged.lastIndexOf('.') + 1);
        }
        return query.replaceFirst("(?s)@.*", "").replaceFirst("^/", "");
    }

    /**
     * Notes a use of its answer.
     *
     * @param fields empty for the whole answer
     */
    void takes(List<String> fields, boolean isRequired, String accepted) {
        secret.ifPresent(read -> read.takes(fields, isRequired, accepted));
        if (fields.isEmpty()) {
            value = TemplateValues.typed(value, accepted);
        } else if (source == Source.NOMAD_VARIABLE) {
            int item = fields.get(0).equals("ItemsMap")
                    ? 1
                    : fields.indexOf("Parent") == 0 && fields.indexOf("Items") == 1 ? 2 : 0;
            if (item < fields.size()
                    && !METHODS.contains(fields.get(item))
                    && !fields.get(item).equals(ELEMENT)) {
                items.merge(fields.get(item), accepted, TemplateValues::typed);
            }
        }
    }

    boolean isComputed() {
        return path.contains(TemplateCall.UNKNOWN);
    }

    TemplateCall call() {
        return new TemplateCall(source, function, path, Hidden.of(fallback), List.copyOf(items.keySet()));
    }
}
