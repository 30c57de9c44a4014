package io.paddock.server.security.auth;

import io.paddock.server.config.AuthSettings;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The settings for SASL. Immutable.
 *
 * @param mechanism the supported mechanism
 * @param superUsers the users with all permissions
 * @param everybody a name in ACLs that matches every SASL user, or empty
 */
public record SaslPolicy(SaslMechanism mechanism, List<String> superUsers, String everybody) {

    private static final Logger LOG = LoggerFactory.getLogger(SaslPolicy.class);
    private static final String SYNTAX = "; values need straight double quotes, comments begin with //, blanks must be"
            + " plain ones, and a semicolon ends each module with its options, and each section";

    /** Copies its arguments. */
    public SaslPolicy {
        superUsers = List.copyOf(superUsers);
    }

    /**
     * Reads this server's section of the JAAS configuration. It contains either users with passwords, or a Kerberos
     * principal, with which the server then logs in.
     *
     * @return empty if there is no configuration or no such section
     * @throws IOException if the configuration cannot be read, the section is not supported, or the login fails
     */
    public static Optional<SaslPolicy> read(AuthSettings settings) throws IOException {
        Optional<JaasFile> jaas = configuration(settings.saslContext(), settings.jaasFile());
        if (jaas.isEmpty()) {
            return Optional.empty();
        }
        if (!jaas.get().hasSection()) {
            if (!settings.jaasFile().isEmpty()) {
                LOG.warn(
                        "clients cannot authenticate by SASL: the JAAS configuration {} has no section {}, only {}"
                                + "; rename the section, or set zookeeper.sasl.serverconfig",
                        settings.jaasFile(),
                        settings.saslContext(),
                        jaas.get().sections());
            }
            return Optional.empty();
        }
        return Optional.of(
                new SaslPolicy(mechanism(jaas.get(), settings), settings.superUsers(), settings.saslEverybody()));
    }

    private static SaslMechanism mechanism(JaasFile jaas, AuthSettings settings) throws IOException {
        return switch (jaas.method()) {
            case DIGEST -> {
                DigestUsers users = DigestUsers.of(jaas.logins(), settings.saslSuperPassword());
                users.mistakes(settings)
                        .forEach(mistake -> LOG.warn("the JAAS section {} {}", jaas.section(), mistake));
                for (String option : DigestUsers.unknownOptions(jaas.logins())) {
                    LOG.warn(
                            "the JAAS section {} has the option {}, which has no effect: users are options user_NAME=\"PASSWORD\"",
                            jaas.section(),
                            option);
                }
                yield users;
            }
            case KERBEROS -> KerberosService.login(jaas, settings.kerberos());
        };
    }

    /**
     * Returns the JAAS configuration, or empty if Java finds none and no file is set.
     *
     * @param file the value of the system property that names the file, or empty
     * @throws IOException if the file cannot be read
     */
    static Optional<JaasFile> configuration(String section, String file) throws IOException {
        try {
            return Optional.of(JaasFile.read(section, file));
        } catch (SecurityException | IOException e) {
            // Java throws the first exception also if the file does not exist.
            if (file.isEmpty()) {
                return Optional.empty();
            }
            throw new IOException(
                    "the JAAS configuration " + file + " cannot be read: "
                            + String.valueOf(e.getMessage()).replaceAll("\\s+", " ")
                            + (e instanceof SecurityException ? SYNTAX : ""),
                    e);
        }
    }
}
