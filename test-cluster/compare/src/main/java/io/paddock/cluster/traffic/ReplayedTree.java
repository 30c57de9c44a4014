package io.paddock.cluster.traffic;

import io.paddock.cluster.script.Operation;
import io.paddock.cluster.script.OperationKind;
import io.paddock.cluster.script.Quoting;
import io.paddock.cluster.script.Value;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.apache.zookeeper.KeeperException.Code;

/**
 * Translates recorded requests for the tree of a replay, which differs from the original in two ways. The copy of a znode
 * that existed before the recording starts with version 0 and sequence number 0. And nothing there deletes containers, TTL
 * znodes or the ephemerals of other clients. All paths are words of a script. Owned by one thread at a time.
 */
final class ReplayedTree {
    private static final Map<String, String> FLAGS_WITHOUT_SEQUENCE = Map.of("2", "0", "3", "1", "6", "5");

    /** The znodes that may vanish without a request. Clients cannot recognize a container, so all copies are among them. */
    private final NavigableMap<String, Start> znodes = new TreeMap<>();

    /** The counters of an original znode at the time of its copy. */
    record Start(int version, int cversion, int aversion) {
        static final Start NEW = new Start(0, 0, 0);
    }

    /**
     * A request for the replay.
     *
     * @param vanished the znodes to delete before it, because its reply proves that they were gone; children first
     */
    record Translation(List<String> vanished, Operation operation) {}

    void addCopy(String path, Start start) {
        znodes.put(path, start);
    }

    /** Takes requests in the order in which they took effect, each with the decoded reply if it is a write. */
    Translation translate(Operation operation, int outcome, List<Value> reply) {
        List<String> vanished = new ArrayList<>();
        Iterator<String> created = reply.stream()
                .filter(value -> value.name().endsWith("path"))
                .map(Value::text)
                .iterator();
        if (outcome == Code.NONODE.intValue() && operation.has("path")) {
            String path = operation.argument("path");
            remove(operation.kind().isCreate() ? parent(path) : path, vanished);
        }
        Operation translated = operation.map(part -> {
            Operation counted = part.has("version") ? withVersionOfCopy(part) : part;
            if (outcome == 0 && part.kind() == OperationKind.DELETE) {
                znodes.remove(part.argument("path"));
                remove(part.argument("path"), vanished);
            }
            return part.kind().isCreate() && created.hasNext() ? create(part, created.next(), vanished) : counted;
        });
        return new Translation(vanished, translated);
    }

    private Operation withVersionOfCopy(Operation operation) {
        Start start = znodes.getOrDefault(operation.argument("path"), Start.NEW);
        int first = operation.kind() == OperationKind.SET_ACL ? start.aversion() : start.version();
        int version = Integer.parseInt(operation.argument("version"));
        if (version == -1) {
            return operation;
        }
        return operation.with("version", Integer.toString(version >= first ? version - first : Integer.MAX_VALUE));
    }

    private Operation create(Operation create, String createdPath, List<String> vanished) {
        String flags = create.argument("flags");
        boolean isSequential = FLAGS_WITHOUT_SEQUENCE.containsKey(flags);
        String path = Quoting.belowRoot(Quoting.unquoted(createdPath));
        remove(path, vanished);
        if (create.kind() == OperationKind.CREATE_CONTAINER || create.kind() == OperationKind.CREATE_TTL) {
            znodes.put(path, Start.NEW);
        }
        // The root of a replay has counted the copy of /zookeeper.
        boolean countsAlike = !parent(path).equals("$")
                && znodes.getOrDefault(parent(path), Start.NEW).cversion() == 0;
        return isSequential && !countsAlike
                ? create.with("path", path).with("flags", FLAGS_WITHOUT_SEQUENCE.get(flags))
                : create;
    }

    private void remove(String path, List<String> vanished) {
        // The character 0 follows the slash.
        NavigableMap<String, Start> below = znodes.subMap(path + "/", true, path + "0", false);
        vanished.addAll(below.descendingKeySet());
        below.clear();
        if (znodes.remove(path) != null) {
            vanished.add(path);
        }
    }

    private static String parent(String path) {
        return path.substring(0, Math.max(0, path.lastIndexOf('/')));
    }
}
