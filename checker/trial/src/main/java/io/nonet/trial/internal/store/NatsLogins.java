package io.nonet.trial.internal.store;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the logins for clients in the command line of a NATS server and in its files. It skips what it does not understand. */
final class NatsLogins {
    /** Their passwords are for other ports. */
    private static final Set<String> OTHER_PORTS =
            Set.of("cluster", "gateway", "leaf", "leafnodes", "websocket", "mqtt");

    private static final int MAX_FILES = 20;
    private static final Pattern GAP = Pattern.compile("(?:[\\s,;]++|(?:#|//)[^\\n]*+)*+");
    private static final Pattern KEY = Pattern.compile("(\"[^\"]*+\"|'[^']*+'|[^\\s:={}\\[\\],;]++)\\s*+[:=]?\\s*+");
    private static final Pattern VALUE =
            Pattern.compile("(?s)\"((?:[^\"\\\\]++|\\\\.)*+)\"|'([^']*+)'|([^\\s,;{\\[\\]}][^\\s,;\\]}]*+)");
    private static final Pattern ANY = Pattern.compile("(?s).");
    private static final Pattern ESCAPE = Pattern.compile("(?s)\\\\(x\\p{XDigit}{2}|.)");
    private static final Pattern HASH = Pattern.compile("\\$2[abxy]\\$\\d\\d\\$.*");

    private final RunningTask task;
    private final Set<Login> found = new LinkedHashSet<>();
    private final Set<String> seen = new HashSet<>();
    private final Deque<Block> blocks = new ArrayDeque<>(List.of(new Block(false, true, new HashMap<>())));

    /** A pair of braces or brackets that is still open. */
    private record Block(boolean isList, boolean isForClients, Map<String, String> values) {
        Optional<String> get(String... keys) {
            return values.entrySet().stream()
                    .filter(entry -> Stream.of(keys).anyMatch(entry.getKey()::equalsIgnoreCase))
                    .map(Map.Entry::getValue)
                    .findFirst();
        }
    }

    private NatsLogins(RunningTask task) {
        this.task = task;
    }

    /** A token is a password without a user. The last login has neither, for a server that needs one only for its system account. */
    static List<Login> of(RunningTask task) {
        NatsLogins search = new NatsLogins(task);
        List<String> arguments = task.arguments();
        for (String user : Words.option(arguments, "user")) {
            Words.option(arguments, "pass").forEach(password -> search.add(user, password));
        }
        Words.option(arguments, "auth").forEach(token -> search.add("", token));
        // A shell has the option -c too.
        Words.option(arguments, "c", "config").stream()
                .filter(path -> !path.contains(" "))
                .forEach(search::inFile);
        // A file may have only the hashes of these.
        task.setting("NATS_USER", "NATS_USERNAME")
                .ifPresent(
                        user -> search.add(user, task.setting("NATS_PASSWORD").orElse("")));
        task.setting("NATS_TOKEN").ifPresent(token -> search.add("", token));
        List<Login> logins = new ArrayList<>(search.found);
        logins.add(new Login("", "", ""));
        return logins;
    }

    private void add(String user, String password) {
        if (!password.isEmpty() && !HASH.matcher(password).matches()) {
            found.add(new Login(user, password, ""));
        }
    }

    private void inFile(String path) {
        if (seen.size() < MAX_FILES && seen.add(path)) {
            task.files(path).forEach(text -> inText(text, path.substring(0, path.lastIndexOf('/') + 1)));
        }
    }

    private void inText(String text, String folder) {
        Matcher rest = GAP.matcher(text);
        for (take(rest, GAP); rest.regionStart() < text.length(); take(rest, GAP)) {
            Block block = blocks.element();
            String key = block.isList()
                    ? ""
                    : take(rest, KEY)
                            .map(name -> name.group(1).replaceAll("[\"']", ""))
                            .orElse("");
            Optional<String> value = take(rest, VALUE).map(this::value);
            if (value.isEmpty()) {
                take(rest, ANY).ifPresent(sign -> atSign(sign.group(), key));
            } else if (key.equals("include")) {
                inFile(value.get().startsWith("/") ? value.get() : folder + value.get());
            } else {
                block.values().put(key, value.get());
            }
        }
    }

    /** Moves past this pattern, if it comes next. */
    private static Optional<MatchResult> take(Matcher rest, Pattern pattern) {
        if (!rest.usePattern(pattern).lookingAt()) {
            return Optional.empty();
        }
        MatchResult result = rest.toMatchResult();
        rest.region(result.end(), rest.regionEnd());
        return Optional.of(result);
    }

    private void atSign(String sign, String key) {
        if (sign.equals("{") || sign.equals("[")) {
            boolean isForOthers = blocks.size() == 1 && OTHER_PORTS.contains(key.toLowerCase(Locale.ROOT));
            // A file may be JSON, whose outer braces are no block.
            if (blocks.size() > 1 || !key.isEmpty()) {
                blocks.push(
                        new Block(sign.equals("["), blocks.element().isForClients() && !isForOthers, new HashMap<>()));
            }
        } else if ((sign.equals("}") || sign.equals("]")) && blocks.size() > 1) {
            Block block = blocks.pop();
            if (block.isForClients()) {
                block.get("user", "username")
                        .ifPresent(
                                user -> add(user, block.get("password", "pass").orElse("")));
                block.get("token").ifPresent(token -> add("", token));
            }
        }
    }

    /** Only a word without quotes can be a variable: of an enclosing block, or else of the task. */
    private String value(MatchResult value) {
        if (value.group(1) != null) {
            return ESCAPE.matcher(value.group(1))
                    .replaceAll(escape -> Matcher.quoteReplacement(unescaped(escape.group(1))));
        }
        if (value.group(2) != null) {
            return value.group(2);
        }
        if (!value.group().startsWith("$")) {
            return value.group();
        }
        String name = value.group().substring(1);
        return blocks.stream()
                .flatMap(block -> Stream.ofNullable(block.values().get(name)))
                .findFirst()
                // The server reads a variable of the task as a value, which may be in quotes.
                .or(() -> task.variable(name).map(text -> text.replaceFirst("^([\"'])(.*)\\1$", "$2")))
                .orElse("");
    }

    private static String unescaped(String escape) {
        return switch (escape) {
            case "t" -> "\t";
            case "n" -> "\n";
            case "r" -> "\r";
            default -> escape.length() == 3 ? Character.toString(Integer.parseInt(escape.substring(1), 16)) : escape;
        };
    }
}
