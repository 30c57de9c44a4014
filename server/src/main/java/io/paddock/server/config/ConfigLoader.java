package io.paddock.server.config;

import io.paddock.raft.DurableFiles;
import io.paddock.textfile.InvalidTextException;
import io.paddock.textfile.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/** Reads the configuration file that the command line names. The only class in this package that reads files itself. */
public final class ConfigLoader {
    private ConfigLoader() {}

    /**
     * Reads the configuration from the file, or uses the defaults if there is no argument.
     *
     * @param arguments the command line: nothing, or the file
     * @param systemProperties the system properties of this process
     * @throws ConfigException if there are too many arguments, the file cannot be read, or a setting is invalid
     */
    public static ParsedConfig load(String[] arguments, Properties systemProperties) throws ConfigException {
        return parser(arguments, systemProperties).parsed();
    }

    /** Returns the data directory even if other settings are invalid, so that the server can be stopped. */
    public static Path dataDirectory(String[] arguments, Properties systemProperties) throws ConfigException {
        return parser(arguments, systemProperties).dataDir();
    }

    /** Returns the folders that the server writes to, even if other settings are invalid. */
    public static List<Path> folders(String[] arguments, Properties systemProperties) throws ConfigException {
        return parser(arguments, systemProperties).folders();
    }

    /** Returns the address for four-letter commands, even if other settings are invalid. */
    public static ProbeAddress probeAddress(String[] arguments, Properties systemProperties) throws ConfigException {
        return parser(arguments, systemProperties).probeAddress();
    }

    private static ZooCfgParser parser(String[] arguments, Properties systemProperties) throws ConfigException {
        Map<String, String> properties = new HashMap<>();
        systemProperties
                .stringPropertyNames()
                .forEach(name -> properties.put(name, systemProperties.getProperty(name)));
        ConfigEnvironment environment = new ConfigEnvironment(
                properties, new Disk(), Runtime.getRuntime().maxMemory());
        if (arguments.length == 0) {
            return ZooCfgParser.of(environment);
        }
        if (arguments.length > 1) {
            throw new ConfigException("expected one configuration file but found " + arguments.length + " arguments");
        }
        Path file = Path.of(arguments[0]);
        Path given = Files.isDirectory(file) ? file.resolve("zoo.cfg") : file;
        String text = new Disk().read(given).orElseThrow(() -> new ConfigException(given + ": no such file"));
        return ZooCfgParser.of(given.toString(), markOf(given) + text, environment);
    }

    /** ZooKeeper takes the byte-order mark of UTF-8 for a part of the first name, so the comparison with it needs the mark. */
    private static String markOf(Path file) throws ConfigException {
        try {
            TextFile.Mark mark = TextFile.markOf(Files.readAllBytes(file));
            return mark.length() > 0 && mark.charset().equals(StandardCharsets.UTF_8) ? "\ufeff" : "";
        } catch (IOException e) {
            throw new ConfigException(file + ": cannot be read: " + e, e);
        }
    }

    private static final class Disk implements ConfigEnvironment.TextFiles {
        @Override
        public Optional<String> read(Path path) throws ConfigException {
            try {
                return DurableFiles.exists(path) ? Optional.of(TextFile.readLeniently(path)) : Optional.empty();
            } catch (InvalidTextException e) {
                throw new ConfigException(path + ":" + e.getMessage(), e);
            } catch (IOException e) {
                throw new ConfigException(path + ": cannot be read: " + e, e);
            }
        }

        @Override
        public boolean exists(Path path) {
            return Files.exists(path);
        }
    }
}
