package io.nonet.trial.internal.start;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a task has written in all its runs, without secrets, and the errors in it. */
public record TaskLog(List<String> stdout, List<String> stderr) {
    public static final TaskLog EMPTY = new TaskLog(List.of(), List.of());

    /** It matches a frame of the stack traces of Java, Node, Python, Ruby, Go, Rust and PHP. */
    private static final Pattern FRAME = Pattern.compile("^\\s+(at |from |File \"|raise |throw |\\d+: |\\.\\.\\. \\d+ )"
            + "|^\\s*[\\^~]+\\s*$|^(Traceback \\(|During handling of|The above exception|goroutine \\d|created by |#\\d+ )"
            + "|^(Node\\.js v|node:\\S+$|Emitted 'error'|note: run with|exit status \\d|(?i:stack ?(back)?trace):)"
            + "|^\\s*\\S+\\.(go|[cm]?js|s):\\d+( \\+0x\\w+)?$|^[\\w./*()-]+\\(((0x|\\{|\\.\\.\\.).*)?\\)$");

    private static final Pattern LEVEL = Pattern.compile(
            "\\b(TRACE|DEBUG|INFO|NOTICE|LOG|WARN|WARNING|INF|WRN|DBG|ERR|ERROR|SEVERE|FATAL|CRITICAL|PANIC)\\b"
                    + "|(?i:(?:^|\\[|\\b(?:level|lvl|severity)\"?[=:] ?\"?)"
                    + "(trace|debug|info|note|notice|warn|warning|error|crit|alert|emerg|fatal|panic)\\b)|(Warning):");

    private static final Pattern HARMLESS_LEVEL =
            Pattern.compile("(?i)trace|debug|dbg|info?|note|notice|log|wa?rn(ing)?");

    private static final Pattern FATAL = Pattern.compile(
            "(?i:\\b(fatal|panic|panicked|emerg|critical)\\b)|^Exception in thread|^Caused by: |^[\\w.]+(Error|Exception)\\b");

    private static final Pattern ERROR = Pattern.compile(
            "(Error|Exception)\\b|>>> |^Description:$|(?i:(?<![\\w/.-])(error(?![./_-]\\w)|failed|failure"
                    + "|aborting|denied|refused|cannot|can't|could not|couldn't|unable|invalid|illegal|unknown|unrecognized|unexpected|missing|must"
                    + "|required|bad|no such|killed|out of memory|read-only|in use|timed out|unbound|segmentation fault"
                    + "|not (found|set|defined|permitted|allowed|specified|supported|exist|writable))\\b)");

    private static final Pattern TIME =
            Pattern.compile("^\\[?\\d{4}[-/]\\d\\d[-/]\\d\\d[T ][\\d:.,]+(Z| UTC| ?[+-][\\d:]+)?]? +");

    public TaskLog {
        stdout = List.copyOf(stdout);
        stderr = List.copyOf(stderr);
    }

    public List<String> lines() {
        return Stream.concat(stdout.stream(), stderr.stream()).toList();
    }

    /**
     * At most three lines: the first error, the first fatal one, and the last. A program may survive its first error, and a chain of
     * exceptions may end with its root. Frames of stack traces and warnings are no errors.
     */
    List<String> errors() {
        Map<String, String> distinct = new LinkedHashMap<>();
        for (List<String> stream : List.of(stdout, stderr)) {
            for (int i = 0; i < stream.size(); i++) {
                if (isError(stream, i)) {
                    distinct.putIfAbsent(withoutNumbers(stream.get(i)), withContinuation(stream, i));
                }
            }
        }
        List<String> all = List.copyOf(distinct.values());
        if (all.size() <= 3) {
            return all;
        }
        String fatal =
                all.stream().skip(1).filter(FATAL.asPredicate()).findFirst().orElse(all.get(1));
        return Stream.of(all.get(0), fatal, all.getLast()).distinct().toList();
    }

    /** Each run repeats its lines, with other times and process ids. */
    private static String withoutNumbers(String line) {
        return line.replaceAll("\\d+", "");
    }

    private static boolean isError(List<String> stream, int index) {
        String line = stream.get(index);
        // Indented lines are code, details, or the options in a usage text.
        if (!isMessage(line)
                || (index > 0
                        && isIndented(line)
                        && !FATAL.matcher(line.strip()).lookingAt())) {
            return false;
        }
        Matcher level = LEVEL.matcher(line);
        if (level.find() && !FATAL.matcher(line).lookingAt()) {
            return !HARMLESS_LEVEL.matcher(level.group()).find();
        }
        return FATAL.matcher(line.strip()).find() || ERROR.matcher(line).find();
    }

    private static String withContinuation(List<String> stream, int index) {
        String line = stream.get(index).strip();
        String next = index + 1 < stream.size() ? stream.get(index + 1) : "";
        boolean goesOn = isMessage(next) && !isError(stream, index + 1) && (line.endsWith(":") || isIndented(next));
        return goesOn ? line + " " + next.strip() : line;
    }

    private static boolean isMessage(String line) {
        return line.chars().anyMatch(Character::isLetter)
                && !FRAME.matcher(line).find();
    }

    private static boolean isIndented(String line) {
        return line.startsWith("  ") || line.startsWith("\t");
    }

    /** Returns its errors in a sentence; without any, how each stream ends. */
    String summary() {
        List<String> errors = errors();
        if (!errors.isEmpty()) {
            // The last words may be the real error, in terms that no pattern knows.
            Optional<String> last = (stderr.isEmpty() ? stdout : stderr)
                    .stream()
                            .filter(line -> isMessage(line) && !isIndented(line))
                            .reduce((earlier, later) -> later)
                            .filter(line ->
                                    errors.size() < 3 && !LEVEL.matcher(line).find())
                            .filter(line ->
                                    !withoutNumbers(String.join("\n", errors)).contains(withoutNumbers(line.strip())));
            return "Its log says: "
                    + quoted(Stream.concat(errors.stream(), last.stream()).toList());
        }
        List<String> last = new ArrayList<>();
        for (List<String> stream : List.of(stderr, stdout)) {
            List<String> messages = stream.stream().filter(TaskLog::isMessage).toList();
            List<String> unindented =
                    messages.stream().filter(line -> !isIndented(line)).toList();
            List<String> chosen = unindented.isEmpty() ? messages : unindented;
            last.addAll(chosen.subList(Math.max(0, chosen.size() - 2), chosen.size()));
        }
        if (last.isEmpty()) {
            return lines().isEmpty() ? "It wrote no output." : "Its log begins with: " + quoted(lines().subList(0, 1));
        }
        return "Its log ends with: " + quoted(last);
    }

    private static String quoted(List<String> lines) {
        return lines.stream()
                .map(line -> TIME.matcher(line.strip()).replaceFirst(""))
                .distinct()
                .map(StartCause::quote)
                .collect(Collectors.joining(" | "));
    }
}
