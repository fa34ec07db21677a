package io.nonet.jobs.internal.prepare;

import io.nonet.client.nomad.Namespaces;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Machines;
import io.nonet.jobs.internal.KeptData;
import io.nonet.scenarios.workload.JobNeeds;
import java.util.TreeMap;

/** Gives a cluster the namespace, keys and variables that a job needs. */
final class NeedsSetUp {
    private NeedsSetUp() {}

    /** Provides the keys, variables and the mesh's settings in a cluster, and creates the job's namespace if it is missing. */
    static void setUp(JobNeeds needs, Cluster cluster, Machines machines, String namespace, KeptData data) {
        if (!namespace.equals(Namespaces.DEFAULT)
                && !cluster.nomad().namespaces().list().contains(namespace)) {
            cluster.nomad().namespaces().create(namespace);
        }
        needs.consulKeys()
                .forEach((key, value) -> data.putValue(
                        KeptData.KEY + key,
                        "Consul",
                        value,
                        () -> cluster.consul().kv().get(key).isPresent(),
                        () -> cluster.consul().kv().put(key, value)));
        var variables = cluster.nomad().inNamespace(namespace).variables();
        needs.nomadVariables()
                .forEach((path, items) -> data.putValue(
                        KeptData.VARIABLE + path,
                        namespace,
                        new TreeMap<>(items),
                        () -> variables.read(path).isPresent(),
                        () -> variables.put(path, items)));
        MeshSetUp.setUp(needs.mesh(), cluster, machines);
    }
}
