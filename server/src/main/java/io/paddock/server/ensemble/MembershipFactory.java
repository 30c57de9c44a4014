package io.paddock.server.ensemble;

import io.paddock.raft.HostAddresses;
import io.paddock.raft.LogLimits;
import io.paddock.raft.PeerAuthentication;
import io.paddock.raft.PeerLocator;
import io.paddock.raft.PeerTls;
import io.paddock.raft.RaftMember;
import io.paddock.raft.RaftSettings;
import io.paddock.raft.RaftTimeouts;
import io.paddock.server.config.EnsembleMember;
import io.paddock.server.config.EnsembleSettings;
import io.paddock.server.config.PeerTlsSettings;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.config.TlsSettings;
import io.paddock.server.ensemble.address.AddressTable;
import io.paddock.server.ensemble.address.ClientPorts;
import io.paddock.server.ensemble.address.ServerAddress;
import io.paddock.server.ensemble.peer.PeerSettings;
import io.paddock.server.ensemble.reconfig.RaftMembers;
import io.paddock.server.security.auth.PeerSasl;
import io.paddock.server.security.tls.CurrentTls;
import io.paddock.server.security.tls.KeyFiles;
import io.paddock.server.security.tls.TlsMaterial;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** The settings of replication that follow from the configuration: members, addresses, and limits of the log. */
public final class MembershipFactory {

    /** Two segments of the log stay on the heap, which must not take much of a small one. */
    private static final int SEGMENTS_IN_THE_HEAP = 60;

    private static final int STANDALONE_ID = 1;
    private static final String LOOPBACK = "127.0.0.1";

    /** Room for the session and the identities of the client, which the log stores with each request. */
    private static final int ENVELOPE_BYTES = 1 << 20;

    private static final int ENTRY_HEADER_BYTES = 1 << 10;

    private MembershipFactory() {}

    /**
     * For {@link io.paddock.raft.RaftNode}.
     *
     * @param storedId the id in this server's data, if it has any. A standalone server takes it before the one in myid and ZooKeeper 3.9.5's default
     */
    public static RaftSettings raft(ServerConfig config, OptionalInt storedId, Path logDirectory, KeyFiles keys)
            throws IOException {
        EnsembleSettings ensemble = config.ensemble();
        RaftTimeouts timeouts = RaftTimeouts.ofTicks(ensemble.tickTimeMs(), ensemble.syncLimitTicks());
        int given = ensemble.serverId() == EnsembleSettings.NO_ID ? STANDALONE_ID : ensemble.serverId();
        int id = ensemble.isStandalone() ? storedId.orElse(given) : given;
        List<RaftMember> members = ensemble.isStandalone()
                ? List.of(new RaftMember(id, LOOPBACK, RaftMember.NO_PORT, RaftMember.NO_PORT, false, ""))
                : ensemble.members().stream().map(RaftMembers::raft).toList();
        String host = self(members, id).host();
        HostAddresses hosts = new HostAddresses();
        return new RaftSettings(
                id,
                ensemble.clusterName(),
                members,
                // A single server must not get the time-outs of one that remains alone: its list may grow.
                isReconfigurable(ensemble) || (!ensemble.isStandalone() && members.size() == 1),
                logDirectory,
                ensemble.quorumListenOnAllIps() ? "" : host,
                ensemble.isStandalone() ? timeouts.alone() : timeouts,
                logLimits(config),
                peerTls(config, keys, hosts),
                peerProof(config, members),
                PeerLocator.NONE,
                hosts);
    }

    /**
     * Returns the settings with the lines that this server has after its admission.
     *
     * @param isHurried whether the first election comes soon
     * @throws IOException if its own line was deleted meanwhile
     */
    static RaftSettings withLines(RaftSettings raft, List<EnsembleMember> lines, boolean isHurried) throws IOException {
        if (raft.self().raftPort() == RaftMember.NO_PORT) {
            return raft;
        }
        if (lines.stream().noneMatch(line -> line.id() == raft.serverId())) {
            throw new IOException("the line server." + raft.serverId() + " was deleted while this server waited");
        }
        return new RaftSettings(
                raft.serverId(),
                raft.cluster(),
                lines.stream().map(RaftMembers::raft).toList(),
                raft.reconfigurable(),
                raft.storageDirectory(),
                raft.bindHost(),
                isHurried ? raft.timeouts().hurried() : raft.timeouts(),
                raft.limits(),
                raft.tls(),
                raft.proof(),
                raft.locator(),
                raft.hosts());
    }

    private static PeerAuthentication peerProof(ServerConfig config, List<RaftMember> members) throws IOException {
        return config.ensemble().isStandalone()
                ? PeerAuthentication.NONE
                : PeerSasl.open(
                        config.peerAuth(),
                        config.auth().jaasFile(),
                        members.stream().map(RaftMember::host).toList());
    }

    private static Optional<PeerTls> peerTls(ServerConfig config, KeyFiles keys, HostAddresses hosts)
            throws IOException {
        if (config.peerTls().isNone()) {
            return Optional.empty();
        }
        TlsSettings settings = config.peerTls().tls();
        CurrentTls tls = keys.load(settings);
        PeerTls.ClientAuth clientAuth = switch (settings.clientAuth()) {
            case NEED -> PeerTls.ClientAuth.NEED;
            case WANT -> PeerTls.ClientAuth.WANT;
            case NONE -> PeerTls.ClientAuth.NONE;
        };
        return Optional.of(new PeerTls(
                () -> keysOf(tls.get(), hosts),
                settings.protocols(),
                settings.ciphers(),
                modeOf(config.peerTls()),
                clientAuth));
    }

    private static PeerTls.Mode modeOf(PeerTlsSettings settings) {
        if (settings.acceptsBoth()) {
            return settings.connectsWithTls() ? PeerTls.Mode.PREFERRED : PeerTls.Mode.ACCEPTED;
        }
        return PeerTls.Mode.REQUIRED;
    }

    private static PeerTls.Keys keysOf(TlsMaterial material, HostAddresses hosts) {
        return new PeerTls.Keys(material.key(), material.trustKnowing(hosts::namesAt));
    }

    private static boolean isReconfigurable(EnsembleSettings ensemble) {
        return ensemble.reconfigEnabled() && !ensemble.isStandalone();
    }

    private static LogLimits logLimits(ServerConfig config) {
        LogLimits usual = LogLimits.USUAL;
        long snapshotBytes = config.storage().snapshotLogBytes();
        return new LogLimits(
                entryBytesMax(config),
                snapshotBytes,
                usual.snapshotEntries(),
                Math.min(usual.retainedBytes(), snapshotBytes),
                config.storage().logEntriesKept(),
                (int) Math.min(
                        Math.min(usual.segmentBytes(), snapshotBytes),
                        Runtime.getRuntime().maxMemory() / SEGMENTS_IN_THE_HEAP));
    }

    /**
     * The longest possible entry. The last request of a batch and the last batch of an entry may exceed the limit, and texts may take twice as many
     * bytes as on the wire.
     */
    static int entryBytesMax(ServerConfig config) {
        int own = ENVELOPE_BYTES
                + 2 * config.requests().batchBytesMax()
                + 2 * config.limits().frameBytesMax();
        return Math.max(own, LogLimits.USUAL.entryBytesMax());
    }

    /** The longest batch of another server that fits into an entry together with one of this server. */
    public static int forwardedBytesMax(ServerConfig config) {
        return entryBytesMax(config) - config.requests().batchBytesMax() - ENTRY_HEADER_BYTES;
    }

    private static RaftMember self(List<RaftMember> members, int id) {
        return members.stream().filter(member -> member.id() == id).findFirst().orElseThrow();
    }

    /** For {@link io.paddock.server.ensemble.peer.PeerChannel}. */
    public static PeerSettings peers(ServerConfig config, RaftSettings raft) {
        RaftMember self = self(raft.members(), raft.serverId());
        ClientPorts clientPorts = config.ensemble().self().map(ClientPorts::of).orElse(ClientPorts.NONE);
        AddressTable.OwnLine own = new AddressTable.OwnLine(
                self.id(), ServerAddress.of(self), clientPorts, !isReconfigurable(config.ensemble()));
        return new PeerSettings(
                self.id(),
                raft.cluster(),
                raft.bindHost(),
                self.peerPort(),
                AddressTable.of(own, raft.members()),
                RaftMember.votes(raft.members()),
                isReconfigurable(config.ensemble()) ? "" : RaftMember.roster(raft.members()),
                Math.max(PeerSettings.FRAME_BYTES_MAX, entryBytesMax(config)),
                config.ensemble().syncLimitMs(),
                raft.timeouts().heartbeatMs(),
                raft.tls(),
                raft.proof(),
                raft.hosts());
    }
}
