package io.paddock.cluster.faults.kernel;

import java.io.IOException;
import java.net.InetAddress;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Drops packets that arrive in the network namespace of this process, with nftables. Thread-safe. */
public final class PacketFilter {
    /** The share of packets that a partition loses. */
    public static final int ALL = 100;

    private final Map<String, Integer> percents = new TreeMap<>();
    private final Set<String> dropped = new TreeSet<>();

    /**
     * Some of the packets to an address.
     *
     * @param match the condition in the language of nftables
     */
    public record Packets(String match) {
        /** The first packet of each connection. */
        public static final Packets OPENING = new Packets("tcp flags & (syn | ack) == syn");

        /** The packets that a link with a wrong MTU loses. */
        public static final Packets LARGE = new Packets("meta length > 1000");

        /** Returns the packets to one port. */
        public static Packets toPort(int port) {
            return new Packets("tcp dport " + port);
        }
    }

    /** Drops these packets to the addresses, until {@link #pass}. */
    public synchronized void drop(Collection<InetAddress> targets, Packets packets) throws IOException {
        targets.forEach(target -> dropped.add(condition(target, packets)));
        apply();
    }

    /** Takes back a {@link #drop}. */
    public synchronized void pass(Collection<InetAddress> targets, Packets packets) throws IOException {
        targets.forEach(target -> dropped.remove(condition(target, packets)));
        apply();
    }

    private static String condition(InetAddress target, Packets packets) {
        return "ip daddr " + target.getHostAddress() + " " + packets.match();
    }

    /** Drops {@code percent} more of the packets to these addresses. A negative number takes an earlier loss back. */
    public synchronized void addLoss(Collection<InetAddress> targets, int percent) throws IOException {
        targets.forEach(target -> percents.merge(target.getHostAddress(), percent, Integer::sum));
        percents.values().removeIf(sum -> sum == 0);
        apply();
    }

    private void apply() throws IOException {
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
        dropped.forEach(condition -> rules.append("add rule ip soak input " + condition + " drop\n"));
        Programs.feed(rules.toString(), "nft", "-f", "-");
    }
}
