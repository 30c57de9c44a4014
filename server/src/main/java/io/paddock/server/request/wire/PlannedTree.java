package io.paddock.server.request.wire;

import io.paddock.acl.AclEntry;
import io.paddock.acl.AclFixup;
import io.paddock.acl.AclScheme;
import io.paddock.acl.Identity;
import io.paddock.acl.Permission;
import io.paddock.command.Command;
import io.paddock.outcome.ErrorCode;
import io.paddock.path.ZnodePath;
import io.paddock.provision.tree.Batches;
import io.paddock.provision.tree.CallerTree;
import io.paddock.provision.tree.Content;
import io.paddock.provision.tree.EnsembleIdentity;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.HardQuota;
import io.paddock.provision.tree.ZnodeKind;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.tree.Bytes;
import io.paddock.tree.ZnodeStat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.Quotas;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.ClientInfo;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.proto.CheckVersionRequest;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.CreateTTLRequest;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.jspecify.annotations.Nullable;

/**
 * The tree on which the planner works for a caller of the HTTP API. It translates between the planner's values, which
 * are those of ZooKeeper's client, and the requests and replies of this server. It decides nothing about access: every
 * read and write goes through the {@link Session} of the caller. Used by one thread.
 */
public final class PlannedTree implements CallerTree {
    private static final int READS_AT_ONCE = 500;
    /** The planner counts this much for the path and the ACL of a write. */
    private static final int REST_BYTES = 4096;

    private final Session session;
    private final List<Identity> identities;
    private final int frameBytesMax;
    private Map<String, String> features = Map.of();

    /** The requests of a caller. A method throws an unchecked exception if it gets no answer. */
    public interface Session {
        /** Executes requests in this order, and returns their replies, which may be errors. */
        List<Reply> callAll(List<Call> calls);

        /** Returns the wanted znodes down to a depth as of one zxid, or none. Fails if the caller may not read one. */
        List<Found> read(String root, int depthMax, Predicate<String> isWanted);
    }

    /** A znode that the caller may read. */
    public record Found(String path, ZnodeStat stat, Bytes data, List<AclEntry> acl) {}

    /** @param frameBytesMax the length of the longest request */
    public PlannedTree(Session session, List<Identity> identities, int frameBytesMax) {
        this.session = session;
        this.identities = List.copyOf(identities);
        this.frameBytesMax = frameBytesMax;
    }

    @Override
    public List<Id> identities() {
        List<AclEntry> creator = List.of(new AclEntry(Permission.ALL, AclScheme.AUTH, ""));
        return AclFixup.fixUp(creator, identities).entries().stream()
                .map(entry -> new Id(entry.scheme(), entry.id()))
                .toList();
    }

    @Override
    public int transactionBytesMax() {
        return Math.min(Batches.BYTES_MAX, frameBytesMax / 2);
    }

    @Override
    public Reader reader(Predicate<String> isWanted, IntConsumer progress) {
        return new Reader() {
            @Override
            public NavigableMap<String, FetchedZnode> readSubtrees(Collection<String> roots) {
                return read(roots, Integer.MAX_VALUE, isWanted);
            }

            @Override
            public NavigableMap<String, FetchedZnode> readEach(Collection<String> paths) {
                return read(paths, 0, isWanted);
            }
        };
    }

    private NavigableMap<String, FetchedZnode> read(
            Collection<String> roots, int depthMax, Predicate<String> isWanted) {
        NavigableMap<String, FetchedZnode> znodes = new TreeMap<>(ZnodePaths.ORDER);
        for (String root : roots) {
            session.read(root, depthMax, isWanted).forEach(found -> znodes.put(found.path(), fetched(found)));
        }
        return znodes;
    }

    private static FetchedZnode fetched(Found found) {
        ZnodeStat of = found.stat();
        Stat stat = new Stat(
                of.czxid(),
                of.mzxid(),
                of.ctimeMs(),
                of.mtimeMs(),
                of.version(),
                of.cversion(),
                of.aversion(),
                of.ephemeralOwner(),
                of.dataLength(),
                of.numChildren(),
                of.pzxid());
        ZnodeKind kind = of.ephemeralOwner() == 0 ? ZnodeKind.ofOwner(of.owner()) : ZnodeKind.UNKNOWN;
        return new FetchedZnode(found.path(), content(found.data()), RequestWriter.acl(found.acl()), stat, kind);
    }

    @Override
    public Reader statReader() {
        return new Reader() {
            @Override
            public NavigableMap<String, FetchedZnode> readSubtrees(Collection<String> roots) {
                return read(roots, Integer.MAX_VALUE, path -> true);
            }

            @Override
            public NavigableMap<String, FetchedZnode> readEach(Collection<String> paths) throws KeeperException {
                return stats(List.copyOf(paths));
            }
        };
    }

    private NavigableMap<String, FetchedZnode> stats(List<String> paths) throws KeeperException {
        NavigableMap<String, FetchedZnode> znodes = new TreeMap<>(ZnodePaths.ORDER);
        for (int begin = 0; begin < paths.size(); begin += READS_AT_ONCE) {
            List<String> part = paths.subList(begin, Math.min(paths.size(), begin + READS_AT_ONCE));
            List<Reply> replies = session.callAll(part.stream()
                    .<Call>map(path -> new Call.Exists(path, false))
                    .toList());
            for (int at = 0; at < part.size(); at++) {
                String path = part.get(at);
                if (replies.get(at).error() != ErrorCode.NO_NODE) {
                    Stat stat = decode(checked(replies.get(at), path), reply -> reply.fill(new Stat()));
                    znodes.put(path, new FetchedZnode(path, Content.NULL, List.of(), stat));
                }
            }
        }
        return znodes;
    }

    @Override
    public Content data(String path) throws KeeperException {
        return content(decode(call(new Call.GetData(path, false), path), Reply::data));
    }

    @Override
    public List<ACL> getACL(String path, Stat stat) throws KeeperException {
        Reply reply = call(new Call.GetAcl(path), path);
        List<ACL> acl = RequestWriter.acl(decode(reply, Reply::acl));
        var _ = decode(reply, rest -> rest.fill(stat));
        return acl;
    }

    @Override
    public void setACL(String path, List<ACL> acl, int version) throws KeeperException {
        var _ = call(new Call.Write(new Command.SetAcl(path, entries(acl), version)), path);
    }

    @Override
    public void multi(List<Op> ops) throws KeeperException {
        Call call = new Call.Write(
                new Command.Multi(ops.stream().map(PlannedTree::command).toList()));
        Reply reply = call(call, ops.getFirst().getPath());
        List<OpResult> results = new ArrayList<>();
        Optional<Integer> cause = Optional.empty();
        for (int at = 0; at < ops.size(); at++) {
            Optional<ErrorCode> error = decode(reply, Reply::partError);
            if (error.isEmpty()) {
                return;
            }
            results.add(new OpResult.ErrorResult(error.get().code()));
            if (cause.isEmpty() && error.get() != ErrorCode.OK) {
                cause = Optional.of(error.get().code());
            }
        }
        throw new FailedTransaction(KeeperException.Code.get(cause.orElseThrow()), results);
    }

    /** ZooKeeper's own exceptions get their results only from its client. */
    private static final class FailedTransaction extends KeeperException {
        private static final long serialVersionUID = 1;

        private final transient List<OpResult> results;

        FailedTransaction(Code code, List<OpResult> results) {
            super(code);
            this.results = List.copyOf(results);
        }

        @Override
        public List<OpResult> getResults() {
            return results;
        }
    }

    private static Command command(Op op) {
        return switch (op.toRequestRecord()) {
            case CreateTTLRequest create ->
                new Command.Create(
                        Command.CreateForm.TTL,
                        create.getPath(),
                        bytes(create.getData()),
                        entries(create.getAcl()),
                        create.getFlags(),
                        create.getTtl());
            case CreateRequest create ->
                new Command.Create(
                        op.getType() == ZooDefs.OpCode.createContainer
                                ? Command.CreateForm.CONTAINER
                                : Command.CreateForm.CREATE,
                        create.getPath(),
                        bytes(create.getData()),
                        entries(create.getAcl()),
                        create.getFlags(),
                        0);
            case SetDataRequest set -> new Command.SetData(set.getPath(), bytes(set.getData()), set.getVersion());
            case DeleteRequest delete -> new Command.Delete(delete.getPath(), delete.getVersion());
            case CheckVersionRequest check -> new Command.Check(check.getPath(), check.getVersion());
            default -> throw new IllegalStateException("expected a write but got the opcode " + op.getType());
        };
    }

    @Override
    public List<ClientInfo> whoAmI() {
        return identities().stream()
                .map(id -> new ClientInfo(id.getScheme(), id.getId().replaceFirst("(?s):.*", "")))
                .toList();
    }

    @Override
    public boolean isWriteAllowed(int bytes) {
        return (long) bytes + REST_BYTES <= frameBytesMax;
    }

    @Override
    public Map<String, String> features() throws KeeperException {
        if (features.isEmpty()) {
            features = values(data(OperatorPaths.ROOT));
        }
        return features;
    }

    private static Map<String, String> values(Content lines) {
        Map<String, String> values = new HashMap<>();
        lines.text()
                .orElse("")
                .lines()
                .map(line -> line.split("=", 2))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> values.put(pair[0], pair[1]));
        return values;
    }

    private boolean offers(String feature) throws KeeperException {
        return !features().getOrDefault(feature, "false").equals("false");
    }

    @Override
    public boolean raisesSequences() throws KeeperException {
        return offers("sequence.raise");
    }

    @Override
    public Op raising(String path, int next) {
        return Op.setData(
                OperatorPaths.SEQUENCE + (ZnodePath.isRoot(path) ? "" : path),
                Integer.toString(next).getBytes(StandardCharsets.UTF_8),
                -1);
    }

    @Override
    public boolean enforcesQuotas() throws KeeperException {
        return offers("quotas.enforced");
    }

    /** A quota that the caller may not read is missing from the forecast, as in the shell. */
    @Override
    public Map<String, HardQuota> quotas(Set<String> paths) {
        Map<String, HardQuota> quotas = new HashMap<>();
        Set<String> withoutAny = new HashSet<>();
        for (String path : new TreeSet<>(paths)) {
            if (ZnodePath.isRoot(path) || ZnodePaths.innermost(withoutAny, path).isPresent()) {
                continue;
            }
            List<Reply> replies = session.callAll(List.of(
                    new Call.Exists(Quotas.quotaPath(path), false),
                    new Call.GetData(Quotas.limitPath(path), false),
                    new Call.GetData(Quotas.statPath(path), false)));
            if (replies.get(0).error() == ErrorCode.NO_NODE) {
                withoutAny.add(path);
            } else if (replies.get(1).error() == ErrorCode.OK && replies.get(2).error() == ErrorCode.OK) {
                quotas.put(
                        path,
                        HardQuota.of(
                                path,
                                decode(replies.get(1), Reply::data).array(),
                                decode(replies.get(2), Reply::data).array()));
            }
        }
        return quotas;
    }

    @Override
    public boolean hasAccessRules() throws KeeperException {
        return offers("access.rules");
    }

    @Override
    public boolean liesBeyondGrants(String serverPath) throws KeeperException {
        String request = "/access/" + HexFormat.of().formatHex(serverPath.getBytes(StandardCharsets.UTF_8));
        return hasAccessRules()
                && "".equals(values(data(OperatorPaths.ROOT + request)).get("granted"));
    }

    @Override
    public String serverPath(String path) {
        return path;
    }

    @Override
    public byte[] readReserved(String request) throws KeeperException {
        return data(OperatorPaths.ROOT + "/" + request).bytesOrNull();
    }

    @Override
    public EnsembleIdentity identity(String root) throws KeeperException {
        return new EnsembleIdentity(features().getOrDefault("cluster.id", ""), List.of(), -1, -1, List.of());
    }

    @Override
    public boolean stillHas(EnsembleIdentity identity) throws KeeperException {
        return identity.equals(identity(ZnodePath.ROOT));
    }

    private Reply call(Call call, String path) throws KeeperException {
        return checked(session.callAll(List.of(call)).getFirst(), path);
    }

    private static Reply checked(Reply reply, String path) throws KeeperException {
        if (reply.error() != ErrorCode.OK) {
            throw KeeperException.create(KeeperException.Code.get(reply.error().code()), path);
        }
        return reply;
    }

    private interface Field<T> {
        T of(Reply reply) throws IOException;
    }

    private static <T> T decode(Reply reply, Field<T> field) {
        try {
            return field.of(reply);
        } catch (IOException malformed) {
            throw new UncheckedIOException("expected a whole reply from this server", malformed);
        }
    }

    private static Content content(Bytes data) {
        return data.isNull() ? Content.NULL : Content.ofNullable(data.array());
    }

    private static Bytes bytes(byte @Nullable [] data) {
        return data == null ? Bytes.NULL : Bytes.of(data);
    }

    private static List<AclEntry> entries(List<ACL> acl) {
        return acl.stream()
                .map(entry -> new AclEntry(
                        entry.getPerms(),
                        entry.getId().getScheme(),
                        entry.getId().getId()))
                .toList();
    }
}
