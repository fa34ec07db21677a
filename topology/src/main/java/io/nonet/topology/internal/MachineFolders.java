package io.nonet.topology.internal;

import io.nonet.topology.Agent;
import io.nonet.topology.internal.AgentText.Use;
import io.nonet.topology.internal.SettingTable.Treatment;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Gives files the paths that they would have in a copy of each machine's {@code consul.d} and {@code nomad.d}, as far as that is known. */
final class MachineFolders {
    private static final int MOST_SERVERS_ALIKE = 5;
    private static final int MOST_CLIENTS_ALIKE = 3;

    private MachineFolders() {}

    /** In the order of their new paths. */
    static List<AgentFile> arrange(List<AgentFile> files, Remarks remarks) {
        List<AgentFile> found = new ArrayList<>(
                files.stream().filter(file -> file.use() == Use.FOUND).toList());
        groups(
                        files.stream().filter(file -> file.use() == Use.WRITTEN).toList(),
                        file -> List.of(
                                file.text().file(), script(file), file.text().kind(), file.agent()))
                .forEach(written -> found.addAll(ofScript(written)));
        List<AgentFile> all = new ArrayList<>(
                ofHosts(files.stream().filter(file -> file.use().isByPlaybook()).toList(), remarks));
        groups(found, MachineFolders::unit).forEach(unit -> all.addAll(variants(unit)));
        all.sort(Comparator.comparing(AgentFile::path));
        return all;
    }

    private static <K> Collection<List<AgentFile>> groups(List<AgentFile> files, Function<AgentFile, K> key) {
        return files.stream()
                .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    /** The path of the script that writes a file, which stands for its machine. */
    private static String script(AgentFile file) {
        int end =
                file.path().indexOf('/', AgentFile.folderOf(file.text().file()).length());
        return file.path().substring(0, end);
    }

    /** What a script writes for one agent is that agent, or else adds to others. */
    private static List<AgentFile> ofScript(List<AgentFile> files) {
        boolean isAgent = files.stream()
                .anyMatch(file ->
                        file.makesServer() || file.makesClient() || (file.agent() == Agent.CONSUL && file.isWhole()));
        return files.stream()
                .map(file ->
                        file.at(script(file) + (isAgent ? "/" + file.agent().label() + ".d/" : "-") + file.name()))
                .toList();
    }

    private static List<AgentFile> ofHosts(List<AgentFile> files, Remarks remarks) {
        List<AgentFile> kept = new ArrayList<>();
        Map<List<String>, Integer> counts = new HashMap<>();
        for (List<AgentFile> host : groups(files, file -> file.text().kind())) {
            // A group that only prepares machines, or an agent that gets its role from flags.
            boolean runsNomad = host.stream().anyMatch(file -> file.agent() == Agent.NOMAD && file.hasRole());
            boolean othersDo = files.stream().anyMatch(file -> file.agent() == Agent.NOMAD && file.hasRole());
            List<AgentFile> own = host.stream()
                    .filter(file -> file.agent() == Agent.CONSUL || runsNomad || !othersDo)
                    .toList();
            int most = own.stream().anyMatch(AgentFile::makesServer) ? MOST_SERVERS_ALIKE : MOST_CLIENTS_ALIKE;
            int count = counts.merge(behaviour(own, false), 1, Integer::sum);
            if (count <= (host.get(0).use() == Use.ON_HOST ? most : 1)) {
                own.forEach(file ->
                        kept.add(file.at(file.text().kind() + "/" + file.agent().label() + ".d/" + file.name())));
            } else if (host.get(0).use() == Use.ON_HOST && runsNomad) {
                remarks.assume("at most " + most + " hosts of the inventory that are alike");
            }
        }
        return kept;
    }

    /** The files of a machine belong together; any other is by itself. */
    private static String unit(AgentFile file) {
        return file.folder().endsWith(".d/") ? AgentFile.folderOf(file.folder().replaceFirst("/$", "")) : file.path();
    }

    /** One copy if the templates are the same on all kinds of machines, and else one for each that differs. */
    private static List<AgentFile> variants(List<AgentFile> unit) {
        Set<List<String>> seen = new HashSet<>();
        List<List<AgentFile>> distinct = groups(unit, file -> file.text().kind()).stream()
                .filter(kind -> seen.add(behaviour(kind, true)))
                .toList();
        if (distinct.size() == 1) {
            return distinct.get(0);
        }
        return distinct.stream()
                .flatMap(List::stream)
                .map(file -> {
                    String kind = file.text().kind();
                    if (file.folder().endsWith(".d/")) {
                        return file.at(unit(file) + kind + "/"
                                + file.path().substring(unit(file).length()));
                    }
                    return file.at(file.folder() + kind + (file.hasRole() ? "/" : "-") + file.name());
                })
                .toList();
    }

    /** The settings that do not belong to the site. */
    private static List<String> behaviour(List<AgentFile> files, boolean withNames) {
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
