package io.nonet.trial.internal.round;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.nonet.jobs.internal.model.Origin;
import io.nonet.scenarios.trial.Balancer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A fact about a job that a disturbance records while it runs, because it cannot be seen afterwards. The verdict's rules decide what it
 * means. Saved rounds contain the simple names of the nested types and of their components, so those must not be renamed.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "type")
public sealed interface JobObservation {
    /** The disturbance has not reached the job, or a part of it. */
    record Missed(String why) implements JobObservation {}

    /**
     * A group has done without instances while clients were away.
     *
     * @param placed how many it had elsewhere
     * @param noRoom why Nomad could not place more; empty if the group asks not to be replaced
     */
    record Unmoved(String group, long placed, String away, Optional<String> noRoom) implements JobObservation {}

    /** The job still lacked instances when the wait for their replacements ended. */
    record StillLacking(String away, Duration waited, String lack) implements JobObservation {}

    /**
     * A group was still on a client when the wait for its drain ended.
     *
     * @param noRoom why Nomad could not place a replacement; empty if it could
     * @param lack what the job lacked then; empty if nothing
     */
    record StillThere(String group, String client, Duration waited, Optional<String> noRoom, Optional<String> lack)
            implements JobObservation {}

    /**
     * Nomad has not rolled a version out.
     *
     * @param wasGivenUpWhileSealed whether it has ended the deployment, whose first instances had met a sealed Vault
     */
    record UnfinishedUpdate(String why, boolean wasGivenUpWhileSealed) implements JobObservation {}

    /** What a new version changes, and what Nomad has planned for that. */
    record Planned(String words) implements JobObservation {}

    /** Nonet has promoted canaries that waited for an operator. */
    record PromotedByHand() implements JobObservation {}

    /** How many requests the canaries of a group got before any promotion. */
    record CanaryRequests(String group, int canaries, long requests, Optional<Balancer> through)
            implements JobObservation {}

    /**
     * The version that a release or a rollback has replaced.
     *
     * @param service the only one that the user asks about; empty for all
     */
    record Replaced(List<Group> groups, Optional<String> service) implements JobObservation {
        /** The groups that the user asks about. */
        public List<Group> chosen() {
            return groups.stream()
                    .filter(group -> service.stream().allMatch(group::provides))
                    .toList();
        }
    }

    /** A task has restarted once more after its job had looked healthy. */
    record Looping(String group, String task) implements JobObservation {}

    /** A client has drained itself when its agent was stopped. */
    record DrainedItself(String client, boolean staysIneligible) implements JobObservation {}

    /** A rehearsal has rolled a change out, or has begun to. Each list has words. */
    record ChangeMade(List<String> rehearsed, List<String> notRehearsed, List<String> warnings, List<String> steps)
            implements JobObservation {}

    /** One of its steps has failed. They count from 1. */
    record StepFailed(int number, String step, String problem) implements JobObservation {
        public String words() {
            return problem + "\nIt showed at this step: " + step + ".";
        }
    }

    /** It has taken the change back, or has begun to. */
    record WentBack(Optional<String> loses, List<String> steps, Optional<StepFailed> failure)
            implements JobObservation {}

    /**
     * It has done more than give the agents their files and restart them, so an operator must do that as well.
     *
     * @param words an instruction, without a capital or a full stop
     */
    record FurtherStep(String words) implements JobObservation {}

    /** The agents' own words show that the change is behind its failed step. */
    record Evident() implements JobObservation {}

    /** The longest outage on the way back, compared with the same steps without the change. */
    record OutageOfWayBack(String words) implements JobObservation {}

    /** The findings that the job has without the change, each as its id and, if it has one, its group or service. */
    record FailsAnyway(List<String> findings) implements JobObservation {}

    /** The way back has emptied the clients, which no job is to blame for. */
    record Restored() implements JobObservation {}

    /** Nonet has shortened timers of the clients. */
    record Shortened(String words) implements JobObservation {}

    /**
     * The job's templates at the end of a long outage.
     *
     * @param system {@code Consul}, {@code Nomad} or {@code Vault}
     * @param killed the tasks of those that have used up their retries
     * @param hasRetriesLeft whether another may still do so
     */
    record Retries(String system, List<String> killed, boolean hasRetriesLeft) implements JobObservation {}

    /** When Consul was down, on the timeline. */
    record WithoutConsul(long from, long to) implements JobObservation {}

    /** Nonet has changed a key, a variable or a secret that the job reads. */
    record Changed(String what) implements JobObservation {}

    /** A template has rendered a changed value, and tells its task nothing. */
    record RenderedSilently(Origin template, String destination, String task) implements JobObservation {}

    /**
     * The job's new instances while Vault was sealed.
     *
     * @param wereKilled whether Nomad has killed them for their failed logins
     */
    record Sealed(boolean neededToken, boolean wereKilled) implements JobObservation {}

    /**
     * The tasks of an instance were frozen.
     *
     * @param task one of them, in words
     * @param time until they had ended, or Nonet let them go on
     * @param computed when Nomad would have told them to stop; empty unless that was too long to wait for
     */
    record Hung(
            String group,
            String task,
            Duration time,
            boolean wasNoticed,
            boolean wasRestarted,
            Optional<Duration> computed)
            implements JobObservation {}

    /**
     * A task was killed at each start.
     *
     * @param isUsedUp whether that has used up its attempts; else it would have taken too long
     * @param isGone whether Nomad has neither restarted nor replaced it then
     */
    record Crashed(String group, String task, int times, boolean isUsedUp, boolean isGone) implements JobObservation {}

    /** A new instance could not download an artifact between these moments of the timeline. */
    record NoArtifact(String group, String task, long from, long to) implements JobObservation {}

    /** How many launches of a periodic job its schedule had in a round, and how many Nomad has made. */
    record Launches(int due, int made, boolean prohibitsOverlap) implements JobObservation {}

    /** The calls of a group to a service were not broken, or the fault has met none. */
    record MissedCalls(String group, String service, String why) implements JobObservation {}

    /**
     * The calls of a group to a service were broken.
     *
     * @param state of the service, such as {@code cut off}
     * @param delay of each answer; empty if none came
     * @param callers first the group whose calls were hit, and then those that depend on it
     * @param checkError the first of the user's check meanwhile
     * @param isBack whether the jobs worked again afterwards
     */
    record BrokenCalls(
            String service,
            String state,
            Optional<Duration> delay,
            List<Conduct> callers,
            Optional<String> checkError,
            boolean isBack)
            implements JobObservation {}

    /**
     * What a group did while calls were broken.
     *
     * @param requests those that needed an answer
     * @param failed of these, also those whose answer was an error
     * @param usual the median of its answers before
     * @param wasUnlisted whether a request has found no healthy instance
     */
    record Conduct(
            String job,
            String group,
            int requests,
            long unanswered,
            long failed,
            Duration median,
            Duration usual,
            Duration longest,
            boolean wasUnlisted,
            boolean wasRestarted) {}
}
