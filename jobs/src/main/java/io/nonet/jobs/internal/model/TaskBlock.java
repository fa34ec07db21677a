package io.nonet.jobs.internal.model;

import io.nonet.jobs.internal.template.SecretRead;
import io.nonet.jobs.internal.values.Hidden;
import java.time.Duration;
import java.util.List;

/**
 * A task of a group.
 *
 * @param hook of its {@code lifecycle}, such as {@code prestart}; empty for a main task
 * @param killTimeout zero if the file leaves it out
 * @param mounts those in its driver's settings
 * @param lookups the services that it looks up by a fixed name: in a template, by DNS, or in Consul's API
 * @param texts all that it gets from the job file: its driver's settings, its environment and its templates
 */
public record TaskBlock(
        Origin origin,
        String name,
        String driver,
        String hook,
        boolean isSidecar,
        boolean usesVault,
        Duration shutdownDelay,
        Duration killTimeout,
        List<Mount> mounts,
        List<ServiceBlock> services,
        List<TemplateBlock> templates,
        List<Lookup> lookups,
        Hidden<List<String>> texts) {
    public TaskBlock {
        mounts = List.copyOf(mounts);
        services = List.copyOf(services);
        templates = List.copyOf(templates);
        lookups = List.copyOf(lookups);
    }

    /** @param source a path, or the name of a volume */
    public record Mount(String source, boolean isReadOnly) {}

    public boolean isMain() {
        return hook.isEmpty();
    }

    /** Whether it runs for as long as its allocation. */
    public boolean lasts() {
        return isMain() || isSidecar;
    }

    /** What its templates ask Vault for. */
    public List<SecretRead> secretReads() {
        return templates.stream()
                .flatMap(template -> template.secrets().get().stream())
                .toList();
    }
}
