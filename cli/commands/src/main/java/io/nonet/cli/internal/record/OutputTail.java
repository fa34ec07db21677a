package io.nonet.cli.internal.record;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nonet.cli.internal.command.SecretMask;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.observe.Observation.CommandOutput;
import io.nonet.observe.Observation.Step;
import io.nonet.observe.Redaction;
import io.nonet.support.internal.MessageText;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps the end of what a command prints on one node, for the record. One thread may read each stream. */
public final class OutputTail {
    /** Far more than is recorded, so that the mask sees the start of a secret of many lines. */
    private static final int KEPT_BYTES = 16 << 10;

    private static final int MOST_LINES = 10;
    private static final int LONGEST_LINE = 300;
    private static final Pattern COLOUR = Pattern.compile("\u001b\\[[\\d;]*m");

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final ByteArrayOutputStream errors = new ByteArrayOutputStream();

    /** Returns a stream that passes on the command's standard output, and keeps its end. */
    public InputStream output(InputStream from) {
        return copied(from, output);
    }

    /** Returns a stream that passes on the command's standard error, and keeps its end. */
    public InputStream errors(InputStream from) {
        return copied(from, errors);
    }

    private static InputStream copied(InputStream from, ByteArrayOutputStream kept) {
        return new FilterInputStream(from) {
            @Override
            public int read(byte[] buffer, int start, int length) throws IOException {
                int count = super.read(buffer, start, length);
                kept.write(buffer, start, Math.max(0, count));
                if (kept.size() > 4 * KEPT_BYTES) {
                    byte[] all = kept.toByteArray();
                    kept.reset();
                    kept.write(all, all.length - 2 * KEPT_BYTES, 2 * KEPT_BYTES);
                }
                return count;
            }
        };
    }

    /** Puts the last lines on the cluster's timeline, masked like the command. Call it once both streams have ended. */
    public void record(Cluster cluster, ClusterDirectory directory, String node, List<String> command, int exitCode) {
        try {
            Redaction redaction = Redaction.of(directory.secrets());
            StoredValues.lend(
                    directory, stored -> cluster.timeline().record(masked(node, command, exitCode, stored, redaction)));
        } catch (IOException e) {
            cluster.timeline().record(Step.warning("the output on " + node + " cannot be masked, so it is left out"));
        }
    }

    CommandOutput masked(String node, List<String> command, int exitCode, List<String> stored, Redaction redaction) {
        // A copy, since what only looks like a stored value in an output must not get a number.
        List<String> values = new ArrayList<>(stored);
        Map<String, String> marks = marks(command, values);
        return new CommandOutput(
                node,
                exitCode,
                lastLines(output, marks, values, redaction),
                lastLines(errors, marks, values, redaction));
    }

    /** The mark for each secret of the command. An error may quote one without the option that gives it away. */
    private static Map<String, String> marks(List<String> command, List<String> stored) {
        Map<String, String> marks = new HashMap<>();
        List<String> masked = SecretMask.words(command, stored);
        for (int i = 0; i < command.size(); i++) {
            List<String> names = SecretMask.MARK
                    .matcher(masked.get(i))
                    .results()
                    .map(MatchResult::group)
                    .toList();
            String shape = Stream.of(SecretMask.MARK.split(masked.get(i), -1))
                    .map(Pattern::quote)
                    .collect(Collectors.joining("(.+?)"));
            Matcher secrets = Pattern.compile(shape, Pattern.DOTALL).matcher(command.get(i));
            if (secrets.matches()) {
                for (int group = 1; group <= names.size(); group++) {
                    marks.put(secrets.group(group), names.get(group - 1));
                }
            }
        }
        return marks;
    }

    private static List<String> lastLines(
            ByteArrayOutputStream kept, Map<String, String> marks, List<String> stored, Redaction redaction) {
        String text = kept.toString(UTF_8);
        if (text.indexOf('\0') >= 0) {
            return List.of("[binary output]");
        }
        if (kept.size() > KEPT_BYTES) {
            // The first line may begin within a secret, where the mask cannot recognize it.
            int firstEnd = text.indexOf('\n', text.length() - KEPT_BYTES);
            text = firstEnd < 0 ? "" : text.substring(firstEnd).stripTrailing();
            if (text.isEmpty()) {
                return List.of("[a line that is too long]");
            }
        }
        text = SecretMask.text(redaction.apply(COLOUR.matcher(text).replaceAll("")), stored);
        text = SecretMask.withoutBase64Of(marks.keySet(), text);
        for (String secret : marks.keySet().stream()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList()) {
            text = text.replaceAll(
                    "(?<!\\w|\\[secret:)" + Pattern.quote(secret) + "(?!\\w|:[A-Z\\d_]+])", marks.get(secret));
        }
        List<String> lines = text.lines()
                .filter(line -> !line.isBlank())
                .map(line -> stored.contains(line)
                        ? "[secret:" + SecretMask.VALUE + "_" + (stored.indexOf(line) + 1) + "]"
                        : line.stripTrailing())
                .map(line -> MessageText.shortened(line, LONGEST_LINE))
                .toList();
        return lines.subList(Math.max(0, lines.size() - MOST_LINES), lines.size());
    }
}
