package io.paddock.server.ensemble.admission;

import io.paddock.raft.DurableFiles;
import io.paddock.server.storage.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The file in {@code dataDir} through which {@code paddock recover} gives a server a {@link RecoveryOrder}. */
public record OrderFile(Path dataDirectory) {
    private static final Logger LOG = LoggerFactory.getLogger(OrderFile.class);

    /** Returns the file, which exists until the server has read it. */
    public Path path() {
        return dataDirectory.resolve("recovery-order");
    }

    /** Leaves an order for the running server, or for its next start. */
    public void write(RecoveryOrder order) throws IOException {
        // The server may run as another user than the operator.
        PrivateFiles.replace(
                path(), encode(order), file -> file.setPermissions(PosixFilePermissions.fromString("rw-r--r--")));
    }

    /** Returns the content of the file. */
    public static byte[] encode(RecoveryOrder order) {
        Fields fields = new Fields();
        fields.put("source", order.source());
        fields.put("clusterId", order.clusterId());
        fields.putServers(order.members());
        fields.putPosition("accepted", order.accepted());
        return fields.checkedBytes();
    }

    /** Returns the order and deletes it first: after a crash, it is lost rather than carried out twice. */
    Optional<RecoveryOrder> take() throws IOException {
        if (!DurableFiles.exists(path())) {
            return Optional.empty();
        }
        Optional<RecoveryOrder> order = read();
        Files.deleteIfExists(path());
        DurableFiles.forceDirectory(dataDirectory);
        return order;
    }

    private Optional<RecoveryOrder> read() {
        try {
            Fields fields = RecordFile.textOf(path())
                    .filter(Fields::isIntact)
                    .map(Fields::parse)
                    .orElseThrow(() -> new IOException("wrong checksum"));
            return Optional.of(new RecoveryOrder(
                    Integer.parseInt(fields.string("source")),
                    fields.number("clusterId"),
                    fields.servers(),
                    fields.position("accepted")));
        } catch (IOException | IllegalArgumentException unreadable) {
            LOG.warn(
                    "ignoring the unreadable recovery order {}: {}; run 'paddock recover' again as the server's user",
                    path(),
                    unreadable.toString());
            return Optional.empty();
        }
    }
}
