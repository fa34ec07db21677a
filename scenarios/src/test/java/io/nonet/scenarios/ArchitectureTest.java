package io.nonet.scenarios;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.nonet.architecture.HouseRules;
import io.nonet.junit.NonetTest;
import io.nonet.junit.internal.Scenario;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

@AnalyzeClasses(packages = "io.nonet.scenarios", importOptions = DoNotIncludeTests.class)
class ArchitectureTest {
    @ArchTest
    static final ArchRule eachNoteHasAType = HouseRules.eachNoteHasAType;

    @ArchTest
    static final ArchRule momentsComeFromTheTimeline = HouseRules.momentsComeFromTheTimeline;

    /** Otherwise Maven would run a scenario without a cluster. */
    @ArchTest
    static final ArchRule scenariosAreNonetTests =
            classes().that().haveSimpleNameEndingWith("Scenario").should().beAnnotatedWith(NonetTest.class);

    /** Neither Maven nor {@code nonet scenario run} looks at classes with other names. */
    @ArchTest
    static final ArchRule scenariosAreNamedSo =
            classes().that().areAnnotatedWith(Scenario.class).should().haveSimpleNameEndingWith("Scenario");

    /** Users run scenarios by their names. */
    @ArchTest
    static void scenariosHaveUniqueNames(JavaClasses classes) {
        List<JavaClass> scenarios = classes.stream()
                .filter(one -> one.getSimpleName().endsWith("Scenario"))
                .toList();
        assertThat(scenarios).isNotEmpty().allMatch(one -> one.isAnnotatedWith(Scenario.class));
        assertThat(scenarios.stream().map(one -> one.getAnnotationOfType(Scenario.class)))
                .allMatch(one -> one.name().matches("[a-z]+(-[a-z]+)*"), "a name in lower case")
                .allMatch(one -> one.summary().endsWith("."), "a sentence")
                .allMatch(one -> one.summary().length() <= 72, "at most 72 characters")
                .extracting(Scenario::name)
                .doesNotHaveDuplicates();
    }

    /** Reports use them as titles. */
    @ArchTest
    static final ArchRule scenarioTestsHaveDisplayNames = methods()
            .that()
            .areAnnotatedWith(Test.class)
            .or()
            .areAnnotatedWith(ParameterizedTest.class)
            .should()
            .beAnnotatedWith(DisplayName.class);

    /** So scenarios describe what a page shows, and not how the driver finds it. */
    @ArchTest
    static final ArchRule onlyBrowserUsesSelenium = noClasses()
            .that()
            .doNotHaveFullyQualifiedName("io.nonet.scenarios.web.Browser")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.openqa.selenium..");

    @ArchTest
    static void findsTheClasses(JavaClasses classes) {
        assertThat(classes.contain(LeaderElectionScenario.class)).isTrue();
        assertThat(classes.contain(ArchitectureTest.class)).isFalse();
    }
}
