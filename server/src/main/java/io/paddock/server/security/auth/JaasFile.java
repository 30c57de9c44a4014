package io.paddock.server.security.auth;

import io.paddock.textfile.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.security.URIParameter;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.security.auth.Subject;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;

/**
 * The JAAS configuration of this JVM. Java reads the file as UTF-8 without a byte-order mark, and does not recognise
 * blanks and quotes copied from web pages. A file that contains them is corrected first. Immutable.
 *
 * @param entries its contents
 * @param section the name of this server's section as the file spells it, or empty
 * @param sections the names before braces in the file, including the names of sections; empty if there is no file
 */
record JaasFile(Configuration entries, String section, List<String> sections) {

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

    /**
     * Reads the configuration.
     *
     * @param section the name of this server's section, in any case
     * @param property the value of the system property that names the file, or empty
     * @throws IOException if the file cannot be read or is invalid
     * @throws SecurityException likewise, or if there is no configuration
     */
    static JaasFile read(String section, String property) throws IOException {
        // A second equals sign on the command line makes Java read no other file.
        Path file = Path.of(property.startsWith("=") ? property.substring(1) : property);
        if (property.isEmpty() || !Files.isRegularFile(file)) {
            return of(Configuration.getConfiguration(), section, List.of());
        }
        String saved = Files.readString(file, StandardCharsets.ISO_8859_1);
        String text = JaasText.usual(TextFile.readLeniently(file));
        List<String> sections =
                SECTION.matcher(text).results().map(found -> found.group(1)).toList();
        boolean isUsual = saved.equals(new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1));
        return of(isUsual ? Configuration.getConfiguration() : parse(text), section, sections);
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

    /** Returns the spellings in the section that admit users here and not in ZooKeeper. */
    List<String> lenientSpellings(String wantedSection) {
        Stream<String> options = logins().stream()
                .flatMap(login -> login.getOptions().keySet().stream())
                .filter(option -> DigestUsers.isUser(option) && !option.startsWith(DigestUsers.USER_PREFIX))
                .sorted()
                .map(option ->
                        "has the option " + option + ", which ZooKeeper ignores and which would admit a user here:"
                                + " remove it, or begin it with " + DigestUsers.USER_PREFIX);
        Stream<String> name = section.equals(wantedSection)
                ? Stream.empty()
                : Stream.of("would admit users here, although ZooKeeper ignores it: remove it, or name it "
                        + wantedSection);
        return Stream.concat(name, options).toList();
    }

    private static JaasFile of(Configuration entries, String section, List<String> sections) {
        String found = Stream.concat(Stream.of(section), sections.stream())
                .filter(name -> name.equalsIgnoreCase(section) && entries.getAppConfigurationEntry(name) != null)
                .findFirst()
                .orElse("");
        return new JaasFile(entries, found, sections);
    }

    /** Java parses files only. This one is readable by this user alone, and is deleted at once. */
    private static Configuration parse(String text) throws IOException {
        Path copy = Files.createTempFile("paddock", ".jaas");
        try {
            Files.writeString(copy, text);
            return Configuration.getInstance(TYPE, new URIParameter(copy.toUri()));
        } catch (NoSuchAlgorithmException failed) {
            throw new IOException(rootOf(failed).getMessage(), failed);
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
