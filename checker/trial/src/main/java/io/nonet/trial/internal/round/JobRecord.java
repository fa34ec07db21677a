package io.nonet.trial.internal.round;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.nonet.observe.Finding;
import io.nonet.scenarios.workload.Substitutes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Records what happened to one job in a round, which is one run of a disturbance such as a drain.
 *
 * @param file the name of its file
 * @param missingServices a sentence for each service that it looks up in vain
 * @param findings only in rounds of earlier releases, whose disturbances judged their observations themselves
 * @param unhealthy what it lacks if it did not get healthy again
 * @param backAfter how long it took to be healthy and to answer again, if it did
 * @param leftovers services and processes of its ended allocations
 * @param phases of its rollouts, in their order
 */
public record JobRecord(
        String id,
        String file,
        Substitutes substitutes,
        List<String> missingServices,
        List<Finding> findings,
        @JsonProperty("sightings") List<JobObservation> observations,
        Optional<String> unhealthy,
        Duration backAfter,
        List<String> leftovers,
        List<GroupRecord> groups,
        List<BadRelease> badReleases,
        List<Phase> phases) {
    public JobRecord {
        missingServices = List.copyOf(missingServices);
        findings = List.copyOf(findings);
        observations = List.copyOf(observations);
        leftovers = List.copyOf(leftovers);
        groups = List.copyOf(groups);
        badReleases = List.copyOf(badReleases);
        phases = List.copyOf(phases);
    }

    public boolean isBatch() {
        return groups.stream().anyMatch(seen -> seen.group().isBatch());
    }

    public boolean lackedAnArtifact() {
        return observations.stream().anyMatch(JobObservation.NoArtifact.class::isInstance);
    }

    public Group group(String name) {
        return groups.stream()
                .map(GroupRecord::group)
                .filter(group -> group.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    public Optional<BadRelease> badReleaseOf(Group group) {
        return badReleases.stream()
                .filter(one -> one.group().equals(group.name()))
                .findFirst();
    }

    JobRecord with(List<GroupRecord> others) {
        return new JobRecord(
                id,
                file,
                substitutes,
                missingServices,
                findings,
                observations,
                unhealthy,
                backAfter,
                leftovers,
                others,
                badReleases,
                phases);
    }
}
