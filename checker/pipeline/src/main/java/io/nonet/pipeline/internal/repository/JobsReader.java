package io.nonet.pipeline.internal.repository;

import io.nonet.cli.internal.host.InputFile.WrongFileException;
import io.nonet.cli.internal.settings.Key;
import io.nonet.cli.internal.settings.Key.Shape;
import io.nonet.cli.internal.settings.Setting;
import io.nonet.cli.internal.settings.Setting.Given;
import io.nonet.cli.internal.settings.Setting.Source;
import io.nonet.support.internal.NearestWord;
import io.nonet.topology.TopologyException;
import io.nonet.topology.file.internal.YamlReader;
import io.nonet.topology.file.internal.YamlReader.Value;
import io.nonet.trial.internal.finding.FindingType;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Reads the keys {@code defaults}, {@code jobs} and {@code exclude} of {@code nonet.yaml}, strictly and from top to bottom. For one use. */
final class JobsReader {
    private static final int LONGEST_NAME = 200;

    private final YamlReader yaml;
    private final Path folder;
    private final List<Key> keys;

    final Block defaults = new Block("", 1);
    final List<Block> jobs = new ArrayList<>();
    final List<Exclusion> exclusions = new ArrayList<>();

    /** The defaults, or one entry of {@code jobs}, as it is written. */
    static final class Block {
        final String name;
        final int line;
        final List<Path> files = new ArrayList<>();
        final List<String> each = new ArrayList<>();
        /** An empty command takes back the default. */
        Optional<String> render = Optional.empty();

        final List<String> reads = new ArrayList<>();
        final List<Accepted> accepted = new ArrayList<>();
        final List<Setting> settings = new ArrayList<>();

        Block(String name, int line) {
            this.name = name;
            this.line = line;
        }
    }

    /**
     * Reads a text.
     *
     * @param file its name in messages
     * @param folder from which its paths start
     * @throws WrongFileException for the first error, with its line
     */
    JobsReader(String file, String text, Path folder, List<Key> keys) {
        this.yaml = new YamlReader(
                text,
                (line, column, broken) ->
                        new WrongFileException(file + ":" + line + ":" + column + ": " + broken.getMessage(), broken));
        this.folder = folder;
        this.keys = keys;
        Value exclusion = yaml.inLine(any -> exclusion());
        yaml.document(yaml.entries("a mapping of keys to values", key -> switch (key) {
            case "defaults" -> yaml.orNothing(yaml.mapping(common(defaults)), () -> {});
            case "jobs" -> yaml.entries("a name for each job, such as web: {files: web.nomad}", this::job);
            case "exclude" -> yaml.orNothing(yaml.oneOrList(exclusion, exclusion), () -> {});
            default -> yaml.anything();
        }));
    }

    private Value job(String name) {
        if (name.isBlank() || name.length() > LONGEST_NAME) {
            throw new TopologyException("jobs", "a name of 1 to " + LONGEST_NAME + " characters", "");
        }
        return yaml.inLine(line -> {
            Block job = new Block(name, line);
            Map<String, Value> own = new LinkedHashMap<>();
            own.put("files", texts(file -> job.files.add(path(file))));
            own.put("each", texts(pattern -> job.each.add(pattern(pattern))));
            own.putAll(common(job));
            return yaml.then(yaml.mapping(own), () -> {
                if (job.files.isEmpty() == job.each.isEmpty()) {
                    throw new TopologyException(
                            name, "one of the keys files and each", job.files.isEmpty() ? "neither" : "both");
                }
                jobs.add(job);
            });
        });
    }

    private Map<String, Value> common(Block block) {
        Map<String, Value> all = new LinkedHashMap<>();
        all.put("render", yaml.textOrNothing(command -> block.render = Optional.of(command)));
        all.put("reads", texts(pattern -> block.reads.add(pattern(pattern))));
        Value accepted = yaml.inLine(line -> accepted(line, block.accepted::add));
        all.put("accept", yaml.orNothing(yaml.oneOrList(accepted, accepted), () -> {}));
        keys.forEach(key -> all.put(key.name(), yaml.inLine(line -> {
            List<Given> values = new ArrayList<>();
            return yaml.then(
                    yaml.orNothing(values(key, values::add), () -> {}),
                    () -> block.settings.add(new Setting(key, line, values)));
        })));
        return all;
    }

    private Value values(Key key, Consumer<Given> each) {

        return switch (key.shape()) {
            case FLAG -> yaml.truth(truth -> each.accept(new Given("", Source.TEXT, truth.toString())));
            case TEXT, FLAG_OR_TEXT -> value(key, "", each);
            case REPEATED, JOINED -> yaml.oneOrList(value(key, "", each), value(key, "", each));
            case NAMED -> {
                String expected = "a mapping such as {" + key.label().replace("=", ": ") + "}";
                // The usual error would repeat a text, which may be a secret.
                Value refused = yaml.then(yaml.anything(), () -> {
                    throw new TopologyException(key.name(), expected, "a text or a list");
                });
                Value mapping = yaml.entries(expected, name -> value(key, name, each));
                yield yaml.oneOrMapping(refused, mapping);
            }
        };
    }

    private Value value(Key key, String name, Consumer<Given> each) {
        if (key.shape() == Shape.NAMED && (name.isEmpty() || name.contains("="))) {
            throw new TopologyException(key.name(), "a name without an equals sign", "");
        }
        Consumer<String> plain = text -> {
            if (key.isSecret()) {
                throw new TopologyException(key.name(), "{env: NAME} or {file: FILE}", "a value")
                        .saying(
                                "a secret does not belong in this file. Write {env: NAME} or {file: FILE} in its place.");
            }
            if (!key.choices().isEmpty()) {
                Stream.of(text.split(key.shape() == Shape.JOINED ? "," : "$", -1))
                        .filter(word -> !word.isEmpty())
                        .forEach(word -> oneOf(key.choices(), word.strip()));
            }
            each.accept(new Given(
                    name,
                    Source.TEXT,
                    key.isPath() && !text.isEmpty() ? path(text).toString() : text));
        };
        Value text = key.shape() == Shape.NAMED ? yaml.textOrNothing(plain) : yaml.text(plain);
        return key.mayBeSecret() ? yaml.oneOrMapping(text, elsewhere(name, each)) : text;
    }

    private Value elsewhere(String name, Consumer<Given> each) {
        List<Given> found = new ArrayList<>();
        Map<String, Value> sources = new LinkedHashMap<>();
        sources.put("env", yaml.text(variable -> found.add(new Given(name, Source.ENVIRONMENT, variable))));
        sources.put(
                "file",
                yaml.text(file ->
                        found.add(new Given(name, Source.FILE, path(file).toString()))));
        return yaml.then(yaml.mapping(sources), () -> {
            if (found.size() != 1) {
                throw new TopologyException(name, "one of the keys env and file", found.isEmpty() ? "neither" : "both");
            }
            each.accept(found.get(0));
        });
    }

    private Value accepted(int line, Consumer<Accepted> done) {
        List<String> findings = new ArrayList<>();
        List<String> against = new ArrayList<>();
        StringBuilder text = new StringBuilder();
        StringBuilder reason = new StringBuilder();
        Map<String, Value> parts = new LinkedHashMap<>();
        parts.put("finding", texts(id -> findings.add(oneOf(FindingType.acceptableIds(), id))));
        parts.put("against", texts(label -> against.add(oneOf(Accepted.DISTURBANCES, label))));
        parts.put("text", yaml.text(text::append));
        parts.put("reason", yaml.textOrNothing(reason::append));
        return yaml.then(yaml.mapping(parts), () -> {
            if (findings.isEmpty() || reason.toString().isBlank()) {
                throw new TopologyException(
                        "accept",
                        "a finding, and the reason why you accept it",
                        findings.isEmpty() ? "no finding" : "no reason");
            }
            done.accept(new Accepted(
                    findings, against, text.toString(), reason.toString().strip(), line));
        });
    }

    private Value exclusion() {
        List<FilePattern> files = new ArrayList<>();
        StringBuilder reason = new StringBuilder();
        Map<String, Value> parts = new LinkedHashMap<>();
        parts.put("files", texts(text -> files.add(new FilePattern(folder, pattern(text)))));
        parts.put("reason", yaml.textOrNothing(reason::append));
        return yaml.then(yaml.oneOrMapping(yaml.anything(), yaml.mapping(parts)), () -> {
            if (files.isEmpty() || reason.toString().isBlank()) {
                throw new TopologyException(
                        "exclude",
                        "an entry such as {files: old/, reason: They are not deployed.}",
                        files.isEmpty() ? "no key files" : "no reason");
            }
            exclusions.add(new Exclusion(files, reason.toString().strip()));
        });
    }

    private static String oneOf(List<String> known, String word) {
        if (!known.contains(word)) {
            throw new TopologyException(
                    "",
                    "one of " + String.join(", ", known),
                    word
                            + NearestWord.to(word, known)
                                    .map(meant -> "; did you mean " + meant + "?")
                                    .orElse(""));
        }
        return word;
    }

    private Value texts(Consumer<String> each) {
        return yaml.oneOrList(yaml.text(each), yaml.text(each));
    }

    private Path path(String text) {
        try {
            return folder.resolve(text).normalize();
        } catch (InvalidPathException e) {
            throw new TopologyException("", "a path that this host can have", text);
        }
    }

    private String pattern(String text) {
        try {
            var _ = new FilePattern(folder, text);
            return text;
        } catch (IllegalArgumentException e) {
            throw new TopologyException("", "a pattern such as jobs/**/*.nomad", text);
        }
    }
}
