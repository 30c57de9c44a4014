package io.paddock.server.http.api;

import io.paddock.backupfile.BackupDescription;
import io.paddock.backupfile.BackupWriter;
import io.paddock.outcome.ErrorCode;
import io.paddock.server.http.transport.HttpReply;
import io.paddock.server.http.transport.HttpStream;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.OperatorPaths;
import io.paddock.server.request.wire.Reply;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a backup of the current tree. It reads the parts with the operator requests that the shell uses, so the same
 * rights, limits and audit log apply. The next part is read when the client has taken the last one, and no thread waits
 * for that. Owned by one thread at a time.
 */
final class BackupDownload {
    private static final Logger LOG = LoggerFactory.getLogger(BackupDownload.class);
    private static final String REQUEST = OperatorPaths.ROOT + "/snapshot";

    private final Exchange exchange;
    private final String id;
    private final ByteArrayOutputStream unsent = new ByteArrayOutputStream();
    private final BackupWriter writer;
    private int part;

    private BackupDownload(Exchange exchange, String id, BackupDescription description) throws IOException {
        this.exchange = exchange;
        this.id = id;
        this.writer = new BackupWriter(unsent, description.text());
    }

    static HttpReply begin(Exchange exchange) throws Failure, IOException {
        Reply reply =
                exchange.callAll(List.of(new Call.GetData(REQUEST, false))).get(0);
        if (reply.error() == ErrorCode.NO_AUTH) {
            throw Rights.of(exchange).noBackup();
        }
        if (reply.error() == ErrorCode.THROTTLED_OP) {
            throw new Failure(
                    Failure.BUSY,
                    Failure.nameOf(reply.error()),
                    "too many backups are being downloaded; retry in a minute");
        }
        if (reply.error() != ErrorCode.OK) {
            throw Failure.of(reply.error());
        }
        Map<String, String> values = CommandSession.values(reply);
        BackupDescription description = BackupDescription.of(values);
        BackupDownload download = new BackupDownload(exchange, values.get("id"), description);
        if (exchange.isHead()) {
            download.release();
        }
        return Json.stream(ApiNames.RAW, download::continueLater)
                .with(
                        "content-disposition",
                        "attachment; filename=\"paddock-" + Json.hex(description.zxid()) + ".snapshot\"");
    }

    /** Lets the server use the frozen tree's place for another backup. Otherwise it does so after a minute. */
    private void release() {
        try (exchange) {
            exchange.call(new Call.GetData(REQUEST + "/" + id + "/end", false));
        } catch (Failure failed) {
            LOG.debug("could not release the tree of a backup: {}", failed.getMessage());
        }
    }

    private void continueLater(HttpStream stream) {
        try {
            exchange.later(stream.isOpen() ? () -> sendPart(stream) : this::release);
        } catch (RejectedExecutionException stopping) {
            stream.fail();
        }
    }

    private void sendPart(HttpStream stream) {
        boolean isLast;
        try (exchange) {
            byte[] records = exchange.call(new Call.GetData(REQUEST + "/" + id + "/" + part++, false))
                    .data()
                    .array();
            isLast = records.length == 0;
            if (isLast) {
                writer.finish();
            } else {
                writer.add(records);
            }
        } catch (Failure | IOException failed) {
            LOG.info("cancelled the download of a backup: {}", failed.getMessage());
            stream.fail();
            return;
        }
        byte[] bytes = unsent.toByteArray();
        unsent.reset();
        stream.send(bytes, 0, isLast ? stream::finish : () -> continueLater(stream));
    }
}
