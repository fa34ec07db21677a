package io.nonet.cli;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.chaos.Chaos;
import io.nonet.cluster.Cluster;
import io.nonet.digitalocean.DropletProvisioner;
import io.nonet.observe.Diagnosis;
import io.nonet.observe.Observation.JobTried.Advice;
import io.nonet.reports.RunIndex;
import io.nonet.reports.model.JobFinding;
import io.nonet.reports.model.JobReport;
import io.nonet.scenarios.LeaderElectionScenario;
import io.nonet.scenarios.trial.Trial;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.topology.Topology;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.Document;
import org.w3c.dom.NodeList;

/**
 * Programs that were written for the libraries of any release must still compile and run.
 *
 * <p>The folder {@code api} has a list for each library, with what all releases in {@code releases.txt} have offered. The folder
 * {@code lost} has the rest: what an early release offered, and a later one has removed. Never move a line there.
 */
class ReleasedApiTest {
    /** Each with one of its classes. */
    private static final Map<String, Class<?>> LIBRARIES = Map.of(
            "nonet-topology", Topology.class,
            "nonet-harness-core", Cluster.class,
            "nonet-chaos", Chaos.class,
            "nonet-reports", RunIndex.class,
            "nonet-jobs", RunningJob.class,
            "nonet-trial", Trial.class,
            "nonet-scenarios", LeaderElectionScenario.class,
            "nonet-cloud-adapter-do", DropletProvisioner.class);

    /** Users run the first two as the command, which {@link ReleasedCommandsTest} covers. The others have no classes for users. */
    private static final Set<String> OTHER_MODULES =
            Set.of("cli", "pipeline", "bom", "examples", "bench", "cluster-tests");

    static Set<String> libraries() {
        return new TreeSet<>(LIBRARIES.keySet());
    }

    @ParameterizedTest
    @MethodSource("libraries")
    void everyReleasedTypeAndMemberStillExists(String library) throws Exception {
        ReleasedLines.requireKept("api/" + library + ".txt", offeredBy(library));
    }

    @ParameterizedTest
    @ValueSource(strings = {"nonet-reports", "nonet-cloud-adapter-do"})
    void whatHasComeBackIsNotListedAsLost(String library) throws Exception {
        assertThat(ReleasedLines.read("lost/" + library + ".txt"))
                .as("lost lines; move those that exist again to api/%s.txt", library)
                .doesNotContainAnyElementsOf(offeredBy(library));
    }

    @Test
    void everyLibraryOfTheBomIsChecked() throws Exception {
        assertThat(inPom("bom", "/project/dependencyManagement//artifactId"))
                .as("the libraries of the BOM; add a new one to LIBRARIES, and give it a list")
                .containsExactlyInAnyOrderElementsOf(libraries());
    }

    @Test
    void everyModuleIsALibraryOrKnownToBeNone() throws Exception {
        List<String> artifacts = new ArrayList<>();
        for (String module : inPom(".", "//modules/module")) {
            if (!OTHER_MODULES.contains(module)) {
                artifacts.addAll(inPom(module, "/project/artifactId"));
            }
        }
        assertThat(artifacts)
                .as("the artifacts of the build; add a new one to LIBRARIES or to OTHER_MODULES")
                .containsExactlyInAnyOrderElementsOf(libraries());
    }

    @Test
    void theListsCoverEveryReleaseOfTheChangelog() throws IOException {
        List<String> releases = Files.readAllLines(Path.of("../CHANGELOG.md")).stream()
                .filter(line -> line.startsWith("## ") && !line.equals("## Unreleased"))
                .map(line -> line.substring("## ".length()))
                .toList();
        ReleasedLines.write("releases.txt", releases);

        assertThat(ReleasedLines.read("releases.txt"))
                .as("the releases that the lists cover; see \"Making a release\" in CONTRIBUTING.md")
                .isEqualTo(releases);
    }

    /** The first three releases had the types of both in {@code nonet-scenarios}. */
    @Test
    void scenariosStillBringJobsAndTrials() throws Exception {
        assertThat(inPom("scenarios", "/project/dependencies/dependency[not(scope or optional)]/artifactId"))
                .contains("nonet-jobs", "nonet-trial");
    }

    @Test
    @SuppressWarnings("deprecation")
    void aReportOfAJobCanStillBeMadeWithoutADiagnosis() {
        JobFinding finding = new JobFinding(
                "outage",
                JobFinding.Kind.FAILURE,
                "lost-client",
                "3 requests failed",
                List.of(new JobFinding.Place("web.nomad", 4)),
                List.of(new Advice("count", "Run two.", "count = 2")),
                Optional.of("known"));
        JobReport report = new JobReport(
                "web",
                List.of("web.nomad"),
                "not survived",
                List.of("lost-client"),
                List.of(finding),
                Optional.empty(),
                List.of(),
                Optional.of("try-web"),
                Duration.ofSeconds(9));

        assertThat(finding.textWithAdvice()).isEqualTo("3 requests failed\nChange count: Run two.\n  count = 2");
        assertThat(report.status()).isEqualTo(JobReport.Status.ACCEPTED);
        assertThat(report.diagnosis()).isEqualTo(Diagnosis.NONE);
        assertThat(report.run()).contains("try-web");
    }

    /** Without the classes that jte generates from the templates of pages. */
    private static List<String> offeredBy(String library) throws URISyntaxException {
        return PublicApi.ofArtifactWith(requireNonNull(LIBRARIES.get(library))).stream()
                .filter(line -> !line.startsWith("gg.jte.generated."))
                .toList();
    }

    private static List<String> inPom(String module, String path) throws Exception {
        Document pom = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(Path.of("..", module, "pom.xml").toFile());
        NodeList found = (NodeList) XPathFactory.newInstance().newXPath().evaluate(path, pom, XPathConstants.NODESET);
        return IntStream.range(0, found.getLength())
                .mapToObj(index -> found.item(index).getTextContent())
                .toList();
    }
}
