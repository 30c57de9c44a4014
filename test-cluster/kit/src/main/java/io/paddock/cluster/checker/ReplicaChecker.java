package io.paddock.cluster.checker;

import io.paddock.cluster.admin.FourLetterClient;
import io.paddock.cluster.time.Deadline;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Compares the digests of Paddock servers at equal indexes. Each server reports its current digest and some earlier
 * ones.
 */
public final class ReplicaChecker {
    private static final String INDEX = "applied_index";
    private static final String DIGEST = "digest";
    private static final String EARLIER = "digest.";

    private ReplicaChecker() {}

    /**
     * Waits until all servers report the same digest at a common index. That index must be at least the highest one
     * that any server had applied when all servers first answered.
     *
     * @throws IllegalStateException as soon as two servers report different digests of the same index
     */
    public static void awaitEqual(List<FourLetterClient> servers, Deadline deadline) throws InterruptedException {
        long[] atLeast = {-1};
        deadline.await("all servers report equal digests of one index", () -> {
            List<NavigableMap<Long, String>> reported = digestsOf(servers);
            if (reported.size() < servers.size()) {
                return false;
            }
            if (atLeast[0] < 0) {
                atLeast[0] =
                        reported.stream().mapToLong(NavigableMap::lastKey).max().orElseThrow();
            }
            OptionalLong common = newestEqual(reported);
            return common.isPresent() && common.getAsLong() >= atLeast[0];
        });
    }

    private static List<NavigableMap<Long, String>> digestsOf(List<FourLetterClient> servers) {
        List<NavigableMap<Long, String>> reported = new ArrayList<>();
        for (FourLetterClient server : servers) {
            try {
                Map<String, String> answer = server.digests();
                if (!answer.containsKey(INDEX)) {
                    // The server is starting.
                    return new ArrayList<>();
                }
                reported.add(byIndex(answer));
            } catch (IOException silent) {
                return new ArrayList<>();
            }
        }
        return reported;
    }

    /** Parses the answer of one server into digests by index. */
    static NavigableMap<Long, String> byIndex(Map<String, String> answer) {
        NavigableMap<Long, String> byIndex = new TreeMap<>();
        answer.forEach((key, value) -> {
            if (key.startsWith(EARLIER)) {
                byIndex.put(Long.parseLong(key.substring(EARLIER.length())), value);
            }
        });
        byIndex.put(Long.parseLong(answer.get(INDEX)), answer.get(DIGEST));
        return byIndex;
    }

    /** Returns the newest index that all servers report. Compares their digests at every common index. */
    static OptionalLong newestEqual(List<NavigableMap<Long, String>> reported) {
        OptionalLong newest = OptionalLong.empty();
        for (Map.Entry<Long, String> entry : reported.get(0).entrySet()) {
            long index = entry.getKey();
            if (reported.stream().allMatch(one -> one.containsKey(index))) {
                if (reported.stream().anyMatch(one -> !one.get(index).equals(entry.getValue()))) {
                    throw new IllegalStateException("expected equal digests at index " + index + " but got "
                            + reported.stream().map(one -> one.get(index)).toList());
                }
                newest = OptionalLong.of(index);
            }
        }
        return newest;
    }
}
