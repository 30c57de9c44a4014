package io.paddock.server.security.auth;

import io.paddock.raft.PeerAuthentication;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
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
        Callable<byte[]> evaluation = () -> client.evaluateChallenge(token);
        try {
            byte[] answer = Subject.callAs(subject, evaluation);
            return answer == null ? NOTHING : answer;
        } catch (CompletionException failed) {
            Throwable cause = failed.getCause();
            // Java throws these for invalid tokens.
            boolean isInvalid = cause instanceof IllegalArgumentException || cause instanceof IndexOutOfBoundsException;
            throw failure(isInvalid ? new SaslException("invalid token", cause) : cause);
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
