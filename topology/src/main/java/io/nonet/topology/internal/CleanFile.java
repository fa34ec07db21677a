package io.nonet.topology.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * One of the user's files with only the settings that may reach a node.
 *
 * @param name as the user knows it, or {@link #NONETS}
 */
record CleanFile(String name, List<AgentSetting> settings) {
    /** Names what follows from all files, or from the topology. So does a text without names, as older releases have stored it. */
    static final String NONETS = "Nonet";

    private static final String HEADING = "# From ";

    CleanFile {
        name = MessageText.printable(name);
        settings = List.copyOf(settings);
    }

    CleanFile without(Predicate<AgentSetting> isUnwanted) {
        return new CleanFile(name, settings.stream().filter(isUnwanted.negate()).toList());
    }

    /** One text in HCL, with a comment before each file. */
    static String write(List<CleanFile> files) {
        return files.stream()
                .filter(file -> !file.name.equals(NONETS) || !file.settings.isEmpty())
                .map(file -> HEADING + file.name + "\n" + ConfigurationWriter.write(file.settings))
                .collect(Collectors.joining());
    }

    static List<CleanFile> read(String hcl) {
        List<CleanFile> files = new ArrayList<>();
        for (String part : hcl.split("(?md)^(?=" + HEADING + ")", -1)) {
            String name = part.startsWith(HEADING)
                    ? part.lines().findFirst().orElseThrow().substring(HEADING.length())
                    : NONETS;
            files.add(new CleanFile(name, ConfigurationReader.read(name, part)));
        }
        return files;
    }
}
