package io.paddock.server.request.wire;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;

/** The four-letter commands, which operators send instead of a handshake. To add one, answer it in {@code FourLetterCommands}. */
public enum FourLetterCommand {
    /** Settings. */
    CONF,
    /** Connections in detail. */
    CONS,
    /** Resets the figures of connections. */
    CRST,
    /** Paddock's own: digests of the state. */
    DGST,
    /** Bytes in the directories. */
    DIRS,
    /** Sessions, ephemerals, connections. */
    DUMP,
    /** The environment. */
    ENVI,
    /** The trace mask. */
    GTMK,
    /** Digests by zxid. */
    HASH,
    /** Whether it is read-only. */
    ISRO,
    /** Metrics. */
    MNTR,
    /** Paddock's own: the state of Raft. */
    RAFT,
    /** Whether the process runs. */
    RUOK,
    /** Resets the server's figures. */
    SRST,
    /** The server in short. */
    SRVR,
    /** The server and its connections. */
    STAT,
    /** Sets the trace mask; eight bytes follow. */
    STMK,
    /** Paddock's own: what is wrong with the files of a server that does not serve. */
    WAIT,
    /** Watches by session. */
    WCHC,
    /** Watches by path. */
    WCHP,
    /** Watches in numbers. */
    WCHS,
    /** Not a command: telnet sends this when the user interrupts it. */
    TELNET_CLOSE;

    private static final int TELNET_CLOSE_CODE = 0xfff4fffd;

    /** The length of the argument of {@link #STMK}. */
    public static final int STMK_ARGUMENT_BYTES = Long.BYTES;

    /** The command in the first four bytes of a connection, read as a big-endian number. */
    public static Optional<FourLetterCommand> of(int firstBytes) {
        for (FourLetterCommand word : values()) {
            if (word.code() == firstBytes) {
                return Optional.of(word);
            }
        }
        return Optional.empty();
    }

    /** The first four bytes as a big-endian number. */
    public int code() {
        if (this == TELNET_CLOSE) {
            return TELNET_CLOSE_CODE;
        }
        byte[] letters = text().getBytes(StandardCharsets.US_ASCII);
        int code = 0;
        for (byte letter : letters) {
            code = code << Byte.SIZE | letter;
        }
        return code;
    }

    /** Whether the answer may have a line for each of a million watches or znodes. */
    public boolean isListing() {
        return this == DUMP || this == WCHC || this == WCHP;
    }

    /** The command, as in the request and the whitelist. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
