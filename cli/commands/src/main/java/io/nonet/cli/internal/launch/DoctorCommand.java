package io.nonet.cli.internal.launch;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.cli.internal.command.CliCommand.ClusterCommand;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.command.HumanText;
import io.nonet.cli.internal.command.NameOption;
import io.nonet.cli.internal.command.Table;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.Project;
import io.nonet.cluster.internal.Provisioner.Leftover;
import io.nonet.docker.internal.DockerProvisioner;
import io.nonet.docker.internal.ImageStore;
import io.nonet.docker.internal.Requirement;
import io.nonet.topology.Topology;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "doctor",
        header = "Check whether this host can launch a cluster.",
        description = "Checks everything that a launch needs, without launching a cluster. Exit code 0 if all is"
                + " there, 3 if not. A temporary container tries the kernel of the engine's host.",
        footer = {"  ./nonet doctor", "  ./nonet doctor --json | jq .findings"})
public final class DoctorCommand extends ClusterCommand {
    @Option(
            names = "--json",
            description = "Print one JSON object: ok, and findings with subject, kind (ok, note or problem) and text.")
    private boolean json;

    @Override
    public Integer call() {
        List<Finding> findings = findings(Topology.builder().name(name()).build());
        boolean good = findings.stream().noneMatch(finding -> finding.kind() == Kind.PROBLEM);
        if (json) {
            ObjectNode all = JsonNodeFactory.instance.objectNode().put("ok", good);
            ArrayNode list = all.putArray("findings");
            findings.forEach(finding -> list.addObject()
                    .put("subject", finding.subject())
                    .put("kind", HumanText.word(finding.kind()))
                    .put("text", finding.text()));
            terminal.print(all.toPrettyString());
        } else {
            Table table = new Table("CHECK", "RESULT", "DETAILS");
            findings.forEach(finding -> table.row(
                    finding.subject(),
                    HumanText.word(finding.kind()),
                    finding.text().replace("\n  ", "\n")));
            terminal.print(table.toString());
        }
        return good ? ExitCode.OK : ExitCode.UNUSABLE;
    }

    private Finding name(DockerProvisioner engine, String name) {
        Project project = new Project(context.workingDirectory());
        if (project.find(engine, name).isPresent()) {
            return new Finding(
                    "name", Kind.NOTE, "%s is in use; see nonet status%s".formatted(name, NameOption.of(name)));
        }
        return engine.find(name)
                .map(other -> new Finding(
                        "name",
                        Kind.NOTE,
                        Project.ownerOf(other)
                                + (project.isDefault(name)
                                        ? " This folder would get " + project.withSuffix(name) + "."
                                        : "")))
                .orElse(new Finding("name", Kind.OK, name + " is free"));
    }

    private List<Finding> findings(Topology topology) {
        List<Finding> findings = new ArrayList<>();
        findings.add(new Finding("java", Kind.OK, Runtime.version().toString()));
        try {
            DockerProvisioner engine = context.engine().get();
            findings.add(new Finding("engine", Kind.OK, engine.engine()));
            engine.requirements(topology).forEach(requirement -> findings.add(Finding.of(requirement)));
            findings.add(name(engine, topology.name()));
            String leftovers = new DockerSweep(engine, context.workingDirectory(), context.clock())
                    .find(Optional.empty(), false, stays -> {}).stream()
                            .map(Leftover::what)
                            .collect(Collectors.joining("; "));
            findings.add(
                    leftovers.isEmpty()
                            ? new Finding("leftovers", Kind.OK, "none")
                            : new Finding("leftovers", Kind.NOTE, leftovers + "; remove them with nonet sweep"));
            findings.add(imageStore());
        } catch (EnvironmentUnusableException e) {
            findings.add(new Finding("engine", Kind.PROBLEM, String.valueOf(e.getMessage())));
        }
        findings.add(
                program("docker", "not on PATH; only nonet exec and nonet logs --follow need it (Debian: docker.io)"));
        String env = "not on PATH; eval \"$(./nonet env)\" adds the cluster's version";
        findings.add(program("consul", env));
        findings.add(program("nomad", env));
        return findings;
    }

    private Finding imageStore() {
        String subject = "image store";
        try {
            long limit = ImageStore.limit(context.environment());
            return new Finding(subject, Kind.OK, StoredImages.summary(ImageStore.list(), limit));
        } catch (EnvironmentUnusableException e) {
            return new Finding(subject, Kind.PROBLEM, String.valueOf(e.getMessage()));
        } catch (MachineException e) {
            return new Finding(subject, Kind.NOTE, e.getMessage() + "; each client may get its own copy of an image");
        }
    }

    /** Looks for a program on PATH. A launch needs none of them. */
    private Finding program(String program, String advice) {
        String searchPath = context.environment().getOrDefault("PATH", "");
        return Stream.of(searchPath.split(File.pathSeparator, -1))
                .filter(folder -> !folder.isEmpty())
                .map(folder -> Path.of(folder).resolve(program))
                .filter(file -> Files.isExecutable(file) && Files.isRegularFile(file))
                .findFirst()
                .map(file -> new Finding(program, Kind.OK, file.toString()))
                .orElseGet(() -> new Finding(program, Kind.NOTE, advice));
    }

    /** The result of one check; the text also says what to do about a problem. */
    record Finding(String subject, Kind kind, String text) {
        /** The finding for something that a cluster needs from Docker and its host. */
        static Finding of(Requirement requirement) {
            Kind kind = switch (requirement.state()) {
                case MET -> Kind.OK;
                case UNKNOWN -> Kind.NOTE;
                case MISSING -> Kind.PROBLEM;
            };
            String remedy = kind == Kind.PROBLEM ? "\n  What to do: " + requirement.remedy() : "";
            return new Finding(requirement.subject(), kind, requirement.found() + remedy);
        }
    }

    enum Kind {
        OK,
        /** Worth knowing, but a cluster can be launched. */
        NOTE,
        PROBLEM
    }
}
