package io.paddock.shell.command;

import io.paddock.provision.text.Json;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.session.OtherSession;
import io.paddock.shell.session.ShellSession;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The status of a server, from {@code srvr}, which every server allows, and from {@code mntr} if allowed. {@code mntr}
 * adds the sessions and, if the server reports it, the term. Otherwise the epoch in the zxid counts as the term.
 *
 * @param address its address for clients
 * @param figures the reported values; empty if it did not answer
 * @param trouble why it does not serve clients; empty if it does
 */
public record ServerReport(InetSocketAddress address, Map<String, String> figures, String trouble) {
    private static final int EPOCH_SHIFT = 32;
    private static final int HEXADECIMAL = 16;
    private static final String TERM = "zk_term";
    private static final String NONE = "-";
    private static final String NOT_SERVING = "This ZooKeeper instance is not currently serving requests";

    /** The role of a server that runs, but does not serve. */
    private static final String WAITING = "waiting";

    /** Queries a server. Does not fail, because the result contains errors. */
    public static ServerReport ask(ShellSession session, InetSocketAddress address) {
        try {
            String answer = session.ask(address, "srvr");
            Map<String, String> figures = pairs(answer, ":");
            if (!figures.containsKey("Mode")) {
                return answer.startsWith(NOT_SERVING)
                        ? new ServerReport(address, Map.of("Mode", WAITING), answer + reason(session, address))
                        : new ServerReport(address, Map.of(), answer.isEmpty() ? "gave no answer" : answer);
            }
            figures.putAll(pairs(session.ask(address, "mntr"), "\t"));
            return new ServerReport(address, figures, "");
        } catch (IOException e) {
            return new ServerReport(address, Map.of(), String.valueOf(e.getMessage()));
        }
    }

    /** Returns the further lines in which a Paddock server explains why it does not serve. */
    private static String reason(ShellSession session, InetSocketAddress address) {
        try {
            String answer = session.ask(address, "wait");
            return answer.startsWith("Server ") ? System.lineSeparator() + answer : "";
        } catch (IOException unknownCommand) {
            return "";
        }
    }

    /** Returns whether the server has had no leader for some seconds, because other servers do not answer. */
    public boolean lacksQuorum() {
        return trouble.contains(" has no leader: it waits for ");
    }

    /** Returns host and port. */
    public String name() {
        return ShellSession.name(address);
    }

    public boolean isServing() {
        return trouble.isEmpty();
    }

    public String role() {
        return figures.getOrDefault("Mode", "down");
    }

    public boolean isStandalone() {
        return role().equals("standalone");
    }

    public String zxid() {
        return figures.getOrDefault("Zxid", NONE);
    }

    /**
     * Returns the report with the present term. The epoch in the zxid is that of the last transaction, which an earlier
     * leader may have ordered. A new session at this server is a transaction of the present one.
     */
    public ServerReport withPresentTerm(ShellSession session) throws InterruptedException {
        if (!isServing() || reportedTerm().isPresent() || role().equals("read-only")) {
            return this;
        }
        Map<String, String> completed = new LinkedHashMap<>(figures);
        try (OtherSession fresh = session.openWithoutRoot(address)) {
            fresh.zooKeeper();
            completed.put(TERM, ask(session, address).term());
        } catch (ShellFailure noSession) {
            completed.put(TERM, NONE);
        }
        return new ServerReport(address, completed, trouble);
    }

    private Optional<String> reportedTerm() {
        return figures.keySet().stream()
                .filter(key -> key.equals(TERM) || key.endsWith("raft_term") || key.endsWith("current_term"))
                .findFirst()
                .map(figures::get);
    }

    public String term() {
        return reportedTerm().orElseGet(this::epoch);
    }

    private String epoch() {
        OptionalLong zxid = zxidValue();
        return zxid.isPresent() ? Long.toString(zxid.getAsLong() >>> EPOCH_SHIFT) : NONE;
    }

    /** Returns the zxid as a number, or empty if the server reports none. */
    public OptionalLong zxidValue() {
        return zxid().startsWith("0x")
                ? OptionalLong.of(Long.parseUnsignedLong(zxid().substring(2), HEXADECIMAL))
                : OptionalLong.empty();
    }

    /** Returns the release without the time of its build. */
    public String version() {
        return figures.getOrDefault("Zookeeper version", NONE).replaceFirst(",.*", "");
    }

    /** Returns the format of the data that the server writes, which ZooKeeper and the first release do not report. */
    public String format() {
        return figures.getOrDefault("zk_format", NONE);
    }

    /** Returns whether the server serves clients but does not allow {@code mntr}. */
    public boolean isHidingMetrics() {
        return isServing() && !figures.containsKey("zk_server_state");
    }

    /** Returns the size of the data, on disk or in the memory of a ZooKeeper. */
    public String storeBytes() {
        return figures.getOrDefault("zk_data_dir_bytes", figures.getOrDefault("zk_approximate_data_size", NONE));
    }

    /** Returns the free space on the disk with the data, which ZooKeeper does not report. */
    public String freeBytes() {
        return figures.getOrDefault("zk_data_dir_free_bytes", NONE);
    }

    /** Returns the minimum, average and maximum. */
    public String latency() {
        return figures.entrySet().stream()
                .filter(entry -> entry.getKey().startsWith("Latency"))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(NONE);
    }

    /** Returns the sessions of the whole ensemble if the server reports them, otherwise its connections. */
    public String sessions() {
        return figures.getOrDefault("zk_global_sessions", figures.getOrDefault("Connections", NONE));
    }

    public String znodes() {
        return figures.getOrDefault("Node count", NONE);
    }

    public Json json() {
        return Json.object("server", Json.string(name()))
                .and("serving", Json.bool(isServing()))
                .and("role", Json.string(role()))
                .and("term", Json.string(term()))
                .and("zxid", Json.string(zxid()))
                .and("latencyMs", Json.string(latency()))
                .and("sessions", Json.string(sessions()))
                .and("znodes", Json.string(znodes()))
                .and("trouble", Json.string(trouble));
    }

    private static Map<String, String> pairs(String answer, String separator) {
        Map<String, String> pairs = new LinkedHashMap<>();
        answer.lines().forEach(line -> {
            int at = line.indexOf(separator);
            if (at > 0) {
                pairs.put(line.substring(0, at).strip(), line.substring(at + 1).strip());
            }
        });
        return pairs;
    }
}
