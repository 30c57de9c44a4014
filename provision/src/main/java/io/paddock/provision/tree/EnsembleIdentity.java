package io.paddock.provision.tree;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The facts that distinguish an ensemble from another one at the same address. Reading them needs no write.
 *
 * <p>ZooKeeper has no cluster ID. Its stand-in is a <i>landmark</i>: a znode with the zxid and the millisecond of its
 * creation. Paddock's landmarks count too, because a migration and its rollback keep them.
 *
 * @param clusterId empty if the server announces none
 * @param landmarks each as {@code CZXID-CTIME@PATH}, without a chroot, the most specific one first
 * @param emptyAtZxid a zxid at which the ensemble had no znodes, or -1
 * @param emptyAtMs the time of that on this machine, or -1
 * @param members the lines of the membership, which distinguish an ensemble from a copy of its data
 */
public record EnsembleIdentity(
        String clusterId, List<String> landmarks, long emptyAtZxid, long emptyAtMs, List<String> members) {
    private static final Pattern LANDMARK = Pattern.compile("\\p{XDigit}+-\\p{XDigit}+@/.+");
    private static final Pattern CLUSTER_ID = Pattern.compile("\\p{XDigit}{16}");

    /** Copies the lists. */
    public EnsembleIdentity {
        landmarks = List.copyOf(landmarks);
        members = List.copyOf(members);
    }

    /** Returns whether a text has the form of {@link #id}. */
    public static boolean isId(String text) {
        return CLUSTER_ID.matcher(text).matches() || LANDMARK.matcher(text).matches();
    }

    /** Returns the cluster ID or its stand-in. An empty ZooKeeper has neither. */
    public Optional<String> id() {
        return clusterId.isEmpty() ? landmarks.stream().findFirst() : Optional.of(clusterId);
    }

    /** Returns whether an {@link #id} is a landmark. */
    public static boolean isLandmark(String id) {
        return LANDMARK.matcher(id).matches();
    }
}
