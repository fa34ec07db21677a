package io.nonet.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import javax.tools.ToolProvider;

/** Compiles a file against the class path of the tests, into the file's folder. */
public final class TestingJavac {
    private TestingJavac() {}

    public static void compile(Path source) {
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int code = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        errors,
                        errors,
                        "-proc:none",
                        "-encoding",
                        "US-ASCII",
                        "-cp",
                        System.getProperty("java.class.path"),
                        source.toString());
        assertThat(code).as("%s", errors.toString(UTF_8)).isZero();
    }
}
