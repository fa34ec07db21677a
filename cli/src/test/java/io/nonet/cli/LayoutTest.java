package io.nonet.cli;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import io.nonet.architecture.HouseRules;
import io.nonet.cluster.internal.Provisioner;
import io.nonet.cluster.internal.launch.ClusterLauncher;
import io.nonet.cluster.internal.running.RunningCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The rules that span modules. This module has all the others on its class path. */
@AnalyzeClasses(packages = "io.nonet", importOptions = LayoutTest.OnlyTheProduct.class)
class LayoutTest {
    private static final List<String> HARNESS = List.of(
            "topology", "harness-core", "chaos", "jobs", "scenarios", "reports", "cloud-adapter-do", "cli/commands");

    static final class OnlyTheProduct implements ImportOption {
        private static final Pattern TESTS = Pattern.compile(".*(/test-classes/|-tests\\.jar).*");

        @Override
        public boolean includes(Location location) {
            return !location.matches(TESTS);
        }
    }

    @ArchTest
    static final ArchTests house = ArchTests.in(HouseRules.class);

    @ArchTest
    static final ArchRule packagesHaveNoCycles = slices().assignedFrom(each("package", JavaClass::getPackageName))
            .should()
            .beFreeOfCycles();

    @ArchTest
    static final ArchRule filesHaveNoCycles =
            slices().assignedFrom(each("file", LayoutTest::outermost)).should().beFreeOfCycles();

    /** These take a {@code Cluster} from a user. Every other class is given what it needs. */
    private static final String ENTRY_POINTS = String.join(
            "|",
            "FaultInjector|OperatorFactory|OperatorProcedures|JobDeployer|ClusterJob|ClusterStory|NonetAssertions",
            "PlannedTrial|TrialRun|BaselineRun|TrialCluster|RecordedCluster|UserCheck|Selftest");

    @ArchTest
    static final ArchRule onlyEntryPointsLookBehindACluster = noClasses()
            .that()
            .haveNameNotMatching(".*\\.(" + ENTRY_POINTS + ")(\\$.*)?")
            .should()
            .accessTargetWhere(uses(RunningCluster.class, "of"));

    /** A part that knew the owner of all parts could reach any other. */
    @ArchTest
    static final ArchRule noPartOfAClusterKnowsItsOwner = noClasses()
            .that()
            .resideInAnyPackage("io.nonet.cluster", "io.nonet.cluster.internal")
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(RunningCluster.class);

    @ArchTest
    static final ArchRule onlyTheLauncherStartsACluster = noClasses()
            .that()
            .resideOutsideOfPackage(ClusterLauncher.class.getPackageName())
            .and()
            .areNotAssignableTo(Provisioner.class)
            .should()
            .accessTargetWhere(uses(Provisioner.class, "reserve|launch"));

    /** Maven keeps the direction between modules only as long as nobody adds a dependency. */
    @ArchTest
    static void theHarnessUsesNeitherTheCheckerNorAnExtra(JavaClasses classes) throws IOException {
        List<String> harness = sourcesIn(HARNESS);
        List<String> others = sourcesIn(List.of("checker", "extras"));

        assertThat(classes.stream().map(JavaClass::getName))
                .containsAll(harness)
                .containsAll(others);
        noClasses()
                .that(describe("are of the harness", type -> harness.contains(outermost(type))))
                .should()
                .dependOnClassesThat(
                        describe("are of the checker or an extra", type -> others.contains(outermost(type))))
                .check(classes);
    }

    /** The names of the product's classes in these folders of the repository. */
    private static List<String> sourcesIn(List<String> folders) throws IOException {
        Stream.Builder<String> names = Stream.builder();
        for (String folder : folders) {
            try (Stream<Path> files = Files.walk(Path.of("..", folder))) {
                files.map(Path::toString)
                        .filter(file -> file.matches(".*/src/main/java/.*/[A-Z]\\w*\\.java"))
                        .map(file -> file.replaceAll(".*/src/main/java/|\\.java$", ""))
                        .forEach(file -> names.add(file.replace('/', '.')));
            }
        }
        return names.build().toList();
    }

    private static String outermost(JavaClass type) {
        return type.getBaseComponentType().getName().replaceFirst("\\$.*", "");
    }

    private static DescribedPredicate<JavaAccess<?>> uses(Class<?> owner, String methods) {
        return describe(
                "it is " + owner.getSimpleName() + "." + methods,
                access -> access.getTargetOwner().isAssignableTo(owner)
                        && access.getName().matches(methods));
    }

    private static SliceAssignment each(String unit, Function<JavaClass, String> name) {
        return new SliceAssignment() {
            @Override
            public SliceIdentifier getIdentifierOf(JavaClass type) {
                return type.getName().startsWith("io.nonet.")
                        ? SliceIdentifier.of(name.apply(type))
                        : SliceIdentifier.ignore();
            }

            @Override
            public String getDescription() {
                return unit;
            }
        };
    }
}
