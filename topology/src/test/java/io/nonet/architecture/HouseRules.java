package io.nonet.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.originOwner;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.targetOwner;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.GeneralCodingRules.NO_CLASSES_SHOULD_ACCESS_STANDARD_STREAMS;
import static com.tngtech.archunit.library.GeneralCodingRules.NO_CLASSES_SHOULD_USE_JAVA_UTIL_LOGGING;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.net.URLConnection;
import java.util.Date;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.NullMarked;

/** Architecture rules for all modules. {@code LayoutTest} in {@code cli} holds the whole product against them. */
public final class HouseRules {
    @ArchTest
    public static final ArchRule nothingSleeps = noClasses().should().callMethodWhere(calls(Thread.class, "sleep"));

    @ArchTest
    public static final ArchRule everyWaitEndsAtAnInterrupt = noClasses()
            .that()
            .doNotHaveFullyQualifiedName("io.nonet.cluster.internal.Waiting")
            .should()
            .dependOnClassesThat()
            .haveFullyQualifiedName("org.awaitility.Awaitility");

    @ArchTest
    public static final ArchRule timeComesFromAClock = noClasses()
            .should()
            .callMethodWhere(describe(
                    "asks java.time for now",
                    call -> call.getTargetOwner().getPackageName().equals("java.time")
                            && call.getName().equals("now")))
            .orShould()
            .callMethodWhere(calls(System.class, "currentTimeMillis"))
            .orShould()
            .callConstructor(Date.class);

    /** With two processors that pool has one thread, which the user's code may block. A time limit would then never end. */
    @ArchTest
    public static final ArchRule nothingRunsInTheCommonPool = noClasses()
            .should()
            .callMethodWhere(describe(
                    "gives a CompletableFuture no executor",
                    call -> call.getTargetOwner().isEquivalentTo(CompletableFuture.class)
                            && call.getName().matches(".*Async|delayedExecutor")
                            && call.getTarget().getRawParameterTypes().stream()
                                    .noneMatch(type -> type.isEquivalentTo(Executor.class))));

    @ArchTest
    public static final ArchRule nothingPrints = NO_CLASSES_SHOULD_ACCESS_STANDARD_STREAMS;

    @ArchTest
    public static final ArchRule logsGoThroughSlf4j = NO_CLASSES_SHOULD_USE_JAVA_UTIL_LOGGING;

    @ArchTest
    public static final ArchRule exceptionsHaveTypesOfTheirOwn = noClasses()
            .should()
            .callConstructorWhere(targetOwner(belongToAnyOf(RuntimeException.class, Exception.class, Error.class))
                    .and(originOwner(not(assignableTo(Throwable.class)))));

    @ArchTest
    public static final ArchRule okHttpIsTheOnlyHttpClient = noClasses()
            .should()
            .dependOnClassesThat(resideInAPackage("java.net.http").or(assignableTo(URLConnection.class)));

    /**
     * The classes that may write, move or delete a file. Whatever lies among the user's files goes through {@code OutputFile}; add a class
     * here only if it keeps to a folder of Nonet's own.
     */
    private static final String WRITERS = String.join(
            "|",
            // The mechanism, and those that ask it first.
            "OutputFile|Folders|OwnerOnly|NodeCopy|ClusterSnapshots|VaultStorage",
            // What the user asks for: init creates only new files, and --fix --write changes a job file.
            "InitCommand|OriginalFile",
            // The folder of a run.
            "RunFolder|RunFile|KeptRun|Gathering|InputCopy|SavedLog",
            // The folder of a cluster.
            "ClusterDirectory|IgnoredFolder|LocalState|OperatorKey|SshAccess|HoldTunnelsCommand|DashboardServer",
            // The cache, and the state of droplets.
            "UnfinishedFile|AgentBinaries|ReleaseSite|MachineImage|ImageMaker|OwnProgram|UploadedPrograms|Budget|Journal|Reaper(Folder|Process)?",
            // The console of Gradle.
            "GradleInputs",
            // Temporary files.
            "TemporaryFolder|Scripts|ErrorReporter|UserCheck|OpenTestReport|ModuleExcerpt|KnownGoodJob");

    @ArchTest
    public static final ArchRule noFileOfTheUserIsOverwritten = noClasses()
            .that()
            .haveNameNotMatching(".*\\.(" + WRITERS + ")(\\$.*)?")
            .should()
            .accessTargetWhere(describe("writes, moves or deletes a file", HouseRules::changesAFile));

    private static boolean changesAFile(JavaAccess<?> access) {
        boolean onlyReads = access.getTarget().getFullName().endsWith("copy(java.nio.file.Path, java.io.OutputStream)");
        return !onlyReads
                && (access.getTargetOwner().getName() + "." + access.getName())
                        .matches(
                                "java\\.nio\\.file\\.Files\\.(write.*|delete.*|move|copy|newOutputStream|newBufferedWriter|newByteChannel)"
                                        + "|java\\.io\\.File\\.(delete.*|renameTo)|java\\.io\\.(FileWriter|RandomAccessFile)\\.<init>"
                                        + "|java\\.nio\\.channels\\.FileChannel\\.open|.*\\.OwnerOnly\\.(write|replace)|.*\\.Folders\\.delete");
    }

    /** For modules that take all times from the timeline. */
    public static final ArchRule momentsComeFromTheTimeline =
            noClasses().should().callMethodWhere(calls(System.class, "nanoTime"));

    /** For modules whose warnings stand beside a verdict. {@code Notes} takes the type of each, which says whether it is a gap. */
    public static final ArchRule eachNoteHasAType = noClasses()
            .should()
            .accessTargetWhere(DescribedPredicate.describe(
                    "it is a warning without a type",
                    access -> access.getTarget()
                            .getFullName()
                            .matches(".*\\.(Story\\.warn|Observation\\$Step\\.warning)\\(.*")));

    private HouseRules() {}

    @ArchTest
    public static void everyPackageIsNullMarked(JavaClasses classes) {
        assertThat(classes.stream().map(JavaClass::getPackage).distinct())
                .isNotEmpty()
                .allMatch(javaPackage -> javaPackage.isAnnotatedWith(NullMarked.class));
    }

    /** Matches calls of a method, with any parameters. */
    public static DescribedPredicate<JavaMethodCall> calls(Class<?> owner, String method) {
        return describe(
                "calls " + owner.getSimpleName() + "." + method,
                call -> call.getTargetOwner().isEquivalentTo(owner)
                        && call.getName().equals(method));
    }
}
