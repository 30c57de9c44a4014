package io.paddock.server.ensemble;

import io.paddock.machine.CoordinationMachine;
import io.paddock.raft.DamagedLogException;
import io.paddock.raft.FatalHandler;
import io.paddock.raft.LogPosition;
import io.paddock.raft.RaftNode;
import io.paddock.raft.RaftSettings;
import io.paddock.raft.SnapshotFiles;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.ensemble.admission.Admission;
import io.paddock.server.ensemble.admission.ClusterId;
import io.paddock.server.ensemble.admission.EarlierFiles;
import io.paddock.server.ensemble.admission.LocalFacts;
import io.paddock.server.ensemble.admission.RecordFile;
import io.paddock.server.ensemble.peer.PeerChannel;
import io.paddock.server.ensemble.reconfig.ListedFile;
import io.paddock.server.ensemble.reconfig.ListedServers;
import io.paddock.server.ensemble.reconfig.PublishedAddresses;
import io.paddock.server.ensemble.replica.FormatCheck;
import io.paddock.server.process.EventLoops;
import io.paddock.server.process.ProductVersion;
import io.paddock.server.process.RestartHandler;
import io.paddock.server.security.tls.KeyFiles;
import io.paddock.server.storage.DataDirectory;
import io.paddock.session.Owner;
import java.io.IOException;
import java.time.Instant;

/**
 * The result of joining the ensemble: the other servers accept this one and know its incarnation.
 *
 * @param raft how it replicates
 * @param listed where its configuration finds the servers
 * @param listedFile keeps {@code listed} up to date
 * @param published the addresses in {@code /zookeeper/config}, while the log does not have them
 * @param snapshots its checkpoints
 * @param peers the channel to the others, open
 * @param admission decides how it takes part
 */
public record Membership(
        RaftSettings raft,
        ListedServers listed,
        ListedFile listedFile,
        PublishedAddresses published,
        SnapshotFiles snapshots,
        PeerChannel peers,
        Admission admission) {

    /** How often a waiting server reads its lines again. */
    private static final long LINES_MS = 200;

    /** The ports that answer health probes while this server waits for its ensemble. */
    public interface ProbePorts extends AutoCloseable {
        /** Opens the ports. Call at most once. */
        void open();

        /** Closes the ports if they are open. */
        @Override
        void close();
    }

    /** This server's id. */
    public int id() {
        return raft.serverId();
    }

    /** The incarnation of this start. Joining may have raised it above the clock of this server. */
    public long incarnation() {
        return admission.incarnation();
    }

    /**
     * Stops this server because the log contains a {@code newer} incarnation of it. Admission cannot find that out if none of
     * the servers that have seen it is left.
     */
    void stopOutdated(long newer, FatalHandler fatal) {
        IllegalStateException cause = new IllegalStateException("an earlier start of server " + id()
                + " ran with a clock that was ahead, at " + Instant.ofEpochMilli(newer) + "; restart this server");
        try {
            admission.prepareStartAbove(newer);
        } catch (IOException failed) {
            cause.addSuppressed(failed);
        }
        fatal.halt("the ensemble ignores the writes of this server process", cause);
    }

    /** This server as the requester of its own writes. */
    Owner owner() {
        return new Owner(id(), 0);
    }

    /** Checks that this release knows the format of the ensemble. */
    public FormatCheck formats() {
        return new FormatCheck(ProductVersion.release(), peers::announceExit);
    }

    /**
     * Asks the other servers whether this one may take part. A server without data waits until a majority answers, and one
     * that has lost data until the others have a leader.
     *
     * @param keys read those for the connections with the other servers, if any
     * @param requests answers the other servers
     * @param loops carry the connections with them
     * @param startupPorts answers four-letter commands while this server waits
     * @throws IOException when it must not take part, or cannot
     */
    public static Membership join(
            ServerConfig config,
            DataDirectory data,
            OwnData own,
            KeyFiles keys,
            PeerRequestHandler requests,
            EventLoops loops,
            FatalHandler fatal,
            RestartHandler restart,
            ProbePorts startupPorts)
            throws IOException {
        ListedServers listed =
                new ListedServers(config.ensemble().members(), config.ensemble().reconfigEnabled());
        PublishedAddresses published = new PublishedAddresses(data.root());
        RaftSettings raft = MembershipFactory.raft(config, RecordFile.serverAt(data.root()), data.log(), keys);
        new UnusedStandalone(data, raft, own).renew();
        RecordFile recordFile = new RecordFile(data.root(), data.log(), raft.cluster(), raft.serverId());
        EarlierFiles.convert(recordFile, raft.logDirectory());
        Admission admission = new Admission(
                recordFile,
                diskOf(raft, own),
                new AdmissionHost(
                        raft,
                        AdmissionHost.options(config, own.isKnownToBeNew()),
                        listed,
                        published,
                        own,
                        fatal,
                        restart));
        if (own.logCorruption().isPresent()) {
            admission.logIsCorrupt(own.logCorruption().get());
        }
        requests.begin(admission);
        SnapshotFiles snapshots = SnapshotFiles.open(data.checkpoints());
        PeerChannel peers =
                new PeerChannel(MembershipFactory.peers(config, raft), admission, snapshots, requests, loops, fatal);
        ListedFile file = new ListedFile(config.ensemble(), listed, peers::listedAre);
        try (startupPorts) {
            OwnAddress.review(config.ensemble());
            peers.start();
            admission.start(peers);
            awaitRaft(admission, file, startupPorts);
            return new Membership(
                    MembershipFactory.withLines(raft.with(peers::raftAddressOf), listed.listed(), own.isKnownToBeNew()),
                    listed,
                    file,
                    published,
                    snapshots,
                    peers,
                    admission);
        } catch (IOException | RuntimeException | Error failed) {
            admission.close();
            peers.close();
            throw failed;
        } catch (InterruptedException stopped) {
            admission.close();
            peers.close();
            Thread.currentThread().interrupt();
            throw new IOException("the start was interrupted while this server waited for its ensemble", stopped);
        }
    }

    private static void awaitRaft(Admission admission, ListedFile file, ProbePorts startupPorts)
            throws IOException, InterruptedException {
        if (admission.mayWait() && !admission.settings().isStandalone()) {
            startupPorts.open();
        }
        while (!admission.awaitRaft(LINES_MS)) {
            file.follow();
        }
    }

    private static LocalFacts.Disk diskOf(RaftSettings raft, OwnData own) throws IOException {
        return new LocalFacts.Disk(
                RaftNode.logContent(raft),
                termOf(raft),
                own.soundPosition().orElse(LogPosition.START),
                own.clusterId());
    }

    private static long termOf(RaftSettings raft) throws IOException {
        try {
            return RaftNode.storedTerm(raft);
        } catch (DamagedLogException corrupt) {
            // The start of Raft reports it, unless the file is set aside before.
            return 0;
        }
    }

    /** Returns the cluster ID of a state. */
    public static long clusterIdOf(CoordinationMachine state) {
        // In this order: an ID that precedes the first transaction must not be missed.
        boolean isUsed = state.position().zxid() > 0;
        return Math.max(state.metadata().clusterId(), isUsed ? ClusterId.UNNAMED : ClusterId.NONE);
    }

    /** Ends the admission, and closes the connections. After Raft has stopped. */
    public void close() {
        admission.close();
        peers.close();
    }
}
