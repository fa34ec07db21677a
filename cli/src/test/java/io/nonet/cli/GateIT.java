package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.trial.internal.git.Git;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pull requests in a dry run with stand-ins, which Nomad's own parser reads. Each job has one change, and is named after it. */
class GateIT {
    private static final String JOB = """
            variable "count" { default = 1 }
            variable "level" {}
            variable "from_ci" {}
            job "web" {
              group "web" {
                count = var.count
                network {
                  port "http" {}
                }
                task "web" {
                  driver = "docker"
                  config {
                    image = "example/web:1"
                    ports = ["http"]
                  }
                  env {
                    PORT = "${NOMAD_PORT_http}"
                    OLD  = file("never-there")
                  }
                  template {
                    destination = "local/app.conf"
                    data        = file("app.conf")
                  }
                }
              }
            }
            """;

    private static final String PLAIN = """
            job "plain" {
              task "plain" {
                driver = "exec"
                config { command = "true" }
                env { A = "a" }
              }
            }
            """;

    /** The job, its file, the old and the new text, and the findings. */
    private static final String CHANGES = """
            new-tag       | job.nomad | web:1            | web:2                       |
            new-key       | app.conf  | end              | {{ key "other/thing" }}     |
            from-root     | job.nomad | "app.conf"       | "from-root/app.conf"        |
            through-dots  | job.nomad | "app.conf"       | "../new-tag/app.conf"       |
            ignored-file  | job.nomad | never-there      | my.secret                   |
            file-typo     | job.nomad | "app.conf"       | "ap.conf"                   | regression
            outside       | job.nomad | "app.conf"       | "../.git/HEAD"              | regression
            no-default    | job.nomad | default = 1      | type = number               | regression
            no-value      | job.vars  | level            | # level                     | regression
            no-key        | job.keys  | app/given        | app/unused                  | regression
            other-key     | app.conf  | app/given        | web/settings                | regression
            key-typo      | app.conf  | app/absent       | app/absnet                  | regression
            port-typo     | job.nomad | PORT_http        | PORT_htp                    | regression
            new-port      | app.conf  | end              | {{ env "NOMAD_IP_admin" }}  | regression
            driver-typo   | job.nomad | docker           | dokcer                      | cannot-run
            option        | job.nomad | ports            | publish                     | cannot-run
            template      | app.conf  | end              | {{ end }}                   | cannot-run
            """;

    @TempDir
    private Path folder;

    @Test
    void failsTheHarmfulChangesAndNoOthers() throws Exception {
        List<String[]> changes =
                CHANGES.lines().map(line -> line.split(" *\\| *", -1)).toList();
        StringBuilder jobs = new StringBuilder("defaults: {stand-ins: true}\njobs:\n");
        for (String name : Stream.concat(changes.stream().map(change -> change[0]), Stream.of("removed"))
                .toList()) {
            write(name + "/job.nomad", JOB);
            write(name + "/job.vars", "level = 1\n");
            write(name + "/job.keys", "app/given=1\n");
            write(name + "/app.conf", "{{ key \"app/given\" }} {{ key \"app/absent\" }} end");
            jobs.append(
                    "  %s: {files: %<s/job.nomad, var-file: %<s/job.vars, key-file: %<s/job.keys}\n".formatted(name));
        }
        String hcl1 = PLAIN.replace("A =", "\"a.b\" =");
        write("nonet.yaml", jobs.toString());
        write(".gitignore", "*.secret");
        write("old.nomad", hcl1);
        write("older.nomad", PLAIN);
        commit();

        Map<String, String> expected = new HashMap<>(Map.of(
                "removed",
                "cannot-run",
                "./old.nomad",
                "",
                "./older.nomad",
                "regression",
                "./deep.nomad",
                "cannot-run"));
        Files.delete(folder.resolve("removed/app.conf"));
        write("old.nomad", hcl1.replace("true", "date"));
        write("older.nomad", hcl1);
        write("deep.nomad", PLAIN + "locals { a = " + "[".repeat(100_000) + "]".repeat(100_000) + " }");
        for (String[] change : changes) {
            String file = change[0] + "/" + change[1];
            write(file, Files.readString(folder.resolve(file)).replace(change[2], change[3]));
            expected.put(change[0], change[4]);
        }
        Path output = failing("try", "--dry-run", "--changed", "HEAD", "--json", "--markdown", "summary.md");

        Map<String, String> found = new HashMap<>();
        new ObjectMapper()
                .readTree(output.toFile())
                .path("jobs")
                .forEach(job -> found.put(
                        job.path("name").asText(),
                        String.join(" ", job.path("findings").findValuesAsText("id"))));
        assertThat(found).containsExactlyInAnyOrderEntriesOf(expected);
        assertThat(folder.resolve("summary.md")).content().contains("other/thing");
    }

    @Test
    void readsNewerSyntaxUnlessAVersionIsChosen() throws Exception {
        String newer = PLAIN.replace("env {", "action \"a\" { command = \"b\" }\nenv {");
        write("newer.nomad", newer);
        write("typo.nomad", newer.replace("command = \"b\"", "comand = \"b\""));
        write("needy.nomad", newer.replace("env {", "secret \"a\" {\nprovider = \"nomad\"\npath = \"a\"\n}\nenv {"));
        write("nonet.yaml", """
                jobs:
                  newer: {files: newer.nomad}
                  chosen: {files: newer.nomad, nomad: 1.6.3}
                  typo: {files: typo.nomad}
                  needy: {files: needy.nomad}
                  standing-in: {files: needy.nomad, stand-ins: true}
                """);
        Map<String, String> found = new HashMap<>();
        new ObjectMapper()
                .readTree(failing("try", "--dry-run", "--json").toFile())
                .path("jobs")
                .forEach(job -> found.put(
                        job.path("name").asText(),
                        job.path("status").asText() + job.path("findings") + job.path("notChecked")));

        assertThat(found.get("newer")).startsWith("passed").contains("action (line 5)");
        assertThat(found.get("chosen")).startsWith("failed").contains("versions: {nomad: 1.7");
        assertThat(found.get("typo")).startsWith("failed").contains("comand", "\"line\":5");
        assertThat(found.get("needy")).startsWith("failed").contains("versions: {nomad: 1.11");
        assertThat(found.get("standing-in")).startsWith("stand-ins only").contains("versions: {nomad: 1.11");
    }

    @Test
    void checksTheSettingsThatItLeavesOut() throws Exception {
        // Lines of a group, lines of its task, and words of the only finding. A semicolon is a line break.
        List<String[]> cases = """
            | action "a" {;command = file("${var.name}.sh");} |
            | action "a" {;command = file("${var.name}.bash");} | db.bash
            | action "a" {;command = try(file("none"), "a");} |
            | action "a" {;command = lowre("A");} | lowre
            | action "a" {;command = <<E;echo ${NOMAD_PORT_http} ${LEVEL} {{ a }};E;} |
            | dynamic "action" {;for_each = ["a"];labels = [action.value];content {;command = "${action.key} ${NOMAD_PORT_www}";};} | "www"
            | identity {;name = "a";change_mode = "signal";change_signal = "SIGHPU";} | SIGHPU
            secret "db" {;provider = "nomad";path = "a";} | env { A = "${secret.db.a}" } |
            secret "db" {;provider = "nomad";path = "a";} | env { A = "${secret.bd.a}" } | secret.bd
            | secret "db" {;provider = "vault";path = "a";} | no block vault
            | env { A = "$${secret.db.a}" } |
            | dynamic "secret" {;for_each = [var.name];iterator = it;labels = [it.value];content {;provider = "nomad";path = "a";};};env { A = "${secret.db.a}" } |
            service {;connect {;sidecar_service {;proxy {;transparent_proxy { exclude_inbound_ports = [80, var.name] };};};};} | | "db"
            service {;connect {;sidecar_service {};sidecar_task {;volume_mount { volume = "certs" };};};} | | "certs"
            """.lines()
                .map(line -> line.replace(';', '\n').split(" *\\| *", -1))
                .toList();
        for (int i = 0; i < cases.size(); i++) {
            write(i + ".nomad", jobWith(cases.get(i)[0], cases.get(i)[1]));
        }
        write("db.sh", "true");
        write("nonet.yaml", "jobs: {all: {each: ., stand-ins: true}}");

        JsonNode jobs = new ObjectMapper()
                .readTree(failing("try", "--dry-run", "--json").toFile())
                .path("jobs");

        assertThat(jobs).hasSameSizeAs(cases).allSatisfy(job -> {
            String words = cases.get(job.path("name").asInt())[2];
            assertThat(job.path("findings").findValuesAsText("text"))
                    .hasSize(words.isEmpty() ? 0 : 1)
                    .allMatch(text -> text.contains(words));
        });
    }

    @Test
    void aVolumeForOneWriterIsNotDroppedIfACanaryNeedsIt() throws Exception {
        String volume =
                "volume \"a\" {\ntype = \"host\"\nsource = \"a\"\naccess_mode = \"single-node-single-writer\"\n}\n";
        write("single.nomad", jobWith(volume, ""));
        write("canary.nomad", jobWith(volume + "update { canary = 1 }", ""));
        write("shared.nomad", jobWith(volume.replace("single-writer", "multi-writer") + "count = 2", ""));
        write("nonet.yaml", "jobs: {all: {each: .}}");

        assertThat(openFindings(failing("try", "--dry-run", "--json")))
                .singleElement()
                .asString()
                .contains("single-writer", "canary");
    }

    private static String jobWith(String inGroup, String inTask) {
        return """
            variable "name" { default = "db" }
            job "web" {
              group "web" {
                network {
                  port "http" {}
                }
                %s
                task "web" {
                  driver = "exec"
                  config { command = "true" }
                  %s
                }
              }
            }
            """.formatted(inGroup, inTask);
    }

    @Test
    void comparesAJobThatHasMovedWithWhatItWas() throws Exception {
        write("nonet.yaml", "jobs: {all: {each: ., stand-ins: true}}");
        write("web/job.nomad", JOB);
        write("web/app.conf", "");
        commit();
        write("web/job.nomad", JOB.replace("default = 1", ""));
        assertThat(new Git(folder, Map.of())
                        .run("mv", "web/job.nomad", "web.nomad")
                        .hasSucceeded())
                .isTrue();

        JsonNode result = new ObjectMapper()
                .readTree(failing("try", "--dry-run", "--changed", "HEAD", "--json")
                        .toFile());

        assertThat(result.at("/jobs/0/findings").findValuesAsText("text"))
                .satisfiesExactly(
                        text -> assertThat(text).contains("app.conf"),
                        text -> assertThat(text).contains("count"));
    }

    @Test
    void comparesATemplateWithWhatItsBaseRenders() throws Exception {
        write("nonet.yaml", """
        jobs:
          all: {each: '*.in', stand-ins: true, render: 'sed "s/@VALUE@/$(cat $NONET_FILE.value)/" $NONET_FILE', reads: '*.value'}
        """);
        Map<String, String> templates = Map.of(
                "port", JOB.replace("PORT_http", "PORT_@VALUE@"),
                "tag", JOB.replace("web:1", "web:@VALUE@"));
        for (var template : templates.entrySet()) {
            write(template.getKey() + ".in", template.getValue());
            write(template.getKey() + ".in.value", "http");
        }
        commit();
        write("port.in.value", "htp");
        write("tag.in.value", "htp");

        assertThat(openFindings(failing("try", "--dry-run", "--render", "--changed", "HEAD", "--json")))
                .singleElement()
                .asString()
                .contains("port.in", "NOMAD_PORT_htp");
    }

    @Test
    void whatTheRepositoryDeploysInAnotherWayIsNoRegression() throws Exception {
        write("nonet.yaml", "jobs: {all: {each: ., stand-ins: true}}");
        write("deploy.sh", "nomad job run -hcl1 old/*");
        write("given.nomad", JOB);
        write("lost.nomad", JOB);
        commit();
        write("old/new.nomad", PLAIN.replace("A =", "\"a.b\" ="));
        write("given.nomad", JOB.replace("default = 1", ""));
        write("lost.nomad", JOB.replace("default = 1", ""));
        write("main.tf", """
        resource "nomad_job" "web" {
          jobspec = file("given.nomad")
          hcl2 { vars = { count = length(var.zones) } }
        }
        """);

        assertThat(openFindings(failing("try", "--dry-run", "--changed", "HEAD", "--json")))
                .singleElement()
                .asString()
                .contains("lost.nomad");
    }

    @Test
    void anAcceptedErrorDoesNotCoverTheNextInTheSameList() throws Exception {
        write("invalid.nomad", PLAIN.replace("env {", "kill_timeout = \"-1s\"\nshutdown_delay = \"-1s\"\nenv {"));
        write("unset.nomad", "variable \"known\" {}\nvariable \"added\" {}\n" + PLAIN);
        write("nonet.yaml", """
        x-known: &known {finding: cannot-run, reason: It is known.}
        jobs:
          invalid: {files: invalid.nomad, accept: {<<: *known, text: KillTimeout}}
          unset: {files: unset.nomad, accept: {<<: *known, text: Unset variable "known"}}
          by-heading: {files: invalid.nomad, accept: {<<: *known, text: 'Nomad calls the job invalid: Task group plain'}}
          by-both: {files: invalid.nomad, accept: {<<: *known, text: positive value ShutdownDelay}}
        """);

        assertThat(openFindings(failing("try", "--dry-run", "--json")))
                .satisfiesExactlyInAnyOrder(
                        text -> assertThat(text).contains("ShutdownDelay"),
                        text -> assertThat(text).contains("added"));
    }

    private static List<String> openFindings(Path result) throws IOException {
        return new ObjectMapper()
                .readTree(result.toFile()).findParents("accepted").stream()
                        .filter(finding -> finding.path("accepted").isNull())
                        .map(finding -> finding.path("text").asText())
                        .toList();
    }

    @Test
    void aJobThatReadsTheSecretOfAnotherDoesNotGiveItAway() throws Exception {
        String secret = "hunter2-of-another-job";
        write("password", secret);
        write("reads.nomad", PLAIN.replace("\"exec\"", "file(\"password\")"));
        write("plain.nomad", PLAIN);
        write("nonet.yaml", """
                jobs:
                  owner: {files: plain.nomad, key: {a: {file: password}}}
                  reads: {files: reads.nomad}
                  rendered: {files: plain.nomad, render: 'sed "s/driver/$(cat password)/" plain.nomad'}
                """);

        Path output =
                failing("try", "reads", "rendered", "--dry-run", "--render", "--json", "--sarif", "a", "--junit", "b");

        assertThat(List.of(output, folder.resolve("a"), folder.resolve("b")))
                .allSatisfy(
                        file -> assertThat(file).content().contains("redacted").doesNotContain(secret));
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        Files.writeString(folder.resolve(name), text);
    }

    private void commit() {
        Git git = new Git(folder, Map.of("GIT_CONFIG_GLOBAL", "/dev/null"));
        assertThat(List.of(
                        git.run("init"),
                        git.run("add", "."),
                        git.run(
                                "-c",
                                "user.name=Test",
                                "-c",
                                "user.email=test@example.com",
                                "commit",
                                "--message=all")))
                .allMatch(Git.Answer::hasSucceeded);
    }

    private Path failing(String... arguments) throws IOException, InterruptedException {
        TestingCommand command = TestingCommand.start(folder, arguments);
        command.requireExit(ExitCode.FAILED, Duration.ofMinutes(10));
        return command.output();
    }
}
