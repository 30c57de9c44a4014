package io.paddock.server.http.api;

import io.paddock.acl.AclScheme;
import io.paddock.acl.Identity;
import io.paddock.outcome.ErrorCode;
import io.paddock.server.client.ClientGate;
import io.paddock.server.client.ClientOrigin;
import io.paddock.server.http.transport.HttpRequest;
import io.paddock.server.security.auth.AccessPolicy;
import io.paddock.server.security.auth.Authenticator;
import io.paddock.server.security.auth.CertificateIdentity;
import io.paddock.server.security.auth.Proof;
import io.paddock.server.security.rules.AccessControl;
import io.paddock.server.security.rules.AccessRules;
import io.paddock.tree.Bytes;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;

/**
 * The origin of a request. Requests with the same value share a session.
 *
 * @param address the IP address
 * @param proven the identities of the client's certificate, and the mark of a proxy
 * @param isSecure whether the client uses TLS
 * @param credentials {@code user:password}, or empty; {@link Bytes} does not print its contents
 */
record Caller(InetAddress address, List<Identity> proven, boolean isSecure, Bytes credentials) {

    private static final String BASIC = "basic ";

    Caller {
        proven = List.copyOf(proven);
    }

    /** Returns who sent a request. Fails if the request has neither a password nor a certificate. */
    static Caller of(HttpRequest request, CertificateIdentity certificates) throws Failure {
        List<Identity> proven =
                request.certificate().map(certificates::identities).orElse(List.of());
        Bytes credentials = credentials(request.header("authorization"));
        if (proven.isEmpty() && credentials.length() == 0) {
            throw new Failure(
                    Failure.LOGIN,
                    Failure.nameOf(ErrorCode.AUTH_FAILED),
                    "log in with a user and a password (HTTP Basic), or with a certificate that has a subject");
        }
        return new Caller(request.client().getAddress(), marked(proven, request), request.isSecure(), credentials);
    }

    /**
     * Returns who sent a command of the AdminServer. A browser never adds one of these headers by itself, as it does with
     * HTTP Basic and certificates, so a page of another site cannot send them.
     */
    static Caller ofCommand(HttpRequest request, CertificateIdentity certificates) throws Failure {
        List<Identity> proven =
                request.certificate().map(certificates::identities).orElse(List.of());
        String[] words = request.header("authorization").split(" ", 2);
        boolean hasPassword = words[0].equals(AclScheme.DIGEST) && words.length == 2;
        boolean hasCertificate = words[0].equals(AclScheme.X509) && !proven.isEmpty();
        if (!hasPassword && !hasCertificate && !words[0].equals(AclScheme.IP)) {
            throw new Failure(
                    Failure.LOGIN,
                    Failure.nameOf(ErrorCode.AUTH_FAILED),
                    "expected the header Authorization with 'digest USER:PASSWORD', 'ip', or 'x509' and a certificate");
        }
        // Each character of a header is one of its bytes.
        Bytes credentials = hasPassword ? Bytes.of(words[1].getBytes(StandardCharsets.ISO_8859_1)) : Bytes.EMPTY;
        return new Caller(request.client().getAddress(), marked(proven, request), request.isSecure(), credentials);
    }

    private static List<Identity> marked(List<Identity> proven, HttpRequest request) {
        return request.isProxied()
                ? Stream.concat(proven.stream(), Stream.of(AccessRules.PROXIED)).toList()
                : proven;
    }

    /**
     * Returns the caller with the lasting form of an operator secret. So a request outlasts the secret, and a later one
     * with the expired secret shares no session with it.
     */
    Caller lasting(AccessPolicy access) {
        return access.operatorLogins()
                .flatMap(logins -> logins.lasting(credentials))
                .map(lasting -> new Caller(address, proven, isSecure, lasting))
                .orElse(this);
    }

    /** Returns the identities that decide what the caller may do, as for every other client. */
    List<Identity> identities(ClientGate gate) throws Failure {
        List<Identity> identities = gate.access().rules().accepted(presented(gate));
        if (!gate.access().suffices(identities)) {
            throw Failure.of(ErrorCode.SESSION_CLOSED_REQUIRE_SASL_AUTH);
        }
        return identities;
    }

    private List<Identity> presented(ClientGate gate) throws Failure {
        ClientOrigin origin = origin();
        List<Identity> identities = new ArrayList<>(origin.identities());
        if (credentials.length() > 0) {
            Authenticator digest = gate.access().authenticators().get(AclScheme.DIGEST);
            Proof proof = digest == null ? Proof.FAILED : digest.prove(credentials, origin.ip());
            if (proof.verdict() != Proof.Verdict.ACCEPTED) {
                throw Failure.of(ErrorCode.AUTH_FAILED);
            }
            identities.addAll(proof.identities());
        }
        if (gate.skipsAcl()) {
            identities.add(AccessPolicy.UNCHECKED);
        }
        return identities;
    }

    /** Fails if no access rule applies to the caller, which then gets no session. */
    void requireGrant(ClientGate gate) throws Failure {
        AccessControl rules = gate.access().rules();
        if (rules.isOn() && !rules.of(presented(gate)).permitsAnything()) {
            throw new Failure(
                    Failure.LOGIN,
                    Failure.nameOf(ErrorCode.AUTH_FAILED),
                    "no access rule grants anything to these credentials");
        }
    }

    /** Returns where the caller is. */
    ClientOrigin origin() {
        return new ClientOrigin(new InetSocketAddress(address, 0), proven, isSecure, false);
    }

    private static Bytes credentials(String header) throws Failure {
        if (header.isEmpty()) {
            return Bytes.EMPTY;
        }
        if (header.regionMatches(true, 0, BASIC, 0, BASIC.length())) {
            try {
                byte[] text = Base64.getDecoder()
                        .decode(header.substring(BASIC.length()).strip());
                if (new String(text, StandardCharsets.UTF_8).indexOf(':') > 0) {
                    return Bytes.of(text);
                }
            } catch (IllegalArgumentException malformed) {
                throw badCredentials();
            }
        }
        throw badCredentials();
    }

    private static Failure badCredentials() {
        return new Failure(
                Failure.LOGIN,
                Failure.nameOf(ErrorCode.AUTH_FAILED),
                "expected Authorization: Basic with a user and a password");
    }
}
