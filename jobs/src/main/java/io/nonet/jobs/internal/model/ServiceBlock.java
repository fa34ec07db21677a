package io.nonet.jobs.internal.model;

import io.nonet.client.consul.HealthCheck;
import io.nonet.client.consul.ServiceInstance;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.TaskState;
import io.nonet.jobs.internal.values.Hidden;
import io.nonet.topology.internal.ConsulNames;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A service in a job file, which each allocation of its group registers.
 *
 * @param job the job's id
 * @param task the task that the service belongs to; empty if it belongs to the group
 * @param name the name in Consul. Nomad's servers have replaced the names of job, group and task; variables that only clients know, such as
 *     <code>${meta.rack}</code>, are left
 * @param port label or number, as in the file; empty if the service has none
 * @param isInNomad whether Nomad itself lists the service, and not Consul
 * @param usesConnect whether it is in the mesh, with a proxy or natively
 * @param hasAddress whether the file gives it one
 * @param isAtHost whether it and its checks have the host's address, and neither one from the file nor that of a container
 * @param isBehindTraefik whether its tags ask Traefik for a route
 * @param texts all in its block
 */
public record ServiceBlock(
        Origin origin,
        String job,
        String group,
        Optional<String> task,
        String name,
        String port,
        boolean isInNomad,
        Hidden<List<String>> tags,
        List<CheckBlock> checks,
        Optional<ProxyBlock> proxy,
        boolean usesConnect,
        boolean hasAddress,
        boolean isAtHost,
        boolean hasIdentity,
        boolean isBehindTraefik,
        Hidden<List<String>> texts) {
    /** Start of the ids of all services that Nomad registers; the allocation's id follows. */
    public static final String ID_PREFIX = "_nomad-task-";

    /** The end of the name and of the id of a service's sidecar in Consul. */
    public static final String SIDECAR = "-sidecar-proxy";

    private static final Pattern ID = Pattern.compile(ID_PREFIX + "([0-9a-f-]{36})-.*");

    public ServiceBlock {
        checks = List.copyOf(checks);
    }

    public boolean has(ProxyBlock.Kind kind) {
        return proxy().filter(proxy -> proxy.kind() == kind).isPresent();
    }

    /** Whether clients complete the name with values of their own. */
    public boolean hasVariableInName() {
        return Variables.PATTERN.matcher(name).find();
    }

    /** Whether the only variable in its name is the index of the allocation. */
    public boolean namesEachInstance() {
        return hasVariableInName()
                && !Variables.PATTERN.matcher(nameOfInstance(0)).find();
    }

    /** The name that the allocation of this index registers. */
    public String nameOfInstance(int index) {
        return Variables.resolve(name, Map.of("NOMAD_ALLOC_INDEX", Integer.toString(index)));
    }

    public boolean mayBeNamed(String nameInConsul) {
        return Pattern.matches(pattern(name), nameInConsul);
    }

    /** Whether a deployment accepts this result as healthy. Checks that are not in the file, such as the node's, must pass. */
    public boolean accepts(HealthCheck result) {
        return checks.stream()
                .filter(check -> Pattern.matches(pattern(check.name()), result.name()))
                .findFirst()
                .map(check -> check.accepts(result.status()))
                .orElse(result.isPassing());
    }

    /** Whether an allocation should have registered the service: it is of the same group, and the service's task runs. */
    public boolean isExpectedFrom(Allocation allocation) {
        return allocation.taskGroup().equals(group)
                && task.map(allocation.taskStates()::get)
                        .map(TaskState::state)
                        .map("running"::equals)
                        .orElse(task.isEmpty());
    }

    /** The label or number of the port that one of its checks asks. */
    public String portOf(CheckBlock check) {
        return check.port().isEmpty() ? port : check.port();
    }

    /** How long the service may pass after its task has died; empty if it has no check, and passes until Nomad removes it. */
    public Optional<Duration> timeToCritical() {
        return checks.stream().map(CheckBlock::timeToCritical).max(Comparator.naturalOrder());
    }

    /**
     * Whether an instance in Consul is this service of this allocation.
     *
     * <p>The instance's id tells: {@code MakeAllocServiceID} in {@code client/serviceregistration/id.go} of Nomad 1.4.3. Variables in name
     * or port match any text.
     */
    public boolean matches(ServiceInstance instance, Allocation allocation) {
        return hasId(instance, allocation, "");
    }

    /**
     * Whether an instance is the sidecar proxy that Consul's agent registers for this service: {@code sidecarIDFromServiceID} in {@code
     * agent/structs/structs.go} of Consul 1.14.3.
     */
    public boolean matchesProxy(ServiceInstance instance, Allocation allocation) {
        return hasId(instance, allocation, SIDECAR);
    }

    private boolean hasId(ServiceInstance instance, Allocation allocation, String suffix) {
        return allocation.taskGroup().equals(group)
                && allocation
                        .nodeName()
                        .equals(ConsulNames.nodeOf(instance.node().name()))
                && Pattern.matches(
                        Pattern.quote(ID_PREFIX + allocation.id()) + endOfId() + suffix,
                        instance.service().id());
    }

    /** Whether an instance with this id, in Consul or in Nomad, is this service of some allocation, or its sidecar. */
    public boolean hasId(String serviceId) {
        return Pattern.matches(ID_PREFIX + "[0-9a-f-]{36}" + endOfId() + "(" + SIDECAR + ")?", serviceId);
    }

    private String endOfId() {
        return Pattern.quote("-" + task.orElse("group-" + group) + "-") + pattern(name) + "-" + pattern(port);
    }

    /** The id of the allocation that registered a service; empty if Nomad did not register it. */
    public static Optional<String> allocationId(String serviceId) {
        Matcher matcher = ID.matcher(serviceId);
        return matcher.matches() ? Optional.of(matcher.group(1)) : Optional.empty();
    }

    /** A regular expression for a text whose variables the client has replaced. */
    private static String pattern(String text) {
        return Stream.of(Variables.PATTERN.split(text, -1)).map(Pattern::quote).collect(Collectors.joining(".*"));
    }

    @Override
    public String toString() {
        return "service " + name;
    }

    /** Whether a lookup of this name, in Consul or in Nomad, finds the service. */
    public boolean isFoundBy(Lookup lookup) {
        return isInNomad() == lookup.inNomad() && mayBeNamed(lookup.service());
    }
}
