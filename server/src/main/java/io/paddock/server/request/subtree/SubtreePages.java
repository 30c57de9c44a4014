package io.paddock.server.request.subtree;

import io.paddock.acl.AclEntry;
import io.paddock.acl.Identity;
import io.paddock.backupfile.SavedAclEntry;
import io.paddock.outcome.ErrorCode;
import io.paddock.path.ZnodePath;
import io.paddock.subtree.SubtreePage;
import io.paddock.subtree.SubtreePage.State;
import io.paddock.subtree.SubtreeRecord;
import io.paddock.subtree.SubtreeRecords;
import io.paddock.subtree.SubtreeRequest;
import io.paddock.tree.Bytes;
import io.paddock.tree.ZnodeStat;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Serves readings to ZooKeeper clients, as the replies to {@link SubtreeRequest}s.
 *
 * <p>A znode may be longer than the longest reply that a client accepts. Its page is then cut into several replies. The
 * page is read again for each of them, so that a reading holds no data while it waits for its client.
 *
 * <p>Thread-safe; waits for the disk.
 */
public final class SubtreePages {

    private static final int PAGE_BYTES_MIN = 1024;
    private static final long ID_BOUND = 1_000_000_000_000_000_000L;
    private static final ByteBuffer NO_RECORDS = ByteBuffer.allocate(0);

    private final Subtrees subtrees;
    private final Map<Long, Cursor> cursors = new ConcurrentHashMap<>();

    public SubtreePages(Subtrees subtrees) {
        this.subtrees = subtrees;
    }

    /**
     * Returns the data of the reply to a request.
     *
     * <p>A missing root is an empty page and no error, because servers without this request answer with NoNode.
     */
    public Bytes read(String argument, long session, List<Identity> identities) throws ReadingException {
        SubtreePage page = switch (SubtreeRequest.parse(argument).orElseThrow(SubtreePages::invalid)) {
            case SubtreeRequest.Begin begin -> begin(begin, session, identities);
            case SubtreeRequest.Next next ->
                find(next.id(), session, identities).page(next.number(), next.unwanted());
            case SubtreeRequest.End end -> {
                Cursor cursor = find(end.id(), session, identities);
                cursor.close();
                yield new SubtreePage(end.id(), cursor.reading.zxid(), State.LAST, NO_RECORDS);
            }
        };
        return Bytes.of(page.encode());
    }

    /** Ends the readings that have exceeded their time, and forgets all that have ended. */
    public void endOverdue() {
        subtrees.endOverdue();
        forgetEnded();
    }

    private void forgetEnded() {
        cursors.values().removeIf(cursor -> cursor.reading.hasEnded());
    }

    private static ReadingException invalid() {
        return new ReadingException(ErrorCode.BAD_ARGUMENTS, "the request for a subtree is invalid");
    }

    private SubtreePage begin(SubtreeRequest.Begin wanted, long session, List<Identity> identities)
            throws ReadingException {
        if (!ZnodePath.isLegal(wanted.root())) {
            throw invalid();
        }
        Set<Selection.Detail> details = EnumSet.noneOf(Selection.Detail.class);
        if (wanted.withData()) {
            details.add(Selection.Detail.DATA);
        }
        if (wanted.withAcls()) {
            details.add(Selection.Detail.ACL);
        }
        SubtreeReading reading;
        try {
            reading = subtrees.open(new Selection(wanted.root(), wanted.depthMax(), details, ""), identities, session);
        } catch (ReadingException failed) {
            if (failed.error() == ErrorCode.NO_NODE) {
                return new SubtreePage(0, 0, State.LAST, NO_RECORDS);
            }
            throw failed;
        }
        int pageBytes = Math.clamp(wanted.pageBytes(), PAGE_BYTES_MIN, SubtreeReading.PAGE_BYTES);
        Cursor cursor = new Cursor(reading, session, identities, pageBytes - SubtreePage.HEADER_BYTES);
        cursors.put(cursor.id, cursor);
        return cursor.page(0, "");
    }

    /** A session that has connected again may have fewer identities than its reading. */
    private Cursor find(long id, long session, List<Identity> identities) throws ReadingException {
        Cursor cursor = cursors.get(id);
        if (cursor == null || cursor.session != session || !identities.containsAll(cursor.identities)) {
            throw ReadingException.lost("this server does not know it");
        }
        return cursor;
    }

    /** The place of a client in its reading. */
    private final class Cursor {
        /** Random, so that a client that has moved to another server does not continue another reading there. */
        private final long id = new SecureRandom().nextLong(1, ID_BOUND);

        private final SubtreeReading reading;
        private final long session;
        private final List<Identity> identities;
        private final int bytesMax;
        private int nextNumber;

        /** How much the client has got of a page that was cut. */
        private int sentBytes;

        Cursor(SubtreeReading reading, long session, List<Identity> identities, int bytesMax) {
            this.reading = reading;
            this.session = session;
            this.identities = identities;
            this.bytesMax = bytesMax;
        }

        synchronized SubtreePage page(int number, String unwanted) throws ReadingException {
            if (!unwanted.isEmpty() && !ZnodePath.isLegal(unwanted)) {
                throw invalid();
            }
            if (number != nextNumber++) {
                close();
                throw ReadingException.lost("its client has missed a page");
            }
            if (sentBytes == 0) {
                reading.leaveOut(unwanted);
            }
            ByteBuffer rest = encode(reading.nextAndStayOpen(bytesMax)).position(sentBytes);
            // This reading may have displaced others.
            forgetEnded();
            if (rest.remaining() > bytesMax) {
                reading.rewind();
                sentBytes += bytesMax;
                return new SubtreePage(id, reading.zxid(), State.CUT, rest.limit(sentBytes));
            }
            sentBytes = 0;
            if (reading.hasNext()) {
                return new SubtreePage(id, reading.zxid(), State.MORE, rest);
            }
            close();
            return new SubtreePage(id, reading.zxid(), State.LAST, rest);
        }

        void close() {
            cursors.remove(id);
            reading.close();
        }
    }

    private static ByteBuffer encode(List<Member> members) {
        SubtreeRecords records = new SubtreeRecords();
        for (Member member : members) {
            Bytes data = member.data().orElse(Bytes.NULL);
            records.add(new SubtreeRecord(
                    member.path(),
                    member.isReadable(),
                    member.stat().map(SubtreePages::stat).orElse(null),
                    member.data().isPresent(),
                    data.isNull() ? null : data.array(),
                    member.acl().map(SubtreePages::acl).orElse(null)));
        }
        return records.bytes();
    }

    private static SubtreeRecord.Stat stat(ZnodeStat stat) {
        return new SubtreeRecord.Stat(
                stat.czxid(),
                stat.mzxid(),
                stat.ctimeMs(),
                stat.mtimeMs(),
                stat.version(),
                stat.cversion(),
                stat.aversion(),
                stat.owner(),
                stat.dataLength(),
                stat.numChildren(),
                stat.pzxid());
    }

    private static List<SavedAclEntry> acl(List<AclEntry> entries) {
        SavedAclEntry[] saved = new SavedAclEntry[entries.size()];
        for (int at = 0; at < saved.length; at++) {
            AclEntry entry = entries.get(at);
            saved[at] = new SavedAclEntry(entry.permissions(), entry.scheme(), entry.id());
        }
        return List.of(saved);
    }
}
