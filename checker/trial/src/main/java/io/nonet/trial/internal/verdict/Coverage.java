package io.nonet.trial.internal.verdict;

import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.scenarios.trial.Balancer;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.facts.JobFacts;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.JobRecord;
import io.nonet.trial.internal.round.RoundRecord;
import io.nonet.trial.internal.round.ServiceProbe;
import java.util.ArrayList;
import java.util.List;

/**
 * Lists which services of a job got requests during a disturbance, and what was not checked.
 *
 * @param asked each probe, and the user's check
 * @param notChecked what it does not speak of
 */
record Coverage(List<String> asked, List<String> notChecked) {

    private static final String EXIT_CODES = "the exit codes of its runs";

    static Coverage of(JobFacts facts) {
        RoundRecord round = facts.round.record;
        JobRecord job = facts.record;
        List<Group> groups = job.groups().stream().map(GroupRecord::group).toList();
        boolean hasCheck = round.check().isPresent();
        if (job.isBatch()) {
            return ofBatchJob(round, job, groups);
        }
        List<ServiceProbe> own = facts.services.stream().map(one -> one.probe).toList();
        List<String> asked =
                new ArrayList<>(own.stream().map(ServiceProbe::toString).toList());
        round.traffic().stream()
                .filter(some -> own.contains(some.probe()) && !some.kept().isEmpty())
                .forEach(some -> asked.add(
                        "connections that stay open to service " + some.probe().service()));
        List<String> notChecked = new ArrayList<>(job.substitutes().notChecked());
        facts.groups.stream()
                .flatMap(group -> group.serviceNames.stream())
                .distinct()
                .forEach(service -> {
                    List<ServiceProbe> sent = own.stream()
                            .filter(probe -> probe.service().equals(service))
                            .toList();
                    if (sent.isEmpty() && (hasCheck || !round.isAimedAt(service))) {
                        notChecked.add("requests to service " + service);
                    } else if (!sent.isEmpty()
                            && !hasCheck
                            && sent.stream().allMatch(probe -> probe.speaks(ServiceProbe.Protocol.TCP))) {
                        notChecked.add("whether service " + service + " answers anything on its connections");
                    }
                });
        if (hasCheck) {
            asked.add("your check");
            notChecked.add("data and work that your check does not look at");
        } else {
            notChecked.add("whether the job's data is right, and whether its work gets done (--check COMMAND)");
        }
        for (GroupFacts one : facts.groups) {
            one.seen.disks().notRead().ifPresent(why -> notChecked.add("the files of " + one.group + ", " + why));
            notChecked.addAll(one.data.files.notChecked(one.group));
            if (one.data.isKept().orElse(false)) {
                notChecked.add("what a real power cut does to its data: here, writes outlast a crash without fsync");
            }
        }
        groups.stream()
                .filter(group -> group.block().proxies().stream()
                        .anyMatch(proxy -> !proxy.routes().isEmpty()))
                .forEach(group -> notChecked.add(
                        "the calls of " + group + " through the mesh after its start, unless requests make them"));
        own.stream()
                .flatMap(probe -> probe.through().stream())
                .distinct()
                .forEach(balancer -> notChecked.add("the settings of your own " + balancer.label()
                        + (balancer == Balancer.TRAEFIK_FAST
                                ? ": this one learns of changes within 1 s, and by default that takes up to 17 s"
                                : "")));
        if (own.stream().allMatch(probe -> probe.through().isEmpty())) {
            groups.forEach(group -> group.services().stream()
                    .filter(ServiceBlock::isBehindTraefik)
                    .forEach(service -> notChecked.add("requests through Traefik (--through traefik)")));
        }
        return new Coverage(asked, notChecked);
    }

    private static Coverage ofBatchJob(RoundRecord round, JobRecord job, List<Group> groups) {
        boolean hasCheck = round.check().isPresent();
        List<String> notChecked = new ArrayList<>(job.substitutes().notChecked());
        notChecked.add(
                hasCheck
                        ? "work that your check does not look at"
                        : "whether the results of the work are right (--check COMMAND)");
        groups.stream()
                .filter(group -> round.impact().has(DisturbanceEffect.KILLS_TASK)
                        && group.lastingTasks().size() > 1)
                .forEach(group -> notChecked.add("a crash of any task of " + group + " but "
                        + group.lastingTasks().get(0)));
        return new Coverage(hasCheck ? List.of(EXIT_CODES, "your check") : List.of(EXIT_CODES), notChecked);
    }
}
