package io.paddock.server.admin.health;

import io.paddock.server.admin.health.Problem.Severity;
import io.paddock.server.ensemble.protocol.Stat;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds the problems of the access rules, and of the files that supply them. A pure function. */
final class AccessRulesCheck {
    private static final String REMEDY = "Copy the same file to every server, and name it in `paddock.accessRules`.";

    private AccessRulesCheck() {}

    static List<Problem> of(List<ServerView> all) {
        // A server that starts reports no statistics yet.
        List<ServerView> servers = all.stream()
                .filter(server -> server.stats().role().isPresent() || server.isServing())
                .toList();
        List<Problem> problems = new ArrayList<>();
        servers.forEach(server -> server.stats()
                .get(Stat.ACCESS_RULES_FAULTY_LINE)
                .ifPresent(line -> problems.add(faulty(server.id(), line))));
        List<ServerView> without = having(servers, Stat.ACCESS_RULES_ENFORCED, OptionalLong::isEmpty);
        if (without.size() == servers.size()) {
            return problems;
        }
        boolean isEnforced = !having(servers, Stat.ACCESS_RULES_ENFORCED, value -> value.orElse(0) != 0)
                .isEmpty();
        // Rules that no server enforces harm nobody, and a rolling restart waits for the status healthy.
        Severity severity = isEnforced ? Severity.WARNING : Severity.NOTICE;
        without.forEach(server -> problems.add(new Problem(
                severity,
                "rules-missing",
                OptionalInt.of(server.id()),
                "Server " + server.id() + " has no access rules, so it admits every client.",
                REMEDY)));
        difference(servers)
                .ifPresent(
                        text -> problems.add(new Problem(severity, "rules-differ", OptionalInt.empty(), text, REMEDY)));
        having(servers, Stat.ACCESS_RULES_OPEN_PEERS, OptionalLong::isPresent)
                .forEach(
                        server -> problems.add(
                                new Problem(
                                        Severity.WARNING,
                                        "rules-open-peers",
                                        OptionalInt.of(server.id()),
                                        "Server " + server.id()
                                                + " does not authenticate other servers, so its Raft port and its peer port bypass the access rules.",
                                        "Set `sslQuorum=true`, or `paddock.privatePeerNetwork=true` if only servers reach these ports.")));
        if (!isEnforced) {
            problems.add(new Problem(
                    Severity.NOTICE,
                    "rules-trial",
                    OptionalInt.empty(),
                    "The access rules are in trial mode, so they reject nothing.",
                    "When the shell's `access denials` lists no application, run `access mode enforce`."));
        }
        return problems;
    }

    private static List<ServerView> having(List<ServerView> servers, Stat stat, Predicate<OptionalLong> test) {
        return servers.stream()
                .filter(server -> test.test(server.stats().get(stat)))
                .toList();
    }

    /** A server without a file needs none once the ensemble has stored the rules. */
    private static Optional<String> difference(List<ServerView> servers) {
        Map<Long, List<String>> byFile = new LinkedHashMap<>();
        List<String> unused = new ArrayList<>();
        for (ServerView server : servers) {
            server.stats().get(Stat.ACCESS_RULES_CHECKSUM).ifPresent(own -> {
                byFile.computeIfAbsent(own, first -> new ArrayList<>()).add(String.valueOf(server.id()));
                if (server.stats().get(Stat.ACCESS_RULES_STORED).orElse(own) != own) {
                    unused.add(String.valueOf(server.id()));
                }
            });
        }
        String effect = unused.isEmpty()
                ? ""
                : "The file of server " + String.join(", ", unused)
                        + " is not in force, because no majority of the voters has it.";
        if (byFile.size() <= 1) {
            return Optional.of(effect).filter(text -> !text.isEmpty());
        }
        String groups = byFile.values().stream()
                .map(ids -> "server " + String.join(", ", ids))
                .collect(Collectors.joining("; "));
        return Optional.of(
                ("The servers have " + byFile.size() + " versions of the access rules: " + groups + ". " + effect)
                        .strip());
    }

    private static Problem faulty(int server, long line) {
        return new Problem(
                Severity.WARNING,
                "rules-faulty",
                OptionalInt.of(server),
                "The file with the access rules of server " + server
                        + (line == 0
                                ? " is missing, empty or unusable, so its previous rules stay in force."
                                : " has a fault in line " + line + ", whose identity keeps its previous rules."),
                "Correct the file, or the server will not start again. Its log has the reason.");
    }
}
