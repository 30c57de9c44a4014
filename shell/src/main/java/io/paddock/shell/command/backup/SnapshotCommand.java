package io.paddock.shell.command.backup;

import io.paddock.backupfile.BackupDescription;
import io.paddock.backupfile.BackupWriter;
import io.paddock.provision.file.TargetFile;
import io.paddock.provision.text.Json;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.OperatorRequest;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.FileFailures;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.session.OtherSession;
import io.paddock.shell.snapshot.BackupInput;
import io.paddock.shell.snapshot.Subtrees;
import io.paddock.shell.snapshot.ZooKeeperFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.zookeeper.KeeperException;

/** Saves the whole tree as of one moment, shows what a saved file contains, verifies and restores it, and converts it for ZooKeeper. */
public final class SnapshotCommand implements ShellCommand {
    private static final String READING = "snapshot";
    /** The size of an encoded znode without its path and data. */
    private static final long ZNODE_BYTES = 100;

    private static final long PERCENT = 100;
    private static final int SUBTREES = 10;

    /** More would wait for the server. */
    private static final int COMPRESSORS_MAX = 4;
    /** The default of {@code jute.maxbuffer}. */
    private static final int REQUEST_BYTES_MAX = 0xfffff;

    @Override
    public Syntax syntax() {
        return Syntax.named("snapshot", "Saves a consistent backup of the whole tree, or restores one.")
                .argument("action", "save, inspect, verify, restore or to-zookeeper")
                .argument("file", "the backup file; 'save' replaces it, and - is standard output or input")
                .optional("folder", "for to-zookeeper: the dataDir of the ZooKeeper server")
                .flag("for save and restore: do not ask for confirmation", "--yes", "-y")
                .value("BYTES", "for verify: jute.maxbuffer of the servers, if it is raised", "--max-buffer")
                .flag("for to-zookeeper: accept that ZooKeeper enforces no access rules", "--without-rules")
                .choices("action", List.of("save", "inspect", "verify", "restore", "to-zookeeper"))
                .example("snapshot save a.snapshot", "writes a backup; for operators only")
                .example("snapshot inspect a.snapshot", "its time, size and largest subtrees")
                .example("snapshot verify a.snapshot", "checks it without a server")
                .example("snapshot restore a.snapshot", "replaces the whole tree, asks first")
                .example("snapshot to-zookeeper a.snapshot zk", "writes zk/version-2");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        Path file = Path.of(call.argument(1));
        boolean needsFolder = call.argument(0).equals("to-zookeeper");
        if (needsFolder != (call.count() > 2)) {
            throw call.usage(needsFolder ? "to-zookeeper needs a folder" : "Only to-zookeeper takes a folder");
        }
        if (call.argument(1).isEmpty()) {
            throw call.usage("The name of the backup file is empty");
        }
        if (needsFolder && call.argument(2).isEmpty()) {
            throw call.usage("The name of the folder is empty; write . for the current directory");
        }
        try {
            switch (call.argument(0)) {
                case "save" -> save(call, file);
                case "inspect" -> withFile(call, source -> inspect(call, source));
                case "verify" -> withFile(call, source -> verify(call, source));
                case "restore" -> withFile(call, source -> new SnapshotRestore(call, source).run());
                case "to-zookeeper" -> withFile(call, source -> convert(call, source, Path.of(call.argument(2))));
                default ->
                    throw call.usage(
                            "Expected save, inspect, verify, restore or to-zookeeper, not '" + call.argument(0) + "'");
            }
        } catch (IOException e) {
            Path target = needsFolder ? Path.of(call.argument(2)) : file;
            throw ShellFailure.refused("Cannot write " + target + ": " + FileFailures.reason(e));
        }
    }

    private interface Action {
        void run(BackupInput file) throws IOException, KeeperException, InterruptedException;
    }

    private static void withFile(Invocation call, Action action)
            throws IOException, KeeperException, InterruptedException {
        try (BackupSource source = BackupSource.open(call.host(), call.argument(1))) {
            action.run(source.file());
        }
    }

    private static void verify(Invocation call, BackupInput file) {
        int requestBytesMax = call.intValue("--max-buffer", REQUEST_BYTES_MAX);
        if (requestBytesMax <= 0) {
            throw call.usage("--max-buffer must be positive");
        }
        BackupDescription info = file.verify(requestBytesMax);
        print(
                call,
                info,
                "The backup " + file.name() + " can be restored: " + info.znodes() + " znodes as of zxid 0x"
                        + Long.toHexString(info.zxid()));
    }

    private static void save(Invocation call, Path file) throws IOException, KeeperException, InterruptedException {
        boolean isPiped = TargetFile.isStandardOutput(file);
        if (isPiped && call.output().isDataDisplayed()) {
            throw call.usage("A backup is binary data: name a file, or redirect standard output");
        }
        if (!isPiped && !call.has("--yes") && Files.isRegularFile(file) && Files.size(file) > 0) {
            confirmReplacement(call, file);
        }
        try (OtherSession server = call.session().openWithoutRoot()) {
            Map<String, String> description = OperatorRequest.describe(server, READING);
            BackupDescription info = BackupDescription.of(description);
            String saved = "Saved " + info.znodes() + " znodes as of zxid 0x" + Long.toHexString(info.zxid());
            if (isPiped) {
                copy(call, server, description, call.output().byteStream());
                if (!call.output().hasLostData()) {
                    call.output().remark(call.output().isJson() ? json(info).toString() : saved);
                }
            } else {
                TargetFile.write(file, out -> copy(call, server, description, out));
                print(call, info, saved + " in " + file);
            }
        }
    }

    /** A job replaces its last backup. A person may have meant {@code restore}, and would lose the good one. */
    private static void confirmReplacement(Invocation call, Path file) {
        boolean isBackup = new BackupInput(file).looksLikeBackup();
        String found = file + (isBackup ? " contains an earlier backup" : " exists and is not a backup");
        if (call.host().isAttended()) {
            if (!call.host().isConfirmedLocally(found + ". Replace it?")) {
                throw ShellFailure.refused("Cancelled; nothing was changed");
            }
        } else if (!isBackup) {
            throw ShellFailure.refused(found + "; add --yes to replace it");
        }
    }

    private static void copy(Invocation call, OtherSession server, Map<String, String> description, OutputStream out)
            throws IOException, KeeperException, InterruptedException {
        ExecutorService compressors = Executors.newFixedThreadPool(
                Math.min(COMPRESSORS_MAX, Runtime.getRuntime().availableProcessors()),
                task -> new Thread(task, "backup-compressor"));
        try {
            copyParts(
                    call,
                    server,
                    description,
                    new BackupWriter(out, BackupDescription.of(description).text(), compressors));
        } finally {
            compressors.shutdownNow();
        }
    }

    private static void copyParts(
            Invocation call, OtherSession server, Map<String, String> description, BackupWriter writer)
            throws IOException, KeeperException, InterruptedException {
        BackupDescription info = BackupDescription.of(description);
        long expected = Math.max(1, info.bytes() + info.znodes() * ZNODE_BYTES);
        long read = 0;
        byte[] part = part(server, description, 0);
        for (int number = 1; part.length > 0; number++) {
            writer.add(part);
            read += part.length;
            call.output()
                    .progress("saved " + Math.min(PERCENT - 1, read * PERCENT / expected) + " % of " + info.znodes()
                            + " znodes");
            part = part(server, description, number);
        }
        writer.finish();
    }

    private static byte[] part(OtherSession server, Map<String, String> description, int number)
            throws KeeperException, InterruptedException {
        try {
            return OperatorRequest.read(server, READING + "/" + description.get("id") + "/" + number);
        } catch (KeeperException.NoNodeException
                | KeeperException.ConnectionLossException
                | KeeperException.SystemErrorException e) {
            throw new ShellFailure(
                    ExitStatus.NO_CONNECTION,
                    "The server that was sending the backup has stopped or replaced its data. Save the backup again");
        }
    }

    private static void print(Invocation call, BackupDescription info, String text) {
        if (call.output().isJson()) {
            call.output().json(json(info));
        } else {
            call.output().line(text);
        }
    }

    private static Json json(BackupDescription info) {
        return Json.object("zxid", Json.string("0x" + Long.toHexString(info.zxid())))
                .and("time", Json.string(Instant.ofEpochMilli(info.timeMs()).toString()))
                .and("release", Json.string(info.release()))
                .and("znodes", Json.number(info.znodes()))
                .and("bytes", Json.number(info.bytes()));
    }

    private static void inspect(Invocation call, BackupInput file) throws IOException {
        Subtrees subtrees = new Subtrees();
        long[] ephemerals = {0};
        BackupDescription info = file.read(znode -> {
            subtrees.add(znode);
            ephemerals[0] += znode.isEphemeral() ? 1 : 0;
        });
        List<Subtrees.Subtree> largest = subtrees.largest(SUBTREES);
        if (call.output().isJson()) {
            call.output()
                    .json(json(info)
                            .and("ephemerals", Json.number(ephemerals[0]))
                            .and(
                                    "largest",
                                    Json.array(largest.stream()
                                            .map(SnapshotCommand::json)
                                            .toList())));
            return;
        }
        call.output().line("zxid        0x" + Long.toHexString(info.zxid()));
        call.output().line("time        " + Instant.ofEpochMilli(info.timeMs()));
        call.output().line("release     " + info.release());
        call.output().line("znodes      " + info.znodes());
        call.output().line("ephemerals  " + ephemerals[0]);
        call.output().line("bytes       " + info.bytes());
        call.output().line("");
        call.output().line(String.format(Locale.ROOT, "%12s %10s  %s", "BYTES", "ZNODES", "LARGEST SUBTREES"));
        for (Subtrees.Subtree one : largest) {
            call.output().line(String.format(Locale.ROOT, "%12d %10d  %s", one.bytes(), one.znodes(), one.path()));
        }
    }

    private static Json json(Subtrees.Subtree one) {
        return Json.object("path", Json.string(one.path()))
                .and("znodes", Json.number(one.znodes()))
                .and("bytes", Json.number(one.bytes()));
    }

    private static void convert(Invocation call, BackupInput file, Path folder) throws IOException {
        call.session()
                .writes()
                .explain("The files in " + folder.resolve("version-2") + " may be incomplete; delete them.");
        Path written = ZooKeeperFiles.write(file, folder, call.has("--without-rules"));
        call.session().writes().explain("The files in " + folder.resolve("version-2") + " are complete.");
        if (call.output().isJson()) {
            call.output().json(Json.object("snapshot", Json.string(written.toString())));
        } else {
            call.output().line("Wrote " + written + ". Start ZooKeeper with dataDir=" + folder);
        }
    }
}
