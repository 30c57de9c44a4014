package io.paddock.server.storage.changes;

import io.paddock.path.ZnodePath;
import io.paddock.server.storage.changes.ChangeFeed.Subscription;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Some of the recorded changes that a reader asked for, without data.
 *
 * @param end the place up to which this page has all of them; the next page begins there
 */
public record ChangePage(List<TreeChange> changes, Cursor end) {

    private static final int CHANGES_MAX = 1000;
    /** With longer paths, there are fewer changes, so that a client can receive the page. */
    private static final int LETTERS_MAX = 200_000;
    /** The page ends here even without any changes, because other requests wait. */
    private static final long READ_BYTES_MAX = 16 << 20;

    public ChangePage {
        changes = List.copyOf(changes);
    }

    /** Takes changes until the page is full. */
    private static final class Taker {
        private final Subscription wanted;
        private final LogScan scan;
        private final List<TreeChange> changes = new ArrayList<>();
        private int letters;

        Taker(Subscription wanted, LogScan scan) {
            this.scan = scan;
            this.wanted = wanted;
        }

        boolean isFull() {
            return changes.size() >= CHANGES_MAX || letters >= LETTERS_MAX;
        }

        boolean isWanted(String path) {
            return !isFull() && ZnodePath.isWithin(path, wanted.path());
        }

        void take(TreeChange change) {
            if (wanted.begin().isBefore(change.at()) && scan.readersOf(change).include(wanted.identities())) {
                changes.add(change.withoutData());
                letters += change.path().length();
            }
        }
    }

    /** Reads the next page, or nothing if its changes are not recorded any more. */
    static Optional<ChangePage> read(ChangeLog log, Subscription wanted) throws IOException {
        try {
            LogScan scan = new LogScan(log, wanted.begin());
            Taker taker = new Taker(wanted, scan);
            Optional<Block> block = scan.next();
            for (long bytes = 0; block.isPresent(); ) {
                ChangeCodec.read(block.get().changes(), taker::isWanted, taker::take);
                bytes += block.get().bytes();
                block = taker.isFull() || bytes > READ_BYTES_MAX ? Optional.empty() : scan.next();
            }
            scan.checkAcls(wanted.begin());
            List<TreeChange> changes = taker.changes;
            Cursor end = taker.isFull() ? changes.get(changes.size() - 1).at() : scan.cursor();
            return Optional.of(new ChangePage(changes, end.or(wanted.begin())));
        } catch (LostChangesException lost) {
            return Optional.empty();
        }
    }
}
