package io.paddock.server.takeover;

import io.paddock.raft.DurableFiles;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.PrivateFiles;
import io.paddock.server.storage.zookeeper.ZooKeeperFolders;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;

/** The files of a takeover. All but {@code taken-over} are in {@link DataDirectory#takeover}. */
public record TakeoverFiles(DataDirectory data) {

    /** Has the last stance of this server, for servers that switch later. */
    static final String DECISION = "taken-over";

    /** Returns whether a start of the server continues a takeover. */
    public boolean isInProgress() throws IOException {
        return DurableFiles.isDirectory(data.takeover());
    }

    /** Makes the next start of the server follow ZooKeeper. */
    public void begin() throws IOException {
        PrivateFiles.claimFolder(data.takeover());
        DurableFiles.forceDirectory(data.root());
    }

    /** Begins the takeover from a ZooKeeper that has stopped before its first transaction, and requests the switch. */
    public void beginTrial() throws IOException {
        begin();
        Files.createFile(
                Files.createDirectories(ZooKeeperFolders.of(data).logs()).resolve("log.1"));
        Files.createFile(switchRequest());
    }

    /** Removes the folder. The rename ends the takeover at once. */
    public void end() throws IOException {
        Path ended = data.root().resolve("takeover.ended");
        DurableFiles.deleteTree(ended);
        if (isInProgress()) {
            Files.move(data.takeover(), ended, StandardCopyOption.ATOMIC_MOVE);
            DurableFiles.forceDirectory(data.root());
            DurableFiles.deleteTree(ended);
        }
    }

    /** The start script creates this file. */
    Path switchRequest() {
        return data.takeover().resolve("switch");
    }

    Path copy() {
        return data.takeover().resolve("copy");
    }

    /** Returns a folder for a trial of the switch. */
    public Path trial() {
        return data.takeover().resolve("trial");
    }

    /** Returns the folder whose checkpoint is the state with this seal. */
    Path sealed(Seal seal) {
        return data.takeover()
                .resolve("state-" + seal.epoch() + "-" + seal.timeMs() + "-" + Long.toHexString(seal.digest()));
    }

    Optional<Stance> stance() throws IOException {
        Optional<Stance> decided = decision();
        return decided.isPresent() ? decided : read(data.takeover().resolve("stance"));
    }

    Optional<Stance> decision() throws IOException {
        return read(data.root().resolve(DECISION));
    }

    private static Optional<Stance> read(Path file) throws IOException {
        if (!DurableFiles.exists(file)) {
            return Optional.empty();
        }
        String text = new String(Files.readAllBytes(file), StandardCharsets.US_ASCII);
        return Optional.of(Stance.parse(text).orElseThrow(() -> new IOException(file + " is damaged")));
    }

    void store(Stance stance) throws IOException {
        Path file = stance.isDecided()
                ? data.root().resolve(DECISION)
                : data.takeover().resolve("stance");
        DurableFiles.replace(file, (stance.text() + "\n").getBytes(StandardCharsets.US_ASCII));
    }

    /** Returns whether this server has helped to choose the first state, and has not served yet. So it is known to be new. */
    public boolean isFounder() throws IOException {
        return isInProgress() && decision().filter(Stance::hasAdopted).isPresent();
    }
}
