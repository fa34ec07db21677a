package io.nonet.jobs.internal.values;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.text.Normalizer;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Lists the quoted and escaped forms in which Nomad, Nonet and common programs may print a secret, so that each can be redacted. */
final class Spellings {
    /** {@code \c} ends the output. */
    private static final Pattern ECHO_ESCAPE = Pattern.compile("(?s)\\\\([abfnrtv\\\\]|c.*)");

    private Spellings() {}

    static Set<String> of(String text) {
        Set<String> all = new LinkedHashSet<>();
        // HCL composes the letters of each text.
        for (String plain : List.of(text, Normalizer.normalize(text, Normalizer.Form.NFC))) {
            all.add(plain);
            List<IntFunction<String>> styles = List.of(
                    Character::toString, Spellings::inJson, Spellings::inGoJson, Spellings::inAscii, Spellings::inGo);
            for (IntFunction<String> style : styles) {
                String once = quoted(plain, style);
                // A log quotes a message that quotes the value.
                all.addAll(List.of(once, quoted(once, style)));
            }
            all.add(quoted(plain, Spellings::inJson).replace("${", "$${").replace("%{", "%%{"));
            all.add(inBytes(plain));
            all.add(plain.replace("'", "'\\''"));
        }
        List.copyOf(all).forEach(spelling -> all.add(spelling.replaceAll("\\s+", " ")));
        String inQuery = URLEncoder.encode(text, UTF_8);
        all.addAll(List.of(inQuery, inQuery.replace("+", "%20")));
        return all;
    }

    /** As the {@code echo} of Debian's {@code sh} prints a text: it obeys backslashes. */
    static String echoed(String text) {
        return ECHO_ESCAPE.matcher(text).replaceAll(escape -> {
            int known = "abfnrtv\\".indexOf(escape.group(1));
            return known < 0 ? "" : Matcher.quoteReplacement("\u0007\b\f\n\r\t\u000b\\".substring(known, known + 1));
        });
    }

    /** @param other spells the characters for which languages have no escape in common */
    private static String quoted(String text, IntFunction<String> other) {
        return text.codePoints()
                .mapToObj(c -> {
                    int known = "\"\\\n\r\t".indexOf(c);
                    return known < 0 ? other.apply(c) : "\\" + "\"\\nrt".charAt(known);
                })
                .collect(Collectors.joining());
    }

    private static String inJson(int c) {
        return c == '\b' ? "\\b" : c == '\f' ? "\\f" : c < ' ' ? unicode(c) : Character.toString(c);
    }

    /** {@code encoding/json}, and so a template's {@code toJSON}. */
    private static String inGoJson(int c) {
        return c < ' ' || "<>&\u2028\u2029".indexOf(c) >= 0 ? unicode(c) : Character.toString(c);
    }

    /** Python's JSON. */
    private static String inAscii(int c) {
        return c > '~' ? unicode(c) : inJson(c);
    }

    /** {@code %q}, which Nomad's messages use. */
    private static String inGo(int c) {
        if (c < ' ' || c == 0x7f) {
            int known = "\u0007\b\f\u000b".indexOf(c);
            return known < 0 ? "\\x%02x".formatted(c) : "\\" + "abfv".charAt(known);
        }
        boolean isInvisible = Character.isISOControl(c)
                || Character.getType(c) == Character.FORMAT
                || (c != ' ' && Character.isSpaceChar(c));
        return isInvisible ? unicode(c) : Character.toString(c);
    }

    /** Go's package {@code time}, for a duration that it cannot parse. */
    private static String inBytes(String text) {
        StringBuilder quoted = new StringBuilder();
        for (byte b : text.getBytes(UTF_8)) {
            quoted.append(b < ' ' ? "\\x%02x".formatted(b) : (b == '"' || b == '\\' ? "\\" : "") + (char) b);
        }
        return quoted.toString();
    }

    private static String unicode(int c) {
        return Character.toString(c).chars().mapToObj("\\u%04x"::formatted).collect(Collectors.joining());
    }
}
