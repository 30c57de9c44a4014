package io.paddock.server.security.auth;

import io.paddock.server.config.KerberosSettings;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.function.UnaryOperator;
import javax.security.auth.Subject;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.kerberos.KerberosPrincipal;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;
import javax.security.sasl.AuthorizeCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;

/**
 * This server as a Kerberos service, for clients that authenticate by GSSAPI. It logs in with the keytab in its JAAS
 * section. After that it needs no tickets, and Java reads a changed keytab again. Immutable.
 */
final class KerberosService implements SaslMechanism {

    static final String MECHANISM = "GSSAPI";
    /** Any name works, because Java appends the default realm. */
    private static final String SOMEBODY = "somebody";

    private final Subject subject;
    private final String service;
    private final UnaryOperator<String> names;

    private KerberosService(Subject subject, String service, UnaryOperator<String> names) {
        this.subject = subject;
        this.service = service;
        this.names = names;
    }

    /**
     * Logs in as configured in the JAAS section. May contact the Kerberos servers.
     *
     * @throws IOException if the login fails or the settings are invalid
     */
    static KerberosService login(JaasFile jaas, KerberosSettings settings) throws IOException {
        return login(jaas, names(settings)::nameOf);
    }

    /**
     * Logs in as configured in the JAAS section. May contact the Kerberos servers.
     *
     * @param names returns the name of a principal, or throws an IllegalArgumentException to refuse it
     * @throws IOException if the login fails
     */
    static KerberosService login(JaasFile jaas, UnaryOperator<String> names) throws IOException {
        Subject subject = subjectOf(jaas);
        String principal = subject.getPrincipals(KerberosPrincipal.class).stream()
                .map(KerberosPrincipal::getName)
                .findFirst()
                .orElse("");
        String[] parts = principal.split("[/@]", -1);
        if (parts.length != 3) {
            throw new IOException("the JAAS section " + jaas.section()
                    + " must name a principal such as zookeeper/host@REALM, not '" + principal + "'");
        }
        return new KerberosService(subject, parts[0], names);
    }

    /** Logs in as configured in the JAAS section, and returns the principal with its keys and tickets. */
    static Subject subjectOf(JaasFile jaas) throws IOException {
        try {
            LoginContext context = new LoginContext(jaas.section(), null, null, jaas.entries());
            context.login();
            return context.getSubject();
        } catch (LoginException refused) {
            throw new IOException(
                    "the JAAS section " + jaas.section() + " does not log this server in to Kerberos: "
                            + refused.getMessage(),
                    refused);
        }
    }

    private static KerberosNames names(KerberosSettings settings) throws IOException {
        try {
            return new KerberosNames(settings.rules(), defaultRealm(), settings.removesHost(), settings.removesRealm());
        } catch (IllegalArgumentException wrong) {
            throw new IOException("security.auth_to_local: " + wrong.getMessage(), wrong);
        }
    }

    /** Returns an empty text if there is none, as in ZooKeeper 3.9.5. The rule {@code DEFAULT} then matches nothing. */
    private static String defaultRealm() {
        try {
            return new KerberosPrincipal(SOMEBODY).getRealm();
        } catch (IllegalArgumentException none) {
            return "";
        }
    }

    @Override
    public SaslServer newServer() throws SaslException {
        // Pass no host: Java would look it up in DNS, in the event loop. The subject has only one principal anyway.
        Callable<SaslServer> maker = () -> Sasl.createSaslServer(MECHANISM, service, null, Map.of(), this::authorize);
        SaslServer server;
        try {
            server = Subject.callAs(subject, maker);
        } catch (CompletionException failed) {
            throw new SaslException("this server cannot act as the Kerberos service " + service, failed.getCause());
        }
        if (server == null) {
            throw new SaslException("this JVM does not support " + MECHANISM);
        }
        return server;
    }

    /** A client gets the name in its ticket, even if it asks to act as another principal. */
    private void authorize(Callback[] questions) throws UnsupportedCallbackException {
        for (Callback question : questions) {
            if (!(question instanceof AuthorizeCallback authorize)) {
                throw new UnsupportedCallbackException(question);
            }
            authorize.setAuthorized(true);
            authorize.setAuthorizedID(names.apply(authorize.getAuthenticationID()));
        }
    }
}
