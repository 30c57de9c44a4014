package io.paddock.shell.command.znode;

import io.paddock.provision.text.Json;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.outcome.ShellFailure;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.zookeeper.KeeperException;

/** Waits until the server has caught up with the leader. */
public final class SyncCommand implements ShellCommand {
    private static final long TIMEOUT_MS = 30_000;

    @Override
    public Syntax syntax() {
        return Syntax.named("sync", "Waits until this server has caught up with the leader.")
                .optional(Syntax.PATH, "a path, which ZooKeeper ignores (default: /)")
                .example("sync /", "later reads see all earlier writes");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        String path = call.pathOrHere(0);
        CompletableFuture<Integer> answer = new CompletableFuture<>();
        call.zooKeeper().sync(path, (resultCode, p, ctx) -> answer.complete(resultCode), null);
        try {
            int resultCode = answer.get(TIMEOUT_MS, TimeUnit.MILLISECONDS);
            if (resultCode != 0) {
                throw KeeperException.create(KeeperException.Code.get(resultCode), path);
            }
        } catch (TimeoutException e) {
            throw ShellFailure.noConnection("No answer within " + TIMEOUT_MS + " ms");
        } catch (ExecutionException e) {
            throw new IllegalStateException("the client failed instead of answering", e);
        }
        if (call.output().isJson()) {
            call.output().json(Json.object("synced", Json.string(path)));
        } else {
            call.output().line("Sync is OK");
        }
    }
}
