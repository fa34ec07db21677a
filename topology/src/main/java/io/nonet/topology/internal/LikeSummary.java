package io.nonet.topology.internal;

import io.nonet.support.internal.MessageText;
import io.nonet.topology.Agent;
import io.nonet.topology.Driver;
import io.nonet.topology.HostVolume;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.topology.profiles.internal.AgentProfiles;
import io.nonet.topology.profiles.internal.AgentProfiles.Note;
import io.nonet.topology.profiles.internal.AgentProfiles.Outcome;
import io.nonet.topology.profiles.internal.FilteredFile;
import io.nonet.topology.profiles.internal.LikeNotes;
import io.nonet.topology.settings.internal.AgentSetting;
import io.nonet.topology.settings.internal.AgentSettings;
import io.nonet.topology.settings.internal.ConfigurationWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes for the user what a test cluster has copied from their agent configuration ({@code --like}). It prints values only for the
 * copied ("honoured") settings, since the others may be secret.
 */
public final class LikeSummary {

    private LikeSummary() {}

    /** A few lines; none for a cluster without such files. */
    public static List<String> brief(Topology topology) {
        if (topology.like().isEmpty()) {
            return List.of();
        }
        AgentProfiles profiles = AgentProfiles.of(topology).get();
        List<Note> notes = notes(topology);
        List<String> lines =
                new ArrayList<>(List.of("like " + profiles.folder() + ": " + String.join("; ", shape(topology))));
        lines.addAll(files(topology, profiles));
        List<String> honoured = texts(notes, Outcome.HONOURED, Note::key);
        lines.add("honoured: " + (honoured.isEmpty() ? "" : MessageText.some(honoured) + ", and otherwise ")
                + "the vendors' defaults; Raft multiplier "
                + topology.agents().stream()
                        .map(agent -> profiles.raftMultiplier(
                                        agent, topology.nodes(agent.servers()).get(0)) + " in " + agent.title())
                        .collect(Collectors.joining(" and ")));
        String replaced = String.join(
                ", ",
                texts(
                        notes,
                        Outcome.REPLACED,
                        note -> note.detail().matches("nonet|plugins|enterprise|obsolete|metadata")
                                ? note.key()
                                : note.detail()));
        add(lines, "replaced: ", replaced.isEmpty() ? "" : replaced + "; Nonet uses its own settings for these");
        return Stream.concat(lines.stream().map(MessageText::printable), differences(topology).stream())
                .toList();
    }

    /** The last of those lines, which say what was left out, skipped or assumed. */
    public static List<String> differences(Topology topology) {
        if (topology.like().isEmpty()) {
            return List.of();
        }
        AgentProfiles profiles = AgentProfiles.of(topology).get();
        List<Note> notes = notes(topology);
        List<String> lines = new ArrayList<>();
        add(
                lines,
                "left out: ",
                String.join(
                        ", ",
                        texts(
                                notes,
                                Outcome.LEFT_OUT,
                                note -> note.key() + " (" + note.place() + ", " + note.detail() + ")")));
        add(
                lines,
                "skipped: ",
                MessageText.some(texts(
                        notes.stream()
                                .sorted(Comparator.comparing(
                                        note -> note.detail().equals(LikeNotes.FOREIGN)))
                                .toList(),
                        Outcome.SKIPPED,
                        note -> note.place()
                                + (note.detail().equals(LikeNotes.FOREIGN) ? "" : " (" + note.detail() + ")"))));
        Map<Boolean, List<Note>> byPlace = notes.stream()
                .collect(Collectors.partitioningBy(note -> note.place().isEmpty()));
        add(
                lines,
                "assumed: ",
                String.join("; ", texts(byPlace.getOrDefault(true, List.of()), Outcome.ASSUMED, Note::detail)));
        add(
                lines,
                "warning: these look like placeholders, so Nonet assumes the defaults (--like-var NAME=VALUE fills them in): ",
                String.join(
                        ", ",
                        texts(
                                byPlace.getOrDefault(false, List.of()),
                                Outcome.ASSUMED,
                                note -> (note.detail() + " in " + note.key()).replaceFirst("^ in ", "") + " ("
                                        + note.place() + ")")));
        add(
                lines,
                "warning: these lines have no effect, by the way in which the agent merges its files: ",
                String.join(
                        ", ",
                        texts(
                                notes,
                                Outcome.OVERRIDDEN,
                                note -> note.key() + " (" + note.place() + ", " + note.detail() + " decides)")));
        if (topology.nomadClients().stream()
                .map(NodeSpec::client)
                .anyMatch(
                        client -> client.privileged() || !client.capabilities().isEmpty())) {
            lines.add(
                    "warning: these clients allow privileged tasks or more capabilities. In containers, such tasks reach this host's kernel");
        }
        if (topology.nomadNodes().stream()
                .map(node -> profiles.settings(Agent.NOMAD, node))
                .anyMatch(own -> own.isOn("leave_on_terminate", false) && !own.isOn("leave_on_interrupt", false))) {
            lines.add(
                    "warning: Nomad is stopped with SIGINT, as by the vendor's unit, so it leaves and drains only with leave_on_interrupt");
        }
        return lines.stream().map(MessageText::printable).toList();
    }

    /** Each file, and below it each setting with its line, what became of it, and the value or the reason. */
    public static List<String> listing(Topology topology) {
        List<String> lines = new ArrayList<>();
        notes(topology).stream()
                .filter(note -> !note.place().isEmpty())
                .collect(Collectors.groupingBy(LikeSummary::fileOf, TreeMap::new, Collectors.toList()))
                .forEach((file, notes) -> {
                    lines.add(file);
                    notes.stream()
                            .sorted(Comparator.comparingInt(
                                            (Note note) -> note.place().length())
                                    .thenComparing(Note::place))
                            .forEach(note -> lines.add("%5s  %-8s  %s"
                                    .formatted(
                                            note.place()
                                                    .substring(file.length())
                                                    .replace(":", ""),
                                            note.outcome()
                                                    .name()
                                                    .toLowerCase(Locale.ROOT)
                                                    .replace('_', ' '),
                                            (note.key()
                                                            + (note.outcome() == Outcome.HONOURED
                                                                    ? " = " + note.detail()
                                                                    : " (" + note.detail() + ")"))
                                                    .strip())));
                });
        return lines.stream().map(MessageText::printable).toList();
    }

    /** Nothing is honoured that no agent of this topology runs with. */
    private static List<Note> notes(Topology topology) {
        if (topology.like().isEmpty()) {
            return List.of();
        }
        AgentProfiles profiles = AgentProfiles.of(topology).get();
        Map<Agent, List<AgentSettings>> running = new EnumMap<>(Agent.class);
        Map<Agent, List<AgentSetting>> given = new EnumMap<>(Agent.class);
        for (Agent agent : Agent.values()) {
            running.put(
                    agent,
                    topology.nodes(agent).stream()
                            .map(node -> EffectiveSettings.fromUser(topology, node, agent))
                            .toList());
            given.put(
                    agent,
                    topology.nodes(agent).stream()
                            .flatMap(node -> profiles.files(agent, node).stream())
                            .flatMap(file -> file.settings().stream())
                            .toList());
        }
        Set<String> used = profiles.notes().stream()
                .filter(note -> note.outcome() != Outcome.SKIPPED)
                .map(LikeSummary::fileOf)
                .collect(Collectors.toSet());
        Set<String> counts = Stream.of(Role.values())
                .map(role -> LikeNotes.countKey(role, topology.nodes(role).size()))
                .collect(Collectors.toSet());
        return profiles.notes().stream()
                .filter(note -> note.outcome() != Outcome.SKIPPED || !used.contains(note.place()))
                .filter(note -> !note.place().isEmpty() || note.key().isEmpty() || counts.contains(note.key()))
                .map(note -> note.outcome() == Outcome.HONOURED && !note.place().equals(profiles.folder())
                        ? onNodes(
                                note,
                                topology,
                                given.getOrDefault(note.agent(), List.of()),
                                running.getOrDefault(note.agent(), List.of()))
                        : note)
                .toList();
    }

    private static Note onNodes(Note note, Topology topology, List<AgentSetting> given, List<AgentSettings> running) {
        if (!topology.nodes(note.agent()).stream()
                .allMatch(
                        node -> note.versions().contains(topology.versions(node).of(note.agent())))) {
            return new Note(
                    Outcome.LEFT_OUT,
                    note.place(),
                    note.key(),
                    "needs " + note.agent().title() + " " + note.versions().text());
        }
        Predicate<AgentSetting> isIt = setting -> setting.key().equals(note.key())
                && List.of(fileOf(note), FilteredFile.NONETS).contains(setting.file());
        if (given.stream().noneMatch(isIt)) {
            return new Note(Outcome.LEFT_OUT, note.place(), note.key(), "no node has it");
        }
        List<AgentSetting> counting = running.stream()
                .flatMap(settings -> settings.last(note.key()).stream())
                .toList();
        boolean holds = note.detail().equals("{}")
                || counting.stream()
                        .anyMatch(setting -> setting.form() == AgentSetting.Form.LIST
                                ? isIt.test(setting) || note.agent() == Agent.CONSUL
                                : ConfigurationWriter.value(setting).equals(note.detail()));
        return holds
                ? note
                : new Note(
                        Outcome.OVERRIDDEN,
                        note.place(),
                        note.key(),
                        counting.stream().map(AgentSetting::file).findFirst().orElse("a later file"));
    }

    private static String fileOf(Note note) {
        return note.place().replaceFirst(":\\d+$", "");
    }

    /** One line for the nodes that get the same files. */
    private static List<String> files(Topology topology, AgentProfiles profiles) {
        Map<List<String>, List<String>> nodes = new LinkedHashMap<>();
        for (NodeSpec node : topology.nodes()) {
            List<String> files = Stream.of(Agent.values())
                    .flatMap(agent -> profiles.files(agent, node).stream())
                    .map(FilteredFile::name)
                    .filter(name -> !name.equals(FilteredFile.NONETS))
                    .distinct()
                    .toList();
            nodes.computeIfAbsent(files, any -> new ArrayList<>()).add(node.name());
        }
        nodes.remove(List.of());
        return nodes.entrySet().stream()
                .map(alike ->
                        "files of " + MessageText.some(alike.getValue()) + ": " + String.join(", ", alike.getKey()))
                .toList();
    }

    private static List<String> shape(Topology topology) {
        List<String> parts = new ArrayList<>();
        parts.add(topology.nodes().stream()
                .collect(Collectors.groupingBy(NodeSpec::rolesLabel, LinkedHashMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(roles -> roles.getValue() + " " + roles.getKey())
                .collect(Collectors.joining(", ")));
        add(parts, "datacenter ", MessageText.some(topology.datacenters()));
        add(parts, "region ", topology.region().equals("global") ? "" : topology.region());
        add(parts, "class ", ofClients(topology, node -> node.client().nodeClass().stream()));
        add(parts, "pool ", ofClients(topology, node -> node.client().pool().stream()));
        add(
                parts,
                "volume ",
                ofClients(topology, node -> node.client().hostVolumes().stream().map(HostVolume::name)));
        add(
                parts,
                "drivers ",
                ofClients(topology, node -> topology.drivers(node).stream().map(Driver::label)));
        add(parts, "", topology.acl() ? "ACLs" : "");
        add(parts, "", topology.connect() ? "Connect" : "");
        add(parts, "", topology.vault() ? "Nonet's own Vault" : "");
        return parts;
    }

    private static String ofClients(Topology topology, Function<NodeSpec, Stream<String>> names) {
        return MessageText.some(
                topology.nomadClients().stream().flatMap(names).distinct().toList());
    }

    private static List<String> texts(List<Note> notes, Outcome outcome, Function<Note, String> text) {
        return notes.stream()
                .filter(note -> note.outcome() == outcome)
                .map(text)
                .distinct()
                .toList();
    }

    private static void add(List<String> lines, String label, String text) {
        if (!text.isEmpty()) {
            lines.add(label + text);
        }
    }
}
