package io.nonet.jobs.internal.template;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.nonet.client.internal.Json;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** One call of {@code secret}, {@code secrets} or {@code pkiCert} in a template, and what the template takes from its answer. */
public final class SecretRead {
    /** This stands in a path for a part that only the running template knows. */
    public static final String UNKNOWN = TemplateCall.UNKNOWN;

    private static final Pattern OTHER_ENGINE = Pattern.compile(
            "(?:pki|transit|totp)(?:[-_][^/]*)?/.*|(?!kv|secret).*/(?:creds|static-creds?|sts|issue|issuer|sign|cert)/.+");

    /** The path, without slashes at its ends, and without a query. */
    public final String path;

    /** Whether the template makes the call whatever its other data is. */
    public final boolean isCertain;

    private final String function;
    private final boolean hasArguments;

    /** The fields that the template names, each with a value that it accepts. */
    private final ObjectNode answer = Json.object();

    private final Set<List<String>> required = new LinkedHashSet<>();

    SecretRead(String function, String path, boolean hasArguments, boolean isCertain) {
        this.function = function;
        this.path = path.replaceFirst("\\?.*", "").strip().replaceAll("^/+|(?<!/)/+$", "");
        this.hasArguments = hasArguments;
        this.isCertain = isCertain;
    }

    /**
     * The call that Nomad makes for a block {@code secret}: {@code client/allocrunner/taskrunner/secrets/vault_provider.go} of Nomad 1.11.0.
     *
     * @param version of the engine that the block expects
     * @param keys those that the task uses
     */
    public static SecretRead ofBlock(String path, int version, List<String> keys) {
        SecretRead read = new SecretRead("secret", path, false, true);
        List<String> data = List.of("Data", "data").subList(0, version);
        read.takes(data, false, TemplateValues.PLACEHOLDER);
        keys.forEach(key ->
                read.takes(Stream.concat(data.stream(), Stream.of(key)).toList(), true, TemplateValues.PLACEHOLDER));
        return read;
    }

    /** @param fields such as {@code Data}, {@code data} and {@code password} */
    void takes(List<String> fields, boolean isRequired, String accepted) {
        if (fields.isEmpty()) {
            return;
        }
        ObjectNode parent = answer;
        for (String field : fields.subList(0, fields.size() - 1)) {
            parent = parent.get(field) instanceof ObjectNode known ? known : parent.putObject(field);
        }
        String last = fields.getLast();
        if (!parent.has(last) || parent.path(last).asText().equals(TemplateValues.PLACEHOLDER)) {
            parent.put(last, accepted);
        }
        if (isRequired) {
            required.add(fields);
        }
    }

    public boolean isComputed() {
        return path.contains(UNKNOWN);
    }

    public boolean lists() {
        return function.equals("secrets");
    }

    /** Whether it asks Vault to make something, such as a certificate. */
    public boolean writes() {
        return hasArguments || function.equals("pkiCert");
    }

    /** Whether every Vault has its path. */
    public boolean isBuiltIn() {
        return path.matches("(sys|auth/token|identity|cubbyhole)/.*");
    }

    /** Whether its path and its use look like those of an engine of type key-value. */
    public boolean looksLikeKeyValue() {
        return !writes()
                && !isBuiltIn()
                && !path.startsWith("auth/")
                && (answer.path("Data").has("data")
                        || !OTHER_ENGINE.matcher(path).matches());
    }

    /** The version of a key-value engine that has the fields that it takes; 0 if it takes none. */
    public int keyValueVersion() {
        JsonNode data = answer.path("Data");
        return data.has("data") || data.has("metadata") ? 2 : data.isEmpty() ? 0 : 1;
    }

    /** The keys without which the template renders {@code <no value>}, for an engine of this version. */
    public List<String> requiredKeys(int version) {
        return required.stream()
                .filter(fields -> fields.size() > version
                        && fields.subList(0, version)
                                .equals(List.of("Data", "data").subList(0, version)))
                .map(fields -> fields.get(version))
                .distinct()
                .toList();
    }

    /** The content of a secret that the template accepts; empty if it names no key. */
    public ObjectNode placeholders(int version) {
        return answer.at(version == 2 ? "/Data/data" : "/Data") instanceof ObjectNode keys
                ? keys.deepCopy()
                : Json.object();
    }

    /** What a template can evaluate in place of the call, without Vault. */
    String madeUpAnswer() {
        return "parseJSON "
                + TextNode.valueOf(
                        lists() ? "[]" : answer.deepCopy().put("MadeUp", true).toString());
    }
}
