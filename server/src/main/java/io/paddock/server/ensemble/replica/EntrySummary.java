package io.paddock.server.ensemble.replica;

import io.paddock.command.Batch;
import io.paddock.command.Command;
import io.paddock.command.CommandCodec;
import io.paddock.command.ControlCodec;
import io.paddock.command.Entry;
import io.paddock.command.Request;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.function.ToLongFunction;

/** Describes a log entry for an operator, without paths or data. */
final class EntrySummary {

    private static final int GROUPS_MAX = 3;

    private EntrySummary() {}

    /** Returns the kinds of requests with their sessions and numbers, the costliest first. */
    static String of(Entry entry, ToLongFunction<Request> costs) {
        Map<String, LongSummaryStatistics> groups = new LinkedHashMap<>();
        List<String> parts = new ArrayList<>();
        for (Batch batch : entry.batches()) {
            if (ControlCodec.restoreIn(batch).isPresent()) {
                parts.add("the restore of a backup");
            }
            for (Request request : batch.requests()) {
                groups.computeIfAbsent(nameOf(request), name -> new LongSummaryStatistics())
                        .accept(costs.applyAsLong(request) + CommandCodec.lengthMax(request));
            }
        }
        groups.keySet().stream()
                .sorted(Comparator.comparingLong(name -> -groups.get(name).getSum()))
                .limit(GROUPS_MAX)
                .forEach(name -> parts.add(groups.get(name).getCount() + " " + name));
        if (groups.size() > GROUPS_MAX) {
            parts.add("further requests");
        }
        return parts.isEmpty() ? "no request" : String.join(", ", parts);
    }

    private static String nameOf(Request request) {
        long session =
                request.command() instanceof Command.ExpireSession expiry ? expiry.sessionId() : request.sessionId();
        String kind = request.command().kind().name().toLowerCase(Locale.ROOT);
        return kind + (session == 0 ? " of a server" : " of session 0x" + Long.toHexString(session));
    }
}
