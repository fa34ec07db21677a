package io.nonet.cli;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static io.nonet.architecture.HouseRules.calls;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.nonet.chaos.Chaos;
import io.nonet.chaos.Injection;
import io.nonet.chaos.Injections;
import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.Terminal;
import io.nonet.cli.internal.up.UpJobs;
import io.nonet.cluster.CertificateRotation;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.NodeChanges;
import io.nonet.cluster.Snapshots;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.NodeCopy;
import io.nonet.cluster.internal.ServiceControl;
import io.nonet.cluster.internal.running.Operations;
import io.nonet.cluster.internal.running.ReadinessCheck;
import io.nonet.procedures.internal.GossipRotation;
import io.nonet.procedures.internal.Reconfiguration;
import java.io.FileDescriptor;
import java.util.Map;

@AnalyzeClasses(
        packages = {"io.nonet.cli", "io.nonet.histories.internal.command"},
        importOptions = LayoutTest.OnlyTheProduct.class)
class ArchitectureTest {
    @ArchTest
    static final ArchRule onlyTheTerminalHasTheirDescriptors = noClasses()
            .that()
            .doNotBelongToAnyOf(Terminal.class)
            .should()
            .dependOnClassesThat(belongToAnyOf(FileDescriptor.class));

    @ArchTest
    static final ArchRule containersAndHttpAreOthersBusiness = noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("..dockerjava..", "org.testcontainers..", "..okhttp3..");

    @ArchTest
    static final ArchRule nothingUsesBouncyCastle =
            noClasses().should().dependOnClassesThat().resideInAPackage("org.bouncycastle..");

    @ArchTest
    static final ArchRule environmentIsReadInOnePlace = noClasses()
            .that()
            .doNotBelongToAnyOf(CliContext.class)
            .should()
            .callMethodWhere(calls(System.class, "getenv"));

    /** The methods that change a running cluster, by their types. */
    private static final Map<Class<?>, String> CHANGES = Map.ofEntries(
            entry(Chaos.class, "inject.*|isolate|powerOff|kill|cutOff|slowDown|following|reapply|.*[hH]ealAll"),
            entry(Injection.class, "heal|close|await.*"),
            entry(Injections.class, "heal|close|await.*"),
            entry(Cluster.class, "upgrade|drain|endDrains|shell"),
            entry(Machine.class, "power.*|install.*"),
            entry(ServiceControl.class, "start|stop|kill.*|pause|resume|revive|restart"),
            entry(Operations.class, "forced|asOne|restarting|await.*"),
            entry(ReadinessCheck.class, "recover"),
            entry(NodeChanges.class, ".*"),
            entry(NodeCopy.class, "upload|download"),
            entry(Reconfiguration.class, ".*"),
            entry(Snapshots.class, "on"),
            entry(GossipRotation.class, ".*"),
            entry(CertificateRotation.class, ".*"));

    /** The selftest checks these very methods, and the commands that run tests clean up between and after them. */
    @ArchTest
    static final ArchRule onlyTheOperatorChangesACluster = noClasses()
            .that()
            .resideOutsideOfPackages("..cli.internal.selftest..", "..cli.internal.test..", "..histories..")
            .should()
            .accessTargetWhere(describe(
                    "it changes a cluster; add a method to Operator",
                    access -> CHANGES.entrySet().stream()
                            .anyMatch(type -> access.getTargetOwner().isAssignableTo(type.getKey())
                                    && access.getName().matches(type.getValue()))));

    @ArchTest
    static void publicTypesAreUsedByAnotherPackage(JavaClasses classes) {
        assertThat(classes.stream()
                        .filter(one -> one.getModifiers().contains(JavaModifier.PUBLIC))
                        .filter(one -> one.isTopLevelClass() && !one.isAssignableTo(UpJobs.class)) // a service
                        // A class such as RemovalCommands is public for its nested commands.
                        .filter(one -> classes.stream()
                                .filter(part ->
                                        part.equals(one) || part.getName().startsWith(one.getName() + "$"))
                                .flatMap(part -> part.getDirectDependenciesToSelf().stream())
                                .allMatch(
                                        use -> use.getOriginClass().getPackage().equals(one.getPackage()))))
                .extracting(JavaClass::getName)
                .isEmpty();
    }

    @ArchTest
    static void classesWereReallyScanned(JavaClasses classes) {
        assertThat(classes.contain(Main.class)).isTrue();
        assertThat(classes.contain(CliContext.class)).isTrue();
        assertThat(classes.contain(ArchitectureTest.class)).isFalse();
        assertThat(classes).hasSizeGreaterThan(30);
    }
}
