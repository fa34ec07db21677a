package io.nonet.scenarios.trial;

import io.nonet.scenarios.workload.internal.JobService;
import io.nonet.scenarios.workload.internal.MeshProxy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * What a verdict on a job covers.
 *
 * @param asked each probe, and the user's check
 * @param notChecked what nobody checked
 */
record Coverage(List<String> asked, List<String> notChecked) {
    /**
     * The coverage of a job's groups.
     *
     * @param probes those that were sent
     */
    static Coverage of(List<Group> groups, Collection<Probe> probes, boolean hasCheck) {
        List<Probe> own = probes.stream()
                .filter(probe -> groups.stream().anyMatch(probe::reaches))
                .toList();
        List<String> asked = new ArrayList<>(own.stream().map(Probe::toString).toList());
        List<String> notChecked = new ArrayList<>();
        groups.stream()
                .flatMap(group -> group.services.stream().map(JobService::name))
                .distinct()
                .forEach(service -> {
                    List<Probe> sent = own.stream()
                            .filter(probe -> probe.service().equals(service))
                            .toList();
                    if (sent.isEmpty()) {
                        notChecked.add("service " + service + " got no request from Nonet");
                    } else if (!hasCheck
                            && sent.stream().allMatch(probe -> probe.call().protocol() == Probe.Protocol.TCP)) {
                        notChecked.add("whether service " + service + " answers anything on its connections");
                    }
                });
        if (hasCheck) {
            asked.add("your check");
            notChecked.add("data and work that your check does not look at");
        } else {
            notChecked.add("whether the job's data is right, and whether its work gets done (--check COMMAND)");
        }
        groups.stream()
                .filter(group -> !Disks.covers(group))
                .forEach(group -> notChecked.add("the files of " + group + ", which has too many instances"));
        groups.stream()
                .filter(group -> MeshProxy.in(group.json).stream()
                        .anyMatch(proxy -> !proxy.routes("").isEmpty()))
                .forEach(group -> notChecked.add(
                        "the calls of " + group + " through the mesh after its start, unless requests make them"));
        own.stream()
                .flatMap(probe -> probe.through().stream())
                .distinct()
                .forEach(balancer -> notChecked.add("the settings of your own " + balancer.label()
                        + (balancer == Balancer.TRAEFIK
                                ? ": this one learns of changes within 1 s, and by default that takes up to 17 s"
                                : "")));
        return new Coverage(asked, notChecked);
    }
}
