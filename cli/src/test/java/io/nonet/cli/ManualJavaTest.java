package io.nonet.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Java of the manual and of the examples compiles. The long tier also builds and runs the examples as their users do. */
class ManualJavaTest {
    /** The pages that quote Nonet's own code, whole or in part, each with the module that has it. */
    private static final Map<String, String> QUOTING =
            Map.of("docs/scenarios.md", "scenarios", "docs/internals/extending.md", "checker/trial");

    /** What a block without imports may take for granted. Its arguments are a name, members, and statements. */
    private static final String SURROUNDINGS = """
            import static io.nonet.scenarios.assertions.NonetAssertions.assertThat;
            import static java.time.Duration.*;
            import static org.assertj.core.api.Assertions.assertThat;
            import com.fasterxml.jackson.databind.JsonNode;
            import io.nonet.client.consul.*;
            import io.nonet.cluster.*;
            import io.nonet.junit.*;
            import io.nonet.operator.*;
            import io.nonet.scenarios.trial.*;
            import io.nonet.scenarios.workload.*;
            import io.nonet.topology.*;
            import java.net.http.*;
            import java.net.http.HttpResponse.BodyHandlers;
            import java.nio.file.Path;
            import java.time.Duration;
            import org.junit.jupiter.api.*;
            import org.junit.jupiter.api.extension.RegisterExtension;
            class %s {
                JobFile SHOP; Cluster cluster; Operator operator; Story story; java.util.List<String> lost;
                %s
                void run() throws Exception { %s }
            }
            """;

    /** Stand-ins for what the examples use of libraries that this module does not have. */
    private static final String OTHER_LIBRARIES = """
            org.testcontainers.junit.jupiter: @interface Testcontainers {}
            org.testcontainers.junit.jupiter: @interface Container {}
            org.springframework.boot: interface SpringApplication { static org.springframework.context.ConfigurableApplicationContext run(Class<?> type, String... arguments) { return null; } }
            org.springframework.boot.test.context: @interface SpringBootTest { WebEnvironment webEnvironment(); enum WebEnvironment { RANDOM_PORT } }
            org.springframework.context: interface ConfigurableApplicationContext extends AutoCloseable { void close(); }
            org.springframework.test.annotation: @interface DirtiesContext {}
            org.springframework.test.context: @interface DynamicPropertySource {}
            org.springframework.test.context: interface DynamicPropertyRegistry { void add(String name, java.util.function.Supplier<Object> value); }
            com.example.orders: class Orders {}
            """;

    /** It tests the class paths of users, and needs libraries of its own. */
    private static final String NO_EXAMPLE = "class-paths";

    @TempDir
    private Path classes;

    @Test
    void everyBlockCompiles() throws IOException {
        List<JavaFileObject> sources = new ArrayList<>();
        for (Manual.Code block : blocks()) {
            if (!QUOTING.containsKey(block.page().toString())) {
                String name = "Block" + sources.size();
                sources.add(source(block.page() + "/" + name, "package p" + name + "; " + whole(name, block.text())));
            }
        }

        assertThat(sources).hasSizeGreaterThan(15);
        assertCompiles(sources);
    }

    @Test
    void everyQuoteIsInTheCode() throws IOException {
        List<Manual.Code> quotes = blocks().stream()
                .filter(block -> QUOTING.containsKey(block.page().toString()))
                .toList();
        for (Manual.Code quote : quotes) {
            Pattern lines = Pattern.compile(
                    quote.text().lines().map(String::strip).map(Pattern::quote).collect(joining(".*?", "(?s)", "")));
            boolean isFound = false;
            for (Path file : Manual.files(QUOTING.get(quote.page().toString()) + "/src", ".java")) {
                isFound |= lines.matcher(Files.readString(file)).find();
            }
            assertThat(isFound)
                    .as("a file has these lines of %s:%n%s", quote.page(), quote.text())
                    .isTrue();
        }
        assertThat(quotes).isNotEmpty();
    }

    @Test
    void theTestsOfEveryExampleCompile() throws IOException {
        List<JavaFileObject> sources = new ArrayList<>();
        for (Path file : Manual.files("examples", ".java")) {
            Path path = Manual.ROOT.relativize(file);
            String project = path.getName(1).toString();
            if (!project.equals(NO_EXAMPLE) && !path.toString().contains("/src/main/")) {
                // Two projects have classes of the same name.
                String own = project.equals("gradle") ? "package gradle." : "package ";
                sources.add(source(
                        path.toString().replace(".java", ""),
                        Files.readString(file).replaceFirst("package ", own)));
            }
        }

        assertThat(sources).hasSizeGreaterThan(8);
        assertCompiles(sources);
    }

    private static List<Manual.Code> blocks() throws IOException {
        return Manual.code().stream()
                .filter(code -> code.language().equals("java") && !code.page().endsWith("CONTRIBUTING.md"))
                .toList();
    }

    private static String whole(String name, String block) {
        if (block.startsWith("import ")) {
            return block;
        }
        boolean hasMembers = block.startsWith("@") || block.startsWith("static ");
        return SURROUNDINGS.formatted(name, hasMembers ? block : "", hasMembers ? "" : block);
    }

    private void assertCompiles(List<JavaFileObject> sources) throws IOException {
        Stream<JavaFileObject> standIns = OTHER_LIBRARIES
                .lines()
                .map(line -> source(line.split(" ")[2], "package " + line.replaceFirst(": ", "; public ")));
        List<String> options =
                List.of("-proc:none", "-d", classes.toString(), "-cp", System.getProperty("java.class.path"));
        JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
        StringWriter errors = new StringWriter();
        try (StandardJavaFileManager files = javac.getStandardFileManager(null, null, UTF_8)) {
            List<JavaFileObject> all = Stream.concat(sources.stream(), standIns).toList();
            assertThat(javac.getTask(errors, files, null, options, null, all).call())
                    .as("compiles. If users gain by this change, give the upgrade step in CHANGELOG.md.%n%s", errors)
                    .isTrue();
        }
    }

    private static JavaFileObject source(String name, String text) {
        return new SimpleJavaFileObject(URI.create("text:/" + name + ".java"), JavaFileObject.Kind.SOURCE) {
            @Override
            public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                return text;
            }
        };
    }
}
