package io.nonet.cli.internal.fault;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.chaos.ActiveFault;
import io.nonet.chaos.internal.fault.Drift;
import io.nonet.chaos.internal.fault.FaultInjector;
import io.nonet.cli.internal.command.CliCommand.ClusterCommand;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.command.Table;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.operator.Operator;
import io.nonet.operator.internal.FaultsInPlace;
import io.nonet.support.internal.MessageText;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "faults",
        header = "List the active faults.",
        description = {
            "Lists the active faults: what each does, how long it has been active, and the proof that it"
                    + " took effect.",
            "Warns on standard error if a node has lost a fault or cannot be checked. With --json each"
                    + " fault is an object: id, kind, targets, effect, since (ISO 8601), proof (if there is one)"
                    + " and adrift (the nodes that have lost it). If the node of an agent, disk or machine fault"
                    + " cannot be checked, the field unasked names it and adrift is missing."
        },
        footer = {"  ./nonet faults", "  ./nonet faults --json | jq '.[].id'"})
public final class FaultsCommand extends ClusterCommand {
    @Option(names = "--json", description = "Print them as one JSON array.")
    private boolean json;

    @Option(
            names = "--reapply",
            description = "First restore network faults that nodes have lost, for example because a node's Toxiproxy"
                    + " was reset by hand.")
    private boolean reapply;

    @Override
    public Integer call() {
        RunningCluster cluster = context.attach(name());
        FaultInjector injector = new FaultInjector(cluster);
        if (reapply) {
            Operator.on(cluster).reapplyFaults();
        }
        List<ActiveFault> faults = injector.active();
        List<String> adrift = injector.adrift();
        List<Drift> drifts = injector.drifts(faults);
        if (json) {
            terminal.print(json(faults, adrift, drifts).toPrettyString());
        } else if (faults.isEmpty()) {
            terminal.print("No active faults.");
        } else {
            Table table = new Table("ID", "KIND", "TARGETS", "EFFECT", "AGE", "PROOF");
            faults.forEach(fault -> table.row(
                    fault.id(),
                    fault.fault().kind(),
                    String.join(", ", fault.fault().targets()),
                    fault.fault().deed(),
                    MessageText.duration(
                            Duration.between(fault.since(), context.clock().instant())),
                    fault.proof().orElse("none")));
            terminal.print(table.toString());
        }
        FaultsInPlace.warnings(adrift, drifts).forEach(terminal::say);
        return ExitCode.OK;
    }

    /** A fault as JSON, as it was recorded when it was injected. */
    public static ObjectNode json(ActiveFault fault) {
        ObjectNode object = JsonNodeFactory.instance
                .objectNode()
                .put("id", fault.id())
                .put("kind", fault.fault().kind())
                .put("effect", fault.fault().deed())
                .put("since", fault.since().toString());
        fault.fault().targets().forEach(object.putArray("targets")::add);
        fault.proof().ifPresent(proof -> object.put("proof", proof));
        return object;
    }

    /**
     * All faults as JSON, with their present state: {@code adrift} has the nodes that have lost the fault. If the node could not be
     * checked, {@code unasked} names it instead.
     */
    static ArrayNode json(List<ActiveFault> faults, List<String> adrift, List<Drift> drifts) {
        ArrayNode array = JsonNodeFactory.instance.arrayNode();
        for (ActiveFault fault : faults) {
            ObjectNode object = json(fault);
            array.add(object);
            if (fault.fault().linkFault().isPresent()) {
                adrift.forEach(object.putArray("adrift")::add);
            }
            drifts.stream().filter(drift -> drift.fault().equals(fault)).forEach(drift -> put(object, drift));
        }
        return array;
    }

    private static void put(ObjectNode object, Drift drift) {
        ArrayNode nodes = object.withArray(drift.unasked().isPresent() ? "/unasked" : "/adrift");
        if (drift.lost() || drift.unasked().isPresent()) {
            nodes.add(drift.node());
        }
    }
}
