package io.paddock.server.http.api;

import io.paddock.server.admin.health.HealthMonitor;
import io.paddock.server.admin.health.Problem;
import io.paddock.server.admin.load.LoadReport;
import io.paddock.server.http.transport.HttpReply;
import io.paddock.server.metrics.Load;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/** The operations that report the health of the ensemble and the cause of its load. Both work without a leader. */
final class Diagnosis {
    private Diagnosis() {}

    static HttpReply health(Exchange exchange) throws Failure {
        HealthMonitor.Report report = exchange.overview().health().check(exchange.identities());
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("status", report.health().status());
        fields.put("serving", report.health().isServing());
        fields.put("spareServers", report.health().spareServers());
        fields.put("summary", report.health().summary());
        fields.put("operators", report.operators());
        fields.put(
                "problems", report.problems().stream().map(Diagnosis::problem).toList());
        return Json.reply(200, fields, Map.of());
    }

    private static Map<String, Object> problem(HealthMonitor.Dated dated) {
        Problem problem = dated.problem();
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("severity", problem.severity().word());
        fields.put("kind", problem.kind());
        problem.server().ifPresent(server -> fields.put("server", server));
        fields.put("since", dated.sinceMs());
        fields.put("text", problem.text());
        fields.put("remedy", problem.remedy());
        return fields;
    }

    static HttpReply top(Exchange exchange) throws Failure {
        LoadReport report = exchange.overview().load().read(exchange.identities());
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("total", load(report.total()));
        ClientFields clients = ClientFields.of(exchange, report.connectedSessions());
        fields.put(
                "clients",
                report.clients().stream().map(client -> client(client, clients)).toList());
        fields.put(
                "subtrees", report.subtrees().stream().map(Diagnosis::subtree).toList());
        fields.put("silentServers", report.silentServers());
        return Json.reply(200, fields, Map.of());
    }

    private static Map<String, Object> client(LoadReport.Client client, ClientFields clients) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("session", Json.hex(client.session()));
        fields.put("address", client.address());
        fields.put("server", client.server());
        fields.put("load", load(client.load()));
        clients.addTo(fields, client.session());
        return fields;
    }

    private static Map<String, Object> subtree(LoadReport.Subtree subtree) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("path", subtree.path());
        fields.put("load", load(subtree.load()));
        fields.put(
                "clients",
                new TreeMap<>(subtree.shares())
                        .entrySet().stream()
                                .map(share -> new TreeMap<>(
                                        Map.of("session", Json.hex(share.getKey()), "load", load(share.getValue()))))
                                .toList());
        return fields;
    }

    private static Map<String, Object> load(Load load) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("requests", Math.round(load.requests() * 100) / 100.0);
        fields.put("bytes", Math.round(load.bytes()));
        fields.put("watches", Math.round(load.watches()));
        return fields;
    }
}
