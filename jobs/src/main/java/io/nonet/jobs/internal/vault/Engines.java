package io.nonet.jobs.internal.vault;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.vault.VaultClient;
import io.nonet.jobs.internal.template.SecretRead;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The secrets engines that are mounted in a Vault, and the mapping from a path to the engine and secret that it names. */
public final class Engines {
    /** This stands in place of a version, for an engine that is not of type key-value. */
    private static final int OTHER = -1;

    /** By the path at which each is mounted. */
    private final Map<String, Integer> versions = new TreeMap<>();

    /**
     * A secret in an engine of type key-value.
     *
     * @param name its path within the engine
     */
    public record Secret(String mount, int version, String name) {
        /** Returns its path in the API, and in policies. */
        public String path() {
            return mount + (version == 2 ? "/data/" : "/") + name;
        }

        /** Returns its keys and values; empty if it does not exist. */
        public Optional<ObjectNode> read(VaultClient vault) {
            return vault.read(path())
                    .map(data -> version == 2 ? data.path("data") : data)
                    .filter(ObjectNode.class::isInstance)
                    .map(ObjectNode.class::cast);
        }

        public void write(VaultClient vault, ObjectNode values) {
            vault.write(path(), version == 2 ? Map.of("data", values) : values);
        }

        /** Returns its path for {@code vault kv} and {@code --secret}. */
        @Override
        public String toString() {
            return mount + "/" + name;
        }
    }

    /** @param mounts as {@link VaultClient#mounts} returns them */
    public Engines(Map<String, JsonNode> mounts) {
        mounts.forEach((path, engine) -> versions.put(
                path,
                engine.path("type").asText().matches("kv|generic")
                        ? engine.at("/options/version").asInt(1)
                        : OTHER));
    }

    /** Whether Vault's API can take a path, and it has more than an engine's name. */
    public static boolean isPath(String path) {
        List<String> parts = List.of(path.split("/", -1));
        return parts.size() > 1 && parts.stream().allMatch(part -> part.matches("(?!\\.\\.?$)\\P{Cc}+"));
    }

    /** Adds the key-value engines that these calls need. Returns their versions by their paths. */
    public Map<String, Integer> addFor(List<SecretRead> reads) {
        Map<String, Integer> wanted = new TreeMap<>();
        for (SecretRead read : reads) {
            String mount = read.path.replaceFirst("/(meta)?data(/.*)?$", "");
            boolean namesData = !mount.equals(read.path) && (read.keyValueVersion() != 1 || !mount.contains("/"));
            wanted.merge(namesData ? mount : firstPart(read.path), namesData ? 2 : read.keyValueVersion(), Math::max);
        }
        // In the order of their names, so an engine comes before those that would lie inside it.
        Map<String, Integer> added = new TreeMap<>();
        wanted.forEach((mount, version) -> {
            if (add(mount, Math.max(1, version))) {
                added.put(mount, Math.max(1, version));
            }
        });
        return added;
    }

    /** Adds a key-value engine, unless another is in its way. */
    public boolean add(String mount, int version) {
        boolean isFree = isPath(mount + "/any")
                && !mount.contains(SecretRead.UNKNOWN)
                && versions.keySet().stream().noneMatch(other -> overlap(mount, other));
        if (isFree) {
            versions.put(mount, version);
        }
        return isFree;
    }

    public static boolean overlap(String mount, String other) {
        return isBelow(mount, other) || isBelow(other, mount);
    }

    private static boolean isBelow(String path, String mount) {
        return (path + "/").startsWith(mount + "/");
    }

    public static String firstPart(String path) {
        return path.replaceFirst("(?s)/.*", "");
    }

    /** Whether an engine of any type has this path. */
    public boolean serve(String path) {
        return versions.keySet().stream().anyMatch(mount -> isBelow(path, mount));
    }

    /** The secret at a path, with or without {@code data} after the engine; empty if no key-value engine has it. */
    public Optional<Secret> find(String path) {
        return versions.entrySet().stream()
                .filter(engine -> engine.getValue() != OTHER && isPath(path) && path.startsWith(engine.getKey() + "/"))
                .findFirst()
                .map(engine -> {
                    String name = path.substring(engine.getKey().length() + 1);
                    return new Secret(
                            engine.getKey(),
                            engine.getValue(),
                            engine.getValue() == 2 ? name.replaceFirst("^(meta)?data/", "") : name);
                });
    }

    /** The one secret that a call reads; empty if it does something else, or computes its path. */
    public Optional<Secret> find(SecretRead read) {
        return read.isComputed() || read.lists() || read.writes() ? Optional.empty() : find(read.path);
    }
}
