package io.nonet.junit;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.cluster.EnvironmentUnusableException;
import java.net.URL;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks the libraries whose versions the user's build chooses, so that a test fails with a sentence instead of a linkage error. */
final class ClassPath {
    private static final String JACKSON = "import com.fasterxml.jackson:jackson-bom";

    /** Each is known by the newest method that Nonet relies on: a jar's name and manifest need not have its version. */
    private static final List<Library> LIBRARIES = List.of(
            new Library(
                    "JUnit 5.10",
                    "org.junit.jupiter.api.extension.ParameterContext",
                    "getAnnotatedElement",
                    "import org.junit:junit-bom"),
            new Library("Jackson 2.17", "com.fasterxml.jackson.databind.JsonNode", "withObjectProperty", JACKSON),
            new Library("Jackson 2.17", "com.fasterxml.jackson.core.JsonFactory", "streamWriteConstraints", JACKSON),
            new Library(
                    "OkHttp 4.12", "okhttp3.OkHttpClient", "x509TrustManager", "declare com.squareup.okhttp3:okhttp"),
            new Library(
                    "Testcontainers 1.19",
                    "com.github.dockerjava.api.DockerClient",
                    "loadImageAsyncCmd",
                    "import org.testcontainers:testcontainers-bom"),
            new Library(
                    "Awaitility 4.2",
                    "org.awaitility.core.ConditionFactory",
                    "failFast",
                    "declare org.awaitility:awaitility"));

    private ClassPath() {}

    /** @param remedy how a POM chooses the version */
    private record Library(String oldest, String type, String method, String remedy) {
        Optional<String> problem(ClassLoader loader) {
            return has(loader, type, method)
                    ? Optional.empty()
                    : Optional.of(
                            "Nonet needs " + oldest + " or newer, but the tests have " + jarOf(loader, type) + ".");
        }
    }

    /** @throws EnvironmentUnusableException if one is too old or missing, or its parts do not fit each other */
    static void check() {
        ClassLoader loader = ClassPath.class.getClassLoader();
        for (Library library : LIBRARIES) {
            library.problem(loader).ifPresent(problem -> {
                throw new EnvironmentUnusableException(
                        problem, "In your build, " + library.remedy() + " in such a version.");
            });
        }
        requireOneJackson(loader);
        if (has(loader, "okhttp3.OkHttpClient", "fastFallback") && !has(loader, "okio.Okio", "socket")) {
            throw new EnvironmentUnusableException(
                    "OkHttp 5 needs Okio 3.18 or newer, but the tests have " + jarOf(loader, "okio.Okio") + ".",
                    "In your build, declare com.squareup.okio:okio-jvm in such a version, or OkHttp 4.12 before Nonet.");
        }
    }

    private static void requireOneJackson(ClassLoader loader) {
        try {
            var unused = new ObjectMapper().valueToTree(List.of());
        } catch (LinkageError e) {
            throw new EnvironmentUnusableException(
                    Stream.of("databind.JsonNode", "core.JsonFactory", "annotation.JsonProperty")
                            .map(type -> jarOf(loader, "com.fasterxml.jackson." + type))
                            .collect(Collectors.joining(
                                    ", ",
                                    "Nonet needs all parts of Jackson in one version from 2.17 on, but the tests have ",
                                    ".")),
                    "In your build, " + JACKSON + ".");
        }
    }

    private static boolean has(ClassLoader loader, String type, String method) {
        try {
            return Arrays.stream(Class.forName(type, false, loader).getMethods())
                    .anyMatch(found -> found.getName().equals(method));
        } catch (ClassNotFoundException | LinkageError e) {
            return false;
        }
    }

    private static String jarOf(ClassLoader loader, String type) {
        URL file = loader.getResource(type.replace('.', '/') + ".class");
        return file == null ? "none" : file.toString().replaceFirst(".*/([^/]+)!/.*", "$1");
    }
}
