package io.nonet.jobs.internal.outline;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.internal.Json;
import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.testing.TestingJob;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BlockLinesTest {
    private static final String HCL = """
            job "shop" {
              vault { policies = ["a"] }
              group "gone" {}
              group "web" {
                network {
                  port "dynamic" {}
                  port "static" { static = 80 }
                }
                volume "b" {}
                volume "a/1" {}
                ephemeral_disk {}
                dynamic "task" {
                  for_each = ["x", "y"]
                  labels   = [task.value]
                  content {
                    template { destination = "local/${task.value}" }
                    config {
                      mounts = [{ source = "a" }, { source = "b" }]
                    }
                  }
                }
                service {
                  connect {
                    sidecar_service {}
                  }
                }
              }
              task "alone" {
                resources {}
              }
            }""";

    private static final JobSpec JOB = TestingJob.job("""
            {'Name': 'alone', 'Tasks': [{'Name': 'alone', 'Resources': {}, 'Vault': {}}]},
            {'Name': 'web', 'Networks': [{'ReservedPorts': [{'Label': 'static'}], 'DynamicPorts': [{'Label': 'dynamic'}]}],
             'Volumes': {'a/1': {'Name': 'a/1'}, 'b': {'Name': 'b'}}, 'EphemeralDisk': {}, 'Services': [{'Connect': {'SidecarService': {}}}],
             'Tasks': [{'Name': 'x'}, {'Name': 'y', 'Templates': [{'DestPath': 'local/y'}, {'DestPath': 'added'}], 'Config': {'mounts': [{}, {}]}}]}""");

    @ParameterizedTest
    @CsvSource(textBlock = """
            '',                                               1
            /TaskGroups/0,                                    28
            /TaskGroups/0/Tasks/0/Resources,                  29
            /TaskGroups/0/Tasks/0/Vault,                      2
            /TaskGroups/1,                                    4
            /TaskGroups/1/Update,                             4
            /TaskGroups/1/Networks/0/ReservedPorts/0,         7
            /TaskGroups/1/Networks/0/DynamicPorts/0,          6
            /TaskGroups/1/Volumes/a~11,                       10
            /TaskGroups/1/EphemeralDisk,                      11
            /TaskGroups/1/Tasks/0,                            12
            /TaskGroups/1/Tasks/1/Templates/0,                16
            /TaskGroups/1/Tasks/1/Templates/1,                12
            /TaskGroups/1/Tasks/1/Config/mounts/1,            18
            /TaskGroups/1/Services/0/Connect/SidecarService,  24
            """)
    void findsABlockInHclOrElseTheOneAroundIt(String pointer, int line) {
        assertThat(BlockLines.of(JOB.json(), HCL).line(pointer)).isEqualTo(line);
    }

    @Test
    void pairsRandomNamedUnnamedAndDynamicBlocks() {
        Random random = new Random(1);
        for (int round = 0; round < 500; round++) {
            List<String> file = new ArrayList<>(List.of("job \"shop\" {"));
            ObjectNode job = Json.object();
            List<Integer> expected = new ArrayList<>();
            int dynamic = random.nextInt(6);
            for (int block = 0; block < 5; block++) {
                boolean isNamed = random.nextBoolean();
                file.add(
                        block == dynamic
                                ? "dynamic \"service\" { content { name = service.value } }"
                                : "service { name = \"" + (isNamed ? "s" + block : "${var.s}") + "\" }");
                // Nonet may have removed one that has a name.
                for (int left = block == dynamic ? random.nextInt(3) : isNamed ? random.nextInt(2) : 1;
                        left > 0;
                        left--) {
                    job.withArray("Services").addObject().put("Name", "s" + block);
                    expected.add(file.size());
                }
            }
            BlockLines lines = BlockLines.of(job, String.join("\n", file));

            assertThat(IntStream.range(0, expected.size()).mapToObj(i -> lines.line("/Services/" + i)))
                    .as("%s", file)
                    .isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"%s", "{'Job': %s}"})
    void findsABlockInJsonAlsoAfterItHasMoved(String whole) {
        String text = whole.formatted("""
                {'ID': 'shop', 'TaskGroups': [{'Name': 'gone'},
                  {'Name': 'web', 'Update': null, 'Volumes': {
                    'b': {'Name': 'b'}},
                   'Networks': [{'DynamicPorts': [{'Label': 'static'},
                     {'Label': 'dynamic'}]}]}]}""").replace('\'', '"');
        BlockLines lines = BlockLines.of(JOB.json(), text);

        assertThat(Stream.of("", "/Volumes/b", "/Networks/0/ReservedPorts/0", "/Networks/0/DynamicPorts/0")
                        .map(pointer -> lines.line("/TaskGroups/1" + pointer)))
                .containsExactly(2, 3, 4, 5);
    }

    @Test
    void readsAnyBeginningOfAFile() {
        for (String text : List.of(HCL, JOB.json().toString())) {
            for (int end = 0; end < text.length(); end++) {
                String part = text.substring(0, end);

                assertThat(BlockLines.of(JOB.json(), part).line("/TaskGroups/1/Tasks/1"))
                        .isBetween(0, (int) part.lines().count());
            }
        }
    }
}
