package io.paddock.server.launch;

import io.paddock.server.config.ConfigException;
import io.paddock.server.config.ConfigLoader;
import io.paddock.server.config.HostPort;
import io.paddock.server.config.JmxReview;
import io.paddock.server.config.ProbeAddress;
import io.paddock.server.process.JavaCommand;
import io.paddock.server.process.ProductVersion;
import io.paddock.server.process.SystemErrors;
import io.paddock.server.storage.DirectoryCheck;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Collectors;

/**
 * Plans every start, and answers the scripts' other questions. It takes the server's system properties from the
 * environment. Errors in other settings do not matter here: the server reports them.
 *
 * <ul>
 *   <li>{@code data-directory [--prepare LOG_DIRECTORY] [CONFIG]} prints the data directory. With {@code --prepare} it
 *       creates both directories, and fails if this user cannot write there.
 *   <li>{@code directories CONFIG} prints each directory that the server writes to.
 *   <li>{@code address CONFIG} prints the host and the port for four-letter commands, and whether the port needs TLS.
 *   <li>{@code version} prints the version as {@code srvr} does, and {@code variables} the container's variables.
 *   <li>{@code class-path} prints the {@link ExtraClassPath}.
 *   <li>{@code jvm [DATA_DIRECTORY [CONFIG]]} prints a {@link JvmPlan}. {@code start [CONFIG]} prepares the directories first.
 *       It and {@code tool [CONFIG]}, for an import or a migration, also make a {@link LaunchReview}.
 *   <li>{@code check [CONFIG]} does the work of {@code start}, and prints a plan for a JVM next to the running server.
 *   <li>{@code container ACTION} prints a {@link ContainerPlan}, and {@code locate} where a container's server is.
 * </ul>
 *
 * <p>Exit status: 0, 1 for an unusable directory or an invalid variable of the scripts, 2 for an invalid configuration.
 */
public final class LaunchMain {
    private static final String CANNOT_START = "Paddock cannot start: ";
    private static final String AGENT = "-javaagent:";

    private final Environment environment;
    private final Host host = new LocalHost();
    private final Properties properties = new Properties();
    private final PrintStream err;

    private LaunchMain(Map<String, String> variables, PrintStream err) {
        this.environment = new Environment(variables, host);
        this.err = err;
        properties.putAll(environment.systemProperties());
    }

    /** Runs the program. */
    public static void main(String[] arguments) {
        int status = run(arguments, System.getenv(), System.out, System.err);
        System.out.flush();
        // System.exit asks for a logger, which would start Log4j.
        Runtime.getRuntime().halt(status);
    }

    /** Returns the system properties that a server would get from the variables of this process. */
    public static Map<String, String> serverProperties() {
        return new Environment(System.getenv(), new LocalHost()).systemProperties();
    }

    static int run(String[] arguments, Map<String, String> variables, PrintStream out, PrintStream err) {
        try {
            out.println(new LaunchMain(variables, err).answer(arguments[0], after(1, arguments)));
            return 0;
        } catch (ConfigException wrong) {
            err.println((arguments[0].equals("container") ? CANNOT_START : "") + wrong.getMessage());
            return ConfigException.EXIT_STATUS;
        } catch (InvalidVariableException wrong) {
            err.println(wrong.getMessage());
            return 1;
        } catch (IOException failed) {
            err.println(CANNOT_START + SystemErrors.explain(failed));
            return 1;
        }
    }

    private static String[] after(int count, String[] arguments) {
        return Arrays.copyOfRange(arguments, count, arguments.length);
    }

    private Object answer(String question, String[] arguments)
            throws ConfigException, InvalidVariableException, IOException {
        return switch (question) {
            case "data-directory" ->
                arguments.length > 1 && arguments[0].equals("--prepare")
                        ? prepare(arguments[1], after(2, arguments))
                        : dataDirectory(arguments);
            case "directories" ->
                ConfigLoader.folders(arguments, properties).stream()
                        .map(directory -> directory.toAbsolutePath().normalize().toString())
                        .collect(Collectors.joining("\n"));
            case "address" -> text(ConfigLoader.probeAddress(arguments, properties));
            case "version" -> ProductVersion.text();
            case "class-path" -> ExtraClassPath.of(environment, host).suffix();
            case "variables" -> ImageVariables.table().strip();
            case "jvm" -> plan(arguments).assignments();
            case "start" -> start(arguments).assignments().set("DATA_DIR", dataDirectory(arguments));
            case "check" -> check(start(arguments));
            case "tool" -> {
                List<String> reports = LaunchReview.run(environment, host, List.of(arguments));
                yield jvm().plan().withReports(reports).assignments();
            }
            case "container" -> {
                ContainerPlan plan = new ContainerPlanner(environment, host).plan(arguments[0]);
                plan.warnings().forEach(warning -> err.println("Warning: " + warning));
                yield plan.assignments();
            }
            case "locate" -> new ContainerPlanner(environment, host).locate();
            default -> throw new IllegalArgumentException("expected a question of the scripts but found " + question);
        };
    }

    /** It reports a wrong configuration first, and a rejected start creates no directory. */
    private JvmPlan start(String[] config) throws ConfigException, InvalidVariableException, IOException {
        Path dataDir = dataDirectory(config);
        List<String> reports = LaunchReview.run(environment, host, List.of(config));
        prepare(environment.get("PADDOCK_LOG_DIR"), config);
        return jvm().plan(dataDir).withReports(reports);
    }

    /** The JVM of the check gets no port for JMX, so it cannot review the settings of that port. */
    private Assignments check(JvmPlan start) throws ConfigException, InvalidVariableException, IOException {
        JavaCommand command = JavaCommand.parse(start.options(), start.variables(), environment::textOf);
        new JmxReview(command.properties()).run();
        new JmxFiles(command.properties()).check();
        for (String option : start.options()) {
            if (option.startsWith(AGENT)) {
                checkAgent(option.substring(AGENT.length()).split("=", 2)[0]);
            }
        }
        environment.set("PADDOCK_NEXT_TO_ZOOKEEPER", "yes");
        return jvm().plan().assignments().array("START_OPTIONS", JvmPlanner.forCheck(start.options()));
    }

    /** An agent may open a port of the running server, so the JVM of the check cannot load it. */
    private static void checkAgent(String file) throws IOException {
        Manifest manifest;
        try (JarFile jar = new JarFile(file, false)) {
            manifest = jar.getManifest();
        } catch (IOException unusable) {
            throw new IOException("cannot read the agent " + file + ": expected a jar.", unusable);
        }
        if (manifest == null || manifest.getMainAttributes().getValue("Premain-Class") == null) {
            throw new IOException("the jar " + file + " is no agent: its manifest lacks Premain-Class.");
        }
    }

    private JvmPlan plan(String[] arguments) throws ConfigException, InvalidVariableException {
        if (arguments.length > 1) {
            environment.useConfig(arguments[1], environment.textOf(arguments[1]));
        }
        return arguments.length == 0 ? jvm().plan() : jvm().plan(Path.of(arguments[0]));
    }

    private JvmPlanner jvm() {
        return new JvmPlanner(environment, host, host::isWritable);
    }

    private Path dataDirectory(String[] config) throws ConfigException {
        return ConfigLoader.dataDirectory(config, properties).toAbsolutePath().normalize();
    }

    private Path prepare(String logDir, String[] config) throws ConfigException, IOException {
        Path dataDir = dataDirectory(config);
        DirectoryCheck.run(dataDir);
        if (!logDir.isEmpty()) {
            DirectoryCheck.run(Path.of(logDir));
        }
        return dataDir;
    }

    private static String text(ProbeAddress probe) {
        HostPort address = probe.address();
        return (address.isAnyHost() ? "localhost" : address.host()) + " " + address.port() + " " + probe.isTls();
    }
}
