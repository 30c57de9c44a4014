package io.paddock.server.request.read;

import io.paddock.compact.Texts;
import io.paddock.outcome.ErrorCode;
import io.paddock.server.metrics.Namespaces;
import io.paddock.server.request.UnloadedRecords;
import io.paddock.server.request.wire.BodyWriter;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.OpCode;
import io.paddock.server.request.wire.ReplyWriter;
import io.paddock.store.ColdKey;
import io.paddock.store.ReadView;
import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import io.paddock.tree.ZnodeStat;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The reads of a multiRead, all as of the same moment. Only for the thread that answers it and holds the publish lock.
 */
final class ManyReads implements ReplyWriter.Body {

    /** Checking ACLs of this size in all parts takes a few tenths of a second, in which no entry is published. */
    static final long ACL_BYTES_MAX = 64 << 20;

    private final List<Call> parts;
    private final ReadView view;
    private final ServerFeatures features;
    private final Function<Znode, ErrorCode> refusals;
    private final ZnodeStat[] stats;
    /** {@link Bytes}, {@link Texts}, or an {@link ErrorCode} for a part that is refused. */
    private final Object[] contents;

    private long bytes;
    private long aclBytes;

    /** @param refusals returns why a znode may not be read, or OK */
    ManyReads(List<Call> parts, ReadView view, ServerFeatures features, Function<Znode, ErrorCode> refusals) {
        this.parts = parts;
        this.view = view;
        this.features = features;
        this.refusals = refusals;
        this.stats = new ZnodeStat[parts.size()];
        this.contents = new Object[parts.size()];
    }

    private static String path(Call part) {
        return ReadPaths.normal(part instanceof Call.GetData get ? get.path() : ((Call.GetChildren) part).path());
    }

    /** Looks up the znodes. Returns those that are not in memory. */
    UnloadedRecords findZnodes() {
        Set<ColdKey> cold = new HashSet<>();
        for (int i = 0; i < stats.length; i++) {
            if (parts.get(i) instanceof Call.Refused refused) {
                contents[i] = refused.error();
                continue;
            }
            String path = path(parts.get(i));
            Optional<Znode> found = ReadPaths.znode(view, path);
            if (found.isEmpty()) {
                cold.add(new ColdKey(ColdKey.Part.ZNODE, path));
            } else {
                take(i, path, found.get());
            }
            if (aclBytes > ACL_BYTES_MAX) {
                bytes = Long.MAX_VALUE;
                return UnloadedRecords.NOTHING;
            }
        }
        return cold.isEmpty() ? UnloadedRecords.NOTHING : UnloadedRecords.of(cold);
    }

    private void take(int part, String path, Znode found) {
        boolean isData = parts.get(part) instanceof Call.GetData;
        Znode znode = isData ? features.overAt(path, found) : features.orAt(path, found);
        stats[part] = znode.stat();
        aclBytes += znode.acl().heapBytes();
        ErrorCode refusal = refusals.apply(znode);
        if (refusal != ErrorCode.OK) {
            contents[part] = refusal;
        } else if (parts.get(part) instanceof Call.GetData get
                && get.isOnlyForEmpty()
                && znode.stat().dataLength() > 0) {
            contents[part] = ErrorCode.NO_AUTH;
        } else if (isData ? path.equals(ServerFeatures.PATH) : features.isAt(path, found)) {
            contents[part] = isData ? features.data(found) : Texts.NONE;
        } else {
            bytes += isData ? znode.stat().dataLength() : (long) znode.stat().numChildren() * ClientReads.CHILD_BYTES;
        }
    }

    /** Returns the approximate memory for the reply, or more than any budget if the ACLs are too long. */
    long bytes() {
        return bytes;
    }

    /** Looks up data and children. Returns those that are not in memory. */
    UnloadedRecords findContents() {
        Set<ColdKey> cold = new HashSet<>();
        for (int i = 0; i < stats.length; i++) {
            if (contents[i] == null) {
                String path = path(parts.get(i));
                boolean isData = parts.get(i) instanceof Call.GetData;
                Optional<?> found = parts.get(i) instanceof Call.GetChildren list
                        ? view.children(path).map(names -> ReadPaths.shown(path, names, list.filter()))
                        : view.data(path);
                if (found.isPresent()) {
                    contents[i] = found.get();
                } else {
                    cold.add(new ColdKey(ColdKey.Part.ZNODE, path));
                    cold.add(new ColdKey(isData ? ColdKey.Part.DATA : ColdKey.Part.CHILDREN, path));
                }
            }
        }
        return cold.isEmpty() ? UnloadedRecords.NOTHING : UnloadedRecords.of(cold);
    }

    /** Counts the parts that have succeeded. */
    void countIn(Namespaces namespaces) {
        for (int i = 0; i < contents.length; i++) {
            if (contents[i] instanceof Bytes data) {
                namespaces.read(path(parts.get(i)), data.length());
            } else if (contents[i] instanceof Texts names) {
                namespaces.read(path(parts.get(i)), names.utf8Bytes());
            }
        }
    }

    @Override
    public void writeTo(BodyWriter out) {
        for (int i = 0; i < stats.length; i++) {
            if (contents[i] instanceof ErrorCode refusal) {
                out.failedPart(refusal);
            } else if (contents[i] instanceof Bytes data) {
                out.part(OpCode.GET_DATA.number(), ErrorCode.OK);
                out.data(data);
                out.stat(stats[i]);
            } else {
                out.part(OpCode.GET_CHILDREN.number(), ErrorCode.OK);
                out.texts((Texts) contents[i]);
            }
        }
    }
}
