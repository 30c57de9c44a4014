package io.paddock.server.ensemble;

import io.paddock.raft.FatalHandler;
import io.paddock.raft.LogPosition;
import io.paddock.raft.RaftNode;
import io.paddock.raft.RaftSettings;
import io.paddock.raft.SnapshotFiles;
import io.paddock.raft.StartMode;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.ensemble.peer.AdmissionRules;
import io.paddock.server.ensemble.peer.IdentityMarker;
import io.paddock.server.ensemble.peer.PeerChannel;
import io.paddock.server.ensemble.reconfig.ListedFile;
import io.paddock.server.ensemble.reconfig.ListedServers;
import io.paddock.server.ensemble.replica.FormatCheck;
import io.paddock.server.process.EventLoops;
import io.paddock.server.process.ProductVersion;
import io.paddock.server.process.RestartHandler;
import io.paddock.server.security.tls.KeyFiles;
import io.paddock.server.storage.DataDirectory;
import io.paddock.session.Owner;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;

/**
 * The result of joining the ensemble: the other servers accept this one and know its incarnation.
 *
 * @param raft how it replicates
 * @param listed where its configuration finds the servers
 * @param listedFile keeps {@code listed} up to date
 * @param snapshots its checkpoints
 * @param peers the channel to the others, open
 * @param identity the file that identifies this server and this start
 * @param mode whether it founds the ensemble or joins it
 * @param hasLog whether it starts with a log
 */
public record Membership(
        RaftSettings raft,
        ListedServers listed,
        ListedFile listedFile,
        SnapshotFiles snapshots,
        PeerChannel peers,
        IdentityMarker identity,
        StartMode mode,
        boolean hasLog) {

    /** The facts about the data of this server that admission needs. */
    public interface OwnData {
        /** Returns the last entry in the store, which is {@link LogPosition#START} for a new one. Empty if no store is sound. */
        Optional<LogPosition> soundPosition();

        /** Whether an earlier start found the log corrupt, and it is not set aside yet. */
        boolean isLogDamaged();

        /** See {@link AdmissionRules#isKnownToBeNew}. */
        boolean isKnownToBeNew();
    }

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
        return identity.incarnation();
    }

    /**
     * Stops this server because the log contains a {@code newer} incarnation of it. Joining cannot find that out if the
     * server was removed in between, because then the others have forgotten it.
     */
    void stopOutdated(long newer, FatalHandler fatal) {
        IllegalStateException cause = new IllegalStateException("an earlier start of server " + id()
                + " ran with a clock that was ahead, at " + Instant.ofEpochMilli(newer) + "; restart this server");
        try {
            identity.prepareStartAbove(newer);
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
        ListedServers listed = ListedServers.open(
                data.root(), config.ensemble().members(), config.ensemble().reconfigEnabled());
        RaftSettings raft =
                MembershipPlan.raft(config, IdentityMarker.serverAt(data.root()), data.log(), keys, listed.moved());
        boolean hasHistory = RaftNode.hasHistory(raft);
        IdentityMarker identity = IdentityMarker.open(
                data.root(), config.ensemble().clusterName(), raft.serverId(), System.currentTimeMillis());
        requests.begin(identity, hasHistory);
        SnapshotFiles snapshots = SnapshotFiles.open(data.checkpoints());
        PeerChannel peers = new PeerChannel(
                MembershipPlan.peers(config, raft), identity, data.root(), snapshots, requests, loops, fatal, restart);
        listed.takeOwnHostFrom(peers::ownHost);
        ListedFile file = new ListedFile(config.ensemble(), listed, peers::listedAre);
        try (startupPorts) {
            OwnAddress.review(config.ensemble());
            peers.start();
            boolean hasLog = hasHistory && !own.isLogDamaged();
            boolean mayWait = !hasLog
                    || identity.previousIncarnation() == 0
                    || identity.loss().isPresent();
            if (mayWait && !config.ensemble().isStandalone()) {
                startupPorts.open();
            }
            StartMode admitted = peers.admit(
                    hasLog,
                    new AdmissionRules(
                            config.storage().allowsWipedServer(),
                            config.ensemble().foundsWithAll(),
                            own.isKnownToBeNew(),
                            file::follow));
            StartMode mode = config.ensemble().startsAlone() ? StartMode.ALONE : admitted;
            return new Membership(
                    MembershipPlan.withLines(raft, listed.listed(), own.isKnownToBeNew()),
                    listed,
                    file,
                    snapshots,
                    peers,
                    identity,
                    mode,
                    hasLog);
        } catch (IOException | RuntimeException | Error failed) {
            peers.close();
            throw failed;
        } catch (InterruptedException stopped) {
            peers.close();
            Thread.currentThread().interrupt();
            throw new IOException("the start was interrupted while this server waited for its ensemble", stopped);
        }
    }
}
