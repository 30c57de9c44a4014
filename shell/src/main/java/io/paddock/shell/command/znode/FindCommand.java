package io.paddock.shell.command.znode;

import io.paddock.provision.text.Json;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.PartialWalk;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.session.Detail;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.apache.zookeeper.KeeperException;

/** Lists the znodes of a subtree that match all conditions. */
public final class FindCommand implements ShellCommand {
    @Override
    public Syntax syntax() {
        return Syntax.named("find", "Lists the znodes of a subtree that match all conditions.")
                .value("glob", "the name matches this: * any text, ? a character, [abc], {one,two}", "-n", "--name")
                .value("bytes", "the data has at least this many bytes", "-b", "--bytes")
                .value("count", "it has at least this many children", "-c", "--children")
                .flag("it is ephemeral", "-e", "--ephemeral")
                .flag("it has neither data nor children", "--empty")
                .optional(Syntax.PATH, "the root of the subtree (default: the current znode)")
                .status(ExitStatus.NOT_AUTHORISED, PartialWalk.INCOMPLETE)
                .example("find /app -n '*.json'", "by name")
                .example("find / -b 500000", "large znodes")
                .example("find / -e", "all ephemerals");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        Pattern glob = glob(call);
        long bytesMin = call.number("-b", 0);
        long childrenMin = call.number("-c", 0);
        PartialWalk walk = new PartialWalk(call);
        List<String> paths = new ArrayList<>();
        Consumer<List<String>> print = call.output().isJson() ? paths::addAll : call.output()::lines;
        walk.readInParts(
                call.pathOrHere(0),
                Detail.STAT,
                part -> print.accept(part.znodes().values().stream()
                        .filter(znode ->
                                glob.matcher(ZnodePaths.name(znode.path())).matches())
                        .filter(znode -> znode.stat().getDataLength() >= bytesMin)
                        .filter(znode -> znode.stat().getNumChildren() >= childrenMin)
                        .filter(znode -> !call.has("-e") || znode.isEphemeral())
                        .filter(znode -> !call.has("--empty") || isEmpty(znode))
                        .map(FetchedZnode::path)
                        .toList()));
        if (call.output().isJson()) {
            call.output().json(Json.object("paths", Json.strings(paths)));
        }
        walk.finish();
    }

    /** Does not use the patterns of the file system, because they support only names that the locale can encode. */
    private static Pattern glob(Invocation call) {
        String glob = call.value("-n").orElse("*");
        StringBuilder regex = new StringBuilder();
        int braces = 0;
        for (int at = 0; at < glob.length(); at++) {
            char c = glob.charAt(at);
            switch (c) {
                case '*' -> regex.append(".*");
                case '?' -> regex.append('.');
                case '[', ']', '-' -> regex.append(c);
                case '{' -> {
                    regex.append("(?:");
                    braces++;
                }
                case '}' -> {
                    regex.append(')');
                    braces--;
                }
                case ',' -> regex.append(braces > 0 ? "|" : ",");
                default -> regex.append(Pattern.quote(String.valueOf(c)));
            }
        }
        try {
            return Pattern.compile(regex.toString(), Pattern.DOTALL);
        } catch (PatternSyntaxException e) {
            throw call.usage("Invalid pattern '" + glob + "': " + e.getDescription());
        }
    }

    private static boolean isEmpty(FetchedZnode znode) {
        return znode.stat().getDataLength() == 0 && znode.stat().getNumChildren() == 0;
    }
}
