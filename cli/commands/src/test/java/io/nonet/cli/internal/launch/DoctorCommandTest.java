package io.nonet.cli.internal.launch;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.docker.internal.Requirement;
import io.nonet.docker.internal.Requirement.State;
import org.junit.jupiter.api.Test;

class DoctorCommandTest {
    @Test
    void missingRequirementIsAProblemWithARemedy() {
        assertThat(DoctorCommand.Finding.of(
                        new Requirement("kernel", State.MISSING, "It has no nf_tables.", "Use another.")))
                .isEqualTo(new DoctorCommand.Finding(
                        "kernel", DoctorCommand.Kind.PROBLEM, "It has no nf_tables.\n  What to do: Use another."));
    }

    @Test
    void unknownRequirementIsANote() {
        assertThat(DoctorCommand.Finding.of(new Requirement("disk", State.UNKNOWN, "not checked", "")))
                .isEqualTo(new DoctorCommand.Finding("disk", DoctorCommand.Kind.NOTE, "not checked"));
        assertThat(DoctorCommand.Finding.of(new Requirement("disk", State.MET, "5 GiB", "")))
                .isEqualTo(new DoctorCommand.Finding("disk", DoctorCommand.Kind.OK, "5 GiB"));
    }
}
