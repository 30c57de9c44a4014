package io.paddock.cluster.faults;

import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.faults.check.ConflictChecker;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Finds the wrong or lost data that servers have noticed themselves. It needs no working server. */
final class LoggedDamage {
    private static final Pattern DIVERGENCE =
            Pattern.compile("this server's state differs|the servers hold different states|differ from the majority");
    private static final Pattern CORRUPTION =
            Pattern.compile("the store of this server is damaged|the snapshot is damaged");
    private static final Pattern LOSS = Pattern.compile("has lost its data");

    private LoggedDamage() {}

    static List<Violation> find(Servers servers, List<FaultKind> faults) throws IOException {
        List<Violation> found = new ArrayList<>();
        for (ServerProcess server : servers.all()) {
            found.addAll(find(server.id(), Files.readString(server.log(), StandardCharsets.ISO_8859_1), faults));
        }
        return found;
    }

    /** Returns the first message of each kind that these faults do not explain. */
    static List<Violation> find(int server, String messages, List<FaultKind> faults) {
        List<Violation> found = new ArrayList<>(first(DIVERGENCE, "replicas", server, messages));
        if (faults.stream().noneMatch(FaultKind::isExclusive)) {
            found.addAll(first(CORRUPTION, "replicas", server, messages));
            found.addAll(first(LOSS, "durability", server, messages));
            ConflictChecker.check(server, messages).forEach(text -> found.add(new Violation("elections", text)));
        }
        return found;
    }

    private static List<Violation> first(Pattern sign, String check, int server, String messages) {
        return messages.lines()
                .filter(sign.asPredicate())
                .limit(1)
                .map(line -> new Violation(check, "server " + server + ": " + line))
                .toList();
    }
}
