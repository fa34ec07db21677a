package io.nonet.topology.internal;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.support.internal.MessageText;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.profiles.internal.AgentProfiles;
import io.nonet.topology.profiles.internal.AgentProfiles.Profile;
import io.nonet.topology.profiles.internal.AgentText;
import io.nonet.topology.settings.internal.AgentSetting;
import io.nonet.topology.settings.internal.ConfigurationReader.Piece;
import io.nonet.topology.settings.internal.SettingTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Has the real {@code consul} or {@code nomad} program validate the user's configuration files, after {@link StandInText} has replaced
 * their secrets. When a setting is refused, it validates again without that setting, so that it finds all errors.
 *
 * <p>A syntax error, or a key that no version has, is an error. A key of another version is an error if the user has chosen the version,
 * and is otherwise left out. A refused value is only a warning if it reaches no node and the version is the default, since the user's own
 * version may accept it. What a template leaves open is not judged.
 */
public final class TextCheck {
    private static final Pattern UNKNOWN_KEYS = Pattern.compile(
            "invalid config key ([\\w.\\[\\]-]++)|unexpected keys ([\\w, -]++)|(?:is named|argument named|blocks of type) \\W{1,2}([\\w-]++)");
    private static final Pattern POSITION = Pattern.compile("(?:At |\\.hcl:|\\.json:)(\\d{1,6})[:,]\\d");
    private static final int MOST_ROUNDS = 40;

    private final Agent agent;
    private final AgentProgram program;
    private final Set<Refusal> found = new LinkedHashSet<>();

    /** Why a program refuses something. */
    public enum Reason {
        /** It cannot parse the file. */
        SYNTAX,
        /** No version that Nonet knows has the key. */
        UNKNOWN_KEY,
        /** Another version has it. */
        KEY_OF_OTHER_VERSION,
        VALUE
    }

    /**
     * One thing with which an agent would not start.
     *
     * @param place a file with a line, as far as they are known
     * @param key empty if it is not known
     * @param words the program's own, for the stand-in values
     */
    public record Refusal(Reason reason, String place, String key, String words) {
        public String text() {
            return MessageText.printable((place.isEmpty() ? "" : place + ": ") + words);
        }
    }

    private record Hit(StandInText file, Piece piece) {
        String key() {
            return piece.setting().key();
        }

        String place() {
            return file.place(piece.setting().line());
        }
    }

    private TextCheck(Agent agent, AgentProgram program) {
        this.agent = agent;
        this.program = program;
    }

    /** Returns what the program refuses, for each kind of machine that has the agent. */
    public static List<Refusal> refusals(AgentProfiles like, Agent agent, AgentProgram program) {
        TextCheck check = new TextCheck(agent, program);
        like.profiles().stream()
                .filter(profile -> profile.agent() == agent)
                .forEach(profile -> check.check(profile, like.texts(profile)));
        return List.copyOf(check.found);
    }

    private void check(Profile profile, List<AgentText> texts) {
        StandInValues values = new StandInValues(agent);
        List<StandInText> files = new ArrayList<>();
        texts.forEach(text -> files.add(StandInText.of(agent, files.size() + 1, text, values)));
        NodeSpec node = profile.nodes().get(0);
        if (files.isEmpty()) {
            return;
        }
        askUntilAccepted(files, some -> program.refusal(withFlags(some, node.is(agent.servers()))));
        if (agent == Agent.NOMAD && node.is(Role.NOMAD_CLIENT)) {
            files.replaceAll(file -> file.without(member -> !member.setting().isWithin("plugin")));
            files.removeIf(file -> file.members().isEmpty());
            if (!files.isEmpty()) {
                askUntilAccepted(files, some -> program.refusalOfPlugins(byName(some)));
            }
        }
    }

    /** With what a unit may give the agent as flags. */
    private Map<String, String> withFlags(List<StandInText> files, boolean isServer) {
        String role = agent == Agent.CONSUL
                ? "server = " + isServer
                : (isServer ? "server" : "client") + " {\n  enabled = true\n}";
        Map<String, String> all = byName(files);
        all.put("0.hcl", "data_dir = \"/tmp/data\"\nbind_addr = \"198.19.0.1\"\n" + role + "\n");
        return all;
    }

    private static Map<String, String> byName(List<StandInText> files) {
        Map<String, String> texts = new LinkedHashMap<>();
        files.forEach(file -> texts.put(file.name(), file.text()));
        return texts;
    }

    private void askUntilAccepted(List<StandInText> files, Function<List<StandInText>, Optional<String>> ask) {
        for (int round = 0; round < MOST_ROUNDS; round++) {
            List<Hit> hits = ask.apply(files)
                    .map(words -> note(words.strip().replaceAll("\\s+", " "), files))
                    .orElse(List.of());
            if (hits.isEmpty()) {
                return;
            }
            files.replaceAll(file -> file.without(member -> hits.contains(new Hit(file, member))));
        }
    }

    /** Keeps what these words refuse. Returns the members that they are about. */
    private List<Hit> note(String words, List<StandInText> all) {
        List<StandInText> named =
                all.stream().filter(file -> words.contains(file.name())).toList();
        List<StandInText> files = named.isEmpty() ? all : named;
        List<Hit> members = files.stream()
                .flatMap(file -> file.members().stream().map(member -> new Hit(file, member)))
                .toList();
        List<Hit> unknown = unknownKeys(words, members);
        for (Hit hit : unknown) {
            if (isRepeated(hit, members)) {
                found.add(new Refusal(
                        Reason.SYNTAX, hit.place(), hit.key(), "it does not take " + hit.key() + " twice in a file"));
                continue;
            }
            found.add(new Refusal(
                    isKnown(hit.piece.setting()) ? Reason.KEY_OF_OTHER_VERSION : Reason.UNKNOWN_KEY,
                    hit.place(),
                    hit.key(),
                    "it does not know the key " + hit.key()));
        }
        // What it says against a stand-in is not about the user's value.
        List<Hit> hits = unknown.isEmpty() ? withStandIn(words, members) : unknown;
        if (!hits.isEmpty()) {
            return hits;
        }
        String shown = words.replaceAll("\\S*file-\\d{3}\\.\\w+", "the file");
        Optional<String> unparsed = named.stream()
                .flatMap(file -> syntaxError(file, words).map(file::place).stream())
                .findFirst();
        if (unparsed.isPresent()) {
            found.add(new Refusal(Reason.SYNTAX, unparsed.get(), "", shown));
            return List.of();
        }
        Optional<Hit> likely = members.stream()
                .filter(hit -> nameIn(words, hit) > 0)
                .max(Comparator.comparingInt(hit -> nameIn(words, hit)));
        String file = named.isEmpty() ? "" : named.get(0).source().file();
        if (words.contains("expected a map, got 'slice'")) {
            String place = members.stream()
                    .filter(hit -> words.contains("'" + hit.key() + "' expected a map"))
                    .reduce((first, last) -> last)
                    .map(Hit::place)
                    .orElse(file);
            found.add(new Refusal(Reason.SYNTAX, place, "", "it does not take a block twice in a file: " + shown));
            return List.of();
        }
        found.add(new Refusal(
                Reason.VALUE,
                likely.map(Hit::place).orElse(file),
                likely.map(Hit::key).orElse(""),
                shown));
        return likely.stream().toList();
    }

    /** Nomad calls the second one unexpected. */
    private boolean isRepeated(Hit hit, List<Hit> members) {
        return SettingTable.find(agent, hit.piece.setting())
                        .filter(row -> row.versions().text().isEmpty())
                        .isPresent()
                && members.stream()
                                .filter(other -> other.file.equals(hit.file)
                                        && other.key().equals(hit.key()))
                                .count()
                        > 1;
    }

    /** Consul names the whole path of a key, and Nomad only its end. Of several with that end, one that no version has is meant. */
    private List<Hit> unknownKeys(String words, List<Hit> members) {
        return UNKNOWN_KEYS
                .matcher(words.toLowerCase(Locale.ROOT))
                .results()
                .flatMap(match -> Stream.of(1, 2, 3).flatMap(group -> Stream.ofNullable(match.group(group))))
                .flatMap(keys ->
                        Stream.of(keys.replaceAll("\\[\\d*]", "").strip().split(",\\s*", -1)))
                .flatMap(key -> members.stream()
                        .filter(hit -> hit.key().equals(key)
                                || (agent == Agent.NOMAD
                                        && hit.piece.setting().path().stream().anyMatch(key::equalsIgnoreCase)))
                        .min(Comparator.comparing((Hit hit) -> isKnown(hit.piece.setting()))
                                .thenComparingInt(
                                        hit -> hit.piece.setting().path().size()))
                        .stream())
                .distinct()
                .toList();
    }

    private static List<Hit> withStandIn(String words, List<Hit> members) {
        return Pattern.compile(StandInValues.MARK + "\\d++|198\\.18\\.\\d++\\.\\d++")
                .matcher(words)
                .results()
                .flatMap(value -> members.stream()
                        .filter(hit -> Pattern.compile(Pattern.quote(value.group()) + "(?!\\d)")
                                .matcher(hit.file.text())
                                .region(hit.piece.start(), hit.piece.end())
                                .find())
                        .limit(1))
                .toList();
    }

    /** Returns the line of the syntax error that a message reports. Consul tells none in JSON. */
    private static Optional<Integer> syntaxError(StandInText file, String words) {
        Optional<Integer> told =
                POSITION.matcher(words).results().findFirst().map(match -> Integer.valueOf(match.group(1)));
        if (told.isEmpty() && file.name().endsWith(".json")) {
            try {
                new ObjectMapper().readTree(file.text());
            } catch (JsonProcessingException e) {
                return Optional.of(e.getLocation().getLineNr());
            }
        }
        return told;
    }

    /** How much of its key the words have. */
    private static int nameIn(String words, Hit hit) {
        return Stream.of(hit.key(), hit.key().replaceFirst(".*\\.", ""))
                .filter(name -> name.matches(".*[._].*")
                        && words.toLowerCase(Locale.ROOT).contains(name))
                .mapToInt(String::length)
                .max()
                .orElse(0);
    }

    /** Whether some version has this very key or block. */
    private boolean isKnown(AgentSetting setting) {
        return SettingTable.rows().stream()
                .anyMatch(row -> row.agent() == agent
                        && !row.detail().equals("obsolete")
                        && (row.isExactly(setting) || row.key().startsWith(setting.key() + ".")));
    }
}
