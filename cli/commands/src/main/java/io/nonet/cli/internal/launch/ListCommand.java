package io.nonet.cli.internal.launch;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.cli.internal.command.CliCommand;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.command.HumanText;
import io.nonet.cli.internal.command.Table;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.Lease;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Owner;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.ProvisionedCluster;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "list",
        header = "List all clusters.",
        description = "Lists all clusters on this Docker engine, even incomplete ones, and the clusters on"
                + " DigitalOcean that were launched from this folder.",
        footer = {"  ./nonet list", "  ./nonet list --json | jq -r '.[].name'"})
public final class ListCommand extends CliCommand {
    @Option(names = "--name", paramLabel = "NAME", description = "List only this cluster. Default: all.")
    private @Nullable String name;

    @Option(
            names = "--json",
            description = "Print a JSON array of objects with name, nodes, expected (null if unknown), complete,"
                    + " expires, owner, ownerAlive and directory (null if unknown).")
    private boolean json;

    @Override
    public Integer call() {
        List<ProvisionedCluster> found = new ArrayList<>(context.droplets().list());
        try {
            found.addAll(context.engine().get().list());
        } catch (EnvironmentUnusableException e) {
            // A user who has clusters on DigitalOcean may not have Docker.
            if (found.isEmpty()) {
                throw e;
            }
            terminal.say("nonet: cannot list the clusters on this Docker engine: " + e.getMessage());
        }
        found.removeIf(cluster -> name != null && !name.equals(cluster.name()));
        List<Listed> clusters = Parallel.map(found, Listed::of);
        if (json) {
            ArrayNode array = JsonNodeFactory.instance.arrayNode();
            clusters.forEach(cluster -> array.add(cluster.json()));
            terminal.print(array.toPrettyString());
        } else if (clusters.isEmpty()) {
            terminal.say(name == null ? "There are no clusters." : "There is no cluster " + name + ".");
        } else {
            Instant now = context.clock().instant();
            Table table = new Table("NAME", "NODES UP", "COMPLETE", "EXPIRY", "LAUNCHED BY", "CERTIFICATES");
            clusters.forEach(cluster -> table.row(cluster.cells(now)));
            terminal.print(table.toString());
        }
        return ExitCode.OK;
    }

    /** A row of the list: a cluster, and how many of its machines are up. */
    private record Listed(ProvisionedCluster cluster, int up) {
        private static final String UNKNOWN = "unknown";

        static Listed of(ProvisionedCluster cluster) {
            List<Boolean> up = Parallel.map(cluster.machines(), Machine::isUp);
            return new Listed(cluster, Collections.frequency(up, true));
        }

        String[] cells(Instant now) {
            Optional<Lease> lease = cluster.lease();
            return new String[] {
                cluster.name(),
                up + "/" + expected().map(String::valueOf).orElse("?"),
                cluster.complete() ? "yes" : "no",
                lease.map(known -> HumanText.expiry(known.expires(), now)).orElse(UNKNOWN),
                lease.map(known -> describe(known.owner())).orElse(UNKNOWN),
                lease.map(known -> known.directory().toString()).orElse(UNKNOWN)
            };
        }

        private static String describe(Owner owner) {
            return "process " + owner.process() + " on " + owner.host() + (owner.isAlive() ? " (running)" : " (ended)");
        }

        ObjectNode json() {
            Optional<Lease> lease = cluster.lease();
            ObjectNode json = JsonNodeFactory.instance.objectNode();
            json.put("name", cluster.name());
            json.put("nodes", up);
            json.put("expected", expected().orElse(null));
            json.put("complete", cluster.complete());
            json.put("expires", lease.map(known -> known.expires().toString()).orElse(null));
            json.put("owner", lease.map(known -> known.owner().toString()).orElse(null));
            json.put("ownerAlive", lease.map(known -> known.owner().isAlive()).orElse(null));
            json.put(
                    "directory",
                    lease.map(known -> known.directory().toString()).orElse(null));
            return json;
        }

        /** How many nodes the cluster should have; empty if its topology is unknown. */
        private Optional<Integer> expected() {
            return cluster.topology().map(topology -> topology.nodes().size());
        }
    }
}
