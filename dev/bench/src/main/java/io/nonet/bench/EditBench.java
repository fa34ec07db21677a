package io.nonet.bench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.github.difflib.DiffUtils;
import com.github.difflib.patch.AbstractDelta;
import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.edit.NotEditableException;
import io.nonet.jobs.internal.parse.JobSource;
import io.nonet.jobs.internal.prepare.AdaptedJob;
import io.nonet.jobs.internal.prepare.JobAdapter;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.scenarios.workload.JobNeeds;
import io.nonet.trial.internal.edit.AdviceEditor;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Has Nomad judge how advice is written into job files; see {@code dev/bench/edits}.
 *
 * <p>An edit is right if the parsed job has the intended change and no other, {@code nomad fmt} would change no line that it left alone
 * before, and the only lines that changed are about the advice. Each file is also edited as {@code nomad fmt} writes it.
 */
final class EditBench {
    /** What Nomad prints for a field that the file does not set. */
    private static final Set<String> UNSET = Set.of("null", "", "0", "false");

    private final String nomad;
    private final Map<String, Integer> counts = new TreeMap<>();

    private EditBench(String nomad) {
        this.nomad = nomad;
    }

    public static void main(String[] arguments) throws IOException {
        EditBench bench = new EditBench(arguments[2]);
        for (String line : Files.readAllLines(Path.of(arguments[0]))) {
            if (!line.isBlank() && !line.startsWith("#")) {
                String[] columns = line.strip().split("\t", -1);
                String repository = columns[0];
                Optional<Path> file = Stream.of(
                                repository, repository.replace('/', '+'), repository.replaceAll(".*/", ""))
                        .map(root -> Path.of(arguments[1], root, columns[2]))
                        .filter(Files::isRegularFile)
                        .findFirst();
                String result = file.map(bench::judge).orElse("missing");
                bench.counts.merge("files: " + result, 1, Integer::sum);
                System.out.println(result + "\t" + repository + "\t" + columns[2]);
            }
        }
        System.out.println();
        bench.counts.forEach((what, count) -> System.out.printf("%6d %s%n", count, what));
        boolean isRight = bench.counts.containsKey("edits: right")
                && !bench.counts.containsKey("edits: wrong")
                && !bench.counts.containsKey("files: missing");
        System.exit(isRight ? 0 : 1);
    }

    private String judge(Path path) {
        JobFile file;
        Parsed parsed;
        try {
            file = JobFile.read(path).withNeeds(JobNeeds.NONE.withStandIns());
            parsed = parse(file, file.hcl());
        } catch (JobFileException e) {
            return "refused by Nomad";
        }
        if (file.hcl().stripLeading().startsWith("{")) {
            return "JSON";
        }
        AdviceEditor editor = new AdviceEditor(parsed.adapted(), UnaryOperator.identity());
        String tidy = format(file.hcl());
        // A file may call uuidv4().
        Set<String> random = differences(
                values(parsed.spec().json()),
                values(parse(file, file.hcl()).spec().json()));
        for (SampleAdvice advice : SampleAdvice.of(parsed.spec())) {
            String result;
            try {
                String changed = editor.merge(file.hcl(), advice.lines());
                List<String> faults = new ArrayList<>(faults(file, parsed.spec(), advice, changed, random));
                faults.addAll(changedLines(file.hcl(), changed, advice));
                String formatted = format(changed);
                faults.addAll(newForFormat(file.hcl(), tidy, changed, formatted));
                String ofTidy = tidy.equals(file.hcl()) ? changed : editor.merge(tidy, advice.lines());
                if (!ofTidy.equals(ofTidy.equals(changed) ? formatted : format(ofTidy))) {
                    faults.add("nomad fmt changes the edit of the formatted file");
                }
                result = !faults.isEmpty() ? "wrong" : changed.equals(file.hcl()) ? "not needed" : "right";
                faults.forEach(fault -> System.out.println("  wrong: " + advice.stanza() + ": " + fault));
            } catch (NotEditableException e) {
                result = "left as advice";
                System.out.println("  left as advice: " + advice.stanza() + ": " + e.getMessage());
            }
            counts.merge("edits: " + result, 1, Integer::sum);
        }
        return "edited";
    }

    /** Where the parsed job is not as intended. */
    private List<String> faults(JobFile file, JobSpec before, SampleAdvice advice, String changed, Set<String> random) {
        Map<String, String> wanted = values(before.with(advice.meaning()).json());
        Map<String, String> found;
        try {
            found = values(
                    (changed.equals(file.hcl()) ? before : parse(file, changed).spec()).json());
        } catch (JobFileException e) {
            return List.of("Nomad refuses it: " + e.getMessage());
        }
        return differences(wanted, found).stream()
                .filter(pointer -> !random.contains(pointer))
                .map(pointer -> pointer + " is " + found.get(pointer) + ", not " + wanted.get(pointer))
                .toList();
    }

    private static Set<String> differences(Map<String, String> one, Map<String, String> other) {
        Set<String> pointers = new TreeSet<>(one.keySet());
        pointers.addAll(other.keySet());
        pointers.removeIf(pointer -> valueAt(one, pointer).equals(valueAt(other, pointer)));
        return pointers;
    }

    /** A group has what its job's {@code update} and {@code migrate} say, unless it sets that itself. */
    private static String valueAt(Map<String, String> values, String pointer) {
        return values.getOrDefault(
                pointer, values.getOrDefault(pointer.replaceFirst("^/TaskGroups/\\d+(?=/(Update|Migrate)/)", ""), ""));
    }

    private static Map<String, String> values(JsonNode job) {
        Map<String, String> values = new HashMap<>();
        addValues("", job, values);
        return values;
    }

    private static void addValues(String pointer, JsonNode json, Map<String, String> values) {
        json.forEachEntry((field, value) -> addValues(pointer + "/" + field, value, values));
        IntStream.range(0, json.isArray() ? json.size() : 0)
                .forEach(i -> addValues(pointer + "/" + i, json.get(i), values));
        if (json.isValueNode() && !UNSET.contains(json.asText())) {
            values.put(pointer, json.asText());
        }
    }

    /** The lines that are gone, although the advice does not name them. The last entry of a list may get a comma, and a comment may move. */
    private List<String> changedLines(String before, String after, SampleAdvice advice) {
        List<String> faults = new ArrayList<>();
        for (AbstractDelta<String> delta :
                DiffUtils.diff(lines(before), lines(after)).getDeltas()) {
            List<String> now = delta.getTarget().getLines();
            for (String old : delta.getSource().getLines()) {
                String name = old.strip().replaceFirst("(?s)\\W.*", "");
                boolean isNamed = !name.isEmpty() && advice.lines().matches("(?s).*\\b" + name + " [={].*");
                if (isNamed) {
                    continue;
                }
                if (advice.stanza().matches("args|volumes") && (old.contains("]") || has(now, old, "[, ]"))) {
                    continue;
                }
                if (old.matches("(?s).*(#|//).*") && has(now, old, " +(?=#|//)")) {
                    counts.merge("other lines whose comment was aligned anew", 1, Integer::sum);
                } else {
                    faults.add("line " + (delta.getSource().getPosition() + 1) + " has changed");
                }
            }
        }
        return faults;
    }

    private static boolean has(List<String> lines, String line, String ignored) {
        return lines.stream().anyMatch(one -> one.replaceAll(ignored, "").equals(line.replaceAll(ignored, "")));
    }

    /** Where formatting changes a line that it did not change before. A new line may be indented as badly as an old one is. */
    private List<String> newForFormat(String before, String tidy, String after, String formatted) {
        List<String> old = lines(before);
        List<String> oldTidy = lines(tidy);
        List<String> now = lines(after);
        List<String> nowTidy = lines(formatted);
        List<Integer> untidy = IntStream.range(0, old.size())
                .filter(i -> !old.get(i).equals(oldTidy.get(i)))
                .boxed()
                .toList();
        boolean hasOwnIndentation =
                untidy.stream().anyMatch(i -> !indent(old.get(i)).equals(indent(oldTidy.get(i))));
        List<String> faults = new ArrayList<>();
        for (int i = 0; i < now.size(); i++) {
            String line = now.get(i);
            // One that has only got another value begins as it did.
            boolean wasUntidy =
                    untidy.stream().map(old::get).anyMatch(one -> beginning(one).equals(beginning(line)));
            if (line.equals(nowTidy.get(i)) || wasUntidy) {
                continue;
            }
            if (hasOwnIndentation && line.strip().equals(nowTidy.get(i).strip())) {
                counts.merge("new lines with their file's own indentation", 1, Integer::sum);
            } else {
                faults.add("nomad fmt changes line " + (i + 1));
            }
        }
        return faults;
    }

    private static String beginning(String line) {
        return line.replaceFirst("(?s)[=,\\]#].*", "").stripTrailing();
    }

    private static String indent(String line) {
        return line.replaceFirst("(?s)[^ \\t].*", "");
    }

    private static List<String> lines(String text) {
        return List.of(text.split("(?<=\n)", 0));
    }

    /** @param adapted as a trial with stand-ins has it */
    private record Parsed(JobSpec spec, JobSpec adapted) {}

    /** With placeholders for the variables and files that it lacks. */
    private Parsed parse(JobFile file, String text) {
        List<JobSpec> specs = new ArrayList<>();
        JobFile copy = JobSource.of(file).withText(text);
        AdaptedJob adapted = JobAdapter.of(copy, filled -> {
            Path folder = requireNonNull(file.path().orElseThrow().getParent());
            try {
                JsonNode json = new ObjectMapper().readTree(run(folder, filled.hcl(), "job", "run", "-output", "-"));
                specs.add(new JobSpec((ObjectNode) json.path("Job")));
                return specs.get(0);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        return new Parsed(specs.get(0), adapted.spec());
    }

    private String format(String text) {
        String formatted = run(Path.of("."), text, "fmt", "-list=false", "-");
        // It prints a line feed after the text.
        return formatted.stripTrailing() + text.substring(text.stripTrailing().length());
    }

    private String run(Path folder, String input, String... arguments) {
        try {
            Process process = new ProcessBuilder(Stream.concat(Stream.of(nomad), Stream.of(arguments))
                            .toList())
                    .directory(folder.toFile())
                    .redirectErrorStream(true)
                    .start();
            try (OutputStream stream = process.getOutputStream()) {
                stream.write(input.getBytes(UTF_8));
            }
            String output = new String(process.getInputStream().readAllBytes(), UTF_8);
            if (process.onExit().join().exitValue() != 0) {
                throw new JobFileException(output);
            }
            return output;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
