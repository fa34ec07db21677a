package io.nonet.trial.internal.rules;

import io.nonet.observe.internal.AdviceKind;
import io.nonet.trial.internal.facts.Symptom;
import io.nonet.trial.internal.facts.Symptoms;
import io.nonet.trial.internal.round.Trait;

/** All instances ran on the client that was disturbed. */
final class OneClient implements Rule.OfSettings<Symptoms> {
    @Override
    public void check(Symptoms symptoms, Report report) {
        if (symptoms.impact().has(Trait.HITS_CLIENT)
                && symptoms.lackedASpread()
                && symptoms.have(Symptom.ON_ONE_CLIENT)) {
            String why = "Spread the instances over the clients. All of them ran on the client that was disturbed.";
            report.advise(
                    symptoms.group(), AdviceKind.SPREAD, why, "spread {\n  attribute = \"${node.unique.name}\"\n}");
        }
    }
}
