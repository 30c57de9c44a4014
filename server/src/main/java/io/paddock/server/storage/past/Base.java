package io.paddock.server.storage.past;

import io.paddock.past.Moment;
import io.paddock.server.storage.PrivateFiles;
import io.paddock.store.Position;
import io.paddock.store.WriteBehindStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A state from which a replay can begin.
 *
 * @param directory a checkpoint; it has no files for the state before the first entry
 * @param index its last entry, or -1
 */
public record Base(Path directory, long index, long zxid, long timeMs) {
    private static final Pattern NAME = Pattern.compile("state_(-1|\\d{1,18})_([0-7]?\\p{XDigit}{1,15})_(\\d{1,18})");

    static Base of(Path directory, Position position) {
        return new Base(directory, position.index(), position.zxid(), position.timeMs());
    }

    static Optional<Base> named(Path directory) {
        return Optional.of(NAME.matcher(directory.getFileName().toString()))
                .filter(Matcher::matches)
                .map(name -> new Base(
                        directory,
                        Long.parseLong(name.group(1)),
                        Long.parseLong(name.group(2), 16),
                        Long.parseLong(name.group(3))));
    }

    /** The name has the position, so that choosing a base opens none. */
    String name() {
        return "state_" + index + "_" + Long.toHexString(zxid) + "_" + timeMs;
    }

    /** Returns whether it precedes the first entry. */
    public boolean isEmpty() {
        return index < 0;
    }

    /** Returns whether a replay from here reaches this moment. */
    public boolean reaches(Moment moment) {
        return isEmpty() || moment.includes(zxid, timeMs);
    }

    /** Creates a store with this state, which shares the tables with it. */
    public void linkTo(Path target) throws IOException {
        if (isEmpty()) {
            PrivateFiles.createFolders(target);
        } else {
            WriteBehindStore.restoreFrom(directory, target);
        }
    }
}
