package io.nonet.agentfiles.internal.derive;

import io.nonet.topology.Agent;
import io.nonet.topology.profiles.internal.AgentText.Use;
import io.nonet.topology.settings.internal.AgentSettings;
import io.nonet.topology.settings.internal.SettingTable;
import io.nonet.topology.settings.internal.SettingTable.Treatment;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reduces the many machines of the user's configuration ({@code --like}) to a few. Each of these represents all machines that are
 * configured alike.
 */
final class AlikeMachines {
    /** Up to this number, machines with files of their own are all launched. */
    static final int FEW = 10;

    private static final int MOST_SERVERS_ALIKE = 5;
    private static final int MOST_CLIENTS_ALIKE = 3;
    /** With five servers that are clients, too, a cluster is full. */
    private static final int MOST_CLIENTS = 45;

    private AlikeMachines() {}

    /** @param machines the files of each */
    static List<List<AgentFile>> few(Collection<List<AgentFile>> machines, FolderMessages remarks) {
        List<List<AgentFile>> kept = firstOfEachKind(machines, true);
        if (kept.size() > MOST_CLIENTS) {
            kept = firstOfEachKind(machines, false);
            remarks.assume("that machines are alike if only the values of their metadata differ, since there are many");
        }
        List<List<AgentFile>> clients = kept.stream()
                .filter(files -> files.stream().noneMatch(AgentFile::makesServer)
                        && files.stream().anyMatch(file -> file.agent() == Agent.NOMAD))
                .toList();
        if (clients.size() > MOST_CLIENTS) {
            kept.removeAll(clients.subList(MOST_CLIENTS, clients.size()));
            remarks.assume("only the first " + MOST_CLIENTS + " clients, although the others are not like them");
        } else if (kept.size() < machines.size()
                && machines.stream().flatMap(List::stream).noneMatch(file -> file.use() == Use.INSTALLED)) {
            remarks.assume("at most %d servers or %d clients of the machines that are alike"
                    .formatted(MOST_SERVERS_ALIKE, MOST_CLIENTS_ALIKE));
        }
        return kept;
    }

    private static List<List<AgentFile>> firstOfEachKind(Collection<List<AgentFile>> machines, boolean withMetadata) {
        List<List<AgentFile>> kept = new ArrayList<>();
        Map<List<String>, Integer> counts = new HashMap<>();
        for (List<AgentFile> files : machines) {
            int most = files.stream().anyMatch(AgentFile::makesServer) ? MOST_SERVERS_ALIKE : MOST_CLIENTS_ALIKE;
            List<String> kind = behaviour(files, false).stream()
                    .map(line -> withMetadata
                            ? line
                            : line.replaceFirst("(?s)^(\\w++ (client\\.|node_)meta\\.\\S*+) = .*", "$1"))
                    .toList();
            // Without an inventory, each group stands for any number of machines.
            if (counts.merge(kind, 1, Integer::sum) <= (files.get(0).use() == Use.INSTALLED ? 1 : most)) {
                kept.add(files);
            }
        }
        return kept;
    }

    /** The settings that do not belong to the site. */
    static List<String> behaviour(List<AgentFile> files, boolean withNames) {
        return files.stream()
                .flatMap(file -> AgentSettings.innermost(file.settings().all()).stream()
                        .filter(setting -> SettingTable.find(file.agent(), setting)
                                .filter(row ->
                                        row.treatment() != Treatment.REPLACED || setting.isWithin("client.host_volume"))
                                .filter(row -> withNames || !row.detail().equals("node-names"))
                                .isPresent())
                        .map(setting -> file.agent() + " " + setting.key() + " = " + setting.text()))
                .toList();
    }
}
