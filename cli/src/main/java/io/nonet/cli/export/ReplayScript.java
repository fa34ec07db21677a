package io.nonet.cli.export;

import io.nonet.cli.command.ExitCode;
import io.nonet.cli.command.HumanText;
import io.nonet.cli.export.Replay.Action;
import io.nonet.cli.export.Replay.Follow;
import io.nonet.cli.export.Replay.Moment;
import io.nonet.cli.export.Replay.Pause;
import io.nonet.cli.export.Replay.Step;
import io.nonet.cluster.internal.ShellWord;
import io.nonet.topology.file.TopologyFile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes a replay as a script for a POSIX shell, which calls {@code nonet}. */
final class ReplayScript {
    /** A line's end and a tab can stand in quotes. The others would not survive an editor or a terminal. */
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cntrl}&&[^\\n\\t]]");

    private final Replay replay;
    private final Set<String> movable;
    private final StringBuilder steps = new StringBuilder();

    /** How the script finds the id of each recorded fault. */
    private final Map<String, String> faults = new HashMap<>();

    private ReplayScript(Replay replay) {
        this.replay = replay;
        Set<String> names = replay.movableNames();
        this.movable = replay.steps().stream()
                        .allMatch(step -> step.words().named(names).isEmpty())
                ? Set.of()
                : names;
    }

    static Export write(Replay replay) {
        return new Export(new ReplayScript(replay).text(), replay.notes());
    }

    private String text() {
        StringBuilder inputs = new StringBuilder();
        for (SecretVariables.Variable secret : replay.secrets()) {
            if (secret.tokenOf().isPresent()) {
                String variable = secret.tokenOf().get().replace("CONSUL", "CONSUL_HTTP") + "_TOKEN";
                steps.append(": \"${%s=$(eval \"$(\"$NONET\" env)\" && printenv %s)}\"\n"
                        .formatted(secret.name(), variable));
            } else {
                inputs.append(": \"${%s%s}\"\n"
                        .formatted(
                                secret.name(),
                                secret.placeholder().map("="::concat).orElse("?is not set, and has no default")));
            }
        }
        StringBuilder files = new StringBuilder(
                "write nonet.yaml \"name: $cluster\"" + quoted("\n" + TopologyFile.write(replay.topology())) + "\n");
        replay.files().forEach((path, file) -> {
            files.append("write " + quoted(path) + " " + word(Piece.of(file.text())) + "\n");
            if (file.isExecutable()) {
                files.append("chmod +x " + quoted(path) + "\n");
            }
        });
        movable.forEach(node -> files.append("write " + quoted("nodes/" + node) + " " + quoted(node) + "\n"));
        replay.actions().forEach(this::add);
        replay.warnings().forEach(warning -> steps.append("say " + quoted(warning) + "\n"));
        replay.omissions().forEach(omission -> steps.append("omitted " + quoted(omission) + "\n"));
        return Export.fill(
                Export.template("script.txt"),
                Map.of(
                        "RUN", replay.run(),
                        "NOTES", replay.notes().stream().map("# - "::concat).collect(Collectors.joining("\n")),
                        "SECRETS", inputs.toString(),
                        "FILES", files.toString().stripTrailing(),
                        "STEPS", steps.toString().stripTrailing()));
    }

    private void add(Action action) {
        if (action instanceof Pause pause) {
            // Rounded down, since the next command needs a moment to start.
            long seconds = pause.time().toSeconds();
            if (seconds > 0
                    || (pause.moment() != Moment.STARTED
                            && replay.steps().get(pause.step() - 1).overlaps())) {
                steps.append("after " + pause.step() + " " + pause.moment().label() + " " + seconds + "\n");
            }
        } else if (action instanceof Follow follow && !movable.isEmpty()) {
            steps.append("follow " + follow.word() + " " + HumanText.commandLine(follow.nodes()) + "\n");
        } else if (action instanceof Step step) {
            add(step);
        }
    }

    private void add(Step step) {
        CommandWords words = step.words();
        List<String> line = new ArrayList<>();
        for (String word : words.own()) {
            line.add(
                    words.is("heal") && faults.containsKey(word) ? faults.get(word) : word(Piece.ofOwn(word, movable)));
        }
        if (words.is("exec")) {
            line.add("--");
            words.program().forEach(word -> line.add(word(Piece.ofProgram(word, movable))));
        }
        steps.append("say " + quoted("step " + step.number() + ": " + words) + "\n");
        steps.append("step " + step.number() + " " + step.recorded().exitCode().orElse(ExitCode.OK) + " "
                + String.join(" ", line) + (step.overlaps() ? " &\n\n" : "\n\n"));
        List<String> injected = step.injected();
        injected.forEach(id -> faults.put(id, "\"$(fault " + step.number() + " " + (injected.indexOf(id) + 1) + ")\""));
    }

    private static String word(List<Piece> pieces) {
        StringBuilder word = new StringBuilder();
        for (Piece piece : pieces) {
            word.append(
                    switch (piece.kind()) {
                        case TEXT -> pieces.size() == 1 ? quoted(piece.text()) : inQuotes(piece.text());
                        case SECRET -> "\"$" + piece.text() + "\"";
                        case NODE -> "\"$(node " + piece.text() + ")\"";
                    });
        }
        return pieces.isEmpty() ? "''" : word.toString();
    }

    private static String quoted(String text) {
        return ShellWord.of(text).equals(text) ? text : inQuotes(text);
    }

    private static String inQuotes(String text) {
        return CONTROL.matcher(HumanText.quote(text))
                .replaceAll(found -> Matcher.quoteReplacement(
                        "'\"$(printf '\\%03o')\"'".formatted((int) found.group().charAt(0))));
    }
}
