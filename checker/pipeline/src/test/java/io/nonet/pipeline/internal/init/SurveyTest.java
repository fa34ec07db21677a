package io.nonet.pipeline.internal.init;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cli.internal.host.Host;
import io.nonet.cli.internal.settings.TopologyKeys;
import io.nonet.jobs.internal.model.Obstacle;
import io.nonet.jobs.internal.model.ObstacleList;
import io.nonet.jobs.internal.render.Program;
import io.nonet.pipeline.internal.repository.Accepted;
import io.nonet.pipeline.internal.repository.JobEntry;
import io.nonet.pipeline.internal.repository.JobsFile;
import io.nonet.pipeline.internal.repository.Render;
import io.nonet.pipeline.internal.request.TrialKeys;
import io.nonet.scenarios.trial.internal.DryRun;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.trial.internal.git.Git;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the commands that {@code nonet init} writes with the real shell, and with scripts in place of the programs. */
class SurveyTest {
    private boolean mayRender = true;

    private static final String ODD = "-a b'$(touch ran)[1]/";
    private static final DryRun SOUND = new DryRun(
            "",
            Optional.empty(),
            Optional.empty(),
            new ObstacleList(List.of()),
            Substitutes.NONE,
            List.of(),
            List.of(),
            List.of());

    private Path folder;
    private Map<String, String> environment;
    private Function<JobFile, DryRun> nomad = any -> SOUND;

    @BeforeEach
    void open(@TempDir Path temporary) throws IOException {
        folder = temporary.toRealPath();
        environment = Map.of("PATH", folder.resolve(".bin") + ":" + System.getenv("PATH"), "TOKEN", "hunter2");
    }

    @Test
    void namesEachJobOnceAndAcceptsOnlyWhatItFound() throws IOException {
        String error = "Failed to parse:\na/web.nomad:4,3-9: Unsupported argument; An argument named \"x\"";
        nomad = file -> file.name().startsWith("a/") ? DryRun.refused("", Obstacle.of(error)) : SOUND;
        for (String name :
                List.of("a/web.nomad", "b/web.nomad", "b/web.nomad.j2", "db/conf/nomad.job", "new-jobs.nomad")) {
            write(name, job(""));
        }

        assertThat(init().summary()).last().asString().contains("4 of 5");

        assertThat(jobs())
                .extracting(JobEntry::name)
                .containsExactly("a/web", "b/web", "./b/web.nomad.j2", "db", "new-jobs");
        assertThat(jobs().get(3).accepted()).isEmpty();
        Accepted accepted = jobs().get(0).accepted().get(0);
        assertThat(accepted.covers("cannot-run", "start", error.replace(":4,", ":7,"), ""))
                .isTrue();
        assertThat(accepted.covers("cannot-run", "start", "Failed to parse:\na/web.nomad:4,3-9: Unclosed block", ""))
                .isFalse();
    }

    @Test
    void onlyAJobWhoseImageIsOutOfReachGetsStandIns() throws IOException {
        write("private.nomad", job(""));
        write("public.nomad", job(""));

        init();

        assertThat(jobs())
                .extracting(job -> job.settings().isOn(TopologyKeys.STAND_INS))
                .containsExactly(true, false);
    }

    @Test
    void newJobsAndNewRolesNeedNoEdit() throws IOException {
        program(
                "ansible",
                "for word; do case $word in src=*) eval \"${word#* }\" ;; @*) cat \"./${word#@}\" >>\"$dest\" || cat \"${word#@}\" >>\"$dest\" ;; esac; done");
        write(ODD + "roles/a/templates/a.nomad.j2", job("count = {{ n }}"));
        write(ODD + "group_vars/all.yml", "n: '{{ other }}'\n");
        assertThat(init().text()).contains("\"other\":").doesNotContain("\"n\":");

        write(ODD + "roles/b/templates/b.nomad.j2", job(""));
        write(ODD + "roles/b/defaults/main.yml", "n: 1\n");
        write("elsewhere/c.nomad", job(""));

        assertThat(jobs()).extracting(job -> job.render().isPresent()).containsExactly(true, true, false);
        assertThat(render(1)).containsSubsequence("n: 1", "other");
    }

    @Test
    void envsubstReadsItsValuesAsTextAndRefusesAnUnknownName() throws IOException {
        program("envsubst", "echo \"$1\"; printenv PASSWORD REPLICAS");
        write(ODD + "web.tpl", job("count = ${REPLICAS}\nuser = \"${PASSWORD} ${NOMAD_DC}\""));
        write(ODD + ".env", "export PASSWORD=\"hunter2 $(touch ran)\" # old\r\n");

        assertThat(init().text()).doesNotContain("hunter2");
        assertThat(render(0).lines()).containsExactly("$PASSWORD", "$REPLICAS", "hunter2 $(touch ran)", "1");
        assertThat(folder.resolve("ran")).doesNotExist();

        write(ODD + "web.tpl", job("count = ${REPLICSA}"));
        assertThatThrownBy(() -> render(0)).hasMessageContaining("REPLICSA");
    }

    @Test
    void levantRefusesAnUnknownNameEvenInACondition() throws IOException {
        program("levant", "for word; do case $word in -out=*) echo \"$@\" >\"${word#*=}\" ;; esac; done");
        write("web.nomad", job("[[ if .debug ]][[ fileContents \"part.txt\" ]][[ end ]]"));
        write("part.txt", "");
        write("levant.yml", "debug: true");
        init();

        assertThat(render(0)).contains("-var-file=levant.yml");
        assertThat(jobs().get(0).reads()).containsExactlyInAnyOrder("levant.yml", "part.txt");

        write("web.nomad", job("[[ if .debgu ]][[ end ]]"));
        assertThatThrownBy(() -> render(0)).hasMessageContaining("debgu");
    }

    @Test
    void aPackRefusesAnUnknownNameInAHelper() throws IOException {
        program(
                "nomad-pack",
                "all=$*; while [ \"$1\" != --to-dir ]; do shift; done; mkdir -p \"$2/p\"; echo \"$all\" >\"$2/p/web.nomad\"");
        write("p/metadata.hcl", "");
        write("p/variables.hcl", "variable \"image\" { type = string }");
        write("p/templates/web.nomad.tpl", job("[[ .my.image ]] [[ .my.never_declared ]]"));
        init();

        assertThat(render(0)).contains("--parser-v1", "--var=image=");
        assertThat(jobs().get(0).reads()).containsExactly("p/**");

        write("p/templates/_helpers.tpl", "[[ .my.imgae ]]");
        assertThatThrownBy(() -> render(0)).hasMessageContaining("imgae");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "resource \"nomad_job\" \"web\" { jobspec = templatefile(\"${path.module}/web.hcl\", merge(local.all, {})) }",
                "data \"template_file\" \"web\" {\n template = file(\"${var.folder}/web.hcl\")\n vars = local.all\n}"
            })
    void terraformGetsTheCallAsItIsNowWithoutResources(String call) throws IOException {
        program("terraform", "cat main.tf");
        write("web.hcl", job("count = ${n}\nuser = \"${password}\""));
        write("call.tf", call);
        write("main.tf", """
                variable "password" {}
                resource "random_integer" "n" {}
                locals {
                  all = { password = var.password, n = random_integer.n.result }
                }""");
        write("terraform.tfvars", "password = \"hunter2\"");

        assertThat(init().text()).contains("{\"n\":1}").doesNotContain("hunter2");

        write("terraform.tfvars", "password = \"changed\"");
        assertThat(render(0)).contains("changed", "var.placeholders.n").doesNotContain("random_integer");

        write("call.tf", call.replace("web.hcl", "wbe.hcl"));
        assertThatThrownBy(() -> render(0)).isInstanceOf(Render.FailedException.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aTemplateGetsNoSecretFromTheEnvironmentAndPutsNoneIntoTheFile(int exitCode) throws IOException {
        program("jinja2", "env >seen; echo hunter2; exit " + exitCode);
        nomad = file -> DryRun.refused("", Obstacle.of("web:1,1-2: Unknown variable; There is no \"hunter2\""));
        write("web.nomad.j2", job("count = {{ n }}"));

        assertThat(init().text()).contains("accept:").doesNotContain("hunter2");
        assertThat(folder.resolve("seen")).content().doesNotContain("hunter2");
    }

    @Test
    void aMissingProgramIsNamedAndItsJobDoesNotCount() throws IOException {
        environment = Map.of("PATH", folder.toString());
        write("web.nomad", job("count = [[ .n ]]"));

        assertThat(String.join("\n", init().summary())).contains(Program.LEVANT.howToGet, "0 of 1");
    }

    private FirstFile init() throws IOException {
        Host host = new Host(
                folder,
                environment,
                Clock.systemUTC(),
                () -> {
                    throw new AssertionError("needs no Docker");
                },
                line -> {});
        FirstFile first = new Survey(
                        host, nomad, nomad, file -> file.name().contains("private") ? List.of("shop:1") : List.of())
                .firstFile(FoundFiles.search(folder, List.of(folder)), Map.of(), any -> mayRender);
        write("nonet.yaml", first.text());
        return first;
    }

    @Test
    void passesOverWhatGitIgnoresAndSoDoesItsFile() throws IOException {
        new Git(folder, Map.of()).run("init");
        write(".gitignore", "downloaded\n*.local.nomad\n");
        for (String name : List.of("web.nomad", "web.local.nomad", "downloaded/a/b.nomad")) {
            write(name, job(""));
        }
        init();

        assertThat(jobs()).extracting(JobEntry::name).containsExactly("web");
        assertThat(FoundFiles.search(folder, List.of(Path.of("downloaded"))).files())
                .hasSize(1);
    }

    @Test
    void runsNoTemplateWithoutConsent() throws IOException {
        program("ansible", "touch ran");
        write("roles/a/templates/a.nomad.j2", job("count = {{ n }}"));
        mayRender = false;

        assertThat(init().summary()).last().asString().contains("0 of 1");
        assertThat(folder.resolve("ran")).doesNotExist();
        assertThat(jobs().get(0).render()).isPresent();
    }

    private List<JobEntry> jobs() {
        return JobsFile.read(folder.resolve("nonet.yaml"), "nonet.yaml", TrialKeys.IN_FILE)
                .jobs();
    }

    private String render(int index) {
        JobEntry job = jobs().get(index);
        return Render.run(
                        job.render().orElseThrow(),
                        folder,
                        folder.relativize(job.files().get(0)).toString(),
                        environment)
                .hcl();
    }

    private static String job(String body) {
        return "job \"web\" {\n" + body + "\n}\n";
    }

    private void program(String name, String script) throws IOException {
        write(".bin/" + name, "#!/bin/sh\n" + script + "\n");
        assertThat(folder.resolve(".bin/" + name).toFile().setExecutable(true)).isTrue();
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        Files.writeString(folder.resolve(name), text);
    }
}
