package io.nonet.trial.internal.verdict;

import static java.util.Objects.requireNonNullElse;

import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.internal.FindingType;
import io.nonet.scenarios.workload.Answered;
import io.nonet.trial.internal.round.Findings;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.JobRecord;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.Requests;
import io.nonet.trial.internal.round.RoundRecord;
import io.nonet.trial.internal.round.Trait;
import io.nonet.trial.internal.verdict.TaskEvents.Happened;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The causes of a failed update that lie in how Nomad rolls a job out. No setting of the group helps against them. */
record UpdateCauses(RoundRecord round, JobRecord job, GroupRecord seen) {
    /** Empty if none applies. */
    Optional<Finding> find() {
        return round.impact().has(Trait.UPDATES) && !round.impact().has(Trait.BREAKS_RELEASE)
                ? updatedTogether().or(this::brokenByPrestart).or(this::noWayBack)
                : Optional.empty();
    }

    private Optional<Finding> updatedTogether() {
        List<Group> members = round.members().beside(seen.group());
        List<GroupRecord> together = job.groups().stream()
                .filter(other -> other.equals(seen) || members.contains(other.group()))
                .filter(this::wasDownWithIt)
                .toList();
        if (together.size() < 2) {
            return Optional.empty();
        }
        return Optional.of(Findings.at(
                together.get(0).group().origin(),
                FindingType.GROUPS_UPDATED_TOGETHER.finding("Nomad updated the groups "
                        + Phrases.some(
                                together.stream().map(one -> one.group().name()).toList())
                        + " at the same time, so they were down together. They share a service, but max_parallel"
                        + " counts only within a group.")));
    }

    private boolean wasDownWithIt(GroupRecord other) {
        return seen.down()
                .flatMap(own -> other.down().filter(span -> span.first() <= own.last() && own.first() <= span.last()))
                .isPresent();
    }

    /** Old instances that nobody had told to stop began to answer with errors once a new one had run its prestart task. */
    private Optional<Finding> brokenByPrestart() {
        if (round.timeZero().isEmpty()) {
            return Optional.empty();
        }
        List<Happened> events = TaskEvents.of(seen).all();
        Optional<Happened> prestart = events.stream()
                // A quick task may have done its work before Nomad reports its start.
                .filter(one -> one.event().type().equals("Task Setup") && isPrestart(one.task()) && !isOld(one))
                .findFirst();
        Set<String> old = oldTargets(events);
        List<Answered> errors = round.trafficOf(seen.group()).stream()
                .flatMap(some -> some.requests().failed().stream())
                .filter(request -> Requests.isAnswered(request)
                        && old.contains(request.target())
                        && !wasToldToStop(request, events))
                .toList();
        if (prestart.isEmpty()
                || errors.isEmpty()
                || errors.stream().anyMatch(request -> Requests.end(request) < nanos(prestart.get()))) {
            return Optional.empty();
        }
        return Optional.of(FindingType.OLD_VERSION_BROKEN.finding("The old instances of " + seen.group() + " failed "
                + Phrases.count(errors.size(), "request") + " with "
                + errors.get(0).error().orElseThrow()
                + " after the prestart task " + prestart.get().task() + " of their replacement had run."));
    }

    /** The old version has answered the same requests before the release, or the trial would not have got here. */
    private Optional<Finding> noWayBack() {
        return round.trafficOf(seen.group()).stream()
                .filter(some -> round.impact().has(Trait.GOES_BACK)
                        && some.stillFailing().isPresent())
                .flatMap(some -> some.requests().failed().stream())
                .reduce((earlier, later) -> later)
                .filter(Requests::isAnswered)
                .map(last -> FindingType.OLD_VERSION_BROKEN.finding("The old version of " + seen.group()
                        + " worked before the release, and now answers with "
                        + last.error().orElseThrow()
                        + ". The new one has changed something that outlasts it, such as the schema of a database."));
    }

    private boolean isPrestart(String name) {
        return seen.group().block().tasks().stream()
                .anyMatch(task -> task.name().equals(name) && task.hook().equals("prestart") && !task.lasts());
    }

    private boolean isOld(Happened one) {
        return seen.before().stream()
                .anyMatch(old -> old.id().equals(one.allocation().id()));
    }

    /** Those that had answered before any new instance had started. */
    private Set<String> oldTargets(List<Happened> events) {
        long firstStart = events.stream()
                .filter(one -> one.event().type().equals("Started")
                        && seen.group().lastingTasks().contains(one.task())
                        && !isOld(one))
                .mapToLong(this::nanos)
                .min()
                .orElse(Long.MAX_VALUE);
        return round.trafficOf(seen.group()).stream()
                .flatMap(some -> some.requests().all().stream())
                .filter(one -> !one.isFailure() && one.startNanos() < firstStart)
                .map(Answered::target)
                .collect(Collectors.toSet());
    }

    /** Whether all old instances on its client were. With a static port, a replacement has the address of the one before it. */
    private boolean wasToldToStop(Answered request, List<Happened> events) {
        return seen.before().stream()
                .filter(old -> request.target().startsWith(old.nodeName() + " "))
                .allMatch(old -> events.stream()
                        .anyMatch(one -> one.allocation().id().equals(old.id())
                                && one.event().type().equals("Killing")
                                && nanos(one) < Requests.end(request)));
    }

    private long nanos(Happened one) {
        Instant zero = round.timeZero().orElseThrow();
        return Duration.between(zero, requireNonNullElse(one.event().time(), zero))
                .toNanos();
    }
}
