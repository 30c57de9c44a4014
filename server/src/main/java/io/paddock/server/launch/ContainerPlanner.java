package io.paddock.server.launch;

import io.paddock.server.config.ConfigEnvironment;
import io.paddock.server.config.ConfigException;
import io.paddock.server.config.ConfigLookup;
import io.paddock.server.config.ProbeAddress;
import io.paddock.server.process.Launcher;
import io.paddock.server.storage.DataDirectory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Plans the start of a container from its variables and volumes. Each instance makes one plan. */
final class ContainerPlanner {
    private static final Path LOGS = Path.of("/logs");
    private static final Pattern USER = Pattern.compile("(0|[1-9][0-9]{0,9})(?::([0-9]{1,10}))?");

    /** The entry point passes the plan in a variable, which Linux limits to 128 KB. Without it, the start script asks. */
    private static final int START_PLAN_LENGTH_MAX = 30_000;

    private final Environment environment;
    private final Host host;
    private final ImageVariables variables;
    private final Path confDir;
    private final Path givenConfig;
    private final List<String> warnings = new ArrayList<>();
    private final List<ContainerPlan.NewFile> files = new ArrayList<>();

    ContainerPlanner(Environment environment, Host host) throws ConfigException {
        this.environment = environment;
        this.host = host;
        this.variables = new ImageVariables(environment);
        this.confDir = confDir();
        String name = environment.getOr("ZOOCFG", "zoo.cfg");
        this.givenConfig = name.contains("/") ? Path.of(name) : confDir.resolve(name);
    }

    private Path confDir() throws ConfigException {
        if (environment.has("ZOO_CONF_DIR", "ZOOCFGDIR")) {
            return Path.of(environment.get("ZOO_CONF_DIR", "ZOOCFGDIR"));
        }
        Path bitnami = Path.of("/opt/bitnami/zookeeper/conf");
        return host.exists(bitnami.resolve("zoo.cfg")) || hasEnvironmentFile(bitnami) ? bitnami : Path.of("/conf");
    }

    private boolean hasEnvironmentFile(Path directory) throws ConfigException {
        return host.exists(directory.resolve("java.env")) || host.exists(directory.resolve("zookeeper-env.sh"));
    }

    /** Returns where the configuration, the data and the client port are, for tools. */
    Assignments locate() throws ConfigException {
        new ContainerJvm(environment, host, warnings).addKafkaOptions();
        Path dataDir = chooseDirectories().data();
        Path config = host.exists(givenConfig) ? givenConfig : dataDir.resolve("zoo.cfg");
        return new Assignments()
                .set("CONF_DIR", confDir)
                .set("CONFIG", config)
                .set("DATA_DIR", dataDir)
                .set("ADDRESS", clientAddress(config));
    }

    /** Plans one of the entry point's actions: start, start-daemon, import, migrate or recover. */
    ContainerPlan plan(String action) throws ConfigException, InvalidVariableException {
        variables.readSecretFiles(host);
        Map<String, String> forHooks = environment.changes();
        environment.set(LauncherKind.VARIABLE, LauncherKind.IMAGE.word());
        ContainerJvm jvm = new ContainerJvm(environment, host, warnings);
        new KafkaOptions(environment).requireProtections();
        jvm.addKafkaOptions();
        DirectoryChoice choice = chooseDirectories();
        Path dataDir = choice.data();
        List<Path> directories = new ArrayList<>(List.of(dataDir, choice.log()));
        Optional<Host.User> user = chooseUser(action, dataDir);
        String userIds = user.map(Host.User::toString).orElse("");
        List<Path> owned = List.of(
                dataDir,
                choice.log(),
                Path.of(environment.getOr("PADDOCK_LOG_DIR", environment.getOr("ZOO_LOG_DIR", LOGS.toString()))));
        // A file server may give root less access than the server's user.
        boolean isHidden = user.isPresent() && (isClosed(dataDir) || isClosed(choice.log()));
        if (isHidden || environment.has(Environment.FROM_SCRIPT + "HAS_HOOKS")) {
            return new ContainerPlan(
                    List.of(),
                    forHooks,
                    userIds,
                    owned,
                    directories,
                    List.of(),
                    ContainerPlan.Step.ASK_AGAIN,
                    givenConfig,
                    "");
        }
        JvmPlanner.WriteAccess eventual = user.map(ids -> accessOf(ids, owned)).orElse(host::isWritable);
        JvmPlanner.WriteAccess access = path -> directories.contains(path) || eventual.isWritable(path);
        warnings.addAll(choice.review());
        directories.addAll(chooseScratchDirectories(dataDir, access));

        // A file in the data directory is written at each start.
        Path config = host.exists(givenConfig) || access.isWritable(confDir) ? givenConfig : dataDir.resolve("zoo.cfg");
        ConfigLookup settings = configure(action, config, choice);
        warnings.addAll(variables.reviewUnknown(settings));
        configureLogins(settings, dataDir);
        ContainerPlan.Step step = new ZooKeeperData(host, dataDir, choice.log()).step(action, environment, settings);

        jvm.chooseLogLevel();
        String heap = jvm.chooseHeap();
        if (step == ContainerPlan.Step.SWITCH) {
            // This container has replaced ZooKeeper's, so the memory is its own.
            environment.set("PADDOCK_HEAP", environment.getOr("PADDOCK_HEAP", heap));
        }
        announcePlaces(config);
        String start = action.equals("start") && step != ContainerPlan.Step.SWITCH && !hasEnvironmentFile(confDir)
                ? new JvmPlanner(environment, host, access)
                        .plan(dataDir)
                        .withReports(new LaunchReview(environment, host, Optional.of(config), settings).run())
                        .assignments()
                        .set("DATA_DIR", dataDir)
                        .toString()
                : "";
        String passed = start.length() > START_PLAN_LENGTH_MAX ? "" : start;
        return new ContainerPlan(warnings, forStartScripts(), userIds, owned, directories, files, step, config, passed);
    }

    /** The user will have root's access to the directories that it gets. */
    private JvmPlanner.WriteAccess accessOf(Host.User user, List<Path> owned) {
        return path ->
                owned.stream().anyMatch(path::startsWith) ? host.isWritable(path) : host.isWritableBy(user, path);
    }

    /** Health checks read these from the server's command line, and need no JVM then. */
    private void announcePlaces(Path config) {
        environment.addServerOptions("-D" + Launcher.PREFIX + "address=" + clientAddress(config));
        if (confDir.toString().matches("/\\S*")) {
            environment.addServerOptions("-D" + Launcher.PREFIX + "confDir=" + confDir);
        }
    }

    private Map<String, String> forStartScripts() {
        // java.env may replace SERVER_JVMFLAGS, and must not drop the options for authentication with it.
        environment.set("PADDOCK_BASE_JVMFLAGS", environment.get("SERVER_JVMFLAGS"));
        environment.set("SERVER_JVMFLAGS", "");
        // The scripts read java.env there, also if zoo.cfg is in the data directory.
        environment.set("ZOOCFGDIR", confDir.toString());
        return environment.changes();
    }

    private boolean isClosed(Path directory) throws ConfigException {
        return host.exists(directory) ? !host.isWritable(directory) : isClosed(directory.getParent());
    }

    private DirectoryChoice chooseDirectories() throws ConfigException {
        if (host.exists(givenConfig)) {
            return new DirectoryChoice(environment, host, lookup(givenConfig), true);
        }
        // Without the system properties, which the generated lines override.
        var extras = new ConfigLookup(
                "ZOO_CFG_EXTRA", ContainerSettings.extras(environment), new ConfigEnvironment(Map.of(), host, 0));
        return new DirectoryChoice(environment, host, extras, false);
    }

    /** The ids are those of the image whose volume this is, so that its files stay readable for both. */
    private Optional<Host.User> chooseUser(String action, Path dataDir) throws ConfigException {
        if (!environment.has(Environment.FROM_SCRIPT + "LEAVES_ROOT")) {
            return Optional.empty();
        }
        // A repeated 'finalize' must not take the files from the running server.
        Path blocker = dataDir.resolve(DataDirectory.ZOOKEEPER_BLOCKER);
        Path zooKeepers = host.isDirectory(blocker) ? blocker : dataDir.resolve(DataDirectory.ZOOKEEPER);
        // ZooKeeper may still run during a step of the migration, so its files must keep their owner.
        String ids = action.equals("migrate") && host.exists(zooKeepers)
                ? host.owner(zooKeepers).toString()
                : environment.getOr("PADDOCK_USER", dataDir.equals(DirectoryChoice.BITNAMI) ? "1001:0" : "1000:1000");
        Matcher parts = USER.matcher(ids);
        if (!parts.matches()) {
            throw new ConfigException("PADDOCK_USER is '" + ids + "': expected UID or UID:GID, in numbers.");
        }
        long id = Long.parseLong(parts.group(1));
        long groupId = parts.group(2) == null ? id : Long.parseLong(parts.group(2));
        return id == 0 ? Optional.empty() : Optional.of(new Host.User(id, groupId));
    }

    /** Returns the directories for the server's own log and for temporary files. Neither needs a volume. */
    private List<Path> chooseScratchDirectories(Path dataDir, JvmPlanner.WriteAccess access) throws ConfigException {
        List<Path> directories = new ArrayList<>();
        String logs = environment.getOr(
                "PADDOCK_LOG_DIR", environment.getOr("ZOO_LOG_DIR", access.isWritable(LOGS) ? LOGS.toString() : ""));
        environment.set("PADDOCK_LOG_DIR", logs);
        if (!logs.isEmpty()) {
            directories.add(Path.of(logs));
        }
        if (!access.isWritable(Path.of(environment.getOr("TMPDIR", "/tmp")))) {
            Path temporary = dataDir.resolve("tmp");
            directories.add(temporary);
            environment.set("TMPDIR", temporary.toString());
            environment.addServerOptions("-Djava.io.tmpdir=" + temporary);
        }
        return directories;
    }

    /** Plans {@code zoo.cfg} and {@code myid} unless they exist, and returns the settings of the server. */
    private ConfigLookup configure(String action, Path config, DirectoryChoice choice) throws ConfigException {
        boolean exists = host.exists(givenConfig);
        if (!exists && !givenConfig.equals(confDir.resolve("zoo.cfg"))) {
            throw new ConfigException(givenConfig + ": no such file.");
        }
        ContainerSettings settings = new ContainerSettings(environment, warnings);
        settings.putVariables(variables, choice);
        ConfigLookup wanted = environment.lookup(config.toString(), settings.text(), host);
        if (exists) {
            ConfigLookup actual = lookup(config);
            new OverrideReview(config, actual, wanted).run(settings.requested()).ifPresent(warnings::add);
            chooseServerId(actual, choice.data());
            return actual;
        }
        Path plainPort = choice.data().resolve("plain-port");
        boolean mayHaveBeenTlsOnly = ZooKeeperData.hasStore(host, choice.data()) && !host.exists(plainPort);
        settings.putDefaults(wanted, chooseServerId(wanted, choice.data()), choice.data(), mayHaveBeenTlsOnly);
        files.add(new ContainerPlan.NewFile(
                config, settings.text(), settings.text().matches("(?is).*(password|digest).*")));
        ConfigLookup generated = lookup(config);
        // A step of the migration adds to ZooKeeper's volume only what the next start needs.
        if (!action.equals("migrate") || !generated.text("secureClientPort").isEmpty()) {
            files.add(new ContainerPlan.NewFile(plainPort, generated.text("clientPort"), false));
        }
        return generated;
    }

    private int chooseServerId(ConfigLookup config, Path dataDir) throws ConfigException {
        ServerIdChoice choice = new ServerIdChoice(environment, warnings);
        Path myid = dataDir.resolve("myid");
        if (host.exists(myid) && !host.read(myid).orElse("").isBlank()) {
            return choice.stored(host, dataDir);
        }
        int id = choice.ofVariables(config);
        files.add(new ContainerPlan.NewFile(myid, id + "\n", false));
        return id;
    }

    private void configureLogins(ConfigLookup config, Path dataDir) throws ConfigException {
        ContainerLogins logins = new ContainerLogins(environment);
        logins.rejectOpenServer(config);
        var jaas = new ContainerPlan.NewFile(dataDir.resolve("jaas.generated"), logins.jaas(warnings), true);
        files.add(jaas);
        if (!jaas.text().isEmpty()) {
            environment.addServerOptions("-D" + ContainerLogins.PROPERTY + "=" + jaas.path());
        }
    }

    private ConfigLookup lookup(Path config) throws ConfigException {
        ConfigEnvironment.TextFiles planned = new ConfigEnvironment.TextFiles() {
            @Override
            public Optional<String> read(Path path) throws ConfigException {
                Optional<String> text = files.stream()
                        .filter(file -> file.path()
                                        .equals(host.workingDirectory()
                                                .resolve(path)
                                                .normalize())
                                || file.path().equals(path))
                        .map(ContainerPlan.NewFile::text)
                        .findFirst();
                return text.isPresent() ? text : host.read(path);
            }

            @Override
            public boolean exists(Path path) throws ConfigException {
                return host.exists(path);
            }
        };
        return environment.lookup(config.toString(), planned.read(config).orElse(""), planned);
    }

    /** Returns the address for clients without TLS. */
    private String clientAddress(Path config) {
        String usual = "localhost:2181";
        try {
            ProbeAddress probe = lookup(config).probeAddress();
            if (probe.isTls()) {
                return usual;
            }
            return probe.address().isAnyHost()
                    ? "localhost:" + probe.address().port()
                    : probe.address().toString();
        } catch (ConfigException noAddress) {
            // The server reports an invalid file, and a container that only runs a client has none.
            return usual;
        }
    }
}
