package io.paddock.server;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.paddock.server.admin.OperatorServices;
import io.paddock.server.ensemble.Membership;
import io.paddock.server.ensemble.Replication;
import java.nio.file.CopyOption;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;

@AnalyzeClasses(packages = "io.paddock.server", importOptions = ImportOption.DoNotIncludeTests.class)
class ServerBoundariesTest {

    private static final String SERVER = "io.paddock.server.";

    /** The top-level packages. Each may use only those after it. */
    private static final List<String> ORDER = List.of(
            "tool",
            "launch",
            "migration",
            "http",
            "admin",
            "client",
            "ensemble",
            "request",
            "storage",
            "security",
            "config",
            "process",
            "metrics");

    @ArchTest
    static void eachPackageUsesOnlyThoseBelowIt(JavaClasses classes) {
        for (int level = 1; level < ORDER.size(); level++) {
            noClasses()
                    .that()
                    .resideInAPackage(SERVER + ORDER.get(level) + "..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(withSubpackages(ORDER.subList(0, level)))
                    .check(classes);
        }
    }

    @ArchTest
    static final ArchRule EVERY_PACKAGE_HAS_ITS_PLACE_IN_THE_ORDER = noClasses()
            .that()
            .resideOutsideOfPackage("io.paddock.server")
            .should()
            .resideOutsideOfPackages(withSubpackages(ORDER));

    @ArchTest
    static final ArchRule NO_ERROR_COUNTS_AS_A_MISSING_FILE = noClasses()
            .that()
            .resideOutsideOfPackage(SERVER + "config")
            .should()
            .callMethod(Files.class, "exists", Path.class, LinkOption[].class)
            .because("it returns false for errors, unlike DurableFiles.exists");

    /** No data depends on the renames of the first two exceptions. The third may copy to another file system. */
    @ArchTest
    static final ArchRule RENAMES_SURVIVE_A_POWER_LOSS = noClasses()
            .that()
            .haveNameNotMatching(".*\\.(StartReport|RestoreDryRun|ZooKeeperExport)")
            .should()
            .callMethod(Files.class, "move", Path.class, Path.class, CopyOption[].class)
            .because("it fsyncs no directory, unlike DurableFiles.move");

    @ArchTest
    static final ArchRule SUBPACKAGES_HAVE_NO_CYCLES =
            slices().matching(SERVER + "(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule FILES_OF_THE_API_HAVE_NO_CYCLES = slices().assignedFrom(
                    new SourceFiles(resideInAPackage(SERVER + "http.api")))
            .should()
            .beFreeOfCycles();

    @ArchTest
    static final ArchRule FILES_OF_THE_ENSEMBLE_HAVE_NO_CYCLES = slices().assignedFrom(
                    new SourceFiles(resideInAPackage(SERVER + "ensemble")))
            .should()
            .beFreeOfCycles();

    @ArchTest
    static final ArchRule ONLY_THE_WIRING_KEEPS_MEMBERSHIP_AND_REPLICATION = fields().that()
            .haveRawType(Membership.class)
            .or()
            .haveRawType(Replication.class)
            .should()
            .beDeclaredInClassesThat()
            .resideInAPackage("io.paddock.server")
            .orShould()
            .beDeclaredInClassesThat()
            .belongToAnyOf(Replication.class, OperatorServices.class)
            .because("other classes keep only the parts that they use");

    @ArchTest
    static final ArchRule NO_CLASS_OF_A_ZOOKEEPER_SERVER_IS_USED = noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.apache.zookeeper.server..", "org.apache.zookeeper.common..")
            .orShould()
            .dependOnClassesThat()
            .haveFullyQualifiedName("org.apache.zookeeper.ZooKeeper");

    @ArchTest
    static final ArchRule ONLY_WIRE_AND_FILE_READERS_SEE_THE_RECORDS_OF_ZOOKEEPER = noClasses()
            .that()
            .resideOutsideOfPackages(SERVER + "request.wire", SERVER + "storage.zookeeper")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.apache.zookeeper..", "org.apache.jute..");

    @ArchTest
    static final ArchRule THE_SERVER_USES_NO_TOOL = noClasses()
            .that()
            .resideOutsideOfPackages(SERVER + "tool..", SERVER + "migration.command")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(SERVER + "tool..", SERVER + "migration.command");

    /** The import starts a server on its result. */
    @ArchTest
    static final ArchRule ONLY_TOOLS_DEPEND_ON_THE_WIRING = noClasses()
            .that()
            .resideInAPackage("io.paddock.server.*..")
            .and()
            .resideOutsideOfPackage(SERVER + "tool")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.paddock.server");

    @ArchTest
    static final ArchRule ONLY_THE_RAFT_MODULE_SEES_RATIS =
            noClasses().should().dependOnClassesThat().resideInAnyPackage("io.paddock.ratis..", "org.apache.ratis..");

    private static String[] withSubpackages(List<String> packages) {
        return packages.stream().map(name -> SERVER + name + "..").toArray(String[]::new);
    }
}
