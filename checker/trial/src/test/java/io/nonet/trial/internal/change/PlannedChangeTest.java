package io.nonet.trial.internal.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.agentfiles.internal.AgentFilesReader;
import io.nonet.jobs.internal.prepare.AdaptedJob;
import io.nonet.jobs.internal.prepare.JobAdapter;
import io.nonet.jobs.testing.TestingJob;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.rollout.AgentChange;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlannedChangeTest {
    private static final String BOTH = "Mail=/srv/mail logs=/srv/logs";

    /** Clients of the classes {@code a} and {@code b}, each with volumes of the form {@code name=path}. */
    private static Topology like(String ofA, String ofB) {
        return AgentFilesReader.ofTexts(
                "agents",
                Map.of(
                        "server/nomad.d/server.hcl", "server { enabled = true }",
                        "a/nomad.d/a.hcl", client("a", ofA),
                        "b/nomad.d/b.hcl", client("b", ofB)),
                List.of());
    }

    private static String client(String kind, String volumes) {
        return "client {\nenabled = true\nnode_class = \"" + kind + "\"\n"
                + volumes.replaceAll("(\\S+)=(\\S+)", "host_volume \"$1\" { path = \"$2\" }\n") + "}";
    }

    private static Optional<String> moved(Topology next, String more) {
        Topology today = like(BOTH, BOTH);
        AdaptedJob job = JobAdapter.of(
                new JobFile("shop.nomad", ""),
                today,
                any -> TestingJob.job("{'Name':'web','Volumes':{'v':{'Type':'host','Source':'Mail'}}" + more + "}"));
        return new PlannedChange(new AgentChange(today, next), Optional.empty()).movedVolumes(List.of(job));
    }

    @ParameterizedTest
    @CsvSource({
        "Mail=/mnt/mail logs=/srv/logs, true",
        "Mail=/srv/logs logs=/srv/mail, true",
        "logs=/srv/logs, true",
        "Mail=/srv/mail logs=/mnt/logs, false",
        "Mail=/srv//mail/ logs=/srv/logs, false"
    })
    void aJobMustKeepTheFolderOfEachVolumeThatItMounts(String ofB, boolean isMoved) {
        Optional<String> words = moved(like(BOTH, ofB), "");

        assertThat(words.isPresent()).isEqualTo(isMoved);
        words.ifPresent(
                text -> assertThat(text).contains("shop", "Mail", "b.hcl:").doesNotContain("a.hcl", "/srv"));
    }

    @Test
    void aClientOnWhichTheJobCannotRunDoesNotCount() {
        String onA = ",'Constraints':[{'LTarget':'${node.class}','Operand':'=','RTarget':'a'}]";

        assertThat(moved(like(BOTH, "Mail=/mnt/mail"), onA)).isEmpty();
        assertThat(moved(like("Mail=/mnt/mail", BOTH), onA)).isPresent();
    }
}
