package io.nonet.jobs.internal.prepare;

import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.Obstacle;
import io.nonet.jobs.internal.model.Origin;
import io.nonet.jobs.internal.model.PortBlock;
import io.nonet.jobs.internal.model.Privileges;
import io.nonet.jobs.internal.model.ProxyBlock;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.parse.TemplateSigns;
import io.nonet.scenarios.workload.MeshNeeds;
import io.nonet.topology.Agent;
import io.nonet.topology.Driver;
import io.nonet.topology.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** Finds the reasons why a job cannot run on a test cluster that have nothing to do with placement, such as missing data or unsupported features. */
final class Obstacles {
    private Obstacles() {}

    static List<Obstacle> of(AdaptedJob job, Topology topology) {
        JobModel model = job.model();
        List<Obstacle> found = new ArrayList<>();
        if (!job.unset().isEmpty()) {
            found.add(ofUnset(job.unset()));
        }
        found.addAll(unsupported(model));
        if (!job.substitutes().standIns()) {
            job.newerNeeds().forEach(need -> found.add(need.followedBy(". --stand-ins tests the file without it")));
        }
        if (job.substitutes().standIns() && !topology.offline()) {
            found.add(Obstacle.of("stand-ins need a cluster that is offline; launch it with --offline"));
        }
        if (job.usesVault() && !topology.vault()) {
            found.add(Obstacle.of("it needs Vault, which this cluster lacks; launch it with --vault"));
        }
        boolean needsEnvoy = !model.proxies().isEmpty();
        if ((needsEnvoy || !job.file().needs().mesh().equals(MeshNeeds.NONE)) && !topology.connect()) {
            found.add(Obstacle.of("it needs Consul Connect, which this cluster lacks; launch it with --connect"));
        }
        // Nomad itself would only name a constraint on Consul's version, which is not in the file.
        model.allServices().stream()
                .filter(service -> !service.isInNomad() && !topology.hasConsul())
                .findFirst()
                .ifPresent(
                        service -> found.add(
                                Obstacle.at(
                                        service.origin(),
                                        service
                                                + " registers in Consul, which this cluster lacks; launch it with Consul, or set provider = \"nomad\"")));
        for (GroupBlock group : model.groups()) {
            group.ports().stream()
                    .filter(PortBlock::isStatic)
                    .collect(Collectors.groupingBy(PortBlock::number))
                    .forEach((number, ports) -> {
                        if (ports.stream()
                                        .map(PortBlock::hostNetwork)
                                        .distinct()
                                        .count()
                                > 1) {
                            found.add(
                                    Obstacle.at(
                                            ports.get(0).origin(),
                                            "group " + group.name() + " has the static port " + number
                                                    + " on several host networks, and a node has one address. --stand-ins moves it"));
                        }
                    });
        }
        model.tasks()
                .forEach(task -> ofTask(
                        task,
                        topology,
                        (block, obstacle) -> found.add(Obstacle.at(block, "task " + task.name() + " " + obstacle))));
        if (!found.isEmpty()) {
            TemplateSigns.doubt(model).ifPresent(doubt -> found.add(Obstacle.of("this may not be " + doubt)));
        }
        return found;
    }

    static List<String> ofMissing(List<String> inVault) {
        return inVault.stream().map(thing -> "a task needs " + thing).toList();
    }

    static Obstacle ofUnset(List<String> variables) {
        return Obstacle.ofParts(
                unset(variables),
                variables.stream()
                        .map(name -> Obstacle.of(unset(List.of(name))))
                        .toList());
    }

    private static String unset(List<String> variables) {
        return variables.stream().map(name -> "Unset variable \"" + name + "\"").collect(Collectors.joining(", "))
                + ". Set it with --var NAME=VALUE, --var-file FILE or NOMAD_VAR_NAME.";
    }

    /** @param found gets each obstacle with its block */
    private static void ofTask(TaskBlock task, Topology topology, BiConsumer<Origin, String> found) {
        String driver = task.driver();
        Set<String> drivers = topology.nomadClients().stream()
                .flatMap(client -> topology.drivers(client).stream())
                .map(Driver::label)
                .collect(Collectors.toCollection(TreeSet::new));
        if (!JavaDriver.clients(topology).isEmpty()) {
            drivers.add(JavaDriver.NAME);
        }
        if (!driver.isEmpty() && !drivers.contains(driver)) {
            found.accept(
                    task.origin(),
                    "needs the driver " + driver + ", which no client has; available: " + String.join(", ", drivers)
                            + ". --stand-ins tests the file without it");
        }
        if (!task.usesVault()) {
            task.templates().stream()
                    .flatMap(template -> template.secrets().get().stream()
                            .filter(read ->
                                    read.isCertain && !read.path.matches(".*/(cert/ca(_chain)?|issuer/[^/]+/json)"))
                            .map(read -> Map.entry(template.origin(), read.path)))
                    .findFirst()
                    .ifPresent(read -> found.accept(
                            read.getKey(),
                            "reads " + read.getValue() + " from Vault, but has no block vault, and so gets no token"));
        }
        Privileges privileges = task.settings().get().privileges();
        boolean mayBeAllowed = topology.configuration().stream().anyMatch(own -> own.agent() == Agent.NOMAD)
                || topology.nomadClients().stream().anyMatch(client -> privileges.areAllowedBy(client.client()));
        if (!privileges.areNone() && !mayBeAllowed) {
            found.accept(
                    task.settings().get().origin(), privileges.lackConsent() + ", or in a topology file of your own");
        }
        task.artifacts().stream()
                .filter(artifact -> topology.offline()
                        && !artifact.source()
                                .get()
                                .matches("\\w+://([^/]*\\.consul|localhost|127\\.0\\.0\\.1|\\$\\{.*)(:\\d+)?(/.*)?"))
                .findFirst()
                .ifPresent(
                        artifact -> found.accept(
                                artifact.origin(),
                                "downloads an artifact, which it cannot offline. --artifact gives it a file of yours, and --stand-ins makes one up"));
    }

    /** The features that no cluster of Nonet has, each with what to remove. */
    static List<Obstacle> unsupported(JobModel job) {
        List<Obstacle> found = new ArrayList<>();
        BiConsumer<Origin, String> add =
                (block, feature) -> found.add(Obstacle.at(block, "not supported in " + feature));
        for (GroupBlock group : job.groups()) {
            String name = "group " + group.name() + ": ";
            group.networks().stream()
                    .filter(network -> network.mode().startsWith("cni/"))
                    .forEach(network -> add.accept(
                            network.origin(),
                            name + "network mode \"" + network.mode() + "\" (CNI plugins); set mode = \"bridge\""));
            group.volumes().stream()
                    .filter(GroupBlock.Volume::isSticky)
                    .forEach(volume -> add.accept(
                            volume.origin(),
                            name + "dynamic host volumes; remove sticky from volume " + volume.name()));
            for (TaskBlock task : group.tasks()) {
                String taskName = "task " + task.name() + ": ";
                if (!Set.of("nomad", "vault").containsAll(task.secretProviders())) {
                    add.accept(
                            task.origin(),
                            taskName + "secrets of another provider than nomad and vault; remove secret");
                }
                if (task.isCsiPlugin()) {
                    add.accept(task.origin(), taskName + "CSI plugins; remove csi_plugin");
                }
                if (task.resources().hasDevices()) {
                    add.accept(task.resources().origin(), taskName + "device plugins; remove device");
                }
            }
            group.proxies().stream()
                    .filter(ProxyBlock::isTransparent)
                    .findFirst()
                    .ifPresent(proxy -> add.accept(
                            proxy.origin(), name + "a transparent proxy (the CNI plugin consul-cni); use upstreams"));
        }
        return found;
    }
}
