package io.nonet.pipeline.internal.terraform;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.pipeline.internal.host.Sources;
import io.nonet.pipeline.internal.terraform.TerraformCode.Call;
import io.nonet.topology.settings.internal.HclText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TerraformCodeTest {
    private static final String MODULE = """
            variable "size" {}
            variable "tag" { default = "usual" }
            locals {
              job = templatefile("${path.module}/job.tftpl", { size = var.size, tag = var.tag })
            }
            """;

    @TempDir
    private Path folder;

    @TempDir
    private Path excerpt;

    @Test
    void anEnvironmentGetsNoValuesOfAnother() throws IOException {
        write("main.tf", MODULE);
        write("dev.tfvars", "size = 64\ntag = \"nightly\"");
        write("prod.tfvars", "");

        List<Call> calls = calls("job.tftpl");

        assertThat(calls).map(Call::name).containsExactly("", "prod.tfvars");
        assertThat(calls.get(0).excerpt().text()).contains("64", "nightly");
        assertThat(calls.get(1).excerpt().text()).contains("usual").doesNotContain("64", "nightly");
        assertThat(calls.get(1).excerpt().unknown()).containsExactly("size");

        write("all.auto.tfvars", "size = 512");
        assertThat(calls("job.tftpl").get(2).excerpt().text()).contains("512", "usual");
    }

    @ParameterizedTest
    @ValueSource(strings = {"${path.root}/", "${path.cwd}/", ""})
    void aChildModuleReadsFilesFromTheRootThatCallsIt(String start) throws IOException {
        write("child/main.tf", """
                locals {
                  job = templatefile("${path.module}/job.tftpl", { a = file("%sca.pem"), b = file("${path.module}/own") })
                }
                """.formatted(start));
        write("dev/main.tf", callOf("child"));
        write("middle/main.tf", callOf("child"));
        write("prod/main.tf", callOf("middle"));

        List<Call> calls = calls("child/job.tftpl");

        assertThat(written(calls.get(0))).contains(folder + "/dev/ca.pem", folder + "/child/own");
        assertThat(written(calls.get(1))).contains(folder + "/dev/ca.pem", folder + "/child/own");
        assertThat(written(calls.get(2))).contains(folder + "/prod/ca.pem", folder + "/child/own");
    }

    @ParameterizedTest
    @ValueSource(strings = {"${path.root}/", ""})
    void aChildModuleRendersTheTemplateOfEachRoot(String start) throws IOException {
        write("child/main.tf", "locals { job = templatefile(\"" + start + "job.tftpl\", {}) }");
        write("dev/main.tf", callOf("child"));
        write("prod/main.tf", callOf("child"));

        assertThat(calls("prod/job.tftpl")).map(Call::name).containsExactly("", "module child of prod");
    }

    @Test
    void modulesThatCallEachOtherAreTheirOwnRoots() throws IOException {
        write("a/main.tf", MODULE + callOf("b"));
        write("b/main.tf", callOf("a"));

        assertThat(calls("a/job.tftpl")).map(Call::name).containsExactly("", "module a of b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"# shared", "// shared", "/* shared */", "/* two\nlines */"})
    void aCommentIsNoPartOfAValue(String comment) throws IOException {
        write("child/main.tf", MODULE.replace("tftpl\",", "tftpl\" " + comment + "\n,"));
        write("root/main.tf", """
                variable "large" { default = 512 }
                module "web" {
                  source = "../child" COMMENT
                  size = var.large COMMENT
                }
                """.replace("COMMENT", comment));

        List<Call> calls = calls("child/job.tftpl");

        assertThat(calls).map(Call::name).containsExactly("", "module web of root");
        assertThat(calls.get(1).excerpt().text()).contains("default = 512\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a = 1 # CALL", "a = 1 // CALL", "/*\nCALL\n*/", "a = <<E\nCALL\nE"})
    void aCallInACommentOrATextRendersNothing(String lines) throws IOException {
        write("main.tf", "locals {\n" + lines.replace("CALL", "templatefile(\"job.tftpl\", {})") + "\n}");

        assertThat(calls("job.tftpl")).isEmpty();
    }

    private static String callOf(String module) {
        return "module \"" + module + "\" { source = \"../" + module + "\" }\n";
    }

    /** The module that Terraform gets, with its folders filled in. */
    private String written(Call call) throws IOException {
        call.excerpt().write(excerpt);
        String code = Files.readString(excerpt.resolve("main.tf"));
        for (var local : HclText.entries(HclText.entries(code).getOrDefault("locals", ""))
                .entrySet()) {
            code = code.replace(
                    "${local." + local.getKey() + "}", local.getValue().replace("\"", ""));
        }
        return code;
    }

    private List<Call> calls(String template) {
        return new TerraformCode(new Sources(folder)).calls(folder.resolve(template));
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        Files.writeString(folder.resolve(name), text);
    }
}
