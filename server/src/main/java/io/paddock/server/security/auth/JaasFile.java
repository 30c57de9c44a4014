package io.paddock.server.security.auth;

import io.paddock.server.config.SettingValues;
import io.paddock.textfile.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.security.URIParameter;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.security.auth.Subject;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;

/**
 * The JAAS configuration of this JVM, as Java reads it. Immutable.
 *
 * @param entries its contents
 * @param section the name of this server's section
 * @param hasSection whether the configuration has that section
 * @param sections the names before braces in the file, including the names of sections; empty if there is no file
 */
record JaasFile(Configuration entries, String section, boolean hasSection, List<String> sections) {

    /** Java's type of configuration that reads a file. */
    private static final String TYPE = "JavaLoginConfig";

    private static final Pattern SECTION = Pattern.compile("([^\\s{};]+)\\s*\\{");

    /** The login module of Java, and that of IBM's Java, for which ZooKeeper's users have JAAS files too. */
    private static final String KERBEROS_MODULE = ".Krb5LoginModule";

    /** How the section authenticates. */
    enum Method {
        /** By names and passwords in the section. */
        DIGEST,
        /** By Kerberos. */
        KERBEROS
    }

    JaasFile {
        sections = List.copyOf(sections);
    }

    /** An application's own configuration may fail only when it is asked for a section, so this asks at once. */
    private JaasFile(Configuration entries, String section, List<String> sections) {
        this(entries, section, entries.getAppConfigurationEntry(section) != null, sections);
    }

    /**
     * Reads the configuration.
     *
     * @param section the name of this server's section
     * @param property the value of the system property that names the file, or empty
     * @throws IOException if the file cannot be read, or has a slip that Java would accept
     * @throws SecurityException if its syntax is invalid, or if there is no configuration
     */
    static JaasFile read(String section, String property) throws IOException {
        // A second equals sign on the command line makes Java read no other file.
        Path file = Path.of(property.startsWith("=") ? property.substring(1) : property);
        if (property.isEmpty() || !Files.isRegularFile(file)) {
            return new JaasFile(Configuration.getConfiguration(), section, List.of());
        }
        String text = TextFile.readLeniently(file);
        // Java reads only UTF-8 without a byte-order mark.
        boolean isPlain = Arrays.equals(Files.readAllBytes(file), text.getBytes(StandardCharsets.UTF_8));
        JaasFile jaas = new JaasFile(
                isPlain ? Configuration.getConfiguration() : parse(text),
                section,
                SECTION.matcher(text).results().map(found -> found.group(1)).toList());
        List<String> slips = jaas.slips(text);
        if (!slips.isEmpty()) {
            throw new IOException("it has " + String.join("; it has ", slips));
        }
        return jaas;
    }

    /** Returns the login modules of the section, with their options. */
    List<AppConfigurationEntry> logins() {
        return List.of(entries.getAppConfigurationEntry(section));
    }

    /**
     * Returns the method of the section.
     *
     * @throws IOException if it is not supported
     */
    Method method() throws IOException {
        List<String> modules =
                logins().stream().map(AppConfigurationEntry::getLoginModuleName).toList();
        if (modules.stream().allMatch(module -> module.endsWith(KERBEROS_MODULE))) {
            return Method.KERBEROS;
        }
        List<AppConfigurationEntry> own =
                logins().stream().filter(JaasFile::isOperatorsModule).toList();
        if (!logins().stream().allMatch(login -> own.contains(login) || hasPasswords(login))) {
            throw new IOException("the JAAS section " + section + " names the login modules " + modules
                    + ": expected Java's Krb5LoginModule, modules in CLASSPATH, or modules with options"
                    + " user_NAME=\"PASSWORD\"");
        }
        // As in ZooKeeper, a principal after the login means Kerberos.
        return own.isEmpty() || logIn(own).getPrincipals().isEmpty() ? Method.DIGEST : Method.KERBEROS;
    }

    /** Returns whether the module is one from {@code CLASSPATH}, which runs at the start. */
    static boolean isOperatorsModule(AppConfigurationEntry login) {
        String module = login.getLoginModuleName();
        return !module.equals(DigestUsers.LOGIN_MODULE)
                && !module.endsWith(KERBEROS_MODULE)
                && ClassLoader.getSystemResource(module.replace('.', '/') + ".class") != null;
    }

    private Subject logIn(List<AppConfigurationEntry> modules) throws IOException {
        Configuration chosen = new Configuration() {
            @Override
            public AppConfigurationEntry[] getAppConfigurationEntry(String name) {
                return modules.toArray(AppConfigurationEntry[]::new);
            }
        };
        try {
            LoginContext context = new LoginContext(section, null, null, chosen);
            context.login();
            return context.getSubject();
        } catch (LoginException | LinkageError failed) {
            throw new IOException("a login module of the JAAS section " + section + " has failed: " + failed, failed);
        }
    }

    /** ZooKeeper 3.9.5 takes the users from the options of any module. Kafka's users name its PlainLoginModule. */
    private static boolean hasPasswords(AppConfigurationEntry login) {
        String module = login.getLoginModuleName();
        return module.equals(DigestUsers.LOGIN_MODULE)
                || (!module.endsWith(KERBEROS_MODULE)
                        && login.getOptions().keySet().stream()
                                .anyMatch(option -> DigestUsers.isUser(option) || option.equals("username")));
    }

    /** Returns what Java and ZooKeeper read otherwise than its author means it, each with its remedy. */
    private List<String> slips(String text) {
        if (!hasSection()) {
            return sections.stream()
                    .filter(name -> name.replaceAll("\\P{ASCII}", "").equalsIgnoreCase(section))
                    .filter(name -> entries.getAppConfigurationEntry(name) != null)
                    .map(name -> "the section " + name
                            + SettingValues.pastedCharacter(name)
                                    .map(" with "::concat)
                                    .orElse("")
                            + ", which ZooKeeper ignores: remove it, or name it " + section)
                    .toList();
        }
        return logins().stream()
                .flatMap(login -> login.getOptions().entrySet().stream())
                .flatMap(option -> slip(option.getKey(), String.valueOf(option.getValue()), text).stream())
                .sorted()
                .toList();
    }

    private static Optional<String> slip(String option, String value, String text) {
        if (option.matches("(?i)user[-_].*") && !DigestUsers.isUser(option)) {
            return Optional.of("the option " + option + ", which ZooKeeper ignores: remove it, or begin it with "
                    + DigestUsers.USER_PREFIX);
        }
        return SettingValues.pastedCharacter(option)
                .or(() -> SettingValues.pastedCharacter(value).filter(any -> !text.contains('"' + value + '"')))
                .map(character -> character + " at the option " + option + ": type the line again without it");
    }

    /** Java parses files only. This one is readable by this user alone, and is deleted at once. */
    private static Configuration parse(String text) throws IOException {
        Path copy = Files.createTempFile("paddock", ".jaas");
        try {
            Files.writeString(copy, text);
            return Configuration.getInstance(TYPE, new URIParameter(copy.toUri()));
        } catch (NoSuchAlgorithmException failed) {
            throw new SecurityException(rootOf(failed).getMessage(), failed);
        } finally {
            Files.delete(copy);
        }
    }

    private static Throwable rootOf(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return root;
    }
}
