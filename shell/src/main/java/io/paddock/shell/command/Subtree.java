package io.paddock.shell.command;

import io.paddock.provision.Original;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.HiddenAcl;
import io.paddock.shell.session.Detail;
import io.paddock.shell.session.SubtreeReader;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.function.Predicate;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/** Reads a subtree for a command, and shows the progress. */
public final class Subtree {
    private Subtree() {}

    public static NavigableMap<String, FetchedZnode> read(
            Invocation call, ZooKeeper zooKeeper, String path, Detail detail)
            throws KeeperException, InterruptedException {
        return read(call, reader(call, zooKeeper, detail, any -> true), path);
    }

    public static NavigableMap<String, FetchedZnode> read(
            Invocation call, ZooKeeper zooKeeper, String path, Detail detail, Predicate<String> isWanted)
            throws KeeperException, InterruptedException {
        return read(call, reader(call, zooKeeper, detail, isWanted), path);
    }

    /** Reads with a {@link #reader}, and ends its progress. */
    public static NavigableMap<String, FetchedZnode> read(Invocation call, SubtreeReader reader, String path)
            throws KeeperException, InterruptedException {
        try {
            return reader.read(path);
        } finally {
            call.output().endProgress();
        }
    }

    /** Returns a reader that shows its progress. */
    public static SubtreeReader reader(
            Invocation call, ZooKeeper zooKeeper, Detail detail, Predicate<String> isWanted) {
        return new SubtreeReader(
                zooKeeper, detail, isWanted, count -> call.output().progress("Read " + count + " znodes"));
    }

    /**
     * Returns what a copy takes from the znodes, with open ACLs for {@code --open}, and prints what it lacks.
     *
     * @param wayOut the end of the message if the server hides a part of an ACL
     */
    public static List<FetchedZnode> original(Invocation call, Collection<FetchedZnode> read, String wayOut) {
        Original original = call.has("--open") ? Original.of(read).opened() : Original.of(read);
        HiddenAcl.refuse(original.znodes(), wayOut);
        original.remarks().forEach(call.output()::remark);
        return original.znodes();
    }
}
