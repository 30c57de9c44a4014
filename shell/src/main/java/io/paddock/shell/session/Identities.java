package io.paddock.shell.session;

import io.paddock.provision.tree.EnsembleIdentity;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/** Reads the {@link EnsembleIdentity} from the servers, and compares a saved one with them. */
public final class Identities {
    /** A longer listing may not fit into a reply. */
    private static final int LISTED_MAX = 2_000;

    private static final int CANDIDATES_MAX = 12;
    private static final int TOP_LANDMARKS_MAX = 3;

    private Identities() {}

    /** Reads the identity with a client of this shell. The first landmarks are this znode and those above it. */
    public static EnsembleIdentity of(ZooKeeper client, String root) throws KeeperException, InterruptedException {
        SizeCheckingClient own = (SizeCheckingClient) client;
        long beginMs = System.currentTimeMillis();
        Set<String> landmarks = new LinkedHashSet<>();
        String path = own.serverPath(root);
        while (path.length() > 1) {
            landmarkAt(own, path).ifPresent(landmarks::add);
            path = path.substring(0, path.lastIndexOf('/'));
        }
        landmarks.addAll(oldestAtTheTop(own));
        boolean isEmpty = landmarks.isEmpty()
                && stat(own, "/").filter(top -> top.getNumChildren() <= 1).isPresent();
        return new EnsembleIdentity(
                clusterId(own),
                List.copyOf(landmarks),
                isEmpty ? own.lastZxid() : -1,
                isEmpty ? beginMs : -1,
                members(own));
    }

    /** Returns whether the ensemble of a client of this shell has this {@link EnsembleIdentity#id}. */
    public static boolean hasId(ZooKeeper client, String id) throws KeeperException, InterruptedException {
        SizeCheckingClient own = (SizeCheckingClient) client;
        return EnsembleIdentity.isLandmark(id)
                ? landmarkAt(own, pathOf(id)).equals(Optional.of(id))
                : clusterId(own).equalsIgnoreCase(id);
    }

    /**
     * Returns whether a client of this shell is connected to this ensemble.
     *
     * @param isAtSameAddress whether it uses an address at which this identity was read
     */
    public static boolean isOf(EnsembleIdentity identity, ZooKeeper client, BooleanSupplier isAtSameAddress)
            throws KeeperException, InterruptedException {
        SizeCheckingClient own = (SizeCheckingClient) client;
        String present = clusterId(own);
        if (!identity.clusterId().isEmpty() && !present.isEmpty()) {
            return identity.clusterId().equals(present);
        }
        // This server may lag behind the one that has shown the landmarks.
        client.sync("/");
        if (identity.landmarks().isEmpty()) {
            return oldestAtTheTop(own).stream()
                            .allMatch(landmark -> czxidOf(landmark) > identity.emptyAtZxid()
                                    && ctimeOf(landmark) >= identity.emptyAtMs())
                    && isAtSameAddress.getAsBoolean();
        }
        for (String landmark : identity.landmarks()) {
            Optional<String> now = landmarkAt(own, pathOf(landmark));
            if (now.isPresent()) {
                return now.get().equals(landmark)
                        && (shareMember(identity.members(), members(own)) || isAtSameAddress.getAsBoolean());
            }
        }
        return false;
    }

    private static boolean shareMember(List<String> members, List<String> others) {
        return members.equals(others) || !Collections.disjoint(members, others);
    }

    private static String clusterId(SizeCheckingClient client) throws KeeperException, InterruptedException {
        return ServerExtension.features(client).getOrDefault("cluster.id", "");
    }

    private static List<String> oldestAtTheTop(SizeCheckingClient client) throws KeeperException, InterruptedException {
        if (stat(client, "/").filter(top -> top.getNumChildren() <= LISTED_MAX).isEmpty()
                || ServerExtension.liesBeyondGrants(client, "/")) {
            return List.of();
        }
        List<String> names;
        try {
            names = client.getServerChildren("/");
        } catch (KeeperException.NoAuthException hidden) {
            return List.of();
        }
        List<String> found = new ArrayList<>();
        for (String name : names.stream().sorted().limit(CANDIDATES_MAX).toList()) {
            landmarkAt(client, "/" + name).ifPresent(found::add);
        }
        return found.stream()
                .sorted(Comparator.comparingLong(Identities::czxidOf))
                .limit(TOP_LANDMARKS_MAX)
                .toList();
    }

    /** The znodes that every ensemble has from its start have the zxid 0. */
    private static Optional<String> landmarkAt(SizeCheckingClient client, String path)
            throws KeeperException, InterruptedException {
        return stat(client, path)
                .filter(stat -> stat.getCzxid() > 0 && stat.getEphemeralOwner() == 0)
                .map(stat -> Long.toHexString(stat.getCzxid()) + "-" + Long.toHexString(stat.getCtime()) + "@" + path);
    }

    private static String pathOf(String landmark) {
        return landmark.substring(landmark.indexOf('@') + 1);
    }

    private static long czxidOf(String landmark) {
        return Long.parseUnsignedLong(landmark.substring(0, landmark.indexOf('-')), 16);
    }

    private static long ctimeOf(String landmark) {
        return Long.parseUnsignedLong(landmark.substring(landmark.indexOf('-') + 1, landmark.indexOf('@')), 16);
    }

    private static Optional<Stat> stat(SizeCheckingClient client, String path)
            throws KeeperException, InterruptedException {
        try {
            return Optional.of(client.getServerStat(path));
        } catch (KeeperException.NoNodeException | KeeperException.NoAuthException invisible) {
            return Optional.empty();
        }
    }

    private static List<String> members(SizeCheckingClient client) throws KeeperException, InterruptedException {
        try {
            return ServerExtension.values(client.getServerData(ZooDefs.CONFIG_NODE)).entrySet().stream()
                    .filter(line -> line.getKey().startsWith("server."))
                    .map(line -> line.getKey() + "=" + line.getValue())
                    .toList();
        } catch (KeeperException.NoNodeException | KeeperException.NoAuthException invisible) {
            return List.of();
        }
    }
}
