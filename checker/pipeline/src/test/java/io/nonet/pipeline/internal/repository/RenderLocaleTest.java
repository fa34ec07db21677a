package io.nonet.pipeline.internal.repository;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cli.internal.host.UserShell;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RenderLocaleTest {
    @ParameterizedTest
    @CsvSource({"'', unset", "POSIX, POSIX"})
    void theUsersCommandHasTheUsersLocale(String own, String seen, @TempDir Path folder) {
        Map<String, String> ofJava = Map.of("LANG", "C", "LC_ALL", "C.UTF-8", UserShell.USER_LOCALE, own);

        assertThat(Render.run("echo \"# $LANG ${LC_ALL-unset}\"; echo 'job \"a\" {}'", folder, "a.tpl", ofJava)
                        .hcl())
                .startsWith("# C " + seen + "\n");
    }
}
