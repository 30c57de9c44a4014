package io.paddock.server.storage.changes;

import io.paddock.acl.Identity;
import io.paddock.server.storage.changes.ChangeFeed.Subscription;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** A reader of the changes below a path. Owned by the delivering thread, except where noted. */
final class FeedReader {

    private final Subscription subscription;
    private final ReaderLink link;
    private final ChangeDelivery delivery;
    private final AtomicLong unsentBytes = new AtomicLong();

    private volatile boolean isSlow;
    private Cursor cursor;
    private long sentNanos;

    /** @param delivery is notified when everything was sent */
    FeedReader(Subscription subscription, ReaderLink link, ChangeDelivery delivery) {
        this.subscription = subscription;
        this.link = link;
        this.delivery = delivery;
        this.cursor = subscription.begin();
    }

    String path() {
        return subscription.path();
    }

    List<Identity> identities() {
        return subscription.identities();
    }

    /** Returns the place up to which the reader needs nothing. Its group may be further. */
    Cursor cursor() {
        return cursor;
    }

    /** Records that the reader has received everything up to {@code place}. */
    void advance(Cursor place) {
        cursor = cursor.or(place);
    }

    /** Returns when something was last sent. */
    long sentNanos() {
        return sentNanos;
    }

    /** Returns how many bytes the connection has not taken yet. Any thread. */
    long unsentBytes() {
        return unsentBytes.get();
    }

    /** Returns whether the reader waits until its connection has taken everything. Any thread. */
    boolean isSlow() {
        return isSlow;
    }

    void setSlow(boolean slow) {
        isSlow = slow;
    }

    /** Sends bytes from {@code offset} on. */
    void send(byte[] events, int offset) {
        int bytes = events.length - offset;
        unsentBytes.addAndGet(bytes);
        delivery.unsentBytes().addAndGet(bytes);
        sentNanos = System.nanoTime();
        link.send(events, offset, () -> {
            delivery.unsentBytes().addAndGet(-bytes);
            if (unsentBytes.addAndGet(-bytes) == 0) {
                delivery.sent(this);
            }
        });
    }

    /** Sends the last event and closes the connection. */
    void end(byte[] event) {
        send(event, 0);
        link.finish();
    }

    void abort() {
        link.abort();
    }
}
