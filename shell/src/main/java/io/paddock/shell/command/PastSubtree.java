package io.paddock.shell.command;

import io.paddock.past.Moment;
import io.paddock.past.PastQuery;
import io.paddock.past.PastRecord;
import io.paddock.past.PastStatus;
import io.paddock.provision.Markers;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.SavedZnodes;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.outcome.KeeperFailures;
import io.paddock.shell.session.ClientTree;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/**
 * The znodes that a server has returned from its past.
 *
 * @param znodes those in the subtree, parents first
 * @param listed the paths of a listing, in any order
 * @param markers the markers of that time, in the subtree and above it
 * @param numbers the highest next sequence number of each znode that was deleted later
 */
public record PastSubtree(
        PastStatus status,
        NavigableMap<String, FetchedZnode> znodes,
        List<String> listed,
        Markers markers,
        Map<String, Integer> numbers) {
    /** Fails if the query asks for a znode that did not exist. */
    public static PastSubtree read(Invocation call, ZooKeeper client, PastQuery query)
            throws KeeperException, InterruptedException {
        NavigableMap<String, FetchedZnode> znodes = new TreeMap<>(ZnodePaths.ORDER);
        List<String> listed = new ArrayList<>();
        Map<String, Integer> numbers = new HashMap<>();
        PastStatus status = new PastRequest(call, client).run(query, (path, record) -> {
            if (record instanceof PastRecord.Found found) {
                znodes.put(path, SavedZnodes.fetched(path, found.znode(), found.children()));
            } else if (record instanceof PastRecord.Sequence sequence) {
                numbers.merge(path, sequence.next(), Math::max);
            } else {
                listed.add(path);
            }
        });
        if (query.kind().hasZnodes() && !znodes.containsKey(query.path())) {
            throw KeeperFailures.of(KeeperException.create(KeeperException.Code.NONODE, query.path()))
                    .withMessage("Node did not exist at " + PastRequest.inWords(status.zxid(), status.timeMs()) + ": "
                            + query.path());
        }
        Markers markers = Markers.of(znodes.values());
        znodes.keySet().removeIf(path -> !ZnodePaths.isWithin(query.path(), path));
        return new PastSubtree(status, znodes, listed, markers, numbers);
    }

    /** Reads a whole subtree. Its secrets include those that the present markers above it list. */
    public static PastSubtree of(Invocation call, Place place, Moment at) throws KeeperException, InterruptedException {
        PastSubtree past = read(call, place.zooKeeper(), new PastQuery(PastQuery.Kind.TREE, place.path(), at));
        past.markers.andAbove(new ClientTree(place.zooKeeper()), place.path());
        return past;
    }

    public FetchedZnode root() {
        return znodes.firstEntry().getValue();
    }
}
