package io.paddock.server.http.api;

import io.paddock.server.http.transport.HttpReply;
import io.paddock.server.storage.changes.ChangeFeed;
import io.paddock.server.storage.changes.ChangeFeed.Subscription;
import io.paddock.server.storage.changes.Cursor;
import io.paddock.server.storage.changes.RecentChanges;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

/** Returns the recent changes of one znode, the newest first. Only a trusted caller gets their data. */
final class Revisions {
    private static final int LIMIT = 100;
    private static final int LIMIT_MAX = 1000;

    private Revisions() {}

    static HttpReply get(Exchange exchange) throws Failure, IOException {
        String path = exchange.readablePath();
        int limit = exchange.number(Parameter.LIMIT, 1, LIMIT_MAX)
                .map(Long::intValue)
                .orElse(LIMIT);
        Cursor now = exchange.now();
        Cursor until = ChangeStream.place(exchange, Parameter.AFTER)
                .filter(place -> place.isBefore(now))
                .orElse(now);
        ChangeFeed feed = exchange.changes();
        if (!feed.isReady() || !exchange.server().isServing() || !feed.awaitAcls(now.zxid())) {
            throw ChangeStream.unavailable();
        }
        boolean isTrusted = exchange.isTrusted();
        Cursor grantBegin = exchange.grantBegin(path);
        exchange.awaitTurnForLongReply();
        RecentChanges page = feed.readBackwards(new Subscription(path, exchange.identities(), until), limit);
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put(
                "changes",
                page.changes().stream()
                        .filter(change -> grantBegin.isBefore(change.at()))
                        .map(isTrusted ? ChangeEvents::fields : ChangeEvents::fieldsWithoutData));
        fields.put(
                "next",
                page.next().filter(grantBegin::isBefore).map(Cursor::toString).orElse(null));
        return Json.reply(200, fields, Map.of());
    }
}
