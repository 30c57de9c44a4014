package io.paddock.server.security.auth;

import io.paddock.raft.PeerAuthentication;
import io.paddock.server.config.PeerAuthSettings;
import io.paddock.tree.Bytes;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.security.sasl.SaslException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * SASL between servers, with the JAAS sections that ZooKeeper uses: one for the servers that connect to this one, and
 * one with this server's own credentials. Thread-safe.
 */
public final class PeerSasl implements PeerAuthentication {

    private static final Logger LOG = LoggerFactory.getLogger(PeerSasl.class);

    /** The names differ from those for clients, so that an answer to one challenge is invalid for the other. */
    static final String DIGEST_PROTOCOL = "zookeeper-quorum";

    static final String DIGEST_SERVER = "zk-quorum-sasl-md5";

    private static final int REFUSALS_LOGGED_MAX = 1_000;
    private static final int REASON_LENGTH_MAX = 300;
    private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}");
    /** The host is mandatory. ZooKeeper once skipped its check if there was none (CVE-2023-44981). */
    private static final Pattern PRINCIPAL = Pattern.compile("[^/@]+/(?<host>[^/@]+)@[^/@]+");

    private final PeerAuthSettings settings;
    private final SaslPolicy accepted;
    private final PeerLogin login;
    private final Set<String> refusals = ConcurrentHashMap.newKeySet();

    private PeerSasl(PeerAuthSettings settings, SaslPolicy accepted, PeerLogin login) {
        this.settings = settings;
        this.accepted = accepted;
        this.login = login;
    }

    /**
     * Reads both JAAS sections, and logs in to Kerberos if they require that.
     *
     * @param jaasFile the value of the system property that names the JAAS file, or empty
     * @param memberHosts the hosts of the ensemble, to which Kerberos principals must belong
     * @throws IOException if a section is missing or invalid, or if the login fails
     */
    public static PeerAuthentication open(PeerAuthSettings settings, String jaasFile, Collection<String> memberHosts)
            throws IOException {
        if (!settings.isEnabled()) {
            return PeerAuthentication.NONE;
        }
        Set<String> hosts = memberHosts.stream().map(PeerSasl::lowerCase).collect(Collectors.toUnmodifiableSet());
        JaasFile accepting = section(settings.acceptingSection(), jaasFile);
        JaasFile connecting = section(settings.connectingSection(), jaasFile);
        SaslMechanism mechanism = switch (accepting.method()) {
            case DIGEST -> {
                DigestUsers users = DigestUsers.of(accepting.logins(), "");
                if (users.passwords().isEmpty()) {
                    throw new IOException("the JAAS section " + accepting.section()
                            + " names no users, so no server can authenticate: add an option"
                            + " user_NAME=\"PASSWORD\"");
                }
                yield () -> users.newServer(DIGEST_PROTOCOL, DIGEST_SERVER);
            }
            case KERBEROS -> KerberosService.login(accepting, principal -> memberOf(hosts, principal));
        };
        PeerLogin login = switch (connecting.method()) {
            case DIGEST -> DigestLogin.of(connecting);
            case KERBEROS -> KerberosLogin.open(connecting, settings.servicePrincipal());
        };
        return new PeerSasl(settings, new SaslPolicy(mechanism, List.of(), ""), login);
    }

    private static JaasFile section(String section, String jaasFile) throws IOException {
        JaasFile jaas = SaslPolicy.configuration(section, jaasFile)
                .orElseThrow(() -> new IOException("quorum.auth.enableSasl needs a JAAS file with the section "
                        + section + ": set -Djava.security.auth.login.config"));
        if (!jaas.hasSection()) {
            throw new IOException("quorum.auth.enableSasl needs the section " + section + " in the JAAS configuration "
                    + jaasFile + ", which has only " + jaas.sections());
        }
        return jaas;
    }

    private static String lowerCase(String host) {
        return host.toLowerCase(Locale.ROOT);
    }

    /**
     * Returns the principal if its host belongs to the ensemble.
     *
     * @throws IllegalArgumentException if not
     */
    static String memberOf(Set<String> hosts, String principal) {
        Matcher parts = PRINCIPAL.matcher(principal);
        if (!parts.matches() || !hosts.contains(lowerCase(parts.group("host")))) {
            throw new IllegalArgumentException(
                    "expected the principal of a host of the ensemble, name/host@REALM, but found " + principal);
        }
        return principal;
    }

    @Override
    public boolean isOffered() {
        return settings.isOffered();
    }

    @Override
    public boolean isRequired() {
        return settings.isRequired();
    }

    @Override
    public Side connecting(String host) throws IOException {
        return login.connect(host);
    }

    @Override
    public Side accepting() throws IOException {
        SaslConversation conversation = new SaslConversation(accepted);
        return new Side() {
            @Override
            public byte[] next(byte[] token) throws IOException {
                try {
                    Bytes answer = conversation.step(Bytes.of(token));
                    return answer.isNull() ? new byte[0] : answer.array();
                } catch (SaslException refused) {
                    throw new IOException(reasonOf(refused), refused);
                }
            }

            @Override
            public boolean isComplete() {
                return !conversation.identities().isEmpty();
            }
        };
    }

    /** Returns the message with that of the original cause, where Kerberos describes the problem. */
    static String reasonOf(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return root.equals(failure) ? failure.getMessage() : failure.getMessage() + ": " + root.getMessage();
    }

    /** The other server tries again many times a second. Its messages may contain names that anybody can choose. */
    @Override
    public void refused(InetAddress peer, String reason) {
        String text = CONTROL.matcher(reason).replaceAll("?");
        String cause = text.substring(0, Math.min(text.length(), REASON_LENGTH_MAX));
        if (refusals.size() < REFUSALS_LOGGED_MAX && refusals.add(peer.getHostAddress() + " " + cause)) {
            LOG.warn(
                    "refused the server at {}: {}"
                            + "; check the JAAS file of that server, and see docs/secure/setup.md#require-sasl-between-servers",
                    peer.getHostAddress(),
                    cause);
        }
    }
}
