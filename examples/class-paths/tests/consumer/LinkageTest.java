package consumer;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Covers the code that no test of this project runs. */
class LinkageTest {
    /** These know that their targets may be missing. */
    private static final String GUARDED = ".*\\.(JunitStores|getTestInstantiationExtensionContextScope)\\b.*";

    @Test
    void allThatNonetUsesOfOtherLibrariesExists() {
        List<JavaAccess<?>> uses = new ClassFileImporter().importPackages("io.nonet").stream()
                .flatMap(type -> type.getAccessesFromSelf().stream())
                .filter(use -> !use.getTargetOwner().getName().matches("(\\[|java|nonet|io\\.nonet).*"))
                .filter(use -> !use.getOrigin().getFullName().matches(GUARDED))
                .toList();

        assertThat(uses).hasSizeGreaterThan(1000);
        assertThat(uses.stream().filter(use -> use.getTarget().resolveMember().isEmpty()).map(JavaAccess::getDescription)).isEmpty();
    }

    /** A second one would hide the user's, and break MockWebServer. */
    @Test
    void nonetAddsNoOkHttp() {
        assertThat(getClass().getClassLoader().resources("okhttp3/OkHttpClient.class")).allMatch(jar -> jar.toString().contains("okhttp-4.12"));
    }

    /** Each of these libraries calls another of them, whose version the build has chosen separately. */
    @Test
    void allThatTheseLibrariesUseOfEachOtherExists() {
        List<JavaAccess<?>> uses = new ClassFileImporter()
                .importPackages("org.testcontainers.containers", "org.testcontainers.images", "org.testcontainers.utility",
                        "org.apache.commons.compress.archivers.tar", "org.testcontainers.shaded.com.github.dockerjava.core",
                        "nonet.internal.com.github.dockerjava",
                        "com.fasterxml.jackson.datatype")
                .stream()
                // These two pack files for docker-java. Nonet gives it only archives that are packed already.
                .filter(type -> !type.getName().matches("nonet.internal.*(TarDirWalker|CompressArchiveUtil)"))
                .flatMap(type -> type.getAccessesFromSelf().stream())
                .filter(use -> use.getTargetOwner().getName().matches("(org.apache.commons|com.github.dockerjava|com.fasterxml).*"))
                .toList();

        assertThat(uses).hasSizeGreaterThan(1000);
        assertThat(uses.stream().filter(use -> use.getTarget().resolveMember().isEmpty()).map(JavaAccess::getDescription)).isEmpty();
    }
}
