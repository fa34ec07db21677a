package io.nonet.scenarios.workload.internal;

import static io.nonet.scenarios.workload.internal.JobParts.text;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.consul.CheckStatus;
import io.nonet.client.consul.HealthCheck;
import io.nonet.client.consul.ServiceInstance;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.JobSpec;
import io.nonet.client.nomad.TaskState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A service in a job file, which each allocation of its group registers.
 *
 * @param task the task that the service belongs to; empty if it belongs to the group
 * @param name the name in Consul. Nomad's servers have replaced the names of job, group and task; variables that only clients know, such as
 *     <code>${meta.rack}</code>, are left
 * @param port label or number, as in the file; empty if the service has none
 * @param json the service's block in the job
 */
public record JobService(
        String group, Optional<String> task, String name, String port, List<JobCheck> checks, JsonNode json) {
    /** {@code envRe} in {@code helper/args/args.go} of Nomad 1.4.3. */
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{[A-Za-z0-9_.-]+}");

    /** Start of the ids of all services that Nomad registers; the allocation's id follows. */
    public static final String ID_PREFIX = "_nomad-task-";

    /** The end of the name and of the id of a service's sidecar in Consul. */
    public static final String SIDECAR = "-sidecar-proxy";

    private static final Pattern ID = Pattern.compile(ID_PREFIX + "([0-9a-f-]{36})-.*");

    /**
     * A job's services in Consul that stay for as long as their allocation runs. Left out are services of tasks that end earlier: those
     * with a {@code lifecycle} that are no sidecars.
     *
     * @param spec from a job file, or from Nomad
     */
    public static List<JobService> inConsul(JobSpec spec) {
        return find(spec, false, JobService::runsUntilAllocationEnds);
    }

    /** All of a job's services in Consul, also of tasks that end earlier than their allocation. */
    public static List<JobService> allInConsul(JobSpec spec) {
        return find(spec, false, task -> true);
    }

    /** A job's services of provider {@code nomad} that stay for as long as their allocation runs. */
    public static List<JobService> inNomad(JobSpec spec) {
        return find(spec, true, JobService::runsUntilAllocationEnds);
    }

    private static List<JobService> find(JobSpec spec, boolean inNomad, Predicate<JsonNode> tasks) {
        List<JobService> found = new ArrayList<>();
        String job = spec.json().path("Name").asText(spec.id());
        for (JsonNode group : JobParts.groups(spec)) {
            String name = text(group, "Name");
            services(group, inNomad).forEach(service -> found.add(of(service, job, name, Optional.empty())));
            group.path("Tasks").valueStream().filter(tasks).forEach(task -> services(task, inNomad)
                    .forEach(service -> found.add(of(service, job, name, Optional.of(text(task, "Name"))))));
        }
        return List.copyOf(found);
    }

    private static Stream<JsonNode> services(JsonNode groupOrTask, boolean inNomad) {
        return groupOrTask
                .path("Services")
                .valueStream()
                .filter(service -> text(service, "Provider").equals("nomad") == inNomad);
    }

    /** Whether a task runs for as long as its allocation: it has no {@code lifecycle}, or is a sidecar. */
    private static boolean runsUntilAllocationEnds(JsonNode task) {
        JsonNode lifecycle = task.path("Lifecycle");
        return text(lifecycle, "Hook").isEmpty() || lifecycle.path("Sidecar").asBoolean();
    }

    private static JobService of(JsonNode service, String job, String group, Optional<String> task) {
        String given = text(service, "Name");
        // In the mesh the servers replace these, too.
        String name = name(
                MeshProxy.of(service).isEmpty()
                        ? given
                        : given.replace("${NOMAD_JOB_NAME}", job).replace("${NOMAD_GROUP_NAME}", group),
                job,
                group,
                task);
        String port = MeshProxy.of(service)
                .filter(proxy -> proxy.kind() == MeshProxy.Kind.TERMINATING
                        && text(service, "PortLabel").isEmpty())
                .map(proxy -> proxy.label(name))
                .orElse(text(service, "PortLabel"));
        return new JobService(
                group,
                task,
                name,
                port,
                service.path("Checks")
                        .valueStream()
                        .map(check -> JobCheck.of(check, service, name))
                        .toList(),
                service);
    }

    /** By {@code Service.Canonicalize} in {@code api/services.go} and {@code nomad/structs/services.go} of Nomad 1.4.3. */
    private static String name(String given, String job, String group, Optional<String> task) {
        if (given.isEmpty()) {
            return job + "-" + group + task.map(own -> "-" + own).orElse("");
        }
        String owner = task.orElse("group");
        return given.replace("${JOB}", job)
                .replace("${TASKGROUP}", group)
                .replace("${TASK}", owner)
                .replace("${BASE}", job + "-" + group + "-" + owner);
    }

    public Optional<MeshProxy> proxy() {
        return MeshProxy.of(json);
    }

    public boolean has(MeshProxy.Kind kind) {
        return proxy().filter(proxy -> proxy.kind() == kind).isPresent();
    }

    /** Whether clients complete the name with values of their own. */
    public boolean hasVariableInName() {
        return VARIABLE.matcher(name).find();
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

    /** How long the service may pass after its task has died; empty if it has no check, and passes until Nomad removes it. */
    public Optional<Duration> timeToCritical() {
        return checks.stream().map(JobCheck::timeToCritical).max(Comparator.naturalOrder());
    }

    /** The path of a check that clients can request, too; empty if there is none, or clients cannot know the service's name. */
    public Optional<String> requestPath() {
        return hasVariableInName() || proxy().isPresent()
                ? Optional.empty()
                : checks.stream().flatMap(check -> check.requestPath().stream()).findFirst();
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
                && allocation.nodeName().equals(instance.node().name())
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

    /** Whether Nomad itself lists the service, and not Consul. */
    public boolean isInNomad() {
        return text(json, "Provider").equals("nomad");
    }

    /** Only its name: the headers of its checks may hold secrets. */
    @Override
    public String toString() {
        return "service " + name;
    }

    /** The id of the allocation that registered a service; empty if Nomad did not register it. */
    public static Optional<String> allocationId(String serviceId) {
        Matcher matcher = ID.matcher(serviceId);
        return matcher.matches() ? Optional.of(matcher.group(1)) : Optional.empty();
    }

    /** A regular expression for a text whose variables the client has replaced. */
    private static String pattern(String text) {
        return Stream.of(VARIABLE.split(text, -1)).map(Pattern::quote).collect(Collectors.joining(".*"));
    }

    /**
     * A check of a service in a job file.
     *
     * @param name the name in Consul; variables that only clients know are left
     * @param onUpdate which results a deployment accepts: {@code require_healthy}, {@code ignore_warnings} or {@code ignore}
     * @param cycle the longest time between two results: interval plus timeout
     * @param timeToCritical how long the check may pass after its task has died
     * @param requestPath the path that it requests, such as {@code /health}, if any client of the service can do the same
     */
    public record JobCheck(
            String name, String onUpdate, Duration cycle, Duration timeToCritical, Optional<String> requestPath) {
        /** How late a script's result may be: {@code ttlCheckBuffer} in {@code command/agent/consul/service_client.go} of Nomad 1.4.3. */
        private static final Duration SCRIPT_DELAY = Duration.ofSeconds(31);

        /**
         * Reads a check's block.
         *
         * @param service the service's JSON in the job file
         * @param serviceName the service's name in Consul
         */
        public static JobCheck of(JsonNode check, JsonNode service, String serviceName) {
            Duration cycle = Duration.ofNanos(
                    check.path("Interval").asLong() + check.path("Timeout").asLong());
            // Consul's StatusHandler reports it as critical after this number of failures; 0 means the first.
            Duration timeToCritical = cycle.multipliedBy(
                    Math.max(1, check.path("FailuresBeforeCritical").asInt()));
            boolean script = text(check, "Type").equals("script");
            String name = text(check, "Name");
            String onUpdate = text(check, "OnUpdate");
            return new JobCheck(
                    // ServiceCheck.Canonicalize in api/services.go of Nomad 1.4.3.
                    name.isEmpty() ? "service: \"" + serviceName + "\" check" : name,
                    onUpdate.isEmpty() ? text(service, "OnUpdate") : onUpdate,
                    cycle,
                    script ? timeToCritical.plus(SCRIPT_DELAY) : timeToCritical,
                    requestPath(check, text(service, "PortLabel")));
        }

        /** Whether a deployment accepts this result as healthy. */
        public boolean accepts(CheckStatus status) {
            return switch (onUpdate) {
                case "ignore" -> true;
                case "ignore_warnings" -> status == CheckStatus.PASSING || status == CheckStatus.WARNING;
                default -> status == CheckStatus.PASSING;
            };
        }

        /** Clients send plain HTTP GET requests to the service's own port, without extra headers. */
        private static Optional<String> requestPath(JsonNode check, String servicePort) {
            String port = text(check, "PortLabel");
            String method = text(check, "Method");
            boolean isRequestable = text(check, "Type").equals("http")
                    && !text(check, "Protocol").equals("https")
                    && (port.isEmpty() || port.equals(servicePort))
                    && (method.isEmpty() || method.equals("GET"))
                    && check.path("Header").isEmpty()
                    && !text(check, "Path").contains("${");
            return isRequestable ? Optional.of(text(check, "Path")) : Optional.empty();
        }
    }
}
