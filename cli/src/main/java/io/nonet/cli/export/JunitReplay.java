package io.nonet.cli.export;

import io.nonet.cli.command.ExitCode;
import io.nonet.cli.export.Replay.Action;
import io.nonet.cli.export.Replay.Follow;
import io.nonet.cli.export.Replay.Pause;
import io.nonet.cli.export.Replay.Step;
import io.nonet.cli.fault.NoRepair;
import io.nonet.observe.Observation;
import io.nonet.observe.internal.Help;
import io.nonet.pipeline.internal.host.InputFile.WrongFileException;
import io.nonet.topology.Agent;
import io.nonet.topology.file.TopologyFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes a replay as a JUnit class, which has only those helpers that it calls. */
final class JunitReplay {
    private static final Pattern PACKAGE = Pattern.compile(".*/src/\\w+/java/([\\w/]+)/[^/]+");

    /** The shortest time limit of a program, which gets three times as long as the slowest has taken. */
    private static final Duration EXEC_LIMIT = Duration.ofMinutes(2);

    private final Replay replay;
    private final Set<String> movable;
    private final JavaSource java = new JavaSource();
    private final List<String> story = new ArrayList<>();
    private final List<String> omissions = new ArrayList<>();
    private boolean repairs = true;

    private JunitReplay(Replay replay) {
        this.replay = replay;
        this.movable = replay.movableNames();
    }

    static Export write(Replay replay, Path file) {
        String name = String.valueOf(file.getFileName());
        if (!name.matches("(?!Test\\.)[A-Z]\\w*\\.java")) {
            throw new WrongFileException(
                    "--output: expected the file of a class, such as IncidentTest.java, found " + name);
        }
        Matcher folders = PACKAGE.matcher(file.toAbsolutePath().normalize().toString());
        return new JunitReplay(replay)
                .write(
                        folders.matches() ? "package " + folders.group(1).replace('/', '.') + ";\n\n" : "",
                        name.replace(".java", ""));
    }

    private Export write(String packageLine, String name) {
        tellStory();
        String launch = launch();
        String steps = String.join("\n", story);
        String helpers = helpers(launch + steps);
        List<String> notes =
                Stream.concat(omissions.stream(), replay.notes().stream()).toList();
        String body = withoutImports(Export.template("class.txt"));
        boolean checks = replay.steps().stream().anyMatch(step -> step.words().is("exec"));
        return new Export(
                Export.fill(
                                body,
                                Map.of(
                                        "HEAD",
                                        packageLine
                                                + java.imports().stream()
                                                        .map(type -> "import " + type + ";")
                                                        .collect(Collectors.joining("\n")),
                                        "NOTES",
                                        Stream.concat(
                                                        Stream.of("Replays the run " + replay.run()
                                                                + " on a new cluster."),
                                                        notes.stream().map("- "::concat))
                                                .map(JavaSource::comment)
                                                .collect(Collectors.joining("\n")),
                                        "CLASS",
                                        name,
                                        "STEPS",
                                        steps.indent(8).stripTrailing(),
                                        "ASSERTION",
                                        checks
                                                ? "story.warn(\"The test checks only exit codes, until you write yourAssertion.\");"
                                                : "missing.add(\"The test checks nothing, until you write yourAssertion.\");",
                                        "LAUNCH",
                                        launch.indent(8).stripTrailing(),
                                        "HELPERS",
                                        helpers))
                        .replaceAll("(?m)^ +$", ""),
                notes);
    }

    private void tellStory() {
        replay.warnings().forEach(warning -> story.add("story.warn(" + JavaSource.literal(warning) + ");"));
        int lastHealing = lastHealing();
        for (Action action : replay.actions()) {
            if (action instanceof Pause pause) {
                story.add("after(" + pause.step() + ", \"" + pause.moment().label() + "\", "
                        + JavaSource.duration(pause.time()) + ");");
            } else if (action instanceof Follow follow) {
                story.add("follow(" + JavaSource.literal(follow.word()) + ", " + JavaSource.literals(follow.nodes())
                        + ");");
            } else if (action instanceof Step step) {
                tell(step, step.number() == lastHealing);
            }
        }
        if (lastHealing == 0) {
            story.add(LibraryCalls.ASSERTION);
        }
        Stream.concat(omissions.stream(), replay.omissions().stream())
                .forEach(omission -> story.add("missing.add(" + JavaSource.literal(omission) + ");"));
    }

    /** The first step that heals after the last fault has begun; 0 if none does, or if a restart comes last, when no fault holds. */
    private int lastHealing() {
        int healing = 0;
        for (Step step : replay.steps()) {
            if (!step.injected().isEmpty()) {
                healing = 0;
            }
            if (healing == 0 && !step.healed().isEmpty() && !step.words().is("restart")) {
                healing = step.number();
            }
        }
        return healing;
    }

    private void tell(Step step, boolean asserts) {
        CommandWords words = step.words();
        if (asserts && !words.has("--for")) {
            story.add(LibraryCalls.ASSERTION);
        }
        if (repairs && words.has(NoRepair.OPTION)) {
            repairs = false;
            story.add("cluster.disableRepair();");
        } else if (!repairs
                && step.recorded().observations().values(Observation.Step.class).stream()
                        .anyMatch(seen -> seen.id().equals(Optional.of(Help.STEP_ID)))) {
            omissions.add("Not replayed, since a test cannot turn repair on again: Nonet's help in step "
                    + step.number() + ".");
        }
        List<String> statements = new LibraryCalls(java, step, movable).statements(asserts);
        boolean failed = step.recorded().exitCode().orElse(ExitCode.OK) != ExitCode.OK;
        String description = words.toString();
        if (statements.isEmpty()) {
            if (words.is("resume") && !failed) {
                omissions.add("Not replayed, since no fault had paused that service: step " + step.number() + ".");
            }
            description = "skip, as it changed no fault in the record: " + description;
        } else if (failed && !words.is("exec")) {
            statements = List.of("fails(" + LibraryCalls.lambda(statements) + ");");
        }
        story.add((step.overlaps() ? "meanwhile(" : "step(") + step.number() + ", " + JavaSource.literal(description)
                + ", " + LibraryCalls.lambda(statements) + ");\n");
    }

    private String launch() {
        List<String> before = new ArrayList<>();
        List<String> after = new ArrayList<>();
        for (SecretVariables.Variable secret : replay.secrets()) {
            String otherwise = secret.tokenOf()
                    .map(this::operatorToken)
                    .or(() -> secret.placeholder().map(JavaSource::literal))
                    .orElse("null");
            (secret.tokenOf().isPresent() ? after : before)
                    .add("secret(" + JavaSource.literal(secret.name()) + ", " + otherwise + ");");
        }
        replay.files()
                .forEach((path, file) ->
                        before.add("write(" + JavaSource.literal(path) + ", " + JavaSource.text(Piece.of(file.text()))
                                + (file.isExecutable() ? ").toFile().setExecutable(true, false);" : ");")));
        before.add("nonet = NonetCluster.of(TopologyFile.parse(\"nonet.yaml\", "
                + JavaSource.literal(TopologyFile.write(replay.topology()))
                + (replay.files().isEmpty() ? "" : ", files::get") + "));\nnonet.start();\ncluster = nonet.cluster();");
        before.addAll(after);
        return String.join("\n", before);
    }

    private String operatorToken(String system) {
        return system.equals("VAULT")
                ? "cluster.vault().token()"
                : "cluster.operatorToken(" + java.constant(Agent.valueOf(system)) + ").orElseThrow()";
    }

    /** Each part of the file begins with the calls that need it, and comes after the parts that make them. */
    private String helpers(String code) {
        StringBuilder helpers = new StringBuilder();
        for (String part : Export.template("helpers.txt").substring(2).split("(?m)^# ", -1)) {
            String[] callsAndText = part.split("\n", 2);
            if (Pattern.compile("(?<![\\w.])(" + callsAndText[0] + ")\\(")
                    .matcher(code + helpers)
                    .find()) {
                helpers.append('\n').append(withoutImports(callsAndText[1]).indent(4));
            }
        }
        long slowest = replay.steps().stream()
                .filter(step -> step.words().is("exec"))
                .mapToLong(step -> Duration.between(
                                step.recorded().started(), step.recorded().ended())
                        .toSeconds())
                .max()
                .orElse(0);
        return Export.fill(
                helpers.toString(), Map.of("LIMIT", Long.toString(Math.max(EXEC_LIMIT.toSeconds(), 3 * slowest))));
    }

    private String withoutImports(String template) {
        return Pattern.compile("(?m)^import (.*);\n").matcher(template).replaceAll(line -> {
            java.imports().add(line.group(1));
            return "";
        });
    }
}
