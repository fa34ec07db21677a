package io.nonet.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Writes {@code docs/generated/keys.md} from the JSON Schema of {@code nonet.yaml}. */
final class KeysPage {
    private static final Set<String> ABOUT_JOBS = Set.of("defaults", "jobs", "exclude");
    private static final Pattern OPTION = Pattern.compile("The option is (--[a-z-]+)");

    /** Definitions that have a section of their own, with the words that link to it. */
    private static final Map<String, String> LINKS = Map.of(
            "#/definitions/accepted",
            "[an accepted finding](#an-accepted-finding)",
            "#/definitions/exclusion",
            "[an exclusion](#an-exclusion)",
            "#/definitions/elsewhere",
            "[a value from elsewhere](#a-value-from-elsewhere)");

    private final JsonNode schema;
    private final CommandsPage commands;
    private final StringBuilder page = new StringBuilder("""
            # Keys of `nonet.yaml`

            <!-- GeneratedPagesTest generates this page from the JSON Schema. Change the schema, not this file. -->

            `nonet init --schema` prints the same as a [JSON Schema](generated/nonet.schema.json) for your editor. [A repository of jobs](ci.md)
            and [layouts and topology files](clusters.md) explain the file with examples. `NAME` stands for a name of your choice.
            """);

    private KeysPage(JsonNode schema, CommandsPage commands) {
        this.schema = schema;
        this.commands = commands;
    }

    static String of(JsonNode schema, CommandsPage commands) {
        KeysPage writer = new KeysPage(schema, commands);
        JsonNode defaults = schema.at("/properties/defaults");
        JsonNode job = schema.at("/properties/jobs/additionalProperties");
        writer.section("Jobs", "These keys are at the top of the file.", writer.rows(schema, "", ABOUT_JOBS::contains));
        writer.section(
                "The files of a job",
                "Each entry of `jobs` has one of these keys.",
                writer.rows(job, "", key -> !defaults.path("properties").has(key)));
        writer.section(
                "The settings of a job",
                "These keys go into `defaults`, or into an entry of `jobs`.",
                writer.rows(defaults, "", key -> true));
        writer.definition("An accepted finding", schema.at("/definitions/accepted"));
        writer.definition("An exclusion", schema.at("/definitions/exclusion"));
        writer.definition("A value from elsewhere", schema.at("/definitions/elsewhere"));
        writer.section(
                "The cluster",
                "These keys are at the top of the file. A dot leads to a key inside another.",
                writer.rows(schema, "", key -> !ABOUT_JOBS.contains(key)));
        return writer.page.toString();
    }

    private void definition(String heading, JsonNode definition) {
        section(heading, definition.path("description").asText(), rows(definition, "", key -> true));
    }

    private void section(String heading, String introduction, List<String> rows) {
        page.append("\n## %s\n%s\n\n| key | value | meaning |\n|---|---|---|\n".formatted(heading, introduction));
        rows.forEach(page::append);
    }

    /** A row for each of these keys of a mapping, and for the keys inside them. */
    private List<String> rows(JsonNode mapping, String prefix, Predicate<String> isShown) {
        List<String> rows = new ArrayList<>();
        for (Map.Entry<String, JsonNode> entry : mapping.path("properties").properties()) {
            String key = entry.getKey();
            JsonNode value = entry.getValue();
            if (!isShown.test(key)) {
                continue;
            }
            boolean isRequired = texts(mapping.path("required")).anyMatch(key::equals);
            String meaning = meaning(value.path("description").asText()) + (isRequired ? " Required." : "");
            rows.add("| `%s%s` | %s | %s |\n".formatted(prefix, key, forms(value), meaning));
            if (!ABOUT_JOBS.contains(prefix + key)) {
                rows.addAll(rows(value, prefix + key + ".", any -> true));
                rows.addAll(rows(value.path("additionalProperties"), prefix + key + ".NAME.", any -> true));
            }
        }
        return rows;
    }

    /** The page of the commands explains the options, so a key that is one only links there. */
    private String meaning(String description) {
        Matcher option = OPTION.matcher(description);
        return option.find()
                ? "See [`%s`](generated/commands.md#%s)."
                        .formatted(option.group(1), commands.anchor("nonet try", option.group(1)))
                : Markdown.cell(description);
    }

    /** What a value may be, in words. */
    private String forms(JsonNode value) {
        List<String> forms = alternatives(value).distinct().toList();
        if (forms.size() == 2 && forms.get(1).equals(listOf(forms.get(0)))) {
            return forms.get(0) + ", or a list of these";
        }
        int last = forms.size() - 1;
        return (last == 0 ? "" : String.join(", ", forms.subList(0, last)) + " or ") + forms.get(last);
    }

    private Stream<String> alternatives(JsonNode value) {
        String reference = value.path("$ref").asText();
        if (LINKS.containsKey(reference)) {
            return Stream.of(LINKS.get(reference));
        }
        if (!reference.isEmpty()) {
            return alternatives(schema.at(reference.substring(1)));
        }
        if (value.has("anyOf")) {
            // One with a pattern of a comma is only another way to write the list.
            return elements(value.path("anyOf"))
                    .filter(form -> !form.path("pattern").asText().equals(","))
                    .flatMap(this::alternatives);
        }
        if (value.has("enum")) {
            return Stream.of(texts(value.path("enum")).collect(Collectors.joining("`, `", "one of `", "`")));
        }
        return texts(value.path("type")).filter(type -> !type.equals("null")).map(type -> words(type, value));
    }

    private String words(String type, JsonNode value) {
        JsonNode each = value.path("additionalProperties");
        return switch (type) {
            case "string" -> value.has("pattern") ? "a time, such as `60s`" : "text";
            case "boolean" -> "a boolean";
            case "number" -> "a number";
            case "integer" ->
                "a whole number" + (value.has("minimum") ? " from " + value.path("minimum") : "")
                        + (value.has("maximum") ? " to " + value.path("maximum") : "");
            case "array" -> listOf(forms(value.path("items")));
            case "object" -> each.isObject() ? "a mapping from names to " + forms(each) : "a mapping";
            default -> throw new IllegalArgumentException("the schema has the unknown type " + type);
        };
    }

    private static String listOf(String element) {
        return "a list, each " + element;
    }

    private static Stream<String> texts(JsonNode oneOrList) {
        return oneOrList.isTextual()
                ? Stream.of(oneOrList.asText())
                : elements(oneOrList).map(JsonNode::asText);
    }

    private static Stream<JsonNode> elements(JsonNode list) {
        return StreamSupport.stream(list.spliterator(), false);
    }
}
