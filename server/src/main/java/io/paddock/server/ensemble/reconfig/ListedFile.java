package io.paddock.server.ensemble.reconfig;

import io.paddock.raft.RaftMember;
import io.paddock.raft.RaftNode;
import io.paddock.server.config.ConfigException;
import io.paddock.server.config.EnsembleMember;
import io.paddock.server.config.EnsembleSettings;
import io.paddock.server.config.MemberFile;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the {@code server.N} lines again while the server runs, unless clients change the members. {@link
 * ListedMembers} decides when the ensemble follows. Guarded by this; waits for the disk.
 */
public final class ListedFile {
    private static final Logger LOG = LoggerFactory.getLogger(ListedFile.class);

    private final EnsembleSettings settings;
    private final MemberFile file;
    private final ListedServers servers;
    private final Consumer<List<RaftMember>> listener;
    /** A text counts when it is read twice in a row, because a program may be writing the file. */
    private String lastRead = "";

    private String lastTaken = "";
    private String lastWarning = "";

    /**
     * The lines whose addresses stay until the next start, by id: those of this start, and later ones that the membership has
     * confirmed. Only the membership removes one, so no passing state of the file has a lasting effect.
     */
    private final Map<Integer, EnsembleMember> settled = new HashMap<>();

    /** @param listener gets each new list */
    public ListedFile(EnsembleSettings settings, ListedServers servers, Consumer<List<RaftMember>> listener) {
        this.settings = settings;
        this.file = settings.memberFile();
        this.servers = servers;
        this.listener = listener;
        servers.listed().forEach(line -> settled.put(line.id(), line));
    }

    /** Like {@link #follow()} once Raft runs. A server that is not a member yet then gets a corrected address at once. */
    public synchronized void follow(RaftNode raft) {
        if (raft.isRunning() && !settings.isStandalone()) {
            membersAre(raft.members());
        }
        follow();
    }

    /** Takes the lines of the file if they have changed. Keeps the previous ones if they are invalid. */
    public synchronized void follow() {
        if (settings.isStandalone() || !servers.areBinding() || file.equals(MemberFile.NONE)) {
            return;
        }
        try {
            String text = file.read();
            if (text.equals(lastRead) && !text.equals(lastTaken)) {
                take(file.membersIn(text));
                lastTaken = text;
            }
            lastRead = text;
        } catch (NoSuchFileException gone) {
            LOG.debug("{} is missing", file.path(), gone);
        } catch (IOException | ConfigException failed) {
            warn(failed.getMessage());
        }
    }

    synchronized void membersAre(List<RaftMember> members) {
        Map<Integer, RaftMember> byId = RaftMembers.byId(members);
        settled.keySet().removeIf(id -> id != settings.serverId() && !byId.containsKey(id));
        for (EnsembleMember line : servers.listed()) {
            RaftMember member = byId.get(line.id());
            if (member != null && !settled.containsKey(line.id()) && confirms(member, line)) {
                settled.put(line.id(), line);
            }
        }
    }

    private static boolean confirms(RaftMember member, EnsembleMember line) {
        RaftMember listed = RaftMembers.raft(line);
        return member.isAtSameAddressesAs(listed)
                && (line.clientAddress().isNone()
                        || line.clientAddress()
                                .equals(RaftMembers.written(member).clientAddress()));
    }

    private void take(List<EnsembleMember> read) {
        int votersMin = settings.standaloneEnabled() ? 2 : 1;
        if (RaftMember.voters(RaftMembers.raft(read)).size() < votersMin) {
            warn("a running ensemble needs two voters, or one with standaloneEnabled=false");
            return;
        }
        lastWarning = "";
        List<EnsembleMember> lines = new ArrayList<>();
        read.forEach(line -> lines.add(withAddressesInUse(line)));
        if (!lines.equals(read)) {
            LOG.info("{} has new addresses, which this server uses after its next start", file.path());
        }
        if (!lines.equals(servers.listed())) {
            servers.replace(lines);
            listener.accept(RaftMembers.raft(lines));
            LOG.info("{} has changed: it lists servers {}", file.path(), RaftMember.roster(RaftMembers.raft(lines)));
        }
    }

    private EnsembleMember withAddressesInUse(EnsembleMember line) {
        return settled.getOrDefault(line.id(), line).withVoteOf(line);
    }

    private void warn(String cause) {
        if (!lastWarning.equals(cause)) {
            lastWarning = String.valueOf(cause);
            LOG.warn(
                    "this server keeps its previous server.N lines and ignores those in {}: {}"
                            + " (correct the file before the next start)",
                    file.path(),
                    cause);
        }
    }
}
