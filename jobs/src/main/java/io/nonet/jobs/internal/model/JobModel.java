package io.nonet.jobs.internal.model;

import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.template.TemplateData;
import java.util.List;

/**
 * A job, read from the JSON into which Nomad's own parser has turned its file.
 *
 * @param type {@code service}, {@code batch}, {@code system} or {@code sysbatch}
 * @param update the job's own block; those of its groups include it
 */
public record JobModel(Origin origin, String id, String type, Strategy update, List<GroupBlock> groups) {
    public JobModel {
        groups = List.copyOf(groups);
    }

    /** A job whose blocks have no file and no lines. */
    public static JobModel of(JobSpec spec) {
        return of(spec, "", "");
    }

    /**
     * A job with the lines of its blocks.
     *
     * @param text that of the file from which Nomad has made the JSON
     */
    public static JobModel of(JobSpec spec, String file, String text) {
        return new JobReader(spec, pointer -> new Origin(pointer, file, 0)).job();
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
}
