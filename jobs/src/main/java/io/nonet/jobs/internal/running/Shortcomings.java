package io.nonet.jobs.internal.running;

import io.nonet.client.consul.ServiceInstance;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.AllocationCheck;
import io.nonet.client.nomad.NomadClient;
import io.nonet.jobs.internal.model.ProxyBlock;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.scenarios.workload.AllocationHealth;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Finds what keeps an allocation from being healthy. */
final class Shortcomings {
    private Shortcomings() {}

    /**
     * Checks an allocation of a job.
     *
     * @param inConsul the job's services in Consul, of all groups
     * @param instances all instances of these services
     * @param inNomad the job's services of provider {@code nomad}, of all groups
     */
    static AllocationHealth of(
            NomadClient nomad,
            Allocation allocation,
            List<ServiceBlock> inConsul,
            List<ServiceInstance> instances,
            List<ServiceBlock> inNomad) {
        List<String> shortcomings = new ArrayList<>();
        if (!allocation.isRunning()) {
            shortcomings.add(allocation.clientStatus() + taskEvents(allocation));
        }
        if (!allocation.desiredStatus().equals("run")) {
            shortcomings.add("desired status " + allocation.desiredStatus());
        }
        inConsul.stream()
                .filter(service -> service.group().equals(allocation.taskGroup()))
                .forEach(service -> shortcomings.addAll(consulShortcomings(allocation, service, instances)));
        shortcomings.addAll(nomadShortcomings(nomad, allocation, inNomad));
        return new AllocationHealth(allocation, shortcomings);
    }

    private static List<String> consulShortcomings(
            Allocation allocation, ServiceBlock service, List<ServiceInstance> instances) {
        List<ServiceInstance> own = instances.stream()
                .filter(instance -> service.matches(instance, allocation))
                .toList();
        if (own.isEmpty()) {
            return List.of("service " + service.name() + " is not in Consul");
        }
        if (own.stream().anyMatch(instance -> instance.checks().stream().allMatch(service::accepts))) {
            // Its other check only repeats those of the service.
            boolean lacksSidecar = service.has(ProxyBlock.Kind.PROXY)
                    && instances.stream()
                            .noneMatch(proxy -> service.matchesProxy(proxy, allocation)
                                    && proxy.checks().stream()
                                            .allMatch(check -> check.isPassing()
                                                    || check.name().contains("Aliasing")));
            return lacksSidecar ? List.of("the sidecar of service " + service.name() + " does not listen") : List.of();
        }
        return own.stream()
                .map(instance -> "service " + service.name() + " does not pass: " + failingChecks(instance, service))
                .toList();
    }

    private static String taskEvents(Allocation allocation) {
        String events = allocation.taskStates().entrySet().stream()
                .flatMap(task -> TaskCauses.cause(task.getValue()).stream()
                        .map(event -> task.getKey() + " " + event.type() + ": " + event.displayMessage()))
                .sorted()
                .collect(Collectors.joining("; "));
        return events.isEmpty() ? "" : " (" + events + ")";
    }

    private static String failingChecks(ServiceInstance instance, ServiceBlock service) {
        return instance.checks().stream()
                .filter(check -> !service.accepts(check))
                .map(check -> check.name() + " is " + check.status().label()
                        + (check.output().isBlank() ? "" : ": " + check.output().strip()))
                .collect(Collectors.joining("; "));
    }

    /** Missing and bad results of the checks that Nomad itself runs, for services of provider {@code nomad}. */
    private static List<String> nomadShortcomings(
            NomadClient nomad, Allocation allocation, List<ServiceBlock> services) {
        // A deployment waits for the same number.
        long expected = services.stream()
                .filter(service -> service.group().equals(allocation.taskGroup()))
                .flatMap(service -> service.checks().stream())
                .filter(check -> !check.onUpdate().equals("ignore"))
                .count();
        if (expected == 0 || !allocation.isRunning()) {
            return List.of();
        }
        List<AllocationCheck> results = nomad.allocations().checks(allocation.id()).stream()
                .filter(result -> !result.mode().equals("readiness"))
                .toList();
        List<String> shortcomings = new ArrayList<>();
        if (results.size() < expected) {
            shortcomings.add((expected - results.size()) + " of " + expected + " checks have no result yet");
        }
        results.stream()
                .filter(result -> !result.status().equals("success"))
                .map(result -> "service " + result.service() + " does not pass: " + result.check() + " is "
                        + result.status() + ": " + result.output().strip())
                .forEach(shortcomings::add);
        return List.copyOf(shortcomings);
    }
}
