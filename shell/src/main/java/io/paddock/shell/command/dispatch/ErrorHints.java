package io.paddock.shell.command.dispatch;

import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.session.ServerExtension;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Stat;

/** Remedies for the common errors, whose messages are those of zkCli and must not change. */
final class ErrorHints {
    private static final Pattern UNKNOWN_OPTION = Pattern.compile("(?:Unknown option|Unmatched argument).*");

    /** The errors for the second word of a value. */
    private static final Pattern SPLIT_VALUE = Pattern.compile(
            "Unmatched argument|The version must be a number|The version is given twice|[^:]* does not have the form");

    private ErrorHints() {}

    /** Returns the failure with its hint. Asks the server for details only if a person will read them. */
    static ShellFailure addTo(ShellFailure failure, Invocation call) throws InterruptedException {
        try {
            return call.output().showsAdvice()
                    ? hint(failure.originalKind(), call).map(failure::withHint).orElse(failure)
                    : failure;
        } catch (KeeperException | ShellFailure unexplained) {
            // The command's own error matters more.
            return failure;
        }
    }

    /** Corrects the advice on an unknown option, because {@code --} would turn one of the shell into data. */
    private static ShellFailure placeOption(ShellFailure failure, Syntax syntax, List<String> words) {
        Matcher unknown = UNKNOWN_OPTION.matcher(failure.getMessage());
        if (!unknown.lookingAt()) {
            return failure;
        }
        String error = unknown.group().replace(Syntax.DASH_ADVICE, "");
        String rest = failure.getMessage().substring(unknown.end());
        return MisplacedOption.name(syntax, words)
                .filter(option -> error.contains("'" + option))
                .map(option ->
                        failure.withMessage(error + " (put " + option + " before '" + syntax.name() + "')" + rest))
                .orElse(failure);
    }

    /** Returns the failure with a hint on the form of the line, which comes before any hint on the znode. */
    static ShellFailure addForWords(ShellFailure plain, Syntax syntax, List<String> words) {
        ShellFailure failure = placeOption(plain, syntax, words);
        String command = syntax.name();
        boolean isUsage = failure.status().equals(ExitStatus.USAGE);
        boolean isMissing = failure.kind().equals(KeeperException.Code.NONODE.name());
        Optional<String> hint = isUsage || isMissing ? MisplacedOption.hint(syntax, words) : Optional.empty();
        boolean isSplit = List.of("put", "set", "create", "txn", "grep").contains(command)
                && SPLIT_VALUE.matcher(failure.getMessage()).lookingAt();
        if (hint.isEmpty() && isUsage && isSplit) {
            return failure.withHint("a value with spaces needs quotes around it, such as '{\"a\": 1}'.");
        }
        if (hint.isEmpty() && isMissing) {
            hint = words.stream()
                    .filter(word ->
                            word.matches("-\\d+") && failure.getMessage().endsWith("/" + word))
                    .findFirst()
                    .map(word -> word + " is not an option of " + command + "; 'help " + command + "' lists them.");
        }
        return hint.map(failure::withHint).orElse(failure);
    }

    private static Optional<String> hint(String error, Invocation call) throws KeeperException, InterruptedException {
        return switch (call.name() + " " + error) {
            case "create NONODE", "put NONODE" -> call.has("-p") ? Optional.empty() : missingParent(call);
            case "create NODEEXISTS" -> Optional.of("'set' changes a znode, and 'put' creates or changes it.");
            case "create UNIMPLEMENTED" ->
                call.value("-t")
                        .map(ttl -> "TTL znodes need extendedTypesEnabled=true in the zoo.cfg of every server.");
            case "set NONODE" -> Optional.of("'put -p' creates a missing znode and its parents.");
            case "rm NOTEMPTY", "delete NOTEMPTY" ->
                call.has("-r") ? Optional.empty() : Optional.of("'rm -r' deletes a znode with all its descendants.");
            case "set BADVERSION", "delete BADVERSION" ->
                stat(call).map(stat -> "the data now has version " + stat.getVersion() + ".");
            case "setAcl BADVERSION" ->
                call.has("-R")
                        ? Optional.empty()
                        : stat(call).map(stat -> "the ACL now has version " + stat.getAversion() + ".");
            case "get NOAUTH", "ls NOAUTH", "set NOAUTH" -> forbidden(call, "the znode's ACL");
            case "create NOAUTH", "delete NOAUTH" -> forbidden(call, "the parent's ACL");
            default -> Optional.empty();
        };
    }

    private static Optional<String> forbidden(Invocation call, String acl)
            throws KeeperException, InterruptedException {
        return Optional.of(
                ServerExtension.hasAccessRules(call.zooKeeper())
                        ? "the access rules or " + acl + " forbid this; 'access' shows the rules that apply to you."
                        : acl + " forbids this; authenticate with --auth or 'addauth'.");
    }

    private static Optional<String> missingParent(Invocation call) throws KeeperException, InterruptedException {
        boolean isNamedByNumber = call.has("-s") && call.argument(0).endsWith("/");
        String path = call.path(0);
        String parent = isNamedByNumber || path.equals("/") ? path : ZnodePaths.parent(path);
        Optional<String> highest = Optional.empty();
        while (!parent.equals("/") && call.zooKeeper().exists(parent, false) == null) {
            highest = Optional.of(parent);
            parent = ZnodePaths.parent(parent);
        }
        return highest.map(missing -> missing + " does not exist; add -p to create the missing parents.");
    }

    private static Optional<Stat> stat(Invocation call) throws KeeperException, InterruptedException {
        return Optional.ofNullable(call.zooKeeper().exists(call.path(0), false));
    }
}
