package io.nonet.cli.internal.selftest;

import io.nonet.cli.internal.command.CliContext;
import io.nonet.cluster.internal.Owner;
import io.nonet.observe.Redaction;
import io.nonet.topology.Topology;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Removes from a text what names the user, this computer or its network, and what may be secret. */
final class Anonymizer {
    /** A text in a configuration file. An agent may quote one that it refuses. Shorter ones are words that any message has. */
    private static final Pattern VALUE = Pattern.compile("[=:\\[,]\\s*\"([^\"\\n]{6,})\"(?!\\s*:)");

    /** It matches an address of IPv4, except loopback, or of IPv6. */
    private static final Pattern ADDRESS =
            Pattern.compile("(?<![\\w.])(?!127\\.0\\.0\\.1\\b)\\d{1,3}(\\.\\d{1,3}){3}(?!\\.?\\d)"
                    + "|(?<![\\w:])(?=\\S*::|(\\p{XDigit}+:){7})(\\p{XDigit}{0,4}:){2,7}\\p{XDigit}{1,4}(?!\\w)");
    /** A URL's user, password and host, unless that is an address. */
    private static final Pattern AUTHORITY =
            Pattern.compile("(?<=\\w://)(?!127\\.0\\.0\\.1[:/]|\\[)(?:[^/\\s]*@)?([^/\\s:]+)");

    private static final Pattern CONTEXT = Pattern.compile("Docker context ([^\\s)]+)");
    /** An absolute path that is not one of the agents' API. */
    private static final Pattern PATH =
            Pattern.compile("(?:(?<![^\\s\"'(=])|(?<=unix://))/(?!v1/)[\\w.][^\\s\"'):,;]*");

    private final Redaction redaction;
    private final List<String> folders;
    private final List<String> names;

    /**
     * An anonymizer for one computer.
     *
     * @param folders whose paths may have a space in them, or be relative
     * @param names of the user and the computer
     */
    Anonymizer(Redaction known, Topology topology, List<String> folders, List<String> names) {
        this.redaction = known.and(topology.configuration().stream()
                .flatMap(file -> VALUE.matcher(file.text()).results())
                .map(value -> value.group(1))
                .toList());
        this.folders = longestFirst(folders);
        this.names = longestFirst(names);
    }

    static Anonymizer ofThisComputer(CliContext context, Redaction known, Topology topology) {
        Map<String, String> environment = context.environment();
        List<String> names =
                new ArrayList<>(List.of(System.getProperty("user.name", ""), environment.getOrDefault("USER", "")));
        String host = Owner.current().host();
        names.addAll(List.of(host, host.replaceFirst("\\..*", "")));
        List<String> folders = new ArrayList<>(List.of(
                context.workingDirectory().toString(),
                context.cacheDirectory().toString(),
                System.getProperty("user.home", ""),
                environment.getOrDefault("HOME", "")));
        topology.configuration().forEach(file -> folders.add(file.name().replaceFirst("/?[^/]*$", "")));
        return new Anonymizer(known, topology, folders, names);
    }

    private static List<String> longestFirst(List<String> texts) {
        return texts.stream()
                .filter(text -> text.length() > 1)
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();
    }

    String apply(String text) {
        String clean = ADDRESS.matcher(redaction.apply(text)).replaceAll("[address]");
        // A message may name a host again, outside its URL.
        List<String> named = Stream.of(AUTHORITY, CONTEXT)
                .flatMap(pattern -> pattern.matcher(text).results())
                .map(found -> found.group(1))
                .toList();
        clean = AUTHORITY.matcher(clean).replaceAll("[host]");
        for (String folder : folders) {
            clean = clean.replace(folder, "/folder");
        }
        clean = PATH.matcher(clean).replaceAll("[path]");
        for (String name :
                longestFirst(Stream.concat(names.stream(), named.stream()).toList())) {
            clean = clean.replaceAll("(?i)(?<![\\p{L}\\p{N}])" + Pattern.quote(name) + "(?![\\p{L}\\p{N}])", "[name]");
        }
        return clean;
    }
}
