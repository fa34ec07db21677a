package io.nonet.junit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.nonet.support.internal.ShellWord;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How Maven runs the tests of this process, to repeat one of them.
 *
 * @param properties the system properties
 */
record MavenRun(Properties properties, Map<String, String> environment) {
    /** The arguments of a fork: its folder, the prefix of its dumps, the file with its settings, and perhaps one with properties. */
    private static final Pattern FORK =
            Pattern.compile("(?:surefirebooter\\S*\\.jar|ForkedBooter) (.+) \\S+-jvmRun\\d+ (\\S+).*");

    /** The options without which a build may have other plugins or modules. */
    private static final Pattern CHOICE =
            Pattern.compile("(?<!\\S)(?:-P ?|-f |--(?:activate-profiles|file)[ =])[^\\s-]\\S*");

    /** Failsafe's default includes. */
    private static final Pattern NAMED_IT = Pattern.compile("IT\\p{Lu}.*|.*IT(Case)?");

    /** The command, with {@code {test}} for the test. It works in the folder in which the build was started. */
    String command(Class<?> test) {
        Optional<String> module = module();
        String start = "mvn -B" + choices()
                + module.map(name -> " -pl " + ShellWord.of(name) + " -am").orElse("");
        if (isFailsafe(test)) {
            // Without -Dtest, all unit tests would run first.
            return start + " verify -Dit.test={test} -Dtest=None -Dsurefire.failIfNoSpecifiedTests=false"
                    + (module.isPresent() ? " -Dfailsafe.failIfNoSpecifiedTests=false" : "");
        }
        return start + " test -Dtest={test}" + (module.isPresent() ? " -Dsurefire.failIfNoSpecifiedTests=false" : "");
    }

    /** Maven's script exports its arguments. */
    private String choices() {
        return CHOICE.matcher(environment.getOrDefault("MAVEN_CMD_LINE_ARGS", ""))
                .results()
                .flatMap(option -> Stream.of(option.group().split(" ", 2)))
                .map(word -> " " + ShellWord.of(word))
                .collect(Collectors.joining());
    }

    /** Both plugins start a fork in the same way, and set no property that names them. The class's name counts only where nothing else tells. */
    private boolean isFailsafe(Class<?> test) {
        String reports = reportsFolder().orElse("");
        if (reports.contains("failsafe") || runsOwnJar() || isCalledBy("org.apache.maven.plugin.failsafe.")) {
            return true;
        }
        return !reports.contains("surefire")
                && !isCalledBy("org.apache.maven.plugin.surefire.")
                && NAMED_IT.matcher(test.getNestHost().getSimpleName()).matches();
    }

    /** Returns the plugin's folder of reports, from the fork's settings. It is relative to the module's folder, whose own name says nothing. */
    private Optional<String> reportsFolder() {
        Matcher fork = FORK.matcher(properties.getProperty("sun.java.command", ""));
        if (!fork.find()) {
            return Optional.empty();
        }
        try (InputStream file = Files.newInputStream(Path.of(fork.group(1), fork.group(2)))) {
            Properties settings = new Properties();
            settings.load(file);
            return Optional.ofNullable(settings.getProperty("reportsDirectory"))
                    .map(folder -> folder.replace(properties.getProperty("basedir", ""), ""));
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Failsafe puts the module's jar after the test classes, where Surefire has the folder of classes. */
    private boolean runsOwnJar() {
        String[] path = properties.getProperty("surefire.test.class.path", "").split(File.pathSeparator, -1);
        return path.length > 1
                && path[1].endsWith(".jar")
                && Objects.equals(new File(path[0]).getParent(), new File(path[1]).getParent());
    }

    /** Without a fork, the plugin itself calls the test. */
    private static boolean isCalledBy(String plugin) {
        return StackWalker.getInstance()
                .walk(frames ->
                        frames.map(StackWalker.StackFrame::getClassName).anyMatch(name -> name.startsWith(plugin)));
    }

    /** Returns the module's name for {@code -pl}, which is empty unless a POM in a folder above it lists it. */
    private Optional<String> module() {
        try {
            Path own = Path.of(properties.getProperty("basedir", ""));
            for (Path above = own.getParent(); above != null; above = above.getParent()) {
                String relative = above.relativize(own).toString().replace('\\', '/');
                if (Pattern.compile("<(module|subproject)>\\s*(\\./)?" + Pattern.quote(relative) + "(/|/pom.xml)?\\s*<")
                        .matcher(pom(above))
                        .find()) {
                    Matcher id = Pattern.compile("<artifactId>\\s*([^<\\s]+)").matcher(pom(own));
                    return Optional.of(id.find() && !id.group(1).contains("$") ? ":" + id.group(1) : relative);
                }
            }
        } catch (InvalidPathException e) {
            // The build has its own property of this name.
        }
        return Optional.empty();
    }

    /** Returns the POM in a folder without comments and the parent, or an empty text if the folder has none. */
    private static String pom(Path folder) {
        try {
            return Files.readString(folder.resolve("pom.xml"), ISO_8859_1)
                    .replaceAll("(?s)<!--.*?-->|<parent>.*?</parent>", "");
        } catch (IOException e) {
            return "";
        }
    }
}
