package io.nonet.pipeline.internal.repository;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JobSearchTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | web.nmd          | job "web" {
            true  | web.nmd.in       | job "@NAME@" {
            true  | web.levant       | job [[ .name ]] {
            true  | web.spec         | job "web" {~ task "a" {
            true  | web.hcl          | jbo "web" {~ task "a" {
            true  | web.tftpl        | jbo "web" {~ task "a" {
            true  | web.hcl          | ~ group "a" {~ task "a" {
            true  | web.nomad        | type = "batch"~ task "a" {
            true  | jobs/web.nomad.j2| ~
            false | vars.nomad       | ~# None yet.
            false | prod.nomad       | replicas = 2
            false | prod.nomad       | agent = <<EOT~{"TaskGroups": []}~EOT
            false | a/_helpers.tpl   | job "web" {
            false | sidecar.j2       | ~ task "a" {
            false | nomad.hcl.j2     | client {
            false | Dockerfile.nomad | FROM debian
            false | client.hcl       | /*~job "example" {~*/~client {
            false | README.md        | job "web" {~ task "a" {
            false | deploy.sh        | cat <<EOT~job "web" {~ task "a" {
            """)
    void tellsJobsAndDamagedOnesFromOtherFiles(boolean isJob, String name, String lines) {
        assertThat(JobSearch.looksLikeJob(name, lines.replace('~', '\n'))).isEqualTo(isJob);
    }

    @Test
    void aHugeOrBinaryJobDoesNotDisappear(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("huge.hcl"), "job \"web\" {\n" + "#\n".repeat(1 << 20));
        Files.write(folder.resolve("binary.nomad"), new byte[9]);

        assertThat(new FilePattern(folder, "**").jobFiles()).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", " ", "job \"", "task \"\"\n", "\"job\" ", "a"})
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aHostileMegabyteComesToAnEnd(String piece) {
        assertThat(JobSearch.looksLikeJob("a.hcl", piece.repeat((1 << 20) / piece.length())))
                .isFalse();
    }
}
