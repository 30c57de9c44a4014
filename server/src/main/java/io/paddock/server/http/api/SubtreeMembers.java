package io.paddock.server.http.api;

import io.paddock.server.request.subtree.Member;
import io.paddock.server.request.subtree.ReadingException;
import io.paddock.server.request.subtree.Selection;
import io.paddock.server.request.subtree.SubtreeReading;
import java.util.Collections;
import java.util.Iterator;

/** The znodes of a subtree that the caller sees, one by one, beginning with the root. Owned by the thread of the request. */
final class SubtreeMembers implements AutoCloseable {
    /** The assumed size of a member before the first one is known. */
    private static final int MEMBER_BYTES = 150;

    private final SubtreeReading reading;
    private Iterator<Member> page = Collections.emptyIterator();
    private long count = 1;
    private long bytes = MEMBER_BYTES;

    SubtreeMembers(Exchange exchange, Selection selection) throws Failure {
        try {
            reading = exchange.server().subtrees().open(selection, exchange.identities());
        } catch (ReadingException failed) {
            throw Failure.of(failed.error());
        }
    }

    /** Returns the zxid of the last write that the subtree shows. */
    long zxid() {
        return reading.zxid();
    }

    /** @param wanted how many more the caller will take at most, so that little is read in vain */
    boolean hasNext(int wanted) throws Failure {
        try {
            while (!page.hasNext() && reading.hasNext()) {
                page = reading.next(Math.clamp(wanted * (bytes / count + 1), 1, SubtreeReading.PAGE_BYTES))
                        .iterator();
            }
        } catch (ReadingException lost) {
            throw new Failure(Failure.UNAVAILABLE, Failure.nameOf(lost.error()), lost.getMessage());
        }
        return page.hasNext();
    }

    /** Returns the member that {@link #hasNext} has found. */
    Member next() {
        Member member = page.next();
        count++;
        bytes += member.bytes();
        return member;
    }

    @Override
    public void close() {
        reading.close();
    }
}
