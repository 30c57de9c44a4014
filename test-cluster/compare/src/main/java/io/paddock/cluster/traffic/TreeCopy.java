package io.paddock.cluster.traffic;

import io.paddock.cluster.script.Operation;
import io.paddock.cluster.script.OperationKind;
import io.paddock.cluster.script.Quoting;
import io.paddock.cluster.script.Value;
import io.paddock.cluster.wire.OpCode;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Received;
import io.paddock.cluster.wire.Request;
import io.paddock.cluster.wire.Requests;
import io.paddock.cluster.wire.TreeWalk;
import io.paddock.cluster.wire.WireReader;
import io.paddock.cluster.wire.WireWriter;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.zookeeper.KeeperException.Code;

/** Reads the znodes that exist before a recording. It only reads. Owned by one thread. */
final class TreeCopy {
    private static final int TIMEOUT_MS = 60_000;

    private final RawClient client;
    private final Recorder recorder;

    /** A znode, with path, data and ACL as words of a script, and the session that owns it or 0. */
    record Znode(String path, String data, String acl, long owner, ReplayedTree.Start start) {}

    private TreeCopy(RawClient client, Recorder recorder) {
        this.client = client;
        this.recorder = recorder;
    }

    /** Copies a subtree and its ancestors. Each of the credentials is {@code user:password}. */
    static void copy(InetSocketAddress server, List<String> credentials, String root, Recorder recorder)
            throws IOException, InterruptedException {
        try (RawClient client = RawClient.openSessionOnce(server, TIMEOUT_MS)) {
            client.callAll(credentials.stream().map(Requests::authenticate).toList());
            TreeCopy copy = new TreeCopy(client, recorder);
            for (int end = 0; end >= 0 && root.length() > 1; end = root.indexOf('/', end + 1)) {
                copy.read(List.of(root.substring(0, Math.max(end, 1))));
            }
            TreeWalk.parentsFirst(client, root, copy::read);
            client.callAll(List.of(Requests.closeSession(1)));
        }
    }

    private void read(List<String> paths) throws IOException, InterruptedException {
        List<Request> requests = new ArrayList<>();
        for (String path : paths) {
            requests.add(Requests.getData(requests.size() + 1, path));
            requests.add(new Request(
                    requests.size() + 1,
                    OpCode.GET_ACL,
                    new WireWriter().text(path).toBytes()));
        }
        List<Received.Reply> replies = client.callAll(requests);
        for (int i = 0; i < paths.size(); i++) {
            Received.Reply data = replies.get(2 * i);
            Received.Reply acl = replies.get(2 * i + 1);
            String path = Quoting.belowRoot(paths.get(i));
            if (data.error() == 0 && acl.error() == 0) {
                recorder.copy(znode(path, data, acl));
            } else if (data.error() == Code.NOAUTH.intValue()) {
                recorder.omit("subtrees that the recorder may not read; see --auth-file");
            }
        }
    }

    private static Znode znode(String path, Received.Reply data, Received.Reply acl) {
        Map<String, String> values = Operation.of(OperationKind.GET_ACL, path).read(acl, Recorder.NO_ROOT).stream()
                .collect(Collectors.toMap(Value::name, Value::text));
        return new Znode(
                path,
                Quoting.quote(new WireReader(data.body()).buffer()),
                // Without the permission ADMIN, x replaces each hash. No client could use such an entry.
                values.get("acl").replaceAll(":digest:[^:,]*:x(?=[,\\]])", ":world:anyone"),
                Long.parseLong(values.get("ephemeralOwner")),
                new ReplayedTree.Start(
                        Integer.parseInt(values.get("version")),
                        Integer.parseInt(values.get("cversion")),
                        Integer.parseInt(values.get("aversion"))));
    }
}
