package io.paddock.server.request;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.paddock.server.SourceFiles;

/** The layers of the request path: each knows only those below it, and no two files know each other. */
@AnalyzeClasses(packages = "io.paddock.server", importOptions = ImportOption.DoNotIncludeTests.class)
class RequestLayersTest {

    private static final String REQUEST = "io.paddock.server.request";
    private static final DescribedPredicate<JavaClass> LAYERS =
            resideInAPackage(REQUEST + "..").and(resideOutsideOfPackages(REQUEST + ".wire", REQUEST + ".audit"));

    @ArchTest
    static final ArchRule FILES_HAVE_NO_CYCLES =
            slices().assignedFrom(new SourceFiles(LAYERS)).should().beFreeOfCycles();

    @ArchTest
    static final ArchRule EACH_LAYER_USES_ONLY_THOSE_BELOW_IT = layeredArchitecture()
            .consideringOnlyDependenciesInLayers()
            .layer("values")
            .definedBy(REQUEST)
            .layer("state")
            .definedBy(REQUEST + ".state")
            .layer("write")
            .definedBy(REQUEST + ".write")
            .layer("read")
            .definedBy(REQUEST + ".read")
            .layer("subtree")
            .definedBy(REQUEST + ".subtree")
            .layer("apply")
            .definedBy(REQUEST + ".apply")
            .layer("pipeline")
            .definedBy(REQUEST + ".pipeline")
            .whereLayer("values")
            .mayNotAccessAnyLayer()
            .whereLayer("state")
            .mayOnlyAccessLayers("values")
            .whereLayer("write")
            .mayOnlyAccessLayers("values", "state")
            .whereLayer("read")
            .mayOnlyAccessLayers("values", "state", "write")
            .whereLayer("subtree")
            .mayOnlyAccessLayers("values", "state")
            .whereLayer("apply")
            .mayOnlyAccessLayers("values", "state", "write", "read")
            .whereLayer("pipeline")
            .mayOnlyAccessLayers("values", "state", "write", "read");

    @ArchTest
    static final ArchRule REQUESTS_DEPEND_ON_NEITHER_NETTY_NOR_RAFT = noClasses()
            .that(LAYERS)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.netty..", "io.paddock.raft..", "io.paddock.server.client..");
}
