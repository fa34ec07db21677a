package io.nonet.cli.export;

import io.nonet.chaos.Fault;
import io.nonet.chaos.internal.FaultJson;
import io.nonet.cli.command.HumanText;
import io.nonet.cli.export.Replay.Follow;
import io.nonet.cli.export.Replay.Step;
import io.nonet.cluster.CertificateRotation;
import io.nonet.cluster.GossipRotation;
import io.nonet.cluster.NodeChanges;
import io.nonet.cluster.Reconfiguration;
import io.nonet.cluster.Snapshots;
import io.nonet.observe.Observation;
import io.nonet.pipeline.internal.host.InputFile.WrongFileException;
import io.nonet.topology.Agent;
import io.nonet.topology.ConfigurationFile;
import io.nonet.topology.Role;
import io.nonet.topology.pki.ClusterSecrets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Writes the statements that do what one command did. They call the library, and the methods in {@code helpers.txt}. */
final class LibraryCalls {
    static final String ASSERTION = "yourAssertion();";
    private static final String AWAIT_READY = "awaitReady();";

    private final JavaSource java;
    private final Step step;
    private final CommandWords words;
    private final List<String> operands;
    private final Set<String> movable;

    LibraryCalls(JavaSource java, Step step, Set<String> movable) {
        this.java = java;
        this.step = step;
        this.words = step.words();
        this.operands = words.operands();
        this.movable = movable;
    }

    /**
     * None for a command that did not get to a fault.
     *
     * @param asserts whether the user's assertion comes before the step heals its own faults
     */
    List<String> statements(boolean asserts) {
        return switch (words.own().get(0)) {
            case "exec" -> List.of(exec());
            case "cp" -> List.of(copy());
            case "heal", "resume" -> heal();
            case "stop" -> List.of("stopMachines();");
            case "start" -> List.of("chaos.startAndHealAll();", AWAIT_READY);
            case "upgrade", "configure", "node", "snapshot", "rotate" -> operation();
            default -> step.injected().isEmpty() ? List.of() : fault(asserts);
        };
    }

    private String exec() {
        List<String> arguments = new ArrayList<>(
                List.of(Integer.toString(step.recorded().exitCode().orElseThrow()), targets(operands)));
        words.program().forEach(word -> arguments.add(JavaSource.text(Piece.ofProgram(word, movable))));
        return JavaSource.call("exec", arguments) + ";";
    }

    private String copy() {
        boolean downloads = ReplayFiles.isOnNode(operands.get(0));
        String[] remote = operands.get(downloads ? 0 : 1).split(":(?=/)", 2);
        return JavaSource.call(
                        downloads ? "download" : "upload",
                        List.of(
                                targets(List.of(remote[0])),
                                JavaSource.text(Piece.of(remote[1])),
                                path(operands.get(downloads ? 1 : 0))))
                + ";";
    }

    private List<String> heal() {
        List<String> statements = new ArrayList<>();
        if (operands.isEmpty()) {
            statements.add("chaos.healAll();");
        } else if (!step.healed().isEmpty()) {
            statements.add("heal(" + JavaSource.literals(step.healed()) + ");");
        }
        if (words.has("--wait")) {
            statements.add(AWAIT_READY);
        }
        return statements;
    }

    private List<String> fault(boolean asserts) {
        List<String> arguments =
                new ArrayList<>(step.injected().stream().map(this::faultValue).toList());
        if (words.is("restart")) {
            return forced(List.of(JavaSource.call("restart", arguments) + ";"));
        }
        arguments.add(0, JavaSource.list(step.injected()));
        List<String> statements = new ArrayList<>(List.of(JavaSource.call("inject", arguments) + ";"));
        words.value("--for").ifPresent(time -> {
            statements.add("hold(" + step.number() + ", " + JavaSource.duration(HumanText.parseDuration(time)) + ");");
            if (asserts) {
                statements.add(ASSERTION);
            }
            statements.add("heal(" + JavaSource.literals(step.injected()) + ");");
            statements.add(AWAIT_READY);
        });
        return statements;
    }

    private String faultValue(String id) {
        Fault fault = step.recorded().observations().values(Observation.Fault.class).stream()
                .filter(seen -> seen.id().startsWith(id + " "))
                .flatMap(seen -> seen.definition().stream())
                .flatMap(json -> FaultJson.read(json, Fault.class).stream())
                .findFirst()
                .orElseThrow(() -> new WrongFileException(
                        "Cannot read the fault " + id + " of nonet " + words + " from the record. Use --format sh."));
        Set<String> moved = words.named(movable);
        List<Follow> roles = ReplayReader.roles(step);
        roles.forEach(role -> moved.addAll(role.nodes()));
        String value = java.value(fault, moved);
        // One node may have led both systems in the record, and need not in the replay.
        for (Follow role : roles) {
            String node = role.nodes().get(0);
            if (roles.size() > 1 && fault.targets().equals(List.of(role.word().replace("leader:", node + "/")))) {
                return value.replace(
                        java.value(node, moved), "cluster.node(" + JavaSource.literal(role.word()) + ").name()");
            }
        }
        return value;
    }

    private List<String> operation() {
        if (words.is("snapshot save")) {
            return List.of(on(Snapshots.class) + ".save(" + path(operands.get(0)) + ");");
        }
        List<String> statements = new ArrayList<>(forced(change()));
        statements.add("cluster.operations().awaitLeaders();");
        return statements;
    }

    private List<String> change() {
        return switch (words.name()) {
            case "upgrade" ->
                Stream.of(Agent.values())
                        .flatMap(agent -> words.value("--" + agent.label()).stream()
                                .map(version -> "upgrade(%s, %s, %s);"
                                        .formatted(nodes(operands), system(agent), JavaSource.literal(version))))
                        .toList();
            case "configure" -> List.of(configure());
            case "node add" ->
                List.of("change(List.of(), changes -> changes.add(%s));"
                        .formatted(Stream.of(Role.values())
                                .filter(role -> operands.contains(role.label()))
                                .findFirst()
                                .map(java::constant)
                                .orElse(nodes(operands) + ".get(0)")));
            case "node remove" -> eachNode("remove(node)");
            case "node replace" ->
                eachNode("replace(node, %s, %s)"
                        .formatted(
                                java.constant(
                                        words.has("--new-address")
                                                ? NodeChanges.Address.NEW
                                                : NodeChanges.Address.SAME),
                                java.constant(
                                        words.has("--keep-data") ? NodeChanges.Data.KEPT : NodeChanges.Data.NONE)));
            case "node wipe" ->
                List.of("var wiped = " + nodes(operands) + ";", "change(wiped, changes -> changes.wipe(wiped));");
            case "snapshot restore" -> List.of(restore(), "settle();");
            case "rotate gossip" ->
                List.of("%s.forEach(system -> %s.on(cluster, system).run());"
                        .formatted(
                                agent().map(agent -> "List.of(" + system(agent) + ")")
                                        .orElse("cluster.systems()"),
                                java.type(GossipRotation.class)));
            case "rotate certificates" ->
                List.of(JavaSource.call(
                                on(CertificateRotation.class) + ".renew",
                                List.of(
                                        nodes(operands),
                                        optional(words.value("--lifetime")
                                                .map(HumanText::parseDuration)
                                                .map(JavaSource::duration)),
                                        java.constant(
                                                words.has("--reload")
                                                        ? CertificateRotation.Nomad.RELOAD
                                                        : CertificateRotation.Nomad.RESTART)))
                        + ";");
            case "rotate ca" ->
                List.of(on(CertificateRotation.class) + ".replaceAuthority(" + java.type(ClusterSecrets.class)
                        + ".DEFAULT_LIFETIME);");
            default -> throw new WrongFileException("Cannot write nonet " + words + " in Java. Use --format sh.");
        };
    }

    private String configure() {
        // Without the option, the folder that the command has written to tells which agent it chose.
        boolean wroteToNomad = step.recorded().observations().values(Observation.Step.class).stream()
                .anyMatch(seen -> seen.description().contains("/etc/nomad.d/user-"));
        String file = JavaSource.literal(operands.get(operands.size() - 1));
        return "%s.on(cluster, %s.of(%s, %s, files.get(%s)))\n        .%s(%s);"
                .formatted(
                        java.type(Reconfiguration.class),
                        java.type(ConfigurationFile.class),
                        java.constant(agent().orElse(wroteToNomad ? Agent.NOMAD : Agent.CONSUL)),
                        file,
                        file,
                        words.has("--restart") ? "restart" : "reload",
                        nodes(operands.subList(0, operands.size() - 1)));
    }

    private String restore() {
        return JavaSource.call(
                        "restore",
                        List.of(
                                JavaSource.call(
                                        "List.of",
                                        operands.stream()
                                                .map(LibraryCalls::path)
                                                .toList()),
                                optional(words.value("--keystore").map(LibraryCalls::path)),
                                java.constant(
                                        words.has("--start-jobs")
                                                ? Snapshots.ForeignJobs.STARTED
                                                : Snapshots.ForeignJobs.STOPPED)))
                + ";";
    }

    private List<String> eachNode(String change) {
        return List.of("for (var node : %s) {\n    change(List.of(node), changes -> changes.%s);\n}"
                .formatted(nodes(operands), change));
    }

    private List<String> forced(List<String> statements) {
        return words.has("--force") ? List.of("cluster.operations().forced(" + lambda(statements) + ");") : statements;
    }

    static String lambda(List<String> statements) {
        return "() -> {\n" + String.join("\n", statements).indent(4) + "}";
    }

    private Optional<Agent> agent() {
        return words.value("--agent").map(label -> Agent.valueOf(label.toUpperCase(Locale.ROOT)));
    }

    private static String system(Agent agent) {
        return "cluster." + agent.label() + "System()";
    }

    private String on(Class<?> operation) {
        return java.type(operation) + ".on(cluster)";
    }

    private String optional(Optional<String> value) {
        return java.type(Optional.class)
                + value.map(given -> ".of(" + given + ")").orElse(".empty()");
    }

    private String nodes(List<String> named) {
        return "cluster.nodes(" + targets(named.isEmpty() ? List.of("all") : named) + ")";
    }

    private String targets(List<String> named) {
        return JavaSource.text(Piece.ofOwn(String.join(",", named), movable));
    }

    private static String path(String file) {
        return "folder.resolve(" + JavaSource.literal(file) + ")";
    }
}
