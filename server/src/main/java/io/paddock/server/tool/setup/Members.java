package io.paddock.server.tool.setup;

import io.paddock.server.config.ConfigException;
import io.paddock.server.config.EnsembleMember;
import io.paddock.textfile.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The file {@code servers.cfg}, which is the same on all servers.
 *
 * @param text its contents, with the operator's own edits
 * @param hosts by the id of their server
 */
record Members(String text, SortedMap<Integer, Host> hosts) {
    static final String FILE = "servers.cfg";
    static final int CLIENT_PORT = 2281;
    static final Members NONE = new Members("", Collections.emptySortedMap());

    private static final int RAFT_PORT = 2888;
    private static final int PEER_PORT = 3888;
    private static final Pattern LINE = Pattern.compile("(?m)^\\h*server\\.(\\d{1,3})\\h*=\\h*(\\[[^]]+]|[^:\\s]+):");

    static Members read(Path file) throws IOException, ConfigException {
        String text = TextFile.readLeniently(file).strip() + "\n";
        SortedMap<Integer, Host> hosts = new TreeMap<>();
        Matcher line = LINE.matcher(text);
        while (line.find()) {
            hosts.put(Integer.valueOf(line.group(1)), Host.parse(line.group(2)));
        }
        if (hosts.isEmpty()) {
            throw new ConfigException(file + " has no server.N line: copy it back from a server.");
        }
        return new Members(text, hosts);
    }

    /** Returns these members and a further one with the next id. */
    Members with(Host host) throws ConfigException {
        if (hosts.containsValue(host)) {
            throw new ConfigException(host.name() + " is a server of this ensemble already. Each needs its own host.");
        }
        if (!hosts.isEmpty() && (host.isLoopback() || hosts.values().stream().anyMatch(Host::isLoopback))) {
            throw new ConfigException("The servers cannot reach each other at localhost or a loopback address."
                    + " For several servers on this machine, use 'paddock ensemble'.");
        }
        int id = hosts.isEmpty() ? 1 : hosts.lastKey() + 1;
        if (id > EnsembleMember.ID_MAX) {
            throw new ConfigException("A server's id can be at most " + EnsembleMember.ID_MAX + ".");
        }
        SortedMap<Integer, Host> all = new TreeMap<>(hosts);
        all.put(id, host);
        return new Members(text + "server." + id + "=" + host.withPort(RAFT_PORT) + ":" + PEER_PORT + "\n", all);
    }

    /** Returns all hosts with this port, and commas in between. */
    String addresses(int port) {
        return hosts.values().stream().map(host -> host.withPort(port)).collect(Collectors.joining(","));
    }
}
