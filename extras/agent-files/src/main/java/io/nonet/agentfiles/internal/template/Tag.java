package io.nonet.agentfiles.internal.template;

import static io.nonet.agentfiles.internal.template.Values.text;

import io.nonet.topology.settings.internal.HclLexer;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One token of a template: literal text, an expression, or a statement.
 *
 * @param code the text, or what follows the statement's first word
 * @param start its position in the template
 */
record Tag(Kind kind, String code, int start) {
    private static final Pattern OF_JINJA = Pattern.compile("\\{[{%]|(?<!\\$)\\{#|<%");
    private static final Pattern OF_TERRAFORM = Pattern.compile("\\$\\$\\{|%%\\{|[$%]\\{");
    private static final Pattern END_OF_RAW = Pattern.compile("\\{%([-+]?)\\s*+endraw\\s*+([-+]?)%}");
    private static final Pattern STATEMENT = Pattern.compile("(?s)(else if|\\w*+)\\s*+(.*)");
    private static final int LONGEST = 4000;

    enum Kind {
        TEXT,
        VALUE,
        IF,
        ELSE_IF,
        ELSE,
        FOR,
        MACRO,
        /** A block whose text becomes the value of a variable. */
        SET_BLOCK,
        END,
        SET,
        INCLUDE,
        IMPORT,
        /** The value of a plain name in Go or Ruby. */
        NAME,
        /** It prints nothing. */
        OTHER,
        /** Nonet does not know what it prints. Its code is its first word. */
        UNKNOWN
    }

    /** All of a template. What is never closed is text. */
    static List<Tag> in(String text, Language language) {
        List<Tag> tags = new ArrayList<>();
        Matcher openings = (language == Language.TERRAFORM ? OF_TERRAFORM : OF_JINJA).matcher(text);
        int done = 0;
        for (int at = 0; at < text.length() && openings.find(at); at = Math.max(done, openings.end())) {
            String opening = openings.group();
            int start = openings.start();
            if (opening.length() == 3) {
                tags.add(new Tag(Kind.TEXT, text.substring(done, start) + opening.substring(1), done));
                done = openings.end();
                continue;
            }
            String closing = closing(opening);
            int stop = find(text, openings.end(), closing, language);
            if (stop < 0) {
                continue;
            }
            String code = text.substring(openings.end(), stop);
            boolean isTerraform = language == Language.TERRAFORM;
            tags.add(new Tag(Kind.TEXT, before(text.substring(done, start), code, language), done));
            Matcher raw = END_OF_RAW.matcher(text);
            done = stop + closing.length();
            if (opening.equals("{%") && code.matches("[-+]?\\s*+raw\\s*+-?") && raw.find(done)) {
                // The line feed after "raw" stays.
                done = after(text, done, code, Language.JINJA);
                tags.add(new Tag(Kind.TEXT, before(text.substring(done, raw.start()), raw.group(1), language), done));
                done = after(text, raw.end(), raw.group(2), language);
                continue;
            }
            done = after(text, done, code, opening.equals("{{") ? Language.JINJA : language);
            if (!opening.equals("{#")) {
                tags.add(of(
                        opening,
                        code.replaceAll(isTerraform ? "^~|~$" : "^[-+]|[-+]$", "")
                                .strip(),
                        start));
            }
        }
        tags.add(new Tag(Kind.TEXT, text.substring(done), done));
        return tags;
    }

    /** What a tag leaves of the text before it. Terraform strips no more than one line. */
    private static String before(String text, String code, Language language) {
        if (language == Language.TERRAFORM) {
            return code.startsWith("~") ? text.replaceFirst("[ \\t\\r]*+\\n?\\z", "") : text;
        }
        return code.startsWith("-") ? text.stripTrailing() : text;
    }

    /** Where the text goes on after a tag that ends here. */
    private static int after(String text, int end, String code, Language language) {
        boolean isTerraform = language == Language.TERRAFORM;
        if (code.endsWith(isTerraform ? "~" : "-")) {
            return skipBlanks(text, end, isTerraform);
        }
        return language == Language.ANSIBLE && !code.endsWith("+") && text.startsWith("\n", end) ? end + 1 : end;
    }

    private static int skipBlanks(String text, int from, boolean endsWithLine) {
        int at = from;
        while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
            if (text.charAt(at++) == '\n' && endsWithLine) {
                break;
            }
        }
        return at;
    }

    private static String closing(String opening) {
        return switch (opening) {
            case "{{" -> "}}";
            case "{%" -> "%}";
            case "{#" -> "#}";
            case "<%" -> "%>";
            default -> "}";
        };
    }

    /** Outside of strings and braces; -1 if it does not come soon. */
    private static int find(String text, int from, String closing, Language language) {
        String near = text.substring(from, Math.min(text.length(), from + LONGEST));
        int braces = 0;
        for (int at = 0; at < near.length() && !closing.equals("#}"); at++) {
            char next = near.charAt(at);
            if (braces == 0 && near.startsWith(closing, at)) {
                return from + at;
            } else if (next == '\\') {
                at++;
            } else if (next == '"' || (next == '\'' && language != Language.TERRAFORM)) {
                at = endOfString(near, at, language);
            } else if (next == '{' || next == '}') {
                braces += next == '{' ? 1 : -1;
            }
        }
        return near.contains(closing) ? from + near.indexOf(closing) : -1;
    }

    private static Tag of(String opening, String code, int start) {
        Matcher words = STATEMENT.matcher(code);
        String first = words.matches() ? words.group(1) : "";
        String rest = words.group(2);
        return switch (opening) {
            case "${" -> new Tag(Kind.VALUE, code, start);
            case "{{" ->
                first.matches("if|else|else if|range|with|end")
                                && !code.startsWith("range(")
                                && rest.matches("(?s)([.$(\\w].*)?")
                        ? new Tag(kindOf(first), withoutSign(rest), start)
                        : new Tag(code.startsWith(".") ? Kind.NAME : Kind.VALUE, withoutSign(code), start);
            case "<%" -> {
                if (code.startsWith("=")) {
                    yield new Tag(Kind.NAME, withoutSign(code.substring(1).strip()), start);
                }
                yield code.matches("(?s)unless .*|.*\\bdo\\s*(\\|.*\\|)?")
                        ? new Tag(Kind.IF, "", start)
                        : new Tag(kindOf(first), withoutSign(rest), start);
            }
            default -> {
                if (first.matches("(end)?(block|autoescape)|do")) {
                    yield new Tag(Kind.OTHER, rest, start);
                }
                if (first.matches("(end)?(with|filter|call|raw)|range") || kindOf(first) == Kind.OTHER) {
                    yield new Tag(Kind.UNKNOWN, first, start);
                }
                yield new Tag(first.equals("set") && !rest.contains("=") ? Kind.SET_BLOCK : kindOf(first), rest, start);
            }
        };
    }

    private static Kind kindOf(String word) {
        return switch (word) {
            case "if", "with" -> Kind.IF;
            case "elif", "elsif", "else if" -> Kind.ELSE_IF;
            case "else" -> Kind.ELSE;
            case "for", "range" -> Kind.FOR;
            case "set" -> Kind.SET;
            case "include" -> Kind.INCLUDE;
            case "import", "from" -> Kind.IMPORT;
            case "macro" -> Kind.MACRO;
            default -> word.startsWith("end") ? Kind.END : Kind.OTHER;
        };
    }

    /** Go has a dot before a name, and Ruby an at sign. */
    private static String withoutSign(String code) {
        return code.replaceFirst("^[.@](?=\\w)", "");
    }

    boolean opens() {
        return kind == Kind.IF || kind == Kind.FOR || kind == Kind.MACRO || kind == Kind.SET_BLOCK;
    }

    /** The position of the quotation mark that closes this one; at least the length of the text if there is none. */
    static int endOfString(String code, int opening, Language language) {
        if (language == Language.TERRAFORM && code.charAt(opening) == '"') {
            return HclLexer.find(code, opening, token -> token.kind() == HclLexer.Kind.CLOSING && token.depth() == 1);
        }
        int at = opening + 1;
        while (at < code.length() && code.charAt(at) != code.charAt(opening)) {
            at += code.charAt(at) == '\\' ? 2 : 1;
        }
        return at;
    }
}
