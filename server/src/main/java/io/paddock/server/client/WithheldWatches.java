package io.paddock.server.client;

import io.paddock.acl.Permission;
import io.paddock.server.request.wire.Call;
import io.paddock.server.security.rules.ClientAccess;
import io.paddock.watch.WatchTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The watches that a client has restored without a grant. Some libraries restore them before they log in, and none
 * handles an error. Restoring one reveals whether its znode exists, so it waits here for a login or a new rule. Then the
 * client gets the events that it has missed.
 *
 * <p>Owned by the event loop of the connection.
 */
final class WithheldWatches {
    /** The heap of a request without its paths. */
    private static final int REQUEST_BYTES = 300;

    /** The number of watches of each kind that a report looks at. */
    private static final int REPORTED_MAX = 100;

    /** Each connection may hold this much, so that strangers cannot lock out a tenant with a few watches. */
    private static final int OWN_BYTES = 8 << 10;

    private final UngrantedClients memory;
    private long heldBytes;
    private List<Held> held = List.of();

    /** @param isRestored whether trial mode has restored them anyway, so that they are kept only for the report */
    private record Held(Call.SetWatches watches, long bytes, boolean isRestored) {}

    WithheldWatches(UngrantedClients memory) {
        this.memory = memory;
    }

    boolean isEmpty() {
        return held.isEmpty();
    }

    /** Keeps the watches without a grant. Returns those to restore now, or nothing if there is no memory for the others. */
    Optional<Call> take(Call.SetWatches call, ClientAccess access) {
        Call.SetWatches ungranted = select(call, access, false);
        long bytes = bytesOf(ungranted);
        if (bytes == 0) {
            return Optional.of(call);
        }
        boolean hasRoom = reserve(bytes);
        if (hasRoom) {
            held = held.isEmpty() ? new ArrayList<>() : held;
            held.add(new Held(ungranted, bytes, !access.isEnforced()));
        }
        if (!access.isEnforced()) {
            return Optional.of(call);
        }
        return hasRoom ? Optional.of(select(call, access, true)) : Optional.empty();
    }

    /** Passes on the watches that may be restored now. */
    void release(ClientAccess access, Consumer<Call.SetWatches> restore) {
        ClientAccess effective = access.isEnforced() ? access : ClientAccess.UNRESTRICTED;
        List<Held> left = new ArrayList<>();
        for (Held each : held) {
            Call.SetWatches rest = each.isRestored() ? each.watches() : select(each.watches(), effective, false);
            long bytes = bytesOf(rest);
            if (bytes < each.bytes()) {
                restore.accept(select(each.watches(), effective, true));
                free(each.bytes() - bytes);
            }
            if (bytes > 0) {
                left.add(new Held(rest, bytes, each.isRestored()));
            }
        }
        held = left;
    }

    /** Records denials for watches that still lack a grant, once the client has had time to log in. */
    void report(ClientAccess access) {
        for (Held each : held) {
            Call.SetWatches watches = each.watches();
            Stream.of(watches.data(), watches.exist())
                    .flatMap(paths -> paths.stream().limit(REPORTED_MAX))
                    .forEach(access::permitsStatOf);
            Stream.of(watches.child(), watches.persistent(), watches.recursive())
                    .flatMap(paths -> paths.stream().limit(REPORTED_MAX))
                    .forEach(path -> access.permits(Permission.READ, path));
        }
        drop(Held::isRestored);
    }

    void close() {
        drop(any -> true);
    }

    private void drop(Predicate<Held> isDropped) {
        held.stream().filter(isDropped).forEach(each -> free(each.bytes()));
        held = new ArrayList<>(held.stream().filter(isDropped.negate()).toList());
    }

    private boolean reserve(long bytes) {
        long more = sharedOf(heldBytes + bytes) - sharedOf(heldBytes);
        boolean hasRoom = more == 0 || memory.reserve(more);
        heldBytes += hasRoom ? bytes : 0;
        return hasRoom;
    }

    private void free(long bytes) {
        memory.release(sharedOf(heldBytes) - sharedOf(heldBytes - bytes));
        heldBytes -= bytes;
    }

    private static long sharedOf(long bytes) {
        return Math.max(0, bytes - OWN_BYTES);
    }

    private static Call.SetWatches select(Call.SetWatches call, ClientAccess access, boolean granted) {
        Predicate<String> ofStat = path -> access.seesStatOf(path) == granted;
        Predicate<String> ofChildren = path -> access.finds(path) == granted;
        Predicate<String> ofSubtree = path -> ((access.grantedOn(path) & Permission.READ) != 0) == granted;
        return new Call.SetWatches(
                call.relativeZxid(),
                call.data().stream().filter(ofStat).toList(),
                call.exist().stream().filter(ofStat).toList(),
                call.child().stream().filter(ofChildren).toList(),
                call.persistent().stream().filter(ofSubtree).toList(),
                call.recursive().stream().filter(ofSubtree).toList(),
                granted && call.isSpoiled());
    }

    /** Returns 0 if there is no watch. */
    private static long bytesOf(Call.SetWatches call) {
        long paths = Stream.of(call.data(), call.exist(), call.child(), call.persistent(), call.recursive())
                .flatMap(List::stream)
                .mapToLong(WatchTable::bytesOf)
                .sum();
        return paths == 0 ? 0 : REQUEST_BYTES + paths;
    }
}
