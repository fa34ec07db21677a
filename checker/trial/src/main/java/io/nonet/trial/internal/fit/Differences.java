package io.nonet.trial.internal.fit;

import io.nonet.jobs.internal.model.Privileges;
import io.nonet.jobs.internal.placement.ClientProperties;
import io.nonet.topology.ClientSettings;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/** Describes for the user what {@link ClusterFit} has added to a topology so that the jobs can be placed. */
final class Differences {
    private Differences() {}

    /** Returns the differences that are not about its clients. */
    static List<String> ofCluster(Topology base, Topology fitted) {
        List<String> lines = new ArrayList<>();
        if (!fitted.region().equals(base.region())) {
            lines.add("region " + fitted.region());
        }
        if (!fitted.datacenter().equals(base.datacenter())) {
            lines.add("datacenter " + fitted.datacenter());
        }
        if (fitted.plainApi() && !base.plainApi()) {
            lines.add("tasks can call Consul and Nomad in plain HTTP");
        }
        if (fitted.vault() && !base.vault()) {
            lines.add("a Vault server");
        }
        if (fitted.connect() && !base.connect()) {
            lines.add("Consul Connect");
        }
        return lines;
    }

    static List<String> between(Topology base, Topology fitted) {
        List<String> lines = ofCluster(base, fitted);
        List<String> names = names(fitted.nomadClients());
        if (!names.equals(names(base.nomadClients()))) {
            lines.add(names.size() + " clients: " + String.join(", ", names));
        }
        fitted.nomadClients().stream()
                .filter(client -> !client.client().equals(ClientSettings.DEFAULT))
                .collect(Collectors.groupingBy(NodeSpec::client, LinkedHashMap::new, Collectors.toList()))
                .forEach((settings, alike) ->
                        lines.add((alike.size() == names.size() ? "each client" : String.join(", ", names(alike)))
                                + ": " + words(settings)));
        return lines;
    }

    private static List<String> names(List<NodeSpec> nodes) {
        return nodes.stream().map(NodeSpec::name).toList();
    }

    static String words(ClientSettings client) {
        List<String> words = new ArrayList<>();
        client.datacenter().ifPresent(name -> words.add("datacenter " + name));
        client.pool().ifPresent(name -> words.add("node pool " + name));
        client.nodeClass().ifPresent(name -> words.add("class " + name));
        client.meta()
                .forEach((key, value) ->
                        words.add((ClientProperties.needsMeta(key) ? "pretends " : "meta ") + key + "=" + value));
        client.hostNetworks().forEach(name -> words.add("host network " + name));
        client.hostVolumes().forEach(volume -> words.add("host volume " + volume.name()));
        client.cpu().ifPresent(megahertz -> words.add("announces " + megahertz + " MHz"));
        client.memory().ifPresent(megabytes -> words.add("announces " + megabytes + " MB"));
        Privileges privileges = new Privileges(client.privileged(), client.capabilities());
        if (!privileges.areNone()) {
            words.add("allows " + privileges);
        }
        return String.join("; ", words);
    }
}
