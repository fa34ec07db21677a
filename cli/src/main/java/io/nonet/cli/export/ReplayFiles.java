package io.nonet.cli.export;

import io.nonet.observe.internal.RecordedCommand;
import io.nonet.topology.Topology;
import io.nonet.topology.file.TopologyFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Gives the files of the user's computer places in the replay's folder, so that a replay reads and writes nothing outside of it. */
final class ReplayFiles {
    private static final Pattern ON_NODE = Pattern.compile("(?s)[a-z0-9][^/]*:/.*");

    record Content(String text, boolean isExecutable) {}

    private final SecretVariables secrets;
    private final Map<String, Content> texts = new LinkedHashMap<>();

    /** Where the replay has what steps have written, by the paths that the user gave them. */
    private final Map<Path, Path> written = new LinkedHashMap<>();

    ReplayFiles(Topology topology, SecretVariables secrets) {
        this.secrets = secrets;
        TopologyFile.configurationFiles(topology)
                .forEach((path, file) -> texts.put(path, new Content(secrets.inFile(path, file.text()), false)));
    }

    Map<String, Content> texts() {
        return texts;
    }

    static boolean isOnNode(String path) {
        return ON_NODE.matcher(path).matches();
    }

    /** The command with the replay's paths; empty if it reads something that neither the record nor an earlier step has. */
    Optional<CommandWords> relocate(int step, CommandWords typed, RecordedCommand recorded) {
        List<String> operands = typed.operands();
        if (typed.is("snapshot save") || (typed.is("cp") && isOnNode(operands.get(0)))) {
            String target = operands.get(operands.size() - 1);
            Path place = Path.of("saved-" + step);
            written.put(Path.of(target).normalize(), place);
            if (typed.is("cp")) {
                // If the target was a folder, it has got the copy inside it.
                written.put(Path.of(target, fileName(operands.get(0))).normalize(), place);
            }
            return Optional.of(typed.replacing(target, place.toString()));
        }
        List<String> inputs =
                switch (typed.name()) {
                    case "cp" -> List.of(operands.get(0));
                    case "configure" -> List.of(operands.get(operands.size() - 1));
                    case "snapshot restore" ->
                        Stream.concat(operands.stream(), typed.value("--keystore").stream())
                                .toList();
                    default -> List.of();
                };
        CommandWords words = typed;
        for (String input : inputs) {
            Optional<String> place = recorded.files()
                    .getOrDefault(input, Optional.empty())
                    .flatMap(copy -> include(copy, "files/" + step + "/" + fileName(input)))
                    // The name matters to cp, and the replay's is another.
                    .or(() -> typed.is("snapshot restore")
                            ? writtenEarlier(Path.of(input).normalize())
                            : Optional.empty());
            if (place.isEmpty()) {
                return Optional.empty();
            }
            words = words.replacing(input, place.get());
        }
        return Optional.of(words);
    }

    private Optional<String> writtenEarlier(Path input) {
        return written.entrySet().stream()
                .filter(output -> input.startsWith(output.getKey()))
                .max(Comparator.comparingInt(output -> output.getKey().getNameCount()))
                .map(output -> output.getValue()
                        .resolve(output.getKey().relativize(input))
                        .toString());
    }

    private Optional<String> include(Path copy, String place) {
        Map<String, Content> found = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(copy)) {
            for (Path file : paths.filter(path -> Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS))
                    .toList()) {
                found.put(
                        Path.of(place).resolve(copy.relativize(file)).toString(),
                        new Content(Files.readString(file), Files.isExecutable(file)));
            }
        } catch (IOException e) {
            return Optional.empty();
        }
        found.forEach(
                (path, file) -> texts.put(path, new Content(secrets.inFile(path, file.text()), file.isExecutable())));
        return Optional.of(place);
    }

    private static String fileName(String path) {
        String name = new File(path).getName();
        return name.equals("..") ? "." : name;
    }
}
