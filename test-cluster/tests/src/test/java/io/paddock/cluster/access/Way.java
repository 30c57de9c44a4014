package io.paddock.cluster.access;

/**
 * A row of the table: one way into a server.
 *
 * @param name the kind and the name that the code has for it; a variant follows after a comma
 * @param showsSecret whether its reply contains the secret for those that may use it
 */
record Way(String name, Gate gate, Who who, boolean showsSecret, Attempt attempt) {

    /** The check that a caller must pass before {@link Who} counts. */
    enum Gate {
        NONE,
        /** The certificate that {@code admin.needClientAuth} requires. */
        HTTP_PORT,
        /** The port must not accept the certificates of clients, as it does here if it needs any. */
        PLAIN_PORT,
        /** The certificate, and a password or a certificate. */
        HTTP_LOGIN
    }

    /** The outcome for a caller: whether the server executed its request, and every byte of the replies. */
    record Seen(boolean isAllowed, String text) {}

    /** Tries the way in. Fails if the outcome is neither a success nor a refusal. */
    interface Attempt {
        Seen by(Caller caller, GuardedServer server) throws Exception;
    }

    Way(String name, Gate gate, Who who, Attempt attempt) {
        this(name, gate, who, false, attempt);
    }

    Way showingSecret() {
        return new Way(name, gate, who, true, attempt);
    }

    boolean isOpenTo(Caller caller, GuardedServer server) {
        boolean reachesPort = !server.needsCertificates() || caller != Caller.NONE;
        boolean passes = switch (gate) {
            case NONE -> true;
            case HTTP_PORT -> reachesPort;
            case PLAIN_PORT -> !server.needsCertificates();
            case HTTP_LOGIN ->
                reachesPort && (server.needsCertificates() || caller.login().isPresent());
        };
        return passes && who.include(caller, server);
    }
}
