package io.nonet.agentfiles.internal.derive;

import io.nonet.topology.Agent;
import io.nonet.topology.profiles.internal.AgentText.Use;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Works out which machine each of the user's configuration files belongs to, and gives it the path that it would have in that machine's
 * {@code consul.d} or {@code nomad.d}.
 *
 * <p>A file's keys decide whose it is, and only then its name. Outside {@code consul.d} and {@code nomad.d}, a file that enables no role adds to the
 * nearest agents. It adds only to servers or to clients if its name has that word as a whole and its blocks agree.
 */
final class MachineFolders {
    private MachineFolders() {}

    /** Returns the files in the order of their new paths. */
    static List<AgentFile> arrange(List<AgentFile> files, FolderMessages remarks) {
        List<AgentFile> found = new ArrayList<>(ofFewMachines(
                files.stream().filter(file -> file.use() == Use.FOUND).toList(), remarks));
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

    private static List<AgentFile> ofHosts(List<AgentFile> files, FolderMessages remarks) {
        boolean someRunNomad = runsNomad(files);
        // A group that only prepares machines, or an agent that gets its role from flags.
        List<List<AgentFile>> hosts = new ArrayList<>();
        for (List<AgentFile> host : groups(files, file -> file.text().kind())) {
            List<AgentFile> kept = new ArrayList<>(host);
            if (someRunNomad && !runsNomad(host)) {
                kept.removeIf(file -> file.agent() == Agent.NOMAD);
                host.stream()
                        .filter(file -> file.agent() == Agent.NOMAD)
                        .map(file -> file.text().file())
                        .forEach(file -> {
                            remarks.withoutRole.add(file);
                            remarks.skip(file, "its hosts get no file that enables a server or a client of Nomad");
                        });
            }
            if (!kept.isEmpty()) {
                hosts.add(kept);
            }
        }
        return AlikeMachines.few(hosts, remarks).stream()
                .flatMap(List::stream)
                .map(file -> file.at(file.text().kind() + "/" + file.agent().label() + ".d/" + file.name()))
                .toList();
    }

    private static boolean runsNomad(List<AgentFile> files) {
        return files.stream().anyMatch(file -> file.agent() == Agent.NOMAD && file.hasRole());
    }

    /** A machine is a folder with one role for each agent, or else one file with a role. Files outside of machines stay. */
    private static List<AgentFile> ofFewMachines(List<AgentFile> files, FolderMessages remarks) {
        Set<String> parents = files.stream()
                .map(file -> machineFolder(file).replaceFirst("[^/]*/$", ""))
                .collect(Collectors.toSet());
        List<List<AgentFile>> machines = new ArrayList<>();
        List<AgentFile> kept = new ArrayList<>();
        for (List<AgentFile> folder :
                groups(files, file -> List.of(machineFolder(file), file.text().kind()))) {
            List<AgentFile> withRole =
                    folder.stream().filter(AgentFile::hasRole).toList();
            boolean isOne = folder.get(0).folder().endsWith(".d/")
                    || groups(withRole, AgentFile::agent).size() == withRole.size();
            if (isOne && !withRole.isEmpty() && !parents.contains(machineFolder(folder.get(0)))) {
                machines.add(folder);
            } else {
                folder.forEach(file -> {
                    if (!isOne && file.hasRole()) {
                        machines.add(List.of(file));
                    } else {
                        kept.add(file);
                    }
                });
            }
        }
        if (machines.size() <= AlikeMachines.FEW) {
            return files;
        }
        AlikeMachines.few(machines, remarks).forEach(kept::addAll);
        return kept;
    }

    private static String machineFolder(AgentFile file) {
        return file.folder().endsWith(".d/") ? unit(file) : file.folder();
    }

    /** The files of a machine belong together; any other is by itself. */
    private static String unit(AgentFile file) {
        return file.folder().endsWith(".d/") ? AgentFile.folderOf(file.folder().replaceFirst("/$", "")) : file.path();
    }

    /** One copy if the templates are the same on all kinds of machines, and else one for each that differs. */
    private static List<AgentFile> variants(List<AgentFile> unit) {
        Set<List<String>> seen = new HashSet<>();
        List<List<AgentFile>> distinct = groups(unit, file -> file.text().kind()).stream()
                .filter(kind -> seen.add(AlikeMachines.behaviour(kind, true)))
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
}
