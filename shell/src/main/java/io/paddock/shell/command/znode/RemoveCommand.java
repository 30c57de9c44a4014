package io.paddock.shell.command.znode;

import io.paddock.provision.text.Json;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.command.DoubtfulPath;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.Place;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Slips;
import io.paddock.shell.command.Subtree;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.outcome.KeeperFailures;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.session.Detail;
import io.paddock.shell.session.ServerExtension;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Quotas;

/** Deletes znodes, with -r including their descendants, on the same or on other servers. */
public final class RemoveCommand implements ShellCommand {
    /** Words that end a command in a POSIX shell. */
    private static final Pattern END_OF_COMMAND = Pattern.compile("[#>].*|.*[;&|].*");

    @Override
    public Syntax syntax() {
        return Syntax.named("rm", "Deletes znodes, with -r including their descendants.")
                .flag("include all descendants", "-r", "-R")
                .flag("ignore znodes that do not exist", "-f")
                .argument(Syntax.PATH, "the znode: a path, or HOST:PORT/path")
                .rest(Syntax.PATH, "more znodes")
                .example("rm /app/old", "fails if it has children")
                .example("rm -r /app/old zk2:2181/app/old", "subtrees on two ensembles");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        call.argumentsFrom(0).forEach(typed -> DoubtfulPath.check(call, typed));
        if (call.has("-f")) {
            refuseOtherText(call);
        }
        if (call.count() > 1) {
            checkAll(call);
        }
        for (String typed : call.argumentsFrom(0)) {
            try (Place place = Place.of(call, typed)) {
                remove(call, place);
            }
        }
    }

    /** A space in {@code /app/old} makes two paths, of which the first must not go before the second fails. */
    private static void checkAll(Invocation call) throws KeeperException, InterruptedException {
        boolean isSeen = call.has("-r") && call.host().isAttended();
        List<String> missing = new ArrayList<>();
        List<String> present = new ArrayList<>();
        for (String typed : call.argumentsFrom(0)) {
            try (Place place = Place.of(call, typed)) {
                refuseReserved(place);
                if (isSeen || !call.has("-f")) {
                    (exists(place) ? present : missing).add(place.shown());
                }
            }
        }
        if (!missing.isEmpty() && !call.has("-f")) {
            ShellFailure failure =
                    KeeperFailures.of(KeeperException.create(KeeperException.Code.NONODE, missing.get(0)));
            throw failure.withMessage(failure.getMessage() + "; nothing was deleted, and -f skips missing znodes");
        }
        if (!missing.isEmpty() && !present.isEmpty()) {
            Slips.askIfAttended(
                    call,
                    missing.get(0) + " does not exist. Delete " + String.join(", ", present)
                            + " with all descendants?");
        }
    }

    /** With -f, the words of {@code rm -f /old; ls /app} that name no znode would not stop it before {@code /app}. */
    private static void refuseOtherText(Invocation call) throws KeeperException, InterruptedException {
        String end = "";
        for (String typed : call.argumentsFrom(0)) {
            if (end.isEmpty()) {
                end = END_OF_COMMAND.matcher(typed).matches() && !exists(call, typed) ? typed : "";
            } else if (exists(call, typed)) {
                throw ShellFailure.usage("'" + end + "' does not end a command, so rm would also delete " + typed
                        + "; put a comment or another command on its own line, and give such a path its own rm");
            }
        }
    }

    private static boolean exists(Invocation call, String typed) throws KeeperException, InterruptedException {
        try (Place place = Place.of(call, typed)) {
            return exists(place);
        }
    }

    private static boolean exists(Place place) throws KeeperException, InterruptedException {
        try {
            return place.zooKeeper().exists(place.path(), false) != null;
        } catch (KeeperException.NoAuthException closed) {
            return true;
        }
    }

    private static void refuseReserved(Place place) {
        if (place.path().startsWith(Quotas.quotaZookeeper + "/")) {
            throw ShellFailure.refused(place.shown() + " cannot be removed; 'delquota' removes a quota");
        }
        if (place.path().equals("/") || ZnodePaths.isWithin("/zookeeper", place.path())) {
            throw ShellFailure.refused(place.shown() + " cannot be removed");
        }
    }

    private static void remove(Invocation call, Place place) throws KeeperException, InterruptedException {
        refuseReserved(place);
        try {
            int count = delete(call, place);
            if (call.output().isJson()) {
                call.output()
                        .json(Json.object("deleted", Json.string(place.shown())).and("count", Json.number(count)));
            }
        } catch (KeeperException.NoNodeException notThere) {
            if (!call.has("-f")) {
                throw notThere;
            }
        }
    }

    /** Returns the number of deleted znodes. */
    private static int delete(Invocation call, Place place) throws KeeperException, InterruptedException {
        boolean isRecursive = call.has("-r");
        OptionalInt count =
                isRecursive ? ServerExtension.deleteTree(place.zooKeeper(), place.path()) : OptionalInt.empty();
        if (count.isPresent()) {
            return count.getAsInt();
        }
        Collection<FetchedZnode> znodes = Subtree.read(
                        call,
                        Subtree.reader(call, place.zooKeeper(), Detail.STAT, any -> true)
                                .toDepth(isRecursive ? Integer.MAX_VALUE : 0),
                        place.path())
                .values();
        new SubtreeRemoval(call).write(place.zooKeeper(), SubtreeRemoval.removing(List.copyOf(znodes)), "Removed");
        return znodes.size();
    }
}
