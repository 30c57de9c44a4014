package io.paddock.shell.session;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.proto.CheckVersionRequest;

/**
 * One change that a request asks for.
 *
 * @param path the znode, below the chroot
 */
record Write(Kind kind, String path) {
    /** The kinds of changes, each with the words for a report. */
    enum Kind {
        CREATE("created %s"),
        SET("changed the data of %s"),
        ACL("changed the ACL of %s"),
        DELETE("deleted %s"),
        DELETE_TREE("deleted %s with all descendants"),
        MEMBERSHIP("changed the membership in %s");

        private final String words;

        Kind(String words) {
            this.words = words;
        }

        String describe(String znodes) {
            return words.replace("%s", znodes);
        }
    }

    /** Returns the changes of a transaction. It has none if two of its checks contradict each other. */
    static List<Write> of(Iterable<Op> ops) {
        List<Write> writes = new ArrayList<>();
        Map<String, Integer> checked = new HashMap<>();
        for (Op op : ops) {
            if (op.toRequestRecord() instanceof CheckVersionRequest check) {
                int version = check.getVersion();
                if (version >= 0 && checked.computeIfAbsent(op.getPath(), path -> version) != version) {
                    return new ArrayList<>();
                }
            } else if (op.getKind() != Op.OpKind.READ) {
                // A write between two checks may explain their difference.
                checked.clear();
                writes.add(new Write(kindOf(op), op.getPath()));
            }
        }
        return writes;
    }

    private static Kind kindOf(Op op) {
        return switch (op.getType()) {
            case ZooDefs.OpCode.setData -> Kind.SET;
            case ZooDefs.OpCode.delete -> Kind.DELETE;
            default -> Kind.CREATE;
        };
    }
}
