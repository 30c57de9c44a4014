package io.paddock.server.storage.changes;

import io.paddock.path.ZnodePath;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Readers that have received everything up to the same place, or more. One scan of the recorded changes serves all of
 * them. A change costs time only for the readers that receive it. Owned by the delivering thread.
 */
final class ReaderGroup {

    /** The factor in {@link String#hashCode}, which Java's specification guarantees. */
    private static final int HASH_FACTOR = 31;

    private final LogScan scan;
    private final EventFormat format;
    /** The audiences by the hash of their prefix, so that finding those of a change creates no strings. */
    private final Map<Integer, List<Audience>> byHash = new HashMap<>();

    /** The audiences of the current change. */
    private final List<Audience> found = new ArrayList<>();
    /** The audiences that receive something from the current block. */
    private final List<Audience> addressed = new ArrayList<>();

    ReaderGroup(LogScan scan, EventFormat format) {
        this.scan = scan;
        this.format = format;
    }

    boolean isEmpty() {
        return byHash.isEmpty();
    }

    /** Returns the place up to which all readers have received everything. */
    Cursor cursor() {
        return scan.cursor();
    }

    /** Adds a reader whose cursor is not before that of this group. */
    void add(FeedReader reader) {
        String prefix = prefix(reader);
        List<Audience> sameHash = byHash.computeIfAbsent(prefix.hashCode(), hash -> new ArrayList<>(1));
        Audience audience = find(sameHash, reader).orElseGet(() -> {
            Audience first = new Audience(prefix, reader.identities());
            sameHash.add(first);
            return first;
        });
        audience.readers().add(reader);
    }

    private static String prefix(FeedReader reader) {
        return ZnodePath.isRoot(reader.path()) ? "" : reader.path();
    }

    private static Optional<Audience> find(List<Audience> audiences, FeedReader reader) {
        String prefix = prefix(reader);
        return audiences.stream()
                .filter(audience -> audience.isOf(prefix, reader.identities()))
                .findFirst();
    }

    /** Removes a reader, if it is here. */
    void remove(FeedReader reader) {
        int hash = prefix(reader).hashCode();
        List<Audience> sameHash = byHash.getOrDefault(hash, List.of());
        Optional<Audience> audience = find(sameHash, reader);
        if (audience.isPresent() && audience.get().readers().remove(reader)) {
            reader.advance(cursor());
            if (audience.get().readers().isEmpty()) {
                sameHash.remove(audience.get());
            }
            if (sameHash.isEmpty()) {
                byHash.remove(hash);
            }
        }
    }

    /** Returns a copy of all readers. */
    List<FeedReader> readers() {
        List<FeedReader> all = new ArrayList<>();
        byHash.values().forEach(audiences -> audiences.forEach(audience -> all.addAll(audience.readers())));
        return all;
    }

    /**
     * Sends the next block of changes.
     *
     * @param onSent gets each reader that may have received events
     * @return whether there was one
     * @throws LostChangesException if it is not recorded any more
     */
    boolean step(Consumer<FeedReader> onSent) throws IOException, LostChangesException {
        Optional<Block> block = scan.next();
        if (block.isEmpty()) {
            return false;
        }
        ChangeCodec.read(block.get().changes(), this::find, this::address);
        scan.checkAcls(block.get().from());
        List<FeedReader> sent = new ArrayList<>();
        for (Audience audience : addressed) {
            audience.send();
            sent.addAll(audience.readers());
        }
        addressed.clear();
        sent.forEach(onSent);
        return true;
    }

    /** Finds the audiences at a path and above. Returns whether there are any. */
    private boolean find(String path) {
        found.clear();
        int hash = 0;
        for (int i = 0; i <= path.length(); i++) {
            if (i == path.length() || path.charAt(i) == '/') {
                for (Audience audience : byHash.getOrDefault(hash, List.of())) {
                    if (audience.isAt(path, i)) {
                        found.add(audience);
                    }
                }
            }
            hash = i < path.length() ? hash * HASH_FACTOR + path.charAt(i) : hash;
        }
        return !found.isEmpty();
    }

    /** Adds the event of a change to the audiences that were found and may see it. */
    private void address(TreeChange change) {
        LaterAcls.Readers readers = scan.readersOf(change);
        found.removeIf(audience -> !readers.include(audience.identities()));
        if (!found.isEmpty()) {
            byte[] event = format.change(change);
            for (Audience audience : found) {
                if (audience.add(change.at(), event)) {
                    addressed.add(audience);
                }
            }
        }
    }
}
