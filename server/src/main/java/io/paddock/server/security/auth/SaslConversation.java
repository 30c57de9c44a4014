package io.paddock.server.security.auth;

import io.paddock.acl.AclScheme;
import io.paddock.acl.Identity;
import io.paddock.tree.Bytes;
import java.util.ArrayList;
import java.util.List;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;

/**
 * A client's SASL conversation, as ZooKeeper 3.9.5's servers conduct it.
 *
 * <p>Owned by the event loop of the connection.
 */
public final class SaslConversation {

    private final SaslPolicy policy;
    private final SaslServer server;

    /**
     * Starts a conversation.
     *
     * @throws SaslException if this JVM does not support the mechanism
     */
    public SaslConversation(SaslPolicy policy) throws SaslException {
        this.policy = policy;
        this.server = policy.mechanism().newServer();
    }

    /**
     * Processes a token from the client. An empty token starts the conversation.
     *
     * @return the reply, null at the end
     * @throws SaslException if the authentication fails or the token is invalid
     */
    public Bytes step(Bytes token) throws SaslException {
        if (server.isComplete()) {
            throw new SaslException("the SASL exchange is already complete");
        }
        try {
            byte[] answer = server.evaluateResponse(token.array());
            return answer == null ? Bytes.NULL : Bytes.of(answer);
        } catch (IllegalArgumentException | IndexOutOfBoundsException nonsense) {
            // Java throws these for empty names and tokens, and for invalid numbers.
            throw new SaslException("the client sent an invalid message: " + nonsense.getMessage(), nonsense);
        }
    }

    /** Returns the identities that the client has proven, which are none before the end. */
    public List<Identity> identities() {
        if (!server.isComplete()) {
            return new ArrayList<>();
        }
        List<Identity> proven = new ArrayList<>();
        proven.add(new Identity(AclScheme.SASL, server.getAuthorizationID()));
        if (policy.superUsers().contains(server.getAuthorizationID())) {
            proven.add(new Identity(AclScheme.SUPER, ""));
        }
        if (!policy.everybody().isEmpty()) {
            proven.add(new Identity(AclScheme.ANY_SASL, policy.everybody()));
        }
        return proven;
    }
}
