package io.paddock.server.ensemble.peer;

import io.paddock.server.ensemble.protocol.OtherVersionException;
import java.io.IOException;

/** Another server has refused the connection. */
final class RefusedException extends IOException {

    private static final long serialVersionUID = 1;

    /** The refused server recognises the reason by this text. */
    private static final String SAME_ID = "another server with id ";

    RefusedException(String message) {
        super(message);
    }

    /** Returns the reason for refusing a server because another one at this address has the same id. */
    static String sameId(int server, PeerAddress rival) {
        return SAME_ID + server + " runs at " + rival.host() + ":" + rival.port()
                + ". Give each server its own number in dataDir/myid, and a copy of a machine a new dataDir";
    }

    /** Returns whether this server must not take part because another one has its id. */
    boolean isForSameId() {
        return getMessage().contains(SAME_ID);
    }

    /** Returns whether the other server uses another version of the messages between servers. */
    boolean isForVersion() {
        return getMessage().contains(OtherVersionException.SUBJECT);
    }
}
