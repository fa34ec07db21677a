package io.nonet.trial.internal.round;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.observe.Observation.RoundRecorded;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** The rounds in the resources' folder {@code rounds}. Each is a line {@code round-recorded} of a run file, compressed by gzip. */
public final class SavedRounds {
    public static final Path FOLDER = Path.of("src/test/resources/rounds");
    private static final String ENDING = ".json.gz";

    private SavedRounds() {}

    public static List<String> names() throws IOException {
        try (Stream<Path> files = Files.list(FOLDER)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(ENDING))
                    .map(name -> name.replace(ENDING, ""))
                    .sorted()
                    .toList();
        }
    }

    public static RoundRecord read(String name) throws IOException {
        try (InputStream line = new GZIPInputStream(Files.newInputStream(FOLDER.resolve(name + ENDING)))) {
            ObjectMapper plain = new ObjectMapper();
            return RoundJson.read(new RoundRecorded(
                    name, plain.convertValue(plain.readTree(line).path("round"), new TypeReference<>() {})));
        }
    }
}
