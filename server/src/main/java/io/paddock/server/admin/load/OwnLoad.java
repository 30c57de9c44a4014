package io.paddock.server.admin.load;

import io.paddock.compact.Texts;
import io.paddock.server.admin.status.SessionOverview;
import io.paddock.server.ensemble.protocol.DescribeLoad;
import io.paddock.server.metrics.Load;
import io.paddock.server.metrics.RequestSamples;
import io.paddock.server.request.ConnectedClient;
import io.paddock.server.request.pipeline.RequestLoad;
import io.paddock.server.request.state.PublishedState;
import io.paddock.watch.WatchTable;
import io.paddock.watch.WatchedPaths;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Describes the load of this server. Thread-safe. */
public final class OwnLoad {

    /** An answer has so many clients and subtrees by each measure. */
    private static final int CLIENTS = 25;

    private static final int SUBTREES = 60;

    /** The number of watches whose paths are read, plus a few for each client. */
    private static final int WATCH_SAMPLES = 20_000;

    private static final int WATCH_SAMPLES_MIN = 2;

    private final RecentRequests requests;
    private final PublishedState state;
    private final SessionOverview sessions;

    public OwnLoad(RequestSamples samples, PublishedState state, SessionOverview sessions) {
        this.requests = new RecentRequests(samples, System::nanoTime);
        this.state = state;
        this.sessions = sessions;
    }

    /** Takes the new samples, in about a millisecond. Call it once a second. */
    public void collect() {
        requests.collect();
    }

    /** Returns the heaviest clients and subtrees. */
    public DescribeLoad.Reply describe() {
        LoadSums sums = requests.rates();
        addWatches(sums);
        List<DescribeLoad.Subtree> subtrees = new ArrayList<>();
        LoadTable.heaviest(sums.subtrees(), SUBTREES)
                .forEach((path, load) -> subtrees.add(new DescribeLoad.Subtree(path, load)));
        return new DescribeLoad.Reply(sums.total(), heaviestClients(sums), subtrees, shares(sums, subtrees));
    }

    /** Returns the heaviest session of each subtree by each measure. */
    private static List<DescribeLoad.Share> shares(LoadSums sums, List<DescribeLoad.Subtree> subtrees) {
        Map<String, Map<Long, Load>> byPath = new HashMap<>();
        sums.causes()
                .forEach((cause, load) -> byPath.computeIfAbsent(cause.path(), _ -> new HashMap<>())
                        .put(cause.session(), load));
        List<DescribeLoad.Share> shares = new ArrayList<>();
        for (DescribeLoad.Subtree subtree : subtrees) {
            LoadTable.heaviest(byPath.getOrDefault(subtree.path(), Map.of()), 1)
                    .forEach((session, load) -> shares.add(new DescribeLoad.Share(subtree.path(), session, load)));
        }
        return shares;
    }

    private void addWatches(LoadSums sums) {
        WatchTable<ConnectedClient> watches = state.watches();
        double part = (double) WATCH_SAMPLES / Math.max(1, watches.size());
        state.attached().forEach((session, client) -> {
            int count = watches.pathCount(client);
            if (count > 0) {
                int wanted = (int) Math.min(count, Math.max(WATCH_SAMPLES_MIN, part * count));
                sums.addClient(session, new Load(0, 0, count));
                addPaths(sums, session, watches.somePathsOf(client, wanted), count, Math.max(1, count / wanted));
            }
        });
    }

    /** @param step the distance between two samples among the paths that only this client watches */
    private static void addPaths(
            LoadSums sums, long session, WatchedPaths<ConnectedClient> paths, int count, int step) {
        int shared = count;
        for (Texts own : paths.own()) {
            shared -= own.size();
            Texts.Cursor path = own.cursor();
            for (int left = own.size(); path.next(); left--) {
                if ((own.size() - left) % step == 0) {
                    String text = new String(path.array(), path.offset(), path.length(), StandardCharsets.UTF_8);
                    sums.addPath(session, RequestLoad.subtreeOf(text), new Load(0, 0, Math.min(step, left)));
                }
            }
        }
        for (String path : paths.shared()) {
            sums.addPath(
                    session,
                    RequestLoad.subtreeOf(path),
                    new Load(0, 0, Math.max(1, (double) shared / paths.shared().size())));
        }
    }

    private List<DescribeLoad.Client> heaviestClients(LoadSums sums) {
        Map<Long, Load> clients = LoadTable.heaviest(sums.clients(), CLIENTS);
        Map<Long, String> addresses = new HashMap<>();
        sessions.clients(clients::containsKey).forEach(client -> addresses.put(client.session(), client.address()));
        List<DescribeLoad.Client> heaviest = new ArrayList<>();
        clients.forEach((session, load) ->
                heaviest.add(new DescribeLoad.Client(session, addresses.getOrDefault(session, ""), load)));
        return heaviest;
    }
}
