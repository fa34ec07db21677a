package io.nonet.chaos;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.nonet.architecture.HouseRules;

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

    @ArchTest
    static void classesWereReallyScanned(JavaClasses classes) {
        assertThat(classes.contain(Chaos.class)).isTrue();
        assertThat(classes.contain(ArchitectureTest.class)).isFalse();
    }
}
