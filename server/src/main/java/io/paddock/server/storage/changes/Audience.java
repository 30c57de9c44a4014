package io.paddock.server.storage.changes;

import io.paddock.acl.Identity;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Readers that follow the same path with the same identities. They receive the same bytes. Owned by the delivering
 * thread.
 */
final class Audience {

    private final String prefix;
    private final List<Identity> identities;
    private final Set<FeedReader> readers = new LinkedHashSet<>();
    private final ByteArrayOutputStream events = new ByteArrayOutputStream();
    /** The end of each event: its place in the order of changes, and its offset. */
    private final List<Cursor> cursors = new ArrayList<>();

    private final List<Integer> offsets = new ArrayList<>();

    /** @param prefix the path without a slash at the end, so that the root is empty */
    Audience(String prefix, List<Identity> identities) {
        this.prefix = prefix;
        this.identities = identities;
    }

    Set<FeedReader> readers() {
        return readers;
    }

    /** Returns whether the first {@code length} characters of a path are that of this audience. */
    boolean isAt(String path, int length) {
        return prefix.length() == length && path.startsWith(prefix);
    }

    boolean isOf(String otherPrefix, List<Identity> otherIdentities) {
        return prefix.equals(otherPrefix) && identities.equals(otherIdentities);
    }

    List<Identity> identities() {
        return identities;
    }

    /** Adds an event. Returns whether it is the first one since {@link #send}. */
    boolean add(Cursor at, byte[] event) {
        events.writeBytes(event);
        cursors.add(at);
        offsets.add(events.size());
        return cursors.size() == 1;
    }

    /** Sends each reader the added events that it needs. */
    void send() {
        byte[] bytes = events.toByteArray();
        for (FeedReader reader : readers) {
            int offset = offsetAfter(reader.cursor());
            if (offset < bytes.length) {
                reader.send(bytes, offset);
            }
        }
        events.reset();
        cursors.clear();
        offsets.clear();
    }

    /** Nearly all readers need all events. */
    private int offsetAfter(Cursor cursor) {
        int offset = 0;
        for (int i = 0; i < cursors.size() && !cursor.isBefore(cursors.get(i)); i++) {
            offset = offsets.get(i);
        }
        return offset;
    }
}
