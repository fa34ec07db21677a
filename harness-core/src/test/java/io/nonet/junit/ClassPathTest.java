package io.nonet.junit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cluster.EnvironmentUnusableException;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.GenericContainer;

class ClassPathTest {
    @Test
    void aLinkageErrorBetweenTwoLibrariesNamesBothJars() {
        LinkageError error =
                new NoSuchMethodError("'java.lang.String org.apache.commons.lang3.StringUtils.newer(int)'");
        error.setStackTrace(
                new StackTraceElement[] {new StackTraceElement(GenericContainer.class.getName(), "start", null, 1)});

        assertThatThrownBy(() -> ClassPath.explaining(() -> {
                    throw new CompletionException(error);
                }))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageFindingMatch("testcontainers-\\S+\\.jar .* commons-lang3-\\S+\\.jar");
    }
}
