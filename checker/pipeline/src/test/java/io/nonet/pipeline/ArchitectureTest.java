package io.nonet.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.nonet.architecture.HouseRules;
import io.nonet.pipeline.internal.Pipeline;

@AnalyzeClasses(packages = "io.nonet.pipeline", importOptions = DoNotIncludeTests.class)
class ArchitectureTest {
    @ArchTest
    static final ArchRule eachNoteHasAType = HouseRules.eachNoteHasAType;

    @ArchTest
    static void findsTheClasses(JavaClasses classes) {
        assertThat(classes.contain(Pipeline.class)).isTrue();
    }
}
