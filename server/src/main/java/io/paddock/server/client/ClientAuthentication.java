package io.paddock.server.client;

import io.paddock.acl.AclScheme;
import io.paddock.acl.Identity;
import io.paddock.outcome.ErrorCode;
import io.paddock.server.process.Printable;
import io.paddock.server.request.PendingRequest;
import io.paddock.server.request.pipeline.RequestPipeline;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.Outbox;
import io.paddock.server.request.wire.ReplyWriter;
import io.paddock.server.security.auth.AccessPolicy;
import io.paddock.server.security.auth.Authenticator;
import io.paddock.server.security.auth.Proof;
import io.paddock.server.security.auth.SaslConversation;
import io.paddock.tree.Bytes;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.security.sasl.SaslException;

/**
 * Authenticates a client by auth packets, SASL and its certificate, and determines whether it may send requests.
 *
 * <p>Owned by the event loop of the connection.
 */
final class ClientAuthentication {

    /** Replies to an authentication contain no zxid (ZooKeeper 3.9.5). */
    private static final long NO_ZXID = 0;

    private final AccessPolicy policy;
    private final RequestPipeline pipeline;
    private final String address;
    private Optional<SaslConversation> conversation = Optional.empty();
    private BooleanSupplier hasExpired = () -> false;

    ClientAuthentication(AccessPolicy policy, RequestPipeline pipeline, String address) {
        this.policy = policy;
        this.pipeline = pipeline;
        this.address = address;
    }

    /**
     * The result of an authentication.
     *
     * @param answer the reply, if any
     * @param goesOn whether the connection stays open
     * @param reason why it closes, for the log
     */
    record Conclusion(Optional<Outbox.Frame> answer, boolean goesOn, String reason) {

        /** The reason quotes the client, and a server inside an application logs without {@code PrintableLog}. */
        Conclusion {
            reason = Printable.of(reason);
        }

        static Conclusion accepted(Outbox.Frame answer) {
            return new Conclusion(Optional.of(answer), true, "");
        }

        static Conclusion refused(Outbox.Frame answer, String reason) {
            return new Conclusion(Optional.of(answer), false, reason);
        }
    }

    /** Processes an auth packet. */
    Conclusion authenticate(Call.Authenticate call, long xid) {
        Authenticator authenticator = policy.authenticators().get(call.scheme());
        // Before the proof, so that a password that expires in between cannot log in without an end.
        policy.operatorLogins()
                .flatMap(logins -> logins.endOf(call.credentials(), address))
                .ifPresent(end -> hasExpired = end);
        Proof proof = authenticator == null ? Proof.FAILED : authenticator.prove(call.credentials(), address);
        return switch (proof.verdict()) {
            case ACCEPTED ->
                accept(proof.identities(), call.scheme(), ReplyWriter.reply(xid, NO_ZXID, ErrorCode.OK), xid);
            case FAILED ->
                Conclusion.refused(
                        ReplyWriter.reply(xid, NO_ZXID, ErrorCode.AUTH_FAILED),
                        "its credentials for the scheme " + call.scheme() + " were rejected");
            case STRANGER -> new Conclusion(Optional.empty(), false, "it expects another ensemble name");
        };
    }

    /** AuthFailed ends a client for good, so a lack of memory, which passes, only closes the connection. */
    private Conclusion accept(List<Identity> identities, String scheme, Outbox.Frame answer, long xid) {
        if (identities.stream().allMatch(pipeline::addIdentity)) {
            return Conclusion.accepted(answer);
        }
        return identities.stream().anyMatch(pipeline::isTooMuch)
                ? Conclusion.refused(ReplyWriter.reply(xid, NO_ZXID, ErrorCode.AUTH_FAILED), noMemory(scheme))
                : new Conclusion(Optional.empty(), false, noMemory(scheme));
    }

    private static String noMemory(String scheme) {
        return "this server has no memory for another identity of this client (scheme " + scheme + ")";
    }

    /** Processes a SASL token. If SASL is off, the client gets an empty reply (ZooKeeper 3.9.5). */
    Conclusion converse(Call.Sasl call, long xid) {
        if (call.token().isNull()) {
            // ZooKeeper 3.9.5 fails in this case.
            return new Conclusion(Optional.empty(), false, "it sent a null token");
        }
        if (policy.sasl().isEmpty()) {
            return Conclusion.accepted(ReplyWriter.saslToken(xid, ErrorCode.OK, Bytes.NULL));
        }
        try {
            if (conversation.isEmpty()) {
                conversation = Optional.of(new SaslConversation(policy.sasl().get()));
            }
            Bytes answer = conversation.get().step(call.token());
            return accept(
                    conversation.get().identities(),
                    AclScheme.SASL,
                    ReplyWriter.saslToken(xid, ErrorCode.OK, answer),
                    xid);
        } catch (SaslException failed) {
            return failed(xid, failed);
        }
    }

    private Conclusion failed(long xid, SaslException failed) {
        if (policy.keepsFailedSasl() && !policy.enforcesSasl()) {
            return Conclusion.accepted(ReplyWriter.saslToken(xid, ErrorCode.OK, Bytes.NULL));
        }
        ErrorCode error = policy.enforcesSasl() ? ErrorCode.SESSION_CLOSED_REQUIRE_SASL_AUTH : ErrorCode.AUTH_FAILED;
        return Conclusion.refused(
                ReplyWriter.saslToken(xid, error, Bytes.NULL), "it failed to authenticate: " + failed.getMessage());
    }

    /**
     * Called after the TLS handshake, which has verified the client's certificate if there is one. Returns why the connection
     * must close, if it must.
     */
    Optional<String> takeCertificate(SSLEngine engine) {
        if (!engine.getNeedClientAuth() && !engine.getWantClientAuth()) {
            return Optional.empty();
        }
        try {
            return engine.getSession().getPeerCertificates()[0] instanceof X509Certificate own
                            && !policy.certificates().identities(own).stream().allMatch(pipeline::addIdentity)
                    ? Optional.of(noMemory(AclScheme.X509))
                    : Optional.empty();
        } catch (SSLPeerUnverifiedException none) {
            // The certificate is optional, so the client has no identity.
            return Optional.empty();
        }
    }

    /** Returns whether the client has used the operator secret, and that login has ended. */
    boolean hasExpired() {
        return hasExpired.getAsBoolean();
    }

    /** Returns whether the client may send requests. */
    boolean suffices() {
        return policy.suffices(pipeline.identities());
    }

    /** Returns the result for a client that has not authenticated sufficiently. */
    Conclusion refusal(PendingRequest request) {
        pipeline.auditRefusal(request, ErrorCode.SESSION_CLOSED_REQUIRE_SASL_AUTH.name());
        return Conclusion.refused(
                ReplyWriter.reply(request.xid(), NO_ZXID, ErrorCode.SESSION_CLOSED_REQUIRE_SASL_AUTH),
                "it has not authenticated with any of the required schemes " + policy.enforcedSchemes());
    }
}
