package io.nonet.cli.internal.record;

import io.nonet.cli.internal.command.SecretMask;
import io.nonet.observe.files.internal.OwnerOnly;
import io.nonet.observe.internal.LoggedEvent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The saved copy of one service's log in a recorded run. It outlives the node's own, and goes on with that of the node's replacement. */
record SavedLog(Path file) {
    static final int MOST_BYTES = 2 << 20;

    private static final String CUT =
            "[nonet: older lines are left out, except for the last about leaders and members]";
    private static final Pattern TIMED = Pattern.compile("(?m)^(?: *|time=\")\\d{4}-\\d\\d-\\d\\dT.*\\n");

    /** Only such lines are masked, since the mask takes the ids of nodes and allocations for tokens, too. */
    private static final Pattern SENSITIVE =
            Pattern.compile("(?i)token|secret|passw|credential|authoriz|(key|encrypt)\"? ?[=:]|://\\S+@");

    /**
     * Adds the lines that are new.
     *
     * @param latest the end of the node's log
     * @return false if older lines are left out
     */
    boolean add(String latest) {
        String masked = latest.lines()
                .map(line -> (SENSITIVE.matcher(line).find() ? SecretMask.text(line) : line) + "\n")
                .collect(Collectors.joining());
        try {
            String all = limited(joined(Files.exists(file) ? Files.readString(file) : "", masked));
            OwnerOnly.createFolders(Objects.requireNonNull(file.getParent()));
            OwnerOnly.replace(file, "." + UUID.randomUUID(), all.getBytes(StandardCharsets.UTF_8));
            return !all.startsWith(CUT);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** They overlap if the latest has the last saved line with a time. */
    private static String joined(String saved, String latest) {
        Optional<String> last =
                TIMED.matcher(saved).results().reduce((earlier, later) -> later).map(MatchResult::group);
        if (last.isPresent() && latest.contains(last.get())) {
            return saved.substring(0, saved.indexOf(last.get())) + latest.substring(latest.indexOf(last.get()));
        }
        return saved.endsWith(latest) ? saved : saved + latest;
    }

    private static String limited(String log) {
        if (log.length() <= MOST_BYTES) {
            return log;
        }
        String recent = tail(log, MOST_BYTES / 4 * 3);
        String events = log.substring(0, log.length() - recent.length())
                .lines()
                .filter(line -> LoggedEvent.of(line).isPresent())
                .map(line -> line + "\n")
                .collect(Collectors.joining());
        return CUT + "\n" + tail(events, MOST_BYTES / 5) + recent;
    }

    private static String tail(String lines, int length) {
        return lines.length() <= length ? lines : lines.substring(lines.indexOf('\n', lines.length() - length) + 1);
    }
}
