package io.paddock.shell.command.provision;

import io.paddock.provision.Marker;
import io.paddock.provision.Markers;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.Place;
import io.paddock.shell.command.Subtree;
import io.paddock.shell.session.Detail;
import io.paddock.shell.session.ShellSession;
import io.paddock.shell.session.SubtreeReader;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Stat;

/**
 * Reads the source of a mirror: everything at first, and then the changed parts. Only for the thread that runs
 * commands.
 *
 * <p>Two changes fire no watch: a new ACL, and a new znode that this client may not read. A sweep finds both by
 * comparing stats. It runs at a limited rate, and only if the source has applied a write since the last one began.
 */
final class MirrorSource {
    private static final long SWEEP_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final int SWEEP_ZNODES_MAX = 500;

    /** Differs from the stat of every znode that a client has created. */
    private static final Stat NEVER_LISTED = new Stat();

    private final Invocation call;
    private final Place from;
    private final MirrorWatch watch;

    /** Each znode with its stat when its children were last listed. With one-shot watches, each one is watched. */
    private final NavigableMap<String, Stat> known = new TreeMap<>();

    private final Map<String, FetchedZnode> markers = new TreeMap<>();

    /** The last path that the current sweep has checked; empty between sweeps. */
    private String sweptPath = "";

    private long sweptZxid;
    private long sweepAtNanos;

    /**
     * A part of the source.
     *
     * @param paths the paths that were read, relative to the root; with each path, all those above it
     * @param znodes the znodes that exist at these paths
     * @param markers all markers in the source
     */
    record Part(List<String> paths, Collection<FetchedZnode> znodes, Collection<FetchedZnode> markers) {}

    MirrorSource(Invocation call, Place from, MirrorWatch watch) {
        this.call = call;
        this.from = from;
        this.watch = watch;
    }

    static boolean isMirrored(String path) {
        return !ZnodePaths.isWithin("/zookeeper", path);
    }

    /** Reads everything for a mirror that does not follow changes. */
    static Collection<FetchedZnode> readOnce(Invocation call, Place from) throws KeeperException, InterruptedException {
        return Subtree.read(call, from.zooKeeper(), from.path(), Detail.ALL, MirrorSource::isMirrored)
                .values();
    }

    Collection<FetchedZnode> readAll() throws KeeperException, InterruptedException {
        sweptZxid = ShellSession.zxid(from.zooKeeper(), from.path());
        Collection<FetchedZnode> all;
        try {
            all = listingReader(any -> true, count -> call.output().progress("Read " + count + " znodes"))
                    .read(from.path())
                    .values();
        } finally {
            call.output().endProgress();
        }
        all.forEach(znode -> known.put(znode.path(), znode.stat()));
        all.stream().filter(znode -> isMarker(znode.path())).forEach(znode -> markers.put(znode.path(), znode));
        sweepAtNanos = System.nanoTime() + SWEEP_PAUSE_NANOS;
        return all;
    }

    /** Reads the znodes that events and the sweep have reported, and those above them. */
    Part readPart(Set<String> changed, Set<String> swept) throws KeeperException, InterruptedException {
        // A persistent watch names each new znode. Otherwise, only the list of its parent's children shows it.
        Set<String> listed = new TreeSet<>(swept);
        if (watch.oneShotWatcher().isPresent()) {
            listed.addAll(changed);
        }
        NavigableMap<String, FetchedZnode> found = listingReader(
                        path -> !known.containsKey(path) && !listed.contains(path), count -> {})
                .withoutPages()
                .readSubtrees(listed);
        listed.addAll(found.keySet());
        Set<String> paths = new HashSet<>(changed);
        paths.addAll(listed);
        paths.addAll(updateMarkers(paths));
        paths = ZnodePaths.withThoseAbove(paths);
        paths.removeIf(path -> !ZnodePaths.isWithin(from.path(), path));
        found.putAll(reader(Detail.ALL)
                .readEach(paths.stream().filter(path -> !listed.contains(path)).toList()));
        if (!found.containsKey(from.path())) {
            throw KeeperException.create(KeeperException.Code.NONODE, from.path());
        }
        removeOrphans(found);
        for (String path : paths) {
            if (!found.containsKey(path)) {
                known.remove(path);
            } else if (listed.contains(path)) {
                known.put(path, found.get(path).stat());
            } else if (changed.contains(path)) {
                known.putIfAbsent(path, NEVER_LISTED);
            }
        }
        List<String> relative = paths.stream()
                .sorted(ZnodePaths.ORDER)
                .map(path -> ZnodePaths.relative(from.path(), path))
                .toList();
        return new Part(relative, found.values(), List.copyOf(markers.values()));
    }

    /** Reads the markers among these paths. Returns the znodes that were or have become secrets through them. */
    private List<String> updateMarkers(Set<String> paths) throws KeeperException, InterruptedException {
        List<String> changed = paths.stream().filter(MirrorSource::isMarker).toList();
        Map<String, FetchedZnode> current = reader(Detail.DATA).readEach(changed);
        List<FetchedZnode> versions = new ArrayList<>(current.values());
        changed.stream().filter(markers::containsKey).map(markers::get).forEach(versions::add);
        changed.forEach(markers::remove);
        markers.putAll(current);
        return Markers.of(versions).secrets().stream()
                .filter(known::containsKey)
                .toList();
    }

    /** A znode whose parent was missing has changed between the two reads, so another event follows. */
    private void removeOrphans(NavigableMap<String, FetchedZnode> found) {
        for (String path : List.copyOf(found.keySet())) {
            if (!path.equals(from.path()) && !found.containsKey(ZnodePaths.parent(path))) {
                found.remove(path);
            }
        }
    }

    long nanosUntilSweep() {
        return sweepAtNanos - System.nanoTime();
    }

    /** Continues the sweep if its pause is over. Returns the znodes whose stat has changed. */
    Set<String> sweepIfDue() throws KeeperException, InterruptedException {
        if (nanosUntilSweep() > 0) {
            return new HashSet<>();
        }
        sweepAtNanos = System.nanoTime() + SWEEP_PAUSE_NANOS;
        if (sweptPath.isEmpty()) {
            long zxid = ShellSession.zxid(from.zooKeeper(), from.path());
            if (zxid == sweptZxid) {
                return new HashSet<>();
            }
            sweptZxid = zxid;
        }
        List<String> paths = known.tailMap(sweptPath, false).keySet().stream()
                .limit(SWEEP_ZNODES_MAX)
                .toList();
        sweptPath = paths.size() < SWEEP_ZNODES_MAX ? "" : paths.get(paths.size() - 1);
        Set<String> different = new HashSet<>(paths);
        for (FetchedZnode znode : reader(Detail.STAT).readEach(paths).values()) {
            if (znode.stat().equals(known.get(znode.path()))) {
                different.remove(znode.path());
            }
        }
        return different;
    }

    private SubtreeReader reader(Detail detail) throws InterruptedException {
        return new SubtreeReader(from.zooKeeper(), detail, MirrorSource::isMirrored, count -> {});
    }

    private SubtreeReader listingReader(Predicate<String> isWanted, IntConsumer progress) throws InterruptedException {
        SubtreeReader reader =
                new SubtreeReader(from.zooKeeper(), Detail.ALL, isWanted.and(MirrorSource::isMirrored), progress);
        return watch.oneShotWatcher().map(reader::watching).orElse(reader);
    }

    private static boolean isMarker(String path) {
        return ZnodePaths.name(path).equals(Marker.NAME);
    }
}
