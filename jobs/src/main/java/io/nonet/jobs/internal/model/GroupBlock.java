package io.nonet.jobs.internal.model;

import io.nonet.topology.versions.internal.VersionFacts;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A group of a job. Where the job has a block of the same kind, such as {@code update}, the group's includes it.
 *
 * @param count the number of its instances; for a system job that on each client
 * @param mostInstances {@code max} of its block {@code scaling}
 * @param services its own, without those of its tasks
 * @param disablesLogs whether a task or proxy has {@code enabled = false} in {@code logs}
 * @param overridesScaling whether the file has a {@code count} beside a block {@code scaling}
 */
public record GroupBlock(
        Origin origin,
        String name,
        int count,
        Optional<Integer> mostInstances,
        List<Network> networks,
        List<Volume> volumes,
        EphemeralDisk disk,
        List<ServiceBlock> services,
        List<TaskBlock> tasks,
        Duration shutdownDelay,
        Strategy update,
        Strategy migrate,
        Reschedule reschedule,
        Disconnect disconnect,
        PlacementRules placement,
        boolean disablesLogs,
        boolean overridesScaling) {
    public GroupBlock {
        networks = List.copyOf(networks);
        volumes = List.copyOf(volumes);
        services = List.copyOf(services);
        tasks = List.copyOf(tasks);
    }

    /**
     * A block {@code network}.
     *
     * @param mode such as {@code bridge}; empty for the host's
     */
    public record Network(Origin origin, String mode, List<PortBlock> ports) {
        public Network {
            ports = List.copyOf(ports);
        }
    }

    /**
     * A block {@code volume}.
     *
     * @param type {@code host} or {@code csi}
     */
    public record Volume(
            Origin origin,
            String type,
            String source,
            boolean isReadOnly,
            String name,
            boolean isPerAllocation,
            boolean isSticky) {
        public boolean isCsi() {
            return type.equals("csi");
        }
    }

    public record EphemeralDisk(Origin origin, boolean isSticky, boolean migrates, int megabytes) {
        /** Whether Nomad tries to give the disk of an instance to its replacement. */
        public boolean moves() {
            return isSticky || migrates;
        }
    }

    /** Settings that the file leaves out are empty; their defaults depend on the job's type. */
    public record Reschedule(
            Origin origin,
            Optional<Boolean> isUnlimited,
            Optional<Integer> attempts,
            Optional<Duration> delay,
            Optional<Duration> interval) {
        /** Whether Nomad replaces no failed instance of a service job. */
        public boolean isOff() {
            return !isUnlimited.orElse(true) && attempts.orElse(0) == 0;
        }
    }

    /**
     * What the group does when its client is out of reach. A time that the file leaves out is zero.
     *
     * @param block by the block {@code disconnect}
     * @param older by the attributes that it replaces
     */
    public record Disconnect(Settings block, Settings older) {
        public record Settings(Duration stopAfter, Duration lostAfter, boolean replaces) {
            static final Settings NONE = new Settings(Duration.ZERO, Duration.ZERO, true);
        }

        /** The settings that this version of Nomad goes by. */
        public Settings on(String nomad) {
            Settings first = VersionFacts.DISCONNECT_BLOCK.holdsFor(nomad) ? block : Settings.NONE;
            Settings second = VersionFacts.IGNORES_OLD_DISCONNECT.holdsFor(nomad) ? Settings.NONE : older;
            return new Settings(
                    first.stopAfter.isZero() ? second.stopAfter : first.stopAfter,
                    first.lostAfter.isZero() ? second.lostAfter : first.lostAfter,
                    first.replaces && second.replaces);
        }
    }

    /** Returns its own services, and then those of its tasks. */
    public List<ServiceBlock> allServices() {
        return servicesWith(any -> true);
    }

    /** Returns the services that stay for as long as their allocation runs, in Consul or in Nomad. */
    public List<ServiceBlock> lastingServices() {
        return servicesWith(TaskBlock::lasts);
    }

    private List<ServiceBlock> servicesWith(Predicate<TaskBlock> which) {
        return Stream.concat(services.stream(), tasks.stream().filter(which).flatMap(task -> task.services().stream()))
                .toList();
    }

    /** The sidecars and gateways that Nomad adds to it. */
    public List<ProxyBlock> proxies() {
        return services.stream().flatMap(service -> service.proxy().stream()).toList();
    }

    public List<TemplateBlock> templates() {
        return tasks.stream().flatMap(task -> task.templates().stream()).toList();
    }

    /** The services that its proxies and tasks look up by a fixed name. */
    public Set<Lookup> lookups() {
        return Stream.concat(
                        proxies().stream().flatMap(proxy -> proxy.lookups().stream()),
                        tasks.stream().flatMap(task -> task.lookups().stream()))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    public boolean isInBridge() {
        return networks.stream().anyMatch(network -> network.mode().equals("bridge"));
    }

    /** Whether one of its tasks or proxies runs with this driver. */
    public boolean uses(String driver) {
        return tasks.stream().anyMatch(task -> task.driver().equals(driver))
                || (driver.equals("docker") && proxies().stream().anyMatch(ProxyBlock::runsInDocker));
    }

    public boolean usesVault() {
        return tasks.stream().anyMatch(TaskBlock::usesVault);
    }

    /** Returns the ports of its networks, without those of its tasks. */
    public List<PortBlock> ports() {
        return networks.stream().flatMap(network -> network.ports().stream()).toList();
    }

    /** The number that a port has inside its network; its label if only the allocation knows that. */
    public String innerPort(String label) {
        return ports().stream()
                .filter(port -> port.label().equals(label))
                .flatMap(port -> Stream.of(port.to(), port.number()))
                .filter(number -> number > 0)
                .findFirst()
                .map(String::valueOf)
                .orElse(label);
    }

    /** Whether one of its tasks is in a network that it shares neither with its host nor with the group. */
    public boolean isolates(TaskBlock task) {
        return task.driver().equals("docker")
                && !task.networkMode().equals("host")
                && !(task.networkMode().isEmpty() && isInBridge());
    }

    /** The names of its host volumes on the clients. */
    public List<String> hostVolumes() {
        return volumes.stream()
                .filter(volume -> !volume.isCsi())
                .flatMap(volume -> namesOf(volume).stream())
                .distinct()
                .toList();
    }

    /** With {@code per_alloc}, each instance has a volume of its own, such as {@code data[0]}. */
    public List<String> namesOf(Volume volume) {
        return volume.isPerAllocation()
                ? IntStream.range(0, Math.min(count, 1000))
                        .mapToObj(number -> volume.source() + "[" + number + "]")
                        .toList()
                : List.of(volume.source());
    }

    /** The absolute paths that its Docker tasks bind, unless the client completes them. */
    public List<String> boundPaths() {
        return tasks.stream()
                .filter(task -> task.driver().equals("docker"))
                .flatMap(task -> task.mounts().stream())
                .filter(mount -> mount.block().isEmpty() || mount.isBind())
                .map(TaskBlock.Mount::source)
                .filter(path -> path.startsWith("/") && !path.contains("${"))
                .map(Mounts::normalize)
                .distinct()
                .toList();
    }

    /** Returns {@code min_healthy_time} of its {@code update}, or else Nomad's default. */
    public Duration minHealthyTime() {
        return update.minHealthyTime().orElse(Strategy.MIN_HEALTHY_TIME);
    }
}
