package io.nonet.agentfiles.internal.template;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.topology.profiles.internal.AgentText.Line;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares random templates and modules with what OpenTofu makes of them. */
class TerraformCheck {
    private static final int TEMPLATES = Integer.getInteger("nonet.templates", 3000);
    private static final int MODULES = Integer.getInteger("nonet.modules", 300);
    private static final String VALUES = """
            {
              word = "Server"
              three = 3
              is_on = true
              nil = null
              names = ["b", "a", "c"]
              ports = [80, 8, 443]
              meta = { rack = "r1", Zone = "z", size = 2 }
              servers = [{ name = "s1", port = 1 }, { name = "s2", tls = false }]
            }""";
    private static final String OF_TEMPLATES = """
            output "all" {
              value = [for i in split(",", "%s") : try(templatefile("${i}.tftpl", %s), "%s")]
            }
            """;
    private static final String CALLER = """
            %s
            locals {
              NAME = %s
            }
            module "NAME" {
              source = "./NAME"
              %s
            }
            output "NAME" { value = join("", [templatefile("NAME/outer.tftpl", { given = [var.NAME, local.NAME] }), module.NAME.text]) }
            """;
    private static final String CALLED = """
            %s
            output "text" { value = templatefile("${path.module}/a.tftpl", { given = var.NAME }) }
            """;
    private static final String PRINTING = "${jsonencode([given])}";

    private final Oracle oracle = new Oracle();
    private final Grammar grammar = new Grammar("terraform.txt", 2, oracle.random);

    private record Case(String source, String ours) {}

    @Test
    void whatWeKnowOfATemplateIsWhatOpenTofuPrints(@TempDir Path folder) throws Exception {
        JsonNode values =
                valuesOf("a.tftpl", Map.of("main.tf", "locals {\n a = templatefile(\"a.tftpl\", " + VALUES + ")\n}"));
        Map<String, String> files = new HashMap<>();
        List<Case> cases = new ArrayList<>();
        List<String> numbers = new ArrayList<>();
        for (int i = 0; i < TEMPLATES; i++) {
            String template = "(" + grammar.make("template") + ")\n";
            fill(template, values).ifPresent(ours -> {
                numbers.add(Integer.toString(cases.size()));
                files.put(cases.size() + ".tftpl", template);
                cases.add(new Case(template, ours));
            });
        }
        files.put("main.tf", OF_TEMPLATES.formatted(String.join(",", numbers), VALUES, Oracle.REFUSED));

        JsonNode results = outputs(folder, files).path("all").path("value");

        for (int i = 0; i < cases.size(); i++) {
            oracle.compare(
                    cases.get(i).source, cases.get(i).ours, results.get(i).asText());
        }
        oracle.assertAgreement("Terraform templates", TEMPLATES, 40);
    }

    /** We read each case alone, and OpenTofu gets all that we know as one root module. */
    @Test
    void whatWeKnowOfAVariableIsWhatOpenTofuHandsToATemplate(@TempDir Path folder) throws Exception {
        Map<String, String> files = new HashMap<>();
        Map<String, Case> cases = new HashMap<>();
        for (int i = 0; i < MODULES; i++) {
            String name = "case" + i;
            Map<String, String> own = module(name);
            Optional<String> outer = fill(PRINTING, valuesOf(name + "/outer.tftpl", own));
            Optional<String> inner = fill(PRINTING, valuesOf(name + "/a.tftpl", own));
            // We do not track the type of a null, for which OpenTofu may refuse to convert it.
            boolean convertsNull = outer.orElse("").contains("null")
                    && own.getOrDefault(name + "/main.tf", "").contains("type =");
            if (outer.isPresent() && inner.isPresent() && !convertsNull) {
                own.forEach((path, text) -> files.merge(path, text, String::concat));
                cases.put(name, new Case(name + ": " + own.values(), outer.get() + inner.get()));
            }
        }

        JsonNode results = outputs(folder, files);

        cases.forEach((name, one) -> oracle.compare(
                one.source, one.ours, results.path(name).path("value").asText()));
        oracle.assertAgreement("Terraform modules", MODULES, 30);
    }

    private Map<String, String> module(String name) {
        Map<String, String> files = new HashMap<>();
        files.put(
                "main.tf",
                CALLER.formatted(grammar.make("declaration"), grammar.make("local"), grammar.make("argument")));
        files.put(name + "/main.tf", CALLED.formatted(grammar.make("inner")));
        files.put(name + "/a.tftpl", PRINTING);
        files.put(name + "/outer.tftpl", PRINTING);
        for (String file : List.of("terraform.tfvars", "a.auto.tfvars", "z.auto.tfvars", name + ".auto.tfvars.json")) {
            if (oracle.random.nextInt(3) == 0) {
                files.put(
                        file,
                        file.endsWith(".json")
                                ? "{\"NAME\": " + grammar.make("json") + "}"
                                : "NAME = " + grammar.make("literal") + "\n");
            }
        }
        files.replaceAll((path, text) -> text.replace("NAME", name));
        return files;
    }

    private static JsonNode valuesOf(String template, Map<String, String> files) {
        return new TerraformCalls(new Folder(files)).of(template, Map.of()).get(0);
    }

    private static Optional<String> fill(String template, JsonNode values) {
        Scope scope = new Scope(Map.of(), (name, inner) -> Optional.ofNullable(values.get(name)));
        return Oracle.known(Template.fill("", Line.of(template), Language.TERRAFORM, scope));
    }

    /** There is no provider, so nothing is downloaded or created. */
    private static JsonNode outputs(Path folder, Map<String, String> files) throws Exception {
        Oracle.write(folder, files);
        Oracle.run(folder, "tofu", "get", "-no-color");
        Oracle.run(folder, "tofu", "apply", "-auto-approve", "-input=false", "-no-color");
        return new ObjectMapper()
                .readTree(folder.resolve("terraform.tfstate").toFile())
                .path("outputs");
    }
}
