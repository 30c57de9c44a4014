package io.paddock.server.launch;

import io.paddock.server.config.ConfigException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.Map;
import java.util.Properties;

/**
 * Checks the files that Java requires before it opens a JMX port with authentication. Java itself does so at a start, but
 * the JVM of {@code --check} gets no such port.
 */
record JmxFiles(Map<String, String> systemProperties) {
    private static final String JMX = "com.sun.management.jmxremote.";

    void check() throws ConfigException, IOException {
        if (!systemProperties.containsKey(JMX + "port")) {
            return;
        }
        Path defaults = Path.of(System.getProperty("java.home"), "conf", "management");
        Properties settings = settings(defaults.resolve("management.properties"));
        if (!Boolean.parseBoolean(settings.getProperty(JMX + "authenticate", "true"))) {
            return;
        }
        if (!settings.containsKey(JMX + "login.config")) {
            Path passwords = readable(settings, "password", defaults);
            if (!Collections.disjoint(
                    Files.getPosixFilePermissions(passwords), PosixFilePermissions.fromString("---rw-rw-"))) {
                throw new ConfigException("Java rejects the JMX password file " + passwords
                        + ", because other users have access to it: run chmod 600 on it.");
            }
        }
        readable(settings, "access", defaults);
    }

    /** System properties override the lines of Java's file. */
    private Properties settings(Path defaultFile) throws IOException {
        Path file = Path.of(systemProperties.getOrDefault("com.sun.management.config.file", defaultFile.toString()));
        Properties settings = new Properties();
        try (InputStream in = Files.newInputStream(file)) {
            settings.load(in);
        }
        settings.putAll(systemProperties);
        return settings;
    }

    private static Path readable(Properties settings, String kind, Path defaults) throws ConfigException {
        String property = JMX + kind + ".file";
        Path file = Path.of(settings.getProperty(
                property, defaults.resolve("jmxremote." + kind).toString()));
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            throw new ConfigException("Java cannot read the JMX " + kind + " file " + file
                    + ": name a readable one in -D" + property + ".");
        }
        return file;
    }
}
