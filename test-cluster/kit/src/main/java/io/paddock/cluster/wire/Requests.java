package io.paddock.cluster.wire;

import java.util.List;
import java.util.Optional;

/** Creates the requests that most tests send. Data is text, and the ACL gives everyone all permissions. */
public final class Requests {
    private static final int ANY_VERSION = -1;
    private static final int ALL_PERMISSIONS = 31;
    private static final int END_MARK = -1;

    private Requests() {}

    /** Creates a znode; {@code flags} are the create flags of the protocol. */
    public static Request create(int xid, String path, String data, int flags) {
        return new Request(xid, OpCode.CREATE, node(path, data, flags));
    }

    private static Bytes node(String path, String data, int flags) {
        return new WireWriter()
                .text(path)
                .buffer(Optional.of(Bytes.ofText(data)))
                .int32(1)
                .int32(ALL_PERMISSIONS)
                .text("world")
                .text("anyone")
                .int32(flags)
                .toBytes();
    }

    /** Sets a znode's data, whatever its version. */
    public static Request setData(int xid, String path, String data) {
        return new Request(xid, OpCode.SET_DATA, newData(path, data));
    }

    private static Bytes newData(String path, String data) {
        return new WireWriter()
                .text(path)
                .buffer(Optional.of(Bytes.ofText(data)))
                .int32(ANY_VERSION)
                .toBytes();
    }

    /** Deletes a znode, whatever its version. */
    public static Request delete(int xid, String path) {
        return new Request(
                xid,
                OpCode.DELETE,
                new WireWriter().text(path).int32(ANY_VERSION).toBytes());
    }

    /** Reads a znode's data. */
    public static Request getData(int xid, String path) {
        return read(xid, OpCode.GET_DATA, path, false);
    }

    /** Reads a znode's data and sets a watch. */
    public static Request watchData(int xid, String path) {
        return read(xid, OpCode.GET_DATA, path, true);
    }

    /** Reads a znode's stat. */
    public static Request exists(int xid, String path) {
        return read(xid, OpCode.EXISTS, path, false);
    }

    /** Lists a znode's children. */
    public static Request getChildren(int xid, String path) {
        return read(xid, OpCode.GET_CHILDREN, path, false);
    }

    /** Authenticates with {@code user:password} in the scheme digest. */
    public static Request authenticate(String credentials) {
        return new Request(
                Xid.AUTH,
                OpCode.AUTH,
                new WireWriter().int32(0).text("digest").text(credentials).toBytes());
    }

    private static Request read(int xid, int opCode, String path, boolean isWatching) {
        return new Request(
                xid, opCode, new WireWriter().text(path).bool(isWatching).toBytes());
    }

    /** Waits until the server has caught up with the leader. */
    public static Request sync(int xid, String path) {
        return new Request(xid, OpCode.SYNC, new WireWriter().text(path).toBytes());
    }

    /** Sets a persistent recursive watch. */
    public static Request watchTree(int xid, String path) {
        int recursive = 1;
        return new Request(
                xid,
                OpCode.ADD_WATCH,
                new WireWriter().text(path).int32(recursive).toBytes());
    }

    /**
     * Sets watches again after a reconnect: on the data and the children of {@code existing}, and on the creation of
     * {@code missing}.
     */
    public static Request setWatches(int xid, long zxidSeen, String existing, String missing) {
        return new Request(
                xid,
                OpCode.SET_WATCHES,
                new WireWriter()
                        .int64(zxidSeen)
                        .int32(1)
                        .text(existing)
                        .int32(1)
                        .text(missing)
                        .int32(1)
                        .text(existing)
                        .toBytes());
    }

    /** Sets the data of several znodes in one transaction. */
    public static Request setAll(int xid, List<String> paths, String data) {
        WireWriter body = new WireWriter();
        for (String path : paths) {
            body.int32(OpCode.SET_DATA).bool(false).int32(END_MARK).raw(newData(path, data));
        }
        return new Request(
                xid,
                OpCode.MULTI,
                body.int32(END_MARK).bool(true).int32(END_MARK).toBytes());
    }

    /** Ends the session. */
    public static Request closeSession(int xid) {
        return new Request(xid, OpCode.CLOSE_SESSION, Bytes.EMPTY);
    }
}
