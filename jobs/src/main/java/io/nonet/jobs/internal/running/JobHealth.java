package io.nonet.jobs.internal.running;

import io.nonet.client.ClientException;
import io.nonet.client.consul.HealthCheck;
import io.nonet.client.consul.ServiceInstance;
import io.nonet.client.nomad.Allocation;
import io.nonet.jobs.internal.health.ClientView;
import io.nonet.jobs.internal.model.ProxyBlock;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.scenarios.workload.AllocationHealth;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.internal.ConsulNames;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks Consul and Nomad how a job's allocations and services are at this moment. */
record JobHealth(SubmittedJob job) {
    private static final Duration TO_ANSWER = Duration.ofSeconds(1);

    List<AllocationHealth> ofAllocations() {
        return ofAllocations(instance -> instance);
    }

    /**
     * Returns the health of the allocations, with the output of each failing check. Consul's servers get that only every five minutes while
     * its status stays the same.
     */
    List<AllocationHealth> withOutputs() {
        return ofAllocations(this::withOutputs);
    }

    private ServiceInstance withOutputs(ServiceInstance instance) {
        List<HealthCheck> failing =
                instance.checks().stream().filter(check -> !check.isPassing()).toList();
        Optional<NodeSpec> node = job.cluster().topology().nomadClients().stream()
                .filter(client ->
                        client.name().equals(ConsulNames.nodeOf(instance.node().name())))
                .findFirst();
        if (node.isEmpty()
                || failing.isEmpty()
                || failing.stream().anyMatch(check -> check.serviceId().isEmpty())) {
            return instance;
        }
        try {
            Map<String, HealthCheck> own = job.cluster()
                    .consul(node.get())
                    .withCallTimeout(TO_ANSWER)
                    .services()
                    .checks();
            return new ServiceInstance(
                    instance.node(),
                    instance.service(),
                    instance.checks().stream()
                            .map(check -> Optional.ofNullable(own.get(check.checkId()))
                                    .filter(same -> same.status() == check.status())
                                    .orElse(check))
                            .toList());
        } catch (ClientException e) {
            e.throwIfIncompleteAnswer();
            return instance;
        }
    }

    private List<AllocationHealth> ofAllocations(UnaryOperator<ServiceInstance> completion) {
        List<ServiceBlock> inConsul = job.model().servicesInConsul();
        List<ServiceBlock> inNomad = job.model().servicesInNomad();
        List<ServiceInstance> instances = inConsul.stream()
                .flatMap(service -> namesInConsul(service).stream()
                        .flatMap(name -> service.has(ProxyBlock.Kind.PROXY)
                                ? Stream.of(name, name + ServiceBlock.SIDECAR)
                                : Stream.of(name)))
                .distinct()
                .flatMap(name -> job.cluster().consul().health().service(name).stream())
                .map(completion)
                .toList();
        // The servers report their allocations as healthy for some more seconds.
        ClientView faults = ClientView.ofFaults(job.cluster(), job.cluster().machines(), job.model());
        return job.allocations().stream()
                .map(allocation -> allocation.isRunning() && faults.isOff(allocation)
                        ? new AllocationHealth(allocation, List.of("its machine is off"))
                        : Shortcomings.of(job.nomad(), allocation, inConsul, instances, inNomad))
                .toList();
    }

    private Collection<String> namesInConsul(ServiceBlock service) {
        return service.hasVariableInName()
                ? job.cluster().consul().catalog().services().keySet().stream()
                        .filter(service::mayBeNamed)
                        .toList()
                : List.of(service.name());
    }

    Set<String> servicesDown() {
        List<ServiceBlock> inConsul = job.model().servicesInConsul();
        List<ServiceBlock> inNomad = job.model().servicesInNomad();
        List<String> healthyGroups = inNomad.isEmpty()
                ? List.of()
                : job.healthy().stream().map(Allocation::taskGroup).toList();
        Set<String> down = Stream.concat(inConsul.stream(), inNomad.stream())
                .map(ServiceBlock::name)
                .collect(Collectors.toCollection(TreeSet::new));
        List<Allocation> allocations = inConsul.isEmpty() ? List.of() : job.allocations();
        inConsul.stream()
                .filter(service -> hasPassingInstance(service, allocations))
                .forEach(service -> down.remove(service.name()));
        inNomad.stream()
                .filter(service -> healthyGroups.contains(service.group()))
                .forEach(service -> down.remove(service.name()));
        return down;
    }

    /** Only instances of these allocations count: a name with a variable also matches other services. */
    private boolean hasPassingInstance(ServiceBlock service, List<Allocation> allocations) {
        return namesInConsul(service).stream()
                .flatMap(name -> job.cluster().consul().health().passing(name).stream())
                .anyMatch(instance -> allocations.stream().anyMatch(one -> service.matches(instance, one)));
    }
}
