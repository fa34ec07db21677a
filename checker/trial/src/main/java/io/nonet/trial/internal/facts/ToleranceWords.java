package io.nonet.trial.internal.facts;

import io.nonet.observe.Observation.JobTried;
import io.nonet.trial.internal.facts.Tolerance.Allowance;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Limits;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/** Says in words what a disturbance may cost a job. */
public final class ToleranceWords {
    private ToleranceWords() {}

    /** Which requests to these services may fail, and why, in a few words. */
    public static String words(Impact impact, Limits limits, List<ServiceFacts> services) {
        Set<Allowance> all = Tolerance.ofAnyJob(impact, limits);
        services.forEach(service -> all.addAll(service.tolerance.allowances));
        return Collections.min(all).words;
    }

    /** Says which requests to a job that was judged may fail, and why. If one of its services has failed, it tells what that has exceeded. */
    public static String words(JobFacts job, JobTried result) {
        if (FindingType.FAILED_REQUESTS.isIn(result) && job.impact.kind() != Kind.CRASH) {
            return job.limits.retries() ? "none after a retry" : Allowance.NONE.words;
        }
        return FindingType.DEPENDENCY.isIn(result) ? "all, if answered" : words(job.impact, job.limits, job.services);
    }
}
