package io.paddock.raft;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(packages = "io.paddock.raft", importOptions = ImportOption.DoNotIncludeTests.class)
class ReplicationBoundariesTest {

    @ArchTest
    static final ArchRule PACKAGES_HAVE_NO_CYCLES =
            slices().matching("io.paddock.raft.(*)..").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule THE_PUBLIC_VALUES_DEPEND_ON_NO_SUBPACKAGE = noClasses()
            .that()
            .resideInAPackage("io.paddock.raft")
            .and()
            .haveNameNotMatching(".*\\.(RaftNode|RatisRun)(\\$.*)?")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.paddock.raft.*..", "io.paddock.ratis..");

    @ArchTest
    static final ArchRule RAFT_DOES_NOT_DEPEND_ON_THE_STATE_MACHINE = noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "io.paddock.machine..", "io.paddock.command..", "io.paddock.store..", "io.paddock.server..");
}
