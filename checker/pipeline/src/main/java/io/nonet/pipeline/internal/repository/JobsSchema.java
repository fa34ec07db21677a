package io.nonet.pipeline.internal.repository;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.cli.internal.settings.Key;
import io.nonet.cli.internal.settings.Key.Shape;
import io.nonet.trial.internal.finding.FindingType;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;

/** The JSON Schema of {@code nonet.yaml}, for editors. The resource has the keys that are no options of {@code nonet try}. */
public final class JobsSchema {
    private static final ObjectMapper JSON = new ObjectMapper();

    private JobsSchema() {}

    public static String of(List<Key> keys) {
        ObjectNode schema;
        try (InputStream text = JobsSchema.class.getResourceAsStream("schema.json")) {
            schema = (ObjectNode) JSON.readTree(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        FindingType.acceptableIds().forEach(schema.withArray("/definitions/finding/enum")::add);
        Accepted.DISTURBANCES.forEach(schema.withArray("/definitions/disturbance/enum")::add);
        ObjectNode defaults = schema.withObject("/properties/defaults/properties");
        keys.forEach(key -> defaults.set(key.name(), of(key)));
        schema.withObject("/properties/jobs/additionalProperties/properties").setAll(defaults);
        return schema.toPrettyString() + "\n";
    }

    private static ObjectNode of(Key key) {
        ObjectNode schema = JSON.createObjectNode()
                .put(
                        "description",
                        key.description().replace(" Repeatable.", "") + " The option is --" + key.name()
                                + (key.shape() == Shape.FLAG ? "" : " " + key.label()) + ".");
        ArrayNode forms = schema.putArray("anyOf");
        ObjectNode one = value(key);
        switch (key.shape()) {
            case FLAG -> forms.add(type("boolean"));
            case TEXT -> forms.add(one);
            case FLAG_OR_TEXT -> forms.add(type("boolean")).add(one);
            case REPEATED -> forms.add(one).add(type("array").set("items", one));
            case JOINED ->
                forms.add(one)
                        .add(type("array").set("items", one))
                        .add(type("string").put("pattern", ","));
            case NAMED -> forms.add(type("object").set("additionalProperties", one));
        }
        forms.add(type("null"));
        return schema;
    }

    private static ObjectNode value(Key key) {
        ObjectNode plain = JSON.createObjectNode();
        if (!key.choices().isEmpty()) {
            key.choices().forEach(plain.putArray("enum")::add);
            return plain;
        }
        if (key.label().equals("N")) {
            return type("integer");
        }
        if (key.label().equals("TIME")) {
            return type("string").put("pattern", "^([0-9]+(ms|[smhd]))+$");
        }
        if (key.mayBeSecret()) {
            return plain.put("$ref", "#/definitions/" + (key.isSecret() ? "elsewhere" : "value"));
        }
        return key.shape() == Shape.NAMED ? plain.put("$ref", "#/definitions/textOrNothing") : type("string");
    }

    private static ObjectNode type(String name) {
        return JSON.createObjectNode().put("type", name);
    }
}
