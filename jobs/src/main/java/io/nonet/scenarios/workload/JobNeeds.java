package io.nonet.scenarios.workload;

import io.nonet.jobs.internal.input.Maps;
import io.nonet.jobs.internal.input.ValuesFile;
import io.nonet.jobs.internal.model.Mounts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What a job needs in the cluster, such as Consul keys and host volumes. It is set up before the job is planned. Keys and variables are
 * removed when the cluster's state is reset after a test; settings of clients stay.
 *
 * @param consulKeys values by path
 * @param nomadVariables items by path, in the job's namespace
 * @param hostVolumes folders by the name of a host volume, or by the absolute path that a task binds; the clients get a copy. An empty path makes an empty one, as for those that are not given
 * @param registry where the clients' Docker engines get images
 * @param dispatch meta and payload for a parameterized job
 * @param sharing which clients have a host volume or a bound path; by default each has its own, but only one has the host volume of a single instance
 * @param standIns whether stand-ins run in place of the tasks, and placeholders in place of missing values; needs a cluster that is offline
 */
public record JobNeeds(
        Map<String, String> consulKeys,
        Map<String, Map<String, String>> nomadVariables,
        Map<String, Path> hostVolumes,
        Registry registry,
        Dispatch dispatch,
        Map<String, Sharing> sharing,
        boolean standIns,
        VaultNeeds vault,
        MeshNeeds mesh) {
    public static final JobNeeds NONE = new JobNeeds(
            Map.of(),
            Map.of(),
            Map.of(),
            new Registry(Optional.empty(), Optional.empty(), Optional.empty()),
            new Dispatch(Map.of(), Optional.empty()),
            Map.of(),
            false,
            VaultNeeds.NONE,
            MeshNeeds.NONE);

    public static final Path EMPTY = Path.of("");
    /** @throws JobFileException if the name of a host volume has other characters than allowed */
    public JobNeeds {
        consulKeys = Map.copyOf(consulKeys);
        nomadVariables = Map.copyOf(nomadVariables);
        hostVolumes = Map.copyOf(hostVolumes);
        sharing = Map.copyOf(sharing);
        hostVolumes.keySet().forEach(JobNeeds::requireVolumeName);
        sharing.forEach((name, kind) -> {
            requireVolumeName(name);
            if (name.startsWith("/") && kind == Sharing.ONE) {
                throw new JobFileException("Path " + name
                        + ": expected each or shared, found one; only a host volume keeps a job on one client");
            }
        });
    }

    public static void requireVolumeName(String name) {
        if (!name.matches("[A-Za-z0-9_-][A-Za-z0-9_.-]*(\\[\\d+])?|/\\P{Cc}+")) {
            throw new JobFileException("Host volume '" + name
                    + "': expected a name of letters, digits, dots, dashes and underscores, or an absolute path");
        }
    }

    public JobNeeds withConsulKey(String path, String value) {
        return withConsulKeys(Map.of(path, value));
    }

    /**
     * Adds Consul keys from a file: lines {@code PATH=VALUE}, or the output of {@code consul kv export}.
     *
     * @throws JobFileException if the file has another format
     */
    public JobNeeds withConsulKeys(Path file) {
        return withConsulKeys(new ValuesFile(JobFileException::new).consulKeys(file));
    }

    public JobNeeds withConsulKeys(Map<String, String> more) {
        return new JobNeeds(
                Maps.merged(consulKeys, more),
                nomadVariables,
                hostVolumes,
                registry,
                dispatch,
                sharing,
                standIns,
                vault,
                mesh);
    }

    /**
     * Adds an item to a Nomad variable.
     *
     * @param path such as {@code nomad/jobs/shop}
     */
    public JobNeeds withNomadVariable(String path, String item, String value) {
        return withNomadVariables(Map.of(path, Map.of(item, value)));
    }

    /**
     * Adds Nomad variables from a file: lines {@code PATH/ITEM=VALUE}, or the output of {@code nomad var get -out json}.
     *
     * @throws JobFileException if the file has another format
     */
    public JobNeeds withNomadVariables(Path file) {
        return withNomadVariables(new ValuesFile(JobFileException::new).nomadVariables(file));
    }

    public JobNeeds withNomadVariables(Map<String, Map<String, String>> more) {
        Map<String, Map<String, String>> all = new LinkedHashMap<>(nomadVariables);
        more.forEach((path, items) -> all.merge(path, items, Maps::merged));
        return new JobNeeds(consulKeys, all, hostVolumes, registry, dispatch, sharing, standIns, vault, mesh);
    }

    /**
     * Adds a host volume. The clients that have it get a copy of the folder; an empty path makes an empty volume.
     *
     * @throws JobFileException if the folder does not exist
     */
    public JobNeeds withHostVolume(String name, Path folder) {
        if (!folder.equals(EMPTY) && !Files.isDirectory(folder)) {
            throw new JobFileException(folder + ": expected a folder for host volume " + name + ", found none");
        }
        return new JobNeeds(
                consulKeys,
                nomadVariables,
                Maps.merged(hostVolumes, Map.of(Mounts.normalize(name), folder)),
                registry,
                dispatch,
                sharing,
                standIns,
                vault,
                mesh);
    }

    public JobNeeds withRegistry(Registry access) {
        return new JobNeeds(consulKeys, nomadVariables, hostVolumes, access, dispatch, sharing, standIns, vault, mesh);
    }

    public JobNeeds withDispatch(Dispatch newDispatch) {
        return new JobNeeds(
                consulKeys, nomadVariables, hostVolumes, registry, newDispatch, sharing, standIns, vault, mesh);
    }

    /** Says which clients have a host volume, or a path that a task binds. */
    public JobNeeds withSharing(String name, Sharing kind) {
        return new JobNeeds(
                consulKeys,
                nomadVariables,
                hostVolumes,
                registry,
                dispatch,
                Maps.merged(sharing, Map.of(Mounts.normalize(name), kind)),
                standIns,
                vault,
                mesh);
    }

    public JobNeeds withStandIns() {
        return new JobNeeds(consulKeys, nomadVariables, hostVolumes, registry, dispatch, sharing, true, vault, mesh);
    }

    public JobNeeds withVault(VaultNeeds needs) {
        return new JobNeeds(
                consulKeys, nomadVariables, hostVolumes, registry, dispatch, sharing, standIns, needs, mesh);
    }

    public JobNeeds withMesh(MeshNeeds needs) {
        return new JobNeeds(
                consulKeys, nomadVariables, hostVolumes, registry, dispatch, sharing, standIns, vault, needs);
    }

    /** What was asked for, or else {@code EACH}; Nonet may then put the host volume of a single instance on one client. */
    public Sharing sharingOf(String name) {
        return sharing.getOrDefault(name, Sharing.EACH);
    }

    /** Names only: values may be secrets. */
    @Override
    public String toString() {
        return "JobNeeds[consulKeys=" + consulKeys.keySet() + ", nomadVariables=" + nomadVariables.keySet()
                + ", hostVolumes=" + hostVolumes.keySet() + "]";
    }

    /** Which clients have a volume. */
    public enum Sharing {
        /** Each has a copy of its own. */
        EACH,
        /** Only one client has the volume, so the groups that mount it run there. */
        ONE,
        /** All have the same folder, as with NFS. */
        SHARED
    }

    /**
     * How the clients' Docker engines get images.
     *
     * @param mirror a mirror of Docker Hub, such as {@code https://mirror.example}
     * @param login the file that {@code docker login} writes, {@code ~/.docker/config.json}
     * @param proxy for HTTP and HTTPS, such as {@code http://proxy.example:3128}
     */
    public record Registry(Optional<String> mirror, Optional<Path> login, Optional<String> proxy) {
        public boolean isGiven() {
            return mirror.isPresent() || login.isPresent() || proxy.isPresent();
        }

        /** Shows only the login file: the URLs may contain passwords. */
        @Override
        public String toString() {
            return "Registry[login=" + login + "]";
        }
    }

    /** The meta and the payload that a parameterized job is dispatched with. */
    public record Dispatch(Map<String, String> meta, Optional<Path> payload) {
        public Dispatch {
            meta = Map.copyOf(meta);
        }

        /** Names only: values may be secrets. */
        @Override
        public String toString() {
            return "Dispatch[meta=" + meta.keySet() + ", payload=" + payload + "]";
        }
    }
}
