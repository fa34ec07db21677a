package io.nonet.junit;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Finds the root of the user's project. */
final class ProjectFolder {
    private static final List<String> BUILD_FILES = List.of("pom.xml", "settings.gradle", "settings.gradle.kts");

    private ProjectFolder() {}

    /** The top folder of the build, which all its modules share, and which no {@code mvn clean} empties. */
    static Path projectOf(Path here) {
        Path project = here;
        for (Path folder : upwards(here).toList()) {
            if (BUILD_FILES.stream().map(folder::resolve).anyMatch(Files::exists)) {
                project = folder;
            }
            if (Files.exists(folder.resolve(".git"))) {
                break;
            }
        }
        return project;
    }

    static Stream<Path> upwards(Path folder) {
        return Stream.iterate(folder, Objects::nonNull, Path::getParent);
    }
}
