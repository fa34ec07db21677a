package io.nonet.trial;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.nonet.architecture.HouseRules;
import io.nonet.jobs.internal.values.Hidden;
import io.nonet.observe.Finding;
import io.nonet.observe.Timeline;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.trial.Trial;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.trial.internal.finding.FindingType;

@AnalyzeClasses(
        packages = {"io.nonet.trial", "io.nonet.scenarios.trial"},
        importOptions = DoNotIncludeTests.class)
class ArchitectureTest {
    @ArchTest
    static final ArchRule momentsComeFromTheTimeline = HouseRules.momentsComeFromTheTimeline;

    @ArchTest
    static final ArchRule eachNoteHasAType = HouseRules.eachNoteHasAType;

    /** So a saved round can be judged again in milliseconds. */
    @ArchTest
    static final ArchRule verdictsNeedNoCluster = noClasses()
            .that()
            .resideInAnyPackage(
                    "..internal.facts",
                    "..internal.advice",
                    "..internal.rules",
                    "..internal.start",
                    "..internal.verdict",
                    "..internal.diagnosis")
            .should()
            .dependOnClassesThat(JavaClass.Predicates.resideInAnyPackage(
                            "io.nonet.cluster..",
                            "io.nonet.chaos..",
                            "io.nonet.operator..",
                            "..internal.jobs",
                            "..internal.observe",
                            "..internal.traffic",
                            "..internal.disturb")
                    .or(JavaClass.Predicates.belongToAnyOf(RunningJob.class, Timeline.class, Hidden.class)));

    @ArchTest
    static final ArchRule onlyRulesMakeFindings = noClasses()
            .that()
            .resideInAnyPackage("..internal.facts", "..internal.advice")
            .should()
            .dependOnClassesThat(JavaClass.Predicates.belongToAnyOf(Finding.class));

    /** What they judged themselves, no saved round could replay. */
    @ArchTest
    static final ArchRule disturbancesOnlyRecord = noClasses()
            .that()
            .resideInAPackage("..internal.disturb")
            .should()
            .dependOnClassesThat(JavaClass.Predicates.belongToAnyOf(Finding.class, FindingType.class, Verdict.class));

    @ArchTest
    static void findsTheClasses(JavaClasses classes) {
        assertThat(classes.contain(Trial.class)).isTrue();
    }
}
