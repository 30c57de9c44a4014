package io.paddock.raft;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/**
 * The messages of a {@link PeerAuthentication} on one connection, for any kind of socket. Used by one thread at a time.
 *
 * <p>The connecting side sends {@link #MAGIC}. Then both sides send one message in turn, until the accepting side sends
 * its verdict. A message has its kind (1 byte), the length of the token (4), and the token.
 */
public final class AuthenticationExchange {

    /**
     * The first bytes of a connection whose opener authenticates. No frame starts like this, because its length would
     * be negative. The last byte is the version of these messages.
     */
    public static final int MAGIC = 0xFA534C01;
    /** The length of a message without its token. */
    public static final int HEADER_BYTES = 1 + Integer.BYTES;
    /** The time limit for the whole exchange on the accepting side. */
    public static final int LIMIT_MS = 10_000;
    /** Why a server is refused that does not send {@link #MAGIC}. */
    public static final String MISSING = "it does not authenticate, but this server requires that";

    /** Kerberos tickets of Active Directory can have 48,000 bytes. */
    private static final int TOKEN_BYTES_MAX = 64 * 1024;

    private static final byte TOKEN = 0;
    private static final byte ACCEPTED = 1;
    private static final byte REFUSED = 2;
    private static final byte[] NOTHING = {};

    private final PeerAuthentication.Side side;
    private final boolean isAccepting;
    private final Consumer<String> refusals;
    private boolean isOver;
    private String refusal = "";

    private AuthenticationExchange(PeerAuthentication.Side side, boolean isAccepting, Consumer<String> refusals) {
        this.side = side;
        this.isAccepting = isAccepting;
        this.refusals = refusals;
    }

    /** Starts the exchange of the server that connects to {@code host}. May block. */
    public static AuthenticationExchange connecting(PeerAuthentication proof, String host) throws IOException {
        try {
            return new AuthenticationExchange(proof.connecting(host), false, refused -> {});
        } catch (RuntimeException invalid) {
            throw failure(invalid);
        }
    }

    /** Starts the exchange of the accepting server, after it has received {@link #MAGIC}. */
    public static AuthenticationExchange accepting(PeerAuthentication proof, InetAddress peer) throws IOException {
        return new AuthenticationExchange(proof.accepting(), true, reason -> proof.refused(peer, reason));
    }

    /** Returns the first bytes that the connecting server sends. May block. */
    public byte[] opening() throws IOException {
        byte[] first = next(new byte[HEADER_BYTES], NOTHING);
        return ByteBuffer.allocate(Integer.BYTES + first.length)
                .putInt(MAGIC)
                .put(first)
                .array();
    }

    /**
     * Returns the length of a token from the header of its message.
     *
     * @throws IOException if it is too long
     */
    public static int tokenBytes(byte[] header) throws IOException {
        int length = ByteBuffer.wrap(header).getInt(1);
        if (length < 0 || length > TOKEN_BYTES_MAX) {
            throw new IOException(
                    "expected a token of at most " + TOKEN_BYTES_MAX + " bytes for authentication but got " + length);
        }
        return length;
    }

    /**
     * Processes a message, and returns the bytes to send, if any. May block. Afterwards, {@link #isOver} and {@link
     * #refusal} return the result.
     *
     * @throws IOException if the connection must be closed at once
     */
    public byte[] next(byte[] header, byte[] token) throws IOException {
        try {
            return isAccepting ? judge(header[0], token) : prove(header[0], token);
        } catch (RuntimeException invalid) {
            throw failure(invalid);
        }
    }

    /** Callers handle only the exceptions of a connection. */
    private static IOException failure(RuntimeException invalid) {
        return new IOException("the authentication failed: " + invalid, invalid);
    }

    private byte[] judge(byte kind, byte[] token) {
        byte[] answer;
        try {
            if (kind != TOKEN) {
                throw new IOException("it sent an invalid message while authenticating");
            }
            answer = side.next(token);
        } catch (IOException | RuntimeException refused) {
            // Anybody can send a token, and an exception must not reach the thread.
            isOver = true;
            refusal = String.valueOf(refused.getMessage());
            refusals.accept(refusal);
            return message(REFUSED, NOTHING);
        }
        if (!side.isComplete()) {
            return message(TOKEN, answer);
        }
        isOver = true;
        return message(ACCEPTED, answer);
    }

    private byte[] prove(byte kind, byte[] token) throws IOException {
        if (kind == REFUSED) {
            throw new IOException("it refuses the credentials of this server; its log contains the reason");
        }
        if (kind == ACCEPTED) {
            // The last token may prove the identity of the accepting server.
            if (!side.isComplete()) {
                side.next(token);
            }
            if (!side.isComplete()) {
                throw new IOException("it accepted this server without authenticating it");
            }
            isOver = true;
            return NOTHING;
        }
        if (kind != TOKEN || side.isComplete()) {
            throw new IOException("it sent an invalid message during the authentication");
        }
        return message(TOKEN, side.next(token));
    }

    /** Returns whether the exchange has ended, with or without success. */
    public boolean isOver() {
        return isOver;
    }

    /** Returns why this server has refused the other one, or an empty text if it has not. */
    public String refusal() {
        return refusal;
    }

    private static byte[] message(byte kind, byte[] token) {
        return ByteBuffer.allocate(HEADER_BYTES + token.length)
                .put(kind)
                .putInt(token.length)
                .put(token)
                .array();
    }
}
