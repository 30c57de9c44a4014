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
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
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
    private IntPredicate isMember = server -> true;

    /** @param listener gets each new list */
    public ListedFile(EnsembleSettings settings, ListedServers servers, Consumer<List<RaftMember>> listener) {
        this.settings = settings;
        this.file = settings.memberFile();
        this.servers = servers;
        this.listener = listener;
    }

    /** Like {@link #follow()} once Raft runs. A server that is not a member yet then gets a corrected address at once. */
    public synchronized void follow(RaftNode raft) {
        isMember = server -> !raft.isRunning() || raft.members().stream().anyMatch(member -> member.id() == server);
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

    private void take(List<EnsembleMember> read) throws IOException {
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
            servers.add(lines);
            listener.accept(RaftMembers.raft(lines));
            LOG.info("{} has changed: it lists servers {}", file.path(), RaftMember.roster(RaftMembers.raft(lines)));
        }
    }

    private EnsembleMember withAddressesInUse(EnsembleMember line) {
        Optional<EnsembleMember> inUse = servers.listed().stream()
                .filter(known -> known.id() == line.id())
                .filter(known -> known.id() == settings.serverId() || isMember.test(known.id()))
                .findFirst();
        return inUse.map(known -> known.withVoteOf(line)).orElse(line);
    }

    private void warn(String cause) {
        if (!lastWarning.equals(cause)) {
            lastWarning = String.valueOf(cause);
            LOG.warn("this server keeps its previous server.N lines and ignores those in {}: {}", file.path(), cause);
        }
    }
}
