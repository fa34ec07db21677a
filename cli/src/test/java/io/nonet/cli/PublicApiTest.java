package io.nonet.cli;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.JavaType;
import com.tngtech.archunit.core.domain.properties.HasModifiers;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The public API is what the manual reaches: the types that it names, and those in their signatures. One file lists them. */
class PublicApiTest {
    private static final Path LIST = Path.of("src/test/resources/public-api.txt");

    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(location -> !location.matches(Pattern.compile(".*(/test-classes/|-tests\\.jar).*")))
            .importPackages("io.nonet");

    @Test
    void theListHasEachPublicTypeOutsideInternal() throws IOException {
        List<String> found = publicTypes().map(JavaClass::getName).sorted().toList();

        Files.write(Path.of("target").resolve(LIST.getFileName()), found);
        assertThat(found)
                .as(
                        "Make a new type package-private, or move it below internal. If users need it, show it in the manual,"
                                + " and copy the list from cli/target.")
                .containsExactlyInAnyOrderElementsOf(Files.readAllLines(LIST));
    }

    @Test
    void eachPublicTypeIsForUsers() throws IOException {
        Set<JavaClass> reached = reachedByTheManual();

        assertThat(publicTypes().filter(type -> !reached.contains(type)).map(JavaClass::getName))
                .as(
                        "Make these package-private, or move them below internal. If users need one, show it in the manual.")
                .isEmpty();
    }

    @Test
    void noSignatureOfTheApiHasAnInternalType() throws IOException {
        List<String> leaks = reachedByTheManual().stream()
                .flatMap(type -> typesInSignatures(type)
                        .filter(PublicApiTest::isInternal)
                        .map(leaked -> type.getName() + " shows " + leaked.getName()))
                .distinct()
                .toList();

        assertThat(leaks).isEmpty();
    }

    /** The manual cannot name every exception, so those beside its types count, too. */
    private static Set<JavaClass> reachedByTheManual() throws IOException {
        Set<String> named = wordsInCode();
        Deque<JavaClass> next = new ArrayDeque<>(publicTypes()
                .filter(type -> named.contains(type.getSimpleName()) || type.isAssignableTo(Throwable.class))
                .toList());
        Set<JavaClass> reached = new HashSet<>();
        while (!next.isEmpty()) {
            JavaClass type = next.pop();
            if (type.getName().startsWith("io.nonet.") && isVisible(type) && !isInternal(type) && reached.add(type)) {
                typesInSignatures(type).forEach(next::add);
                type.getEnclosingClass().ifPresent(next::add);
                Stream.of(type.reflect().getDeclaredClasses()).map(CLASSES::get).forEach(next::add);
                if (type.reflect().isSealed()) {
                    next.addAll(type.getAllSubclasses());
                }
            }
        }
        return reached;
    }

    private static Set<String> wordsInCode() throws IOException {
        List<String> code = new ArrayList<>();
        Manual.code().stream()
                .filter(block -> Set.of("java", Manual.Code.INLINE).contains(block.language()))
                .filter(block -> !block.page().toString().matches("docs/internals/.*|CONTRIBUTING.md|CHANGELOG.md"))
                .forEach(block -> code.add(block.text()));
        for (Path example : Manual.files("examples", ".java")) {
            code.add(Files.readString(example));
        }
        String withoutTexts = code.stream()
                .map(text -> text.replaceAll("\"[^\"\n]*\"|//.*|(?s:/\\*.*?\\*/)", ""))
                .collect(joining("\n"));
        return Pattern.compile("\\w+")
                .matcher(withoutTexts)
                .results()
                .map(MatchResult::group)
                .collect(toSet());
    }

    private static Stream<JavaClass> typesInSignatures(JavaClass type) {
        List<JavaType> types = new ArrayList<>(type.getInterfaces());
        type.getSuperclass().ifPresent(types::add);
        type.getFields().stream().filter(PublicApiTest::isVisible).forEach(field -> types.add(field.getType()));
        type.getCodeUnits().stream().filter(PublicApiTest::isVisible).forEach(method -> {
            types.add(method.getReturnType());
            types.addAll(method.getParameterTypes());
        });
        return types.stream().flatMap(used -> used.getAllInvolvedRawTypes().stream());
    }

    private static Stream<JavaClass> publicTypes() {
        return CLASSES.stream().filter(type -> type.isTopLevelClass() && isVisible(type) && !isInternal(type));
    }

    private static boolean isVisible(HasModifiers part) {
        Set<JavaModifier> modifiers = part.getModifiers();
        return (modifiers.contains(JavaModifier.PUBLIC) || modifiers.contains(JavaModifier.PROTECTED))
                && !modifiers.contains(JavaModifier.SYNTHETIC);
    }

    private static boolean isInternal(JavaClass type) {
        return type.getName().startsWith("io.nonet.") && type.getName().contains(".internal.");
    }
}
