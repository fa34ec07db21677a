package io.nonet.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.client.nomad.JobSpec;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.parse.JobParser;
import io.nonet.junit.NonetExtension;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.scenarios.workload.RunningJob;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Reads a job file with its variables and other files by a cluster's own Nomad. */
class JobFileIT {
    @RegisterExtension
    static final NonetExtension NONET =
            NonetExtension.builder().topology(SmallTopology.WITH_TWO_CLIENTS).build();

    private static final String JOB = """
            variable "count" {}
            variable "command" {}
            job "shop" {
              namespace = "team"
              group "web" {
                count = var.count
                task "main" {
                  driver = "raw_exec"
                  config { command = var.command }
                  template {
                    destination = "local/app.conf"
                    data        = file("app.conf")
                  }
                }
              }
            }
            """;

    @TempDir
    private Path folder;

    @Test
    void aGivenVariableBeatsItsFileAndMustBeDeclared(RunningCluster cluster) throws IOException {
        Files.writeString(folder.resolve("app.conf"), "any");
        Path variables = Files.writeString(folder.resolve("more.hcl"), "command = \"sleep\"\ncount = 7\n");
        JobFile file = JobFile.read(Files.writeString(folder.resolve("shop.nomad"), JOB))
                .withVariableFile(variables)
                .withVariable("command", "it's = \"$HOME\"\nä");

        JobSpec spec = JobParser.of(file).parse(cluster, cluster.directory(), cluster.machines(), cluster.systems());

        assertThat(spec.json().at("/TaskGroups/0/Count").asInt()).isEqualTo(7);
        assertThat(spec.json().at("/TaskGroups/0/Tasks/0/Config/command").asText())
                .isEqualTo("it's = \"$HOME\"\nä");
        assertThatThrownBy(() -> JobParser.of(file.withVariable("comand", "x"))
                        .parse(cluster, cluster.directory(), cluster.machines(), cluster.systems()))
                .isInstanceOf(JobFileException.class)
                .hasMessageContaining("\"comand\"");
    }

    @Test
    void readsVariablesFilesAndTheNamespace(RunningCluster cluster) throws IOException {
        Files.writeString(folder.resolve("app.conf"), "it's: $HOME");
        Path variables = Files.writeString(folder.resolve("more.hcl"), "command = \"sleep\"");
        JobFile file = JobFile.read(Files.writeString(folder.resolve("my shop.nomad"), JOB));

        assertThatThrownBy(() ->
                        JobParser.of(file).parse(cluster, cluster.directory(), cluster.machines(), cluster.systems()))
                .isInstanceOf(JobFileException.class)
                .hasMessageStartingWith(file.name() + ": ")
                .hasMessageContaining("Unset variable \"count\"");

        JobSpec spec = RunningJob.run(cluster, file.withVariable("count", "0").withVariableFile(variables))
                .spec();
        assertThat(spec.json().at("/TaskGroups/0/Count").asInt(-1)).isZero();
        assertThat(spec.json().at("/TaskGroups/0/Tasks/0/Config/command").asText())
                .isEqualTo("sleep");
        assertThat(spec.json()
                        .at("/TaskGroups/0/Tasks/0/Templates/0/EmbeddedTmpl")
                        .asText())
                .isEqualTo("it's: $HOME");
        assertThat(cluster.nomad().inNamespace("team").jobs().read("shop")).isPresent();

        Machine reader = cluster.machines().of(cluster.topology().nomadServers().get(0));
        assertThat(reader.exec(Duration.ofSeconds(20), List.of("ls", "/run")).stdout())
                .doesNotContain("nonet-job");
    }

    @Test
    void filesThatTheJobDoesNotReadDoNotCount(RunningCluster cluster) throws IOException {
        writeLarge("dump.sql");
        writeLarge("runs/1/run.json");
        writeMany("node_modules");
        write("runs/app.conf", "from runs");
        write("conf/a b.conf", "a");
        write("conf/deep/b.conf", "b");
        write(".hidden/next", "conf/a b.conf");
        Files.write(folder.resolve("picture"), new byte[] {(byte) 0xff});

        assertThat(evaluate(cluster, "file(\"runs/app.conf\")")).isEqualTo("from runs");
        assertThat(evaluate(cluster, "file(\"${var.dir}/deep/b.conf\")")).isEqualTo("b");
        assertThat(evaluate(cluster, "file(file(abspath(\".hidden/next\")))")).isEqualTo("a");
        assertThat(evaluate(cluster, "try(file(\"${var.dir}/a b.conf\"), file(\"dump.sql\"), \"none\")"))
                .isEqualTo("a");
        assertThat(evaluate(cluster, "try(file(\"${var.dir}/absent\"), \"none\")"))
                .isEqualTo("none");
        assertThat(evaluate(cluster, "join(\",\", [for f in [\"dump.sql\", \"picture\", \"absent\"] : fileexists(f)])"))
                .isEqualTo("true,true,false");
        assertThat(evaluate(
                        cluster, "join(\",\", [for f in fileset(var.dir, \"**/*.conf\") : file(\"${var.dir}/${f}\")])"))
                .isEqualTo("a,b");
        assertThat(evaluate(cluster, "length(fileset(\".\", \"node_modules/*\"))"))
                .isEqualTo("2001");
    }

    @Test
    void refusesAJobThatReadsTooMuchOrOutsideItsFolder(RunningCluster cluster) throws IOException {
        writeLarge("dump.sql");
        writeMany("conf");

        assertThatThrownBy(() -> evaluate(cluster, "try(file(\"dump.sql\"), \"none\")"))
                .isInstanceOf(JobFileException.class)
                .hasMessageContaining("reads more than 2000 files or 8 MB; dump.sql exceeds the limit");
        assertThatThrownBy(() -> evaluate(cluster, "join(\"\", [for f in fileset(\".\", \"conf/*\") : file(f)])"))
                .hasMessageContaining("reads more than 2000 files or 8 MB");
        assertThatThrownBy(() -> evaluate(cluster, "file(\"../" + folder.getFileName() + "/conf/1\")"))
                .hasMessageContainingAll("no file exists at", "within the repository");
    }

    /** The value of an expression in a job file in the folder. */
    private String evaluate(RunningCluster cluster, String expression) throws IOException {
        Path file = write("job.nomad", """
                variable "dir" {}
                job "values" {
                  meta {
                    value = %s
                  }
                }
                """.formatted(expression));
        return JobParser.of(JobFile.read(file).withVariable("dir", "conf"))
                .parse(cluster, cluster.directory(), cluster.machines(), cluster.systems())
                .json()
                .at("/Meta/value")
                .asText();
    }

    private void writeLarge(String name) throws IOException {
        write(name, "x".repeat(9 << 20));
    }

    private void writeMany(String subfolder) throws IOException {
        for (int i = 0; i <= 2000; i++) {
            write(subfolder + "/" + i, "x");
        }
    }

    private Path write(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }
}
