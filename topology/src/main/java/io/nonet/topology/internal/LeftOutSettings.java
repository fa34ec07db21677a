package io.nonet.topology.internal;

import io.nonet.support.internal.MessageText;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import io.nonet.topology.Versions;
import io.nonet.topology.profiles.internal.AgentProfiles;
import io.nonet.topology.profiles.internal.AgentProfiles.Note;
import io.nonet.topology.profiles.internal.AgentProfiles.Outcome;
import io.nonet.topology.profiles.internal.FilteredFile;
import io.nonet.topology.settings.internal.AgentSetting;
import io.nonet.topology.settings.internal.AgentSettings;
import io.nonet.topology.settings.internal.ConfigurationReader;
import io.nonet.topology.settings.internal.SettingTable;
import io.nonet.topology.settings.internal.SettingTable.Row;
import io.nonet.topology.settings.internal.SettingTable.Treatment;
import io.nonet.topology.versions.internal.VersionFacts;
import io.nonet.topology.versions.internal.VersionRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the behaviour that the user's files ({@code --like}) ask of their agents, and that the agents of a test cluster do not get. */
public final class LeftOutSettings {
    private LeftOutSettings() {}

    /**
     * Returns a sentence for each such setting that can change an outcome, with the step that brings it to the agents. They allow no pass.
     * Settings that only name or report something are not among them.
     */
    public static List<String> gaps(Topology topology) {
        return AgentProfiles.of(topology).stream()
                .flatMap(like -> Stream.concat(
                        ofOtherVersions(like, topology),
                        unknown(topology).stream().map(LeftOutSettings::gap)))
                .distinct()
                .map(MessageText::printable)
                .toList();
    }

    /** It reads the profiles and not the notes, since a running cluster has only those. */
    private static Stream<String> ofOtherVersions(AgentProfiles like, Topology topology) {
        List<String> gaps = new ArrayList<>();
        for (Agent agent : topology.agents()) {
            for (NodeSpec node : topology.nodes(agent)) {
                String version = topology.versions(node).of(agent);
                for (AgentSetting setting :
                        AgentSettings.innermost(like.settings(agent, node).all())) {
                    SettingTable.find(agent, setting)
                            .filter(row -> !row.versions().contains(version) && changesBehaviour(row, setting))
                            .ifPresent(row -> gaps.add("The agents ran without %s (%s), which needs %s %s. %s"
                                    .formatted(
                                            setting.key(),
                                            place(like, setting),
                                            agent.title(),
                                            row.versions().text(),
                                            versionChoice(agent, row.versions()))));
                }
            }
        }
        return gaps.stream();
    }

    /** To switch off what a version does not have changes nothing. */
    private static boolean changesBehaviour(Row row, AgentSetting setting) {
        return row.treatment() == Treatment.HONOURED
                && !row.mayBeAssumed()
                && (row.isBlock() || !setting.text().matches("false|0|"));
    }

    private static String place(AgentProfiles like, AgentSetting setting) {
        return like.notes().stream()
                .filter(note -> note.key().equals(setting.key()) && note.place().startsWith(setting.file() + ":"))
                .map(Note::place)
                .findFirst()
                .orElse(setting.file().equals(FilteredFile.NONETS) ? like.folder() : setting.file());
    }

    private static String versionChoice(Agent agent, VersionRange range) {
        List<String> suggested =
                agent == Agent.NOMAD ? VersionFacts.suggestedNomad() : List.of(VersionFacts.newestRead(agent));
        Optional<String> version = suggested.stream().filter(range::contains).findFirst();
        return version.map(number -> "Name your version, such as --%1$s %2$s, or %1$s = \"%2$s\" in @NonetTest."
                        .formatted(agent.label(), number))
                .orElse("Name your version, or remove the setting.");
    }

    /** Returns the notes on keys that the table lacks, and that no other file gives the agents. A newer version may accept them. */
    public static List<Note> unknown(Topology topology) {
        return AgentProfiles.of(topology).stream()
                .flatMap(like -> like.notes().stream())
                .filter(note ->
                        note.outcome() == Outcome.LEFT_OUT && topology.agents().contains(note.agent()))
                .filter(note -> !note.key().matches("(telemetry|ui|ui_config)\\..*"))
                .filter(note -> topology.configuration().stream()
                        .filter(file -> file.agent() == note.agent())
                        .noneMatch(file ->
                                new AgentSettings(ConfigurationReader.read(file.name(), file.text())).has(note.key())))
                .toList();
    }

    private static String gap(Note unknown) {
        return "The agents ran without %s (%s), which Nonet does not know. Give it to them in a file of --%s-config, or of configuration in the topology file."
                .formatted(unknown.key(), unknown.place(), unknown.agent().label());
    }

    /**
     * Checks the files against a default version that the user has named. Any other version's own program judges the keys.
     *
     * @throws TopologyException if the files have a key that this version lacks
     */
    public static void requireNoneForNamedVersions(Topology topology) {

        AgentProfiles.of(topology)
                .ifPresent(like -> Stream.of(Agent.values())
                        .filter(agent -> topology.namesVersion(agent)
                                && topology.versions().of(agent).equals(Versions.DEFAULT.of(agent)))
                        .forEach(agent ->
                                requireNone(like, agent, topology.versions().of(agent))));
    }

    private static void requireNone(AgentProfiles like, Agent agent, String version) {
        List<String> places = like.notes().stream()
                .filter(note -> note.outcome() == Outcome.HONOURED
                        && note.agent() == agent
                        && !note.versions().contains(version))
                .map(note -> note.place() + ": " + note.key() + " needs " + agent.title() + " "
                        + note.versions().text())
                .distinct()
                .toList();
        if (!places.isEmpty()) {
            throw new TopologyException(like.folder(), "keys of that version", places.getFirst())
                    .saying(
                            agent.title() + " " + version
                                    + " would not start with this. Choose the version that you run:",
                            places);
        }
    }
}
