package io.nonet.export.internal;

import io.nonet.cli.internal.host.InputFile.WrongFileException;
import io.nonet.cli.internal.record.Export;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.NamedVersions;
import io.nonet.junit.NonetExtension;
import io.nonet.junit.NonetTest;
import io.nonet.operator.Operator;
import io.nonet.topology.Agent;
import io.nonet.topology.Layout;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import io.nonet.topology.file.TopologyFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes a {@link Replay} of recorded commands as a JUnit class: its cluster, its secrets, and one test with the {@link JavaSteps steps}. */
final class JunitReplay {
    private static final Pattern PACKAGE = Pattern.compile(".*/src/\\w+/java/([\\w/]+)/[^/]+");

    private final Replay replay;
    private final JavaSource java = new JavaSource();
    private final JavaSteps steps;

    private JunitReplay(Replay replay) {
        this.replay = replay;
        this.steps = new JavaSteps(replay, java);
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
        List<String> fields = new ArrayList<>();
        List<String> body = new ArrayList<>(List.of(java.type(Operator.class) + " operator = Operator.on(cluster);"));
        for (SecretVariables.Variable secret : replay.secrets()) {
            if (secret.tokenOf().isPresent()) {
                body.add(definition(secret));
            } else {
                fields.add("private static final " + definition(secret));
            }
        }
        body.addAll(steps.statements());
        Optional<String> annotation = annotation();
        if (annotation.isEmpty()) {
            fields.add(extension());
        }
        String method = "@" + java.type("org.junit.jupiter.api.Test") + "\nvoid replaysTheIncident(" + parameters()
                + " {\n" + String.join("\n", body).indent(4) + "}";
        List<String> notes = steps.notes();
        String comments = Stream.concat(
                        Stream.of("Replays the run " + replay.run() + " on a new cluster."),
                        notes.stream().map("- "::concat))
                .map(JavaSource::comment)
                .collect(Collectors.joining("\n"));
        String members = Stream.concat(fields.stream(), Stream.of(method)).collect(Collectors.joining("\n\n"));
        String text = packageLine + java.imports() + "\n" + comments + "\n" + annotation.orElse("") + "class " + name
                + " {\n" + members.indent(4) + "}\n";
        return new Export(text.replaceAll("(?m)^ +$", ""), notes);
    }

    private String parameters() {
        String cluster = java.type(Cluster.class) + " cluster";
        if (replay.steps().stream().allMatch(step -> step.call().paths().isEmpty())) {
            return cluster + ")";
        }
        return cluster + ", @" + java.type("org.junit.jupiter.api.io.TempDir") + " " + java.type(Path.class)
                + " folder)"
                + (replay.files().keySet().stream().anyMatch(path -> path.startsWith("files/"))
                        ? " throws " + java.type(IOException.class)
                        : "");
    }

    private String definition(SecretVariables.Variable secret) {
        String name = JavaSource.literal(secret.name());
        return "String " + secret.name() + " = "
                + secret.tokenOf()
                        .map(this::operatorToken)
                        .or(() -> secret.placeholder().map(JavaSource::literal))
                        .map(otherwise -> JavaSource.call("System.getenv().getOrDefault", List.of(name, otherwise)))
                        .orElseGet(() -> JavaSource.call(
                                java.type(Objects.class) + ".requireNonNull",
                                List.of(
                                        "System.getenv(" + name + ")",
                                        JavaSource.literal("the environment variable " + secret.name()))))
                + ";";
    }

    private String operatorToken(String system) {
        return system.equals("VAULT")
                ? "cluster.vault().token()"
                : "cluster.operatorToken(" + java.constant(Agent.valueOf(system)) + ").orElseThrow()";
    }

    /** Empty if it cannot describe the topology. The cluster is a fresh one, since operations change it for good. */
    private Optional<String> annotation() {
        Topology topology = replay.topology();
        return Stream.of(Layout.values()).filter(this::describes).findFirst().map(layout -> {
            List<String> values = new ArrayList<>();
            if (layout != Layout.NINE) {
                values.add("layout = " + JavaSource.literal(layout.label()));
            }
            List<String> flags = List.of("noConsul", "noNomad", "acl", "plainApi", "connect", "vault", "offline");
            List<Boolean> set = List.of(
                    !topology.hasConsul(),
                    !topology.hasNomad(),
                    topology.acl(),
                    topology.plainApi(),
                    topology.connect(),
                    topology.vault(),
                    topology.offline());
            flags.stream().filter(flag -> set.get(flags.indexOf(flag))).forEach(flag -> values.add(flag + " = true"));
            topology.agents()
                    .forEach(agent -> values.add(agent.label() + " = "
                            + JavaSource.literal(topology.versions().of(agent))));
            values.add("fresh = true");
            return JavaSource.call("@" + java.type(NonetTest.class), values) + "\n";
        });
    }

    private boolean describes(Layout layout) {
        Topology wanted = replay.topology();
        try {
            Topology described = Topology.builder()
                    .consul(wanted.hasConsul())
                    .nomad(wanted.hasNomad())
                    .acl(wanted.acl())
                    .plainApi(wanted.plainApi())
                    .connect(wanted.connect())
                    .vault(wanted.vault())
                    .offline(wanted.offline())
                    .layout(layout)
                    .build();
            for (Agent agent : wanted.agents()) {
                described = described.withVersion(agent, wanted.versions().of(agent));
            }
            return TopologyFile.write(NamedVersions.pinned(described))
                    .equals(TopologyFile.write(NamedVersions.pinned(wanted)));
        } catch (TopologyException e) {
            return false;
        }
    }

    private String extension() {
        List<String> arguments = new ArrayList<>(
                List.of(JavaSource.literal("nonet.yaml"), JavaSource.literal(TopologyFile.write(replay.topology()))));
        List<String> files = TopologyFile.configurationFiles(replay.topology()).keySet().stream()
                .map(path ->
                        java.type(Map.class) + ".entry(" + JavaSource.literal(path) + ", " + steps.content(path) + ")")
                .toList();
        if (!files.isEmpty()) {
            arguments.add("Map.ofEntries(" + String.join(", ", files) + ")::get");
        }
        return "@" + java.type("org.junit.jupiter.api.extension.RegisterExtension") + "\nstatic final "
                + java.type(NonetExtension.class) + " nonet = NonetExtension.builder().fresh().topology("
                + java.type(TopologyFile.class) + ".parse(" + String.join(", ", arguments) + ")).build();";
    }
}
