package io.paddock.server.admin.health;

import io.paddock.server.admin.health.Problem.Severity;
import io.paddock.server.ensemble.protocol.Stat;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** Finds the problems of the access rules, which each server reads from a file of its own. A pure function. */
final class AccessRulesCheck {
    private static final String REMEDY = "Copy the same file to every server, and name it in `paddock.accessRules`.";

    private AccessRulesCheck() {}

    static List<Problem> of(List<ServerView> all) {
        // A server that starts reports no statistics yet.
        List<ServerView> servers = all.stream()
                .filter(server -> server.stats().role().isPresent() || server.isServing())
                .toList();
        Map<OptionalLong, List<Integer>> byRules = new LinkedHashMap<>();
        servers.forEach(server -> byRules.computeIfAbsent(checksum(server), first -> new ArrayList<>())
                .add(server.id()));
        List<Integer> without =
                byRules.containsKey(OptionalLong.empty()) ? byRules.remove(OptionalLong.empty()) : List.of();
        if (byRules.isEmpty()) {
            return new ArrayList<>();
        }
        boolean isEnforced = servers.stream()
                .anyMatch(
                        server -> server.stats().get(Stat.ACCESS_RULES_ENFORCED).orElse(0) != 0);
        // Rules that no server enforces harm nobody, and a rolling restart waits for the status healthy.
        Severity severity = isEnforced ? Severity.WARNING : Severity.NOTICE;
        List<Problem> problems = new ArrayList<>();
        servers.forEach(server -> server.stats()
                .get(Stat.ACCESS_RULES_FAULTY_LINE)
                .ifPresent(line -> problems.add(faulty(server.id(), line))));
        without.forEach(id -> problems.add(new Problem(
                severity,
                "rules-missing",
                OptionalInt.of(id),
                "Server " + id + " has no access rules, so it admits every client.",
                REMEDY)));
        if (byRules.size() > 1) {
            String groups = byRules.values().stream()
                    .map(ids -> "server " + ids.stream().map(String::valueOf).collect(Collectors.joining(", ")))
                    .collect(Collectors.joining("; "));
            problems.add(new Problem(
                    severity,
                    "rules-differ",
                    OptionalInt.empty(),
                    "The servers have " + byRules.size() + " versions of the access rules: " + groups + ".",
                    REMEDY));
        }
        if (!isEnforced) {
            problems.add(new Problem(
                    Severity.NOTICE,
                    "rules-trial",
                    OptionalInt.empty(),
                    "The access rules are in trial mode, so they reject nothing.",
                    "When the shell's `access denials` lists no application, remove the line `mode trial`."));
        }
        return problems;
    }

    private static OptionalLong checksum(ServerView server) {
        return server.stats().get(Stat.ACCESS_RULES_CHECKSUM);
    }

    private static Problem faulty(int server, long line) {
        return new Problem(
                Severity.WARNING,
                "rules-faulty",
                OptionalInt.of(server),
                "The file with the access rules of server " + server
                        + (line == 0 ? " is missing, empty or unreadable" : " has a fault in line " + line)
                        + ", so its previous rules stay in force.",
                "Correct the file, or the server will not start again. Its log has the reason.");
    }
}
