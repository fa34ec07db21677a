package io.nonet.jobs.internal.running;

import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.scenarios.workload.TrafficRequest;
import java.util.List;
import java.util.stream.Collectors;

/** Finds the service of a job that a request is for. */
final class ChosenService {
    private ChosenService() {}

    /**
     * The name of the job's service that it is for.
     *
     * @throws IllegalArgumentException if the job has no such service in Consul, or has several and none was chosen
     */
    static String serviceIn(TrafficRequest request, JobModel job) {
        List<String> all = job.lastingServices().stream()
                .map(ServiceBlock::name)
                .distinct()
                .toList();
        if (job.servicesInConsul().isEmpty()) {
            throw new IllegalStateException("Job " + job.id() + " registers no service in Consul");
        }
        if (request.service().isEmpty() && all.size() > 1) {
            throw new IllegalArgumentException("Job " + job.id() + " has the services " + String.join(", ", all)
                    + ", and traffic to one says nothing of the others. Choose one: traffic(TrafficRequest.of(\""
                    + request.method() + "\", \"" + request.path() + "\").withService(\"" + all.getFirst() + "\"))");
        }
        String name = request.service().orElse(all.getFirst());
        if (job.servicesInConsul().stream().noneMatch(block -> block.mayBeNamed(name))) {
            throw new IllegalArgumentException(
                    "Job " + job.id() + " registers no service " + name + " in Consul; it has "
                            + job.servicesInConsul().stream()
                                    .map(ServiceBlock::name)
                                    .distinct()
                                    .collect(Collectors.joining(", ")));
        }
        return name;
    }
}
