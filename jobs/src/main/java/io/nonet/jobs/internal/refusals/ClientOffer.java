package io.nonet.jobs.internal.refusals;

import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.Origin;
import io.nonet.jobs.internal.model.PlacementRules;
import io.nonet.jobs.internal.model.PortBlock;
import io.nonet.jobs.internal.model.ProxyBlock;
import io.nonet.jobs.internal.placement.ClientProperties;
import io.nonet.jobs.internal.placement.Constraint;
import io.nonet.jobs.internal.placement.GroupClaim;
import io.nonet.topology.Agent;
import io.nonet.topology.ClientSettings;
import io.nonet.topology.Driver;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.EffectiveSettings;
import io.nonet.topology.profiles.internal.AgentProfiles;
import io.nonet.topology.profiles.internal.WithheldSettings;
import io.nonet.topology.settings.internal.AgentSetting;
import io.nonet.topology.settings.internal.AgentSettings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Tells whether a Nomad client with the user's own configuration ({@code --like}) would be feasible for a job. It follows
 * {@code scheduler/feasible.go} of Nomad 1.6.3.
 */
public final class ClientOffer {
    /** The attributes that a client has only with a setting. */
    private static final Map<String, String> SWITCHED = Map.of(
            "attr.driver.docker.volumes.enabled", TaskRules.VOLUMES,
            "attr.driver.docker.privileged.enabled", TaskRules.PRIVILEGED);

    private static final Pattern PORT_RANGE = Pattern.compile("(\\d{1,5})(?:\\s*-\\s*(\\d{1,5}))?");

    /** {@code DefaultMinDynamicPort} and {@code DefaultMaxDynamicPort} of Nomad. */
    private static final long FIRST_DYNAMIC_PORT = 20_000;

    private static final long LAST_DYNAMIC_PORT = 32_000;

    private static final Resource MEMORY =
            new Resource("MB", "client.memory_total_mb", "client.reserved.memory", ClientSettings::memory);
    private static final Resource CPU =
            new Resource("MHz", "client.cpu_total_compute", "client.reserved.cpu", ClientSettings::cpu);

    /** A resource of a client, and its keys. */
    private record Resource(String unit, String total, String reserved, Function<ClientSettings, OptionalInt> size) {}

    private final Topology topology;
    private final NodeSpec client;
    private final AgentSettings settings;
    /** Without what Nonet adds, such as the ports that it reserves for itself. */
    private final AgentSettings stated;

    ClientOffer(Topology topology, NodeSpec client) {
        this.topology = topology;
        this.client = client;
        this.settings = EffectiveSettings.of(topology, client, Agent.NOMAD);
        this.stated = EffectiveSettings.fromUser(topology, client, Agent.NOMAD);
    }

    /** Whether agents' files decide a property. Others, such as the host's name, belong to the machine. */
    public static boolean isInFiles(String property) {
        return SWITCHED.containsKey(property)
                || driverOf(property).isPresent()
                || !(ClientProperties.needsMeta(property) || property.matches("meta\\.(connect|stand-in)\\..*"));
    }

    /** Whether all clients let containers mount what is outside of their allocation. */
    public static boolean allowVolumes(Topology topology) {
        return topology.nomadClients().stream()
                .allMatch(client ->
                        EffectiveSettings.of(topology, client, Agent.NOMAD).isOn(TaskRules.VOLUMES, false));
    }

    private static Optional<Driver> driverOf(String property) {
        return Stream.of(Driver.values())
                .filter(driver -> property.equals("attr.driver." + driver.label()))
                .findFirst();
    }

    /** Why Nomad places no instance of a group here. */
    List<Objection> objections(JobModel job, GroupBlock group, Set<String> addedVolumes) {
        List<Objection> found = new ArrayList<>();
        BiConsumer<Origin, Optional<String>> add =
                (block, words) -> words.ifPresent(text -> found.add(new Objection(block, text)));
        for (Constraint constraint : Constraint.onClients(group)) {
            Origin block = group.placement().constraints().stream()
                    .filter(rule -> Constraint.of(rule).equals(constraint))
                    .map(PlacementRules.Rule::origin)
                    .findFirst()
                    .orElse(job.origin());
            add.accept(block, against(constraint).map(("the job asks for " + constraint + ", and ")::concat));
        }
        group.tasks().forEach(task -> add.accept(task.origin(), againstDriver(task.name(), task.driver())));
        group.proxies().stream()
                .filter(ProxyBlock::runsInDocker)
                .forEach(proxy -> add.accept(proxy.origin(), againstDriver(proxy.taskName(), "docker")));
        for (GroupBlock.Volume volume : group.volumes()) {
            if (!volume.isCsi() && !addedVolumes.containsAll(group.namesOf(volume))) {
                add.accept(volume.origin(), against(group, volume));
            }
        }
        GroupClaim claim = new GroupClaim(job, group);
        claim.ports().forEach(port -> add.accept(port.origin(), against(port)));
        add.accept(group.origin(), whyNoMoreThan(0, claim).map(("group " + group.name() + " asks for ")::concat));
        return found;
    }

    private Optional<String> against(Constraint constraint) {
        String property = constraint.property().orElseThrow();
        if (!isInFiles(property)) {
            return Optional.empty();
        }
        Optional<Driver> driver = driverOf(property);
        if (driver.isPresent()) {
            boolean isOn = topology.drivers(client).contains(driver.get());
            return constraint.holds(isOn ? Optional.of("1") : Optional.empty())
                    ? Optional.empty()
                    : Optional.of(
                            isOn
                                    ? "they have that driver"
                                    : "that driver " + whyOff(driver.get().label()));
        }
        String key = keyOf(property);
        Optional<String> value = settings.text(key).or(() -> ClientProperties.usual(property));
        if (value.filter(text -> text.startsWith(WithheldSettings.MASK)).isPresent()) {
            // A running cluster no longer has the stated value.
            Optional<String> stated = Optional.ofNullable(
                    AgentProfiles.of(topology).orElseThrow().withheld(client).get(key));
            return stated.filter(any -> !constraint.holds(stated)).map(any -> "their " + key + " has another value");
        }
        Optional<String> announced = value;
        if (SWITCHED.containsKey(property)) {
            announced = value.filter("true"::equals);
        } else if (property.equals(ClientProperties.CLASS)) {
            announced = Optional.of(value.orElse(""));
        }
        return constraint.holds(announced)
                ? Optional.empty()
                : Optional.of("their " + key + " is " + value.orElse("not set"));
    }

    /** The agent's setting behind a property, such as {@code client.meta.rack}. */
    public static String keyOf(String property) {
        return switch (property) {
            case Constraint.DATACENTER -> "datacenter";
            case ClientProperties.CLASS -> "client.node_class";
            case Constraint.POOL -> "client.node_pool";
            default -> SWITCHED.getOrDefault(property, "client." + property);
        };
    }

    /** Whether a machine has any other driver than Nonet's own is not in its files. */
    private Optional<String> againstDriver(String task, String driver) {
        boolean isOff = Stream.of(Driver.values())
                .anyMatch(known -> known.label().equals(driver)
                        && !topology.drivers(client).contains(known));
        return isOff
                ? Optional.of("task " + task + " has the driver " + driver + ", which " + whyOff(driver))
                : Optional.empty();
    }

    private static String whyOff(String driver) {
        return driver.equals("raw_exec")
                ? "needs plugin.raw_exec.config.enabled = true"
                : "driver.allowlist or driver.denylist in client.options turns off";
    }

    /** With {@code per_alloc} a client needs the volume of any one instance. */
    private Optional<String> against(GroupBlock group, GroupBlock.Volume volume) {
        List<String> keys = group.namesOf(volume).stream()
                .map("client.host_volume."::concat)
                .toList();
        List<String> offered = keys.stream()
                .filter(key -> settings.text(key + ".path").isPresent())
                .toList();
        if (offered.isEmpty()) {
            return Optional.of("group " + group.name() + " mounts the host volume " + volume.source()
                    + ", and they have no " + keys.get(0));
        }
        return !volume.isReadOnly() && offered.stream().allMatch(key -> settings.isOn(key + ".read_only", false))
                ? Optional.of("group " + group.name() + " writes to the host volume " + volume.source() + ", and their "
                        + offered.get(0) + ".read_only is true")
                : Optional.empty();
    }

    private Optional<String> against(PortBlock port) {
        String network = "client.host_network." + port.hostNetwork();
        if (port.namesHostNetwork()
                && Stream.of(".cidr", ".interface")
                        .allMatch(key -> settings.text(network + key).isEmpty())) {
            return Optional.of("port " + port.label() + " is on the host network " + port.hostNetwork()
                    + ", and they have no " + network);
        }
        if (!port.isStatic()) {
            return whyNoDynamicPort().map(words -> "port " + port.label() + " is dynamic, and " + words);
        }
        return reservations().stream()
                .filter(key -> isAmong(port.number(), stated.text(key).orElse("")))
                .min(Comparator.comparing(key -> isOfOtherNetwork(key, network)))
                .map(key -> "port " + port.label() + " has the static number " + port.number() + ", which is in their "
                        + key
                        + (isOfOtherNetwork(key, network)
                                ? ". Nomad reserves it on each address in that network, and here all networks of a client share one address"
                                : ""));
    }

    /** The keys that reserve ports. Nomad keeps one list for each address, whichever networks it is in. */
    private List<String> reservations() {
        return stated.all().stream()
                .map(AgentSetting::key)
                .filter(key -> key.matches("client\\.(reserved|host_network\\..+)\\.reserved_ports"))
                .distinct()
                .toList();
    }

    private static boolean isOfOtherNetwork(String key, String network) {
        return key.startsWith("client.host_network.") && !key.equalsIgnoreCase(network + ".reserved_ports");
    }

    private Optional<String> whyNoDynamicPort() {
        long first = number("client.min_dynamic_port").orElse(FIRST_DYNAMIC_PORT);
        long last = number("client.max_dynamic_port").orElse(LAST_DYNAMIC_PORT);
        List<String> keys = reservations();
        String reserved =
                keys.stream().flatMap(key -> stated.text(key).stream()).collect(Collectors.joining(","));
        if (keys.isEmpty() || LongStream.rangeClosed(first, last).anyMatch(port -> !isAmong((int) port, reserved))) {
            return Optional.empty();
        }
        return Optional.of("all ports from " + first + " to " + last + " are in their " + String.join(" or ", keys));
    }

    /** How many instances of a group the stated memory and CPU have room for. */
    long room(GroupClaim claim) {
        return Math.min(room(MEMORY, claim.leastMegabytes()), room(CPU, claim.leastMegahertz()));
    }

    private long room(Resource resource, long asked) {
        return offered(resource).map(free -> free / Math.max(1, asked)).orElse((long) Integer.MAX_VALUE);
    }

    /** Empty if the files leave the size of the machine open. Nonet may then have chosen one for the jobs. */
    private Optional<Long> offered(Resource resource) {
        OptionalInt total = resource.size().apply(client.client());
        boolean isStated = AgentProfiles.of(topology).orElseThrow().profiles().stream()
                .flatMap(kind -> kind.nodes().stream())
                .anyMatch(node -> resource.size().apply(node.client()).equals(total));
        return total.isPresent() && isStated
                ? Optional.of(Math.max(
                        0, total.getAsInt() - number(resource.reserved()).orElse(0L)))
                : Optional.empty();
    }

    /** Why a client has room for no more than this many instances of a group. */
    Optional<String> whyNoMoreThan(long instances, GroupClaim claim) {
        return whyNoMoreThan(instances, MEMORY, claim.leastMegabytes())
                .or(() -> whyNoMoreThan(instances, CPU, claim.leastMegahertz()));
    }

    private Optional<String> whyNoMoreThan(long instances, Resource resource, long asked) {
        if (room(resource, asked) > instances) {
            return Optional.empty();
        }
        return Optional.of("%d %s, and their %s%s leaves %d"
                .formatted(
                        asked,
                        resource.unit(),
                        resource.total(),
                        number(resource.reserved()).isPresent() ? " without " + resource.reserved() : "",
                        offered(resource).orElseThrow()));
    }

    /** Empty unless the user's files have a number above 0. */
    private Optional<Long> number(String key) {
        return stated.text(key).filter(text -> text.matches("[1-9]\\d{0,8}")).map(Long::valueOf);
    }

    private static boolean isAmong(int port, String ranges) {
        return PORT_RANGE
                .matcher(ranges)
                .results()
                .anyMatch(range -> Integer.parseInt(range.group(1)) <= port
                        && port <= Integer.parseInt(range.group(range.group(2) == null ? 1 : 2)));
    }
}
