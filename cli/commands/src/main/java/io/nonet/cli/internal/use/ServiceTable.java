package io.nonet.cli.internal.use;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.chaos.link.internal.ListedService;
import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.NameOption;
import io.nonet.cli.internal.command.Table;
import io.nonet.cli.internal.use.ServiceLookup.Instances;
import io.nonet.support.internal.ShellWord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The services of a cluster's jobs, and how to reach each from this computer. */
public final class ServiceTable {
    private final List<Row> rows = new ArrayList<>();

    /**
     * @param instances empty if no server answers
     * @param command empty if its instances have no port on a node
     */
    private record Row(ListedService service, Optional<Instances> instances, Optional<String> command) {
        Optional<Integer> healthy() {
            return instances.map(all -> all.healthy().size() + all.unreachable().size());
        }
    }

    /** Asks the cluster now. */
    public ServiceTable(CliContext context, String name) {
        FollowedCluster cluster = new FollowedCluster(context, name);
        ServiceLookup lookup = new ServiceLookup(cluster);
        List<ListedService> services = new ArrayList<>(lookup.declared());
        cluster.now().topology().agents().forEach(agent -> services.addAll(lookup.ofJobs(agent)));
        for (ListedService service : services.stream()
                .distinct()
                .sorted(Comparator.comparing(ListedService::toString))
                .toList()) {
            Optional<Instances> instances = lookup.instances(service, true);
            List<String> words = new ArrayList<>(List.of("forward", service.name()));
            if (!ForwardCommand.named(services, service.name(), null).get(0).equals(service)) {
                words.addAll(List.of("--namespace", service.namespace().orElseThrow()));
            }
            boolean hasNoPort = instances
                    .filter(all -> all.healthy().isEmpty() && !all.unreachable().isEmpty())
                    .isPresent();
            rows.add(new Row(
                    service,
                    instances,
                    Optional.of("./nonet " + ShellWord.line(words) + NameOption.of(name))
                            .filter(any -> !hasNoPort)));
        }
    }

    public List<String> lines() {
        if (rows.isEmpty()) {
            return List.of("No job has a service.");
        }
        Table table = new Table("SERVICE", "IN", "HEALTHY", "FROM THIS COMPUTER");
        rows.forEach(row -> table.row(
                row.service().name(),
                row.service().provider().title(),
                row.healthy().map(String::valueOf).orElse("unknown"),
                row.command().orElse("no port of a node leads to it")));
        return table.lines();
    }

    /** Adds the field {@code services}. */
    public void describe(ObjectNode json) {
        ArrayNode services = json.putArray("services");
        rows.forEach(row -> services.addObject()
                .put("name", row.service().name())
                .put("provider", row.service().provider().label())
                .put("healthy", row.healthy().orElse(null))
                .put("command", row.command().orElse(null)));
    }
}
