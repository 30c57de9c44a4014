package io.paddock.server.migration;

import io.paddock.raft.DeviceReader;
import io.paddock.raft.DurableFiles;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.PrivateFiles;
import io.paddock.server.storage.zookeeper.Fence;
import io.paddock.server.storage.zookeeper.StaleFiles;
import io.paddock.server.storage.zookeeper.ZooKeeperFolders;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;

/** The files of a takeover. Those that end with it are in {@link DataDirectory#takeover}. */
public record TakeoverFiles(DataDirectory data) {

    /** Has the last stance of this server, for servers that switch later. */
    public static final String DECISION = "taken-over";

    /** Exists from a step that requires clients to authenticate until the first start after the switch. */
    public static final String AUTHENTICATION = "requires-authentication";

    /** Exists once the operator has confirmed that nothing starts ZooKeeper. */
    public static final String DISABLED = "zookeeper-disabled";

    /** Returns whether a start of the server continues a takeover. */
    public boolean isInProgress() throws IOException {
        return DurableFiles.isDirectory(data.takeover());
    }

    /** Makes the next start of the server follow ZooKeeper. */
    public void begin() throws IOException {
        if (!isInProgress()) {
            Files.deleteIfExists(report());
        }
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
            DurableFiles.move(data.takeover(), ended);
            DurableFiles.deleteTree(ended);
        }
    }

    /** Records whether the server that takes over requires clients to authenticate. */
    public void noteAuthentication(ServerConfig config) throws IOException {
        if (config.auth().enforcedSchemes().isEmpty()) {
            Files.deleteIfExists(data.root().resolve(AUTHENTICATION));
        } else {
            DurableFiles.replace(data.root().resolve(AUTHENTICATION), new byte[0]);
        }
    }

    /** Fails if a restart has lost that requirement, as a service does that lacks the options of the migration. */
    public void requireSameAuthentication(ServerConfig config) throws IOException {
        Path note = data.root().resolve(AUTHENTICATION);
        if (DurableFiles.exists(note) && config.auth().enforcedSchemes().isEmpty()) {
            throw new IOException(
                    "clients had to authenticate at the migration, but this start would serve all: give it the same Java options"
                            + " (docs/zookeeper/migrate.md#run-paddock-as-a-service). If you intend that, delete "
                            + note);
        }
    }

    /** Ends that requirement at the first start after the switch. */
    public void forgetAuthentication() throws IOException {
        if (!isInProgress()) {
            Files.deleteIfExists(data.root().resolve(AUTHENTICATION));
        }
    }

    /** Exists while the operator wants the switch. */
    public Path switchRequest() {
        return data.takeover().resolve("switch");
    }

    /** Asks the waiting process to read and prove everything again. It deletes the file once its status is current. */
    public Path proofRequest() {
        return data.takeover().resolve("prove");
    }

    /** Creates a request, unless the takeover has ended. */
    public void signal(Path request) throws IOException {
        try {
            Files.createFile(request);
        } catch (FileAlreadyExistsException | NoSuchFileException needless) {
            // The request stands, or nobody would read it.
        }
    }

    Path refutation() {
        return data.takeover().resolve("refuted");
    }

    Path inputs() {
        return data.takeover().resolve("inputs");
    }

    /** Has the facts about ZooKeeper's process that a rollback needs. */
    public Path profile() {
        return data.root().resolve("zookeeper-profile");
    }

    /**
     * Returns whether ZooKeeper may be 3.4 or 3.5, and the operator has not confirmed that it is disabled.
     * Only a file in {@code version-2} keeps these releases from starting, so without it they would serve an empty tree.
     */
    public boolean needsDisabledZooKeeper() throws IOException {
        if (DurableFiles.exists(data.root().resolve(DISABLED))) {
            return false;
        }
        Properties facts = new Properties();
        facts.load(new StringReader(textOf(profile())));
        String version = facts.getProperty("version", "");
        if (!version.isEmpty()) {
            return version.matches("3\\.[45]\\..*");
        }
        // An import never sees ZooKeeper's process, and a migration may not.
        StaleFiles stale = new StaleFiles(ZooKeeperFolders.of(data));
        return stale.exist()
                && !new Fence(stale.layout()).isFinal()
                && !stale.layout().hasDigests();
    }

    /** Stores that confirmation until a rollback. */
    public void noteDisabledZooKeeper() throws IOException {
        DurableFiles.replace(data.root().resolve(DISABLED), new byte[0]);
    }

    /** Has the results of the latest proof, and the differences between the servers. */
    public Path report() {
        return data.root().resolve("migration-report");
    }

    void addToReport(List<String> lines) throws IOException {
        Set<String> all = new LinkedHashSet<>(textOf(report()).lines().toList());
        if (all.addAll(lines)) {
            DurableFiles.replace(report(), (String.join("\n", all) + "\n").getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Returns the status of a server that the scripts have started. */
    public String status() throws IOException {
        return textOf(data.root().resolve("paddock.status"));
    }

    /** A missing file counts as empty. */
    public static String textOf(Path file) throws IOException {
        try {
            return Files.readString(file).strip();
        } catch (NoSuchFileException missing) {
            return "";
        }
    }

    Path copy() {
        return data.takeover().resolve("copy");
    }

    /** Returns a folder for a trial of the switch. */
    public Path trial() {
        return data.takeover().resolve("trial");
    }

    /** Returns the folder whose checkpoint is the state with this seal. */
    Path sealed(StateId seal) {
        return data.takeover()
                .resolve("state-" + seal.epoch() + "-" + seal.timeMs() + "-" + Long.toHexString(seal.digest()));
    }

    Optional<AcceptorState> stance() throws IOException {
        Optional<AcceptorState> decided = decision();
        return decided.isPresent() ? decided : read(data.takeover().resolve("stance"));
    }

    /** Returns the final Paxos state, once this server knows it. */
    public Optional<AcceptorState> decision() throws IOException {
        return read(data.root().resolve(DECISION));
    }

    private static Optional<AcceptorState> read(Path file) throws IOException {
        if (!DurableFiles.exists(file)) {
            return Optional.empty();
        }
        String text = new String(DeviceReader.readOrZeros(file), StandardCharsets.US_ASCII);
        return Optional.of(AcceptorState.parse(text).orElseThrow(() -> new IOException(file + " is damaged")));
    }

    /** Stores a Paxos state durably. */
    public void store(AcceptorState stance) throws IOException {
        Path file = stance.isDecided()
                ? data.root().resolve(DECISION)
                : data.takeover().resolve("stance");
        DurableFiles.replace(file, (stance.text() + "\n").getBytes(StandardCharsets.US_ASCII));
    }

    /** Returns whether this server has helped to choose the first state, and has not served yet. So it is known to be new. */
    public boolean isFounder() throws IOException {
        return isInProgress() && decision().filter(AcceptorState::hasAdopted).isPresent();
    }
}
