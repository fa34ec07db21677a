package io.nonet.junit;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.Parallel;
import io.nonet.junit.internal.FailureWords;
import io.nonet.junit.internal.TestFailure;
import io.nonet.topology.Topology;
import io.nonet.topology.pki.internal.SecretsIssuer;
import java.net.URL;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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
                    "Testcontainers 1.19",
                    "com.github.dockerjava.api.DockerClient",
                    "loadImageAsyncCmd",
                    "import org.testcontainers:testcontainers-bom"),
            new Library(
                    "Awaitility 4.2",
                    "org.awaitility.core.ConditionFactory",
                    "failFast",
                    "declare org.awaitility:awaitility"));

    /** The first class in a linkage error's message, other than a method's return type. */
    private static final Pattern MISSING = Pattern.compile("(?:'\\S+ )?((?:[a-z][a-z0-9_]*[./])+[A-Z][\\w$]*)");

    private static boolean isChecked;
    private static @Nullable EnvironmentUnusableException problem;

    /** Java takes half a second to verify the signed jars, so their check runs beside the first calls to the engine. */
    private static volatile Supplier<?> keys = () -> true;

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
    @SuppressWarnings("StaticAssignmentOfThrowable") // Each test fails for the same reason.
    static synchronized void check() {
        // Only the first use of a class tells why it cannot be initialised.
        if (!isChecked) {
            isChecked = true;
            ClassLoader loader = ClassPath.class.getClassLoader();
            keys = Parallel.begin(() -> requireOneBouncyCastle(loader));
            try {
                requireVersions(loader);

            } catch (EnvironmentUnusableException e) {
                problem = e;
            } catch (LinkageError e) {
                problem = mismatch(e, loader);
            }
        }
        if (problem != null) {
            throw problem;
        }
    }

    /** Its three artifacts call each other, and a launch would use them only after it has created machines. */
    private static SecretsIssuer requireOneBouncyCastle(ClassLoader loader) {
        try {
            return new SecretsIssuer(Topology.nineNodes(), Duration.ofHours(1), Clock.systemUTC());
        } catch (LinkageError e) {
            throw new EnvironmentUnusableException(
                    "Nonet needs parts of Bouncy Castle that fit each other, but the tests have "
                            + jarOf(loader, "org.bouncycastle.cert.X509CertificateHolder") + " and "
                            + jarOf(loader, "org.bouncycastle.asn1.ASN1Object") + ".",
                    "In your build, declare bcpkix-jdk18on and bcprov-jdk18on in one version.");
        }
    }

    /** @throws EnvironmentUnusableException if the libraries that make a cluster's keys do not fit each other */
    static void awaitCheckOfKeys() {
        var _ = keys.get();
    }

    /** Connects or launches, which uses the other libraries. Throws a sentence in place of a linkage error. */
    static <T> T explaining(Supplier<T> work) {
        try {
            return work.get();
        } catch (RuntimeException | LinkageError e) {
            Optional<Throwable> link = TestFailure.withCauses(e)
                    .filter(LinkageError.class::isInstance)
                    .findFirst();
            if (link.isPresent() && !(e instanceof EnvironmentUnusableException)) {
                throw mismatch(link.get(), ClassPath.class.getClassLoader());
            }
            throw e;
        }
    }

    private static EnvironmentUnusableException mismatch(Throwable error, ClassLoader loader) {
        String caller = Stream.of(error.getStackTrace())
                .map(frame -> jarOf(loader, frame.getClassName()))
                .filter(jar -> jar.endsWith(".jar"))
                .findFirst()
                .orElse("a library");
        Matcher missing = MISSING.matcher(String.valueOf(error.getMessage()));
        String found = missing.find() ? jarOfPackage(loader, missing.group(1).replace('.', '/')) : "the class path";
        return new EnvironmentUnusableException(
                "The libraries of the tests do not fit each other: " + caller + " needs "
                        + FailureWords.reason(error).lines().findFirst().orElseThrow() + ", which " + found + " lacks.",
                "In your build, choose the versions that " + caller
                        + " depends on, or an older one of that; a BOM may have pinned them.");
    }

    private static String jarOfPackage(ClassLoader loader, String path) {
        URL folder = loader.getResource(path.substring(0, path.lastIndexOf('/')));
        return folder == null ? "the class path" : nameOfJar(folder);
    }

    private static void requireVersions(ClassLoader loader) {
        for (Library library : LIBRARIES) {
            library.problem(loader).ifPresent(old -> {
                throw new EnvironmentUnusableException(
                        old, "In your build, " + library.remedy() + " in such a version.");
            });
        }
        requireOneJackson(loader);
    }

    private static void requireOneJackson(ClassLoader loader) {
        try {
            var _ = new ObjectMapper().valueToTree(List.of());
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
        return file == null ? "none" : nameOfJar(file);
    }

    private static String nameOfJar(URL file) {
        return file.toString().replaceFirst(".*/([^/]+)!/.*", "$1");
    }
}
