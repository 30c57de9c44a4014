package io.paddock.shell.command.ensemble;

import io.paddock.provision.text.Json;
import io.paddock.shell.command.Durations;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.OperatorRequest;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.command.Table;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.output.Output;
import io.paddock.shell.session.OtherSession;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.zookeeper.KeeperException;

/** Lists, sets and removes the limits for users and address ranges. */
public final class LimitCommand implements ShellCommand {
    private static final List<String> ACTIONS = List.of("list", "slow", "block", "remove");
    private static final int RATE = 100;
    private static final int RATE_MAX = 1_000_000;
    private static final Duration DURATION_MAX = Duration.ofDays(365);
    private static final Pattern ADDRESS =
            Pattern.compile("(\\d+\\.[\\d.]+|\\p{XDigit}*:\\p{XDigit}*:[\\p{XDigit}:]*)(/\\d+)?");

    /** The servers log the name, so the shell must not send one with a password. */
    private static final Pattern NAME = Pattern.compile("digest:[^:]+|(sasl|x509|ip):.+");

    private static final String INVALID =
            "The client must be digest:USER (without a password or hash), sasl:USER, x509:SUBJECT or ip:ADDRESS[/BITS]";

    private record Row(int rate, long untilMs, int connections, String client) {
        static Row parse(String line) {
            String[] words = line.split(" ", 4);
            return new Row(Integer.parseInt(words[0]), Long.parseLong(words[1]), Integer.parseInt(words[2]), words[3]);
        }

        /** Has the fields of the HTTP API. */
        Json json() {
            return Json.object("client", Json.string(client))
                    .and("rate", Json.number(rate))
                    .and("until", untilMs == 0 ? Json.NULL : Json.number(untilMs))
                    .and("connections", Json.number(connections));
        }
    }

    @Override
    public Syntax syntax() {
        return Syntax.named("limit", "Slows or blocks a user or an address range. For operators only.")
                .value("requests", "for slow: the requests per second on each server (default: " + RATE + ")", "--rate")
                .value("duration", "when the limit expires, such as 90s, 15m, 2h or 7d (default: never)", "--for")
                .optional("action", "list (default), slow, block or remove")
                .optional("client", "digest:USER, sasl:USER, x509:SUBJECT or ip:ADDRESS[/BITS]")
                .choices("action", ACTIONS)
                .example("limit slow digest:shop --rate 50", "it keeps its sessions")
                .example("limit block ip:10.1.0.0/16 --for 1h", "closes their connections")
                .example("limit remove digest:shop", "lifts the limit of that user");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        String action = call.count() > 0 ? call.argument(0) : "list";
        check(call, action);
        String argument = switch (action) {
            case "slow" -> "rate=" + rate(call) + expiry(call) + " " + client(call);
            case "block" -> "rate=0" + expiry(call) + " " + client(call);
            case "remove" -> client(call);
            default -> "";
        };
        try (OtherSession server = call.session().openTrusted()) {
            if (!argument.isEmpty()) {
                call.session().writes().explain("The limit may have changed; 'limit' lists the limits.");
                send(call, server, action.equals("remove") ? "removed-limit" : "limit", argument);
            }
            print(call.output(), OperatorRequest.lines(server, "limits"));
        }
        if (action.equals("block") && !call.output().isJson()) {
            call.output()
                    .remark(
                            "Its sessions with ephemerals expire, which releases their locks; 'expire-session' ends one at once");
        }
    }

    private static void check(Invocation call, String action) {
        if (!ACTIONS.contains(action)) {
            throw call.usage("The action must be list, slow, block or remove");
        }
        if (action.equals("list") == (call.count() == 2)) {
            throw call.usage(action.equals("list") ? "list takes no client" : action + " needs a client");
        }
        if (call.has("--rate") && !action.equals("slow")) {
            throw call.usage("--rate is only for slow");
        }
        if (call.has("--for") && !List.of("slow", "block").contains(action)) {
            throw call.usage("--for is only for slow and block");
        }
    }

    private static int rate(Invocation call) {
        int rate = call.intValue("--rate", RATE);
        if (rate < 1 || rate > RATE_MAX) {
            throw call.usage("--rate must be from 1 to " + RATE_MAX);
        }
        return rate;
    }

    private static String expiry(Invocation call) {
        if (!call.has("--for")) {
            return "";
        }
        return call.value("--for")
                .flatMap(Durations::parse)
                .filter(span -> !span.isZero() && span.compareTo(DURATION_MAX) <= 0)
                .map(span -> " seconds=" + span.toSeconds())
                .orElseThrow(() -> call.usage("--for must be a duration from 1s to 365d, such as 15m"));
    }

    private static String client(Invocation call) {
        String client = (ADDRESS.matcher(call.argument(1)).matches() ? "ip:" : "") + call.argument(1);
        if (!NAME.matcher(client).matches()) {
            throw call.usage(INVALID);
        }
        return client;
    }

    private static void send(Invocation call, OtherSession server, String request, String argument)
            throws KeeperException, InterruptedException {
        try {
            OperatorRequest.send(server, request, argument);
        } catch (KeeperException.BadArgumentsException e) {
            throw call.usage(INVALID);
        } catch (KeeperException.InvalidACLException e) {
            throw ShellFailure.refused(
                    "This would block you too. Use 'limit slow', or add --operator, or log in with --auth as the super user or an identity in paddock.operators");
        } catch (KeeperException.QuotaExceededException e) {
            throw ShellFailure.refused("There are too many limits: remove one, or use an address range");
        } catch (KeeperException.NodeExistsException e) {
            throw ShellFailure.refused(
                    "Old data is in the place of the limits: run 'deleteall /zookeeper/paddock' first");
        } catch (KeeperException.NoNodeException e) {
            // An older release answers the same, and fails here.
            List<Row> rows = rows(OperatorRequest.lines(server, "limits"));
            throw ShellFailure.refused(
                    "There is no limit for " + client(call) + (rows.isEmpty() ? "" : "; 'limit' lists the others"));
        }
    }

    private static List<Row> rows(List<String> lines) {
        return OperatorRequest.values(lines, "limit").map(Row::parse).toList();
    }

    private static void print(Output output, List<String> lines) {
        List<Row> rows = rows(lines);
        List<String> silent = OperatorRequest.values(lines, "silent").toList();
        if (output.isJson()) {
            output.json(Json.object(
                            "limits", Json.array(rows.stream().map(Row::json).toList()))
                    .and(
                            "silentServers",
                            Json.array(silent.stream()
                                    .map(id -> Json.number(Long.parseLong(id)))
                                    .toList())));
        } else if (rows.isEmpty()) {
            output.line("No client is limited");
        } else {
            Table table = new Table("rrrl", "REQUESTS/S", "EXPIRES", "CONNECTIONS", "CLIENT");
            rows.forEach(row -> table.add(
                    row.rate() == 0 ? "blocked" : String.valueOf(row.rate()),
                    row.untilMs() == 0 ? "never" : Durations.text(row.untilMs() - System.currentTimeMillis()),
                    String.valueOf(row.connections()),
                    row.client()));
            table.print(output);
        }
        if (!silent.isEmpty()) {
            output.remark("Warning: server " + String.join(", ", silent)
                    + " does not answer, or runs an older release that enforces no limits");
        }
    }
}
