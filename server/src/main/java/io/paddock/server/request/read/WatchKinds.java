package io.paddock.server.request.read;

import io.paddock.watch.WatchKind;
import java.util.List;

/** Converts the types of opcodes 17 and 18 to kinds of watches, as in ZooKeeper 3.9.5. */
final class WatchKinds {

    private WatchKinds() {}

    /** Returns the kinds of a type from 1 to 5. */
    static List<WatchKind> ofType(int type) {
        return switch (type) {
            case 1 -> List.of(WatchKind.CHILDREN);
            case 2 -> List.of(WatchKind.DATA);
            case 3 -> List.of(WatchKind.values());
            case 4 -> List.of(WatchKind.PERSISTENT);
            case 5 -> List.of(WatchKind.PERSISTENT_RECURSIVE);
            default -> throw new IllegalArgumentException("unknown watch type " + type);
        };
    }
}
