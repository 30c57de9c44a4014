package io.paddock.shell.command.znode;

import io.paddock.provision.text.Json;
import io.paddock.shell.command.DoubtfulPath;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.line.CommandLineText;
import io.paddock.shell.outcome.KeeperFailures;
import io.paddock.shell.outcome.ShellFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZooDefs;

/** Runs several writes as one transaction. */
public final class TxnCommand implements ShellCommand {
    @Override
    public Syntax syntax() {
        return Syntax.named("txn", "Runs several writes as one transaction.")
                .argument("lines", "@FILE, - for standard input, or the lines themselves, separated by ;")
                .example("txn \"check /v 3; set /v 4; create /log/l- x -s\"", "writes only if /v has version 3")
                .example("txn @changes.txt", "lines of create, set, delete, check PATH VERSION");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        String text = DataArgument.text(call, call.argument(0));
        List<String> lines = CommandLineText.commands(text);
        List<Op> ops = new ArrayList<>();
        for (String line : lines) {
            ops.add(op(call, line));
        }
        if (ops.isEmpty()) {
            throw call.usage("The transaction is empty");
        }
        try {
            print(call, ops, call.zooKeeper().multi(ops));
        } catch (KeeperException e) {
            throw explain(lines, ops, e);
        }
    }

    private static Op op(Invocation call, String line) throws KeeperException, InterruptedException {
        List<String> words = CommandLineText.words(line);
        String name = words.get(0).toLowerCase(Locale.ROOT);
        Syntax syntax = switch (name) {
            case "create" -> new CreateCommand().syntax();
            case "set" -> new SetCommand().syntax();
            case "delete" -> new DeleteCommand().syntax();
            case "check" ->
                Syntax.named("check", "Checks the version of a znode.")
                        .argument(Syntax.PATH, "the znode")
                        .optional("version", "the version of its data (default: any)");
            default -> throw call.usage("Expected create, set, delete or check, not '" + words.get(0) + "'");
        };
        Invocation inner = call.part(syntax, words.subList(1, words.size()));
        if (name.equals("set") && inner.has("-s")) {
            throw inner.usage("-s is not allowed in a transaction, which prints no stat");
        }
        return switch (name) {
            case "create" -> CreateCommand.op(inner);
            case "set" -> {
                String path = DoubtfulPath.argument(inner, 0);
                yield Op.setData(path, EmptyData.readReplacement(inner, path), versionOf(inner, 2));
            }
            case "delete" -> Op.delete(DoubtfulPath.argument(inner, 0), versionOf(inner, 1));
            default -> Op.check(inner.path(0), inner.count() > 1 ? inner.intArgument(1, "version") : -1);
        };
    }

    private static int versionOf(Invocation call, int index) {
        int version = call.count() > index ? call.intArgument(index, "version") : call.version("-v");
        return DeprecatedVersionWord.checkSecond(call, index, version);
    }

    private static void print(Invocation call, List<Op> ops, List<OpResult> results) {
        List<Json> all = new ArrayList<>();
        for (int at = 0; at < ops.size(); at++) {
            String done = done(ops.get(at), results.get(at));
            String path = results.get(at) instanceof OpResult.CreateResult created
                    ? withoutChroot(call, created.getPath())
                    : ops.get(at).getPath();
            if (call.output().isJson()) {
                all.add(Json.object(done.toLowerCase(Locale.ROOT), Json.string(path)));
            } else {
                call.output().line(done + " " + path);
            }
        }
        if (call.output().isJson()) {
            call.output().json(Json.array(all));
        }
    }

    /** The client removes the chroot from all paths except for those in the results of a transaction. */
    private static String withoutChroot(Invocation call, String path) {
        String chroot = call.session().chroot();
        return path.startsWith(chroot + "/") ? path.substring(chroot.length()) : path;
    }

    private static String done(Op op, OpResult result) {
        return switch (result.getType()) {
            case ZooDefs.OpCode.create,
                    ZooDefs.OpCode.create2,
                    ZooDefs.OpCode.createContainer,
                    ZooDefs.OpCode.createTTL -> "Created";
            case ZooDefs.OpCode.setData -> "Set";
            case ZooDefs.OpCode.delete -> "Deleted";
            case ZooDefs.OpCode.check -> "Checked";
            default -> throw new IllegalStateException("expected the result of a write of " + op.getPath());
        };
    }

    private static ShellFailure explain(List<String> lines, List<Op> ops, KeeperException failure) {
        List<OpResult> results = failure.getResults() == null ? List.of() : failure.getResults();
        for (int at = 0; at < results.size(); at++) {
            if (results.get(at) instanceof OpResult.ErrorResult error) {
                KeeperException.Code code = KeeperException.Code.get(error.getErr());
                if (code != KeeperException.Code.OK && code != KeeperException.Code.RUNTIMEINCONSISTENCY) {
                    ShellFailure cause = KeeperFailures.of(
                            KeeperException.create(code, ops.get(at).getPath()));
                    return cause.causing("Nothing was changed: line " + (at + 1) + " ("
                            + lines.get(at).split("\\s+", 2)[0] + "): " + cause.getMessage());
                }
            }
        }
        return KeeperFailures.of(failure);
    }
}
