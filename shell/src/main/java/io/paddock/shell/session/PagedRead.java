package io.paddock.shell.session;

import io.paddock.backupfile.SavedAclEntry;
import io.paddock.provision.tree.Content;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.ZnodeKind;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.subtree.SubtreePage;
import io.paddock.subtree.SubtreeRecord;
import io.paddock.subtree.SubtreeRecords;
import io.paddock.subtree.SubtreeRequest;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.stream.Collectors;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;

/** Reads a subtree as of one zxid, in the pages that Paddock offers at a reserved path. Used by one thread. */
final class PagedRead {

    /** A server ends a reading early only after a rare event, such as a restore. */
    private static final int ATTEMPTS_MAX = 3;

    /** A znode in a page costs about a tenth of a single request. */
    private static final int SCANNED_FOR_EACH = 10;

    /** For fewer children of one parent, single requests are as fast as a page. */
    static final int MANY_SIBLINGS = 50;

    private final SizeCheckingClient client;
    private final Wanted wanted;
    private final int pageBytes;
    private final int chrootLength;

    private List<SavedAclEntry> lastEntries = List.of();
    private List<ACL> lastAcl = List.of();

    private PagedRead(SizeCheckingClient client, Wanted wanted, int pageBytes) {
        this.client = client;
        this.wanted = wanted;
        this.pageBytes = pageBytes;
        String chroot = client.serverPath("/");
        this.chrootLength = chroot.equals("/") ? 0 : chroot.length();
    }

    /** Returns nothing if the server does not offer pages. */
    static Optional<PagedRead> offeredTo(ZooKeeper zooKeeper, Wanted wanted)
            throws KeeperException, InterruptedException {
        return Optional.ofNullable(ServerExtension.features(zooKeeper).get(SubtreeRequest.FEATURE))
                .map(bytes -> Math.min(ServerExtension.replyBytesMax(zooKeeper) / 2, Integer.parseInt(bytes)))
                .map(bytes -> new PagedRead((SizeCheckingClient) zooKeeper, wanted, bytes));
    }

    /** Returns the znodes of a subtree, none if its root is missing, or nothing if single requests must read it. */
    Optional<NavigableMap<String, FetchedZnode>> subtree(String root) throws KeeperException, InterruptedException {
        for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
            Optional<Reading> reading = begin(root, wanted.depthMax());
            if (reading.isEmpty()) {
                return Optional.empty();
            }
            Collector found = new Collector(root);
            if (collect(reading.get(), found)) {
                for (String path : found.closed) {
                    if (!wanted.skipsClosed().test(path)) {
                        throw KeeperException.create(KeeperException.Code.NOAUTH, path);
                    }
                }
                return Optional.of(FetchedZnode.byPath(found.znodes));
            }
        }
        throw ShellFailure.refused("The server has ended the reading of " + root + " " + ATTEMPTS_MAX
                + " times before its last page. It does so if a client has too many readings, or needs more than 15 minutes;"
                + " try again, or read a smaller subtree");
    }

    /** Returns false if the server has ended the reading. */
    private boolean collect(Reading reading, Collector found) throws KeeperException, InterruptedException {
        while (reading.hasNext()) {
            reading.next(found.unwanted).forEach(found::add);
            if (found.heapBytes > wanted.heapBytesMax()) {
                reading.end();
                throw new Wanted.TooLarge();
            }
            wanted.progress().accept(found.znodes.size());
        }
        return !reading.isLost;
    }

    /** Returns those of many znodes that a short scan of their common subtree finds. The others may exist too. */
    NavigableMap<String, FetchedZnode> some(Collection<String> paths) throws KeeperException, InterruptedException {
        String root = paths.iterator().next();
        int deepest = 0;
        for (String path : paths) {
            while (!ZnodePaths.isWithin(root, path)) {
                root = ZnodePaths.parent(root);
            }
            deepest = Math.max(deepest, ZnodePaths.depth(path));
        }
        List<FetchedZnode> found = new ArrayList<>();
        // A scan of the whole tree would meet znodes that the access rules deny, and appear in their report.
        Optional<Reading> reading = root.equals("/") ? Optional.empty() : begin(root, deepest - ZnodePaths.depth(root));
        if (reading.isPresent()) {
            Set<String> missing = new HashSet<>(paths);
            long left = (long) SCANNED_FOR_EACH * paths.size();
            while (reading.get().hasNext() && !missing.isEmpty() && left > 0) {
                List<SubtreeRecord> records = reading.get().next("");
                left -= records.size();
                take(records, missing, found);
            }
            reading.get().end();
        }
        return FetchedZnode.byPath(found);
    }

    /**
     * Returns those of some znodes that have many siblings among them, from one page for each parent. The requests
     * travel together. The others may exist too, and single requests report any error.
     *
     * @param wide the parents whose children do not fit into a page; gets those that this call finds
     */
    NavigableMap<String, FetchedZnode> siblings(Collection<String> paths, Set<String> wide)
            throws InterruptedException {
        Map<String, BlockingQueue<Optional<byte[]>>> replies = new LinkedHashMap<>();
        paths.stream()
                .collect(Collectors.groupingBy(ZnodePaths::parent, Collectors.counting()))
                .forEach((parent, count) -> {
                    String onServer = client.serverPath(parent);
                    boolean isOrdinary = !parent.equals("/") && !ZnodePaths.isWithin("/zookeeper", onServer);
                    if (count >= MANY_SIBLINGS && isOrdinary && !wide.contains(parent)) {
                        Detail detail = wanted.detail();
                        replies.put(
                                parent,
                                send(new SubtreeRequest.Begin(
                                        onServer, 1, detail.hasData(), detail.hasAcl(), pageBytes)));
                    }
                });
        Set<String> missing = new HashSet<>(paths);
        List<FetchedZnode> found = new ArrayList<>();
        for (Map.Entry<String, BlockingQueue<Optional<byte[]>>> reply : replies.entrySet()) {
            Optional<SubtreePage> page = reply.getValue().take().map(SubtreePage::decode);
            if (page.isPresent() && page.get().state() == SubtreePage.State.LAST) {
                take(SubtreeRecords.decode(page.get().records()), missing, found);
            } else if (page.isPresent()) {
                wide.add(reply.getKey());
                var _ = send(new SubtreeRequest.End(page.get().id()));
            }
        }
        return FetchedZnode.byPath(found);
    }

    private BlockingQueue<Optional<byte[]>> send(SubtreeRequest request) {
        return client.askServerData(ServerExtension.FEATURES + "/subtree/" + request.text());
    }

    private void take(List<SubtreeRecord> records, Set<String> missing, List<FetchedZnode> found) {
        for (SubtreeRecord record : records) {
            String path = pathOf(record);
            if (missing.remove(path) && isComplete(record)) {
                found.add(znode(path, record));
            }
        }
    }

    private Optional<Reading> begin(String root, int depthMax) throws KeeperException, InterruptedException {
        String serverRoot = client.serverPath(root);
        if (ZnodePaths.isWithin(ServerExtension.FEATURES, serverRoot)) {
            // What single requests show there is not stored in the tree.
            return Optional.empty();
        }
        Detail detail = wanted.detail();
        try {
            return Optional.of(new Reading(
                    root,
                    new SubtreeRequest.Begin(serverRoot, depthMax, detail.hasData(), detail.hasAcl(), pageBytes)));
        } catch (KeeperException.NoNodeException | KeeperException.NoAuthException unknownOrDenied) {
            // The client has just moved to an older server, or no rule grants the root. Single requests show which it
            // is.
            return Optional.empty();
        }
    }

    /** The pages of one reading. */
    private final class Reading {
        private final String root;
        private Optional<SubtreePage> first;
        private long id;
        private int number;
        private boolean isOver;
        private boolean isLost;

        Reading(String root, SubtreeRequest.Begin request) throws KeeperException, InterruptedException {
            this.root = root;
            this.first = ask(request);
        }

        boolean hasNext() {
            return !isOver;
        }

        List<SubtreeRecord> next(String unwanted) throws KeeperException, InterruptedException {
            ByteArrayOutputStream records = new ByteArrayOutputStream();
            Optional<SubtreePage> page;
            do {
                page = number == 0
                        ? first
                        : askAgain(new SubtreeRequest.Next(
                                id, number, unwanted.isEmpty() ? "" : client.serverPath(unwanted)));
                first = Optional.empty();
                number++;
                if (page.isEmpty()) {
                    isLost = true;
                    isOver = true;
                    return List.of();
                }
                id = page.get().id();
                byte[] part = new byte[page.get().records().remaining()];
                page.get().records().get(part);
                records.writeBytes(part);
            } while (page.get().state() == SubtreePage.State.CUT);
            isOver = page.get().state() == SubtreePage.State.LAST;
            return SubtreeRecords.decode(ByteBuffer.wrap(records.toByteArray()));
        }

        void end() throws KeeperException, InterruptedException {
            if (!isOver) {
                isOver = true;
                askAgain(new SubtreeRequest.End(id));
            }
        }

        /** Between two pages, the client may have moved to an older server, or lost its grant. */
        private Optional<SubtreePage> askAgain(SubtreeRequest request) throws KeeperException, InterruptedException {
            try {
                return ask(request);
            } catch (KeeperException.NoNodeException | KeeperException.NoAuthException unknownOrDenied) {
                return Optional.empty();
            }
        }

        /** Returns nothing if the server has ended the reading. */
        private Optional<SubtreePage> ask(SubtreeRequest request) throws KeeperException, InterruptedException {
            try {
                return Optional.of(
                        SubtreePage.decode(ServerExtension.readReserved(client, "subtree/" + request.text())));
            } catch (KeeperException.OperationTimeoutException ended) {
                return Optional.empty();
            } catch (KeeperException failed) {
                throw KeeperException.create(failed.code(), root);
            }
        }
    }

    /** Keeps the znodes that are wanted and readable, and whose parents it has kept. */
    private final class Collector {
        private final String root;
        private final List<FetchedZnode> znodes = new ArrayList<>();
        private final List<String> closed = new ArrayList<>();

        /** The roots of the subtrees that are left out. */
        private final Set<String> dropped = new HashSet<>();

        /** The parent of the last znode. */
        private String parent = "";

        /** The member of {@link #dropped} above the last znode, or empty. The server need not send the rest of that subtree. */
        private String unwanted = "";

        private long heapBytes;

        Collector(String root) {
            this.root = root;
        }

        void add(SubtreeRecord record) {
            String path = pathOf(record);
            if (!dropped.isEmpty() && !ZnodePaths.parent(path).equals(parent)) {
                parent = ZnodePaths.parent(path);
                unwanted = ZnodePaths.innermost(dropped, parent).orElse("");
            }
            if (!unwanted.isEmpty()) {
                return;
            }
            if (!path.equals(root) && !wanted.paths().test(path)) {
                dropped.add(path);
            } else if (isComplete(record)) {
                znodes.add(znode(path, record));
                heapBytes += Wanted.heapBytes(path.length())
                        + znodes.getLast().content().size();
            } else {
                dropped.add(path);
                closed.add(path);
            }
        }
    }

    private String pathOf(SubtreeRecord record) {
        return record.path().length() == chrootLength ? "/" : record.path().substring(chrootLength);
    }

    private boolean isComplete(SubtreeRecord record) {
        return record.isListed()
                && (record.hasData() || !wanted.detail().hasData())
                && (record.acl() != null || !wanted.detail().hasAcl());
    }

    private FetchedZnode znode(String path, SubtreeRecord record) {
        SubtreeRecord.Stat stat = record.stat();
        ZnodeKind kind = ZnodeKind.ofAnyOwner(stat.owner());
        return new FetchedZnode(
                path,
                Content.ofNullable(record.data()),
                record.acl() == null ? List.of() : acl(record.acl()),
                new Stat(
                        stat.czxid(),
                        stat.mzxid(),
                        stat.ctimeMs(),
                        stat.mtimeMs(),
                        stat.version(),
                        stat.cversion(),
                        stat.aversion(),
                        kind.isPersistent() ? stat.owner() : 0,
                        stat.dataLength(),
                        stat.numChildren(),
                        stat.pzxid()),
                wanted.detail() == Detail.ALL ? kind : ZnodeKind.UNKNOWN);
    }

    /** Most znodes have the ACL of their predecessor, and share its list. */
    private List<ACL> acl(List<SavedAclEntry> entries) {
        if (!entries.equals(lastEntries)) {
            lastAcl = List.copyOf(entries.stream()
                    .map(entry -> new ACL(entry.permissions(), new Id(entry.scheme(), entry.id())))
                    .toList());
        }
        lastEntries = entries;
        return lastAcl;
    }
}
