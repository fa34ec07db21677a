package io.nonet.cli;

import static io.nonet.cli.TestSources.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Maven and the shell pass over a name that matches nothing, so a new or renamed test could drop out of these lists unnoticed. */
class ClusterTestsTest {
    @Test
    void theFirstTierNamesOnlyTestsThatExist() throws IOException {
        List<String> named = Pattern.compile("<clusterTests>([^*<]+)<")
                .matcher(Files.readString(ROOT.resolve("pom.xml")))
                .results()
                .flatMap(list -> Stream.of(list.group(1).split(", ", -1)))
                .toList();

        List<String> files = List.copyOf(TestSources.onContainers());
        assertThat(named).isNotEmpty().allSatisfy(name -> {
            List<String> parts = List.of(name.split("[#+]", -1));
            assertThat(files)
                    .filteredOn(file -> file.endsWith("/" + parts.get(0) + ".java"))
                    .singleElement()
                    .satisfies(file -> parts.stream()
                            .skip(1)
                            .forEach(method ->
                                    assertThat(ROOT.resolve(file)).content().contains(" void " + method + "(")));
        });
    }

    @Test
    void eachTestAndEachExampleIsInOneShard() throws IOException {
        assertThat(Files.readAllLines(ROOT.resolve("dev/cluster-tests/durations.tsv")))
                .allMatch(line -> line.matches("\\d+\t\\S+\t(alone|commands|scenarios|trials-[12])"))
                .map(line -> line.split("\t", -1)[1])
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(classes().stream(), examples().stream()).toList());
    }

    @Test
    void eachTestOfTheTrialRunsAmongTrials() throws IOException {
        assertThat(TestSources.onContainers())
                .filteredOn(file -> file.contains("/scenarios/trial/"))
                .isNotEmpty()
                .allSatisfy(file -> assertThat(ROOT.resolve(file))
                        .content()
                        .containsAnyOf("\n@Tag(\"trial\")\n", "\n@Tag(\"alone\")\n"));
    }

    @Test
    void allTestsAreInModulesThatAreScanned() throws IOException {
        String pom = Files.readString(ROOT.resolve("dev/cluster-tests/pom.xml"));

        assertThat(TestSources.onContainers())
                .isNotEmpty()
                .allMatch(file -> pom.contains("<dependency>io.nonet:nonet-"
                        + ROOT.resolve(file.replaceFirst("/src/.*", "")).getFileName()));
    }

    @Test
    void eachPatternOfCiMatchesATest() throws IOException {
        List<String> tests = new ArrayList<>(List.of("dev/hosts/newcomer", "dev/hosts/debian", "-"));
        tests.addAll(examples());
        classes().forEach(name -> tests.add(name.replace("io.nonet.", "")));

        assertThat(rules().stream().flatMap(rule -> rule.stream().skip(1)))
                .isNotEmpty()
                .allMatch(pattern -> tests.stream().anyMatch(test -> matches(pattern, test)));
    }

    @Test
    void ciHasARuleForEachSourceAndASourceForEachRuleOfAModule() throws IOException {
        List<String> files = TestSources.matching(".*");
        List<String> paths =
                rules().stream().map(rule -> rule.get(0).replace("+", "")).toList();

        assertThat(files).allMatch(file -> paths.stream().anyMatch(path -> matches(path, file)));
        assertThat(paths)
                .filteredOn(path -> path.matches("[\\w-]+/(\\*/|src/).*|\\*.*\\.java"))
                .isNotEmpty()
                .allMatch(path -> files.stream().anyMatch(file -> matches(path, file)));
    }

    private static List<String> examples() throws IOException {
        Path examples = ROOT.resolve("examples");
        try (Stream<Path> files = Files.walk(examples, 3)) {
            return files.map(examples::relativize)
                    .filter(file -> file.endsWith("pom.xml") && file.getNameCount() > 1 && !file.startsWith("target"))
                    .map(file -> "examples/" + file.getName(0))
                    .distinct()
                    .toList();
        }
    }

    private static List<String> classes() throws IOException {
        return TestSources.onContainers().stream().map(TestSources::className).toList();
    }

    private static List<List<String>> rules() throws IOException {
        return Files.readAllLines(ROOT.resolve(".ci/affected")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> List.of(line.split(" +", -1)))
                .toList();
    }

    private static boolean matches(String pattern, String text) {
        return text.matches(pattern.replace(".", "\\.").replace("*", ".*"));
    }
}
