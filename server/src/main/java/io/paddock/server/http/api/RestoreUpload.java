package io.paddock.server.http.api;

import io.paddock.acl.AccessCheck;
import io.paddock.acl.Acl;
import io.paddock.acl.Permission;
import io.paddock.command.ClusterMetadata;
import io.paddock.command.Command;
import io.paddock.outcome.ErrorCode;
import io.paddock.path.ZnodePath;
import io.paddock.server.admin.operations.Sender;
import io.paddock.server.ensemble.replica.PublishedTree;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.OperatorPaths;
import io.paddock.server.storage.backup.CurrentTree;
import io.paddock.server.storage.backup.UploadedFile;
import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Uploads a backup, requests its restore and waits for the outcome, across elections. Servers that get the same file at
 * the same time share one upload. A restore ends all sessions, so none can happen unnoticed between two requests of one
 * session. Owned by one thread.
 */
final class RestoreUpload {
    private static final Logger LOG = LoggerFactory.getLogger(RestoreUpload.class);
    private static final int PART_BYTES_MAX = 256 << 10;
    private static final long PAUSE_MS = 200;

    /** An election may lose the request, but each one is a line in the log. */
    private static final int POLLS_PER_REQUEST = 15;

    private static final long UNAVAILABLE_NANOS_MAX = TimeUnit.MINUTES.toNanos(2);

    private final CommandBackend server;
    private final Sender sender;
    private final Path backup;
    private final Bytes label;
    private final BooleanSupplier isRestored;
    private final CurrentTree tree;
    private long upload = UploadedFile.NONE;
    private int sentParts;
    private boolean isRequested;
    private long progressNanos = System.nanoTime();

    /** @param isRestored returns whether the file was restored, through any server */
    RestoreUpload(CommandBackend server, Sender sender, Path backup, Bytes label, BooleanSupplier isRestored) {
        this.server = server;
        this.sender = sender;
        this.backup = backup;
        this.label = label;
        this.isRestored = isRestored;
        this.tree = new PublishedTree(server.state());
    }

    /** Returns when this server has the restored tree. */
    void restore(Supplier<CommandSession> sessions) throws Failure, IOException, InterruptedException {
        while (!isDone()) {
            try (CommandSession session = sessions.get()) {
                proceed(session);
            } catch (Failure failure) {
                if (!isDone()) {
                    endUnlessPassing(failure, sessions);
                    TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
                }
            }
        }
    }

    private boolean isDone() {
        return isRestored.getAsBoolean() || lastOutcome().equals(new ClusterMetadata.RestoreOutcome(upload, true));
    }

    private ClusterMetadata.RestoreOutcome lastOutcome() {
        return server.state().machine().metadata().lastRestore();
    }

    private void proceed(CommandSession session) throws Failure, IOException, InterruptedException {
        session.read("last-restore");
        if (isDone()) {
            return;
        }
        if (upload == UploadedFile.NONE) {
            begin(session);
        }
        if (!isRequested) {
            sendParts(session);
        }
        isRequested = true;
        for (int poll = 0; lastOutcome().upload() != upload; poll++) {
            if (poll % POLLS_PER_REQUEST == 0) {
                session.call(Ensemble.operation("restore", Long.toString(upload)), ErrorCode.NO_NODE);
                progressNanos = System.nanoTime();
                requireOwnUpload();
            }
            TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
        }
        if (!isDone()) {
            String reason = CommandSession.values(session.read("restore")).getOrDefault("last.refusal", "");
            throw new Failure(500, "SystemError", "the servers rejected the snapshot, and nothing changed: " + reason);
        }
    }

    private void begin(CommandSession session) throws Failure {
        if (UploadedFile.number(tree) != UploadedFile.NONE && sharedUpload() == UploadedFile.NONE) {
            remove(session);
        }
        session.call(creation(ZnodePath.UPLOAD, label), ErrorCode.NODE_EXISTS);
        upload = sharedUpload();
        requireOwnUpload();
    }

    /** Returns the current upload if it is of this file. A named operator trusts none to which others can add parts. */
    private long sharedUpload() {
        Znode root = tree.znode(ZnodePath.UPLOAD);
        boolean isUsable = root.exists()
                && root.stat().czxid() != lastOutcome().upload()
                && tree.data(ZnodePath.UPLOAD).equals(label)
                && !(sender.isNamed() && AccessCheck.allows(root.acl(), Permission.CREATE, List.of()));
        return isUsable ? root.stat().czxid() : UploadedFile.NONE;
    }

    private void sendParts(CommandSession session) throws Failure, IOException {
        int partBytes = Math.min(PART_BYTES_MAX, server.gate().limits().frameBytesMax() / 2);
        try (InputStream in = Files.newInputStream(backup)) {
            in.skipNBytes((long) sentParts * partBytes);
            for (byte[] part = in.readNBytes(partBytes); part.length > 0; part = in.readNBytes(partBytes)) {
                requireOwnUpload();
                session.call(
                        creation(UploadedFile.pathOf(sentParts), Bytes.of(part)),
                        ErrorCode.NODE_EXISTS,
                        ErrorCode.NO_NODE);
                sentParts++;
                progressNanos = System.nanoTime();
            }
        }
    }

    /** The server replaces the ACL. */
    private static Call creation(String path, Bytes data) {
        return new Call.Write(new Command.Create(Command.CreateForm.CREATE, path, data, Acl.OPEN.entries(), 0, 0));
    }

    private boolean hasOwnUpload() {
        return upload != UploadedFile.NONE && UploadedFile.number(tree) == upload;
    }

    private void requireOwnUpload() throws Failure {
        if (!hasOwnUpload()) {
            throw new Failure(
                    Failure.CONFLICT,
                    Failure.nameOf(ErrorCode.NODE_EXISTS),
                    "another restore has replaced this upload");
        }
    }

    private void endUnlessPassing(Failure failure, Supplier<CommandSession> sessions) throws Failure {
        if (failure.isPassing()) {
            if (System.nanoTime() - progressNanos < UNAVAILABLE_NANOS_MAX) {
                return;
            }
            throw new Failure(
                    Failure.UNAVAILABLE,
                    failure.error(),
                    "the outcome is unknown, see the servers' logs: " + failure.getMessage());
        }
        if (hasOwnUpload()) {
            try (CommandSession session = sessions.get()) {
                remove(session);
            } catch (Failure left) {
                LOG.debug("an upload stays until the next restore: {}", left.getMessage());
            }
        }
        throw failure;
    }

    private void remove(CommandSession session) throws Failure {
        // One transaction deletes only so many znodes.
        for (int parts = tree.znode(ZnodePath.UPLOAD).stat().numChildren();
                parts >= OperatorPaths.TREE_LIMIT;
                parts--) {
            session.call(deletion(UploadedFile.pathOf(parts - 1)), ErrorCode.NO_NODE);
        }
        session.call(deletion(ZnodePath.UPLOAD), ErrorCode.NO_NODE);
    }

    private static Call deletion(String path) {
        return new Call.Write(new Command.Delete(OperatorPaths.TREE + path, OperatorPaths.ALWAYS_THE_TREE));
    }
}
