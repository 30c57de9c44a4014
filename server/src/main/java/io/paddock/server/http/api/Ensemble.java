package io.paddock.server.http.api;

import io.paddock.acl.Permission;
import io.paddock.command.Command;
import io.paddock.outcome.ErrorCode;
import io.paddock.server.admin.status.MemberFigures;
import io.paddock.server.admin.status.SessionOverview;
import io.paddock.server.ensemble.protocol.DescribeSession;
import io.paddock.server.ensemble.protocol.ListBackups;
import io.paddock.server.ensemble.protocol.ListWatchers;
import io.paddock.server.ensemble.protocol.OperatorQuestion;
import io.paddock.server.ensemble.protocol.ServerStatsCodec;
import io.paddock.server.ensemble.replica.Elections.Election;
import io.paddock.server.http.transport.HttpReply;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.Reply;
import io.paddock.server.storage.backup.Backups;
import io.paddock.server.storage.backup.SavedBackup;
import io.paddock.tree.Bytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The operations on servers, sessions and backups. Every login may read them, except for paths that ACLs hide.
 * Changes are sent as requests of an operator, which check the permissions.
 */
final class Ensemble {

    private static final String OPERATIONS = "/zookeeper/paddock/";
    private static final int ANY_VERSION = -1;
    private static final int SESSIONS = 100;
    private static final int SESSIONS_MAX = 1000;

    private Ensemble() {}

    static HttpReply servers(Exchange exchange) {
        MemberFigures members = exchange.overview().members();
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("self", members.self());
        fields.put(
                "servers",
                members.collect().stream()
                        .map(member -> server(member, members.silentSinceMs(member.id())))
                        .toList());
        fields.put(
                "elections",
                exchange.overview().elections().all().stream()
                        .map(Ensemble::election)
                        .toList());
        return Json.reply(200, fields, Map.of());
    }

    private static Map<String, Object> server(MemberFigures.Member member, Optional<Long> silentSinceMs) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("id", member.id());
        fields.put("address", member.address());
        fields.put("voter", member.isVoter());
        if (member.vote().hasGroup()) {
            fields.put("group", member.vote().group());
            fields.put("weight", member.vote().weight());
        }
        fields.put("answers", member.stats().isPresent());
        silentSinceMs.ifPresent(time -> fields.put("silentSince", time));
        member.stats().ifPresent(stats -> fields.putAll(ServerStatsCodec.json(stats, member.lag())));
        return fields;
    }

    private static Map<String, Object> election(Election election) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("time", election.timeMs());
        fields.put("term", election.term());
        fields.put("leader", election.leader());
        fields.put("pauseMs", election.pauseMs());
        return fields;
    }

    static HttpReply sessions(Exchange exchange) throws Failure {
        int limit = exchange.number(Parameter.LIMIT, 1, SESSIONS_MAX)
                .map(Long::intValue)
                .orElse(SESSIONS);
        Optional<String> after = exchange.text(Parameter.AFTER);
        long begin = after.isPresent() ? session(after.get()) : Long.MIN_VALUE;
        List<SessionOverview.Summary> page = exchange.overview().sessions().after(begin, limit + 1);
        boolean hasMore = page.size() > limit;
        Map<String, Object> fields = new LinkedHashMap<>();
        List<SessionOverview.Summary> shown = page.subList(0, Math.min(limit, page.size()));
        ClientFields clients = new ClientFields(exchange, shown);
        fields.put(
                "sessions",
                shown.stream().map(session -> summary(session, clients)).toList());
        fields.put("next", hasMore ? Json.hex(page.get(limit - 1).id()) : null);
        return Json.reply(200, fields, Map.of());
    }

    private static Map<String, Object> summary(SessionOverview.Summary session, ClientFields clients) {
        Map<String, Object> fields = summary(session);
        fields.put("address", clients.client(session.id()).address());
        fields.put("watchCount", clients.client(session.id()).watches());
        clients.addTo(fields, session.id());
        return fields;
    }

    private static Map<String, Object> summary(SessionOverview.Summary session) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("session", Json.hex(session.id()));
        fields.put("timeout", session.timeoutMs());
        fields.put("server", session.server());
        fields.put("ephemeralCount", session.ephemerals());
        return fields;
    }

    static HttpReply session(Exchange exchange) throws Failure {
        SessionOverview.Details session =
                exchange.overview().sessions().find(session(exchange.name())).orElseThrow(Ensemble::noSession);
        Map<String, Object> fields = summary(session.summary());
        // Only this server knows the client.
        int server = session.summary().server();
        Optional<DescribeSession.Reply> client = exchange.overview()
                .inquiries()
                .ask(server, new DescribeSession(session.summary().id()));
        fields.put("answers", client.isPresent());
        fields.put("address", client.flatMap(DescribeSession.Reply::address).orElse(""));
        if (client.isPresent()) {
            new ClientFields(exchange, List.of(session.summary()))
                    .addTo(fields, session.summary().id());
        }
        VisiblePaths visible = new VisiblePaths(exchange);
        fields.put("ephemerals", visible.of(session.ephemerals()));
        fields.put("watchCount", client.map(DescribeSession.Reply::watchCount).orElse(0));
        fields.put(
                "watches", visible.of(client.map(DescribeSession.Reply::watches).orElse(List.of())));
        return Json.reply(200, fields, Map.of());
    }

    private static long session(String id) throws Failure {
        if (!id.matches("0x[0-9a-f]{1,16}")) {
            throw Failure.badRequest("expected a session id such as 0x100000a1b2c0003");
        }
        return Long.parseUnsignedLong(id.substring(2), 16);
    }

    private static Failure noSession() {
        return new Failure(404, Failure.nameOf(ErrorCode.NO_NODE), "there is no such session");
    }

    static HttpReply endSession(Exchange exchange) throws Failure {
        String id = Json.hex(session(exchange.name()));
        Reply reply =
                exchange.callAll(List.of(operation("expired-session", id))).get(0);
        if (reply.error() == ErrorCode.NO_NODE) {
            throw noSession();
        }
        if (reply.error() == ErrorCode.NO_AUTH) {
            throw Rights.noOperator();
        }
        if (reply.error() != ErrorCode.OK) {
            throw Failure.of(reply.error());
        }
        return Json.NO_CONTENT;
    }

    static Call operation(String name, String argument) {
        Bytes data = Bytes.of(argument.getBytes(StandardCharsets.UTF_8));
        return new Call.Write(new Command.SetData(OPERATIONS + name, data, ANY_VERSION));
    }

    static HttpReply watchers(Exchange exchange) throws Failure {
        String path = exchange.readablePath();
        if ((exchange.permissions(path).orElse(Permission.READ) & Permission.READ) == 0) {
            throw Failure.of(ErrorCode.NO_AUTH);
        }
        int count = 0;
        List<Long> sessions = new ArrayList<>();
        List<Integer> silent = new ArrayList<>();
        for (Map.Entry<Integer, Optional<ListWatchers.Reply>> server :
                askAll(exchange, new ListWatchers(path)).entrySet()) {
            count += server.getValue().map(ListWatchers.Reply::count).orElse(0);
            sessions.addAll(server.getValue().map(ListWatchers.Reply::sessions).orElse(List.of()));
            if (server.getValue().isEmpty()) {
                silent.add(server.getKey());
            }
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("path", path);
        fields.put("sessionCount", count);
        fields.put("sessions", sessions.stream().map(Json::hex).toList());
        fields.put("silentServers", silent);
        return Json.reply(200, fields, Map.of());
    }

    private static <R> SortedMap<Integer, Optional<R>> askAll(Exchange exchange, OperatorQuestion<R> question) {
        return exchange.overview().inquiries().askAll(question);
    }

    static HttpReply backups(Exchange exchange) throws IOException {
        return backups(exchange, 200);
    }

    private static HttpReply backups(Exchange exchange, int status) throws IOException {
        Backups own = exchange.overview().backups();
        int self = exchange.overview().members().self();
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("server", self);
        fields.put("folder", own.folder().toString());
        fields.put("saving", own.isRunning());
        fields.put("failure", own.lastFailure().isEmpty() ? null : own.lastFailure());
        fields.put("backups", own.saved().stream().map(Ensemble::backup).toList());
        List<Map<String, Object>> others = new ArrayList<>();
        askAll(exchange, new ListBackups()).forEach((server, answer) -> {
            if (server != self) {
                others.add(backupsOf(server, answer));
            }
        });
        fields.put("others", others);
        return Json.reply(status, fields, Map.of());
    }

    private static Map<String, Object> backupsOf(int server, Optional<ListBackups.Reply> answer) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("server", server);
        fields.put("answers", answer.isPresent());
        fields.put("folder", answer.map(ListBackups.Reply::directory).orElse(""));
        fields.put("failure", answer.flatMap(ListBackups.Reply::failure).orElse(null));
        fields.put(
                "backups",
                answer.map(ListBackups.Reply::saved).orElse(List.of()).stream()
                        .map(Ensemble::backup)
                        .toList());
        return fields;
    }

    private static Map<String, Object> backup(SavedBackup backup) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", backup.name());
        fields.put("time", backup.time().toEpochMilli());
        fields.put("bytes", backup.bytes());
        return fields;
    }

    static HttpReply save(Exchange exchange) throws Failure, IOException {
        ErrorCode error =
                exchange.callAll(List.of(operation("backup", ""))).get(0).error();
        if (error == ErrorCode.NO_AUTH) {
            throw Rights.of(exchange).noBackup();
        }
        if (error != ErrorCode.OK) {
            throw Failure.of(error);
        }
        return backups(exchange, 202);
    }
}
