package io.paddock.cluster.packages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.paddock.cluster.client.ChildCommand;
import io.paddock.cluster.client.Clients;
import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.cluster.tls.Certificates;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import org.apache.kerby.kerberos.kerb.server.SimpleKdcServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * The packages with their own Java, used by {@code nobody} in a read-only directory while the machine's Javas are hidden.
 * {@code -Dpaddock.packages=DIRECTORY} tests those that are already built.
 */
@Tag("release")
@Tag("timed")
final class SelfContainedTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final int UNPACKINGS = 5;
    private static final Path MODULES = Path.of("../../dist/src/self-contained/modules.txt");

    /** Takes the installation, the working directory and the lines to run. */
    private static final String AS_NOBODY = """
            mount --bind -o ro "$1" "$1"
            for jdk in /usr/lib/jvm "$JAVA_HOME"; do [ ! -d "$jdk" ] || mount -t tmpfs none "$jdk"; done
            cd "$2"
            exec setpriv --reuid=nobody --regid=nogroup --clear-groups env -i PATH=/usr/bin:/bin home="$1" bash -ec "$3"
            """;

    @TempDir
    private static Path shared;

    private static Path archive;
    private static Path debianPackage;
    private static Path home;

    @TempDir
    private Path directory;

    private final int port = FreePorts.next();

    /** The agent of a test. */
    public static final class Agent {
        private Agent() {}

        /** Shows that it runs. */
        public static void premain(String argument, Instrumentation instrumentation) {
            System.setProperty("agent", argument + instrumentation.isModifiableClass(String.class));
        }
    }

    /** Runs on another Java, and prints each module with the providers of its services. */
    public static final class Providers {
        private Providers() {}

        public static void main(String[] arguments) {
            for (ModuleReference module : ModuleFinder.ofSystem().findAll()) {
                module.descriptor().provides().stream()
                        .flatMap(service -> service.providers().stream())
                        .forEach(provider ->
                                System.out.println(module.descriptor().name() + " " + provider));
            }
        }
    }

    /** Runs on another Java, and prints the names of the beans at a JMX address. */
    public static final class JmxClient {
        private JmxClient() {}

        @SuppressWarnings("BanJNDI") // connects to the server that this test has started
        public static void main(String[] arguments) throws IOException {
            try (JMXConnector jmx = JMXConnectorFactory.connect(new JMXServiceURL(arguments[0]))) {
                jmx.getMBeanServerConnection().queryNames(null, null).forEach(System.out::println);
            }
        }
    }

    @BeforeAll
    @Timeout(1800)
    static void build() throws Exception {
        assumeTrue(System.getProperty("user.name").equals("root"), "only root can act as another user");
        Path packages = Path.of(System.getProperty("paddock.packages", shared + "/packages"));
        if (!Files.exists(packages)) {
            SelfContainedPackages.buildInto(packages);
        }
        archive = SelfContainedPackages.find(packages, ".tar.xz");
        debianPackage = SelfContainedPackages.find(packages, ".deb");
        Files.setPosixFilePermissions(shared, PosixFilePermissions.fromString("rwxr-xr-x"));
        Path place = Files.createDirectory(shared.resolve("a place with blanks"));
        succeed(List.of("tar", "-xf", archive.toString(), "-C", place.toString()));
        home = SelfContainedPackages.find(place, "");
    }

    @BeforeEach
    void configure() throws IOException {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxrwxrwx"));
        configure("");
    }

    private void configure(String lines) throws IOException {
        Files.writeString(
                directory.resolve("zoo.cfg"),
                "dataDir=data\nclientPortAddress=127.0.0.1\nclientPort=" + port + "\n" + lines);
    }

    @AfterEach
    void stop() throws IOException {
        Path file = directory.resolve("data/paddock.pid");
        if (Files.exists(file)) {
            ProcessHandle.of(Long.parseLong(Files.readString(file).strip())).ifPresent(ProcessHandle::destroyForcibly);
        }
    }

    @Test
    void theFirstMinuteOfTheReadmeNeedsNoJavaAndNoWriteAccess() throws Exception {
        List<String> commands = new Installation(home)
                .readmeCommands("Keep configuration in a file").stream()
                        .map(command -> "\"$home\"/" + command)
                        .toList();
        // The default ports may belong to a developer's server, or to the note that its migration has left in /var/tmp.
        // So this has a network and a /var/tmp of its own.
        String lines =
                "! java -version || exit; ! touch \"$home/lib/x\" || exit; trap '\"$home\"/bin/stop-server.sh' EXIT\n"
                        + String.join("\n", commands)
                        + "\ngrep -h -o 'server-runtime.aot$' /proc/$(cat data/paddock.pid)/maps"
                        + "\ncurl -sSf -o /dev/null http://127.0.0.1:8080/; cat data/paddock.out";

        String output = succeed(List.of(
                "unshare",
                "--mount",
                "--net",
                "sh",
                "-ec",
                "ip link set lo up; mount -t tmpfs none /var/tmp\n" + asNobody(),
                "sh",
                home + "",
                directory + "",
                lines));

        assertThat(commands).hasSizeGreaterThan(6);
        assertThat(output)
                .contains("Paddock serves on 127.0.0.1:2181", "Created /greeting", "\none at a time\n")
                .contains("\nserver-runtime.aot\n", "Stopped process")
                .doesNotContainIgnoringCase("warning");
    }

    /** One start is too noisy, so this compares the best of several installations. */
    @Test
    void theFirstStartTakesAtMostAFifthLongerThanTheSecond() throws Exception {
        long[] bestMs = {Long.MAX_VALUE, Long.MAX_VALUE};
        for (int i = 0; i < UNPACKINGS; i++) {
            Path copy = shared.resolve("copy");
            succeed(List.of("cp", "-a", home.toString(), copy.toString()));
            for (int start = 0; start < bestMs.length; start++) {
                String output = run(copy, """
                        TIMEFORMAT='took %3R s'
                        time "$home"/bin/start-server.sh --daemon zoo.cfg
                        "$home"/bin/stop-server.sh zoo.cfg
                        """);
                long ms = Long.parseLong(output.replaceFirst("(?s).*took (\\d+)\\.(\\d+) s.*", "$1$2"));
                bestMs[start] = Math.min(bestMs[start], ms);
            }
            succeed(List.of("rm", "-r", copy.toString(), directory + "/data"));
        }

        System.out.printf(Locale.ROOT, "The first start takes %d ms, the second %d ms.%n", bestMs[0], bestMs[1]);
        assertThat(bestMs[0]).isLessThanOrEqualTo(bestMs[1] + bestMs[1] / 5);
    }

    @Test
    void corruptCachesOnlyMakeAStartSlower() throws Exception {
        Path copy = directory.resolve("copy");
        succeed(List.of("cp", "-a", home.toString(), copy.toString()));
        assertThat(new Installation(copy).corruptCaches()).isEqualTo(5);

        String output = run(copy, "\"$home\"/bin/start-server.sh --daemon zoo.cfg; " + shell("create /a"));

        assertThat(output.lines()).hasSize(2).endsWith("Created /a");
    }

    @Test
    void theRuntimeSpeaksTls() throws Exception {
        Certificates certificates = new Certificates(directory);
        certificates.make("both", "CN=both");
        int securePort = FreePorts.next();
        String stores = "ssl.keyStore.location=" + certificates.keys("both", "pem") + "\nssl.trustStore.location="
                + certificates.trust("pem", List.of("both")) + "\n";
        configure("secureClientPortAddress=127.0.0.1\nsecureClientPort=" + securePort + "\n" + stores);
        Files.writeString(
                directory.resolve("client.properties"),
                "zookeeper.client.secure=true\nzookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty\n"
                        + stores.replaceAll("(?m)^ssl", "zookeeper.ssl"));
        succeed(List.of("chmod", "-R", "a+r", directory.toString()));

        String output = run(
                home,
                "\"$home\"/bin/start-server.sh --daemon zoo.cfg; \"$home\"/bin/shell.sh --connect-timeout 60000"
                        + " -s 127.0.0.1:" + securePort + " --client-configuration client.properties whoami");

        assertThat(output).contains("CN=both");
    }

    @Test
    void theRuntimeLogsInWithKerberos() throws Exception {
        SimpleKdcServer kerberos = new SimpleKdcServer();
        kerberos.setWorkDir(directory.toFile());
        kerberos.setKdcHost("127.0.0.1");
        kerberos.setKdcRealm("PADDOCK.TEST");
        kerberos.setAllowUdp(false);
        kerberos.setKdcTcpPort(FreePorts.next());
        kerberos.init();
        kerberos.start();
        try {
            kerberos.createAndExportPrincipals(directory.resolve("keys").toFile(), "zookeeper/localhost", "bob");
            String section = "%s { com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true storeKey=true"
                    + " keyTab=\"keys\" principal=\"%s@PADDOCK.TEST\"; };\n";
            Files.writeString(
                    directory.resolve("jaas.conf"),
                    section.formatted("Server", "zookeeper/localhost") + section.formatted("Client", "bob"));
            configure("authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider\n");
            succeed(List.of("chmod", "-R", "a+r", directory.toString()));

            String output = run(home, """
                    export SERVER_JVMFLAGS='-Djava.security.krb5.conf=krb5.conf -Djava.security.auth.login.config=jaas.conf'
                    export CLIENT_JVMFLAGS="$SERVER_JVMFLAGS -Dzookeeper.server.principal=zookeeper/localhost@PADDOCK.TEST"
                    "$home"/bin/start-server.sh --daemon zoo.cfg
                    """ + shell("whoami"));

            assertThat(output).contains("bob@PADDOCK.TEST");
        } finally {
            kerberos.stop();
        }
    }

    @Test
    void theRuntimeHasJmxAgentsThreadDumpsAndTheFlightRecorder() throws Exception {
        int jmxPort = FreePorts.next();
        writeAgent(directory.resolve("agent.jar"));

        String output = run(home, "export JMXPORT=" + jmxPort + "\n" + """
                JMXLOCALONLY=true SERVER_JVMFLAGS=-javaagent:agent.jar=runs- "$home"/bin/start-server.sh --daemon zoo.cfg
                pid=$(cat data/paddock.pid)
                grep -o 'server-runtime.jsa$' /proc/$pid/maps
                "$home"/runtime/bin/jcmd $pid VM.system_properties
                "$home"/runtime/bin/jcmd $pid JFR.start
                "$home"/runtime/bin/jstack $pid
                """);

        assertThat(output).contains("server-runtime.jsa\n", "agent=runs-true", "Started recording", "Full thread dump");
        String address = "service:jmx:rmi:///jndi/rmi://127.0.0.1:" + jmxPort + "/jmxrmi";
        assertThat(runOn(home.resolve("runtime"), JmxClient.class, address)).contains("org.apache.ZooKeeperService:");
    }

    private static String runOn(Path java, Class<?> program, String argument) throws Exception {
        return succeed(List.of(java + "/bin/java", "-cp", "target/test-classes", program.getName(), argument));
    }

    /** jlink adds no module for a service, so a missing provider fails only when somebody asks for it. */
    @Test
    void theRuntimeHasTheServiceProvidersOfAFullJdkExceptThoseListed() throws Exception {
        List<String> bundled =
                runOn(home.resolve("runtime"), Providers.class, "").lines().toList();

        Stream<String> missing = runOn(SelfContainedPackages.jdk(), Providers.class, "")
                .lines()
                .filter(provider -> !bundled.contains(provider))
                .map(provider -> provider.split(" ", 2)[0])
                .distinct();

        assertThat(missing)
                .containsExactlyInAnyOrderElementsOf(Files.readAllLines(MODULES).stream()
                        .filter(line -> line.startsWith("-"))
                        .map(line -> line.substring(1))
                        .toList());
    }

    @Test
    void aLibraryThatIsTooOldIsNamed() throws Exception {
        Files.writeString(directory.resolve("versions"), "GLIBCXX_3.4.19 { global: *; };");
        succeed(List.of(
                "gcc",
                "-shared",
                "-x",
                "c",
                "/dev/null",
                "-o",
                directory + "/libstdc++.so.6",
                "-Wl,-soname,libstdc++.so.6,--version-script," + directory + "/versions"));

        String output = run(home, "! LD_LIBRARY_PATH=$PWD \"$home\"/bin/start-server.sh --daemon zoo.cfg");

        assertThat(output.lines()).isNotEmpty().allMatch(line -> line.contains("libraries are too old"));
    }

    @Test
    void theManualNamesTheOldestLibrariesThatWork() throws Exception {
        String script =
                "find \"$0\" -name '*.so' -exec cat {} + | LC_ALL=C grep -a -o -E \"$1\"'_[0-9.]+' | sort -V | tail -n 1";

        String glibc =
                succeed(List.of("sh", "-c", script, home.toString(), "GLIBC")).strip();
        String libstdcxx =
                succeed(List.of("sh", "-c", script, home.toString(), "GLIBCXX")).strip();

        assertThat(Files.readString(home.resolve("docs/deploy/install.md")))
                .contains(glibc.replace("GLIBC_", "glibc ") + " ", "`" + libstdcxx + "`");
    }

    private static void writeAgent(Path file) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", Agent.class.getName());
        String name = Agent.class.getName().replace('.', '/') + ".class";
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file), manifest)) {
            jar.putNextEntry(new JarEntry(name));
            Files.copy(Path.of("target", "test-classes", name), jar);
        }
    }

    @Test
    void onlyPaddockJavaHomeSelectsAnotherJava() throws Exception {
        Path other = Path.of(System.getProperty("java.home")).toRealPath();

        assertThat(javaOfAServer("JAVA_HOME=" + other))
                .isEqualTo(home.toRealPath().resolve("runtime/bin/java"));
        assertThat(javaOfAServer("PADDOCK_JAVA_HOME=" + other)).isEqualTo(other.resolve("bin/java"));
    }

    @Test
    void theLogNamesTheJavaInUseAndAnIgnoredJavaHome() throws Exception {
        String start = "\"$home\"/bin/start-server.sh --daemon zoo.cfg; \"$home\"/bin/stop-server.sh zoo.cfg";

        String inherited = run(home, "export JAVA_HOME=/opt/java; " + start);
        String log = Files.readString(directory.resolve("data/paddock.log"));
        String configured = run(home, "echo JAVA_HOME=/opt/java >java.env; export JAVA_HOME=/opt/java; " + start);

        assertThat(log).contains("running on Java 25", " in " + home.toRealPath() + "/runtime", "ignoring JAVA_HOME");
        assertThat(inherited).doesNotContain("Warning");
        assertThat(configured).contains("Warning: ignoring JAVA_HOME", "/opt/java, name it in PADDOCK_JAVA_HOME");
    }

    private Path javaOfAServer(String variable) throws Exception {
        String script =
                "cd \"$1\"; \"$0\"/bin/zkServer.sh start \"$PWD/zoo.cfg\" >&2; readlink /proc/$(cat data/paddock.pid)/exe >exe;"
                        + " \"$0\"/bin/stop-server.sh zoo.cfg";
        succeed(List.of(
                "env",
                variable,
                "ZOO_LOG_DIR=" + directory,
                "PADDOCK_TRAINING_DELAY=never",
                "bash",
                "-ec",
                script,
                home + "",
                directory + ""));
        return Path.of(Files.readString(directory.resolve("exe")).strip());
    }

    @Test
    void theDebianPackageNeedsNoJavaAndNoTraining() throws Exception {
        Path root = directory.resolve("root");
        succeed(List.of("dpkg-deb", "--extract", debianPackage.toString(), root.toString()));

        // As postinst does.
        succeed(List.of(root + "/usr/bin/paddock", "server", "--prepare"));
        String output = run(root, """
                "$home"/usr/bin/paddock server --daemon zoo.cfg
                grep -o -E '(server-runtime.aot|native/.*rocksdbjni-linux.*)$' /proc/$(cat data/paddock.pid)/maps
                """);

        assertThat(output).contains("server-runtime.aot\n", "native/");
        assertThat(root.resolve("usr/share/paddock/lib/server/server-runtime.aot"))
                .hasSameBinaryContentAs(home.resolve("lib/server/server-runtime.aot"));
        assertThat(succeed(List.of("dpkg-deb", "--field", debianPackage.toString(), "Depends")))
                .contains("libc6")
                .doesNotContain("jre", "java");
    }

    @Test
    void lintianFindsNoErrors() throws Exception {
        Clients.require("lintian", List.of("lintian", "--version"));

        succeed(List.of("lintian", "--allow-root", "--fail-on", "error", debianPackage.toString()));
    }

    @Test
    void thePackagesAreSmallAndTheNoticesCoverWhatTheyContain() throws Exception {
        JsonNode bill =
                new ObjectMapper().readTree(home.resolve("notices/bom.cdx.json").toFile());
        String index = Files.readString(home.resolve("notices/THIRD-PARTY.txt"));

        assertThat(List.of(Files.size(archive), Files.size(debianPackage))).allMatch(bytes -> bytes <= 80_000_000);
        assertThat(bill.findValuesAsString("purl")).anyMatch(url -> url.startsWith("pkg:generic/openjdk@25"));
        assertThat(index).contains("\nruntime (OpenJDK 25", "see       openjdk/java.base/ASSEMBLY_EXCEPTION");
        assertThat(Pattern.compile("(?m)^  see +(.*)").matcher(index).results())
                .allSatisfy(text -> assertThat(home.resolve("notices").resolve(text.group(1)))
                        .isNotEmptyFile());
        try (Stream<Path> files = Files.walk(home.resolve("lib"))) {
            for (Path jar : files.filter(file ->
                            file.getParent().endsWith("lib") && file.toString().endsWith(".jar"))
                    .toList()) {
                byte[] digest = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(jar));
                assertThat(bill.findValuesAsString("content"))
                        .as("%s", jar)
                        .contains(HexFormat.of().formatHex(digest));
                try (ZipFile zip = new ZipFile(jar.toFile())) {
                    assertThat(zip.stream()
                                    .map(ZipEntry::getName)
                                    .filter(name -> name.matches(".*\\.(so|dll|dylib|jnilib)")))
                            .hasSizeLessThanOrEqualTo(1);
                }
            }
        }
    }

    private String shell(String command) {
        return "\"$home\"/bin/shell.sh --connect-timeout 60000 -s 127.0.0.1:" + port + " " + command;
    }

    private static String asNobody() {
        return "JAVA_HOME='" + System.getProperty("java.home") + "'\n" + AS_NOBODY;
    }

    private String run(Path installation, String lines) throws Exception {
        return succeed(
                List.of("unshare", "--mount", "sh", "-ec", asNobody(), "sh", installation + "", directory + "", lines));
    }

    /** Returns the output without the command. */
    private static String succeed(List<String> command) throws IOException, InterruptedException {
        ChildCommand.Result result = ChildCommand.run(command, TIMEOUT);
        assertThat(result.status()).as(result.output()).isZero();
        return result.output().substring(String.join(" ", command).length() + 1);
    }
}
