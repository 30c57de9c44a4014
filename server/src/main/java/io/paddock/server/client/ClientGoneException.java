package io.paddock.server.client;

/** The client has closed its connection or stopped reading. Unchecked, because a {@link java.io.PrintWriter} hides others. */
public final class ClientGoneException extends RuntimeException {

    private static final long serialVersionUID = 1;

    ClientGoneException() {
        super("the client does not read the reply");
    }
}
