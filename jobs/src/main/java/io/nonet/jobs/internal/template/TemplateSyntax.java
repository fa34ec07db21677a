package io.nonet.jobs.internal.template;

import io.nonet.jobs.internal.template.Lexer.Token;
import io.nonet.topology.versions.internal.VersionRange;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Finds the errors for which Go's parser refuses a template, as far as they are certain. It says nothing of the arguments of functions. */
public final class TemplateSyntax {
    /** The functions of Go, and of {@code funcMap} in consul-template 0.42, without Sprig's. */
    public static final List<String> FUNCTIONS = List.of("""
            add and base64Decode base64Encode base64URLDecode base64URLEncode byKey byMeta byPort byTag caLeaf caRoots call connect
            contains containsAll containsAny containsNone containsNotAll datacenters divide env envOrDefault eq executeTemplate
            explode explodeMap exportedServices file ge gt hmacSHA256Hex html importedServices in indent index join js key keyExists
            keyOrDefault le len loop ls lt maximum md5sum mergeMap mergeMapWithOverride minimum modulo multiply mustEnv ne node
            nodes nomadService nomadServices nomadVar nomadVarExists nomadVarList nomadVarListSafe not or parseBool parseFloat
            parseInt parseJSON parseUint parseYAML partitions peerings pkiCert plugin print printf println regexMatch
            regexReplaceAll replaceAll safeLs safeTree scratch secret secrets service services sha256Hex slice sockaddr spew_dump
            spew_printf spew_sdump spew_sprintf split splitToMap subtract timestamp toJSON toJSONPretty toLower toTOML toTitle
            toUnescapedJSON toUnescapedJSONPretty toUpper toYAML tree trim trimPrefix trimSpace trimSuffix urlquery writeToFile""".split("\\s+", -1));

    /** The first Nomad with each function that the default version lacks. */
    private static final Map<String, String> NEWER = Map.of(
            "hmacSHA256Hex",
            "1.7",
            "peerings",
            "1.7.6",
            "byPort",
            "1.8.2",
            "partitions",
            "1.8.2",
            "exportedServices",
            "1.8.2",
            "importedServices",
            "1.11.2");

    private static final Set<String> OPENING = Set.of("if", "range", "with", "define", "block");
    private static final Pattern NO_FUNCTION = Pattern.compile("else|end|template|break|continue|true|false|nil");

    private final String text;
    private final Set<String> functions = new LinkedHashSet<>();
    private final Set<String> files = new LinkedHashSet<>();
    private final Set<String> variables = new HashSet<>(Set.of("$"));
    private final Deque<Token> open = new ArrayDeque<>();
    private Optional<String> error = Optional.empty();

    TemplateSyntax(String text, Lexer.Lexed lexed) {
        this.text = text;
        lexed.actions().forEach(this::read);
        lexed.unclosed().ifPresent(start -> wrong("an action that is not closed", start));
        lexed.empty().ifPresent(start -> wrong("an empty action", start));
        open.forEach(block -> wrong("no end for the " + block.text(), block.start()));
    }

    /** The first, such as {@code has no end for the if, in row 3 of its text}. */
    public Optional<String> error() {
        return error;
    }

    public List<String> unknownFunctions() {
        return functions.stream()
                .filter(name -> !FUNCTIONS.contains(name) && !name.matches("sprig_\\w+"))
                .toList();
    }

    /** The fixed paths that it gives the function {@code file}. */
    public List<String> files() {
        return List.copyOf(files);
    }

    /** All that it calls. */
    public List<String> functions() {
        return List.copyOf(functions);
    }

    /** Returns the functions that the default version of Nomad lacks, with the versions that have them. */
    public Map<String, VersionRange> newerFunctions() {
        Map<String, VersionRange> found = new TreeMap<>();
        functions.stream()
                .filter(NEWER::containsKey)
                .forEach(name -> found.put(name, new VersionRange(">= " + NEWER.get(name))));
        return found;
    }

    private void read(List<Token> action) {
        Token first = action.get(0);
        if (OPENING.contains(first.text())) {
            open.push(first);

        } else if (first.text().matches("else|end") && open.isEmpty()) {
            wrong("an " + first.text() + " outside of any block", first.start());
        } else if (first.text().equals("end")) {
            open.pop();
        }
        List<String> words = action.stream().map(Token::text).toList();
        String last = words.getLast();
        if (OPENING.contains(last) || last.matches(":?=")) {
            wrong("no value after " + last, first.start());
        }
        // Its parser takes an assignment for a declaration, too.
        variables.addAll(words.subList(0, Math.max(0, Math.max(words.lastIndexOf(":="), words.lastIndexOf("=")))));
        action.forEach(this::read);
        for (int i = 1; i < words.size(); i++) {
            String word = words.get(i);
            if (words.get(i - 1).equals("file") && word.matches("([\"`]).*\\1")) {
                files.add(word.substring(1, word.length() - 1));
            }
        }
        if (Collections.frequency(words, "(") != Collections.frequency(words, ")")) {
            wrong("a parenthesis without its partner", first.start());
        }
    }

    private void read(Token token) {
        String word = token.text();
        char first = word.charAt(0);
        if (first == '"' && (word.length() == 1 || !word.endsWith("\""))) {
            wrong("a text that is not closed", token.start());
        } else if (word.matches("'[^\\\\]{3,}'")) {
            wrong("a text in single quotes", token.start());
        } else if (first == '{' || first == '}') {
            wrong("a brace within an action", token.start());
        } else if (first == '$' && !variables.contains(word)) {
            wrong("the undefined variable " + word, token.start());
        } else if (Character.isLetter(first)
                && !OPENING.contains(word)
                && !NO_FUNCTION.matcher(word).matches()) {
            functions.add(word);
        }
    }

    /** It says row, since a line in a message is one of the job file. */
    private void wrong(String what, int at) {
        error = error.or(() -> Optional.of(
                "has " + what + ", in row " + text.substring(0, at + 1).lines().count() + " of its text"));
    }
}
