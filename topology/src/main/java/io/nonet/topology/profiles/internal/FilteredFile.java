package io.nonet.topology.profiles.internal;

import io.nonet.support.internal.MessageText;
import io.nonet.topology.settings.internal.AgentSetting;
import io.nonet.topology.settings.internal.ConfigurationReader;
import io.nonet.topology.settings.internal.ConfigurationWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * One of the user's agent configuration files, reduced to the settings that are safe to copy to a test node.
 *
 * @param name as the user knows it, or {@link #NONETS}
 */
public record FilteredFile(String name, List<AgentSetting> settings) {
    /** Names what follows from all files, or from the topology. So does a text without names, as older releases have stored it. */
    public static final String NONETS = "Nonet";

    private static final String HEADING = "# From ";

    public FilteredFile {
        name = MessageText.printable(name);
        settings = List.copyOf(settings);
    }

    public FilteredFile without(Predicate<AgentSetting> isUnwanted) {
        return new FilteredFile(
                name, settings.stream().filter(isUnwanted.negate()).toList());
    }

    /** One text in HCL, with a comment before each file. */
    static String write(List<FilteredFile> files) {
        return files.stream()
                .filter(file -> !file.name.equals(NONETS) || !file.settings.isEmpty())
                .map(file -> HEADING + file.name + "\n" + ConfigurationWriter.write(file.settings))
                .collect(Collectors.joining());
    }

    static List<FilteredFile> read(String hcl) {
        List<FilteredFile> files = new ArrayList<>();
        for (String part : hcl.split("(?md)^(?=" + HEADING + ")", -1)) {
            String name = part.startsWith(HEADING)
                    ? part.lines().findFirst().orElseThrow().substring(HEADING.length())
                    : NONETS;
            files.add(new FilteredFile(name, ConfigurationReader.read(name, part)));
        }
        return files;
    }
}
