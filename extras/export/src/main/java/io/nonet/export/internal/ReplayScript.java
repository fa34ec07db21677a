package io.nonet.export.internal;

import io.nonet.cli.internal.record.Export;
import io.nonet.export.internal.Pacing.Moment;
import io.nonet.export.internal.Pacing.Pause;
import io.nonet.export.internal.Replay.Step;
import io.nonet.support.internal.Resources;
import io.nonet.support.internal.ShellWord;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.file.TopologyFile;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes a {@link Replay} of recorded commands as a script for a POSIX shell, which calls {@code nonet}. */
final class ReplayScript {
    /** A line's end and a tab can stand in quotes. The others would not survive an editor or a terminal. */
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cntrl}&&[^\\n\\t]]");

    private final Replay replay;
    private final Variables variables = new Variables();
    private final StringBuilder steps = new StringBuilder();

    /** How the script finds the id of each recorded fault. */
    private final Map<String, String> faults = new HashMap<>();

    private ReplayScript(Replay replay) {
        this.replay = replay;
    }

    static Export write(Replay replay) {
        List<String> notes = new ArrayList<>(replay.notes());
        notes.add(Pacing.RULE);
        return new Export(new ReplayScript(replay).text(notes), notes);
    }

    private String text(List<String> notes) {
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
        addSteps();
        replay.warnings().forEach(warning -> steps.append("say " + quoted(warning) + "\n"));
        replay.omissions().forEach(omission -> steps.append("omitted " + quoted(omission) + "\n"));
        return Slots.fill(
                Resources.text(ReplayScript.class, "script.txt"),
                Map.of(
                        "RUN", replay.run(),
                        "NOTES", notes.stream().map("# - "::concat).collect(Collectors.joining("\n")),
                        "SECRETS", inputs.toString(),
                        "FILES", files.toString().stripTrailing(),
                        "STEPS", steps.toString().stripTrailing()));
    }

    private void addSteps() {
        // First all commands, to know which lookups they use.
        List<String> commands = replay.steps().stream().map(this::command).toList();
        Pacing pacing = new Pacing(
                replay.steps().isEmpty()
                        ? Instant.EPOCH
                        : replay.steps().get(0).recorded().started());
        for (Step step : replay.steps()) {
            pacing.before(step).forEach(this::add);
            step.lookups().stream()
                    .filter(variables::isUsed)
                    .forEach(lookup -> steps.append(variables.name(lookup) + "=" + definition(lookup, step) + "\n"));
            steps.append(commands.get(step.number() - 1));
        }
        pacing.atEnd(replay.removed()).forEach(this::add);
    }

    private void add(Pause pause) {
        // Rounded down, since the next command needs a moment to start.
        long seconds = pause.time().toSeconds();
        if (seconds > 0
                || (pause.moment() != Moment.STARTED
                        && replay.steps().get(pause.step() - 1).overlaps())) {
            steps.append("after " + pause.step() + " " + pause.moment().label() + " " + seconds + "\n");
        }
    }

    private String command(Step step) {
        Call call = step.call();
        List<String> line = new ArrayList<>(call.data().command());
        for (String word : call.words().subList(line.size(), call.words().size())) {
            boolean isLocal = call.paths().stream().anyMatch(path -> word.endsWith(path.toString()));
            line.add(
                    call.invokes("healIds") && faults.containsKey(word)
                            ? faults.get(word)
                            : word(Piece.of(word, isLocal ? Map.of() : step.bindings())));
        }
        List<String> injected = step.injected();
        injected.forEach(id -> faults.put(id, "\"$(fault " + step.number() + " " + (injected.indexOf(id) + 1) + ")\""));
        return "say " + quoted("step " + step.number() + ": " + Call.describe(call.words())) + "\n"
                + step.failure().map(failure -> expectation(step, failure)).orElse("")
                + "step " + step.number() + " " + step.exitCode() + " " + String.join(" ", line)
                + (step.overlaps() ? " &\n\n" : "\n\n");
    }

    private static String expectation(Step step, Failure failure) {
        return "fails " + step.number() + (failure.printedErrors() ? " err" : " out")
                + failure.phrases().stream().map(phrase -> " " + quoted(phrase)).collect(Collectors.joining()) + "\n";
    }

    private String definition(Lookup.Variable lookup, Step step) {
        // The step's own nodes can reach Nomad, or else it needs no ID.
        String asked = step.call().invokes("exec") && !(lookup instanceof Lookup.Allocation client && !client.isId())
                ? word(Piece.of(step.call().texts().get(0), step.bindings()))
                : "leader:nomad";
        String call = switch (lookup) {
            case Lookup.Leader leader -> "leader " + leader.agent().label();
            case Lookup.Other other ->
                "other " + (other.index() + 1) + " "
                        + quoted(replay.topology().nodes(other.role()).stream()
                                .map(NodeSpec::name)
                                .collect(Collectors.joining(" ")))
                        + other.taken().stream().map(node -> " " + value(node)).collect(Collectors.joining());
            case Lookup.NodeId id -> "node_id " + asked + " " + value(id.node());
            case Lookup.Allocation allocation ->
                "allocation " + asked + " " + quoted(allocation.job()) + " " + quoted(allocation.status()) + " "
                        + (allocation.index() + 1) + (allocation.isId() ? " ID" : " NodeName");
        };
        return "$(found " + step.number() + " " + call + ")";
    }

    private String value(Lookup lookup) {
        if (lookup instanceof Lookup.Same same) {
            return quoted(same.name());
        }
        return lookup instanceof Lookup.Prefix prefix
                ? "\"$(printf %." + prefix.length() + "s " + value(prefix.id()) + ")\""
                : "\"$" + variables.name((Lookup.Variable) lookup) + "\"";
    }

    private String word(List<Piece> pieces) {
        StringBuilder word = new StringBuilder();
        for (Piece piece : pieces) {
            if (piece instanceof Piece.Text text) {
                word.append(pieces.size() == 1 ? quoted(text.text()) : inQuotes(text.text()));
            } else if (piece instanceof Piece.Secret secret) {
                word.append("\"$" + secret.variable() + "\"");
            } else {
                word.append(value(((Piece.Found) piece).lookup()));
            }
        }
        return pieces.isEmpty() ? "''" : word.toString();
    }

    private static String quoted(String text) {
        return ShellWord.of(text).equals(text) ? text : inQuotes(text);
    }

    private static String inQuotes(String text) {
        return CONTROL.matcher(ShellWord.quoted(text))
                .replaceAll(found -> Matcher.quoteReplacement(
                        "'\"$(printf '\\%03o')\"'".formatted((int) found.group().charAt(0))));
    }
}
