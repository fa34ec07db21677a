package io.nonet.jobs.internal.prepare;

import io.nonet.client.ClientException;
import io.nonet.client.nomad.Allocation;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.Service;
import io.nonet.jobs.internal.mistakes.LostBehaviour;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.observe.FaultStage;
import io.nonet.observe.Finding;
import io.nonet.observe.Observation.Fault;
import io.nonet.observe.Observation.Fault.Affected;
import io.nonet.observe.Observation.Step;
import io.nonet.observe.TimedObservation;
import io.nonet.observe.Timeline;
import io.nonet.observe.internal.NoteType;
import io.nonet.topology.Agent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds, at the end of a user's test, what Nonet has dropped from one of its jobs or has added to it. A trial has its own rules for that.
 *
 * @param text the job's file
 */
public record JobGaps(Cluster cluster, String text, PlannedJob job) {
    /** Records that the test has looked at an allocation after its client came back. One that ends before does not rest on that. */
    public static void noteReconnections(Timeline timeline, List<Allocation> seen) {
        seen.stream()
                .filter(one -> one.taskStates().values().stream()
                        .flatMap(task -> task.events().stream())
                        .anyMatch(event -> event.type().equals("Reconnected")))
                .map(one -> reconnection(one.jobId(), one.taskGroup()))
                .distinct()
                .filter(step -> !has(timeline, step))
                .forEach(timeline::record);
    }

    private static Step reconnection(String job, String group) {
        return Step.finished("an allocation of " + job + "." + group + " has reconnected", Duration.ZERO);
    }

    private static boolean has(Timeline timeline, Step step) {
        return timeline.snapshot().values(Step.class).contains(step);
    }

    public List<Finding> find() {
        List<Finding> gaps = new ArrayList<>(job.substitutes().gaps());
        // That is a guess from the text, and a test cannot accept a finding.
        gaps.removeIf(gap -> gap.id().equals(NoteType.NOT_RENDERED.id()));
        if (cluster.topology().namesVersion(Agent.NOMAD)) {
            return gaps;
        }
        for (GroupBlock group : job.model().groups()) {
            LostBehaviour.of(text, job.model(), group).stream()
                    .filter(lost -> wasMet(lost, group))
                    .forEach(lost -> gaps.add(lost.gap(job.spec().id(), group.name())));
        }
        return gaps;
    }

    private boolean wasMet(LostBehaviour lost, GroupBlock group) {
        return switch (lost) {
            case DRAINED_WORK_IS_REDONE ->
                mayHave(group, one -> one.desiredDescription().contains("migrated"));
            case OLD_DISCONNECT_SETTINGS_WORK ->
                group.disconnect().older().stopAfter().isZero()
                        ? has(cluster.timeline(), reconnection(job.spec().id(), group.name()))
                        : mayHave(
                                group,
                                one -> one.clientStatus().equals("lost")
                                        || one.desiredDescription().contains("lost"));
            case VAULT_LOGIN_IS_RETRIED -> {
                List<TimedObservation<?>> faults = faultsOfVault();
                yield !faults.isEmpty() && mayHave(group, one -> wasPlacedDuring(faults, one));
            }
            case STAGGER_PACES_SYSTEM_UPDATE ->
                group.allServices().stream()
                                .allMatch(service -> service.checks().isEmpty())
                        && mayHave(group, one -> one.desiredDescription().contains("job update"));
            // Nothing shows that the retries would have been used up, which takes minutes.
            case SILENT_TEMPLATES_NEVER_FAIL -> false;
        };
    }

    /** The stages of the faults that have sealed or hit Vault, in their order. */
    private List<TimedObservation<?>> faultsOfVault() {
        return cluster.timeline().snapshot().all().stream()
                .filter(seen -> seen.observation() instanceof Fault fault
                        && (fault.kind().equals("seal")
                                || fault.affected()
                                        .flatMap(Affected::service)
                                        .equals(Optional.of(Service.VAULT.label()))))
                .toList();
    }

    private static boolean wasPlacedDuring(List<TimedObservation<?>> faults, Allocation allocation) {
        return faults.reversed().stream()
                .filter(seen -> allocation.createTime() != null && seen.time().isBefore(allocation.createTime()))
                .findFirst()
                .filter(last -> last.observation() instanceof Fault fault
                        && fault.stage().compareTo(FaultStage.HEALED) < 0)
                .isPresent();
    }

    /** Whether such an allocation exists, or Nomad does not tell. The launches of a periodic or parameterized job count, too. */
    private boolean mayHave(GroupBlock group, Predicate<Allocation> which) {
        String id = job.spec().id();
        try {
            return cluster.nomad().inNamespace(job.spec().namespace()).allocations().list().stream()
                    .filter(one -> one.jobId().equals(id) || one.jobId().startsWith(id + "/"))
                    .filter(one -> one.taskGroup().equals(group.name()))
                    .anyMatch(which);
        } catch (ClientException e) {
            e.throwIfIncompleteAnswer();
            return true;
        }
    }
}
