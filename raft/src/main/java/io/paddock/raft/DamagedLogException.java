package io.paddock.raft;

import java.io.IOException;

/** Files of the log or its snapshot are damaged or missing, so this server cannot start with its data. */
public final class DamagedLogException extends IOException {

    private static final long serialVersionUID = 1;

    /** @param damage names the file and what is wrong with it */
    public DamagedLogException(String damage) {
        super(damage);
    }
}
