package io.paddock.server.security.auth;

import io.paddock.raft.PeerAuthentication;
import java.io.IOException;
import java.util.Map;
import javax.security.auth.Subject;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.sasl.RealmCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;

/**
 * The name and password with which this server authenticates to others by DIGEST-MD5. Immutable.
 *
 * @param user the option {@code username} in the JAAS section
 * @param password the option {@code password}
 */
record DigestLogin(String user, String password) implements PeerLogin {

    /** Reads the options of a JAAS section. */
    static DigestLogin of(JaasFile jaas) throws IOException {
        Map<String, ?> options = jaas.logins().get(0).getOptions();
        if (options.get("username") instanceof String user && options.get("password") instanceof String password) {
            return new DigestLogin(user, password);
        }
        throw new IOException("the JAAS section " + jaas.section()
                + " does not contain this server's credentials: add the options username=\"NAME\" and"
                + " password=\"PASSWORD\"");
    }

    @Override
    public PeerAuthentication.Side connect(String host) throws IOException {
        SaslClient client = Sasl.createSaslClient(
                new String[] {DigestUsers.MECHANISM},
                null,
                PeerSasl.DIGEST_PROTOCOL,
                PeerSasl.DIGEST_SERVER,
                Map.of(),
                this::answer);
        if (client == null) {
            throw new SaslException("this JVM does not support " + DigestUsers.MECHANISM);
        }
        return new SaslClientSide(new Subject(), client);
    }

    private void answer(Callback[] questions) throws UnsupportedCallbackException {
        for (Callback question : questions) {
            switch (question) {
                case NameCallback name -> name.setName(user);
                case PasswordCallback secret -> secret.setPassword(password.toCharArray());
                case RealmCallback realm -> realm.setText(realm.getDefaultText());
                default -> throw new UnsupportedCallbackException(question);
            }
        }
    }

    /** Leaves out the password. */
    @Override
    public String toString() {
        return "DigestLogin[" + user + "]";
    }
}
