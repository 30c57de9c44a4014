package io.paddock.shell.session;

import io.paddock.shell.line.CommandLineText;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The changes of one command in one tree, in constant memory. Guarded by the {@link WriteGate}. */
final class WriteSummary {
    /** @param root the closest znode that contains all */
    private record Group(long count, String root) {
        Group and(Group other) {
            return new Group(count + other.count, WorkingPath.commonAncestor(root, other.root));
        }

        String text() {
            return count == 1 ? root : count + " znodes at or below " + root;
        }
    }

    private final Map<Write.Kind, Group> groups = new EnumMap<>(Write.Kind.class);
    private long firstZxid = Long.MAX_VALUE;

    void add(List<Write> writes, long zxid) {
        firstZxid = Math.min(firstZxid, zxid);
        for (Write write : writes) {
            // Raising a sequence number is a part of creating its znode.
            if (!write.path().startsWith(ServerExtension.SEQUENCE)) {
                groups.merge(write.kind(), new Group(1, write.path()), Group::and);
            }
        }
    }

    /** Returns the changes as a clause. */
    String text() {
        return groups.entrySet().stream()
                .map(group -> group.getKey().describe(group.getValue().text()))
                .collect(Collectors.joining(", "));
    }

    /** Returns how to undo the changes. */
    Optional<String> remedy() {
        if (groups.keySet().equals(Set.of(Write.Kind.CREATE))) {
            return Optional.of("Nothing was overwritten; 'rm' deletes the new znodes.");
        }
        return restoreCommand()
                .map(command -> "ZooKeeper needs a backup to undo that. On Paddock, an operator can run: " + command);
    }

    private Optional<String> restoreCommand() {
        return Stream.of(Write.Kind.SET, Write.Kind.ACL, Write.Kind.DELETE, Write.Kind.DELETE_TREE)
                .filter(groups::containsKey)
                .map(kind -> groups.get(kind).root())
                .filter(root -> !(root + "/").startsWith("/zookeeper/"))
                .reduce(WorkingPath::commonAncestor)
                .map(root -> "restore " + CommandLineText.quoted(root) + " --before 0x" + Long.toHexString(firstZxid)
                        + (root.equals("/") ? " --whole-tree" : "")
                        + (groups.containsKey(Write.Kind.ACL) ? " --acls" : ""));
    }
}
