package io.paddock.server.http.api;

import io.paddock.outcome.ErrorCode;
import io.paddock.provision.Download;
import io.paddock.provision.Proposal;
import io.paddock.provision.Restoration;
import io.paddock.provision.Upload;
import io.paddock.provision.text.Quoting;
import io.paddock.server.http.transport.HttpReply;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.ShellFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Exports, imports and restores with the planner of the shell. Nothing loads this class, and so the
 * planner, before the first of these requests.
 */
final class Plans {
    /** The changed lines of long values end here, so that the reply fits. Each change still has its own line. */
    private static final int LINES_CHARS_MAX = 1 << 20;

    /** They end here too, because other callers wait for the planner. */
    private static final Duration LINES_TIME_MAX = Duration.ofSeconds(10);

    /** Of each kind of change, a reply lists so many, so that creations cannot bury a deletion. It counts all of them. */
    private static final int LISTED_MAX = 10_000;

    private Plans() {}

    private interface Work {
        HttpReply run() throws Failure, IOException, InterruptedException;
    }

    static HttpReply export(Exchange exchange) throws Failure, IOException {
        String root = exchange.readablePath();
        Set<Download.Option> options = EnumSet.noneOf(Download.Option.class);
        if (exchange.flag(Parameter.OPEN)) {
            options.add(Download.Option.OPEN);
        }
        if (!exchange.flag(Parameter.PORTABLE)) {
            options.add(Download.Option.DECLARE);
        }
        SubtreeLimit limit = SubtreeLimit.usual(inShell("export " + Quoting.quoted(root) + " FILE"));
        return explained(() -> {
            Download file = Download.of(
                    PlanningSession.treeOf(exchange, limit), root, format(exchange), options, SourceBody.BYTES_MAX);
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("count", file.count());
            fields.put("warnings", file.warnings());
            fields.put("text", file.text());
            return json(fields, limit);
        });
    }

    static HttpReply ofSource(Exchange exchange) throws Failure, IOException {
        return explained(() -> {
            Upload source = Upload.read(format(exchange), exchange.body(), SourceBody.BYTES_MAX);
            String root =
                    exchange.text(Parameter.ROOT).orElse(source.declaration().root());
            if (root.isEmpty()) {
                throw Failure.badRequest("the file does not name its root, so you must");
            }
            SubtreeLimit limit = SubtreeLimit.usual(inShell("apply FILE --root " + Quoting.quoted(root)));
            Proposal plan = Proposal.ofImport(
                    PlanningSession.treeOf(exchange, limit), source, Exchange.legal(root, false), others(exchange));
            return reply(exchange, plan, new LinkedHashMap<>(Map.of("root", root)), limit);
        });
    }

    static HttpReply ofPast(Exchange exchange) throws Failure, IOException {
        String root = exchange.path(false);
        Set<Restoration.Option> options = options(exchange);
        String command = "restore " + Quoting.quoted(root) + " --at "
                + Quoting.quoted(exchange.text(Parameter.AT).orElse(""));
        SubtreeLimit limit = exchange.flag(Parameter.ROLLBACK)
                ? SubtreeLimit.usual("for a rollback file, " + inShell(command + " --backup FILE"))
                : SubtreeLimit.ofRestore(inShell(command));
        return Past.forRestore(
                exchange,
                limit,
                (status, records) -> explained(() -> {
                    Map<String, Object> fields = new LinkedHashMap<>();
                    fields.put("root", root);
                    fields.put("zxid", Json.hex(status.zxid()));
                    fields.put("time", status.timeMs());
                    return reply(
                            exchange,
                            Proposal.ofRestore(
                                    PlanningSession.treeOf(exchange, limit), records, root, others(exchange), options),
                            fields,
                            limit);
                }));
    }

    private static String inShell(String command) {
        return "use the shell's command \"" + command + "\"";
    }

    private static HttpReply json(Map<String, Object> fields, SubtreeLimit limit) throws Failure {
        HttpReply reply = Json.reply(200, fields, Map.of());
        if (reply.status() == Failure.TOO_LONG) {
            throw limit.tooLong("the reply would be too long");
        }
        return reply;
    }

    private static Set<Restoration.Option> options(Exchange exchange) throws Failure {
        // New readers are among the warnings, which the caller approves with the plan.
        Set<Restoration.Option> options = EnumSet.of(Restoration.Option.NEW_READERS);
        exchange.text(Parameter.RECREATED)
                .ifPresent(choice -> options.add(
                        choice.equals("keep")
                                ? Restoration.Option.KEEP_RECREATED
                                : Restoration.Option.OVERWRITE_RECREATED));
        if (exchange.flag(Parameter.OLD_ACLS)) {
            exchange.reject(Parameter.NEW_PASSWORDS, "cannot be combined with acls");
            options.add(Restoration.Option.OLD_ACLS);
        }
        if (exchange.flag(Parameter.NEW_PASSWORDS)) {
            options.add(Restoration.Option.NEW_PASSWORDS);
        }
        return options;
    }

    private static String format(Exchange exchange) throws Failure {
        return exchange.text(Parameter.FORMAT).orElse("yaml");
    }

    private static Proposal.Others others(Exchange exchange) throws Failure {
        return exchange.flag(Parameter.PRUNE) ? Proposal.Others.PRUNE : Proposal.Others.KEEP;
    }

    /** Builds the reply before the plan runs, so that a reply that is too long cannot hide a success. */
    private static HttpReply reply(Exchange exchange, Proposal plan, Map<String, Object> fields, SubtreeLimit limit)
            throws Failure, InterruptedException {
        Optional<String> approved = exchange.text(Parameter.APPROVE);
        String fingerprint = plan.fingerprint();
        if (approved.isPresent() && !approved.get().equals(fingerprint)) {
            throw new Failure(
                    Failure.PRECONDITION_FAILED,
                    Failure.nameOf(ErrorCode.BAD_VERSION),
                    "nothing was changed, because the tree has changed since the plan; plan again");
        }
        fields.put("fingerprint", fingerprint);
        fields.put("applied", approved.isPresent());
        fields.put("transactions", plan.transactionCount());
        fields.put("warnings", plan.warnings());
        addChanges(plan, fields);
        if (exchange.flag(Parameter.ROLLBACK)) {
            fields.put("rollbackFile", plan.rollbackFile());
        }
        HttpReply reply = json(fields, limit);
        if (approved.isPresent()) {
            plan.run();
        }
        return reply;
    }

    private static void addChanges(Proposal plan, Map<String, Object> fields) {
        Map<String, Integer> counts = new TreeMap<>();
        List<Map<String, Object>> listed = new ArrayList<>();
        for (Proposal.Change change : plan.changes(LINES_CHARS_MAX, LINES_TIME_MAX)) {
            String kind = change.kind().name().toLowerCase(Locale.ROOT);
            if (counts.merge(kind, 1, Integer::sum) <= LISTED_MAX) {
                Map<String, Object> step = new LinkedHashMap<>();
                step.put("change", kind);
                step.put("path", change.path());
                step.put("detail", change.detail());
                step.put("lines", change.lines());
                listed.add(step);
            }
        }
        fields.put("counts", counts);
        fields.put("changes", listed);
    }

    private static HttpReply explained(Work work) throws Failure, IOException {
        try {
            return work.run();
        } catch (PlanningSession.Stopped stopped) {
            throw stopped.failure();
        } catch (ShellFailure failed) {
            Failure plain = plainFailure(failed);
            throw new Failure(plain.status(), plain.error(), failed.getMessage());
        } catch (InterruptedException interrupted) {
            throw Exchange.stopping();
        }
    }

    private static Failure plainFailure(ShellFailure failed) {
        if (failed.isOvertaken()) {
            return Failure.of(ErrorCode.BAD_VERSION);
        }
        if (failed.kind().equals("NONODE")) {
            return Failure.of(ErrorCode.NO_NODE);
        }
        if (failed.status().equals(ExitStatus.NOT_AUTHORISED)) {
            return Failure.of(ErrorCode.NO_AUTH);
        }
        if (failed.status().equals(ExitStatus.NO_CONNECTION)) {
            return new Failure(Failure.UNAVAILABLE, ApiNames.CONNECTION_LOSS, "");
        }
        return failed.status().equals(ExitStatus.USAGE)
                ? Failure.badRequest("")
                : new Failure(Failure.CONFLICT, "PlanRejected", "");
    }
}
