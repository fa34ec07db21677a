package io.nonet.jobs.internal.model;

import static java.util.Objects.requireNonNullElse;

import io.nonet.jobs.internal.template.SecretRead;
import io.nonet.jobs.internal.values.Hidden;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A task of a group.
 *
 * @param hook of its {@code lifecycle}, such as {@code poststop}; empty for a main task
 * @param killTimeout zero if the file leaves it out
 * @param mounts those in its driver's settings
 * @param lookups the services that it looks up by a fixed name: in a template, by DNS, or in Consul's API
 * @param texts all that it gets from the job file: its driver's settings, its environment and its templates
 * @param networkMode that in its driver's settings; empty if the file leaves it out
 * @param publishedPorts the labels in its driver's settings
 * @param identities those that have a name
 * @param secretProviders those of its blocks {@code secret}
 * @param secretsInVault what these blocks ask Vault for
 */
public record TaskBlock(
        Origin origin,
        String name,
        String driver,
        String hook,
        boolean isSidecar,
        boolean isLeader,
        Optional<VaultBlock> vault,
        Duration shutdownDelay,
        Duration killTimeout,
        List<Mount> mounts,
        List<VolumeMount> volumeMounts,
        List<ServiceBlock> services,
        List<TemplateBlock> templates,
        List<Lookup> lookups,
        Hidden<List<String>> texts,
        Hidden<DriverSettings> settings,
        Hidden<Map<String, String>> environment,
        String networkMode,
        List<String> publishedPorts,
        ResourcesBlock resources,
        List<Artifact> artifacts,
        List<Identity> identities,
        List<String> secretProviders,
        Hidden<List<SecretRead>> secretsInVault,
        String killSignal,
        boolean hasUser,
        boolean isCsiPlugin,
        RestartBlock restart) {
    /** The name in a stand-in's {@code meta} whose value changes with the settings of the real task's driver. */
    public static final String STANDS_IN_FOR = "nonet-stands-in-for";

    public TaskBlock {
        mounts = List.copyOf(mounts);
        volumeMounts = List.copyOf(volumeMounts);
        services = List.copyOf(services);
        templates = List.copyOf(templates);
        lookups = List.copyOf(lookups);
        publishedPorts = List.copyOf(publishedPorts);
        artifacts = List.copyOf(artifacts);
        identities = List.copyOf(identities);
        secretProviders = List.copyOf(secretProviders);
        // Rounds of earlier releases lack it.
        restart = requireNonNullElse(restart, RestartBlock.OF_SERVICE);
    }

    /**
     * What its driver mounts.
     *
     * @param source a path, or the name of a volume
     * @param block its block {@code mount}; empty if it is in the list {@code volumes}
     * @param isBind whether that block has the type {@code bind}
     */
    public record Mount(
            String source, String destination, boolean isReadOnly, Optional<Origin> block, boolean isBind) {}

    /**
     * A block {@code volume_mount}.
     *
     * @param volume its name in the group
     */
    public record VolumeMount(Origin origin, String volume, String destination, boolean isReadOnly) {}

    /**
     * What it downloads before it starts.
     *
     * @param destination empty if the file leaves it out
     */
    public record Artifact(Origin origin, Hidden<String> source, boolean isFile, String destination) {
        /** The last part of its source's path. Unlike the whole address, it has no password. */
        public String fileName() {
            return source.get()
                    .replaceFirst("[?#].*", "")
                    .replaceFirst("/+$", "")
                    .replaceFirst(".*[/@]", "");
        }
    }

    public record Identity(Origin origin, String name, List<String> audiences) {
        public Identity {
            audiences = List.copyOf(audiences);
        }

        public boolean isForVault() {
            return name.startsWith("vault_");
        }
    }

    public boolean usesVault() {
        return vault.isPresent();
    }

    public boolean isMain() {
        return hook.isEmpty();
    }

    /** Whether it runs for as long as its allocation. */
    public boolean lasts() {
        return isMain() || isSidecar;
    }

    /** Whether it runs once before or after the start of the main tasks. Nomad does not run it again when it restarts these. */
    public boolean preparesOnce() {
        return !isSidecar && (hook.equals("prestart") || hook.equals("poststart"));
    }

    /** Whether it downloads something into its folder {@code secrets}, which a reboot empties. */
    public boolean downloadsSecrets() {
        return artifacts.stream()
                .anyMatch(artifact -> artifact.destination().matches("(?i)(\\./|/|\\$\\{NOMAD_)?secrets.*"));
    }

    /** What its templates and its blocks {@code secret} ask Vault for. */
    public List<SecretRead> secretReads() {
        return Stream.concat(
                        templates.stream().flatMap(template -> template.secrets().get().stream()),
                        secretsInVault.get().stream())
                .toList();
    }

    /** Whether its settings or templates have the variable of a port, or this number if it is positive. */
    public boolean namesPort(String label, int number) {
        Pattern mention = Pattern.compile("NOMAD_\\w*(PORT|ADDR)_" + label.replaceAll("\\W", ".") + "\\b"
                + (number > 0 ? "|(?<!\\d)" + number + "(?!\\d)" : ""));
        return texts.get().stream().anyMatch(mention.asPredicate());
    }
}
