package io.paddock.cluster.faults.clients;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.cluster.faults.check.Event;
import io.paddock.cluster.faults.check.Seen;
import io.paddock.cluster.time.Deadline;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Follows all registers through the change feed of the HTTP API, and resumes at the next server when a stream ends or
 * falls silent. It leaves its first streams early, so that it moves in every round. Resumed streams count as one connection in its events, because they must have no gap. Another connection
 * begins only when a server reports that it does not keep the next changes.
 *
 * <p>Works in its own thread. Guarded by its own lock.
 */
public final class FeedClient implements AutoCloseable {
    private static final int SILENCE_MS = 2_000;
    private static final int EARLY_MOVES = 6;
    private static final int EVENTS_BEFORE_MOVE = 20;
    private static final String LOGIN =
            "Basic " + Base64.getEncoder().encodeToString("soak:soak".getBytes(StandardCharsets.US_ASCII));
    /** The answers of a server without a leader, and of one whose release has no HTTP API. */
    private static final Set<Integer> UNAVAILABLE =
            Set.of(HttpURLConnection.HTTP_UNAVAILABLE, HttpURLConnection.HTTP_NOT_FOUND);

    private static final Pattern ID = Pattern.compile("(?m)^id: (0x(\\p{XDigit}+)\\S*)$");
    private static final Pattern CHANGE = Pattern.compile("\"change\":\"changed\",\"path\":\"([^\"]+)\"");

    private final List<InetSocketAddress> servers;
    private volatile boolean isClosed;

    /** Owned by the client's thread. */
    private int earlyMoves;

    @GuardedBy("this")
    private final List<Event> events = new ArrayList<>();

    @GuardedBy("this")
    private final List<String> problems = new ArrayList<>();

    /** Where to resume; empty before the first event of a connection. */
    @GuardedBy("this")
    private String position = "";

    @GuardedBy("this")
    private int connection;

    /** The current connection must report all changes after this transaction. */
    @GuardedBy("this")
    private long beginZxid;

    private FeedClient(List<InetSocketAddress> servers) {
        this.servers = servers;
    }

    /** Begins to follow the changes at these addresses of the HTTP API. */
    public static FeedClient start(List<InetSocketAddress> servers) {
        FeedClient client = new FeedClient(servers);
        Thread thread = new Thread(client::run, "feed-client");
        thread.setDaemon(true);
        thread.start();
        return client;
    }

    private void run() {
        try {
            for (int turn = 0; !isClosed; turn++) {
                try {
                    follow(servers.get(turn % servers.size()));
                } catch (IOException disturbed) {
                    // The next server continues.
                }
                Deadline.pause();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void follow(InetSocketAddress server) throws IOException {
        URI uri = URI.create("http://" + server.getAddress().getHostAddress() + ":" + server.getPort() + "/v1/changes"
                + Registers.ROOT + query());
        HttpURLConnection request = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
        request.setRequestProperty("Authorization", LOGIN);
        request.setConnectTimeout(SILENCE_MS);
        request.setReadTimeout(SILENCE_MS);
        try {
            int status = request.getResponseCode();
            if (status == HttpURLConnection.HTTP_OK) {
                read(new BufferedReader(new InputStreamReader(request.getInputStream(), StandardCharsets.UTF_8)));
            } else {
                refused(uri, status);
            }
        } finally {
            request.disconnect();
        }
    }

    private synchronized String query() {
        return position.isEmpty() ? "" : "?since=" + position;
    }

    private void read(BufferedReader stream) throws IOException {
        StringBuilder event = new StringBuilder();
        int received = 0;
        for (String line = stream.readLine(); line != null && !isClosed; line = stream.readLine()) {
            event.append(line).append('\n');
            if (line.isEmpty()) {
                receive(event.toString());
                event.setLength(0);
                received++;
                if (received == EVENTS_BEFORE_MOVE && earlyMoves < EARLY_MOVES) {
                    earlyMoves++;
                    return;
                }
            }
        }
    }

    private synchronized void receive(String event) {
        Matcher id = ID.matcher(event);
        if (id.find()) {
            long zxid = Long.parseLong(id.group(2), 16);
            beginZxid = position.isEmpty() ? zxid : beginZxid;
            position = id.group(1);
            Matcher change = CHANGE.matcher(event);
            if (change.find()) {
                events.add(new Event(connection, change.group(1), zxid));
            }
        }
    }

    private synchronized void refused(URI uri, int status) {
        if (status == HttpURLConnection.HTTP_GONE) {
            connection++;
            position = "";
        } else if (!UNAVAILABLE.contains(status)) {
            problems.add(uri + " returned status " + status);
        }
    }

    /** Returns a description of each of these states that the current connection has yet to report. */
    public synchronized List<String> missing(List<Seen> states) {
        if (position.isEmpty()) {
            return new ArrayList<>(List.of("no server streams changes"));
        }
        // Set.copyOf takes quadratic time for the consecutive hashes of these events.
        Set<Event> reported = new HashSet<>(events);
        List<String> missing = new ArrayList<>();
        for (Seen seen : states) {
            if (seen.version() > 0
                    && seen.zxid() > beginZxid
                    && !reported.contains(new Event(connection, seen.path(), seen.zxid()))) {
                missing.add("the change feed did not report " + seen);
            }
        }
        return missing;
    }

    /** Returns all changes of data, in the order of arrival. */
    public synchronized List<Event> events() {
        return List.copyOf(events);
    }

    /** Returns a description of each error that no fault explains. */
    public synchronized List<String> problems() {
        return List.copyOf(problems);
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
