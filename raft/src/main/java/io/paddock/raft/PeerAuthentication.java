package io.paddock.raft;

import java.io.IOException;
import java.net.InetAddress;

/**
 * Authenticates the servers that connect to each other, after the TLS handshake if there is one. The mechanism is the
 * implementation's choice; {@link AuthenticationExchange} carries its tokens. Thread-safe.
 */
public interface PeerAuthentication {

    /** This server does not authenticate, and refuses servers that do. */
    PeerAuthentication NONE = new PeerAuthentication() {
        @Override
        public boolean isOffered() {
            return false;
        }

        @Override
        public boolean isRequired() {
            return false;
        }

        @Override
        public Side connecting(String host) throws IOException {
            throw new IOException("this server has no credentials for other servers");
        }

        @Override
        public Side accepting() {
            return new Side() {
                @Override
                public byte[] next(byte[] token) throws IOException {
                    throw new IOException("it authenticates, but this server is not configured for that");
                }

                @Override
                public boolean isComplete() {
                    return false;
                }
            };
        }

        @Override
        public void refused(InetAddress peer, String reason) {
            // The transport logs the end of the connection.
        }
    };

    /** Returns whether this server authenticates when it connects to another one. */
    boolean isOffered();

    /** Returns whether a server that connects to this one must authenticate. */
    boolean isRequired();

    /**
     * Starts the side of the connecting server. May block.
     *
     * @param host the host that it connects to, as configured
     */
    Side connecting(String host) throws IOException;

    /**
     * Starts the side of the accepting server.
     *
     * @throws IOException if the mechanism is not available
     */
    Side accepting() throws IOException;

    /** Reports that this server has refused another one. */
    void refused(InetAddress peer, String reason);

    /** One side of the mechanism on one connection. Used by one thread at a time. */
    interface Side {
        /**
         * Processes a token from the other side. May block.
         *
         * @param token empty at the start of the connecting side
         * @return the reply, possibly empty
         * @throws IOException with the reason if the other side has not proven its identity
         */
        byte[] next(byte[] token) throws IOException;

        /** Returns whether this side is satisfied and expects no further token. */
        boolean isComplete();
    }
}
