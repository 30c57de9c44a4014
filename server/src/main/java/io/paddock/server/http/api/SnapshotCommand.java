package io.paddock.server.http.api;

import io.paddock.backupfile.BackupDescription;
import io.paddock.backupfile.BackupWriter;
import io.paddock.server.http.transport.HttpStream;
import io.paddock.server.storage.backup.Backups;
import io.paddock.server.storage.backup.Series;
import io.paddock.tree.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;

/** One run of the AdminServer's command {@code snapshot}. The reply begins only when the file is complete. */
record SnapshotCommand(
        CommandBackend server, Supplier<CommandSession> sessions, CommandLimit.Run run, CommandReply reply) {
    private static final int PART_BYTES = 256 << 10;

    /** Saves a backup on this server. */
    void save(Series series) throws Failure, IOException, InterruptedException, ExecutionException {
        long acknowledged;
        try (CommandSession session = sessions.get()) {
            acknowledged = session.read("rights").zxid();
        }
        Backups.Saved saved = requestBackup(series);
        if (saved.zxid() < acknowledged) {
            // That backup had begun before this command.
            saved = requestBackup(series);
        }
        Map<String, String> headers = announce(saved.zxid(), Files.size(saved.file()));
        run.succeed();
        reply.succeed(Map.of(), headers);
    }

    private Backups.Saved requestBackup(Series series) throws Failure, InterruptedException, ExecutionException {
        try (CommandSession session = sessions.get()) {
            session.call(Ensemble.operation("backup", ""));
        }
        return server.overview().backups().outcome(series).get();
    }

    /** Sends a snapshot in ZooKeeper's format. */
    void send() throws Failure, IOException, InterruptedException, ExecutionException {
        Path backup = run.scratch().resolve("backup");
        long zxid = download(backup);
        Path snapshot = run.conversion().toSnapshot(backup);
        Files.delete(backup);
        long left = Files.size(snapshot);
        try (InputStream in = Files.newInputStream(snapshot)) {
            HttpStream stream = reply.beginFile(left, announce(zxid, left));
            for (; left > PART_BYTES && stream.isOpen(); left -= PART_BYTES) {
                CountDownLatch sent = new CountDownLatch(1);
                stream.send(in.readNBytes(PART_BYTES), 0, sent::countDown);
                sent.await();
            }
            if (!stream.isOpen()) {
                throw Failure.badRequest("the client has disconnected");
            }
            byte[] last = in.readNBytes(PART_BYTES);
            run.succeed();
            stream.send(last, 0, stream::finish);
        }
    }

    /** Returns the zxid of the backup. */
    private long download(Path target) throws Failure, IOException {
        try (CommandSession session = sessions.get();
                OutputStream out = run.scratch().create(target)) {
            Map<String, String> values = CommandSession.values(session.read("snapshot"));
            BackupDescription description = BackupDescription.of(values);
            String parts = "snapshot/" + values.get("id") + "/";
            BackupWriter writer = new BackupWriter(out, description.text());
            try {
                Bytes records = session.read(parts + 0).data();
                for (int next = 1; records.length() > 0; next++) {
                    writer.add(records.array());
                    records = session.read(parts + next).data();
                }
            } catch (IOException unwritable) {
                session.read(parts + "end");
                throw unwritable;
            }
            writer.finish();
            return description.zxid();
        }
    }

    /** Records a complete snapshot for {@code last_snapshot}, and returns its headers. */
    private Map<String, String> announce(long zxid, long bytes) {
        server.gate().statistics().snapshotMade(zxid, System.currentTimeMillis());
        return Map.of("last_zxid", "0x" + Long.toHexString(zxid), "snapshot_size", Long.toString(bytes));
    }
}
