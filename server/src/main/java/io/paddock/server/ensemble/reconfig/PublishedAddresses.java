package io.paddock.server.ensemble.reconfig;

import io.paddock.raft.RaftMember;
import io.paddock.server.ensemble.address.ServerAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The addresses of an ensemble that may still return to release 0.7.0. Its membership keeps the address with which a server
 * has joined, so only {@code /zookeeper/config} shows a move. This class has no effect from format 9 on. Thread-safe.
 */
public final class PublishedAddresses {
    /** Release 0.7.0 infers moves from this list of its earlier lines, and needs it after a downgrade. */
    private static final String EARLIER_LINES = "listed-servers";

    private final Path dataDirectory;
    private volatile Map<Integer, RaftMember> published = Map.of();
    private volatile boolean hasEnded;

    /** Creates the addresses of an empty znode. */
    public PublishedAddresses(Path dataDirectory) {
        this.dataDirectory = dataDirectory;
    }

    /** Takes the addresses from the znode. Waits for the disk. */
    public void follow(ConfigNode config) {
        published = RaftMembers.byId(RaftMembers.raft(config.read().ensemble().members()));
    }

    /** Called once the log has the addresses. Waits for the disk. */
    public void end() {
        if (!hasEnded) {
            hasEnded = true;
            published = Map.of();
            try {
                Files.deleteIfExists(dataDirectory.resolve(EARLIER_LINES));
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }
    }

    /** Returns members of the log at their published addresses. Does not block. */
    public List<RaftMember> applyTo(List<RaftMember> members) {
        return members.stream().map(this::applyTo).toList();
    }

    private RaftMember applyTo(RaftMember member) {
        RaftMember line = published.get(member.id());
        return line == null || member.raftPort() == RaftMember.NO_PORT
                ? member
                : ServerAddress.of(line).applyTo(member);
    }
}
