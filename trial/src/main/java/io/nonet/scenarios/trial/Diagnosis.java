package io.nonet.scenarios.trial;

import static io.nonet.scenarios.workload.internal.JobParts.text;

import io.nonet.client.ClientException;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.Allocations.Output;
import io.nonet.client.nomad.JobSpec;
import io.nonet.observe.Observation.JobTried.Advice;
import io.nonet.scenarios.trial.JobAdvice.Symptoms;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** What one group had to do with its job's verdict, and what to change in it. */
final class Diagnosis {
    /** These end tasks without Nomad's asking, or have a finding of their own for that. */
    private static final Set<Disturbance> ENDING_TASKS = Set.of(
            Disturbance.RESTARTED_DOCKER,
            Disturbance.REBOOTED_CLIENT,
            Disturbance.POWER_OUTAGE,
            Disturbance.LOST_CONSUL,
            Disturbance.LOST_VAULT);

    private final Setup setup;
    private final Outcome outcome;
    private final Group group;
    private final boolean hasSuffered;
    private final Job job;
    private final Disturbance disturbance;
    private final List<Requests> own;
    /** The job with this group only. */
    private final JobSpec spec;

    /** @param hasSuffered whether one of the group's services failed */
    Diagnosis(Setup setup, Outcome outcome, Group group, boolean hasSuffered) {
        this.setup = setup;
        this.outcome = outcome;
        this.group = group;
        this.hasSuffered = hasSuffered;
        this.job = setup.jobs().of(group);
        this.disturbance = outcome.disturbance().withoutSeal();
        this.own = outcome.requests(group);
        this.spec = job.spec().with(json -> json.withArray("TaskGroups")
                .removeIf(one -> !text(one, "Name").equals(group.name)));
    }

    Causes causes() {
        List<Allocation> allocations = outcome.watch().allocations(group);
        Causes causes = new Causes(group, outcome.before(), allocations, this::output);
        if (ENDING_TASKS.contains(disturbance) && !outcome.unhealthy().containsKey(job)) {

            causes.findings.removeIf(cause -> cause.id().equals("task-ended"));
        }
        for (Requests some : hasSuffered ? own : List.<Requests>of()) {
            if (outcome.stillFailing(some).isPresent()) {
                causes.staleAddresses();
            } else {
                outcome.unready(some).ifPresent(time -> causes.earlyCheck(some.probe(), time));
            }
        }
        boolean wasStopped = disturbance == Disturbance.DRAINED_CLIENT || disturbance == Disturbance.ROLLING_UPDATE;
        causes.lostData(outcome.loss(group), wasStopped);
        boolean onlyTheCheckFailed = Findings.anyFailure(outcome.ofCheck())
                && !hasSuffered
                && causes.findings.isEmpty()
                && outcome.loss(group).data().isEmpty();
        if (onlyTheCheckFailed && wasStopped && allocations.size() > group.count) {
            own.stream().findFirst().ifPresent(some -> causes.weakCheck(some.probe()));
        }
        return causes;
    }

    List<Advice> advice() {
        return own.isEmpty()
                ? JobAdvice.forOutage(symptoms(), spec, group.nomad)
                : JobAdvice.of(symptoms(), spec, group.nomad);
    }

    List<Advice> adviceToASurvivor() {
        return own.stream()
                .flatMap(some ->
                        JobAdvice.forSurvivor(disturbance, setup.instances(some.probe()), spec, group.nomad).stream())
                .toList();
    }

    private Symptoms symptoms() {
        List<Allocation> before = outcome.before().stream().filter(group::has).toList();
        int failed = own.isEmpty()
                ? 1
                : own.stream().mapToInt(some -> some.failed().size()).sum();
        return new Symptoms(
                disturbance,
                hasSuffered ? failed : 0,
                hasSuffered && outcome.downFor(group).compareTo(setup.limits().oneLostRequest()) > 0,
                !outcome.unhealthy().containsKey(job),
                group.services.stream()
                        .mapToInt(service -> setup.jobs().instances(service.name()))
                        .min()
                        .orElse(0),
                before.stream().map(Allocation::nodeName).distinct().count() == 1,
                JobAdvice.killedTask(outcome.watch().allocations(group)),
                mayHaveTwin());
    }

    /** Whether all that was seen says that the group only answers questions: a twin of one that keeps data or works alone does harm. */
    private boolean mayHaveTwin() {
        return own.stream().anyMatch(some -> some.probe().speaksHttp())
                && own.stream()
                        .noneMatch(some -> some.probe().isChosen()
                                && !some.probe().call().method().matches("GET|HEAD"))
                && !setup.disks().wroteData(group)
                && !Findings.anyFailure(outcome.ofCheck())
                && !JobAdvice.keepsDataOrWorksAlone(group.json);
    }

    private List<String> output(Allocation allocation, String task) {
        try {
            return Stream.of(Output.values())
                    .flatMap(stream -> job.running
                            .nomad()
                            .allocations()
                            .logs(allocation.id(), task, stream)
                            .lines())
                    .filter(line -> !line.isBlank())
                    .map(setup.cluster().timeline().redaction()::apply)
                    .toList();
        } catch (ClientException e) {
            // The client has removed the allocation.
            return List.of();
        }
    }
}
