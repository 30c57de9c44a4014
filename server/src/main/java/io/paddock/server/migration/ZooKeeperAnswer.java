package io.paddock.server.migration;

import io.paddock.server.config.HostPort;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The answer of a serving ZooKeeper to {@code srvr}, the only command that every whitelist allows.
 *
 * @param zxid its last applied transaction, or the beginning of its epoch
 * @param znodes the number of znodes, a moment after that transaction
 * @param knowsConfig whether this version may create {@code /zookeeper/config}
 */
record ZooKeeperAnswer(long zxid, long znodes, boolean knowsConfig, boolean isStandalone) {
    private static final int TIMEOUT_MS = 2_000;
    private static final int BYTES_MAX = 8_192;
    private static final Pattern SERVING = Pattern.compile(
            "Zxid: 0x(\\p{XDigit}{1,16})\\s+Mode: (?:leader|follower|observer|standalone)\\s+Node count: (\\d{1,10})\\s");

    /** @throws IOException if there is no such answer, with the reason for people */
    static ZooKeeperAnswer ask(HostPort clientPort) throws IOException {
        if (clientPort.isNone()) {
            throw new IOException("it has no client port without TLS");
        }
        try (Socket socket = new Socket()) {
            socket.connect(clientPort.fromHere().resolve(), TIMEOUT_MS);
            socket.setSoTimeout(TIMEOUT_MS);
            socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
            String text = new String(socket.getInputStream().readNBytes(BYTES_MAX), StandardCharsets.US_ASCII);
            Matcher found = SERVING.matcher(text);
            if (!found.find()) {
                throw new IOException("it does not serve in a quorum");
            }
            // ZooKeeper counts the root twice.
            return new ZooKeeperAnswer(
                    Long.parseUnsignedLong(found.group(1), 16),
                    Long.parseLong(found.group(2)) - 1,
                    !text.contains("version: 3.4."),
                    text.contains("Mode: standalone"));
        }
    }

    /** After an election, ZooKeeper reports a zxid that no transaction has. */
    boolean namesTransaction() {
        return (int) zxid != 0;
    }
}
