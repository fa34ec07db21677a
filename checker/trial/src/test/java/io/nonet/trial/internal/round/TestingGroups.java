package io.nonet.trial.internal.round;

import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.JobReader;
import io.nonet.jobs.testing.TestingJob;
import java.util.List;

/** Groups for tests that need no cluster. In their JSON apostrophes replace quotation marks. */
public final class TestingGroups {
    private TestingGroups() {}

    /** The group {@code g} with these further fields, and two instances. */
    public static Group group(String fields) {
        return group(fields, "1.6.3");
    }

    public static Group group(String fields, String nomad) {
        return of(TestingJob.job("{'Name':'g'," + fields + "}"), 2, nomad);
    }

    /** The group {@code g} in a job of this type. */
    public static Group ofType(String type, int count, String fields) {
        return of(TestingJob.job("{'Name':'g'," + fields + "}").with(json -> json.put("Type", type)), count, "1.6.3");
    }

    /** The first group of a job. */
    public static Group of(JobSpec spec, int count, String nomad) {
        JobModel job = JobReader.read(spec);
        return Group.of(job, job.groups().get(0), count, nomad);
    }

    /** The probe of a service {@code web} at the port {@code http}, with these checks. */
    public static ServiceProbe probe(String checks) {
        Group group = group("'Services':[{'Name':'web','PortLabel':'http','Checks':[" + checks + "]}]");
        return ServiceProbe.ofChecks(List.of(group)).get(0);
    }
}
