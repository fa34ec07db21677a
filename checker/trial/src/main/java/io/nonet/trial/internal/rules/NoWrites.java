package io.nonet.trial.internal.rules;

import io.nonet.trial.internal.facts.ServiceFacts;
import io.nonet.trial.internal.finding.FindingType;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: a server that Nonet knows got no
 * records. It may take connections while it serves nobody, and lose all that it has.
 */
final class NoWrites implements Rule<ServiceFacts> {
    @Override
    public void check(ServiceFacts service, Report report) {
        service.traffic.noWrites().ifPresent(why -> {
            String text = "Service " + service.probe.service() + " got no writes: " + why + ".";
            if (service.round.check.isPresent()) {
                report.add(FindingType.NOT_COVERED, text);
                return;
            }
            report.add(FindingType.NO_WRITES, text + " Test its data with --check, or do without by --no-writes.");
            if (!service.probe.isRequest()) {
                String doubt = " TCP connections do not show that such a server works."
                        + " Test it with --check, or say with --no-writes that they are enough.";
                report.add(FindingType.NOT_SHOWN, text + doubt);
            }
        });
    }
}
