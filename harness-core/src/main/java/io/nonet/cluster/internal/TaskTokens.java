package io.nonet.cluster.internal;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.consul.ConsulClient;
import io.nonet.client.nomad.JobSpec;
import io.nonet.observe.Timeline;
import io.nonet.topology.Topology;
import java.util.List;

/** Gives the tasks of Nonet's own jobs the Consul tokens that they need on a cluster with ACLs. */
public final class TaskTokens {
    private TaskTokens() {}

    /** The job with a new token in its tasks' environment, which may write the keys under a prefix; unchanged without ACLs. */
    public static JobSpec writing(
            String prefix, JobSpec job, Topology topology, ConsulClient consul, Timeline timeline) {
        if (!topology.acl()) {
            return job;
        }
        String secret = consul.acl()
                .createToken(
                        "tasks-" + prefix.replaceAll("\\W", "-"),
                        "key_prefix \"" + prefix + "\" { policy = \"write\" }")
                .secretId();
        timeline.keepSecret(List.of(secret));
        return job.with(json -> json.path("TaskGroups")
                .forEach(group -> group.path("Tasks")
                        .forEach(task ->
                                ((ObjectNode) task).withObjectProperty("Env").put("CONSUL_HTTP_TOKEN", secret))));
    }
}
