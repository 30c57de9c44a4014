package io.paddock.cluster.compare;

import io.paddock.cluster.script.Operation;
import io.paddock.cluster.script.OperationKind;
import io.paddock.cluster.script.Quoting;
import io.paddock.cluster.script.SuperUser;
import io.paddock.cluster.script.SymbolValues;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.Handshake;
import io.paddock.cluster.wire.HandshakeReply;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Received;
import io.paddock.cluster.wire.TreeWalk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The environment of a script run: its root znode, a control session that creates and deletes the
 * root, ephemerals that show when a session has expired, and witnesses at every server of an ensemble. Owned by one
 * thread.
 */
final class Stage implements AutoCloseable {
    private static final int TIMEOUT_MS = 30_000;
    private static final int ENSEMBLE_TIMEOUT_MS = 400_000;

    private static final Operation CLOSE_SESSION = Operation.of(OperationKind.CLOSE_SESSION);

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration SILENCE_MAX = Duration.ofSeconds(5);
    private static final String OPEN_ACL = "[31:world:anyone]";
    private static final int NO_NODE = -101;

    private final String root;
    private final Optional<Sandbox> sandbox;
    private final Witnesses witnesses;
    private RawClient control;
    private Deadline silence = Deadline.in(SILENCE_MAX);
    private int nextXid = 1;
    private long firstZxid;
    private boolean keepsTree;

    private Stage(RawClient control, Witnesses witnesses, String root, Optional<Sandbox> sandbox) {
        this.sandbox = sandbox;
        this.control = control;
        this.witnesses = witnesses;
        this.root = root;
    }

    /** Opens the control session and creates the root. */
    static Stage set(Target target, String root, Optional<Sandbox> sandbox) throws IOException, InterruptedException {
        RawClient control =
                RawClient.openSession(target.server(0), target.isEnsemble() ? ENSEMBLE_TIMEOUT_MS : TIMEOUT_MS);
        try {
            Stage stage = new Stage(control, Witnesses.at(target), root, sandbox);
            stage.becomeSuperUser();
            stage.makeRoot();
            return stage;
        } catch (IOException | RuntimeException e) {
            control.close();
            throw e;
        }
    }

    private void makeRoot() throws IOException, InterruptedException {
        Received.Reply made = call("create path=$ data= acl=" + OPEN_ACL + " flags=0");
        if (made.error() != 0) {
            throw new IOException("expected to create " + root + " but got error " + made.error());
        }
        firstZxid = made.zxid();
    }

    /** The zxid that created the root. */
    long firstZxid() {
        return firstZxid;
    }

    /** Runs a write without effect and waits until all servers have applied it. */
    void takeZxid() throws IOException, InterruptedException {
        call("multi");
        witnesses.catchUp();
    }

    /** Returns when every server has caught up with everything seen so far. */
    void catchUp() throws IOException, InterruptedException {
        witnesses.catchUp();
    }

    private void becomeSuperUser() throws IOException, InterruptedException {
        call(Operation.authenticate(sandbox.map(Sandbox::credentials).orElse(SuperUser.AUTH)));
    }

    /**
     * Moves the run's own sessions to these servers after a failover, then runs a write. ZooKeeper's zxids start a new
     * epoch with each leader; from this write on, their ranks are comparable with those of other servers again.
     */
    void moveTo(Target target) throws IOException, InterruptedException {
        control = Witnesses.moved(control, target.server(0));
        witnesses.moveTo(target);
        becomeSuperUser();
        takeZxid();
    }

    /** Pings on the run's own sessions if they have been silent for a while. */
    void keepAlive() throws IOException, InterruptedException {
        if (silence.hasPassed()) {
            call("ping");
            witnesses.catchUp();
        }
    }

    /** Creates an ephemeral of the session outside the root and returns its path. */
    String plantSign(ScriptSession session, String name) throws InterruptedException {
        String sign = root + "-sign-" + name;
        session.ask(List.of(Operation.parse("create path=" + sign + " data= acl=" + OPEN_ACL + " flags=1")));
        return sign;
    }

    /** Waits until a znode is gone; meanwhile repeats the action that keeps other sessions alive. */
    void awaitGone(String path, Meanwhile meanwhile) throws IOException, InterruptedException {
        Deadline deadline = Deadline.in(TIMEOUT);
        deadline.await(path + " is gone", () -> {
            try {
                meanwhile.act();
                witnesses.catchUp();
                return call("exists path=" + path + " watch=0").error() == NO_NODE;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    /** Reattaches a session, if it still exists, and closes it. */
    static void endSession(Target target, HandshakeReply session) throws IOException, InterruptedException {
        Deadline deadline = Deadline.in(TIMEOUT);
        try (RawClient client = RawClient.connect(target.server(0))) {
            Optional<HandshakeReply> reply = client.handshake(Handshake.forSession(session, TIMEOUT_MS, 0), deadline);
            if (reply.filter(HandshakeReply::isAccepted).isPresent()) {
                client.call(CLOSE_SESSION.request(1, new SymbolValues("/", 0)), deadline);
            }
        }
    }

    /** Visits the znodes of the run, as words of a script. */
    void walk(TreeWalk.Visitor visitor) throws IOException, InterruptedException {
        TreeWalk.parentsFirst(
                control,
                root,
                paths -> visitor.visit(paths.stream()
                        .map(path -> Quoting.belowRoot(path.equals(root) ? "/" : path.substring(root.length())))
                        .toList()));
    }

    /** Saves the time to delete a large tree from servers that are discarded anyway. A sandbox deletes it from others. */
    void keepTree() {
        keepsTree = true;
    }

    /** Deletes the root and the quotas below it, as far as the server permits, and closes the session. */
    @Override
    public void close() throws IOException {
        try {
            if (sandbox.isEmpty()) {
                TreeWalk.delete(control, "/zookeeper/quota" + root);
            }
            if (!keepsTree) {
                TreeWalk.delete(control, root);
            }
            call(CLOSE_SESSION);
            witnesses.end();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            control.close();
            witnesses.cut();
        }
    }

    private Received.Reply call(String line) throws IOException, InterruptedException {
        return call(Operation.parse(line));
    }

    private Received.Reply call(Operation operation) throws IOException, InterruptedException {
        silence = Deadline.in(SILENCE_MAX);
        control.forgetTaken();
        return control.call(operation.request(nextXid++, names()), Deadline.in(TIMEOUT));
    }

    private SymbolValues names() {
        return new SymbolValues(root, 0);
    }

    /** An action to repeat while a script waits for an expiry. */
    @FunctionalInterface
    interface Meanwhile {
        /** Runs the action once. */
        void act() throws IOException, InterruptedException;
    }
}
