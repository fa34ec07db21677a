package io.nonet.chaos;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.nonet.architecture.HouseRules;
import io.nonet.chaos.internal.fault.FaultJson;
import java.util.List;

@AnalyzeClasses(
        packages = {"io.nonet.chaos", "io.nonet.operator"},
        importOptions = DoNotIncludeTests.class)
class ArchitectureTest {
    @ArchTest
    static final ArchRule momentsComeFromTheTimeline = HouseRules.momentsComeFromTheTimeline;

    @ArchTest
    static final ArchRule onlyTheEngineModuleKnowsContainers = noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.testcontainers..", "..dockerjava..", "io.nonet.docker..");

    /** A type that is missing could be injected, but its record could not be read again. */
    @ArchTest
    static void everyTypeOfFaultIsListed(JavaClasses classes) {
        List<String> types = classes.get(Fault.class).getAllSubclasses().stream()
                .filter(type -> !type.isInterface())
                .map(JavaClass::getName)
                .toList();
        assertThat(FaultJson.types())
                .as("the list in Fault")
                .extracting(Class::getName)
                .containsExactlyInAnyOrderElementsOf(types);
    }

    @ArchTest
    static void classesWereReallyScanned(JavaClasses classes) {
        assertThat(classes.contain(Chaos.class)).isTrue();
        assertThat(classes.contain(ArchitectureTest.class)).isFalse();
    }
}
