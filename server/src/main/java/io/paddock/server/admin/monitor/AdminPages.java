package io.paddock.server.admin.monitor;

import io.paddock.server.admin.monitor.AdminCommands.Answer;
import io.paddock.server.config.AdminServerSettings;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.server.request.wire.FourLetterCommand;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The pages of the HTTP server for operators: one for each command, as ZooKeeper 3.9.5 has them, and one that lists them. Not for event
 * loops, because some answers read from disk.
 */
public final class AdminPages {
    /** The pages that list paths regardless of ACLs, with the four-letter commands that do the same. */
    private static final Map<AdminCommand, FourLetterCommand> PATH_LISTINGS = Map.of(
            AdminCommand.DUMP, FourLetterCommand.DUMP,
            AdminCommand.WATCHES, FourLetterCommand.WCHC,
            AdminCommand.WATCHES_BY_PATH, FourLetterCommand.WCHP);

    /** A client could hide a problem from the alerts with these. */
    private static final Set<AdminCommand> CHANGES = EnumSet.of(
            AdminCommand.CONNECTION_STAT_RESET,
            AdminCommand.OBSERVER_CONNECTION_STAT_RESET,
            AdminCommand.SET_TRACE_MASK,
            AdminCommand.STAT_RESET);

    private final boolean admitsClients;
    private final Predicate<FourLetterCommand> allowsListing;
    private final String path;
    private final ProcessCommands process;
    private volatile AdminCommands commands;
    private volatile BooleanSupplier showsPaths = () -> true;

    /**
     * The pages before the server serves clients. ZooKeeper ignores the whitelist over HTTP. The HTTP API hides paths
     * from its users, so on its port the pages with paths follow the whitelist.
     */
    public AdminPages(AdminServerSettings settings, ProcessFourLetterCommands words) {
        this.path = settings.commandPath();
        this.admitsClients = !settings.tls().acceptedLike().isEmpty();
        this.allowsListing = word -> !settings.servesApi() || words.isAllowed(word);
        this.process = new ProcessCommands(words);
        this.commands = process;
    }

    /** The pages report on this server from here on. */
    public void serve(ServerStatus status, ServerStatistics statistics) {
        commands = new ServerCommands(process, status, statistics);
    }

    /** Sets the test of whether the access rules show all paths to a caller without a login. */
    public void obey(BooleanSupplier rules) {
        showsPaths = rules;
    }

    /** The page at a path, with the first value of each parameter. */
    public Page page(String asked, Map<String, String> parameters) {
        if (asked.equals(path) || asked.equals(path + "/")) {
            return Page.links(
                    path,
                    Stream.concat(
                                    Arrays.stream(AdminCommand.values()).map(AdminCommand::text),
                                    Arrays.stream(OperatorCommand.values()).map(OperatorCommand::text))
                            .sorted()
                            .toList());
        }
        return asked.startsWith(path + "/") ? answer(asked.substring(path.length() + 1), parameters) : Page.notFound();
    }

    private Page answer(String name, Map<String, String> parameters) {
        Optional<FourLetterCommand> forbidden =
                AdminCommand.of(name).map(PATH_LISTINGS::get).filter(allowsListing.negate());
        if (forbidden.isPresent()) {
            String reason = "This page lists paths without authentication. To allow that, add "
                    + forbidden.get().text() + " to 4lw.commands.whitelist.";
            return Page.json(403, json(name, Answer.error(reason)).orElseThrow());
        }
        if (AdminCommand.of(name).filter(PATH_LISTINGS::containsKey).isPresent() && !showsPaths.getAsBoolean()) {
            String reason =
                    "The access rules hide paths from callers without a login. Use the shell's sessions, locks and top.";
            return Page.json(403, json(name, Answer.error(reason)).orElseThrow());
        }
        if (admitsClients && AdminCommand.of(name).filter(CHANGES::contains).isPresent()) {
            String reason =
                    "The certificates of clients open this port, so its commands change nothing. Use JMX instead.";
            return Page.json(403, json(name, Answer.error(reason)).orElseThrow());
        }
        Answer answer = AdminCommand.of(name)
                .map(command -> commands.answer(command, parameters))
                .orElseGet(() -> Answer.error("Unknown command: " + name));
        Optional<String> text = answer.equals(Answer.TOO_LONG) ? Optional.empty() : json(name, answer);
        return text.map(whole -> Page.json(isMisspelledSnapshot(name) ? 404 : 200, whole))
                .orElseGet(() -> Page.json(507, json(name, Answer.TOO_LONG).orElseThrow()));
    }

    /** In ZooKeeper, every unknown command has status 200, so a backup job saves the error as its backup. */
    private static boolean isMisspelledSnapshot(String name) {
        return AdminCommand.of(name).isEmpty() && name.toLowerCase(Locale.ROOT).contains("snap");
    }

    private static Optional<String> json(String name, Answer answer) {
        Optional<AdminCommand> command = answer.equals(Answer.NOT_SERVING) ? Optional.empty() : AdminCommand.of(name);
        Map<String, Object> fields = new LinkedHashMap<>(answer.fields());
        fields.put("command", command.map(AdminCommand::text).orElse(name));
        fields.put("error", answer.error().isEmpty() ? null : answer.error());
        return JsonText.of(fields);
    }
}
