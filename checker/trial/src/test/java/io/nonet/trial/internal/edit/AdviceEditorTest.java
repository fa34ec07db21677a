package io.nonet.trial.internal.edit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.edit.NotEditableException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdviceEditorTest {
    private static final String CHECK =
            "check {\ntype = \"http\"\npath = \"/\"\ninterval = \"2s\"\ntimeout = \"1s\"\n}";

    @Test
    void joinsTheAttributesAboveOnlyIfNoneOfThemMoves() {
        String update = "update {\n  max_parallel = 1\n}\n";

        assertThat(merge(update, "update { canary = 1 }"))
                .isEqualTo("update {\n  max_parallel = 1\n  canary       = 1\n}\n");
        assertThat(merge(update, "update { min_healthy_time = \"9s\" }"))
                .isEqualTo("update {\n  max_parallel = 1\n\n  min_healthy_time = \"9s\"\n}\n");
    }

    @Test
    void unfoldsABlockOnOneLineOnlyForMoreAttributes() {
        assertThat(merge("update { canary = 0 } # few\n", "update { canary = 1 }"))
                .isEqualTo("update { canary = 1 } # few\n");
        assertThat(merge("update { canary = 1 } # few\n", "update { auto_promote = true }"))
                .isEqualTo("update {\n  canary       = 1\n  auto_promote = true\n} # few\n");
        assertThat(merge("update { /* few */ canary = 1 }\n", "update { a = 1 }"))
                .isEqualTo("update {\n  /* few */ canary = 1\n\n  a = 1\n}\n");
        assertThat(merge("update {}\n", "update { canary = 1 }")).isEqualTo("update {\n  canary = 1\n}\n");
    }

    @Test
    void addsABlockBeforeTheFirstTaskAndItsComment() {
        assertThat(merge("count = 2\n# The server.\ntask \"t\" {}\n", "migrate { max_parallel = 1 }"))
                .isEqualTo("count = 2\n\nmigrate {\n  max_parallel = 1\n}\n\n# The server.\ntask \"t\" {}\n");
    }

    @Test
    void mapsAndPublishesAPortThatTheFileHas() {
        assertThat(merge(
                        "network {\n  port \"a\" {}\n  port \"b\" { to = 1 }\n}\n",
                        "network {\nport \"b\" { to = 80 }\n}"))
                .isEqualTo("network {\n  port \"a\" {}\n  port \"b\" { to = 80 }\n}\n");
        assertThat(merge("ports = [\"a\"]\n", "ports = [\"a\", \"b\"]")).isEqualTo("ports = [\"a\", \"b\"]\n");
    }

    @Test
    void movesTheMountOfTheSameVolume() {
        String mount = "volume_mount {\n  volume      = \"%s\"\n  destination = \"%s\"\n}\n";
        String logs = mount.formatted("logs", "/logs");

        assertThat(merge(logs + mount.formatted("state", "/srv"), mount.formatted("state", "/data")))
                .isEqualTo(logs + mount.formatted("state", "/data"));
        assertThat(merge(logs, mount.formatted("state", "/data"))).contains(logs, mount.formatted("state", "/data"));
    }

    @Test
    void keepsAlignedCommentsAligned() {
        assertThat(merge(
                        "restart {\n  delay    = \"15s\" # a\n  attempts = 2     # b\n}\n",
                        "restart { delay = \"1s\" }"))
                .isEqualTo("restart {\n  delay    = \"1s\" # a\n  attempts = 2    # b\n}\n");
        assertThat(merge("count = 10    # as it is\n", "count = 2")).isEqualTo("count = 2    # as it is\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "[]|[\"-x\"]",
                "[\"a\", var.b]|[\"a\", var.b, \"-x\"]",
                "[\"a\",]|[\"a\", \"-x\"]",
                "[\"-x\"]|[\"-x\"]",
                "[~  \"a\" # ]~]|[~  \"a\", # ]~  \"-x\",~]",
                "[~  \"a\", \"b\",~  # \"c\",~]|[~  \"a\", \"b\",~  \"-x\",~  # \"c\",~]"
            })
    void addsToTheArguments(String before, String after) {
        assertThat(merge("args = " + before.replace('~', '\n') + "\n", "args = [\"-x\"]"))
                .isEqualTo("args = " + after.replace('~', '\n') + "\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "count = var.n|count = 2|count in line 3 comes from a variable",
                "count = \"${var.n}\"|count = 2|count in line 3 comes from a variable",
                "args = concat([\"a\"], var.b)|args = [\"-x\"]|args in line 3 comes from a variable",
                "args = [for a in var.b : a]|args = [\"-x\"]|args in line 3 comes from a variable",
                "dynamic \"update\" {}|update { canary = 1 }|update comes from a dynamic block in line 3",
                "dynamic \"task\" {}|task \"t\" { kill_timeout = \"9s\" }|task comes from a dynamic block",
                "count = 1|task \"t\" { kill_timeout = \"9s\" }|no block task \"t\"",
                "count = 1|service { name = \"s\" }|cannot tell which block service is s",
                "volume \"v\" { source = \"mine\" }|volume \"v\" { source = \"v\" }|Another volume has that name",
                "count = 1|volume \"v\" { source = \"[redacted]\" }|in place of a value that you gave"
            })
    void refusesWhatTheFileDoesNotSpellOut(String body, String advice, String why) {
        assertThatThrownBy(() -> merge(body + "\n", advice))
                .isInstanceOf(NotEditableException.class)
                .hasMessageContaining(why);
    }

    @Test
    void doesNotHideAVariableOfTheJobsUpdate() {
        String file = "job \"j\" {\n  update { max_parallel = var.n }\n  group \"g\" {\n  }\n}";
        String advice = "group \"g\" {\nupdate {\nmax_parallel = 1\ncanary = 1\n}\n}";

        assertThatThrownBy(() -> editor("'Update': {'MaxParallel': 2}, ", "").merge(file, advice))
                .hasMessageContaining("max_parallel in line 2 comes from a variable");
        assertThat(editor("'Update': {'MaxParallel': 1}, ", "").merge(file, advice))
                .isEqualTo(file.replace("{\n  }", "{\n    update {\n      canary = 1\n    }\n  }"));
    }

    @Test
    void changesATaskOutsideAGroupButMakesNoGroup() {
        String file = "job \"j\" {\n  task \"g\" {\n    kill_timeout = \"1s\"\n  }\n}";

        assertThat(editor("", "").merge(file, "group \"g\" {\ntask \"g\" { kill_timeout = \"9s\" }\n}"))
                .isEqualTo(file.replace("1s", "9s"));
        assertThatThrownBy(() -> editor("", "").merge(file, "group \"g\" { count = 2 }"))
                .hasMessageContaining("has no block group around it");
    }

    @ParameterizedTest
    @CsvSource({"j-g-t, 1", "shop-[redacted], 2", "plain, 3"})
    void findsAServiceByTheNameThatNomadGivesIt(String name, int port) {
        String body = """
                task "t" {
                  service {
                    port = "1"
                  }
                  service {
                    name = "shop-${var.stage}"
                    port = "2"
                  }
                  service {
                    name = "plain"
                    port = "3"
                  }
                }
                """;
        String json = ", 'Tasks': [{'Name': 't', 'Services': [{}, {'Name': 'shop-hidden'}, {'Name': 'plain'}]}]";

        assertThat(merge(json, body, "service {\nname = \"" + name + "\"\n" + CHECK + "\n}"))
                .isEqualTo(body.replace("    port = \"" + port + "\"\n", """
                            port = "%d"

                            check {
                              type     = "http"
                              path     = "/"
                              interval = "2s"
                              timeout  = "1s"
                            }
                        """.formatted(port)));
    }

    @Test
    void shortensOnlyTheSlowChecksOfAType() {
        String check = "  check {\n    type     = \"%s\"\n    interval = \"%s\"\n  }\n";
        String body = "service {\n  name = \"s\"\n" + check.formatted("tcp", "1s") + check.formatted("tcp", "9s")
                + check.formatted("http", "8s") + "}\n";
        String json = ", 'Services': [{'Name': 's', 'Checks': [{'Type': 'tcp', 'Interval': 1000000000},"
                + " {'Type': 'tcp', 'Interval': 9000000000}, {'Type': 'http', 'Interval': 8000000000}]}]";

        assertThat(merge(json, body, "service {\nname = \"s\"\ncheck {\ntype = \"tcp\"\ninterval = \"2s\"\n}\n}"))
                .isEqualTo(body.replace("9s", "2s"));
    }

    @Test
    void alignsWithAHeredocAndLeavesItsTextAlone() {
        String body = """
                task "t" {
                  template {
                    destination = "local/${var.file}"
                    data        = <<-EOT
                      splay = "1s" }
                    EOT
                  }
                }
                """;
        String json = ", 'Tasks': [{'Name': 't', 'Templates': [{'DestPath': 'local/a'}]}]";

        assertThat(merge(json, body, "task \"t\" {\ntemplate {\ndestination = \"local/a\"\nsplay = \"60s\"\n}\n}"))
                .isEqualTo(body.replace(" EOT\n", " EOT\n    splay       = \"60s\"\n"));
    }

    private static String merge(String body, String advice) {
        return merge("", body, advice);
    }

    /** The body of a group after advice for that group. */
    private static String merge(String groupJson, String body, String advice) {
        String head = "job \"j\" {\n  group \"g\" {\n";
        String tail = "  }\n}\n";
        String text = editor("", groupJson).merge(head + body.indent(4) + tail, "group \"g\" {\n" + advice + "\n}");
        assertThat(text).startsWith(head).endsWith(tail);
        return text.substring(head.length(), text.length() - tail.length()).replaceAll("(?m)^ {4}", "");
    }

    static AdviceEditor editor(String ofJob, String ofGroup) {
        String json = "{'ID': 'j', " + ofJob + "'TaskGroups': [{'Name': 'g'" + ofGroup + "}]}";
        try {
            return new AdviceEditor(
                    new JobSpec(new ObjectMapper().readValue(json.replace('\'', '"'), ObjectNode.class)),
                    name -> name.replace("hidden", "[redacted]"));
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(json, e);
        }
    }
}
