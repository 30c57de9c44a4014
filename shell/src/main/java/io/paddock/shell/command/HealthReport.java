package io.paddock.shell.command;

import io.paddock.provision.text.Json;
import io.paddock.shell.session.OtherSession;
import io.paddock.shell.session.ServerExtension;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.apache.zookeeper.KeeperException;

/**
 * The health of the ensemble, which a Paddock server computes.
 *
 * @param values the lines of the server other than problems, by key
 */
public record HealthReport(Map<String, String> values, List<Problem> problems) {
    private static final String PROBLEM = "problem=";
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);

    /**
     * One finding.
     *
     * @param server empty for a problem of the whole ensemble
     */
    public record Problem(String severity, String kind, String server, long sinceMs, String text, String remedy) {}

    /** Returns nothing if the server is ZooKeeper or an earlier release. */
    public static Optional<HealthReport> read(OtherSession server) throws KeeperException, InterruptedException {
        byte[] lines;
        try {
            lines = OperatorRequest.read(server, "health");
        } catch (KeeperException.NoNodeException unknown) {
            return Optional.empty();
        }
        List<Problem> problems = new String(lines, StandardCharsets.UTF_8)
                .lines()
                .filter(line -> line.startsWith(PROBLEM))
                .map(line -> line.substring(PROBLEM.length()).split("\t", -1))
                .map(fields ->
                        new Problem(fields[0], fields[1], fields[2], Long.parseLong(fields[3]), fields[4], fields[5]))
                .toList();
        return Optional.of(new HealthReport(ServerExtension.values(lines), problems));
    }

    public boolean isHealthy() {
        return values.get("status").equals("healthy");
    }

    /** Returns whether servers have different cluster IDs. Each of them may still accept writes. */
    public boolean isSplit() {
        return hasProblem("other-ensemble");
    }

    private boolean hasProblem(String kind) {
        return problems.stream().anyMatch(problem -> problem.kind().equals(kind));
    }

    /** Returns the sentence on who is an operator, if the server reports it. */
    public Optional<String> operators() {
        return Optional.ofNullable(values.get("operators"));
    }

    /** Returns the summary, followed by each problem with its remedy. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>(List.of(values.get("summary")));
        for (Problem problem : problems) {
            String since = TIME.format(Instant.ofEpochMilli(problem.sinceMs()).atZone(ZoneId.systemDefault()));
            lines.add(problem.severity().toUpperCase(Locale.ROOT)
                    + (problem.severity().equals("notice") ? "" : " since " + since) + ": " + problem.text());
            lines.add("  " + problem.remedy());
        }
        return lines;
    }

    /** Has the fields of the HTTP API. */
    public Json json() {
        return Json.object("status", Json.string(values.get("status")))
                .and("serving", Json.bool(Boolean.parseBoolean(values.get("serving"))))
                .and("spareServers", Json.number(Long.parseLong(values.get("spareServers"))))
                .and("summary", Json.string(values.get("summary")))
                .and("operators", Json.string(values.getOrDefault("operators", "")))
                .and(
                        "problems",
                        Json.array(problems.stream().map(HealthReport::json).toList()));
    }

    private static Json json(Problem problem) {
        Json head = Json.object("severity", Json.string(problem.severity())).and("kind", Json.string(problem.kind()));
        return (problem.server().isEmpty() ? head : head.and("server", Json.number(Long.parseLong(problem.server()))))
                .and("since", Json.number(problem.sinceMs()))
                .and("text", Json.string(problem.text()))
                .and("remedy", Json.string(problem.remedy()));
    }
}
