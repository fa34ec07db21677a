package io.nonet.jobs.internal.prepare;

import static io.nonet.client.internal.JsonNodes.valuesOf;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.jobs.internal.model.JobEditor;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.scenarios.workload.JobNeeds;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.support.internal.VisibleText;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.Egress;
import io.nonet.topology.internal.Egress.Reach;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Replaces what a client's Docker engine would reach outside the cluster for a job: the servers of its log drivers, its NFS and CIFS shares,
 * and the storage of volume plugins.
 *
 * <p>The client replaces those in each new container, whoever has submitted the job. So of a log driver this only tells. A volume becomes a
 * folder that all clients share, which a client alone cannot give it.
 */
final class EngineSubstitutes {
    private static final String FOLDERS = "/mnt/docker-volumes/";

    private final Topology topology;
    private final JobEditor editor;
    private final List<String> madeUp = new ArrayList<>();
    private final List<String> notChecked = new ArrayList<>();
    private JobNeeds needs;

    private EngineSubstitutes(AdaptedJob job, Topology topology) {
        this.topology = topology;
        this.editor = new JobEditor(job.spec());
        this.needs = job.file().needs();
    }

    static AdaptedJob of(AdaptedJob job, Topology topology) {
        if (!Egress.isFiltered(topology)) {
            return job;
        }
        EngineSubstitutes found = new EngineSubstitutes(job, topology);
        for (TaskBlock task : job.model().tasks()) {
            if (task.driver().equals("docker")) {
                found.change(task.name(), found.editor.at(task.origin()));
            }
        }
        for (ServiceBlock service : job.model().allServices()) {
            JsonNode sidecar = found.editor.at(service.origin()).at("/Connect/SidecarTask");
            service.proxy().ifPresent(proxy -> found.change(proxy.taskName(), sidecar));
        }
        Substitutes substitutes =
                SubstituteNotes.changing(new Substitutes(false, found.madeUp, found.notChecked), VisibleText::of);
        return found.madeUp.isEmpty() ? job : job.with(found.needs, found.editor.spec(), substitutes);
    }

    private void change(String name, JsonNode task) {
        if (task.path("Config") instanceof ObjectNode config) {
            blocks(config.path("logging")).forEach(logging -> keepLogs(name, task, logging));
            shareNamedVolumes(config);
            Stream.of("mount", "mounts")
                    .flatMap(key -> blocks(config.path(key)))
                    .forEach(this::shareMount);
        }
    }

    /** HCL makes a list of a block, and JSON may have it alone. */
    private static Stream<ObjectNode> blocks(JsonNode value) {
        return (value.isArray() ? valuesOf(value) : Stream.of(value))
                .filter(ObjectNode.class::isInstance)
                .map(ObjectNode.class::cast);
    }

    /** The first text in these blocks whose key matches. */
    private static Optional<String> option(JsonNode blocks, String key) {
        return blocks(blocks)
                .flatMap(block -> block.properties().stream())
                .filter(option -> option.getKey().matches(key))
                .map(Map.Entry::getValue)
                .map(JsonNode::asText)
                .filter(text -> !text.isEmpty())
                .findFirst();
    }

    /** The host in a URL, in {@code HOST:PORT}, or in the device of a share. Never the password. */
    private static String hostIn(String address) {
        return address.replaceFirst("^([\\w+]+:)?//([^/]*@)?", "").replaceFirst("(?s)^(\\[.*?]|[^:/]*).*", "$1");
    }

    private void keepLogs(String name, JsonNode task, JsonNode logging) {
        String driver = option(logging, "type|driver").orElse("json-file");
        if (driver.matches("json-file|local|none")) {
            return;
        }
        String address =
                option(logging.path("config"), ".*-(address|url)").orElse(driver.equals("fluentd") ? "localhost" : "");
        Reach reach;
        if (address.isEmpty() || !driver.matches("syslog|fluentd|gelf|splunk|.*\\$\\{.*")) {
            reach = Reach.OUTSIDE;
        } else {
            reach = address.startsWith("unix") ? Reach.UNKNOWN : Egress.reach(topology, hostIn(address));
        }
        if (reach != Reach.OPEN) {
            madeUp.add("Docker's log file in place of the log driver " + driver + " of task " + name
                    + (reach == Reach.UNKNOWN ? ", unless its server is in the cluster or allowed" : ""));
            notChecked.add("the log driver " + driver + ": what the task does while its server is slow or down");
        }
        // With a log server, Nomad's own copy is often turned off. Here it would be the only one.
        if (reach == Reach.OUTSIDE
                && task.path("LogConfig") instanceof ObjectNode logs
                && logs.path("Disabled").asBoolean()) {
            logs.put("Disabled", false);
            madeUp.add("Nomad's log files of task " + name + ", which the job has disabled");
        }
    }

    /** With a {@code volume_driver}, Nomad takes a source without a slash for the name of a volume. */
    private void shareNamedVolumes(ObjectNode config) {
        String driver = config.path("volume_driver").asText("");
        if (driver.matches("local|") || !(config.path("volumes") instanceof ArrayNode volumes)) {
            return;
        }
        for (int at = 0; at < volumes.size(); at++) {
            String[] parts = volumes.get(at).asText().split(":", 2);
            if (parts.length == 2 && !parts[0].contains("/")) {
                volumes.set(at, sharedFolder(parts[0], "the volume driver " + driver) + ":" + parts[1]);
                config.put("volume_driver", "local");
            }
        }
    }

    private void shareMount(ObjectNode mount) {
        JsonNode driver = blocks(mount.path("volume_options"))
                .flatMap(options -> blocks(options.path("driver_config")))
                .findFirst()
                .orElseGet(mount::objectNode);
        String plugin = driver.path("name").asText("");
        String type = option(driver.path("options"), "type").orElse("");
        String host = option(driver.path("options"), "o")
                .filter(options -> options.matches("(.*,)?addr=.*"))
                .map(options -> options.replaceFirst("(?:.*,)?addr=([^,]*).*", "$1"))
                .orElse(hostIn(option(driver.path("options"), "device").orElse("")));
        Reach reach = type.matches("nfs4?|cifs|smb3") ? Egress.reach(topology, host) : Reach.OPEN;
        String name = option(mount, "source").or(() -> option(mount, "target")).orElse("");
        boolean isOfPlugin = !plugin.matches("local|");
        if (isOfPlugin || reach == Reach.OUTSIDE) {
            String folder = sharedFolder(name, isOfPlugin ? "the volume driver " + plugin : "the " + type + " share");
            mount.put("type", "bind").put("source", folder).remove("volume_options");
        } else if (reach == Reach.UNKNOWN) {
            madeUp.add("an empty volume on each client in place of the " + type + " share of the volume " + name
                    + ", unless its server is in the cluster or allowed");
        }
    }

    private String sharedFolder(String volume, String storage) {
        String folder = FOLDERS + volume.replaceAll("[^\\w-]", "_");
        if (!needs.sharing().containsKey(folder)) {
            needs = needs.withSharing(folder, JobNeeds.Sharing.SHARED);
        }
        madeUp.add("the clients' folder " + folder + " in place of " + storage + " of the volume " + volume);
        notChecked.add(storage + ": how it mounts and locks volumes, and what the task does while it is down");
        return folder;
    }
}
