package io.nonet.trial.internal.disturb;

import io.nonet.client.nomad.Deployment;
import io.nonet.scenarios.trial.Balancer;
import io.nonet.trial.internal.jobs.TrialJob;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.JobObservation.CanaryRequests;
import io.nonet.trial.internal.round.ServiceProbe;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Counts the requests that the canaries of one deployment get before their promotion. Make it before the job is submitted. */
final class Canaries {
    private final RoundContext context;
    private final TrialJob job;
    private final Map<String, Long> before;
    private boolean isCounted;

    Canaries(RoundContext context, TrialJob job) {
        this.context = context;
        this.job = job;
        this.before = context.setup.clients().requestsByAddress();
    }

    /** Counts once they are promoted. Returns whether this is the first look that shows it. */
    boolean seesPromotion(Deployment deployment) {
        boolean isNews = !isCounted && deployment.groups().values().stream().anyMatch(Deployment.Group::promoted);
        if (isNews) {
            count(deployment);
        }
        return isNews;
    }

    /** Makes a note for each group that has canaries and gets requests, unless it has done so before. */
    void count(Deployment deployment) {
        if (isCounted) {
            return;
        }
        Map<String, Long> now = context.setup.clients().requestsByAddress();
        for (Group group : job.groups) {
            List<String> canaries = Optional.ofNullable(deployment.groups().get(group.name()))
                    .map(Deployment.Group::placedCanaries)
                    .orElse(List.of());
            List<ServiceProbe> probes = context.setup.clients().probes().stream()
                    .filter(probe -> probe.reaches(group))
                    .toList();
            if (!canaries.isEmpty() && !probes.isEmpty()) {
                note(
                        group,
                        canaries.size(),
                        probes,
                        canaries.stream()
                                .flatMap(this::addresses)
                                .distinct()
                                .mapToLong(address -> now.getOrDefault(address, 0L) - before.getOrDefault(address, 0L))
                                .sum());
            }
        }
        isCounted = true;
    }

    private Stream<String> addresses(String allocation) {
        var allocations = job.running.nomad().allocations();
        return allocations.read(allocation).stream()
                .flatMap(found -> allocations.ports(allocation).values().stream()
                        .map(port ->
                                context.cluster.machines().of(found.nodeName()).address() + ":" + port));
    }

    private void note(Group group, int canaries, List<ServiceProbe> probes, long requests) {
        Optional<Balancer> through =
                probes.stream().flatMap(probe -> probe.through().stream()).findFirst();
        context.notes.saw(job, new CanaryRequests(group.name(), canaries, requests, through));
    }
}
