package io.paddock.cluster.script;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** One line of a script: an action of one session. The next step begins when all effects of this one have arrived. */
public sealed interface Step {
    /** The name of the acting session. */
    String session();

    /** The kind of this step. */
    Kind kind();

    /** The requests that the step sends. */
    default List<Operation> operations() {
        return List.of();
    }

    /** Whether the step closes its session or lets it expire. */
    default boolean endsSession() {
        return kind() == Kind.EXPIRE || operations().stream().anyMatch(Operation::endsSession);
    }

    /** Estimates its memory in bytes, see {@link Operation#weight}. */
    default long weight() {
        return Math.max(
                Operation.REPLY_WEIGHT,
                operations().stream().mapToLong(Operation::weight).sum());
    }

    /** Returns the step with one request. */
    static Step of(String session, Operation operation) {
        return new Requests(session, List.of(operation));
    }

    /** Whether other sessions may notice the step. */
    default boolean isFeltByOthers() {
        return kind() != Kind.DROP;
    }

    /** Whether the session connects, perhaps to a server where it was not connected before. */
    default boolean isConnecting() {
        return kind() == Kind.OPEN || kind() == Kind.REATTACH || kind() == Kind.EXPIRE;
    }

    /** The line without the name of the session. */
    String action();

    /** Formats the step as the line that {@link #parse} reads. */
    default String text() {
        return session() + " " + action();
    }

    /** Parses a line of a script. */
    static Step parse(String line) {
        String[] words = line.trim().split("\\s+");
        if (words.length < 2) {
            throw new IllegalArgumentException("expected a session and its action but got: " + line);
        }
        String session = words[0];
        Map<String, String> arguments = new TreeMap<>();
        Arrays.stream(words)
                .skip(2)
                .filter(word -> word.contains("="))
                .forEach(word ->
                        arguments.put(word.substring(0, word.indexOf('=')), word.substring(word.indexOf('=') + 1)));
        return switch (words[1]) {
            case "open" ->
                new Open(
                        session,
                        Integer.parseInt(required("timeout", arguments)),
                        constant(ReadOnly.class, required("readOnly", arguments)),
                        Integer.parseInt(required("server", arguments)));
            case "reattach" ->
                new Reattach(
                        session,
                        Integer.parseInt(required("timeout", arguments)),
                        required("zxid", arguments),
                        constant(Password.class, required("password", arguments)),
                        Integer.parseInt(required("server", arguments)));
            case "drop" -> new Drop(session);
            case "expire" -> new Expire(session);
            case "awaitGone" -> new AwaitGone(session, required("path", arguments));
            case "failover" -> new Failover(session, constant(Failover.Role.class, required("of", arguments)));
            default -> Requests.parse(session, line.trim().substring(session.length()));
        };
    }

    private static String required(String name, Map<String, String> arguments) {
        if (!arguments.containsKey(name)) {
            throw new IllegalArgumentException("expected " + name + "=...");
        }
        return arguments.get(name);
    }

    private static <E extends Enum<E>> E constant(Class<E> type, String word) {
        List<E> constants = List.of(type.getEnumConstants());
        return constants.stream()
                .filter(constant -> constant.name().equalsIgnoreCase(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "expected one of " + constants.stream().map(Step::word).toList() + " but got " + word));
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    /** The kinds of steps. */
    enum Kind {
        /** An {@link Open}. */
        OPEN,
        /** A {@link Reattach}. */
        REATTACH,
        /** A {@link Drop}. */
        DROP,
        /** An {@link Expire}. */
        EXPIRE,
        /** An {@link AwaitGone}. */
        AWAIT_GONE,
        /** A {@link Failover}. */
        FAILOVER,
        /** Some {@link Requests}. */
        REQUESTS
    }

    /** The read-only flag at the end of a handshake, with which a client accepts a read-only server. */
    enum ReadOnly {
        /** The handshake ends without the flag. */
        ABSENT,
        /** The flag is 0. */
        NO,
        /** The flag is 1. */
        YES;
    }

    /** The session password in a handshake. */
    enum Password {
        /** The correct password. */
        GOOD,
        /** As many zero bytes as the correct password has. */
        ZEROS,
        /** The correct password with one bit changed. */
        WRONG,
        /** The correct password without its last byte. */
        SHORT,
        /** The correct password and one more byte. */
        LONG,
        /** Null. */
        NULL;
    }

    /**
     * Connects and requests a new session; replaces an earlier one of this name.
     *
     * @param session its name
     * @param timeoutMs the requested time-out
     * @param readOnly the read-only flag
     * @param server the number of the server, counted from 0, modulo the number of servers
     */
    record Open(String session, int timeoutMs, ReadOnly readOnly, int server) implements Step {
        @Override
        public Kind kind() {
            return Kind.OPEN;
        }

        @Override
        public String action() {
            return "open timeout=" + timeoutMs + " readOnly=" + word(readOnly) + " server=" + server;
        }
    }

    /**
     * Reconnects to the existing session, even if its old connection is still open.
     *
     * @param session its name
     * @param timeoutMs the requested time-out
     * @param zxid the zxid the client claims to have seen, see {@link SymbolValues#zxid}
     * @param password the session password to send
     * @param server the number of the server, counted from 0, modulo the number of servers
     */
    record Reattach(String session, int timeoutMs, String zxid, Password password, int server) implements Step {
        @Override
        public Kind kind() {
            return Kind.REATTACH;
        }

        @Override
        public String action() {
            return "reattach timeout=" + timeoutMs + " zxid=" + zxid + " password=" + word(password) + " server="
                    + server;
        }
    }

    /**
     * Closes the connection but not the session.
     *
     * @param session its name
     */
    record Drop(String session) implements Step {
        @Override
        public Kind kind() {
            return Kind.DROP;
        }

        @Override
        public String action() {
            return "drop";
        }
    }

    /**
     * Reconnects with the shortest time-out, closes the connection and waits until the server has expired the session.
     *
     * @param session its name
     */
    record Expire(String session) implements Step {
        @Override
        public Kind kind() {
            return Kind.EXPIRE;
        }

        @Override
        public String action() {
            return "expire";
        }
    }

    /**
     * Waits until the server itself has deleted a znode.
     *
     * @param session its name
     * @param path the znode; {@code $} represents the root of the run
     */
    record AwaitGone(String session, String path) implements Step {
        @Override
        public Kind kind() {
            return Kind.AWAIT_GONE;
        }

        @Override
        public String action() {
            return "awaitGone path=" + path;
        }
    }

    /**
     * Kills a server of an ensemble and restarts it. Before the leader dies, every session closes its connection: the
     * two sides may elect different followers, so a session that stayed connected could be at the leader on one side
     * only.
     *
     * @param session a name that no session has
     * @param of the role of the server
     */
    record Failover(String session, Role of) implements Step {
        @Override
        public Kind kind() {
            return Kind.FAILOVER;
        }

        @Override
        public String action() {
            return "failover of=" + word(of);
        }

        /** The role of the server to kill. */
        public enum Role {
            /** The leader. */
            LEADER,
            /** Server 1 of the script, which is always a follower. */
            FOLLOWER;
        }
    }

    /**
     * Sends requests together and waits for all replies.
     *
     * @param session its name
     * @param operations the requests, at least one
     */
    record Requests(String session, List<Operation> operations) implements Step {
        private static final String SEPARATOR = " | ";

        /** Copies the list and rejects an empty one. */
        public Requests {
            operations = List.copyOf(operations);
            if (operations.isEmpty()) {
                throw new IllegalArgumentException("expected at least one operation");
            }
        }

        private static Requests parse(String session, String text) {
            List<Operation> operations = new ArrayList<>();
            for (String each : text.split(" \\| ", -1)) {
                operations.add(Operation.parse(each));
            }
            return new Requests(session, operations);
        }

        @Override
        public Kind kind() {
            return Kind.REQUESTS;
        }

        @Override
        public boolean isFeltByOthers() {
            return operations.stream().anyMatch(operation -> !operation.isRead());
        }

        @Override
        public String action() {
            return operations.stream().map(Operation::text).collect(Collectors.joining(SEPARATOR));
        }
    }
}
