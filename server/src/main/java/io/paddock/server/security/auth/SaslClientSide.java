package io.paddock.server.security.auth;

import io.paddock.raft.PeerAuthentication;
import java.io.IOException;
import java.security.PrivilegedActionException;
import java.security.PrivilegedExceptionAction;
import javax.security.auth.Subject;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;

/** The side of a SASL conversation that authenticates to another server. Used by one thread at a time. */
final class SaslClientSide implements PeerAuthentication.Side {

    private static final byte[] NOTHING = {};

    private final Subject subject;
    private final SaslClient client;
    private boolean hasBegun;

    /** @param subject has the Kerberos tickets, if any */
    SaslClientSide(Subject subject, SaslClient client) {
        this.subject = subject;
        this.client = client;
    }

    @Override
    public byte[] next(byte[] token) throws IOException {
        boolean isFirst = !hasBegun;
        hasBegun = true;
        if (isFirst && !client.hasInitialResponse()) {
            return NOTHING;
        }
        PrivilegedExceptionAction<byte[]> evaluation = () -> client.evaluateChallenge(token);
        try {
            byte[] answer = Subject.doAs(subject, evaluation);
            return answer == null ? NOTHING : answer;
        } catch (PrivilegedActionException failed) {
            throw failure(failed.getCause());
        } catch (IllegalArgumentException | IndexOutOfBoundsException nonsense) {
            // Java throws these for invalid tokens.
            throw failure(new SaslException("invalid token", nonsense));
        }
    }

    private static IOException failure(Throwable cause) {
        return new IOException("this server cannot authenticate: " + PeerSasl.reasonOf(cause), cause);
    }

    @Override
    public boolean isComplete() {
        return client.isComplete();
    }
}
