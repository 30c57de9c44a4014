package io.paddock.cluster.faults.kernel;

import java.io.IOException;
import java.net.InetAddress;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;

/** Drops packets that arrive in the network namespace of this process, with nftables. Thread-safe. */
public final class PacketFilter {
    /** The share of packets that a partition loses. */
    public static final int ALL = 100;

    private final Map<String, Integer> percents = new TreeMap<>();

    /** Drops {@code percent} more of the packets to these addresses. A negative number takes an earlier loss back. */
    public synchronized void addLoss(Collection<InetAddress> targets, int percent) throws IOException {
        targets.forEach(target -> percents.merge(target.getHostAddress(), percent, Integer::sum));
        percents.values().removeIf(sum -> sum == 0);
        // nft replaces the rules in one step.
        StringBuilder rules = new StringBuilder("""
                add table ip soak
                add chain ip soak input { type filter hook input priority 0; }
                flush chain ip soak input
                """);
        percents.forEach((target, sum) -> rules.append("add rule ip soak input ip daddr ")
                .append(target)
                .append(sum < ALL ? " numgen random mod 100 < " + sum : "")
                .append(" drop\n"));
        Programs.feed(rules.toString(), "nft", "-f", "-");
    }
}
