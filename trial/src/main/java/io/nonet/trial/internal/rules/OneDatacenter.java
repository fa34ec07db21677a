package io.nonet.trial.internal.rules;

import io.nonet.observe.internal.AdviceKind;
import io.nonet.trial.internal.facts.Symptoms;
import io.nonet.trial.internal.round.Trait;

/** All instances ran in the datacenter that was lost. */
final class OneDatacenter implements Rule.OfSettings<Symptoms> {
    @Override
    public void check(Symptoms symptoms, Report report) {
        if (symptoms.impact().has(Trait.HITS_DATACENTER) && symptoms.lackedASpread()) {
            String why = "Spread the instances over the datacenters. All of them ran in the one that was lost.";
            report.advise(
                    symptoms.group(), AdviceKind.SPREAD, why, "spread {\n  attribute = \"${node.datacenter}\"\n}");
        }
    }
}
