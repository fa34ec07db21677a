package io.nonet.export.internal;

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
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Gives the files of the user's computer places in the replay's folder, so that a replay reads and writes nothing outside of it. */
final class ReplayFiles {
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

    /** The call with the replay's paths; empty if it reads something that neither the record nor an earlier step has. */
    Optional<Call> relocate(int step, Call typed, RecordedCommand recorded) {
        if (typed.invokes("saveSnapshot", "download")) {
            Path target = typed.paths().get(0);
            Path place = Path.of("saved-" + step);
            written.put(target.normalize(), place);
            if (typed.invokes("download")) {
                // If the target was a folder, it has got the copy inside it.
                written.put(target.resolve(fileName(typed.texts().get(1))).normalize(), place);
            }
            return Optional.of(typed.moving(target, place.toString()));
        }
        Map<Path, Optional<Path>> copies = new LinkedHashMap<>();
        recorded.files().forEach((name, copy) -> copies.put(Path.of(name), copy));
        Call call = typed;
        for (Path input : typed.paths()) {
            Optional<String> place = copies.getOrDefault(input, Optional.empty())
                    .flatMap(copy -> include(copy, "files/" + step + "/" + fileName(input.toString())))
                    // The name matters to the others, and the replay's is another.
                    .or(() -> typed.invokes("restoreSnapshot", "restoreSnapshotWithKeystore")
                            ? writtenEarlier(input.normalize())
                            : Optional.empty());
            if (place.isEmpty()) {
                return Optional.empty();
            }
            call = call.moving(input, place.get());
        }
        return Optional.of(call);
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
        found.forEach((path, file) ->
                texts.put(path, new Content(secrets.inFile(path, file.text()), file.isExecutable())));
        return Optional.of(place);
    }

    private static String fileName(String path) {
        String name = new File(path).getName();
        return name.equals("..") ? "." : name;
    }
}
