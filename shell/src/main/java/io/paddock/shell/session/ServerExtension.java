package io.paddock.shell.session;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.ZKConfig;
import org.apache.zookeeper.data.Stat;

/**
 * Operations that Paddock offers beyond ZooKeeper, if the server announces them in {@value #FEATURES}. They are reads and
 * writes of paths that do not exist in ZooKeeper.
 */
public final class ServerExtension {
    /** The znode that describes a Paddock server. */
    public static final String FEATURES = "/zookeeper/paddock";

    static final String SEQUENCE = FEATURES + "/sequence";

    private static final String PAGE_BYTES = "children.page.bytes";
    /** Few names usually have the same beginning. */
    private static final int SEARCH_PAGE_BYTES = 16_000;

    private static final String TREE_ZNODES = "delete.tree.znodes";
    /** With this version, the server deletes the subtree even if old data has a znode at the path of the request. */
    private static final int ALWAYS_THE_TREE = Integer.MAX_VALUE;

    private static final String KINDS = "znode.kinds";
    private static final int KINDS_REQUEST_CHARS = 16_000;
    private static final String CHANGES = "changes";
    /** Longer names are rare. */
    private static final int NAME_BYTES = 256;

    private final SizeCheckingClient client;
    private final Map<String, String> features;

    private ServerExtension(SizeCheckingClient client, Map<String, String> features) {
        this.client = client;
        this.features = features;
    }

    /** Returns what the server offers to this client, which a session of this shell has made. */
    private static Optional<ServerExtension> of(ZooKeeper client, String feature)
            throws KeeperException, InterruptedException {
        if (!(client instanceof SizeCheckingClient own)) {
            return Optional.empty();
        }
        try {
            Map<String, String> features = values(own.getServerData(FEATURES));
            boolean isOffered = !features.getOrDefault(feature, "false").equals("false");
            return isOffered ? Optional.of(new ServerExtension(own, features)) : Optional.empty();
        } catch (KeeperException.NoNodeException | KeeperException.NoAuthException zooKeeper) {
            return Optional.empty();
        }
    }

    /** Returns whether the server has access rules. */
    public static boolean hasAccessRules(ZooKeeper client) throws KeeperException, InterruptedException {
        return of(client, "access.rules").isPresent();
    }

    /** Returns whether the server has access rules, and they grant this client nothing on a path of the server. */
    public static boolean liesBeyondGrants(ZooKeeper client, String serverPath)
            throws KeeperException, InterruptedException {
        String request = "access/" + HexFormat.of().formatHex(serverPath.getBytes(StandardCharsets.UTF_8));
        return hasAccessRules(client)
                && "".equals(values(readReserved(client, request)).get("granted"));
    }

    /** Returns the values in lines {@code key=value}, or nothing for no data. */
    public static Map<String, String> values(byte[] linesOrNull) {
        Map<String, String> values = new TreeMap<>();
        byte[] lines = linesOrNull == null ? new byte[0] : linesOrNull;
        new String(lines, StandardCharsets.UTF_8).lines().forEach(line -> {
            int at = line.indexOf('=');
            if (at > 0) {
                values.put(line.substring(0, at), line.substring(at + 1));
            }
        });
        return values;
    }

    /**
     * Deletes a znode and its descendants in one transaction, and returns their number. Returns nothing if the server does
     * not offer this, or not for so many znodes. Then nothing was deleted.
     */
    public static OptionalInt deleteTree(ZooKeeper client, String path) throws KeeperException, InterruptedException {
        Optional<ServerExtension> extension = of(client, TREE_ZNODES);
        return extension.isPresent() ? extension.get().deleteTree(path) : OptionalInt.empty();
    }

    /**
     * Deletes a subtree without reading it. Returns false if it is too large for one transaction.
     *
     * @param client is connected to Paddock, without a root path
     */
    public static boolean deleteTreeAt(ZooKeeper client, String path) throws KeeperException, InterruptedException {
        try {
            client.delete(FEATURES + "/tree" + path, ALWAYS_THE_TREE);
            return true;
        } catch (KeeperException.NotEmptyException tooLarge) {
            return false;
        }
    }

    private OptionalInt deleteTree(String path) throws KeeperException, InterruptedException {
        int count = client.getAllChildrenNumber(path) + 1;
        if (count > Integer.parseInt(features.get(TREE_ZNODES))) {
            return OptionalInt.empty();
        }
        try {
            client.deleteTree(path, FEATURES + "/tree" + client.serverPath(path), ALWAYS_THE_TREE);
            return OptionalInt.of(count);
        } catch (KeeperException.NotEmptyException moreByNow) {
            return OptionalInt.empty();
        } catch (KeeperException.NoNodeException | KeeperException.NoAuthException e) {
            throw KeeperException.create(e.code(), path);
        }
    }

    /**
     * Returns the names of the children in pages if one reply may be too long for the client, and the server offers pages.
     *
     * @param stat the stat of the znode
     */
    public static Optional<List<String>> longListing(ZooKeeper client, String path, Stat stat)
            throws KeeperException, InterruptedException {
        if ((long) stat.getNumChildren() * NAME_BYTES <= replyBytesMax(client)) {
            return Optional.empty();
        }
        Optional<ServerExtension> extension = withPages(client);
        return extension.isPresent() ? Optional.of(extension.get().children(path)) : Optional.empty();
    }

    static int replyBytesMax(ZooKeeper client) {
        return client.getClientConfig()
                .getInt(ZKConfig.JUTE_MAXBUFFER, ZKClientConfig.CLIENT_MAX_PACKET_LENGTH_DEFAULT);
    }

    /** Returns what the server offers if that includes {@link #children}. */
    public static Optional<ServerExtension> withPages(ZooKeeper client) throws KeeperException, InterruptedException {
        return of(client, PAGE_BYTES);
    }

    /** Returns the names of all children, which are read in pages. */
    public List<String> children(String path) throws KeeperException, InterruptedException {
        return children(path, "");
    }

    /** Returns the names of the children that are longer than {@code begin} and begin with it. */
    List<String> children(String path, String begin) throws KeeperException, InterruptedException {
        int pageBytesMax = Math.min(replyBytesMax(client) / 2, Integer.parseInt(features.get(PAGE_BYTES)));
        int pageBytes = begin.isEmpty() ? pageBytesMax : Math.min(pageBytesMax, SEARCH_PAGE_BYTES);
        String parent = client.serverPath(path);
        List<String> names = new ArrayList<>();
        List<String> page;
        do {
            String last = names.isEmpty() ? begin : names.get(names.size() - 1);
            String request = FEATURES + "/children/" + pageBytes + "=" + last + (parent.equals("/") ? "" : parent);
            page = new String(read(request, path), StandardCharsets.UTF_8)
                    .lines()
                    .takeWhile(name -> name.startsWith(begin))
                    .toList();
            names.addAll(page);
        } while (!page.isEmpty());
        return names;
    }

    /** Returns whether the server accepts {@link #raising}. */
    public static boolean raisesSequences(ZooKeeper client) throws KeeperException, InterruptedException {
        return of(client, "sequence.raise").isPresent();
    }

    /** Returns the part of a transaction that raises the number of a znode's next sequential child. */
    public static Op raising(String path, int next) {
        return Op.setData(
                path.equals("/") ? SEQUENCE : SEQUENCE + path,
                Integer.toString(next).getBytes(StandardCharsets.UTF_8),
                -1);
    }

    /** Returns whether the server announces that it rejects writes beyond a hard quota. ZooKeeper never does. */
    public static boolean enforcesQuotas(ZooKeeper client) throws KeeperException, InterruptedException {
        return of(client, "quotas.enforced").isPresent();
    }

    /** Returns whether the server announces that it accepts writes beyond a hard quota. */
    public static boolean ignoresQuotas(ZooKeeper client) throws KeeperException, InterruptedException {
        return of(client, "product")
                .filter(server -> "false".equals(server.features.get("quotas.enforced")))
                .isPresent();
    }

    /** Returns the lines that describe these sessions to an operator. Fails with NoNode if the server does not offer that. */
    public static List<String> sessions(ZooKeeper client, List<String> ids)
            throws KeeperException, InterruptedException {
        ServerExtension server = of(client, "product").orElseThrow(KeeperException.NoNodeException::new);
        return new String(RightsCheck.read(server.client, "sessions/" + String.join(",", ids)), StandardCharsets.UTF_8)
                .lines()
                .toList();
    }

    /** Returns the server's word for the kind of each znode, by path. Empty if the server does not offer that. */
    public static Map<String, String> kinds(ZooKeeper client, List<String> paths)
            throws KeeperException, InterruptedException {
        Optional<ServerExtension> extension = of(client, KINDS);
        return extension.isPresent() ? extension.get().kinds(paths) : Map.of();
    }

    private Map<String, String> kinds(List<String> paths) throws KeeperException, InterruptedException {
        int pathsMax = Integer.parseInt(features.get(KINDS));
        String chroot = client.serverPath("/");
        Map<String, String> kinds = new LinkedHashMap<>();
        int end = 0;
        while (end < paths.size()) {
            int begin = end;
            StringJoiner request = new StringJoiner("/", FEATURES + "/kinds", "");
            while (end < paths.size() && end - begin < pathsMax && request.length() < KINDS_REQUEST_CHARS) {
                String path = paths.get(end++);
                request.add(chroot.equals("/") ? path : client.serverPath(path));
            }
            List<String> lines = new String(read(request.toString(), paths.get(begin)), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            for (int at = begin; at < end; at++) {
                kinds.put(paths.get(at), lines.get(at - begin));
            }
        }
        return kinds;
    }

    /** Returns the features of the server by name, or none if it is not Paddock. */
    public static Map<String, String> features(ZooKeeper client) throws KeeperException, InterruptedException {
        return of(client, "product").map(extension -> extension.features).orElse(Map.of());
    }

    /** Returns the path on the server for one below the chroot of a client of this shell. */
    public static String serverPath(ZooKeeper client, String path) {
        return ((SizeCheckingClient) client).serverPath(path);
    }

    /** Reads below {@value #FEATURES} with a client of this shell, whatever its chroot. */
    public static byte[] readReserved(ZooKeeper client, String request) throws KeeperException, InterruptedException {
        return ((SizeCheckingClient) client).getServerData(FEATURES + "/" + request);
    }

    /** Returns the zxid of the last change that the server has applied, if it records changes. */
    public static OptionalLong recordedZxid(ZooKeeper client) throws KeeperException, InterruptedException {
        Optional<ServerExtension> extension = of(client, CHANGES);
        return extension.isPresent() ? OptionalLong.of(extension.get().client.currentZxid()) : OptionalLong.empty();
    }

    /**
     * Returns recorded changes as lines: {@code position=} with the place from which the next call continues, followed by
     * the zxid, the kind and the path of each change, below the chroot. Or only {@code lost=true}.
     *
     * @param place a zxid, or the position of the previous call
     */
    public static List<String> changesAfter(ZooKeeper client, String place, String path)
            throws KeeperException, InterruptedException {
        Optional<ServerExtension> offered = of(client, CHANGES);
        if (offered.isEmpty()) {
            // The client has moved to a server that does not record them.
            return List.of("lost=true");
        }
        ServerExtension extension = offered.get();
        String root = extension.client.serverPath(path);
        String request = FEATURES + "/changes/" + place + (root.equals("/") ? "" : root);
        int chrootLength = root.length() - (path.equals("/") && !root.equals("/") ? 0 : path.length());
        return new String(extension.read(request, path), StandardCharsets.UTF_8)
                .lines()
                .map(line -> withoutChroot(line, chrootLength))
                .toList();
    }

    private static String withoutChroot(String line, int chrootLength) {
        int slash = line.indexOf('/');
        if (slash < 0 || chrootLength == 0) {
            return line;
        }
        String path = line.substring(slash + chrootLength);
        return line.substring(0, slash) + (path.isEmpty() ? "/" : path);
    }

    private byte[] read(String request, String path) throws KeeperException, InterruptedException {
        try {
            return client.getServerData(request);
        } catch (KeeperException.NoNodeException | KeeperException.NoAuthException e) {
            throw KeeperException.create(e.code(), path);
        }
    }
}
