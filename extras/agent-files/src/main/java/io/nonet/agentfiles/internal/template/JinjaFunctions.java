package io.nonet.agentfiles.internal.template;

import static io.nonet.agentfiles.internal.template.PythonSemantics.isText;
import static io.nonet.agentfiles.internal.template.PythonSemantics.str;
import static io.nonet.agentfiles.internal.template.Values.isExact;
import static io.nonet.agentfiles.internal.template.Values.isUndefined;
import static io.nonet.agentfiles.internal.template.Values.isUnknown;
import static io.nonet.agentfiles.internal.template.Values.items;
import static io.nonet.agentfiles.internal.template.Values.list;
import static io.nonet.agentfiles.internal.template.Values.text;
import static io.nonet.agentfiles.internal.template.Values.truth;
import static io.nonet.agentfiles.internal.template.Values.unknown;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.POJONode;
import io.nonet.topology.settings.internal.MissingValue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The usual filters, tests and methods of Ansible's templates. Each is known by its name and its number of arguments. None reads or runs
 * anything, and the result of any other one is unknown.
 *
 * @param value that before the filter, the test or the dot
 * @param named the arguments that have names
 */
record JinjaFunctions(
        JsonNode value, List<JsonNode> arguments, Map<String, JsonNode> named, Scope scope, NestedTemplates nested) {
    private static final Pattern OF_HTML = Pattern.compile("[<>&']");

    /** With a variable that has no value, these tell whether its value would help. */
    private static final Pattern FILTERS = Pattern.compile("(default|d)/([012]|1 boolean)|(ternary|replace)/2"
            + "|(comment|to_nice_json|split|join)/[01]|to_nice_json/0 indent|indent/([01]|0 width|[01] first)|map/(1|0 attribute)|combine/1"
            + "|(to_?json|bool|string|safe|quote|mandatory|lower|upper|trim|int|float|length|count|(base|dir)name"
            + "|list|first|last|unique|sort|items|dictsort|dict2items)/0");

    private static final Pattern TESTS = Pattern.compile("(sameas|eq|equalto)/1|version(_compare)?/2"
            + "|((un)?defined|none|true|false|string|boolean|number|mapping|iterable|sequence)/0");
    private static final Pattern METHODS = Pattern.compile(
            "(items|keys|values|lower|upper|strip)/0|get/[12]|replace/2|split/[01]|(starts|ends)with/1");

    private JsonNode argument(int index) {
        return index < arguments.size() ? arguments.get(index) : NullNode.getInstance();
    }

    /** Returns a function's name with its arguments, such as {@code replace/2} or {@code map/0 attribute}. */
    private String signature(String name) {
        return name + "/" + arguments.size()
                + named.keySet().stream().sorted().map(" "::concat).collect(Collectors.joining());
    }

    private JsonNode orUnknown(@Nullable JsonNode result) {
        return result != null
                ? result
                : unknown(Stream.concat(Stream.of(value), arguments.stream()).toArray(JsonNode[]::new));
    }

    List<JsonNode> operands() {
        return Stream.of(List.of(value), arguments, named.values())
                .flatMap(Collection::stream)
                .toList();
    }

    private boolean areArgumentsExact() {
        return Stream.concat(arguments.stream(), named.values().stream()).allMatch(Values::isExact);
    }

    /** Names a function in its unknown result, unless a missing variable is all that it lacks. */
    private JsonNode explained(String kind, String name, Pattern known, JsonNode result) {
        if (!isUnknown(result)) {
            return result;
        }
        String construct = "the " + kind + " " + name;
        if (known.matcher(signature(name)).matches()) {
            return Values.because(construct + " with these values", result);
        }
        boolean hasOtherForm = Stream.of("/0", "/1", "/2")
                .anyMatch(count -> known.matcher(name + count).matches());
        return Values.beyond(hasOtherForm ? construct + " with these arguments" : construct, result);
    }

    JsonNode filter(String name) {
        return explained("filter", name, FILTERS, filtered(name));
    }

    private JsonNode filtered(String name) {
        String signature = signature(name);
        if (signature.matches("(default|d)/([012]|1 boolean)")) {
            return orDefault();
        }
        if (signature.equals("ternary/2")) {
            return Values.choose(value, argument(0), argument(1));
        }
        if (signature.equals("comment/0")
                || (signature.equals("comment/1") && argument(0).equals(text("c")))) {
            return orUnknown(commented(arguments.isEmpty() ? "#" : "//"));
        }
        if (isUnknown(value) && MissingValue.isAllOf(value.asText())) {
            return unknown(value);
        }
        if (signature.matches("to_json/0|tojson/0|to_nice_json/([01]|0 indent)")) {
            return orUnknown(json(name));
        }
        if (isUnknown(value) || !areArgumentsExact() || value.isNull()) {
            return orUnknown(null);
        }
        return orUnknown(
                value.isArray() ? ofList(signature) : value.isObject() ? ofMap(signature) : ofScalar(signature));
    }

    private @Nullable JsonNode commented(String sign) {
        String lines = sign + " " + value.asText().replace("\n", "\n" + sign + " ");
        return isText(value) ? text(sign + "\n" + lines.replace(sign + " \n", sign + "\n") + "\n" + sign) : null;
    }

    private @Nullable JsonNode json(String filter) {
        if (filter.equals("to_nice_json")) {
            return blanks("indent")
                    .map(indent -> text(PythonSemantics.json(value, true, indent)))
                    .orElse(null);
        }
        String json = PythonSemantics.json(value, filter.equals("tojson"), "");
        // Jinja's own filter gives markup, which only prints like a text.
        return filter.equals("tojson") ? new Values.Loose(Values.escaped(json, OF_HTML)) : text(json);
    }

    /** As many as the only argument says, which may have this name. */
    private Optional<String> blanks(String name) {
        JsonNode count = named.getOrDefault(name, arguments.isEmpty() ? Values.number(4) : argument(0));
        return count.isIntegralNumber() && count.asLong() > 0 && count.asLong() < 100
                ? Optional.of(" ".repeat(count.asInt()))
                : Optional.empty();
    }

    private JsonNode orDefault() {
        JsonNode otherwise = arguments.isEmpty() ? text("") : argument(0);
        if (isUndefined(value)) {
            Values.reasons(value).forEach(reason -> scope.unset.add(reason.variable()));
            return otherwise;
        }
        JsonNode alsoIfEmpty = named.getOrDefault("boolean", argument(1));
        return Values.choose(alsoIfEmpty, Values.choose(value, value, otherwise), value);
    }

    private @Nullable JsonNode ofScalar(String signature) {
        String text = str(value);
        boolean isNumber = value.isNumber() || text.matches("-?(0|[1-9]\\d{0,14})(\\.\\d++)?");
        return switch (signature) {
            case "bool/0" -> value.isDouble() || text.equals("1.0") ? null : truth(text.matches("(?i)true|yes|on|1"));
            case "string/0" -> text(text);
            case "safe/0", "quote/0" -> text.matches("[\\w@%+=:,./-]++") ? text(text) : null;
            case "mandatory/0" -> value;
            case "lower/0" -> text(text.toLowerCase(Locale.ROOT));
            case "upper/0" -> text(text.toUpperCase(Locale.ROOT));
            case "trim/0" -> text(text.strip());
            case "int/0" -> isNumber || value.isBoolean() ? Values.number((long) value.asDouble()) : null;
            case "float/0" -> isNumber ? new DoubleNode(value.asDouble()) : null;
            case "replace/2" -> replaced(text);
            default -> isText(value) ? ofText(signature) : null;
        };
    }

    private @Nullable JsonNode ofText(String signature) {
        String text = value.asText();
        return switch (signature) {
            case "length/0", "count/0" -> Values.number(text.codePointCount(0, text.length()));
            case "basename/0" -> text(text.substring(text.lastIndexOf('/') + 1));
            case "dirname/0" -> text(text.replaceFirst("[^/]*+\\z", "").replaceFirst("(?<=[^/])/++\\z", ""));
            case "indent/0 first", "indent/1 first" ->
                blanks("width")
                        .filter(any -> named.getOrDefault("first", value).isBoolean())
                        .map(indent -> text((named.getOrDefault("first", value).asBoolean() ? indent : "")
                                + text.replaceAll("\n(?=[^\n])", "\n" + indent)))
                        .orElse(null);
            case "indent/0", "indent/1", "indent/0 width" ->
                blanks("width")
                        .map(indent -> text(text.replaceAll("\n(?=[^\n])", "\n" + indent)))
                        .orElse(null);
            case "split/0" ->
                list(Stream.of(text.split("\\s+", -1))
                        .filter(word -> !word.isEmpty())
                        .map(Values::text)
                        .toList());
            case "split/1" ->
                isText(argument(0)) && !argument(0).asText().isEmpty()
                        ? list(Stream.of(text.split(Pattern.quote(argument(0).asText()), -1))
                                .map(Values::text)
                                .toList())
                        : null;
            default -> null;
        };
    }

    private @Nullable JsonNode replaced(String text) {
        String old = str(argument(0));
        String other = str(argument(1));
        return old.isEmpty() || MissingValue.isIn(text) || (long) text.length() * other.length() > 1_000_000
                ? null
                : text(text.replace(old, other));
    }

    private @Nullable JsonNode ofList(String signature) {
        List<JsonNode> items = items(value);
        boolean isWhole = !items.contains(Values.OTHER_HOSTS);
        // Jinja sorts and compares texts without their case.
        boolean areAlike = items.stream().allMatch(JsonNode::isIntegralNumber)
                || items.stream()
                        .allMatch(item -> isExact(item)
                                && item.isTextual()
                                && item.asText().matches("[^\\p{Lu}]*+"));
        return switch (signature) {
            case "mandatory/0" -> value;
            case "list/0" -> list(items);
            case "length/0", "count/0" -> isWhole ? Values.number(items.size()) : null;
            case "first/0" -> items.isEmpty() ? null : items.get(0);
            case "last/0" -> items.isEmpty() ? null : items.getLast();
            case "unique/0" -> areAlike ? list(items.stream().distinct().toList()) : null;
            case "sort/0" ->
                areAlike
                        ? list(items.stream()
                                .sorted((one, other) ->
                                        PythonSemantics.order(one, other).orElseThrow())
                                .toList())
                        : null;
            case "join/0", "join/1" ->
                text(items.stream()
                        .map(PythonSemantics::str)
                        .collect(Collectors.joining(arguments.isEmpty() ? "" : str(argument(0)))));
            case "string/0" -> text(str(value));
            case "replace/2" -> replaced(str(value));
            case "map/0 attribute" ->
                list(items.stream()
                        .map(item -> Optional.ofNullable(item.get(str(named.getOrDefault("attribute", value))))
                                .orElseGet(() -> unknown(item)))
                        .toList());
            case "map/1" ->
                list(items.stream()
                        .map(item -> item.equals(Values.OTHER_HOSTS)
                                ? item
                                : new JinjaFunctions(item, List.of(), Map.of(), scope, nested).filter(str(argument(0))))
                        .toList());
            default -> null;
        };
    }

    private @Nullable JsonNode ofMap(String signature) {
        return switch (signature) {
            case "mandatory/0" -> value;
            case "list/0" -> list(Values.keys(value));
            case "length/0", "count/0" -> Values.number(value.size());
            case "items/0" -> pairs(value.properties().stream());
            case "dictsort/0" ->
                pairs(value.properties().stream()
                        .sorted(Comparator.comparing(entry -> entry.getKey().toLowerCase(Locale.ROOT))));
            case "dict2items/0" ->
                list(value.properties().stream()
                        .map(entry ->
                                Values.map().put("key", entry.getKey()).<ObjectNode>set("value", entry.getValue()))
                        .toList());
            case "combine/1" -> argument(0).isObject() ? Values.merged(List.of(value, argument(0))) : null;
            default -> null;
        };
    }

    private static JsonNode pairs(Stream<Map.Entry<String, JsonNode>> entries) {
        return new Values.Sequence(entries.<JsonNode>map(
                        entry -> new Values.Sequence(List.of(text(entry.getKey()), entry.getValue())))
                .toList());
    }

    JsonNode test(String name) {
        return explained("test", name, TESTS, tested(name));
    }

    private JsonNode tested(String name) {
        String signature = signature(name);
        if (signature.matches("(un)?defined/0")) {
            if (isUndefined(value)) {
                Values.reasons(value).forEach(reason -> scope.unset.add(reason.variable()));
            } else if (MissingValue.mayBeUndefined(Values.print(value))) {
                return unknown(value);
            }
            return truth(isUndefined(value) == name.equals("undefined"));
        }
        if ((!value.isContainerNode() && !isExact(value)) || !areArgumentsExact()) {
            return orUnknown(null);
        }
        return orUnknown(
                switch (signature) {
                    case "none/0" -> truth(value.isNull());
                    case "true/0", "false/0" -> truth(value.equals(truth(name.equals("true"))));
                    case "sameas/1" -> argument(0).isBoolean() ? truth(value.equals(argument(0))) : null;
                    case "eq/1", "equalto/1" -> PythonSemantics.apply("==", value, argument(0));
                    case "string/0" -> truth(value.isTextual());
                    case "boolean/0" -> truth(value.isBoolean());
                    case "number/0" -> truth(value.isNumber() || value.isBoolean());
                    case "mapping/0" -> truth(value.isObject());
                    case "iterable/0", "sequence/0" ->
                        value instanceof Values.Sequence ? null : truth(value.isContainerNode() || value.isTextual());
                    case "version/2", "version_compare/2" -> comparedAsVersion();
                    default -> null;
                });
    }

    private @Nullable JsonNode comparedAsVersion() {
        String sign = Map.of("lt", "<", "le", "<=", "gt", ">", "ge", ">=", "eq", "==", "ne", "!=")
                .getOrDefault(str(argument(1)), str(argument(1)));
        List<int[]> versions = new ArrayList<>();
        for (String version : List.of(str(value), str(argument(0)))) {
            if (!version.matches("\\d{1,9}(\\.\\d{1,9}){0,5}")
                    || version.equals("0")
                    || !sign.matches("[<>]=?|[=!]=")) {
                return null;
            }
            versions.add(Stream.of(version.split("\\.", -1))
                    .mapToInt(Integer::parseInt)
                    .toArray());
        }
        return PythonSemantics.apply(
                sign, Values.number(Arrays.compare(versions.get(0), versions.get(1))), Values.number(0));
    }

    JsonNode method(String name) {
        return explained("method", name, METHODS, called(name));
    }

    private JsonNode called(String name) {
        String signature = signature(name);
        if (value.isObject()) {
            return orUnknown(
                    switch (signature) {
                        case "items/0" -> ofMap(signature);
                        case "keys/0" -> new Values.Sequence(Values.keys(value));
                        case "values/0" -> new Values.Sequence(items(value));
                        case "get/1", "get/2" ->
                            isExact(argument(0)) && isText(argument(0)) && !isUndefined(argument(1))
                                    ? Optional.ofNullable(value.get(str(argument(0))))
                                            .orElse(argument(1))
                                    : null;
                        default -> null;
                    });
        }
        if (!isExact(value)
                || !isText(value)
                || !areArgumentsExact()
                || !arguments.stream().allMatch(PythonSemantics::isText)) {
            return orUnknown(null);
        }
        return orUnknown(
                switch (signature) {
                    case "lower/0", "upper/0", "replace/2", "split/0", "split/1" -> ofScalar(signature);
                    case "strip/0" -> ofScalar("trim/0");
                    case "startswith/1" -> truth(value.asText().startsWith(str(argument(0))));
                    case "endswith/1" -> truth(value.asText().endsWith(str(argument(0))));
                    default -> null;
                });
    }

    /** A call such as {@code lookup('env', 'X')}. The environment is that of the operator's shell, so only the user can give its values. */
    JsonNode function(String name) {
        if (signature(name).equals("joiner/1") && isText(argument(0)) && isExact(argument(0))) {
            return new POJONode(new ArrayDeque<>(List.of(text(""), argument(0))));
        }
        // Each call of a joiner but the first gives its text.
        if (scope.own.get(name) instanceof POJONode joiner && joiner.getPojo() instanceof ArrayDeque<?> texts) {
            return (JsonNode) (texts.size() > 1 ? texts.remove() : texts.element());
        }
        JsonNode own = scope.own.getOrDefault(name, NullNode.getInstance());
        if (own instanceof POJONode defined && defined.getPojo() instanceof Macro macro) {
            return macro.call(arguments, named);
        }
        if (isUnknown(own)) {
            return unknown(own);
        }
        JsonNode[] all = arguments.toArray(JsonNode[]::new);
        String plugin = Task.shortName(Values.print(argument(0)));
        if (!name.equals("lookup")) {
            return Values.beyond("the function " + name, all);
        }
        if (!plugin.matches("env|vars|template")) {
            return Values.beyond("the lookup " + MissingValue.shown(plugin), all);
        }
        if (!signature(name).equals("lookup/2")) {
            return Values.beyond("the lookup " + plugin + " with these arguments", all);
        }
        String what = Values.print(argument(1));
        if (MissingValue.isIn(what)) {
            return unknown(all);
        }
        return switch (plugin) {
            case "env" ->
                scope.given(what).map(given -> text(Values.print(given))).orElseGet(() -> text(MissingValue.of(what)));
            case "vars" -> scope.withoutOwn(() -> scope.get(what));
            default ->
                scope.source
                        .template(what)
                        .map(template -> scope.withoutOwn(() -> nested.text(what, template, Language.ANSIBLE, scope)))
                        .orElseGet(() -> Values.beyond(Values.absent("the lookup template", what)));
        };
    }
}
