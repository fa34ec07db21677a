package io.nonet.cli.internal.command;

import io.nonet.observe.Redaction;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces what may be secret in a command or a file with a mark such as {@code [secret:DB_PASSWORD]}. It goes by names and shapes, so
 * it cannot find a secret that looks like any other word. All methods are safe to repeat.
 */
public final class SecretMask {
    /** A mark. Its group is the name, which suits an environment variable. */
    public static final Pattern MARK = Pattern.compile("\\[secret:([A-Z0-9_]+)]");

    /** The name of a value that was written to Consul, Nomad or Vault. An underscore and its number follow. */
    public static final String VALUE = "VALUE";

    public static final String TOKEN = "TOKEN";
    public static final String PRIVATE_KEY = "PRIVATE_KEY";
    public static final String BASE64_KEY = "BASE64_KEY";

    /** The name of a UUID, which is either a token or an ID. */
    public static final String UUID = "UUID";

    private static final String PASSWORD = "PASSWORD";

    private static final Pattern SECRET_NAME =
            Pattern.compile("(?i)(?!.*(?:file|path|dir|ttl|policy|role|type|name|url|addr|method|prefix)$)"
                    + "(?:.*(?:token|secret|passw|passphrase|credential|authorization|cookie|(?:api|access|private|\\w[_-])key).*"
                    + "|(?:.*[_.-])?(?:pass|pwd?|auth|encrypt)|(?-i:KEY))");

    private static final String QUOTED =
            "\\\\\"(?<escaped>.*?)\\\\\"|\"(?<double>(?:[^\"\\\\]|\\\\.)*+)\"|'(?<single>[^']*+)'";

    /** The start of a setting in HCL, JSON, YAML, a header, a URL or a shell. */
    private static final Pattern SETTING =
            Pattern.compile("(?<![\\w./-])([\\w.-]++)(?:\\\\?[\"'])?(?:[ \\t]+=[ \\t]*|=|[ \\t]*:[ \\t]*)");

    private static final Pattern SETTING_VALUE =
            Pattern.compile("<<-?(?<end>\\w+)\\n(?<heredoc>(?s:.*?))\\n\\s*\\k<end>|[ \\t]*(?:" + QUOTED
                    + ")|(?:(?i:bearer|basic|token) )?+(?<bare>[^\\s\"'\\\\;&|(){\\[][^\\s\"'\\\\;&|()]*+)");

    /** The blocks of which all strings are secret: the tokens of Consul's agent, and the items of a Nomad variable. */
    private static final Pattern SECRET_BLOCK = Pattern.compile("(?i)\\b(tokens|items)\"?\\s*[=:]?\\s*\\{[^}]*+");

    private static final Pattern BLOCK_VALUE = Pattern.compile("[=:]\\s*\"((?:[^\"\\\\]|\\\\.)++)\"");

    /** What a shell or a template fills in later, and what switches a feature. */
    private static final Pattern NO_SECRET = Pattern.compile(
            "(?s)|true,?|false,?|null,?|\\$(?:[A-Z_][A-Z_\\d]*|[a-z_]+|\\d|\\{.*}|\\(.*)?|`.*|\\{\\{.*|(?:var|local)\\.\\w+");

    /** Secrets by their shapes, each in the first group. */
    private static final List<Shape> SHAPES = List.of(
            new Shape(
                    PRIVATE_KEY, "(?s)(-----BEGIN [A-Z0-9 ]{0,40}PRIVATE KEY.*?(?:-----END [A-Z0-9 ]{0,60}-----|\\z))"),
            new Shape(BASE64_KEY, "(?<![\\w+/])([A-Za-z0-9+/]{43}=|[A-Za-z0-9+/]{22}==)(?![\\w=])"),
            new Shape(PASSWORD, "://[^\\s/:@]*+:([^\\s/]+)@"),
            new Shape(
                    TOKEN,
                    "\\b((?:hv[sbr]\\.|gh[pousr]_|do[por]_v1_|glpat-)[\\w-]{8,}|[sb]\\.[A-Za-z0-9]{24,}"
                            + "|AKIA[A-Z0-9]{16}|eyJ[\\w-]++\\.[\\w-]++\\.[\\w-]*+)"));

    private static final Shape ANY_UUID = new Shape(UUID, "(\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12})");

    /** A word of a shell with its quotes, or else a redirection, or the end of a command. */
    private static final Pattern SHELL_TOKEN = Pattern.compile(
            "(?s)\\\\\\n|\\d?[<>]++&?[ \\t]*[^\\s;&|()]*+|(?<end>[;&|()\\n])"
                    + "|(?<word>(?:'[^']*+'|\"(?:[^\"\\\\]|\\\\.)*+\"|\\$\\((?:[^()]|\\([^()]*+\\))*+\\)|\\\\.|[^\\s;&|()<>])++)");

    private static final Pattern SUBSTITUTION = Pattern.compile("\\$\\(((?:[^()]|\\([^()]*+\\))*+)\\)");
    private static final Pattern STORE_URL = Pattern.compile("(?s).*/v1/(?:kv/|var/|txn|secret/|.*/data/).*");
    private static final Pattern BODY_OPTION = Pattern.compile("-[a-zA-Z]*d|--(?:data(?:-\\w+)?|json)");

    private static final String COMPARISON =
            "(?:\\bgrep(?: -\\S++)*+|(?:\\[|\\btest) [^\\n;]{1,200}? [!=]?=) [\"']?\\^?";

    /** The options of {@code consul kv put} that take no value. */
    private static final Set<String> SWITCHES = Set.of("-", "--", "-acquire", "-release", "-cas", "-base64", "-stale");

    private record Shape(String name, Pattern pattern) {
        Shape(String name, String pattern) {
            this(name, Pattern.compile(pattern));
        }
    }

    private record Secret(int start, int end, String name) {}

    /** @param inShell whether a shell has yet to take off its quotes, and to fill in its variables */
    private record Word(int start, String text, boolean inShell) {
        int end() {
            return start + text.length();
        }

        Word from(int index) {
            return new Word(start + index, text.substring(index), inShell).unquoted();
        }

        Word unquoted() {
            return inShell && text.matches("(?s)'[^']*+'|\"(?:[^\"\\\\]|\\\\.)*+\"")
                    ? new Word(start + 1, text.substring(1, text.length() - 1), text.startsWith("\""))
                    : this;
        }
    }

    private final List<Secret> secrets = new ArrayList<>();

    private final List<String> stored;

    private SecretMask(List<String> stored) {
        this.stored = stored;
    }

    /** The words of a command, as many as before. Scripts among them, as after {@code sh -c}, are masked as commands, too. */
    public static List<String> words(List<String> typed) {
        return words(typed, new ArrayList<>());
    }

    /** Masks the words of a command, and also the values that earlier commands have stored. Adds those of this command to the list. */
    public static List<String> words(List<String> typed, List<String> stored) {
        List<Word> words = new ArrayList<>();
        int start = 0;
        for (String text : typed) {
            words.add(new Word(start, text, false));
            start += text.length() + 1;
        }
        SecretMask mask = new SecretMask(stored);
        mask.findInCommand(words);
        words.forEach(mask::findInText);
        mask.findStored(
                String.join(" ", typed),
                words.stream()
                        .filter(word -> word.text().equals("--"))
                        .mapToInt(Word::end)
                        .findFirst()
                        .orElse(start - 1));
        return words.stream().map(mask::masked).toList();
    }

    /** The text of a file: a configuration, a job, a script or a key. */
    public static String text(String text) {
        return text(text, new ArrayList<>());
    }

    /** Masks the text of a file, and also stored values, as in {@link #words(List, List)}. */
    public static String text(String text, List<String> stored) {
        Word whole = new Word(0, text, false);
        SecretMask mask = new SecretMask(stored);
        mask.findInScript(whole);
        mask.findInText(whole);
        mask.findStored(text, 0);
        return mask.masked(whole);
    }

    /** A value that may also be an ordinary word or a name counts only where something is compared with it. */
    private void findStored(String text, int from) {
        for (String value : List.copyOf(stored)) {
            if (text.contains(value)) {
                boolean isDistinct = value.length() >= 7 && !value.matches("[a-z-]{1,15}(-\\d+)?");
                Pattern.compile((isDistinct ? "(?<!\\w)" : COMPARISON) + "(" + Pattern.quote(value) + ")(?!\\w)")
                        .matcher(text)
                        .region(from, text.length())
                        .results()
                        .forEach(found -> hide(new Word(found.start(1), value, false), VALUE));
            }
        }
    }

    private void findInScript(Word script) {
        List<Word> piped = List.of();
        List<Word> command = new ArrayList<>();
        Matcher token = SHELL_TOKEN.matcher(script.text() + " ;");
        while (token.find()) {
            if (token.group("word") != null) {
                int end = Math.min(token.end(), script.text().length());
                command.add(
                        new Word(script.start() + token.start(), script.text().substring(token.start(), end), true)
                                .unquoted());
            } else if (token.group("end") != null) {
                // A single word that is the whole script has been looked at already.
                if (command.size() != 1 || !command.get(0).text().equals(script.text())) {
                    findInCommand(command);
                }
                if (writesToStore(command) && (after(piped, "echo") > 0 || after(piped, "printf") > 0)) {
                    hide(piped.getLast(), VALUE);
                }
                piped = token.group().equals("|") ? command : List.of();
                command = new ArrayList<>();
            }
        }
    }

    private void findInCommand(List<Word> words) {
        boolean writes = writesToStore(words);
        boolean isCurl = after(words, "curl") > 0;
        int pairs = startOfPairs(words);
        for (int i = 0; i < words.size(); i++) {
            Word word = words.get(i);
            String before = i == 0 ? "" : words.get(i - 1).text();
            String name = word.text().substring(0, Math.max(0, word.text().indexOf('=')));
            if (name.matches("[\\w.-]+") && isSecret(name)) {
                hide(word.from(name.length() + 1), name);
            } else if (before.matches("-[\\w-]+")
                    && isSecret(before)
                    && !word.text().startsWith("-")) {
                hide(word, before);
            } else if (isCurl && before.matches("-[a-zA-Z]*u|--user")) {
                hide(word.from(word.text().indexOf(':') + 1), PASSWORD);
            } else if (isCurl && writes && BODY_OPTION.matcher(before).matches()) {
                hide(word, VALUE);
            } else if (pairs > 0 && i >= pairs && name.matches("[^-].*")) {
                hide(word.from(name.length() + 1), VALUE);
            } else if (word.text().matches("(?s).*\\s.*")) {
                findInScript(word);
                SUBSTITUTION.matcher(word.text()).results().forEach(inner -> findInScript(group(word, inner)));
            }
        }
        operands(words, after(words, "consul", "kv", "put")).stream().skip(1).forEach(word -> hide(word, VALUE));
        operands(words, after(words, "consul", "acl", "set-agent-token")).stream()
                .skip(1)
                .forEach(word -> hide(word, TOKEN));
        operands(words, after(words, "vault", "operator", "unseal")).forEach(word -> hide(word, "UNSEAL_TOKEN"));
        operands(words, after(words, "vault", "login")).stream()
                .filter(word -> !word.text().matches("[a-z_]+=.*"))
                .forEach(word -> hide(word, "VAULT_TOKEN"));
    }

    private static boolean writesToStore(List<Word> words) {
        return startOfPairs(words) > 0
                || after(words, "consul", "kv", "put") > 0
                || words.stream()
                        .anyMatch(word -> STORE_URL.matcher(word.text()).matches());
    }

    /** Returns where the {@code key=value} pairs that a command stores begin, or 0 for other commands. */
    private static int startOfPairs(List<Word> words) {
        boolean configuresVault = words.stream().anyMatch(word -> word.text().matches("(sys|auth|pki)/.*"));
        return Collections.max(List.of(
                after(words, "vault", "kv"),
                after(words, "nomad", "var", "put"),
                configuresVault ? 0 : after(words, "vault", "write")));
    }

    /** The index after these words, of which the first may have a path; 0 if they are missing. */
    private static int after(List<Word> words, String... command) {
        List<String> names = words.stream()
                .map(word -> word.text().substring(word.text().lastIndexOf('/') + 1))
                .toList();
        int index = Collections.indexOfSubList(names, List.of(command));
        return index < 0 ? 0 : index + command.length;
    }

    /** The words after the options that start at this index; none for the index 0. */
    private static List<Word> operands(List<Word> words, int start) {
        int index = start == 0 ? words.size() : start;
        while (index < words.size() && words.get(index).text().startsWith("-")) {
            String option = words.get(index).text();
            boolean takesValue = !option.contains("=") && !SWITCHES.contains(option) && index + 2 < words.size();
            index += takesValue ? 2 : 1;
        }
        return words.subList(index, words.size());
    }

    private void findInText(Word text) {
        SHAPES.forEach(shape -> find(text, shape));
        Matcher setting = SETTING.matcher(text.text());
        Matcher value = SETTING_VALUE.matcher(text.text());
        while (setting.find()) {
            if (isSecret(setting.group(1))
                    && value.region(setting.end(), text.text().length()).lookingAt()) {
                for (String form : List.of("heredoc", "escaped", "double", "single", "bare")) {
                    if (value.group(form) != null) {
                        hide(new Word(text.start() + value.start(form), value.group(form), true), setting.group(1));
                    }
                }
            }
        }
        SECRET_BLOCK
                .matcher(text.text())
                .results()
                .forEach(block -> find(
                        new Word(text.start() + block.start(), block.group(), true),
                        new Shape(block.group(1).equalsIgnoreCase("tokens") ? TOKEN : VALUE, BLOCK_VALUE)));
        find(text, ANY_UUID);
    }

    private void find(Word text, Shape shape) {
        shape.pattern().matcher(text.text()).results().forEach(found -> hide(group(text, found), shape.name()));
    }

    private static Word group(Word text, MatchResult found) {
        return new Word(text.start() + found.start(1), found.group(1), true);
    }

    private static boolean isSecret(String name) {
        return SECRET_NAME.matcher(name).matches();
    }

    private void hide(Word value, String name) {
        boolean isElsewhere = value.text().matches("|-|true|false|@(-|[\\w./-]*[./][\\w.-]+)")
                || (value.inShell() && NO_SECRET.matcher(value.text()).matches());
        if (!isElsewhere) {
            String variable =
                    name.replaceFirst("^-+", "").replaceAll("\\W", "_").toUpperCase(Locale.ROOT);
            if (name.equals(VALUE)) {
                if (value.text().matches("\\d{1,3}")
                        || MARK.matcher(value.text()).matches()) {
                    return;
                }
                if (!stored.contains(value.text())) {
                    stored.add(value.text());
                }
                variable += "_" + (stored.indexOf(value.text()) + 1);
            }
            secrets.add(new Secret(value.start(), value.end(), variable));
        }
    }

    /** Secrets that overlap become one mark, with the name of the first. */
    private String masked(Word word) {
        List<Secret> inside = new ArrayList<>();
        MARK.matcher(word.text())
                .results()
                .forEach(mark -> inside.add(new Secret(mark.start(), mark.end(), mark.group(1))));
        List<Secret> marks = List.copyOf(inside);
        for (Secret secret : secrets) {
            int start = secret.start() - word.start();
            if (start >= 0
                    && secret.end() <= word.end()
                    && marks.stream().noneMatch(mark -> start > mark.start() && start < mark.end())) {
                inside.add(new Secret(start, secret.end() - word.start(), secret.name()));
            }
        }
        inside.sort(Comparator.comparingInt(Secret::start));
        StringBuilder masked = new StringBuilder();
        int done = 0;
        for (Secret secret : inside) {
            if (secret.start() >= done) {
                masked.append(word.text(), done, secret.start()).append("[secret:" + secret.name() + "]");
            }
            done = Math.max(done, secret.end());
        }
        return withoutBase64Of(
                stored, masked.append(word.text().substring(done)).toString());
    }

    /** Masks the words of base64 that have one of these values. */
    public static String withoutBase64Of(Collection<String> values, String text) {
        return Redaction.of(values).replaceInBase64(text, "[secret:" + BASE64_KEY + "]");
    }
}
