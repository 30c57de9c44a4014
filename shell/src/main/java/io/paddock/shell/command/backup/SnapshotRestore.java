package io.paddock.shell.command.backup;

import io.paddock.backupfile.BackupDescription;
import io.paddock.provision.text.Json;
import io.paddock.shell.command.ByteSizes;
import io.paddock.shell.command.EnsembleServers;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.OperatorRequest;
import io.paddock.shell.command.ServerReport;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.FileFailures;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.session.OtherSession;
import io.paddock.shell.session.ServerExtension;
import io.paddock.shell.snapshot.BackupInput;
import io.paddock.shell.snapshot.SavedRules;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/**
 * Replaces the whole tree of a running ensemble by a snapshot. Uploads the file as znodes, which the server protects, and then requests to
 * restore it, which all servers do in the same transaction.
 */
final class SnapshotRestore {
    private static final String REQUEST = "restore";
    private static final String UPLOAD = "/zookeeper/restore";
    private static final int PART_BYTES = 256 << 10;
    /** The highest value of {@code jute.maxbuffer}. */
    private static final int REQUEST_BYTES_LARGEST = 128 << 20;

    private static final int ATTEMPTS = 5;
    /** The size of a stored znode without its path and data. */
    private static final long ZNODE_BYTES = 100;
    /** The log and the tree hold the upload, and the new tree may be compacted while it is written. */
    private static final long TREES = 3;

    private static final long PERCENT = 100;
    private static final long PAUSE_MS = 200;
    /** Each request is a line in the log of the server. */
    private static final int POLLS_PER_REQUEST = 15;
    /** The servers answer nobody while they build the new tree. */
    private static final long SILENCE_NANOS_MAX = TimeUnit.MINUTES.toNanos(30);

    private final Invocation call;
    private final BackupInput file;
    private long answeredNanos;

    SnapshotRestore(Invocation call, BackupInput file) {
        this.call = call;
        this.file = file;
    }

    void run() throws KeeperException, InterruptedException {
        call.session().writes().requireWritable();
        // The servers apply their own limit.
        BackupDescription info = file.verify(
                REQUEST_BYTES_LARGEST, znodes -> call.output().lastingProgress("verified " + znodes + " znodes"));
        String upload;
        try (OtherSession server = call.session().openWithoutRoot()) {
            requirePaddock(server);
            checkSpace(info);
            Map<String, String> current = OperatorRequest.describe(server, REQUEST);
            if (!call.has("--yes") && !isConfirmed(info, BackupDescription.of(current))) {
                throw ShellFailure.refused("Cancelled; nothing was changed");
            }
            call.session()
                    .writes()
                    .explain("The tree is unchanged. The next 'snapshot restore' removes the partial upload in "
                            + UPLOAD + ".");
            upload = upload(server);
        } finally {
            call.output().endProgress();
        }
        call.session()
                .writes()
                .explain(
                        "The backup is uploaded, and the servers may still replace the tree with it; their logs report the outcome. Only another backup can undo that.");
        Map<String, String> outcome = awaitOutcome(upload);
        if (!Boolean.parseBoolean(outcome.get("last.restored"))) {
            throw refused(outcome.getOrDefault("last.refusal", ""));
        }
        print(info);
    }

    private ShellFailure cannotRead(IOException e) {
        return ShellFailure.refused("Cannot read " + file.name() + ": " + FileFailures.reason(e));
    }

    private void requirePaddock(OtherSession server) throws KeeperException, InterruptedException {
        if (OperatorRequest.features(server.zooKeeper()).isEmpty()) {
            throw ShellFailure.refused(
                    "Only a running Paddock can restore a backup, and this server is not a Paddock server. For"
                            + " ZooKeeper, run 'snapshot to-zookeeper " + file.path()
                            + " FOLDER' and start its servers with that data");
        }
    }

    /** A server without disk space stops, and a restore would stop all servers at once. */
    private void checkSpace(BackupDescription info) throws InterruptedException {
        long needed = TREES * (info.bytes() + info.znodes() * ZNODE_BYTES);
        for (ServerReport server : EnsembleServers.ask(call)) {
            String free = server.freeBytes();
            if (free.matches("\\d{1,18}") && Long.parseLong(free) < needed) {
                throw ShellFailure.refused("Server " + server.name() + " has too little disk space: "
                        + ByteSizes.readable(free) + " are free, and restoring this backup takes up to "
                        + ByteSizes.readable(String.valueOf(needed)));
            }
        }
    }

    private boolean isConfirmed(BackupDescription info, BackupDescription current) {
        call.output().remark("Backup:    " + text(info));
        call.output().remark("Replaces:  " + text(current));
        call.output().remark("on " + call.session().servers() + ". All sessions end, and clients connect again.");
        SavedRules rules = new SavedRules();
        try {
            file.read(rules::take);
        } catch (IOException e) {
            throw cannotRead(e);
        }
        if (rules.protectAnything()) {
            call.output()
                    .remark(
                            "The present access rules and tenants stay. Those that only the backup has return, with the passwords of its time.");
        }
        return call.host().isConfirmed("Replace the whole tree?");
    }

    private static String text(BackupDescription info) {
        return String.format(
                Locale.ROOT,
                "%d znodes as of %s, zxid 0x%x",
                info.znodes(),
                Instant.ofEpochMilli(info.timeMs()),
                info.zxid());
    }

    /** Uploads the file and returns the number of the upload. Removes the remains of an earlier one. */
    private String upload(OtherSession server) throws KeeperException, InterruptedException {
        removeUpload(server);
        create(server, UPLOAD, new byte[0]);
        String number = Optional.ofNullable(server.zooKeeper().exists(UPLOAD, false))
                .map(created -> String.valueOf(created.getCzxid()))
                .orElseThrow(() ->
                        ShellFailure.refused("Another restore has replaced this upload. Try again when it has ended"));
        try (InputStream in = Files.newInputStream(file.path())) {
            long size = Math.max(1, Files.size(file.path()));
            long sent = 0;
            byte[] part = in.readNBytes(PART_BYTES);
            for (int next = 0; part.length > 0; next++) {
                create(server, String.format(Locale.ROOT, "%s/%010d", UPLOAD, next), part);
                sent += part.length;
                call.output().lastingProgress("uploaded " + Math.min(PERCENT, sent * PERCENT / size) + " %");
                part = in.readNBytes(PART_BYTES);
            }
            return number;
        } catch (IOException e) {
            throw cannotRead(e);
        }
    }

    /** Removes an upload, which the client cannot read. */
    private static void removeUpload(OtherSession server) throws KeeperException, InterruptedException {
        ZooKeeper client = server.zooKeeper();
        try {
            if (!ServerExtension.deleteTreeAt(client, UPLOAD)) {
                for (String part : client.getChildren(UPLOAD, false)) {
                    ServerExtension.deleteTreeAt(client, UPLOAD + "/" + part);
                }
                client.delete(UPLOAD, -1);
            }
        } catch (KeeperException.NoNodeException none) {
            return;
        } catch (KeeperException.NoAuthException e) {
            throw OperatorRequest.refusal(server, REQUEST);
        }
    }

    /** The server replaces the ACL. */
    private static void create(OtherSession server, String path, byte[] data)
            throws KeeperException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                server.zooKeeper().create(path, data, ZooDefs.Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
                return;
            } catch (KeeperException.NodeExistsException e) {
                if (attempt == 1) {
                    throw ShellFailure.refused("Another client is uploading a backup: " + path + " already exists");
                }
                return;
            } catch (KeeperException.NoAuthException e) {
                throw OperatorRequest.refusal(server, REQUEST);
            } catch (KeeperException.ConnectionLossException e) {
                if (attempt == ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    /** Repeats the request until it is done. The servers end this session too, and restore each upload once. */
    private Map<String, String> awaitOutcome(String upload) throws KeeperException, InterruptedException {
        long begin = System.nanoTime();
        answeredNanos = begin;
        try {
            while (true) {
                try (OtherSession server = call.session().openTrusted()) {
                    return awaitOutcome(server, upload, begin);
                } catch (KeeperException.ConnectionLossException
                        | KeeperException.SessionExpiredException
                        | KeeperException.OperationTimeoutException e) {
                    checkTimeout(e.getMessage());
                } catch (ShellFailure e) {
                    if (!e.status().equals(ExitStatus.NO_CONNECTION)) {
                        throw e;
                    }
                    checkTimeout(e.getMessage());
                }
                pause(begin);
            }
        } finally {
            call.output().endProgress();
        }
    }

    /** Stays with one server, because only the server that got the request knows why it was refused. */
    private Map<String, String> awaitOutcome(OtherSession server, String upload, long begin)
            throws KeeperException, InterruptedException {
        for (int poll = 0; ; poll++) {
            Map<String, String> outcome = poll(server, upload, poll % POLLS_PER_REQUEST == 0);
            if (outcome.get("last.upload").equals(upload)) {
                return outcome;
            }
            answeredNanos = System.nanoTime();
            pause(begin);
        }
    }

    private void pause(long begin) throws InterruptedException {
        call.output()
                .lastingProgress("restoring for " + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begin) + " s");
        TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
    }

    /** Returns the outcome of the last restore, which may be an earlier one. */
    private Map<String, String> poll(OtherSession server, String upload, boolean sendsRequest)
            throws KeeperException, InterruptedException {
        try {
            if (sendsRequest) {
                OperatorRequest.send(server, REQUEST, upload);
            }
            return OperatorRequest.describe(server, REQUEST);
        } catch (KeeperException.NoNodeException e) {
            throw ShellFailure.refused("Another operator has removed the upload, and nothing changed");
        } catch (ShellFailure e) {
            if (!e.status().equals(ExitStatus.NOT_AUTHORISED)) {
                throw e;
            }
            Map<String, String> last = ServerExtension.values(OperatorRequest.read(server, "last-restore"));
            if (!last.get("last.upload").equals(upload)) {
                throw e;
            }
            call.output().remark("The tree now has the ACLs of the backup, under which you are not an operator");
            return last;
        }
    }

    private void checkTimeout(String reason) {
        if (System.nanoTime() - answeredNanos > SILENCE_NANOS_MAX) {
            throw ShellFailure.noConnection("The outcome is unknown, see the servers' logs: " + reason);
        }
    }

    private ShellFailure refused(String reason) throws KeeperException, InterruptedException {
        try (OtherSession server = call.session().openWithoutRoot()) {
            removeUpload(server);
        }
        return ShellFailure.refused("The servers refused the backup, and nothing changed"
                + (reason.isEmpty() ? "; see their logs" : ": " + reason));
    }

    private void print(BackupDescription info) {
        if (call.output().isJson()) {
            call.output()
                    .json(Json.object("zxid", Json.string("0x" + Long.toHexString(info.zxid())))
                            .and("znodes", Json.number(info.znodes())));
        } else {
            call.output().line("Restored " + text(info));
        }
    }
}
