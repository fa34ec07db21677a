package io.nonet.jobs.internal.model;

import io.nonet.jobs.internal.template.TemplateData;
import java.util.List;
import java.util.Optional;

/**
 * A job, read from the JSON into which Nomad's own parser has turned its file. Read it once for each version of that JSON, and hand it on.
 *
 * @param type {@code service}, {@code batch}, {@code system} or {@code sysbatch}
 * @param update the job's own block; those of its groups include it
 * @param version as Nomad counts it; 0 for a job from a file
 * @param region empty if the file leaves it out, as is its node pool
 */
public record JobModel(
        Origin origin,
        String id,
        String type,
        Strategy update,
        List<GroupBlock> groups,
        long version,
        String region,
        String namespace,
        List<String> datacenters,
        String nodePool,
        Optional<Periodic> periodic,
        Optional<Parameters> parameters) {
    public JobModel {
        groups = List.copyOf(groups);
        datacenters = List.copyOf(datacenters);
    }

    public record Periodic(Origin origin, boolean isEnabled, boolean prohibitsOverlap) {}

    /** The block {@code parameterized}: what a dispatch must and may give. */
    public record Parameters(
            Origin origin, List<String> requiredMeta, List<String> optionalMeta, boolean requiresPayload) {
        public Parameters {
            requiredMeta = List.copyOf(requiredMeta);
            optionalMeta = List.copyOf(optionalMeta);
        }
    }

    @Override
    public String toString() {
        return "JobModel[" + id + "]";
    }

    public boolean isSystem() {
        return type.equals("system");
    }

    /** Whether it does its work and ends. */
    public boolean isBatch() {
        return type.endsWith("batch");
    }

    /** The services of all groups; see {@link GroupBlock#lastingServices}. */
    public List<ServiceBlock> lastingServices() {
        return groups.stream()
                .flatMap(group -> group.lastingServices().stream())
                .toList();
    }

    public boolean usesVault() {
        return groups.stream().anyMatch(GroupBlock::usesVault);
    }

    public List<TaskBlock> tasksOf(String group) {
        return groups.stream()
                .filter(one -> one.name().equals(group))
                .flatMap(one -> one.tasks().stream())
                .toList();
    }

    public List<TaskBlock> tasks() {
        return groups.stream().flatMap(group -> group.tasks().stream()).toList();
    }

    public List<TemplateBlock> templates() {
        return groups.stream().flatMap(group -> group.templates().stream()).toList();
    }

    /** The keys and variables that its templates wait for. */
    public TemplateData templateData() {
        return TemplateData.of(
                templates().stream().map(template -> template.content().get()).toList());
    }

    /** Whether it runs on each client: a system job, or such a batch job. */
    public boolean isEverywhere() {
        return type.startsWith("sys");
    }

    /** Whether Nomad runs only the jobs that it launches from this one. */
    public boolean isParent() {
        return periodic.isPresent() || parameters.isPresent();
    }

    /** Returns all services, also those of tasks that end earlier than their allocation. */
    public List<ServiceBlock> allServices() {
        return groups.stream().flatMap(group -> group.allServices().stream()).toList();
    }

    /** Returns its {@linkplain #lastingServices lasting services} that Consul lists. */
    public List<ServiceBlock> servicesInConsul() {
        return lastingServices().stream()
                .filter(service -> !service.isInNomad())
                .toList();
    }

    /** Returns its {@linkplain #lastingServices lasting services} that Nomad itself lists. */
    public List<ServiceBlock> servicesInNomad() {
        return lastingServices().stream().filter(ServiceBlock::isInNomad).toList();
    }

    public List<ProxyBlock> proxies() {
        return groups.stream().flatMap(group -> group.proxies().stream()).toList();
    }

    /** Why each task of a job that asks for some does not run without the user's consent. */
    public static List<Obstacle> askedBy(JobModel job) {
        return job.tasks().stream()
                .filter(task -> !task.settings().get().privileges().areNone())
                .map(task -> Obstacle.at(
                        task.settings().get().origin(),
                        "task " + task.name() + " "
                                + task.settings().get().privileges().lackConsent()))
                .toList();
    }
}
