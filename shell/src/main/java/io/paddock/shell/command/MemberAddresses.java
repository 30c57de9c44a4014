package io.paddock.shell.command;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The client addresses of the ensemble's members, from its configuration and from the user.
 *
 * @param known the addresses without those that the user has given
 * @param hiddenHosts the hosts of members whose client address is unknown
 */
public record MemberAddresses(List<InetSocketAddress> known, List<String> hiddenHosts) {
    private static final Pattern MEMBER = Pattern.compile("server\\.\\d+=(?<host>\\[[^]]+]|[^:]+):[^;]*"
            + "(?:;(?:(?:(?<plainHost>[^;]+):)?(?<plain>\\d+))?(?:;(?:(?<secureHost>[^;]+):)?(?<secure>\\d+))?)?");

    private static final Pattern ANY_HOST = Pattern.compile("0\\.0\\.0\\.0|\\[[0:]+]");

    private static final String THIS_MACHINE = "this machine";

    /**
     * Parses the configuration. If a member's line has no client port, it probably has the same port as the server that
     * the user has given, unless several members share a machine.
     */
    public static MemberAddresses of(String configuration, List<InetSocketAddress> named, boolean isTls) {
        List<InetSocketAddress> known = new ArrayList<>();
        List<String> hosts = new ArrayList<>();
        for (String line : configuration.split("\n", -1)) {
            Matcher member = MEMBER.matcher(line.strip());
            if (member.matches()) {
                List<InetSocketAddress> ports = clientAddresses(member, isTls);
                if (ports.isEmpty()) {
                    hosts.add(member.group("host"));
                } else if (ports.stream().noneMatch(port -> named.stream().anyMatch(one -> isSame(one, port)))) {
                    known.add(ports.get(0));
                }
            }
        }
        boolean isOneEach = new TreeSet<>(hosts).size() == hosts.size();
        if (!isOneEach) {
            // The user may have given the addresses of these members.
            return new MemberAddresses(known, hosts.size() > named.size() ? hosts : List.of());
        }
        int port = named.get(0).getPort();
        hosts.stream()
                .filter(host -> named.stream().noneMatch(one -> isSameMachine(one.getHostString(), host)))
                .forEach(host -> known.add(address(host, port)));
        return new MemberAddresses(known, List.of());
    }

    /** Returns the address of every member. A member whose line has no client port of this kind gets {@code port}. */
    static List<InetSocketAddress> all(String configuration, int port, boolean isTls) {
        return configuration
                .lines()
                .map(line -> MEMBER.matcher(line.strip()))
                .filter(Matcher::matches)
                .map(member -> clientAddress(member, isTls).orElseGet(() -> address(member.group("host"), port)))
                .distinct()
                .toList();
    }

    /** Returns the client addresses in a line, beginning with the kind that the session uses. */
    private static List<InetSocketAddress> clientAddresses(Matcher member, boolean isTls) {
        return Stream.of(isTls, !isTls)
                .flatMap(kind -> clientAddress(member, kind).stream())
                .toList();
    }

    private static Optional<InetSocketAddress> clientAddress(Matcher member, boolean isTls) {
        String kind = isTls ? "secure" : "plain";
        String host = member.group(kind + "Host");
        boolean isAnyHost = host == null || ANY_HOST.matcher(host).matches();
        return Optional.ofNullable(member.group(kind))
                .map(port -> address(isAnyHost ? member.group("host") : host, Integer.parseInt(port)));
    }

    /**
     * Adds the addresses that a server has reported.
     *
     * @param reported a line {@code ID=HOST:PORT} for each member, without an address if that is unknown
     * @param named the addresses that the user has given
     */
    MemberAddresses with(String reported, List<InetSocketAddress> named) {
        List<InetSocketAddress> all = new ArrayList<>(known);
        boolean isComplete = !reported.isEmpty();
        for (String line : reported.lines().toList()) {
            String member = line.substring(line.indexOf('=') + 1);
            int colon = member.lastIndexOf(':');
            if (colon < 0) {
                isComplete = false;
                continue;
            }
            InetSocketAddress address =
                    address(member.substring(0, colon), Integer.parseInt(member.substring(colon + 1)));
            if (Stream.concat(named.stream(), all.stream()).noneMatch(one -> isSame(one, address))) {
                all.add(address);
            }
        }
        return new MemberAddresses(all, isComplete ? List.of() : hiddenHosts);
    }

    private static boolean isSame(InetSocketAddress one, InetSocketAddress other) {
        return one.getPort() == other.getPort() && isSameMachine(one.getHostString(), other.getHostString());
    }

    private static InetSocketAddress address(String host, int port) {
        return InetSocketAddress.createUnresolved(host.replaceAll("[\\[\\]]", ""), port);
    }

    private static boolean isSameMachine(String one, String other) {
        return one.equals(other) || !Collections.disjoint(machineOf(one), machineOf(other));
    }

    /** Returns the addresses of a host. All addresses of this machine count as one, because it has several names. */
    private static Set<String> machineOf(String host) {
        Set<String> addresses = new TreeSet<>();
        try {
            for (InetAddress address : InetAddress.getAllByName(host)) {
                boolean isLoopback = address.isLoopbackAddress()
                        && (!(address instanceof Inet4Address) || address.equals(InetAddress.getLoopbackAddress()));
                boolean isHere = isLoopback
                        || (!address.isLoopbackAddress() && NetworkInterface.getByInetAddress(address) != null);
                addresses.add(isHere ? THIS_MACHINE : address.getHostAddress());
            }
        } catch (IOException unknown) {
            addresses.add(host);
        }
        return addresses;
    }
}
