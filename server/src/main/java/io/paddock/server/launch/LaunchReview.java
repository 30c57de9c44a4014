package io.paddock.server.launch;

import io.paddock.server.config.ConfigException;
import io.paddock.server.config.ConfigLookup;
import io.paddock.server.config.SettingTable;
import io.paddock.server.process.JavaCommand;
import io.paddock.server.process.Launcher;
import io.paddock.server.storage.DataDirectory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Applies the {@link LauncherTable} before a start, an import or a migration: nothing that one of ZooKeeper's launchers reads
 * loses its effect unnoticed. Each instance makes one review.
 */
final class LaunchReview {
    static final String IGNORE = " If it is not for this server, unset it or list it in PADDOCK_IGNORED_VARIABLES.";

    private static final Pattern SERVER_SECTION = Pattern.compile("(?i)\\b(Quorum)?Server[\"']?\\s*\\{");
    private static final List<String> LOG_FILES = List.of("logback.xml", "log4j.properties");
    private static final List<String> LOG_PROPERTIES = List.of("log4j.configuration", "logback.configurationFile");

    private final Environment environment;
    private final Host host;
    private final Optional<Path> file;
    private final ConfigLookup config;

    /** The server warns of these. */
    private final Set<String> ineffective = new TreeSet<>();

    /** The server only logs these, because every installation has some, and loses nothing by them. */
    private final Set<String> needless = new TreeSet<>();

    /** Takes the server's configuration, and its file unless the server runs with the defaults. */
    LaunchReview(Environment environment, Host host, Optional<Path> file, ConfigLookup config) {
        this.environment = environment;
        this.host = host;
        this.file = file.map(host.workingDirectory()::resolve).map(Path::normalize);
        this.config = config;
    }

    /** Reviews for the arguments of a server or tool, which itself reports a missing file or further arguments. */
    static List<String> run(Environment environment, Host host, List<String> arguments) throws ConfigException {
        if (arguments.isEmpty()) {
            return new LaunchReview(environment, host, Optional.empty(), environment.lookup("", "", host)).run();
        }
        Path given = host.workingDirectory().resolve(arguments.get(0));
        Path file = host.isDirectory(given) ? given.resolve("zoo.cfg") : given;
        Optional<String> text = host.read(file);
        if (text.isEmpty()) {
            return List.of();
        }
        environment.useConfig(arguments.get(0), text.get());
        ConfigLookup config = environment.lookup(arguments.get(0), text.get(), host);
        return new LaunchReview(environment, host, Optional.of(file), config).run();
    }

    /**
     * Returns the system properties from which the server names what has no effect.
     *
     * @throws ConfigException if a variable without effect restricts access or locates data
     */
    List<String> run() throws ConfigException {
        LauncherKind kind = LauncherKind.of(environment);
        List<String> listed = new ArrayList<>();
        for (LauncherTable.Row row : LauncherTable.rows()) {
            for (String name : row.names()) {
                if (row.otherwise() != LauncherTable.Rule.SETTINGS) {
                    listed.add(name);
                }
                if (!row.worksWith().contains(kind) && environment.has(name, Environment.earlier(name))) {
                    apply(row.otherwise(), name);
                }
            }
        }
        // Most servers have none of these, and need not read their table.
        List<String> others = new ArrayList<>(environment.names("ZOO(KEEPER)?_.*|ALLOW_ANONYMOUS_LOGIN"));
        others.removeAll(listed);
        others.removeAll(List.of("ZOOKEEPER_HOME", "ZOOKEEPER_PREFIX"));
        if (!others.isEmpty()) {
            needless.addAll(new ImageVariables(environment).needless(others));
            if (kind != LauncherKind.IMAGE) {
                ineffective.addAll(new ImageVariablesReview(environment.copy(), host, config).run(others, dataDir()));
            }
        }
        rejectSettingsAsVariables();
        reviewReplacedOptions();
        requireData();
        findLogConfigurations();
        List<String> reports = new ArrayList<>();
        addReport(reports, "needless", needless);
        addReport(reports, "ineffective", ineffective);
        return reports;
    }

    /**
     * No launcher turns a variable such as PADDOCK_ACCESS_RULES into a setting. Other names with this prefix belong to the
     * scripts, or to a Service of Kubernetes. A template may have written the configuration from the variable.
     */
    private void rejectSettingsAsVariables() throws ConfigException {
        for (String name : environment.names("(ZOO(KEEPER)?_(CFG_)?)?PADDOCK_(ACCESS_?RULES\\w*|OPERATORS)")) {
            String key = name.endsWith("OPERATORS") ? "paddock.operators" : "paddock.accessRules";
            if (config.text(key).isEmpty()) {
                throw new ConfigException(name + " is not understood, so it would not restrict access: set " + key
                        + " in the configuration file, or in the image's ZOO_CFG_EXTRA." + IGNORE);
            }
        }
    }

    private static void addReport(List<String> reports, String property, Set<String> names) {
        if (!names.isEmpty()) {
            reports.add("-D" + Launcher.PREFIX + property + "=" + String.join(" ", names));
        }
    }

    private void apply(LauncherTable.Rule rule, String name) throws ConfigException {
        boolean isLost = switch (rule) {
            case NONE, KAFKA, SETTINGS -> false;
            case NOTE -> {
                needless.add(name);
                yield false;
            }
            case NAME -> environment.has(name);
            case LEVEL -> !environment.get(name).matches("(?i)info\\b.*");
            case OPTIONS -> losesOptions(name);
            case CONFIG -> losesConfig(name);
            case DIRECTORY -> losesDirectory(name);
            case FAIL ->
                throw new ConfigException(name + " works only in the image, and may restrict access." + IGNORE);
        };
        if (isLost) {
            ineffective.add(name);
        }
    }

    /** Other programs read such a variable too, so the server does not take its options. */
    private boolean losesOptions(String name) throws ConfigException {
        List<String> lost = lostOptions(Environment.earlier(name), name);
        for (Map.Entry<String, String> property :
                JavaCommand.of(lost).properties().entrySet()) {
            if (restrictsOrLocates(property.getKey(), property.getValue())) {
                throw new ConfigException(name + " has -D" + property.getKey() + ", which would have no effect:"
                        + " move that option to SERVER_JVMFLAGS." + IGNORE);
            }
        }
        return !lost.isEmpty();
    }

    private void reviewReplacedOptions() throws ConfigException {
        List<String> lost = lostOptions(Environment.FROM_SCRIPT + "REPLACED");
        for (Map.Entry<String, String> property :
                JavaCommand.of(lost).properties().entrySet()) {
            if (restrictsOrLocates(property.getKey(), property.getValue())) {
                throw new ConfigException("/etc/default/zookeeper replaces a variable with -D" + property.getKey()
                        + ", which would have no effect: add that option there, or remove the assignment from that"
                        + " file.");
            }
            if (!environment.systemProperties().containsKey(property.getKey())) {
                ineffective.add("-D" + property.getKey());
            }
        }
    }

    private List<String> lostOptions(String... variables) {
        List<String> passed = environment.expand(environment.serverOptions());
        return environment.expand(environment.words(variables)).stream()
                .filter(word -> !passed.contains(word) && !word.startsWith("org.apache.zookeeper.server."))
                .toList();
    }

    private boolean restrictsOrLocates(String property, String value) throws ConfigException {
        if (property.equals(ContainerLogins.PROPERTY)) {
            return !environment.systemProperties().containsKey(property)
                    && SERVER_SECTION
                            .matcher(environment.textOf(value.replaceFirst("^=?(file:)?", "")))
                            .find();
        }
        String key = property.replaceFirst("^zookeeper\\.", "");
        if (ImageVariablesReview.isOwnRestriction(key)) {
            return !value.equals(config.text(key));
        }
        if (key.equals(property) || SettingTable.find(key).isEmpty()) {
            return false;
        }
        ConfigLookup wanted = ImageVariablesReview.lookup(key + "=" + value.replace("\\", "\\\\"), host);
        return ImageVariablesReview.restrictsOrLocates(key, wanted, config);
    }

    /** As in ZooKeeper's scripts, a file that the operator has given overrides the variable. */
    private boolean losesConfig(String name) throws ConfigException {
        Path root = Path.of(environment.get("PADDOCK_ROOT"));
        Optional<Path> directory = file.map(Path::getParent);
        if (directory
                .filter(path -> !path.equals(root.resolve("conf")) && !path.endsWith("etc/paddock"))
                .isPresent()) {
            return false;
        }
        Path named = configNamedBy(name);
        if (directory.equals(Optional.ofNullable(named.getParent()))) {
            return false;
        }
        String text = environment.textOf(named.toString());
        if (text.isEmpty()
                || (file.isPresent()
                        && text.equals(environment.textOf(file.get().toString())))) {
            return false;
        }
        Optional<Path> data = environment.lookup(named.toString(), text, host).path("dataDir");
        if (file.isEmpty() || (data.isPresent() && hidesData(data.get(), dataDir()))) {
            throw new ConfigException(name + " leads to " + named + ", but the server would use "
                    + file.map(Path::toString).orElse("the defaults") + " and its data in " + dataDir()
                    + ": give it that file, or link to it." + IGNORE);
        }
        return true;
    }

    private Path configNamedBy(String name) {
        Path named = name.startsWith("ZOOCFG")
                ? Path.of(environment.get("ZOOCFGDIR")).resolve(environment.getOr("ZOOCFG", "zoo.cfg"))
                : Path.of(environment.get(name), "zoo.cfg");
        return host.workingDirectory().resolve(named).normalize();
    }

    private boolean losesDirectory(String name) throws ConfigException {
        String key = name.equals("ZOO_DATA_DIR") ? "dataDir" : "dataLogDir";
        Path used = config.path(key).map(host.workingDirectory()::resolve).orElse(dataDir());
        Path named = Path.of(environment.get(name).strip());
        if (hidesData(named, used)) {
            throw new ConfigException(name + " works only in the image, and the server would use " + used
                    + " instead of " + named + ": set " + key + " in the configuration file." + IGNORE);
        }
        return !isSameDirectory(named, used);
    }

    /** A variable is only a leftover if its directory has no data, and the server's has. */
    private boolean hidesData(Path named, Path used) throws ConfigException {
        return !isSameDirectory(named, used) && (hasData(host.workingDirectory().resolve(named)) || !hasData(used));
    }

    private boolean isSameDirectory(Path named, Path used) throws ConfigException {
        return host.realPath(host.workingDirectory().resolve(named).normalize())
                .equals(host.realPath(used.normalize()));
    }

    private boolean hasData(Path directory) throws ConfigException {
        return host.exists(directory.resolve(DataDirectory.ZOOKEEPER))
                || host.exists(directory.resolve(DataDirectory.RAFT))
                || host.exists(directory.resolve("checkpoints"));
    }

    private Path dataDir() throws ConfigException {
        return host.workingDirectory().resolve(config.path("dataDir").orElse(Path.of("data")));
    }

    private void requireData() throws ConfigException {
        if (environment.has("ZOO_DATADIR_AUTOCREATE_DISABLE") && !hasData(dataDir())) {
            throw new ConfigException("ZOO_DATADIR_AUTOCREATE_DISABLE is set, and " + dataDir()
                    + " has no data: correct dataDir, mount its disk, or run zkServer-initialize.sh.");
        }
    }

    private void findLogConfigurations() throws ConfigException {
        for (String name : LOG_FILES) {
            if (file.isPresent() && host.exists(file.get().resolveSibling(name))) {
                needless.add(name);
            }
        }
        Map<String, String> properties = environment.systemProperties();
        LOG_PROPERTIES.stream().filter(properties::containsKey).forEach(name -> ineffective.add("-D" + name));
    }
}
