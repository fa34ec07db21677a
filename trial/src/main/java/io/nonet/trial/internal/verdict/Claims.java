package io.nonet.trial.internal.verdict;

import static java.util.Objects.requireNonNull;

import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.observe.Observation.JobTried.Claim;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.internal.FindingType;
import io.nonet.observe.internal.FindingType.Gravity;
import io.nonet.trial.internal.round.Findings;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.JobRecord;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.RoundRecord;
import io.nonet.trial.internal.round.RoundRecord.Traffic;
import io.nonet.trial.internal.round.ServiceProbe;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says what a round shows of one job: that it answers, keeps its data, and does its work. Each needs evidence of its own. A job makes a
 * claim only if it has a service, may have state, or has work that no request shows.
 *
 * @param findings all of the job's, after the ruling
 */
record Claims(RoundRecord round, JobRecord job, List<Finding> findings) {
    private static final FindingType[] OF_ANSWERS = {
        FindingType.FAILED_REQUESTS,
        FindingType.OUTAGE,
        FindingType.NOT_BACK,
        FindingType.DEPENDENCY,
        FindingType.UNHEALTHY,
        FindingType.HANGS,
        FindingType.GIVEN_UP,
        FindingType.NOT_REVERTED,
        FindingType.BAD_RELEASE_ACCEPTED,
        FindingType.CHANGED_PORT,
        FindingType.REMOVED_SERVICE
    };

    List<Claim> all() {
        if (job.isBatch()) {
            return List.of(failed(Claim.DOES_WORK, any -> true).orElseGet(this::finishedItsRuns));
        }
        return Stream.of(answers(), keepsData(), doesWork())
                .flatMap(Optional::stream)
                .toList();
    }

    private Claim finishedItsRuns() {
        return findings.stream()
                .filter(FindingType.NOT_SHOWN::matches)
                .findFirst()
                .map(doubt -> new Claim(Claim.DOES_WORK, Claim.NOT_SHOWN, doubt.text()))
                .orElse(new Claim(
                        Claim.DOES_WORK,
                        Claim.SHOWN,
                        "All its runs exited with 0"
                                + (round.check().isPresent() ? ", and your check passed afterwards." : ".")));
    }

    private Optional<Claim> answers() {
        List<String> services = groups().flatMap(group -> group.services().stream())
                .filter(service -> !round.members().isAddress(service))
                .map(ServiceBlock::name)
                .distinct()
                .toList();
        if (services.isEmpty()) {
            return Optional.empty();
        }
        List<ServiceProbe> answered = groups().flatMap(group -> round.trafficOf(group).stream())
                .map(Traffic::probe)
                .filter(probe -> probe.call().protocol() != ServiceProbe.Protocol.TCP)
                .distinct()
                .toList();
        return Optional.of(failed(Claim.ANSWERS, finding -> Findings.isAny(finding, OF_ANSWERS))
                .orElseGet(() -> answered.isEmpty()
                        ? new Claim(
                                Claim.ANSWERS,
                                Claim.NOT_SHOWN,
                                "No request asked service " + Phrases.some(services)
                                        + " for an answer. Give it a --request.")
                        : new Claim(
                                Claim.ANSWERS,
                                Claim.SHOWN,
                                "It answered "
                                        + Phrases.some(answered.stream()
                                                .map(ServiceProbe::toString)
                                                .toList()) + ".")));
    }

    private Optional<Claim> keepsData() {
        Map<Group, Optional<Boolean>> kept = new LinkedHashMap<>();
        for (GroupRecord seen : job.groups()) {
            GroupData data = new GroupData(round, seen);
            if (data.mayHaveState()) {
                kept.put(seen.group(), data.isKept());
            }
        }
        Optional<Claim> lost = failed(Claim.KEEPS_DATA, finding -> FindingType.gravityOf(finding) == Gravity.LOSS);
        if (lost.isPresent() || kept.isEmpty()) {
            return lost;
        }
        List<String> open = kept.keySet().stream()
                .filter(group -> !requireNonNull(kept.get(group)).orElse(false))
                .map(Group::toString)
                .toList();
        if (!open.isEmpty()) {
            return Optional.of(new Claim(
                    Claim.KEEPS_DATA,
                    Claim.NOT_SHOWN,
                    "Nothing shows that " + Phrases.some(open)
                            + " still has what it was given. Test that with --records."));
        }
        String records = findings.stream()
                .filter(FindingType.WRITES::matches)
                .map(Finding::text)
                .distinct()
                .collect(Collectors.joining(" "));
        return Optional.of(new Claim(
                Claim.KEEPS_DATA,
                Claim.SHOWN,
                records.isEmpty() ? "Its processes went on with the files that it had." : records));
    }

    private Optional<Claim> doesWork() {
        if (round.check().isPresent()) {
            return failed(Claim.DOES_WORK, FindingType.CHECK_FAILED::matches)
                    .or(() -> Optional.of(
                            round.check().get().lastError().isEmpty()
                                    ? new Claim(Claim.DOES_WORK, Claim.SHOWN, "Your check passed afterwards.")
                                    : new Claim(Claim.DOES_WORK, Claim.NOT_SHOWN, "Your check did not pass.")));
        }
        return groups().filter(group -> group.services().isEmpty())
                .findFirst()
                .map(group -> new Claim(
                        Claim.DOES_WORK,
                        Claim.NOT_SHOWN,
                        "Nothing looked at the work of " + group + ". Give it a --check."));
    }

    private Optional<Claim> failed(String id, Predicate<Finding> which) {
        return findings.stream()
                .filter(finding -> finding.kind().equals(Finding.FAILURE) && which.test(finding))
                .findFirst()
                .map(failure -> new Claim(id, Claim.FAILED, failure.text()));
    }

    private Stream<Group> groups() {
        return job.groups().stream().map(GroupRecord::group);
    }
}
