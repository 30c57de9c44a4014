package io.paddock.shell.command.ensemble;

import io.paddock.clients.TenantRequest;
import io.paddock.provision.text.Json;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.OperatorRequest;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.command.Table;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.output.Output;
import io.paddock.shell.session.OtherSession;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;

/** Shows what the access rules of the server grant to an identity, or what they have denied, and sets their mode. */
public final class AccessCommand implements ShellCommand {
    /** The request must not contain a password or its hash. */
    private static final Pattern IDENTITY = Pattern.compile("digest:[^:\\v]+|(sasl|x509|ip):\\V+|world:anyone");

    private static final String INVALID =
            "Expected 'denials', 'mode', or a path and identities: digest:USER (without a password or"
                    + " hash), sasl:USER, x509:SUBJECT, ip:ADDRESS or world:anyone";

    private record Rule(int line, String permissions, String identity, String path) {
        static Rule parse(String text) {
            String[] fields = text.split("\t", 4);
            return new Rule(Integer.parseInt(fields[0]), fields[1], fields[2], fields[3]);
        }

        Json json() {
            return Json.object("line", Json.number(line))
                    .and("identity", Json.string(identity))
                    .and("path", Json.string(path))
                    .and("permissions", Json.string(permissions));
        }
    }

    @Override
    public Syntax syntax() {
        return Syntax.named("access", "Shows what the access rules grant and deny, or sets their mode.")
                .flag("for a new mode: do not ask for confirmation", "--yes", "-y")
                .rest(
                        "subject",
                        "identities (default: yours) and a path from the root of the ensemble; or 'denials'; or 'mode' with trial, enforce, off or file")
                .example("access", "the rules that apply to you")
                .example("access sasl:kafka /kafka/config", "what that user may do there, and by which rule")
                .example("access denials", "the requests without a grant, on all servers")
                .example("access mode enforce", "on all servers, whatever their files say");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        List<String> words = call.argumentsFrom(0);
        if (words.size() == 2 && words.get(0).equals("mode")) {
            setMode(call, words.get(1));
            return;
        }
        if (call.has("--yes")) {
            throw call.usage("--yes is only for a new mode");
        }
        if (words.equals(List.of("mode"))) {
            showMode(call);
            return;
        }
        if (words.equals(List.of("denials"))) {
            try (OtherSession server = call.session().openTrusted()) {
                new DenialReport(OperatorRequest.lines(server, "denials")).print(call.output());
            }
            return;
        }
        List<String> paths = words.stream().filter(word -> word.startsWith("/")).toList();
        List<String> identities =
                words.stream().filter(word -> !word.startsWith("/")).toList();
        if (paths.size() > 1 || !identities.stream().allMatch(IDENTITY.asMatchPredicate())) {
            throw call.usage(INVALID);
        }
        String path = paths.isEmpty() ? "/" : call.absolute(paths.get(0));
        List<String> lines = read(call, path, identities);
        if (call.output().isJson()) {
            call.output().json(json(lines, path));
        } else {
            print(call.output(), lines, paths.isEmpty() ? "" : path);
        }
    }

    private static void setMode(Invocation call, String mode) throws KeeperException, InterruptedException {
        String question = switch (mode) {
            case "enforce" -> "Reject every client that is no operator or tenant, and that no rule names?";
            case "trial", "off" -> "Let every client use each znode that no ACL protects?";
            case "file" -> "Let the file decide whether the rules are enforced?";
            default -> throw call.usage("The mode must be trial, enforce, off or file");
        };
        call.session().writes().requireWritable();
        try (OtherSession server = call.session().openTrusted()) {
            // Nothing changes for clients between off and trial.
            boolean wasEnforced = new TenantReport(server, call.output()).mode().equals("enforce");
            boolean matters = mode.equals("file") || mode.equals("enforce") != wasEnforced;
            if (matters && !call.has("--yes") && !call.host().isConfirmed(question)) {
                throw ShellFailure.refused("Cancelled; nothing was changed");
            }
            call.session().writes().explain("The mode may have changed; 'access mode' shows it.");
            TenantChanges.send(server, TenantRequest.of("mode", mode));
            printMode(call.output(), OperatorRequest.lines(server, "access"));
        }
    }

    private static void showMode(Invocation call) throws KeeperException, InterruptedException {
        printMode(call.output(), read(call, "/", List.of()));
    }

    private static void printMode(Output output, List<String> lines) {
        boolean isOfCommand = lines.contains("mode.source=command");
        if (output.isJson()) {
            output.json(
                    Json.object("mode", Json.string(value(lines, "mode"))).and("byCommand", Json.bool(isOfCommand)));
        } else {
            output.line(value(lines, "mode"));
        }
    }

    private static List<String> read(Invocation call, String path, List<String> identities)
            throws KeeperException, InterruptedException {
        String text = String.join(
                "\n", Stream.concat(Stream.of(path), identities.stream()).toList());
        try (OtherSession server = identities.isEmpty()
                ? call.session().openWithoutRoot()
                : call.session().openTrusted()) {
            return OperatorRequest.lines(
                    server, "access/" + HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8)));
        } catch (KeeperException.BadArgumentsException rejected) {
            throw call.usage(INVALID);
        }
    }

    private static String value(List<String> lines, String key) {
        return OperatorRequest.values(lines, key).findFirst().orElseThrow();
    }

    private static List<Rule> rules(List<String> lines) {
        return OperatorRequest.values(lines, "rule").map(Rule::parse).toList();
    }

    private static Json json(List<String> lines, String path) {
        return Json.object("mode", Json.string(value(lines, "mode")))
                .and("client", Json.string(value(lines, "client")))
                .and("unrestricted", Json.bool(lines.contains("unrestricted=true")))
                .and("path", Json.string(path))
                .and("granted", Json.string(value(lines, "granted")))
                .and(
                        "acl",
                        OperatorRequest.values(lines, "acl")
                                .findFirst()
                                .map(Json::string)
                                .orElse(Json.NULL))
                .and("rules", Json.array(rules(lines).stream().map(Rule::json).toList()))
                .and("moreRules", Json.number(Long.parseLong(value(lines, "more"))));
    }

    /** Returns those of some permissions that the rules grant, but an ACL does not. */
    private static Optional<String> lacking(String granted, List<String> lines, String key, String letters) {
        return OperatorRequest.values(lines, key)
                .findFirst()
                .map(permitted -> Stream.of(letters.split("", -1))
                        .filter(letter -> granted.contains(letter) && !permitted.contains(letter))
                        .collect(Collectors.joining()))
                .filter(missing -> !missing.isEmpty());
    }

    /** @param path empty if the user has named none */
    private static void print(Output output, List<String> lines, String path) {
        String client = value(lines, "client");
        if (lines.contains("mode=off")) {
            output.line("This server has no access rules, or they are off");
            return;
        }
        if (lines.contains("unrestricted=true")) {
            output.line(client + " is an operator or the super user, whom no rule restricts");
            return;
        }
        String granted = value(lines, "granted");
        List<Rule> rules = rules(lines);
        if (!path.isEmpty()) {
            output.line(client + " is granted " + (granted.isEmpty() ? "nothing" : granted) + " on " + path);
            lacking(granted, lines, "acl", "cdrwa")
                    .ifPresent(letters -> output.line("But the ACL of that znode does not permit " + letters));
            lacking(granted, lines, "parent.acl", "c")
                    .ifPresent(letters -> output.line(
                            "But that znode is missing, and the ACL of its parent does not permit " + letters));
        } else if (rules.isEmpty()) {
            output.line("No rule applies to " + client);
        }
        if (!rules.isEmpty()) {
            Table table = new Table("rlll", "LINE", "IDENTITY", "PATH", "PERMISSIONS");
            rules.forEach(rule -> table.add(
                    rule.line() == 0 ? "tenant" : String.valueOf(rule.line()),
                    rule.identity(),
                    rule.path(),
                    rule.permissions()));
            table.print(output);
        }
        if (!lines.contains("more=0")) {
            output.remark(value(lines, "more") + " more rules are not shown; name a path");
        }
        if (lines.contains("mode=trial")) {
            output.remark("This server is in trial mode, so its rules reject nothing");
        }
    }
}
