package io.paddock.server.http.api;

import io.paddock.tree.Bytes;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;

/**
 * A session that a caller keeps alive by requests, and which owns ephemerals. The token contains what a server needs to
 * resume the session. So the caller may continue with any server of the ensemble.
 *
 * @param session the id of the session
 * @param password proves that the session belongs to the caller; {@link Bytes} does not print it
 */
record Lease(long session, int timeoutMs, Bytes password) {

    private static final int PASSWORD_BYTES = 16;
    private static final int BYTES = Long.BYTES + Integer.BYTES + PASSWORD_BYTES;

    /** Decodes a token. */
    static Lease of(String token) throws Failure {
        try {
            byte[] bytes = Base64.getUrlDecoder().decode(token);
            if (bytes.length == BYTES) {
                ByteBuffer in = ByteBuffer.wrap(bytes);
                return new Lease(
                        in.getLong(), in.getInt(), Bytes.of(Arrays.copyOfRange(bytes, BYTES - PASSWORD_BYTES, BYTES)));
            }
        } catch (IllegalArgumentException malformed) {
            throw Failure.badRequest("this is not a lease");
        }
        throw Failure.badRequest("this is not a lease");
    }

    /** Returns the text with which the caller refers to this lease. It is a secret. */
    String token() {
        byte[] bytes = new byte[BYTES];
        ByteBuffer.wrap(bytes).putLong(session).putInt(timeoutMs).put(password.array());
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
