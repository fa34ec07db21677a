package io.nonet.chaos.internal.fault;

import io.nonet.cluster.ExecResult;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.HostSpeed;
import io.nonet.cluster.testing.PartialMachine;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.config.internal.MachineFile;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;

/** A fake machine: it records commands, and prints the output that a test has set for them. */
public final class TestingMachine implements PartialMachine {
    private final NodeSpec node;
    /** How far the cluster's clock is ahead, in nanoseconds: the time that commands took. */
    private final AtomicLong clockOffset;

    private final Map<String, String> outputs = new ConcurrentHashMap<>();
    private final List<String> commands = new CopyOnWriteArrayList<>();
    private volatile HostSpeed speed = HostSpeed.USUAL;
    private volatile boolean up = true;
    private volatile Optional<String> error = Optional.empty();
    private volatile Duration commandDuration = Duration.ZERO;
    private volatile Optional<UnaryOperator<String>> program = Optional.empty();

    TestingMachine(NodeSpec node, AtomicLong clockOffset) {
        this.node = node;
        this.clockOffset = clockOffset;
    }

    /** Sets the output of all commands, as a function of the command. */
    public TestingMachine runs(UnaryOperator<String> newProgram) {
        program = Optional.of(newProgram);
        return this;
    }

    /** Sets how long each command takes on the cluster's clock. */
    public TestingMachine takes(Duration duration) {
        commandDuration = duration;
        return this;
    }

    /** Sets the speed that the first command measures. */
    TestingMachine measures(HostSpeed newSpeed) {
        speed = newSpeed;
        return this;
    }

    /** Sets the output of commands that contain this part. Other commands print nothing. */
    TestingMachine prints(String part, String output) {
        outputs.put(part, output);
        return this;
    }

    /** Makes all commands fail with this error output. */
    TestingMachine fails(String newError) {
        error = Optional.of(newError);
        return this;
    }

    /** Powers the machine off, so that all commands fail. */
    TestingMachine turnOff() {
        up = false;
        return this;
    }

    /** All commands so far. */
    public List<String> commands() {
        return List.copyOf(commands);
    }

    @Override
    public NodeSpec node() {
        return node;
    }

    /** {@code 10.1.1.1} for the first node, and so on. */
    @Override
    public String address() {
        return "10.1.1." + (Topology.nineNodes().nodes().indexOf(node) + 1);
    }

    @Override
    public Optional<URI> nomad() {
        return Optional.empty();
    }

    @Override
    public boolean isUp() {
        return up;
    }

    @Override
    public void write(List<MachineFile> files) {}

    /** Unknown until a command has run, like that of a container. */
    @Override
    public HostSpeed hostSpeed() {
        return commands.isEmpty() ? HostSpeed.USUAL : speed;
    }

    @Override
    public ExecResult exec(Duration limit, List<String> command) {
        String line = String.join(" ", command);
        commands.add(line);
        if (!up) {
            throw new MachineException(node.name(), "is off");
        }
        clockOffset.addAndGet(commandDuration.toNanos());
        if (error.isPresent()) {
            return new ExecResult(127, "", error.get());
        }
        if (program.isPresent()) {
            return new ExecResult(0, program.get().apply(line), "");
        }
        return outputs.entrySet().stream()
                .filter(entry -> line.contains(entry.getKey()))
                .findFirst()
                .map(entry -> new ExecResult(0, entry.getValue() + "\n", ""))
                .orElse(new ExecResult(0, "", ""));
    }
}
