package io.nonet.scenarios.workload;

import static io.nonet.scenarios.workload.internal.JobParts.text;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.scenarios.workload.internal.JobParts;
import io.nonet.scenarios.workload.internal.JobService;
import io.nonet.scenarios.workload.internal.MeshProxy;
import io.nonet.scenarios.workload.internal.Privileges;
import io.nonet.topology.Agent;
import io.nonet.topology.Driver;
import io.nonet.topology.Topology;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Finds what keeps a job from running on a cluster, whatever its placement. */
final class Obstacles {
    private Obstacles() {}

    static List<String> of(AdaptedJob job, Topology topology) {
        List<String> found = new ArrayList<>();
        if (!job.unset().isEmpty()) {
            found.add(ofUnset(job.unset()));
        }
        unsupported(job.spec()).forEach(feature -> found.add("not supported in " + feature));
        if (job.substitutes().standIns() && !topology.offline()) {
            found.add("stand-ins need a cluster that is offline; launch it with --offline");
        }
        if (job.usesVault() && !topology.vault()) {
            found.add("it needs Vault, which this cluster lacks; launch it with --vault");
        }
        boolean needsEnvoy = JobParts.groups(job.spec()).stream().anyMatch(MeshProxy::isIn);
        if ((needsEnvoy || !job.file().needs().mesh().equals(MeshNeeds.NONE)) && !topology.connect()) {
            found.add("it needs Consul Connect, which this cluster lacks; launch it with --connect");
        }
        // Nomad itself would only name a constraint on Consul's version, which is not in the file.
        JobService.allInConsul(job.spec()).stream()
                .filter(any -> !topology.hasConsul())
                .findFirst()
                .ifPresent(
                        service -> found.add(
                                service
                                        + " registers in Consul, which this cluster lacks; launch it with Consul, or set provider = \"nomad\""));
        for (JsonNode group : JobParts.groups(job.spec())) {
            JobParts.ports(group).stream()
                    .filter(port -> port.path("Value").asInt() > 0)
                    .collect(Collectors.groupingBy(
                            port -> port.path("Value").asInt(),
                            Collectors.mapping(port -> text(port, "HostNetwork"), Collectors.toSet())))
                    .forEach((port, networks) -> {
                        if (networks.size() > 1) {
                            found.add("group " + text(group, "Name") + " has the static port " + port
                                    + " on several host networks, and a node has one address. --stand-ins moves it");
                        }
                    });
        }
        for (TaskBlock task : JobModel.of(job.spec()).tasks()) {
            ofTask(task, job.spec().json().at(task.origin().pointer()), topology)
                    .forEach(obstacle -> found.add("task " + task.name() + " " + obstacle));
        }
        if (!found.isEmpty()) {
            TemplateLanguage.doubt(job.spec()).ifPresent(doubt -> found.add("this may not be " + doubt));
        }
        return found;
    }

    static List<String> ofMissing(List<String> inVault) {
        return inVault.stream().map(thing -> "a template needs " + thing).toList();
    }

    static String ofUnset(List<String> variables) {
        return variables.stream().map(name -> "Unset variable \"" + name + "\"").collect(Collectors.joining(", "))
                + ". Set it with --var NAME=VALUE, --var-file FILE or NOMAD_VAR_NAME.";
    }

    private static List<String> ofTask(TaskBlock block, JsonNode task, Topology topology) {
        List<String> found = new ArrayList<>();
        String driver = text(task, "Driver");
        Set<String> drivers = topology.nomadClients().stream()
                .flatMap(client -> topology.drivers(client).stream())
                .map(Driver::label)
                .collect(Collectors.toCollection(TreeSet::new));
        if (!driver.isEmpty() && !drivers.contains(driver)) {
            found.add("needs the driver " + driver + ", which no client has; available: " + String.join(", ", drivers)
                    + ". --stand-ins tests the file without it");
        }
        if (!task.hasNonNull("Vault")) {
            block.secretReads().stream()
                    .filter(read -> read.isCertain && !read.path.matches(".*/(cert/ca(_chain)?|issuer/[^/]+/json)"))
                    .findFirst()
                    .ifPresent(read -> found.add(
                            "reads " + read.path + " from Vault, but has no block vault, and so gets no token"));
        }
        Privileges privileges = Privileges.of(task);
        boolean mayBeAllowed = topology.configuration().stream().anyMatch(own -> own.agent() == Agent.NOMAD)
                || topology.nomadClients().stream().anyMatch(client -> privileges.areAllowedBy(client.client()));
        if (!privileges.areNone() && !mayBeAllowed) {
            found.add(
                    "asks for " + privileges
                            + ", which reaches this computer's kernel. Allow it with --allow-privileged, or in a topology file of your own");
        }
        boolean downloads = task.path("Artifacts").findValuesAsText("GetterSource").stream()
                .anyMatch(source ->
                        !source.matches("\\w+://([^/]*\\.consul|localhost|127\\.0\\.0\\.1|\\$\\{.*)(:\\d+)?(/.*)?"));
        if (topology.offline() && downloads) {
            found.add("downloads an artifact, which it cannot offline. --stand-ins makes one up");
        }
        return found;
    }

    /** The features that no cluster of Nonet has, each with what to remove. */
    static Set<String> unsupported(JobSpec spec) {
        Set<String> found = new LinkedHashSet<>();
        for (JsonNode group : JobParts.groups(spec)) {
            String name = "group " + text(group, "Name") + ": ";
            for (JsonNode network : group.path("Networks")) {
                String mode = text(network, "Mode");
                if (mode.startsWith("cni/")) {
                    found.add(name + "network mode \"" + mode + "\" (CNI plugins); set mode = \"bridge\"");
                }
            }
            for (JsonNode volume : group.path("Volumes")) {
                if (volume.path("Sticky").asBoolean()) {
                    found.add(name + "dynamic host volumes; remove sticky from volume " + text(volume, "Name"));
                }
            }
            for (JsonNode task : group.path("Tasks")) {
                String taskName = "task " + text(task, "Name") + ": ";

                if (!Set.of("nomad").containsAll(task.path("Secrets").findValuesAsText("Provider"))) {
                    found.add(taskName + "secrets of another provider than nomad; remove secret");
                }
                if (task.hasNonNull("CSIPluginConfig")) {
                    found.add(taskName + "CSI plugins; remove csi_plugin");
                }
                if (!task.path("Resources").path("Devices").isEmpty()) {
                    found.add(taskName + "device plugins; remove device");
                }
            }
            if (group.findValues("TransparentProxy").stream().anyMatch(JsonNode::isObject)) {
                found.add(name + "a transparent proxy (the CNI plugin consul-cni); use upstreams");
            }
        }
        return found;
    }
}
