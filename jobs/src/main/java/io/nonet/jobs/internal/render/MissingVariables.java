package io.nonet.jobs.internal.render;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.jobs.internal.model.TemplateLanguage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the variables that a job template needs before it can be rendered, and makes a placeholder value for each.
 *
 * <p>It guesses from single lines, and reads any text. The template's own program tells whether the guess is right.
 */
public final class MissingVariables {
    /** Only this many characters of a line are read. */
    private static final int LONGEST_LINE = 500;

    private static final int MOST_ACTIONS = 5000;

    private static final Pattern OF_TERRAFORM =
            Pattern.compile("(?:(?<!\\$)\\$|(?<!%)%)\\{~?((?:[^{}]++|\\{[^{}]*+})*+)}");
    private static final Pattern OF_JINJA = Pattern.compile("\\{[{%][-+]?((?:(?!\\{[{%]|[}%]}).)*+)[}%]}");
    private static final Pattern OF_LEVANT = Pattern.compile("\\[\\[(?!\\[)-?([^\\[\\]]*+)]]");
    private static final Pattern OF_ENVSUBST = Pattern.compile("\\$\\{?(?!NOMAD_)([A-Z]\\w*+)}?");

    private static final Pattern STRING = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"?|'[^']*+'?");
    private static final Pattern PATH =
            Pattern.compile("(?<![\\w.$)\\]])[$.]{0,2}[A-Za-z_][\\w.]*+|(?<!\\S)\\.(?!\\S)");
    private static final Pattern LOOP = Pattern.compile(
            "\\bfor \\(?(?:(\\w++) ?, ?)?(\\w++)\\)? in |^range (?:(?:(\\$\\w++) ?, ?)?(\\$\\w++) ?:= ?)?");
    private static final Pattern OWN_NAME = Pattern.compile("(?:^set |\\bas )(\\w++)");
    private static final Pattern OPTIONAL = Pattern.compile("\\bdefault\\b|\\| ?d\\(|\\bis (not )?(un)?defined|^or ");
    private static final Pattern ENCODED = Pattern.compile("(?i)jsonencode|to_?(nice_)?json|\\bquote\\b");
    private static final Pattern OF_LIST = Pattern.compile("\\b(join|length|len|first|last|concat)\\b");
    private static final Pattern OF_NUMBER = Pattern.compile(" [-+*/<>]=? \\d|\\| ?int\\b|\\brange\\(");
    private static final Set<String> KEYWORDS =
            Set.of(("if else elif endif for endfor in not and or is true false null none True"
                            + " False None set endset loop include import from as with without context endwith macro endmacro"
                            + " filter endfilter ignore missing")
                    .split(" ", -1));

    private final TemplateLanguage language;
    private final Placeholder placeholder = new Placeholder();
    private final ValueUse root = new ValueUse(0);
    /** The names that the template defines itself. */
    private final Map<String, ValueUse> bound = new HashMap<>();
    /** What the dot of a Go template means in each open block. */
    private final Deque<ValueUse> dots = new ArrayDeque<>(List.of(root));

    private boolean isRaw;
    private int actions;

    private MissingVariables(TemplateLanguage language) {
        this.language = language;
    }

    /** The placeholders by the names of the variables. Those with a default in the template have none, and neither have packs. */
    public static ObjectNode of(TemplateLanguage language, String template) {
        return switch (language) {
            case TERRAFORM -> new MissingVariables(language).read(template, OF_TERRAFORM);
            case JINJA -> new MissingVariables(language).read(template, OF_JINJA);
            case LEVANT -> new MissingVariables(language).read(template, OF_LEVANT);
            case ENVSUBST -> new MissingVariables(language).read(template, OF_ENVSUBST);
            case PACK, GO -> JsonNodeFactory.instance.objectNode();
        };
    }

    /** Returns the placeholders for what a template for Levant prints from the environment. */
    static ObjectNode ofEnvironment(String template) {
        return new MissingVariables(TemplateLanguage.ENVSUBST)
                .read(template, Pattern.compile("\\[\\[-? *+env \"([A-Za-z_]\\w*+)\" *+-?]]"));
    }

    private ObjectNode read(String template, Pattern action) {
        for (TemplateLine line : TemplateLine.of(template)) {
            String text = line.text().substring(0, Math.min(line.text().length(), LONGEST_LINE));
            StringBuilder before = new StringBuilder();
            Matcher found = action.matcher(text);
            while (actions < MOST_ACTIONS && found.find()) {
                actions++;
                found.appendReplacement(before, "");
                String code = plain(found.group(1));
                if (isRaw || (language == TemplateLanguage.JINJA && code.equals("raw"))) {
                    isRaw = !code.equals("endraw");
                } else if (code.matches("(if|el(se|if)|end(if|for)?|for|range|with|set|macro|define)( .*)?")) {
                    control(code);
                } else {
                    print(
                            code,
                            placeholder.at(
                                    line,
                                    before.toString(),
                                    text.substring(found.end()),
                                    ENCODED.matcher(code).find()));
                    before.append('x');
                }
            }
        }
        return root.placeholdersOfFields();
    }

    /** With {@code a.b.0} for {@code a["b"][0]}, and without the contents of strings, but for what Terraform fills in there. */
    private static String plain(String code) {
        String dotted = code.replaceAll("(?<=[\\w\\]])\\[(?:[\"'](\\w++)[\"']|(\\d++))]", ".$1$2");
        return STRING.matcher(dotted)
                .replaceAll(string -> Matcher.quoteReplacement(OF_TERRAFORM
                        .matcher(string.group())
                        .results()
                        .map(inner -> " " + inner.group(1))
                        .collect(Collectors.joining("", "\"\"", ""))))
                .replaceFirst("[-+~]$", "")
                .replaceAll("\\s++", " ")
                .strip();
    }

    private void control(String code) {
        Optional<ValueUse> element = loop(code);
        if (code.startsWith("macro ")) {
            PATH.matcher(code).results().forEach(name -> bound.put(name.group(), new ValueUse(0)));
        }
        List<ValueUse> used = used(code);
        if (code.matches("(else |el)?if [\\w.$!&| ]++")
                && !OF_LIST.matcher(code).find()
                && !code.matches(".* (eq|ne|in|is) .*")) {
            used.forEach(gap -> gap.wants(BooleanNode.TRUE));
        }
        if (code.equals("end") && dots.size() > 1) {
            dots.pop();
        } else if (code.matches("(if|range|with|define) .*")) {
            dots.push(element.orElse(code.startsWith("with") && !used.isEmpty() ? used.getLast() : dots.element()));
        }
    }

    private void print(String code, JsonNode wish) {
        boolean isLoop = loop(code).isPresent();
        List<ValueUse> used = used(code);
        if (code.matches("!? ?[\\w.]++ ?\\?.*") && !used.isEmpty()) {
            used.remove(0).wants(BooleanNode.TRUE);
        }
        if (!isLoop && !code.contains(":=")) {
            used.forEach(gap -> gap.wants(wish));
        }
    }

    /** Binds the names of a loop, and returns its element. */
    private Optional<ValueUse> loop(String code) {
        Matcher loop = LOOP.matcher(code);
        if (!loop.find()) {
            return Optional.empty();
        }
        int group = loop.group(2) != null ? 1 : 3;
        Optional<String> key = Optional.ofNullable(loop.group(group));
        boolean hasKeys = key.isPresent() && !key.get().matches("\\$?(i|idx|index)");
        Matcher source = Pattern.compile("[^:]*?(?=:| if |$)").matcher(code.substring(loop.end()));
        List<ValueUse> over =
                source.find() && !OF_NUMBER.matcher(source.group()).find() ? used(source.group()) : List.of();
        ValueUse element = over.isEmpty() ? new ValueUse(0) : over.get(0).element(hasKeys);
        key.ifPresent(name -> bound.put(name, new ValueUse(0)));
        Optional.ofNullable(loop.group(group + 1)).ifPresent(name -> bound.put(name, element));
        return Optional.of(element);
    }

    /** The values that an expression needs, in their order. */
    private List<ValueUse> used(String code) {
        OWN_NAME.matcher(code).results().forEach(name -> bound.put(name.group(1), new ValueUse(0)));
        List<ValueUse> used = new ArrayList<>();
        boolean skipsNext =
                language != TemplateLanguage.TERRAFORM && OPTIONAL.matcher(code).find();
        Matcher path = PATH.matcher(code);
        while (path.find()) {
            String rest = code.substring(path.end());
            // The last name before a bracket is a function or a method.
            String names = rest.startsWith("(") ? path.group().replaceFirst("\\.?\\b\\w++$", "") : path.group();
            if (isVariable(code.substring(0, path.start()).strip(), names, rest)) {
                if (!skipsNext) {
                    used.add(resolve(names));
                }
                skipsNext = false;
            }
        }
        if (OF_LIST.matcher(code).find() && used.size() == 1 && !code.contains("split")) {
            used.get(0).element(false);
        } else if (OF_NUMBER.matcher(code).find()) {
            used.forEach(gap -> gap.wants(Placeholder.NUMBER));
        }
        return used;
    }

    private boolean isVariable(String before, String names, String rest) {
        boolean isOfGo = names.startsWith(".") || names.startsWith("$");
        if (language == TemplateLanguage.LEVANT) {
            return isOfGo;
        }
        boolean isFilterOrTest = language == TemplateLanguage.JINJA
                && (before.endsWith("|") || before.endsWith(" is") || before.endsWith(" is not"));
        return !isOfGo
                && !names.isEmpty()
                && !isFilterOrTest
                && !KEYWORDS.contains(names.split("\\.", -1)[0])
                && !rest.matches(" ?=[^=>].*");
    }

    private ValueUse resolve(String path) {
        List<String> names = List.of(path.split("\\.", -1));
        String first = names.get(0);
        ValueUse gap = switch (first) {
            case "" -> dots.element();
            case "$" -> root;
            default ->
                Optional.ofNullable(bound.get(first))
                        .orElseGet(() -> first.startsWith("$") ? new ValueUse(0) : root.field(first));
        };
        for (String name : names.subList(1, names.size())) {
            if (!name.isEmpty()) {
                gap = name.matches("\\d++") ? gap.element(false) : gap.field(name);
            }
        }
        return gap;
    }
}
