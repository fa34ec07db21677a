package io.nonet.cli;

import io.nonet.cluster.ExecResult;
import io.nonet.cluster.testing.PartialMachine;
import io.nonet.topology.NodeSpec;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A fake machine without agents. Its Consul agent has the given port, its Nomad agent the next. */
public record TestingMachine(NodeSpec node, String address, int port, boolean isUp) implements PartialMachine {
    @Override
    public ExecResult exec(Duration limit, List<String> command) {
        return new ExecResult(0, "", "");
    }

    @Override
    public URI consul() {
        return URI.create("https://127.0.0.1:" + port);
    }

    @Override
    public Optional<URI> nomad() {
        return node.role().runsNomad() ? Optional.of(URI.create("https://127.0.0.1:" + (port + 1))) : Optional.empty();
    }
}
