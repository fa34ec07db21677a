package io.nonet.scenarios.workload;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Properties;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GradleInputsTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            org.gradle.test.worker                  , jobs/shop.hcl                , true , true
            org.gradle.test.worker                  , resources/shop.hcl           , true , true
            org.gradle.test.worker nonet.gradle.task, jobs/shop.hcl                , true , false
            org.gradle.test.worker                  , src/test/resources/shop.hcl  , true , false
            org.gradle.test.worker                  , build/resources/test/shop.hcl, true , false
            org.gradle.test.worker                  , written/by/the/test.hcl      , false, false
            basedir                                 , jobs/shop.hcl                , true , false
            """)
    void refusesOnlyAFileWhoseChangeGradleWouldMiss(
            String names, String path, boolean isOld, boolean isUnnoticed, @TempDir Path project) throws IOException {
        Properties properties = new Properties();
        for (String name : names.split(" ", -1)) {
            properties.setProperty(name, "1");
        }
        Path file = project.resolve(path);
        Files.createDirectories(requireNonNull(file.getParent()));
        Files.writeString(file, "job");
        if (isOld) {
            Files.setLastModifiedTime(file, FileTime.fromMillis(0));
        }

        assertThat(GradleInputs.isUnnoticed(properties, file)).isEqualTo(isUnnoticed);
    }
}
