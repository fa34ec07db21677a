package io.nonet.jobs.internal.values;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Turns the values that a user gave into the texts that a {@link io.nonet.observe.Redaction} must remove: each value and its parts, in
 * every spelling. The parts are its lines, the leaves of JSON or HCL, what follows {@code name=} or {@code name:}, and a URL's password.
 *
 * <p>This is the only rule for what stays visible; {@code docs/job-needs.md} sums it up:
 *
 * <ul>
 *   <li>a text of under 4 characters;
 *   <li>one of under 8 that is ordinary: it stands in the job file, or is a word such as {@code nomad} or {@code true}. So is any plain
 *       word or number, unless it is known to be a password;
 *   <li>one that the output shows anyway, as the name that the file gives a job, group or task, or the default name of a node.
 * </ul>
 */
public final class SecretValues {
    private static final int ALWAYS_HIDDEN = 8;
    private static final int SHORTEST = 4;

    private static final Set<String> COMMON_WORDS = Set.of(
            "nomad", "consul", "vault", "nonet", "node", "client", "server", "agent", "docker", "secret", "test",
            "true", "false", "null");
    /** It matches texts such as {@code info}, {@code eu-west}, {@code 8080}, {@code v1.2.3} and {@code 500ms}. */
    private static final Pattern WORD_OR_NUMBER = Pattern.compile(
            "[/_.-]*(\\p{Lu}?[\\p{Ll} /_.-]*|[\\p{Lu} _-]*)|v?[\\d.,:/ -]+(%|ms|[smhd]|[kKmMgG]i?[bB]?)?");

    private static final Pattern NODE_NAME = Pattern.compile("(nomad-client|nomad-server|consul|node)(-\\d{1,2})?");
    private static final Pattern BLOCK_NAME = Pattern.compile("(?m)^[ \\t]*(?:job|group|task)[ \\t]+\"([^\"\\n]+)\"");

    /** A line of YAML, TOML, or a file of environment variables. */
    private static final Pattern SETTING =
            Pattern.compile("(?:- +|export +)?(?:[\\w.-]+ *(?:=|: ) *)?(['\"]?)(.+?)\\1,?");

    private static final Pattern URL_PASSWORD = Pattern.compile("://[^\\s/:@]*:([^\\s/]+)@");

    private final String jobText;
    private final List<String> names;
    private final Set<String> texts = new LinkedHashSet<>();

    /** @param jobText the text of the job file */
    public SecretValues(String jobText) {
        this.jobText = jobText;
        this.names =
                BLOCK_NAME.matcher(jobText).results().map(name -> name.group(1)).toList();
    }

    /** The texts to remove for values that belong to no job file, such as the bodies of requests. */
    public static List<String> toHide(Collection<String> values) {
        return new SecretValues("").addValues(values).texts();
    }

    /** Adds values that may or may not be secret, such as those of variables and keys. */
    public SecretValues addValues(Collection<String> values) {
        add(values, false);
        return this;
    }

    /** Adds values that are known to be secret: those in Vault, and logins. */
    public SecretValues addPasswords(Collection<String> values) {
        add(values, true);
        return this;
    }

    /** Adds the values in a file of variables, in HCL or JSON. */
    public SecretValues addVariableFile(String text) {
        return addValues(leaves(text));
    }

    public List<String> texts() {
        return List.copyOf(texts);
    }

    private void add(Collection<String> values, boolean arePasswords) {
        Set<String> seen = new HashSet<>();
        Deque<String> open = new ArrayDeque<>(values);
        while (!open.isEmpty()) {
            String value = open.remove();
            String text = value.strip();
            if (text.length() < SHORTEST || !seen.add(value)) {
                continue;
            }
            hide(text, arePasswords);
            Spellings.echoed(text).lines().forEach(line -> hide(line.strip(), arePasswords));
            URL_PASSWORD.matcher(text).results().forEach(url -> {
                hide(url.group(1), true);
                hide(decoded(url.group(1)), true);
            });
            open.addAll(parts(text));
        }
    }

    private void hide(String text, boolean isPassword) {
        if (!staysVisible(text, isPassword)) {
            Spellings.of(text).stream()
                    .filter(spelling -> spelling.equals(text) || !staysVisible(spelling, isPassword))
                    .forEach(texts::add);
        }
    }

    private boolean staysVisible(String text, boolean isPassword) {
        if (text.length() < SHORTEST
                || NODE_NAME.matcher(text).matches()
                || names.stream().anyMatch(name -> name.contains(text))) {
            return true;
        }
        return text.length() < ALWAYS_HIDDEN
                && (jobText.contains(text)
                        || COMMON_WORDS.contains(text)
                        || (!isPassword && WORD_OR_NUMBER.matcher(text).matches()));
    }

    private List<String> parts(String text) {
        List<String> parts = new ArrayList<>(text.lines().toList());
        if ("{[\"".indexOf(text.charAt(0)) >= 0) {
            parts.addAll(leaves(text));
        }
        Matcher setting = SETTING.matcher(text);
        if (setting.matches()) {
            parts.add(setting.group(2));
        }
        return parts;
    }

    /** Keys are names, such as {@code password}, unless they look like data, as in a map from tokens to users. */
    private List<String> leaves(String text) {
        Literals literals = new Literals(text);
        Stream<String> data = literals.keys.stream()
                .filter(key -> key.length() >= ALWAYS_HIDDEN && !key.matches("[\\p{L}_.-]*") && !jobText.contains(key));
        return Stream.concat(literals.values.stream(), data).toList();
    }

    private static String decoded(String inUrl) {
        try {
            return URLDecoder.decode(inUrl.replace("+", "%2B"), UTF_8);
        } catch (IllegalArgumentException e) {
            return inUrl;
        }
    }
}
