package io.nonet.scenarios.trial;

import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.testing.TestingJob;
import io.nonet.scenarios.workload.internal.JobParts;
import java.util.List;

/** Groups for tests that need no cluster. In their JSON apostrophes replace quotation marks. */
final class TestingGroups {
    private TestingGroups() {}

    /** The group {@code g} with these further fields, and two instances. */
    static Group group(String fields) {
        return group(fields, "1.6.3");
    }

    static Group group(String fields, String nomad) {
        JobSpec spec = TestingJob.job("{'Name':'g'," + fields + "}");
        return new Group(spec, JobParts.groups(spec).get(0), 2, nomad);
    }

    /** The probe of a service {@code web} at the port {@code http}, with these checks. */
    static Probe probe(String checks) {
        Group group = group("'Services':[{'Name':'web','PortLabel':'http','Checks':[" + checks + "]}]");
        return Probe.ofChecks(List.of(group)).get(0);
    }
}
