package io.paddock.shell.command.ensemble;

import io.paddock.provision.text.Json;
import io.paddock.shell.command.EnsembleServers;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.OperatorRequest;
import io.paddock.shell.command.ServerReport;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.session.OtherSession;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.KeeperException;

/** Prints the format of each server, and finalizes an upgrade. */
public final class UpgradeCommand implements ShellCommand {
    private static final String FINALIZE = "finalize";

    private static final String ROW = "%-24s %-14s %6s %9s";
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long PAUSE_MS = 200;

    /**
     * The formats of a server, 0 if it does not answer.
     *
     * @param written the format that it writes
     * @param known the newest format that it supports
     */
    private record Formats(ServerReport server, String release, int written, int known) {}

    @Override
    public Syntax syntax() {
        return Syntax.named("upgrade", "Shows the data format of each server, and finalizes an upgrade.")
                .optional(
                        FINALIZE,
                        "switch to the newest format; servers of the previous release can then no longer join")
                .choices(FINALIZE, List.of(FINALIZE))
                .example("upgrade", "shows whether all servers are ready")
                .example("upgrade finalize", "cannot be undone; for operators only");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        boolean isFinalizing = call.count() > 0;
        if (isFinalizing && !call.argument(0).equals(FINALIZE)) {
            throw call.usage("Only '" + FINALIZE + "' may follow, not '" + call.argument(0) + "'");
        }
        EnsembleServers.Found found = EnsembleServers.find(call);
        List<Formats> all = formats(call, found.servers());
        if (isFinalizing) {
            all = finalizeUpgrade(call, all);
        }
        print(call, all);
        int written = all.stream().mapToInt(Formats::written).min().orElse(0);
        int known = all.stream().mapToInt(Formats::known).min().orElse(0);
        if (found.isComplete() && written > 0 && known > written) {
            call.output()
                    .remark("All servers support format " + known
                            + ". 'upgrade finalize' switches the ensemble to it; until then you can return to"
                            + " the previous release");
        }
    }

    private static List<Formats> formats(Invocation call, List<ServerReport> servers)
            throws KeeperException, InterruptedException {
        List<Formats> all = new ArrayList<>();
        for (ServerReport server : servers) {
            all.add(server.isServing() ? formats(call, server) : new Formats(server, "-", 0, 0));
        }
        return all;
    }

    private static Formats formats(Invocation call, ServerReport server) throws KeeperException, InterruptedException {
        try (OtherSession session = call.session().openWithoutRoot(server.address())) {
            Optional<Map<String, String>> features = OperatorRequest.features(session.zooKeeper());
            if (features.isEmpty()) {
                throw ShellFailure.refused(server.name() + " is not a Paddock server, so it has no format to show");
            }
            if (!features.get().containsKey("format.supported")) {
                throw OperatorRequest.unsupported(session);
            }
            return new Formats(
                    server,
                    features.get().get("release"),
                    Integer.parseInt(features.get().get("format")),
                    Integer.parseInt(features.get().get("format.supported")));
        }
    }

    private static List<Formats> finalizeUpgrade(Invocation call, List<Formats> all)
            throws KeeperException, InterruptedException {
        int newest = all.stream().mapToInt(Formats::known).max().orElse(0);
        List<String> older = all.stream()
                .filter(one -> one.known() < newest)
                .map(one -> one.server().name())
                .toList();
        if (newest == 0 || !older.isEmpty()) {
            throw ShellFailure.refused("Cannot finalise the upgrade to format " + newest + ": "
                    + String.join(", ", older) + (older.size() == 1 ? " does" : " do")
                    + " not support it or not answer. Upgrade and start all servers first");
        }
        try (OtherSession session =
                call.session().openWithoutRoot(all.get(0).server().address())) {
            call.session()
                    .writes()
                    .explain("The servers may still switch, which is final; 'upgrade' shows their formats.");
            OperatorRequest.send(session, "format", String.valueOf(newest));
        }
        List<ServerReport> servers = all.stream().map(Formats::server).toList();
        List<Formats> now = formats(call, servers);
        long begin = System.nanoTime();
        while (now.stream().anyMatch(one -> one.written() < newest)) {
            if (System.nanoTime() - begin > TIMEOUT_NANOS) {
                throw ShellFailure.refused("The ensemble has recorded the request, but does not write format " + newest
                        + " yet: the leader's log names the servers that it waits for");
            }
            TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
            now = formats(call, servers);
        }
        return now;
    }

    private static void print(Invocation call, List<Formats> all) {
        if (call.output().isJson()) {
            call.output().json(Json.array(all.stream().map(UpgradeCommand::json).toList()));
            return;
        }
        call.output().line(String.format(ROW, "SERVER", "RELEASE", "FORMAT", "SUPPORTED"));
        for (Formats one : all) {
            call.output()
                    .line(String.format(
                            ROW, one.server().name(), one.release(), text(one.written()), text(one.known())));
            if (!one.server().isServing()) {
                call.output().remark(one.server().name() + ": " + one.server().trouble());
            }
        }
    }

    private static String text(int format) {
        return format == 0 ? "-" : String.valueOf(format);
    }

    private static Json json(Formats one) {
        return Json.object("server", Json.string(one.server().name()))
                .and("release", Json.string(one.release()))
                .and("format", Json.number(one.written()))
                .and("supported", Json.number(one.known()));
    }
}
