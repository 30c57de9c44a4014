package io.paddock.server.admin.status;

import io.paddock.acl.AclScheme;
import io.paddock.acl.Identity;
import io.paddock.clients.SessionClient;
import io.paddock.compact.Texts;
import io.paddock.server.client.ClientConnection;
import io.paddock.server.client.ConnectionTable;
import io.paddock.server.client.limit.ClientName;
import io.paddock.server.ensemble.protocol.DescribeSession;
import io.paddock.server.ensemble.protocol.ListLogins;
import io.paddock.server.ensemble.protocol.ListWatchers;
import io.paddock.server.ensemble.protocol.OperatorQuestion;
import io.paddock.server.request.ConnectedClient;
import io.paddock.server.request.state.PublishedState;
import io.paddock.server.security.rules.AccessControl;
import io.paddock.server.security.rules.AccessRules;
import io.paddock.server.security.rules.Rule;
import io.paddock.session.Session;
import io.paddock.session.SessionTable;
import io.paddock.watch.WatchedPaths;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/**
 * The sessions of the ensemble with their ephemerals, and the clients of this server with their watches. Holds the publish
 * lock only for moments, also if there are a million of them. Thread-safe.
 */
public final class SessionOverview {

    private static final int LOGINS_MAX = 50;

    private final PublishedState state;
    private final ConnectionTable connections;

    /**
     * A session.
     *
     * @param server the server to which its client is or was connected
     */
    public record Summary(long id, int timeoutMs, int server, int ephemerals) {}

    /**
     * A session with its paths.
     *
     * @param ephemerals the first of them
     */
    public record Details(Summary summary, List<String> ephemerals) {
        /** Copies the paths. */
        public Details {
            ephemerals = List.copyOf(ephemerals);
        }
    }

    /** @param connections those of this server */
    public SessionOverview(PublishedState state, ConnectionTable connections) {
        this.state = state;
        this.connections = connections;
    }

    /** Returns the clients of this server that have one of these sessions. */
    public Stream<SessionClient> clients(LongPredicate isWanted) {
        return connections.all().stream()
                .filter(connection -> connection.pipeline().sessionId() != 0
                        && isWanted.test(connection.pipeline().sessionId()))
                .map(connection -> new SessionClient(
                        connection.pipeline().sessionId(),
                        state.watches().pathCount(connection.pipeline()),
                        connection.address(),
                        connection.remoteAddress() instanceof InetSocketAddress inet ? inet.getPort() : 0,
                        Math.max(0, System.currentTimeMillis() - connection.establishedMs()),
                        ClientName.usersOf(connection.pipeline().identities())));
    }

    /** Answers {@link ListLogins}. */
    ListLogins.Reply logins(ListLogins question, AccessControl rules) {
        int count = 0;
        Set<Long> others = new HashSet<>();
        for (ClientConnection connection : connections.all()) {
            List<Identity> identities = rules.accepted(connection.pipeline().presented());
            List<Identity> named = identities.stream()
                    .filter(identity -> AccessRules.spellingsOf(identity).stream()
                            .anyMatch(spelling -> Rule.nameOf(spelling).equals(question.client())))
                    .toList();
            if (!named.isEmpty() && !rules.isOperator(identities)) {
                count++;
                if (named.stream()
                        .allMatch(login -> login.scheme().equals(AclScheme.DIGEST)
                                && !question.passwords().contains(login.id()))) {
                    others.add(connection.pipeline().sessionId());
                }
            }
        }
        return new ListLogins.Reply(
                count,
                others.size(),
                clients(others::contains).limit(LOGINS_MAX).toList());
    }

    /** Returns the number of connections that a limit for this client matches. */
    int countCovered(ClientName name) {
        return (int) connections.all().stream()
                .filter(connection -> connections
                        .activeLimits()
                        .covers(name, connection.pipeline().identities()))
                .count();
    }

    private <T> T read(Function<SessionTable, T> reader) {
        state.lock().lockShared();
        try {
            return reader.apply(state.sessions());
        } finally {
            state.lock().unlockShared();
        }
    }

    /** Returns at most {@code limit} sessions with higher ids than {@code after}, ordered by id. */
    public List<Summary> after(long after, int limit) {
        long[] ids = Arrays.stream(read(SessionTable::ids))
                .filter(id -> id > after)
                .sorted()
                .toArray();
        return read(sessions -> {
            List<Summary> page = new ArrayList<>();
            for (int i = 0; i < ids.length && page.size() < limit; i++) {
                // It may have ended since the first look.
                sessions.session(ids[i]).ifPresent(session -> page.add(summary(session, sessions)));
            }
            return page;
        });
    }

    /** Returns those of these sessions that exist, ordered by id. */
    public List<Summary> among(Collection<Long> ids) {
        return read(sessions -> ids.stream()
                .distinct()
                .sorted()
                .flatMap(id -> sessions.session(id).stream())
                .map(session -> summary(session, sessions))
                .toList());
    }

    private static Summary summary(Session session, SessionTable sessions) {
        return new Summary(
                session.id(), session.timeoutMs(), session.owner().server(), sessions.ephemeralCount(session.id()));
    }

    /** Returns a session with its paths, if it exists. */
    public Optional<Details> find(long id) {
        Optional<Summary> found = read(sessions -> sessions.session(id).map(session -> summary(session, sessions)));
        Texts ephemerals = read(sessions -> sessions.ephemeralPaths(id));
        return found.map(summary -> new Details(summary, first(List.of(ephemerals))));
    }

    /** Returns the first paths in alphabetical order, without sorting a million of them. */
    private static List<String> first(List<? extends Iterable<String>> all) {
        PriorityQueue<String> first = new PriorityQueue<>(Comparator.reverseOrder());
        for (Iterable<String> paths : all) {
            for (String path : paths) {
                if (first.size() < OperatorQuestion.ITEMS_MAX) {
                    first.add(path);
                } else if (path.compareTo(first.element()) < 0) {
                    first.remove();
                    first.add(path);
                }
            }
        }
        return first.stream().sorted().toList();
    }

    /** Returns the sessions whose clients watch this path itself on this server, ordered by id. */
    ListWatchers.Reply watchersOf(String path) {
        List<ConnectedClient> watchers = read(sessions -> state.watches().watchersOf(path));
        return new ListWatchers.Reply(
                watchers.size(),
                watchers.stream()
                        .map(ConnectedClient::sessionId)
                        .sorted()
                        .limit(OperatorQuestion.ITEMS_MAX)
                        .toList());
    }

    /** Returns the address of a client and the paths that it watches, if it is connected to this server. */
    DescribeSession.Reply client(long session) {
        ConnectedClient client = state.attached().get(session);
        if (client == null) {
            return new DescribeSession.Reply(Optional.empty(), 0, List.of());
        }
        String address = clients(id -> id == session)
                .map(SessionClient::address)
                .findFirst()
                .orElse("");
        WatchedPaths<ConnectedClient> watches = read(sessions -> state.watches().allPathsOf(client));
        List<Iterable<String>> paths = new ArrayList<>(watches.own());
        paths.add(watches.shared());
        return new DescribeSession.Reply(Optional.of(address), watches.size(), first(paths));
    }
}
