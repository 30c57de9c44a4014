package io.paddock.shell.command.znode;

import io.paddock.provision.text.Json;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.PartialWalk;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.session.Detail;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.apache.zookeeper.KeeperException;

/** Searches the data of a subtree. */
public final class GrepCommand implements ShellCommand {
    @Override
    public Syntax syntax() {
        return Syntax.named("grep", "Searches the data of a subtree. Exits with status 1 if nothing matches.")
                .flag("ignore case", "-i")
                .flag("print only the paths", "-l")
                .flag("the pattern is plain text", "-F")
                .argument("pattern", "a regular expression")
                .optional(Syntax.PATH, "the root of the subtree (default: the current znode)")
                .status(ExitStatus.REFUSED, "nothing matches")
                .status(ExitStatus.NOT_AUTHORISED, PartialWalk.INCOMPLETE)
                .example("grep 10.0.0.7 /app", "prints /app/db/host:10.0.0.7")
                .example("grep -il password /", "only the paths");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        Pattern pattern = pattern(call);
        AtomicBoolean isFound = new AtomicBoolean();
        PartialWalk walk = new PartialWalk(call);
        walk.readInParts(call.pathOrHere(1), Detail.DATA, part -> {
            for (FetchedZnode znode : part.znodes().values()) {
                if (search(call, pattern, znode)) {
                    isFound.set(true);
                }
            }
        });
        walk.finish();
        if (!isFound.get()) {
            throw ShellFailure.silent(ExitStatus.REFUSED);
        }
    }

    private static Pattern pattern(Invocation call) {
        int flags = (call.has("-i") ? Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE : 0)
                | (call.has("-F") ? Pattern.LITERAL : 0);
        try {
            return Pattern.compile(call.argument(0), flags);
        } catch (PatternSyntaxException e) {
            throw call.usage("Invalid pattern: " + e.getMessage());
        }
    }

    private static boolean search(Invocation call, Pattern pattern, FetchedZnode znode) {
        if (znode.content().isNull()) {
            return false;
        }
        Optional<String> text = znode.content().text();
        String searched = text.orElseGet(() -> new String(znode.content().bytesOrNull(), StandardCharsets.ISO_8859_1));
        List<String> lines = searched.lines().filter(pattern.asPredicate()).toList();
        if (lines.isEmpty()) {
            return false;
        }
        if (call.output().isJson()) {
            call.output()
                    .json(Json.object("path", Json.string(znode.path()))
                            .and("lines", text.isPresent() ? Json.strings(lines) : Json.NULL));
        } else if (call.has("-l")) {
            call.output().line(znode.path());
        } else if (text.isEmpty()) {
            call.output().line(znode.path() + ": binary data matches");
        } else {
            lines.forEach(line -> call.output().line(znode.path() + ":" + line));
        }
        return true;
    }
}
