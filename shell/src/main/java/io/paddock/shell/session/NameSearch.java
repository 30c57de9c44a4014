package io.paddock.shell.session;

import io.paddock.provision.tree.ZnodePaths;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/** Finds the children of a znode that can complete a typed name. Of many children, Paddock sends only those. */
public final class NameSearch {
    /** Below this number of children, one listing is quicker than the search in pages. */
    private static final int MANY = 2_000;

    private NameSearch() {}

    /** Like {@link #find}, but returns nothing after a failure or the timeout, because TAB has no place for a message. */
    static List<String> within(long timeoutMs, ZooKeeper client, String parent, String begin) {
        FutureTask<List<String>> search = new FutureTask<>(() -> find(client, parent, begin));
        Thread.ofPlatform().name("completion").daemon().start(search);
        try {
            return search.get(timeoutMs, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException failed) {
            return List.of();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return List.of();
        } finally {
            search.cancel(true);
        }
    }

    /** Returns the names with this beginning. If few children exist and none has it, returns all, because it may have a typo. */
    public static List<String> find(ZooKeeper client, String parent, String begin)
            throws KeeperException, InterruptedException {
        Stat stat = client.exists(parent, false);
        boolean isWide = stat != null && stat.getNumChildren() >= MANY;
        Optional<ServerExtension> pages = isWide ? ServerExtension.withPages(client) : Optional.empty();
        if (pages.isPresent()) {
            List<String> names = new ArrayList<>(pages.get().children(parent, begin));
            if (isChild(client, parent, begin)) {
                names.add(begin);
            }
            return names;
        }
        List<String> all = client.getChildren(parent, false);
        List<String> matching =
                all.stream().filter(name -> name.startsWith(begin)).toList();
        return matching.isEmpty() && !isWide ? all : matching;
    }

    private static boolean isChild(ZooKeeper client, String parent, String name) throws InterruptedException {
        try {
            return !name.isEmpty() && client.exists(ZnodePaths.child(parent, name), false) != null;
        } catch (KeeperException | IllegalArgumentException hiddenOrNoName) {
            return false;
        }
    }
}
