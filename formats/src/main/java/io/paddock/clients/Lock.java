package io.paddock.clients;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The holders and waiters of a lock or a semaphore, by one rule for the shell and the HTTP API.
 *
 * <p>The clients of a semaphore wait in an inner lock, whose holder is only the first waiter. The real holders have
 * leases. Curator keeps them in {@code PATH/locks} and {@code PATH/leases}, and kazoo in {@code PATH-__lock__} and
 * {@code PATH}.
 *
 * @param places the holders and then the waiters, named by their whole paths
 * @param others the paths of the children that no known recipe has created
 */
public record Lock(String path, List<LockQueue.Place> places, List<String> others) {

    private static final String KAZOO_QUEUE = "-__lock__";
    private static final String CURATOR_QUEUE = "/locks";
    private static final String CURATOR_LEASES = "/leases";
    private static final Pattern KAZOO_LEASE = Pattern.compile("\\p{XDigit}{32}");
    private static final Pattern CURATOR_LEASE = Pattern.compile("_c_.*-lease-(\\d{10}|-\\d{9,10})");

    /** The session that has created a znode, and the transaction. */
    public record Creation(long session, long zxid) {}

    /** Returns the znodes whose children {@link #at} needs, in addition to those of {@code path}. They need not exist. */
    public static List<String> relatives(String path) {
        List<String> all = new ArrayList<>(kazooQueues(path));
        all.addAll(List.of(below(path, CURATOR_QUEUE), below(path, CURATOR_LEASES)));
        if (path.endsWith(KAZOO_QUEUE)) {
            all.add(kazooSemaphore(path));
        } else if (path.endsWith(CURATOR_QUEUE) || path.endsWith(CURATOR_LEASES)) {
            all.add(below(parent(path), path.endsWith(CURATOR_QUEUE) ? CURATOR_LEASES : CURATOR_QUEUE));
        }
        return all;
    }

    /**
     * Returns the lock at a znode, or the semaphore of which it is a part.
     *
     * @param children the names by parent, for those of the znode and its {@link #relatives} that exist
     */
    public static Lock at(
            String part, Map<String, List<String>> children, Function<String, Optional<Creation>> creations) {
        String path = whole(part, children);
        List<LockQueue.Place> places = new ArrayList<>(queue(path, children));
        if (kazooQueues(path).stream().anyMatch(children::containsKey)) {
            places.addAll(semaphore(
                    named(KAZOO_LEASE, path, children),
                    kazooQueues(path).stream()
                            .flatMap(inner -> queue(inner, children).stream())
                            .toList()));
        }
        List<String> leases = new ArrayList<>(named(CURATOR_LEASE, below(path, CURATOR_LEASES), children));
        if (!leases.isEmpty()) {
            leases.sort(Comparator.comparing(lease -> lease.substring(lease.lastIndexOf("-lease-"))));
            List<LockQueue.Place> waiters = queue(below(path, CURATOR_QUEUE), children);
            // The first waiter has already created its lease.
            if (leases.size() > 1
                    && !waiters.isEmpty()
                    && follows(
                            creations,
                            leases.get(leases.size() - 1),
                            waiters.get(0).name())) {
                leases.remove(leases.size() - 1);
            }
            places.addAll(semaphore(leases, waiters));
        }
        Set<String> known = places.stream().map(LockQueue.Place::name).collect(Collectors.toSet());
        return new Lock(
                path,
                places,
                children.getOrDefault(path, List.of()).stream()
                        .map(name -> below(path, "/" + name))
                        .filter(child -> !known.contains(child))
                        .sorted()
                        .toList());
    }

    /** kazoo appends to the path as the application has written it, perhaps with a slash at its end. */
    private static List<String> kazooQueues(String semaphore) {
        return Stream.of(semaphore + KAZOO_QUEUE, below(semaphore, "/" + KAZOO_QUEUE))
                .distinct()
                .toList();
    }

    private static String kazooSemaphore(String queue) {
        return queue.endsWith("/" + KAZOO_QUEUE)
                ? parent(queue)
                : queue.substring(0, queue.length() - KAZOO_QUEUE.length());
    }

    private static String whole(String part, Map<String, List<String>> children) {
        if (part.endsWith(KAZOO_QUEUE)) {
            String semaphore = kazooSemaphore(part);
            return children.containsKey(semaphore) ? semaphore : part;
        }
        boolean isOfCurator = (part.endsWith(CURATOR_QUEUE) || part.endsWith(CURATOR_LEASES))
                && !named(CURATOR_LEASE, below(parent(part), CURATOR_LEASES), children)
                        .isEmpty();
        return isOfCurator ? parent(part) : part;
    }

    private static List<LockQueue.Place> queue(String path, Map<String, List<String>> children) {
        return LockQueue.of(children.getOrDefault(path, List.of())).stream()
                .map(place -> new LockQueue.Place(below(path, "/" + place.name()), place.isShared(), place.isHolder()))
                .toList();
    }

    private static List<String> named(Pattern pattern, String path, Map<String, List<String>> children) {
        return children.getOrDefault(path, List.of()).stream()
                .filter(pattern.asMatchPredicate())
                .sorted()
                .map(name -> below(path, "/" + name))
                .toList();
    }

    /** A lease of unknown origin counts as the waiter's, so that no waiter is named as a holder. */
    private static boolean follows(Function<String, Optional<Creation>> creations, String lease, String waiter) {
        return creations
                .apply(lease)
                .flatMap(later -> creations
                        .apply(waiter)
                        .map(earlier -> earlier.session() == later.session() && earlier.zxid() < later.zxid()))
                .orElse(true);
    }

    private static List<LockQueue.Place> semaphore(List<String> leases, List<LockQueue.Place> waiters) {
        boolean isShared = leases.size() > 1;
        return Stream.concat(
                        leases.stream().map(lease -> new LockQueue.Place(lease, isShared, true)),
                        waiters.stream().map(waiter -> new LockQueue.Place(waiter.name(), isShared, false)))
                .toList();
    }

    /** Returns the path of one of its znodes relative to the lock, or the whole path if it lies elsewhere. */
    public String nameOf(String znode) {
        String prefix = below(path, "/");
        return znode.startsWith(prefix) ? znode.substring(prefix.length()) : znode;
    }

    private static String below(String path, String rest) {
        return path.equals("/") ? rest : path + rest;
    }

    private static String parent(String path) {
        return path.substring(0, Math.max(1, path.lastIndexOf('/')));
    }
}
