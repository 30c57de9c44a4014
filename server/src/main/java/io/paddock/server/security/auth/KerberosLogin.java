package io.paddock.server.security.auth;

import io.paddock.raft.PeerAuthentication;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import javax.security.auth.Subject;
import javax.security.auth.kerberos.KerberosTicket;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;

/**
 * The Kerberos principal as which this server authenticates to others. It logs in again before its ticket expires.
 * Thread-safe.
 */
final class KerberosLogin implements PeerLogin {

    /** In {@code quorum.auth.kerberos.servicePrincipal}, the host of the server to connect to. */
    private static final String ANY_HOST = "_HOST";

    private static final String TICKET_SERVICE = "krbtgt/";
    private static final Duration REMAINING_MIN = Duration.ofMinutes(5);

    private final JaasFile jaas;
    private final String service;
    private final String serviceHost;
    /** Two threads may replace it at the same time. Either login can be used. */
    private volatile Subject subject;

    private KerberosLogin(JaasFile jaas, String service, String serviceHost, Subject subject) {
        this.jaas = jaas;
        this.service = service;
        this.serviceHost = serviceHost;
        this.subject = subject;
    }

    /**
     * Logs in as configured in the JAAS section.
     *
     * @param servicePrincipal the principal of the other servers, as name/host
     * @throws IOException if the login fails
     */
    static KerberosLogin open(JaasFile jaas, String servicePrincipal) throws IOException {
        String[] parts = servicePrincipal.split("[/@]", -1);
        return new KerberosLogin(jaas, parts[0], parts[1], KerberosService.subjectOf(jaas));
    }

    @Override
    public PeerAuthentication.Side connect(String host) throws IOException {
        if (!isValid(subject)) {
            subject = KerberosService.subjectOf(jaas);
        }
        Subject current = subject;
        String target = serviceHost.equals(ANY_HOST) ? host.toLowerCase(Locale.ROOT) : serviceHost;
        Callable<SaslClient> maker = () -> Sasl.createSaslClient(
                new String[] {KerberosService.MECHANISM},
                null,
                service,
                target,
                Map.of(Sasl.SERVER_AUTH, "true"),
                null);
        SaslClient client;
        try {
            client = Subject.callAs(current, maker);
        } catch (CompletionException failed) {
            throw new SaslException("this server cannot authenticate to " + service + "/" + target, failed.getCause());
        }
        if (client == null) {
            throw new SaslException("this JVM does not support " + KerberosService.MECHANISM);
        }
        return new SaslClientSide(current, client);
    }

    private static boolean isValid(Subject subject) {
        Instant needed = Instant.now().plus(REMAINING_MIN);
        return subject.getPrivateCredentials(KerberosTicket.class).stream()
                .filter(ticket -> ticket.getServer().getName().startsWith(TICKET_SERVICE))
                .anyMatch(ticket -> ticket.getEndTime().toInstant().isAfter(needed));
    }
}
