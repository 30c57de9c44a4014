package io.paddock.server.http.api;

/** A request got no reply because the connection of its client has ended. */
public final class DisconnectedException extends Exception {

    private static final long serialVersionUID = 1;

    private final Cause reason;
    private final boolean wasSent;

    /** Why the connection has ended. */
    public enum Cause {
        /** The client failed to authenticate, or did not by a required scheme. */
        AUTHENTICATION,
        /** The session to resume does not exist. */
        NO_SESSION,
        /** The server refused the connection, because it has too many or serves no clients. */
        REFUSED,
        /** The connection or session ended later, or was unused for long. */
        ENDED
    }

    DisconnectedException(Cause reason, boolean wasSent, String explanation) {
        super(explanation);
        this.reason = reason;
        this.wasSent = wasSent;
    }

    /** Returns why the connection has ended. */
    public Cause reason() {
        return reason;
    }

    /** Returns whether the server may have executed the request. */
    public boolean wasSent() {
        return wasSent;
    }
}
