package io.paddock.shell.session;

import io.paddock.shell.outcome.ShellFailure;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import org.apache.jute.Record;
import org.apache.zookeeper.AsyncCallback;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.MultiOperationRecord;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.client.ConnectStringParser;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.ClientInfo;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.ExistsRequest;
import org.apache.zookeeper.proto.ExistsResponse;
import org.apache.zookeeper.proto.GetChildrenRequest;
import org.apache.zookeeper.proto.GetChildrenResponse;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.GetDataResponse;
import org.apache.zookeeper.proto.ReplyHeader;
import org.apache.zookeeper.proto.RequestHeader;
import org.apache.zookeeper.proto.SetDataRequest;
import org.apache.zookeeper.proto.WhoAmIResponse;

/**
 * Refuses writes that are larger than the server allows, with that reason: the server would only close the connection. Asks
 * before it sends a large write, and again when the connection was lost over one, since another server may allow less.
 */
@SuppressWarnings("try") // The client's close() may be interrupted.
final class SizeCheckingClient extends GatedClient {
    private final ConnectSettings settings;
    private final Watcher watcher;

    /** The longest request that a server has announced to accept. */
    private volatile int bytesAllowed;

    SizeCheckingClient(ConnectSettings settings, Watcher watcher) throws IOException {
        super(settings, watcher);
        this.settings = settings;
        this.watcher = watcher;
    }

    /** Returns the watcher of the session. */
    Watcher watcher() {
        return watcher;
    }

    ConnectSettings settings() {
        return settings;
    }

    /** Returns the address of the server, while the client is connected. */
    Optional<InetSocketAddress> remoteAddress() {
        return Optional.ofNullable((InetSocketAddress) testableRemoteSocketAddress());
    }

    /** Returns the address from which the client connects, while it is connected. */
    Optional<InetSocketAddress> localAddress() {
        return Optional.ofNullable((InetSocketAddress) testableLocalSocketAddress());
    }

    @Override
    public Stat setData(String path, byte[] data, int version) throws KeeperException, InterruptedException {
        check(lengthOf(data));
        try {
            return super.setData(path, data, version);
        } catch (KeeperException.ConnectionLossException e) {
            throw explained(e, lengthOf(data));
        }
    }

    @Override
    public String create(String path, byte[] data, List<ACL> acl, CreateMode mode)
            throws KeeperException, InterruptedException {
        check(lengthOf(data));
        try {
            return super.create(path, data, acl, mode);
        } catch (KeeperException.ConnectionLossException e) {
            throw explained(e, lengthOf(data));
        }
    }

    @Override
    public String create(String path, byte[] data, List<ACL> acl, CreateMode mode, Stat stat, long ttlMs)
            throws KeeperException, InterruptedException {
        check(lengthOf(data));
        try {
            return super.create(path, data, acl, mode, stat, ttlMs);
        } catch (KeeperException.ConnectionLossException e) {
            throw explained(e, lengthOf(data));
        }
    }

    @Override
    public List<OpResult> multi(Iterable<Op> ops) throws KeeperException, InterruptedException {
        int bytes = RequestSize.of(new MultiOperationRecord(ops));
        check(bytes);
        try {
            return super.multi(ops);
        } catch (KeeperException.ConnectionLossException e) {
            throw explained(e, bytes);
        }
    }

    /** The client has put the chroot before each path. In {@link ServerExtension#raising}, it belongs before the znode. */
    @Override
    protected List<OpResult> multiInternal(MultiOperationRecord request) throws InterruptedException, KeeperException {
        String chroot = serverPath("/");
        if (chroot.equals("/")) {
            return super.multiInternal(request);
        }
        String misplaced = chroot + ServerExtension.SEQUENCE;
        List<Op> ops = new ArrayList<>();
        for (Op op : request) {
            ops.add(
                    (op.getPath() + "/").startsWith(misplaced + "/")
                                    && op.toRequestRecord() instanceof SetDataRequest set
                            ? Op.setData(
                                    ServerExtension.SEQUENCE
                                            + chroot
                                            + op.getPath().substring(misplaced.length()),
                                    set.getData(),
                                    -1)
                            : op);
        }
        return super.multiInternal(new MultiOperationRecord(ops));
    }

    /**
     * Returns once the server has ended the session. {@link #close} would then wait for a sleep of 100 ms in the client.
     * Both hold the same lock, so that a shutdown hook cannot cut off the request of another thread.
     */
    synchronized void closeQuickly() throws InterruptedException {
        RequestHeader header = new RequestHeader();
        header.setType(ZooDefs.OpCode.closeSession);
        try {
            cnxn.submitRequest(header, null, null, null);
        } finally {
            Thread cleanup = new Thread(cnxn::disconnect, "disconnect");
            cleanup.setDaemon(true);
            cleanup.start();
        }
    }

    boolean isAllowed(int bytes) {
        return RequestSize.isAllowed(settings, bytes + RequestSize.REST_BYTES);
    }

    /** Reads data at a path of the server, which does not begin at the chroot. Returns null for no data. */
    byte[] getServerData(String serverPath) throws KeeperException, InterruptedException {
        GetDataResponse response = new GetDataResponse();
        call(ZooDefs.OpCode.getData, new GetDataRequest(serverPath, false), response, serverPath);
        return response.getData();
    }

    /** Like {@link #getServerData}, but does not wait. The queue gets one element, which is empty after any error. */
    BlockingQueue<Optional<byte[]>> askServerData(String serverPath) {
        BlockingQueue<Optional<byte[]>> reply = new ArrayBlockingQueue<>(1);
        AsyncCallback.DataCallback callback = (_, _, _, data, _) -> reply.add(Optional.ofNullable(data));
        cnxn.queuePacket(
                new RequestHeader(0, ZooDefs.OpCode.getData),
                new ReplyHeader(),
                new GetDataRequest(serverPath, false),
                new GetDataResponse(),
                callback,
                serverPath,
                serverPath,
                null,
                null);
        return reply;
    }

    /** Returns the stat at a path of the server, which does not begin at the chroot. */
    Stat getServerStat(String serverPath) throws KeeperException, InterruptedException {
        ExistsResponse response = new ExistsResponse();
        call(ZooDefs.OpCode.exists, new ExistsRequest(serverPath, false), response, serverPath);
        return response.getStat();
    }

    /** Lists the children at a path of the server, which does not begin at the chroot. */
    List<String> getServerChildren(String serverPath) throws KeeperException, InterruptedException {
        GetChildrenResponse response = new GetChildrenResponse();
        call(ZooDefs.OpCode.getChildren, new GetChildrenRequest(serverPath, false), response, serverPath);
        return response.getChildren();
    }

    /** Deletes a subtree with a request to a path of the server, which does not begin at the chroot. */
    void deleteTree(String root, String request, int version) throws KeeperException, InterruptedException {
        pass(
                List.of(new Write(Write.Kind.DELETE_TREE, root)),
                () -> call(ZooDefs.OpCode.delete, new DeleteRequest(request, version), null, request));
    }

    /** The library's own method ignores an error in the reply, and returns null. */
    List<ClientInfo> identities() throws KeeperException, InterruptedException {
        WhoAmIResponse response = new WhoAmIResponse();
        call(ZooDefs.OpCode.whoAmI, null, response, null);
        return response.getClientInfo();
    }

    /** Returns the zxid of the last change that the server had applied when it answered. */
    long currentZxid() throws KeeperException, InterruptedException {
        return call(
                ZooDefs.OpCode.getData,
                new GetDataRequest(ServerExtension.FEATURES, false),
                new GetDataResponse(),
                "/");
    }

    /** Returns the highest zxid in the replies so far. */
    long lastZxid() {
        return cnxn.getLastZxid();
    }

    private long call(int type, Record request, Record response, String path)
            throws KeeperException, InterruptedException {
        RequestHeader header = new RequestHeader();
        header.setType(type);
        ReplyHeader reply = cnxn.submitRequest(header, request, response, null);
        if (reply.getErr() != 0) {
            throw KeeperException.create(KeeperException.Code.get(reply.getErr()), path);
        }
        return reply.getZxid();
    }

    /** Returns the path on the server for a path below the chroot. */
    String serverPath(String path) {
        String chroot = new ConnectStringParser(settings.servers()).getChrootPath();
        return chroot == null ? path : path.equals("/") ? chroot : chroot + path;
    }

    private static int lengthOf(byte[] dataOrNull) {
        return dataOrNull == null ? 0 : dataOrNull.length;
    }

    private void check(int bytes) {
        if (bytes > bytesAllowed) {
            RequestSize.refuse(settings, bytes);
            bytesAllowed = bytes;
        }
    }

    private KeeperException explained(KeeperException e, int bytes) throws ShellFailure {
        RequestSize.refuse(settings, bytes);
        return e;
    }
}
