package io.paddock.provision;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.net.URL;

/** The boundary of the module, which lets a server use it as well as the shell. */
@AnalyzeClasses(
        packages = {"io.paddock.provision", "io.paddock.shell"},
        importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
    /** Values, constants and functions on text. None of them opens or uses a session. */
    private static final String PLAIN = "(data\\.\\w+|KeeperException|Op|OpResult|CreateMode|ZooDefs|ZKUtil"
            + "|common\\.PathUtils|client\\.ConnectStringParser|server\\.EphemeralType)(\\$.*)?$";

    @ArchTest
    static final ArchRule USES_NO_CLIENT = noClasses()
            .should()
            .dependOnClassesThat()
            .haveNameMatching("org\\.apache\\.zookeeper\\.(?!" + PLAIN + ").*");

    @ArchTest
    static final ArchRule USES_NEITHER_THE_SHELL_NOR_THE_SERVER = noClasses()
            .should()
            .dependOnClassesThat()
            .haveNameMatching("(io\\.paddock\\.(shell\\.(?!outcome\\.)|server\\.)|org\\.jline\\.|picocli\\.).*");

    /** The shell's read-only profiles rely on this. */
    @ArchTest
    static final ArchRule OPENS_NO_CONNECTION = noClasses()
            .should()
            .callMethod(URL.class, "openStream")
            .orShould()
            .dependOnClassesThat()
            .haveNameMatching("java\\.net\\.(Socket|\\w*URLConnection|http\\..*)|.*\\.SocketChannel");

    @ArchTest
    static final ArchRule NEITHER_ENDS_THE_PROCESS_NOR_SEES_THE_TERMINAL = noClasses()
            .should()
            .accessField(System.class, "out")
            .orShould()
            .accessField(System.class, "err")
            .orShould()
            .accessField(System.class, "in")
            .orShould()
            .callMethod(System.class, "exit", int.class)
            .orShould()
            .callMethod(System.class, "getenv");

    @ArchTest
    static final ArchRule PACKAGES_HAVE_NO_CYCLES =
            slices().matching("io.paddock.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule NO_CLASS_HAS_STATIC_STATE =
            fields().that().areStatic().should().beFinal();
}
