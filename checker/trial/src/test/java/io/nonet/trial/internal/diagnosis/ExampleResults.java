package io.nonet.trial.internal.diagnosis;

import io.nonet.observe.Advice;
import io.nonet.observe.Finding;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Details;
import io.nonet.observe.Observation.JobTried.Single;
import io.nonet.observe.Verdict;
import io.nonet.trial.internal.advice.ServiceAdvice;
import io.nonet.trial.internal.finding.AdviceKind;
import io.nonet.trial.internal.round.TestingGroups;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Results of a job whose group {@code db} is a single instance with data, and was down for 20 s. */
final class ExampleResults {
    private ExampleResults() {}

    static JobTried failed(String disturbance, Finding... findings) {
        return failed(disturbance, List.of(), findings);
    }

    static JobTried failed(String disturbance, List<Advice> advice, Finding... findings) {
        Single single = new Single("db", Duration.ofSeconds(20), true, Optional.of(true));
        return new JobTried(
                disturbance,
                Verdict.FAILED,
                "because",
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                advice,
                Optional.of(
                        new Details("shop", "shop.nomad", List.of(), List.of(), List.of(findings), List.of(single))));
    }

    /** @param words a group and a kind, and perhaps a task and its value, such as {@code web MEMORY app 600}. They are its lines, too */
    static Advice advice(String words) {
        String[] parts = words.split(" ", -1);
        Advice advice = ServiceAdvice.inGroup(
                TestingGroups.group("'Name':'" + parts[0] + "'"), AdviceKind.valueOf(parts[1]), "It helps.", words);
        return parts.length == 2
                ? advice
                : ServiceAdvice.withValue(advice, List.of(parts[2]), Long.parseLong(parts[3]));
    }
}
