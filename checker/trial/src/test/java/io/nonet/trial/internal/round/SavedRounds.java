package io.nonet.trial.internal.round;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.architecture.Checkout;
import io.nonet.observe.Observation.RoundRecorded;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** The rounds in the resources' folder {@code rounds}. Each is a line {@code round-recorded} of a run file, compressed by gzip. */
public final class SavedRounds {
    public static final Path FOLDER = Checkout.path("checker/trial/src/test/resources/rounds");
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

    /** With those of the scoreboard, which have several rounds each. */
    public static List<Path> files() throws IOException {
        try (Stream<Path> files = Files.walk(FOLDER.getParent())) {
            return files.filter(file -> file.toString().endsWith(ENDING))
                    .sorted()
                    .toList();
        }
    }

    public static RoundRecord read(String name) throws IOException {
        return readAll(FOLDER.resolve(name + ENDING)).get(0);
    }

    public static List<RoundRecord> readAll(Path file) throws IOException {
        ObjectMapper plain = new ObjectMapper();
        List<RoundRecord> rounds = new ArrayList<>();
        try (InputStream lines = new GZIPInputStream(Files.newInputStream(file))) {
            for (String line : new String(lines.readAllBytes(), UTF_8).lines().toList()) {
                rounds.add(RoundJson.read(new RoundRecorded(
                        "any", plain.convertValue(plain.readTree(line).path("round"), new TypeReference<>() {}))));
            }
        }
        return rounds;
    }
}
