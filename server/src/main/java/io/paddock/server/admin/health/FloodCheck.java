package io.paddock.server.admin.health;

import io.paddock.server.metrics.Flood;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Joins the floods that the servers report into one problem. A pure function. */
final class FloodCheck {
    private FloodCheck() {}

    static Optional<Problem> of(List<ServerView> servers) {
        Map<Flood.Cause, SortedSet<String>> tenants = new EnumMap<>(Flood.Cause.class);
        servers.stream()
                .flatMap(server -> server.stats().floods().stream())
                .forEach(flood -> tenants.computeIfAbsent(flood.cause(), _ -> new TreeSet<>())
                        .add(flood.tenant()));
        if (tenants.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Problem(
                Problem.Severity.NOTICE,
                "flooding",
                OptionalInt.empty(),
                sentence(tenants, _ -> "clients"),
                "The shell's `top` shows their load. Slow them with `limit`, or change a tenant's rate with `tenant set`.",
                sentence(tenants, FloodCheck::named)));
    }

    private static String sentence(
            Map<Flood.Cause, SortedSet<String>> tenants, Function<SortedSet<String>, String> subject) {
        return tenants.entrySet().stream()
                .map(same -> subject.apply(same.getValue()) + " " + deed(same.getKey()))
                .collect(Collectors.joining("; ", "In the last five minutes, ", "."));
    }

    private static String named(SortedSet<String> tenants) {
        List<String> names = tenants.stream().filter(name -> !name.isEmpty()).toList();
        if (names.isEmpty()) {
            return "clients";
        }
        return (names.size() == 1 ? "the clients of tenant " : "the clients of the tenants ")
                + String.join(", ", names)
                + (tenants.contains("") ? " and others" : "");
    }

    private static String deed(Flood.Cause cause) {
        return switch (cause) {
            case WRITES -> "have written faster than the disks could follow";
            case REQUESTS -> "have kept sending requests faster than a server could answer";
            case RATE -> "have kept using up their tenant's rate";
        };
    }
}
