package io.nonet.pipeline.internal.request;

import io.nonet.agentfiles.internal.derive.FolderMessages;
import io.nonet.cli.internal.settings.Key;
import io.nonet.cli.internal.settings.Settings;
import io.nonet.cli.internal.settings.TopologyChoice;
import io.nonet.cli.internal.settings.WrongSettingException;
import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import io.nonet.trial.internal.change.PlannedChange;
import io.nonet.trial.internal.rollout.AgentChange;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The change that {@code nonet rehearse} is asked for.
 *
 * @param folder where the paths of the settings start
 */
public record ChangeRequest(Path folder, Settings settings) {
    public static final Key TO = Key.repeated(
            "to",
            "FOLDER|AGENT=VERSION",
            "The change: a folder with the next files of your agents, or a version such as nomad=1.6.3. Repeatable.");
    public static final Key SNAPSHOT = Key.text(
            "snapshot",
            "FOLDER",
            "Begin with the state of consul.snap and nomad.snap in this folder. Its jobs stay stopped, and the cluster is offline.");
    public static final List<Key> KEYS = List.of(TO, SNAPSHOT);

    private static final String VERSIONS = "(?i)(consul|nomad)=[^,]*(,(consul|nomad)=[^,]*)?";

    /** Returns the request as the words of a command line that works in any folder. */
    public List<String> words() {
        return Stream.concat(
                        settings.texts(TO).stream()
                                .flatMap(one -> Stream.of(
                                        TO.option(),
                                        one.matches(VERSIONS)
                                                ? one
                                                : folder.resolve(one).toString())),
                        snapshot().stream().flatMap(path -> Stream.of(SNAPSHOT.option(), path.toString())))
                .toList();
    }

    private Optional<Path> snapshot() {
        return settings.path(SNAPSHOT).map(folder::resolve);
    }

    /** The change from the cluster that the user has chosen. */
    public PlannedChange from(Topology today, TopologyChoice choice) {
        List<String> folders = settings.texts(TO).stream()
                .filter(one -> !one.matches(VERSIONS))
                .toList();
        if (folders.size() > 1) {
            throw WrongSettingException.wrong(
                    TO, "expected one folder, or versions such as nomad=1.6.3, found " + String.join(", ", folders));
        }
        if (!folders.isEmpty() && today.like().isEmpty()) {
            throw WrongSettingException.wrong(
                    TO,
                    "expected with --like, which names the files of today. For an upgrade, write nomad=VERSION or consul=VERSION");
        }
        Topology next;
        try {
            next = folders.isEmpty() ? today : choice.like(folder.resolve(folders.get(0)), folders.get(0));
        } catch (TopologyException e) {
            if (!e.expected().equals(FolderMessages.VALID_FILES)) {
                throw e;
            }
            return new PlannedChange(
                    new AgentChange(today, today),
                    snapshot(),
                    Optional.of("An agent would not start with " + e.rule() + ": "
                            + String.valueOf(e.getMessage())
                                    .lines()
                                    .skip(2)
                                    .map(String::strip)
                                    .collect(Collectors.joining("; "))));
        }
        for (String asked : settings.texts(TO).stream()
                .filter(one -> one.matches(VERSIONS))
                .flatMap(one -> Stream.of(one.split(",", -1)))
                .toList()) {
            String[] parts = asked.split("=", 2);
            Agent agent = Agent.valueOf(parts[0].toUpperCase(Locale.ROOT));
            if (!today.agents().contains(agent) || parts[1].contains("=")) {
                throw WrongSettingException.wrong(
                        TO, "expected one version of an agent that the cluster has, found " + asked);
            }
            try {
                next = next.withVersion(agent, parts[1]);
            } catch (TopologyException e) {
                throw WrongSettingException.wrong(TO, "expected " + e.expected() + ", found " + e.found());
            }
        }
        return new PlannedChange(new AgentChange(today, next), snapshot());
    }
}
