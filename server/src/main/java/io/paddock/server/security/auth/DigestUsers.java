package io.paddock.server.security.auth;

import io.paddock.server.config.AuthSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.sasl.AuthorizeCallback;
import javax.security.sasl.RealmCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;

/**
 * The users who can authenticate by DIGEST-MD5, with their passwords. Immutable.
 *
 * <p>They are listed in the JAAS section in ZooKeeper's format: an entry, usually for {@value #LOGIN_MODULE}, with options {@code
 * user_NAME="PASSWORD"}. The entry is only read, so that class does not need to exist.
 *
 * @param passwords by user
 */
record DigestUsers(Map<String, String> passwords) implements SaslMechanism {

    static final String LOGIN_MODULE = "org.apache.zookeeper.server.auth.DigestLoginModule";

    static final String MECHANISM = "DIGEST-MD5";
    /** The names of the service and the server that ZooKeeper's clients expect. */
    private static final String PROTOCOL = "zookeeper";

    private static final String SERVER = "zk-sasl-md5";
    static final String USER_PREFIX = "user_";
    private static final String SUPER = "super";

    DigestUsers {
        passwords = Map.copyOf(passwords);
    }

    /**
     * Reads the users of a JAAS section.
     *
     * @param superPassword replaces the password of the user {@code super}, unless empty
     */
    static DigestUsers of(List<AppConfigurationEntry> section, String superPassword) {
        Map<String, String> passwords = new TreeMap<>();
        for (AppConfigurationEntry entry : section) {
            entry.getOptions().forEach((option, value) -> {
                if (isUser(option)) {
                    passwords.put(option.substring(USER_PREFIX.length()), String.valueOf(value));
                }
            });
        }
        if (!superPassword.isEmpty()) {
            passwords.replace(SUPER, superPassword);
        }
        return new DigestUsers(passwords);
    }

    static boolean isUser(String option) {
        return option.startsWith(USER_PREFIX);
    }

    /** Returns the options of the section that have no effect, sorted. */
    static List<String> unknownOptions(List<AppConfigurationEntry> section) {
        return section.stream()
                .filter(entry -> !JaasFile.isOperatorsModule(entry))
                .flatMap(entry -> entry.getOptions().keySet().stream())
                .filter(option -> !isUser(option))
                .sorted()
                .toList();
    }

    /** Returns errors in the section, each with its remedy. */
    List<String> mistakes(AuthSettings settings) {
        if (passwords.isEmpty()) {
            return new ArrayList<>(
                    List.of("names no users, so nobody can authenticate by SASL: add options user_NAME=\"PASSWORD\""));
        }
        List<String> mistakes = new ArrayList<>();
        for (String superUser : settings.superUsers()) {
            if (!passwords.containsKey(superUser)) {
                mistakes.add("has no user " + superUser + ", which superUser names: add the option " + USER_PREFIX
                        + superUser + "=\"PASSWORD\"");
            }
        }
        if (!settings.saslSuperPassword().isEmpty() && !passwords.containsKey(SUPER)) {
            mistakes.add(
                    "has no user " + SUPER + ", which SASLAuthenticationProvider.superPassword needs: add the option "
                            + USER_PREFIX + SUPER + "=\"ANY\"");
        }
        return mistakes;
    }

    @Override
    public SaslServer newServer() throws SaslException {
        return newServer(PROTOCOL, SERVER);
    }

    /** Like {@link #newServer()}, with these names of the service and the server, which the other side must expect. */
    SaslServer newServer(String protocol, String serverName) throws SaslException {
        SaslServer server = Sasl.createSaslServer(MECHANISM, protocol, serverName, Map.of(), new Answers());
        if (server == null) {
            throw new SaslException("this JVM does not support " + MECHANISM);
        }
        return server;
    }

    /** Leaves out the passwords. */
    @Override
    public String toString() {
        return "DigestUsers" + passwords.keySet();
    }

    /** Answers the questions of the mechanism during one conversation. Not thread-safe. */
    private final class Answers implements CallbackHandler {
        private String user = "";

        @Override
        public void handle(Callback[] questions) throws UnsupportedCallbackException {
            for (Callback question : questions) {
                switch (question) {
                    case NameCallback name -> takeName(name);
                    case PasswordCallback password -> givePassword(password);
                    case RealmCallback realm -> realm.setText(realm.getDefaultText());
                    case AuthorizeCallback authorize -> {
                        authorize.setAuthorized(true);
                        authorize.setAuthorizedID(authorize.getAuthenticationID());
                    }
                    default -> throw new UnsupportedCallbackException(question);
                }
            }
        }

        private void takeName(NameCallback question) {
            if (passwords.containsKey(question.getDefaultName())) {
                user = question.getDefaultName();
                question.setName(user);
            }
        }

        /** Sets no password for an unknown user, whom the mechanism then refuses. */
        private void givePassword(PasswordCallback question) {
            String password = passwords.get(user);
            if (password != null) {
                question.setPassword(password.toCharArray());
            }
        }
    }
}
