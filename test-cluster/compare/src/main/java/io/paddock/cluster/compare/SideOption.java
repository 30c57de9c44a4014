package io.paddock.cluster.compare;

import io.paddock.cluster.ensemble.ReleasedBuild;
import io.paddock.cluster.ensemble.ServerKind;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** The value of {@code --left} or {@code --right} for scripts and replays. An invalid one causes an {@link IllegalArgumentException}. */
record SideOption(String text) {
    /** A longer number is a port: zookeeper is also a common host name. */
    private static final Pattern OWN = Pattern.compile("(?i)(zookeeper|paddock)(:[1-9]\\d?)?");

    private static final Pattern NAMED = Pattern.compile("[^,]+:[1-9]\\d*(,[^,]+:[1-9]\\d*)*");

    SideOption {
        if (!OWN.matcher(text).matches() && !NAMED.matcher(text).matches()) {
            throw new IllegalArgumentException("expected zookeeper, paddock or host:port but got " + text);
        }
    }

    /** Returns how many servers this process starts; 0 if the user has named running ones. */
    int ownServers() {
        if (!OWN.matcher(text).matches()) {
            return 0;
        }
        return text.contains(":") ? numberAtEnd(text) : 1;
    }

    /** Starts the servers, unless they are named. {@code zookeeper} replaces the bundled ZooKeeper. */
    Contestant open(List<String> jvmArguments, Optional<ReleasedBuild> zookeeper)
            throws IOException, InterruptedException {
        if (ownServers() > 0) {
            ServerKind kind = ServerKind.valueOf(text.split(":", 2)[0].toUpperCase(Locale.ROOT));
            return Contestant.fresh(
                    kind, ownServers(), jvmArguments, kind == ServerKind.ZOOKEEPER ? zookeeper : Optional.empty());
        }
        List<InetSocketAddress> servers = Arrays.stream(text.split(",", -1))
                .map(server -> new InetSocketAddress(server.substring(0, server.lastIndexOf(':')), numberAtEnd(server)))
                .toList();
        return Contestant.running(text, servers);
    }

    private static int numberAtEnd(String word) {
        return Integer.parseInt(word.substring(word.lastIndexOf(':') + 1));
    }
}
