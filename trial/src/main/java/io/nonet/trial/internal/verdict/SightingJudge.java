package io.nonet.trial.internal.verdict;

import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.internal.FindingType;
import io.nonet.trial.internal.round.Findings;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.JobRecord;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.RoundRecord;
import io.nonet.trial.internal.round.Sighting;
import io.nonet.trial.internal.round.Sighting.BrokenCalls;
import io.nonet.trial.internal.round.Sighting.CanaryRequests;
import io.nonet.trial.internal.round.Sighting.Changed;
import io.nonet.trial.internal.round.Sighting.Crashed;
import io.nonet.trial.internal.round.Sighting.Hung;
import io.nonet.trial.internal.round.Sighting.Launches;
import io.nonet.trial.internal.round.Sighting.Missed;
import io.nonet.trial.internal.round.Sighting.MissedCalls;
import io.nonet.trial.internal.round.Sighting.NoArtifact;
import io.nonet.trial.internal.round.Sighting.Planned;
import io.nonet.trial.internal.round.Sighting.PromotedByHand;
import io.nonet.trial.internal.round.Sighting.RenderedSilently;
import io.nonet.trial.internal.round.Sighting.Replaced;
import io.nonet.trial.internal.round.Sighting.Retries;
import io.nonet.trial.internal.round.Sighting.Sealed;
import io.nonet.trial.internal.round.Sighting.Shortened;
import io.nonet.trial.internal.round.Sighting.StillLacking;
import io.nonet.trial.internal.round.Sighting.StillThere;
import io.nonet.trial.internal.round.Sighting.UnfinishedUpdate;
import io.nonet.trial.internal.round.Sighting.Unmoved;
import io.nonet.trial.internal.round.Sighting.WithoutConsul;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Says what the sightings of a disturbance mean for one job. */
record SightingJudge(RoundRecord round, JobRecord job) {
    /** With those that a round of an earlier release has in their place. */
    List<Finding> findings() {
        return Stream.concat(job.findings().stream(), job.sightings().stream().flatMap(seen -> judge(seen).stream()))
                .distinct()
                .toList();
    }

    private List<Finding> judge(Sighting sighting) {
        if (sighting instanceof Missed seen) {
            return List.of(notShown(seen.why()));
        } else if (sighting instanceof Unmoved seen) {
            return List.of(unmoved(seen));
        } else if (sighting instanceof StillLacking seen) {
            return List.of(FindingType.NOT_REPLACED.finding(
                    "after " + seen.waited().toSeconds() + " s without " + seen.away() + ", " + seen.lack()));
        } else if (sighting instanceof StillThere seen) {
            return List.of(stuckDrain(seen));
        } else if (sighting instanceof UnfinishedUpdate seen) {
            return List.of(
                    seen.wasGivenUpWhileSealed()
                            ? FindingType.FAILED_UPDATE.finding(
                                    seen.why() + ". Submit it again once Vault is unsealed.")
                            : FindingType.STUCK_UPDATE.finding(seen.why()));
        } else if (sighting instanceof Planned seen) {
            return List.of(FindingType.PLAN.finding(seen.words()));
        } else if (sighting instanceof PromotedByHand) {
            return List.of(
                    FindingType.PROMOTED.finding(
                            "Nonet promoted the canaries as soon as they were healthy, since the file leaves that to an operator."));
        } else if (sighting instanceof CanaryRequests seen) {
            return List.of(canaries(seen));
        } else if (sighting instanceof Replaced seen) {
            return new VersionJudge(round, seen).findings();
        } else if (sighting instanceof Shortened seen) {
            return List.of(FindingType.SHORT_TIMERS.finding(seen.words()));
        } else if (sighting instanceof Retries seen) {
            return retries(seen);
        } else if (sighting instanceof WithoutConsul seen) {
            return withoutConsul(seen);
        } else if (sighting instanceof Changed seen) {
            return List.of(FindingType.CHANGED_VALUE.finding(
                    "Nonet changed " + seen.what() + " slightly. Whatever checks that value has not learnt it."));
        } else if (sighting instanceof RenderedSilently seen) {
            return List.of(staleValue(seen));
        } else if (sighting instanceof Sealed seen) {
            return List.of(sealed(seen));
        } else if (sighting instanceof Hung seen) {
            return new RestartJudge(round, job, job.group(seen.group())).of(seen);
        } else if (sighting instanceof Crashed seen) {
            return new RestartJudge(round, job, job.group(seen.group())).of(seen);
        } else if (sighting instanceof NoArtifact seen) {
            return new RestartJudge(round, job, job.group(seen.group())).of(seen);
        } else if (sighting instanceof Launches seen) {
            return WorkJudge.of(seen);
        } else if (sighting instanceof MissedCalls seen) {
            return List.of(DependencyJudge.notShown(job.group(seen.group()), seen.service(), seen.why()));
        }
        return new DependencyJudge(round, (BrokenCalls) sighting).findings(job);
    }

    private Finding notShown(String why) {
        return FindingType.NOT_SHOWN.finding("Not shown for job " + job.id() + ": " + why + ".");
    }

    private Finding unmoved(Unmoved seen) {
        Group group = job.group(seen.group());
        String meanwhile =
                (seen.placed() == 0 ? "It is down" : "It runs " + seen.placed() + " of " + group.count() + " instances")
                        + " for as long as " + seen.away() + " is away.";
        return Findings.at(
                group.origin(),
                seen.noRoom().isPresent()
                        ? FindingType.NO_SPARE_CLIENT.finding("There is no spare client for " + group + " ("
                                + seen.noRoom().get() + "). " + meanwhile)
                        : FindingType.WAITS_FOR_CLIENT.finding(
                                "Nomad does not replace an unreachable instance of " + group
                                        + ", as its file asks. " + meanwhile
                                        + " If it may run elsewhere meanwhile, remove replace = false or prevent_reschedule_on_lost."));
    }

    private Finding stuckDrain(StillThere seen) {
        Group group = job.group(seen.group());
        String why;
        if (seen.noRoom().isPresent()) {
            why = "Nomad moves the next instance only when the last replacement is healthy, and cannot place that: "
                    + seen.noRoom().get()
                    + ". Leave room for one client's instances: lower the count, or relax what rules out the others.";
        } else if (group.neverMigrates()) {
            why = "Its block migrate has max_parallel = 0; set it to 1.";
        } else {
            why = "It has not moved after " + seen.waited().toSeconds() + " s: "
                    + seen.lack().orElse("its tasks do not stop") + ".";
        }
        return Findings.at(
                group.origin(),
                FindingType.STUCK_DRAIN.finding("The drain of " + seen.client() + " is stuck on " + group
                        + ", and only a deadline would end it. " + why));
    }

    private Finding canaries(CanaryRequests seen) {
        Group group = job.group(seen.group());
        FindingType type = seen.requests() == 0 ? FindingType.CANARY_UNUSED : FindingType.CANARY_USED;
        String way = seen.through()
                .map(balancer -> " through " + balancer.label())
                .orElse(" from callers that ask any healthy instance");
        return Findings.at(
                group.origin(),
                type.finding(
                        "Before any promotion, the " + (seen.canaries() == 1 ? "canary" : seen.canaries() + " canaries")
                                + " of " + group + " got "
                                + (seen.requests() == 0 ? "no request" : Phrases.count(seen.requests(), "request"))
                                + way + "."));
    }

    private List<Finding> retries(Retries seen) {
        if (!seen.killed().isEmpty()) {
            return List.of(
                    FindingType.TEMPLATE_GAVE_UP.finding(
                            "Nomad killed %s, since a template had used up its retries, and no replacement starts without %s."
                                    .formatted(Phrases.some(seen.killed()), seen.system())),
                    FindingType.LIMITED_RETRIES.finding(
                            "The clients let a template ask %s only so often, by default for about 5 min. They retry for ever with client { template { %s_retry { attempts = 0 } } } in their configuration."
                                    .formatted(seen.system(), seen.system().toLowerCase(Locale.ROOT))));
        }
        return seen.hasRetriesLeft()
                ? List.of(
                        notShown(
                                "its templates have not used up their retries; a block template in your clients' configuration keeps its own timers, so use --hold 7m"))
                : List.of();
    }

    /** Only these requests count: when Consul returns it lists no instance until their checks have run, whatever the job is like. */
    private List<Finding> withoutConsul(WithoutConsul time) {
        return job.groups().stream()
                .flatMap(seen -> round.trafficOf(seen.group()).stream())
                .map(some -> some.requests().within(time.from(), time.to()))
                .flatMap(requests -> requests.judge(Kind.INDIRECT, 2, round.limits(), request -> false).stream())
                .toList();
    }

    private static Finding staleValue(RenderedSilently seen) {
        return Findings.at(
                seen.template(),
                FindingType.STALE_VALUE.finding(
                        "The template " + seen.destination() + " has change_mode = \"noop\": task " + seen.task()
                                + " keeps the old value unless it reads the file again."));
    }

    private Finding sealed(Sealed seen) {
        if (!seen.neededToken()) {
            return FindingType.NOT_SHOWN.finding("The seal was not shown to matter: no new instance of job " + job.id()
                    + " needed a token meanwhile.");
        }
        String consequence = seen.wereKilled()
                ? "Nomad kills new instances whose login to the sealed Vault fails. What was down meanwhile stays so after it is"
                        + " unsealed, until the block reschedule replaces it; system jobs have none"
                : "New instances cannot start while Vault is sealed. What was down meanwhile stays so until it is unsealed";
        return FindingType.NO_TOKEN.finding(consequence + ". --hold seals it for longer.");
    }
}
