package io.paddock.shell.command.ensemble;

import io.paddock.clients.TenantRequest;
import io.paddock.clients.TenantRow;
import io.paddock.provision.file.SecretSource;
import io.paddock.provision.text.Json;
import io.paddock.shell.command.EnsembleServers;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.session.OtherSession;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;

/** Adds, lists, shows, changes and removes tenants, and rotates their passwords. */
public final class TenantCommand implements ShellCommand {
    private static final List<String> ACTIONS = List.of("list", "show", "add", "set", "rotate", "remove");
    private static final List<String> LIMITS = List.of("--nodes", "--bytes", "--rate", "--grant");
    private static final List<String> OF_NEW = List.of("--root", "--subject", "--sasl", "--keep-password");
    private static final List<String> OF_PASSWORDS = List.of("--password", "--now");
    private static final List<String> OF_REMOVAL = List.of("--delete-data", "--yes");
    private static final String FINISH = "--finish";
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]*");
    private static final Pattern SIZE = Pattern.compile("(\\d{1,9})([kMG])B?", Pattern.CASE_INSENSITIVE);

    @Override
    public Syntax syntax() {
        return Syntax.named("tenant", "Gives an application its subtree, login and limits. For operators only.")
                .value(Syntax.PATH, "for add: its subtree, from the root of the ensemble (default: /NAME)", "--root")
                .value("subject", "for add: that of its certificate, instead of a password", "--subject")
                .value("user", "for add: its SASL user, instead of a password", "--sasl")
                .value("secret", "for add and rotate: @FILE or env:NAME (default: a generated password)", "--password")
                .flag("for add: keep the password that the rules file or the root's ACL has", "--keep-password")
                .value("count", "for add and set: the most znodes, or none (default: 100000)", "--nodes")
                .value(
                        "size",
                        "for add and set: the most bytes with names and ACLs, such as 1G, or none (default: 100M)",
                        "--bytes")
                .value("requests", "for add and set: the requests per second on each server (default: none)", "--rate")
                .values("grant", "for add and set: a further rule PATH:PERMISSIONS; PATH:none withdraws it", "--grant")
                .flag("for rotate: end the old password, unless a client still uses it", FINISH)
                .flag("for add and rotate: end all other passwords at once, as after a leak", "--now")
                .flag("for remove: also delete its subtree", "--delete-data")
                .flag("for remove: do not ask for confirmation", "--yes", "-y")
                .optional("action", "list (default), show, add, set, rotate or remove")
                .optional("name", "the name of the tenant, which is also its digest user")
                .choices("action", ACTIONS)
                .example("tenant add shop", "prints its password and connect string")
                .example(
                        "tenant add shop --subject CN=shop --grant '/config/shop*:r'",
                        "with a certificate, and a further rule")
                .example("tenant rotate shop", "the old password stays valid")
                .example("tenant rotate shop --finish", "ends the old password")
                .example("tenant remove shop", "keeps its znodes");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        String action = call.count() > 0 ? call.argument(0) : "list";
        check(call, action);
        if (!action.equals("list") && !action.equals("show")) {
            call.session().writes().requireWritable();
        }
        try (OtherSession server = call.session().openTrusted()) {
            TenantReport report = new TenantReport(server, call.output());
            switch (action) {
                case "list" -> report.list();
                case "show" -> report.show(call.argument(1));
                case "set" -> {
                    send(call, server, request(call, action));
                    report.show(call.argument(1));
                }
                case "remove" -> remove(call, server, report);
                default -> giveLogin(call, server, call.has(FINISH) ? "finish" : action, report);
            }
        }
    }

    private static void check(Invocation call, String action) {
        if (!ACTIONS.contains(action)) {
            throw call.usage("The action must be list, show, add, set, rotate or remove");
        }
        if (action.equals("list") == (call.count() == 2)) {
            throw call.usage(action.equals("list") ? "list takes no name" : action + " needs the name of a tenant");
        }
        if (call.count() == 2 && !NAME.matcher(call.argument(1)).matches()) {
            throw call.usage("The name of a tenant has only letters, digits and the signs . _ -");
        }
        requireAction(call, LIMITS, action, "add", "set");
        requireAction(call, OF_NEW, action, "add");
        requireAction(call, OF_PASSWORDS, action, "add", "rotate");
        requireAction(call, List.of(FINISH), action, "rotate");
        requireAction(call, OF_REMOVAL, action, "remove");
        List<String> logins = Stream.of("--subject", "--sasl", "--password", "--keep-password", FINISH)
                .filter(call::has)
                .toList();
        if (logins.size() > 1 || (call.has("--keep-password") && call.has("--now"))) {
            throw call.usage(
                    logins.getFirst() + " cannot be combined with " + (logins.size() > 1 ? logins.getLast() : "--now"));
        }
        if (action.equals("set") && LIMITS.stream().noneMatch(call::has)) {
            throw call.usage("set needs --nodes, --bytes, --rate or --grant");
        }
    }

    private static void requireAction(Invocation call, List<String> options, String action, String... actions) {
        for (String option : options) {
            if (call.has(option) && !List.of(actions).contains(action)) {
                throw call.usage(option + " is only for " + String.join(" and ", actions));
            }
        }
    }

    private static TenantRequest request(Invocation call, String action) {
        TenantRequest request = TenantRequest.of(action, call.argument(1));
        for (String key : List.of("root", "subject", "sasl", "nodes", "bytes", "rate")) {
            Optional<String> value = call.value("--" + key).map(text -> key.equals("bytes") ? bytes(text) : text);
            request = value.isPresent() ? request.with(key, value.get()) : request;
        }
        for (String grant : call.values("--grant")) {
            request = request.with("grant", grant);
        }
        for (String key : List.of("now", "keep-password", "delete-data")) {
            request = call.has("--" + key) ? request.with(key, "true") : request;
        }
        return request;
    }

    /** The units are those that the shell prints. The server rejects any other text. */
    private static String bytes(String size) {
        Matcher parts = SIZE.matcher(size);
        return parts.matches()
                ? parts.group(1) + "000".repeat(1 + "kmg".indexOf(parts.group(2).toLowerCase(Locale.ROOT)))
                : size;
    }

    private static boolean send(Invocation call, OtherSession server, TenantRequest request)
            throws KeeperException, InterruptedException {
        call.session().writes().explain("The tenant may have changed; 'tenant show " + request.name() + "' shows it.");
        return TenantChanges.send(server, request);
    }

    /** The password is printed before anything else can fail, because nobody can read it later. */
    private static void giveLogin(Invocation call, OtherSession server, String action, TenantReport report)
            throws KeeperException, InterruptedException {
        String name = call.argument(1);
        boolean isGenerated = Stream.of("--subject", "--sasl", "--password", "--keep-password", FINISH)
                .noneMatch(call::has);
        String password = isGenerated ? TenantRequest.newPassword() : givenPassword(call);
        String mode = report.mode();
        String root = action.equals("add")
                ? call.value("--root").orElse("/" + name)
                : report.find(name).map(TenantRow::root).orElse("");
        String servers = EnsembleServers.forApplications(call, server);
        try {
            send(call, server, request(call, action).withPassword(password));
        } catch (KeeperException | ShellFailure failure) {
            if (isGenerated && isUncertain(failure)) {
                call.output().remark("If the change was made, the password is " + password);
            }
            throw failure;
        }
        String login = call.value("--subject")
                .map(subject -> "x509:" + subject)
                .or(() -> call.value("--sasl").map(user -> "sasl:" + user))
                .orElse("digest:" + name);
        if (call.output().isJson()) {
            call.output()
                    .json(Json.object("name", Json.string(name))
                            .and("login", Json.string(login))
                            .and("password", isGenerated ? Json.string(password) : Json.NULL)
                            .and("root", Json.string(root))
                            .and("connect", Json.string(servers + root)));
        } else if (action.equals("finish")) {
            call.output().line("Only the current password of " + name + " is valid");
        } else {
            call.output().line("connect   " + servers + root);
            call.output().line("login     " + login);
            if (isGenerated) {
                call.output().line("password  " + password);
                call.output().remark("Store the password now; the servers keep only its hash");
            }
        }
        if (action.equals("rotate") && !call.has("--now")) {
            call.output().remark("The old password stays valid until 'tenant rotate " + name + " --finish'");
        }
        if (!mode.equals("enforce")) {
            call.output().remark(TenantReport.UNPROTECTED);
        }
    }

    private static boolean isUncertain(Exception failure) {
        return switch (failure) {
            case ShellFailure explained -> explained.status().equals(ExitStatus.NO_CONNECTION);
            case KeeperException.NoAuthException _ -> false;
            default -> true;
        };
    }

    private static String givenPassword(Invocation call) {
        if (!call.has("--password")) {
            return "";
        }
        return call.host()
                .secret(call.value("--password")
                        .filter(SecretSource::isSource)
                        .orElseThrow(() -> call.usage("--password must be @FILE or env:NAME")));
    }

    private static void remove(Invocation call, OtherSession server, TenantReport report)
            throws KeeperException, InterruptedException {
        String name = call.argument(1);
        boolean deletes = call.has("--delete-data");
        String data = report.find(name)
                .map(row -> row.root() + " with " + row.nodes() + " znodes")
                .orElse("its subtree");
        String question =
                "Remove the tenant " + name + ", end its sessions, and " + (deletes ? "delete " : "keep ") + data + "?";
        if (!call.has("--yes") && !call.host().isConfirmed(question)) {
            throw ShellFailure.refused("Cancelled; nothing was changed");
        }
        TenantRequest request = request(call, "remove");
        while (!send(call, server, request)) {
            call.output().lastingProgress("deleting " + data);
        }
        call.output().endProgress();
        call.output()
                .remark("Removed the tenant " + name + (deletes ? " and its znodes" : "; its znodes stay")
                        + ". Its sessions expire within their timeouts");
    }
}
