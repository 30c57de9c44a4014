package io.paddock.server.tool.recover;

import io.paddock.raft.RaftMember;
import io.paddock.server.config.HostPort;
import io.paddock.server.ensemble.admission.ClusterId;
import io.paddock.server.ensemble.admission.ServerReport;
import io.paddock.server.process.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Formats an inventory for a terminal. */
final class InventoryTable {

    private static final String NONE = "-";
    private static final List<String> HEAD =
            List.of("SERVER", "STATE", "PHASE", "CLUSTER ID", "TERM", "COPY", "LAST ENTRY", "ZXID", "ZNODES");

    private InventoryTable() {}

    /** Returns a row for each server, and then the remarks. */
    static List<String> lines(Inventory inventory) {
        SortedMap<Integer, List<String>> servers = new TreeMap<>();
        SortedMap<Integer, String> remarks = new TreeMap<>();
        for (ServerCopy copy : inventory.copies()) {
            servers.put(copy.id(), row(copy, inventory.self()));
            if (!copy.remark().isEmpty()) {
                remarks.put(copy.id(), "Server " + copy.id() + ": " + copy.remark());
            }
        }
        for (Inventory.Unknown server : inventory.unknown()) {
            RaftMember line = server.line();
            servers.put(line.id(), List.of(String.valueOf(line.id()), word(server.cause())));
            remarks.put(
                    line.id(),
                    "Server " + line.id() + " at " + new HostPort(line.host(), line.peerPort()) + ": "
                            + server.detail());
        }
        List<List<String>> rows = new ArrayList<>(List.of(HEAD));
        rows.addAll(servers.values());
        return Stream.concat(
                        rows.stream().map(row -> aligned(row, rows)),
                        remarks.values().stream().map(Printable::of))
                .toList();
    }

    private static List<String> row(ServerCopy copy, int self) {
        ServerReport report = copy.report();
        boolean hasEnd = copy.hasData() && report.copy() != ServerReport.Copy.UNREAD_LOG;
        return List.of(
                copy.id() + (copy.id() == self ? " (here)" : ""),
                state(copy),
                copy.isRunning() || !copy.isIntact() ? word(report.phase()) : NONE,
                ClusterId.isNamed(copy.clusterId()) ? ClusterId.text(copy.clusterId()) : NONE,
                String.valueOf(report.term()),
                word(report.copy()),
                hasEnd ? report.last().index() + " (term " + report.last().term() + ")" : NONE,
                copy.tree().map(tree -> "0x" + Long.toHexString(tree.zxid())).orElse(NONE),
                copy.tree().map(tree -> String.valueOf(tree.znodes())).orElse(NONE));
    }

    private static String state(ServerCopy copy) {
        if (copy.report().isServing()) {
            return copy.report().leads() ? "leading" : "serving";
        }
        return copy.isRunning() ? "not serving" : "stopped";
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private static String aligned(List<String> row, List<List<String>> rows) {
        return IntStream.range(0, row.size())
                .mapToObj(column -> row.get(column)
                        + " ".repeat(width(rows, column) - row.get(column).length()))
                .collect(Collectors.joining("  "))
                .stripTrailing();
    }

    private static int width(List<List<String>> rows, int column) {
        return rows.stream()
                .filter(row -> column < row.size())
                .mapToInt(row -> row.get(column).length())
                .reduce(0, Math::max);
    }
}
