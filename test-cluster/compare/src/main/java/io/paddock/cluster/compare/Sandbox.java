package io.paddock.cluster.compare;

import io.paddock.cluster.script.Operation;
import io.paddock.cluster.script.Script;
import io.paddock.cluster.script.SymbolValues;
import io.paddock.cluster.time.DeadlinePassedException;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Request;
import io.paddock.cluster.wire.Requests;
import io.paddock.cluster.wire.TreeWalk;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.zookeeper.KeeperException.Code;

/**
 * A znode with a random name, to which a run on shared servers is confined. A random identity has all permissions on
 * everything in it, so no super user is needed to delete it. Owned by one thread; the runners only read it.
 */
final class Sandbox {
    /** Twice the time between the pings of a run. */
    private static final int TIMEOUT_NEEDED_MS = 10_000;

    private static final int TIMEOUT_MS = 60_000;
    private static final Duration CLEANUP_TIMEOUT = Duration.ofMinutes(10);
    private static final Operation TTL_PROBE =
            Operation.parse("createTTL path=$/ttl data= acl=[31:world:anyone] flags=5 ttl=86400000");

    private final String path = "/paddock-compare-" + UUID.randomUUID();
    private final String credentials = "paddock-compare:" + UUID.randomUUID();
    private final Consumer<String> skipped;
    private final List<Target> targets = new ArrayList<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread atExit = new Thread(this::awaitCleanup, "sandbox-at-exit");
    private volatile boolean isExiting;
    private boolean hasTtls = true;
    private int timeoutMinMs;

    /** {@code skipped} receives the reason for each request or step that is left out. */
    Sandbox(Consumer<String> skipped) {
        this.skipped = skipped;
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    String path() {
        return path;
    }

    /** The user and password that stand for the super user's. */
    String credentials() {
        return credentials;
    }

    /** Creates the znode, and finds out what the servers' settings allow. */
    void createOn(Contestant side) throws UnfinishedRunException, InterruptedException {
        Target target = side.target();
        try (RawClient client = RawClient.openSessionOnce(target.server(0), TIMEOUT_MS)) {
            if (client.session().timeoutMs() < TIMEOUT_NEEDED_MS) {
                throw new IOException("its maxSessionTimeout must be at least " + TIMEOUT_NEEDED_MS);
            }
            require(call(client, Requests.authenticate(credentials)), "it must allow the scheme digest");
            require(
                    call(client, Requests.create(1, path, "", 0)),
                    "it must let a client without credentials create " + path + ", and must not be the other side");
            if (side.isShared()) {
                targets.add(target);
            }
            hasTtls &= call(client, TTL_PROBE.request(2, new SymbolValues(path, 0))) == 0;
            try (RawClient shortest = RawClient.openSessionOnce(target.server(0), 1)) {
                timeoutMinMs = Math.max(timeoutMinMs, shortest.session().timeoutMs());
                Stage.endSession(target, shortest.session());
            }
            Stage.endSession(target, client.session());
        } catch (IOException | DeadlinePassedException e) {
            throw new UnfinishedRunException(target.name(), "before the first step", e);
        }
    }

    private static int call(RawClient client, Request request) throws IOException, InterruptedException {
        return client.callAll(List.of(request)).get(0).error();
    }

    private static void require(int error, String condition) throws IOException {
        if (error != 0) {
            throw new IOException("the server answers with error " + error + "; " + condition);
        }
    }

    /** Returns the script as it may run here. */
    Script confine(Script script) {
        Confinement rules = new Confinement(credentials, hasTtls, timeoutMinMs, skipped);
        return script.withSteps(script.steps().stream().map(rules::confine).toList());
    }

    /** Removes the zxid of each header, which other clients advance, and the timeout, which depends on settings. */
    List<Observation> comparable(List<Observation> observations) {
        return observations.stream()
                .map(each -> each.without("zxid").without("timeout"))
                .toList();
    }

    /** Ends the run after Ctrl-C, so that its thread cleans up. */
    void requireRunning() {
        if (isExiting) {
            throw new IllegalStateException("interrupted");
        }
    }

    private void awaitCleanup() {
        isExiting = true;
        try {
            closed.await(CLEANUP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Deletes the znode on each shared side, over new connections. Fails with the remedy if one remains. */
    void close() throws IOException {
        List<String> failed = new ArrayList<>();
        try {
            for (Target target : targets) {
                deleteFrom(target).ifPresent(reason -> failed.add(target.name() + " (" + reason + ")"));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            failed.add("the servers (interrupted)");
        } finally {
            closed.countDown();
        }
        if (!isExiting) {
            Runtime.getRuntime().removeShutdownHook(atExit);
        }
        if (!failed.isEmpty()) {
            throw new IOException(path + " remains on " + String.join(" and ", failed)
                    + "; delete it in the shell after: addauth digest " + credentials);
        }
    }

    /** Tries each server in turn, and returns the last reason if all fail. */
    private Optional<String> deleteFrom(Target target) throws InterruptedException {
        String reason = "the server rejects the deletion";
        for (InetSocketAddress server : target.servers()) {
            try (RawClient client = RawClient.openSession(server, TIMEOUT_MS)) {
                call(client, Requests.authenticate(credentials));
                TreeWalk.delete(client, path);
                int error = call(client, Requests.exists(1, path));
                call(client, Requests.closeSession(2));
                if (error == Code.NONODE.intValue()) {
                    return Optional.empty();
                }
            } catch (IOException | DeadlinePassedException e) {
                reason = e.toString();
            }
        }
        return Optional.of(reason);
    }
}
