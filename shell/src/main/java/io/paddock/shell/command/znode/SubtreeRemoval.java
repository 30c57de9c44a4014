package io.paddock.shell.command.znode;

import io.paddock.provision.tree.Batches;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.outcome.KeeperFailures;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.session.ClientTree;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToIntFunction;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooKeeper;

/** Deletes a subtree in several transactions, for {@code rm} and {@code deleteall}. */
final class SubtreeRemoval {
    private final Invocation call;

    SubtreeRemoval(Invocation call) {
        this.call = call;
    }

    /**
     * Returns the steps that delete these znodes, children first. Each step requires that the znode has not changed.
     */
    static List<Batches.Step> removing(Iterable<FetchedZnode> znodes) {
        return removing(znodes, znode -> znode.stat().getVersion());
    }

    /** Returns the steps that delete these znodes, children first, each with the expected version. */
    static List<Batches.Step> removing(Iterable<FetchedZnode> znodes, ToIntFunction<FetchedZnode> version) {
        List<FetchedZnode> sorted = new ArrayList<>();
        znodes.forEach(sorted::add);
        sorted.sort(Comparator.comparing(FetchedZnode::path, ZnodePaths.ORDER).reversed());
        return sorted.stream()
                .map(znode -> new Batches.Step(Op.delete(znode.path(), version.applyAsInt(znode)), znode.path(), 0))
                .toList();
    }

    /** Executes steps and shows the progress. If a step fails, the message contains the progress. */
    void write(ZooKeeper zooKeeper, List<Batches.Step> steps, String doing)
            throws KeeperException, InterruptedException {
        write(zooKeeper, steps, Batches.Limit.USUAL, doing);
    }

    /** Like {@link #write(ZooKeeper, List, String)}, with another size of transactions. */
    void write(ZooKeeper zooKeeper, List<Batches.Step> steps, Batches.Limit limit, String doing)
            throws KeeperException, InterruptedException {
        try {
            Batches.write(
                    new ClientTree(zooKeeper),
                    steps,
                    limit,
                    done -> call.output().progress(doing + " " + done + " of " + steps.size() + " znodes"));
        } catch (Batches.Refused e) {
            ShellFailure failure = KeeperFailures.of(e.reason());
            throw failure.causing(
                    failure.getMessage() + " (" + e.doneBefore() + " of " + steps.size() + " znodes were done before)");
        } finally {
            call.output().endProgress();
        }
    }
}
