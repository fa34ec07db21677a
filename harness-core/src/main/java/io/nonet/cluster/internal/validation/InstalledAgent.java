package io.nonet.cluster.internal.validation;

import io.nonet.cluster.ExecResult;
import io.nonet.cluster.internal.Machine;
import io.nonet.topology.Agent;
import io.nonet.topology.config.internal.MachineFile;
import io.nonet.topology.internal.AgentProgram;
import io.nonet.topology.internal.NodeFiles;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The {@code consul} or {@code nomad} program of one version on a machine, used to validate configuration files. */
public record InstalledAgent(Machine machine, Agent agent, String version) implements AgentProgram {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final String FOLDER = "/tmp/validate";

    /** A client loads its plugins first. This one then ends, since it cannot make its state's folder. */
    private static final String DOOMED_CLIENT = """
            data_dir  = "/tmp/validate/data"
            bind_addr = "198.19.0.1"
            consul {
              address = "127.0.0.1:1"
            }
            client {
              enabled   = true
              state_dir = "/dev/null/state"
            }
            """;

    @Override
    public Optional<String> refusal(Map<String, String> files) {
        return agent == Agent.CONSUL
                ? run(files, "validate", "-quiet", FOLDER)
                : run(files, "config", "validate", FOLDER);
    }

    @Override
    public Optional<String> refusalOfPlugins(Map<String, String> files) {
        Map<String, String> all = new HashMap<>(files);
        all.put("0.hcl", DOOMED_CLIENT);
        return run(all, "agent", "-log-level=ERROR", "-config=" + FOLDER)
                .filter(words -> words.contains("plugin loader"))
                .map(words -> words.replaceFirst("(?s).*?plugin loader: (.*?)(\\n\\s*\\d{4}-\\d\\d-.*|$)", "$1"));
    }

    private Optional<String> run(Map<String, String> files, String... arguments) {
        machine.run(LIMIT, "cannot remove the files of a validation", List.of("rm", "-rf", FOLDER));
        machine.write(files.entrySet().stream()
                .map(file -> new MachineFile(FOLDER + "/" + file.getKey(), file.getValue(), NodeFiles.SECRET))
                .toList());
        String program = "/opt/" + agent.label() + "/" + version + "/" + agent.label();
        ExecResult result = machine.exec(
                LIMIT, Stream.concat(Stream.of(program), Stream.of(arguments)).toList());
        return result.succeeded()
                ? Optional.empty()
                : Optional.of((result.stdout() + result.stderr())
                        .replaceAll("(?m)^WARNING.*", "")
                        .replace(FOLDER + "/", ""));
    }
}
