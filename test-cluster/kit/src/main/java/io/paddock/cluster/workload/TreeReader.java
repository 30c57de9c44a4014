package io.paddock.cluster.workload;

import io.paddock.cluster.checker.FinalNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;

/** Reads a znode and everything below it, with the requests for all siblings in flight at once. */
public final class TreeReader {
    private TreeReader() {}

    /** Returns the znode {@code root}, which is not {@code /}, and all znodes below it. */
    public static List<FinalNode> read(ZooKeeper zookeeper, String root) throws KeeperException, InterruptedException {
        List<FinalNode> found = new ArrayList<>();
        Deque<CompletableFuture<Answer>> awaited = new ArrayDeque<>(List.of(ask(zookeeper, root)));
        while (!awaited.isEmpty()) {
            Answer answer = answerOf(awaited.remove());
            found.add(answer.node());
            if (answer.hasChildren()) {
                String parent = answer.node().path();
                zookeeper.getChildren(parent, false).forEach(name -> awaited.add(ask(zookeeper, parent + "/" + name)));
            }
        }
        return found;
    }

    private record Answer(FinalNode node, boolean hasChildren) {}

    private static Answer answerOf(CompletableFuture<Answer> node) throws KeeperException, InterruptedException {
        try {
            return node.get();
        } catch (ExecutionException failed) {
            throw (KeeperException) failed.getCause();
        }
    }

    private static CompletableFuture<Answer> ask(ZooKeeper zookeeper, String path) {
        CompletableFuture<Answer> answer = new CompletableFuture<>();
        zookeeper.getData(
                path,
                false,
                (rc, asked, ctx, data, stat) -> {
                    if (rc == Code.OK.intValue()) {
                        FinalNode node = new FinalNode(
                                path,
                                data == null ? "" : new String(data, StandardCharsets.UTF_8),
                                stat.getVersion(),
                                stat.getCzxid(),
                                stat.getMzxid(),
                                stat.getEphemeralOwner());
                        answer.complete(new Answer(node, stat.getNumChildren() > 0));
                    } else {
                        answer.completeExceptionally(KeeperException.create(Code.get(rc), path));
                    }
                },
                null);
        return answer;
    }
}
