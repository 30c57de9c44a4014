package io.paddock.server.storage.changes;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.acl.Acl;
import io.paddock.acl.AclEntry;
import io.paddock.acl.Identity;
import io.paddock.acl.Permission;
import io.paddock.cluster.time.Deadline;
import io.paddock.command.Batch;
import io.paddock.command.Command;
import io.paddock.command.Request;
import io.paddock.machine.Decision;
import io.paddock.outcome.Change;
import io.paddock.outcome.ErrorCode;
import io.paddock.outcome.Outcome;
import io.paddock.outcome.Result;
import io.paddock.path.ZnodePath;
import io.paddock.server.security.auth.AccessPolicy;
import io.paddock.server.storage.changes.ChangeFeed.Subscription;
import io.paddock.session.Owner;
import io.paddock.store.Position;
import io.paddock.tree.Bytes;
import io.paddock.tree.ZnodeStat;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChangeFeedTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int READERS_MAX = 100;
    private static final String UNPRINTABLE = "/unprintable";
    private static final Identity ME = new Identity("digest", "me");
    private static final Acl MINE = new Acl(List.of(new AclEntry(Permission.READ, "digest", "me")));
    private static final List<String> PATHS = List.of("/", "/a", "/a/b", "/a/bc", "/a/b/c", "/ab");

    @TempDir
    Path folder;

    private final List<TreeChange> history = new ArrayList<>();
    private ChangeFeed feed;
    private Position position = Position.START;

    @BeforeEach
    void open() throws InterruptedException {
        feed = new ChangeFeed(
                folder,
                new ChangeFeed.Limits(1 << 20, 1 << 20, READERS_MAX, 600_000),
                position,
                new PlainFormat(),
                () -> true,
                Thread::new);
        Deadline.in(TIMEOUT).await("the feed is open", feed::isReady);
    }

    @AfterEach
    void close() {
        feed.close();
    }

    /** Each event is a line. */
    private static final class PlainFormat implements EventFormat {
        @Override
        public byte[] change(TreeChange change) {
            if (change.path().equals(UNPRINTABLE)) {
                throw new IllegalStateException("expected by a test");
            }
            return (change.at() + " " + change.path() + " "
                            + "x".repeat(change.data().length()) + "\n")
                    .getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public byte[] position(Cursor cursor) {
            return new byte[0];
        }

        @Override
        public byte[] end(End reason) {
            return (reason + "\n").getBytes(StandardCharsets.UTF_8);
        }
    }

    private void set(String path, Acl acl, int bytes) {
        position = new Position(1, position.index() + 1, position.zxid() + 1, 0, position.digest() + 7, 1, 1);
        Bytes data = Bytes.of(new byte[bytes]);
        ZnodeStat stat = new ZnodeStat(1, position.zxid(), 1, 0, 0, 1, 0, 0, 0, bytes, 0);
        Decision.Step step = new Decision.Step(
                new Request(0, new Owner(1, 1), List.of(), new Command.SetData(path, data, -1)),
                new Outcome(
                        position.zxid(),
                        ErrorCode.OK,
                        new Result.Stated(stat),
                        List.of(new Change(Change.Kind.DATA_CHANGED, path, position.zxid(), acl)),
                        0),
                new Decision.Effects() {});
        Batch batch = new Batch(1, 1, 1, false, List.of(step.request()));
        Decision decision = new Decision(
                List.of(new Decision.DecidedBatch(batch, Decision.Verdict.APPLIED, List.of(step))), List.of(), 0);
        DecidedChanges.of(decision, 0).forEach(history::add);
        feed.applied(decision, position, bytes);
    }

    /** A connection that sends only when the test lets it. */
    private final class Client implements ReaderLink {
        private final Subscription subscription;
        private final StringBuilder received = new StringBuilder();
        private final Queue<Runnable> sending = new ArrayDeque<>();
        private long heldBytes;
        private boolean isPaused;
        private boolean isClosed;

        Client(String path, List<Identity> identities, Cursor begin, boolean isPaused) {
            this.subscription = new Subscription(path, identities, begin);
            this.isPaused = isPaused;
            assertThat(feed.reserve()).isTrue();
            feed.follow(subscription, this);
        }

        @Override
        public synchronized void send(byte[] bytes, int offset, Runnable then) {
            received.append(new String(bytes, offset, bytes.length - offset, StandardCharsets.UTF_8));
            sending.add(then);
            heldBytes += bytes.length - offset;
            sendIfRunning();
        }

        private void sendIfRunning() {
            while (!isPaused && !sending.isEmpty()) {
                sending.remove().run();
                heldBytes = sending.isEmpty() ? 0 : heldBytes;
            }
        }

        synchronized void pause(boolean pauses) {
            isPaused = pauses;
            sendIfRunning();
        }

        synchronized long heldBytes() {
            return heldBytes;
        }

        @Override
        public synchronized void finish() {
            isClosed = true;
        }

        @Override
        public void abort() {
            finish();
        }

        /** Returns the events without their data. */
        synchronized List<String> received() {
            return received.toString().lines().map(Client::shortened).toList();
        }

        private static String shortened(String line) {
            return line.replaceFirst(" x*$", "");
        }

        synchronized boolean isClosed() {
            return isClosed;
        }

        private List<String> expected() {
            String path = subscription.path();
            return history.stream()
                    .filter(change -> subscription.begin().isBefore(change.at()))
                    .filter(change -> path.equals("/") || (change.path() + "/").startsWith(path + "/"))
                    .filter(change -> change.readers().isOpen()
                            || subscription.identities().contains(ME))
                    .map(change -> new String(new PlainFormat().change(change), StandardCharsets.UTF_8).strip())
                    .map(Client::shortened)
                    .toList();
        }

        void awaitAll() throws InterruptedException {
            List<String> expected = expected();
            Deadline.in(TIMEOUT)
                    .await(
                            "the reader has " + expected.size() + " events",
                            () -> received().size() >= expected.size());
            assertThat(received()).isEqualTo(expected);
        }
    }

    @Test
    void anUnexpectedFailureEndsOnlyTheStreams() throws InterruptedException {
        Client first = new Client("/", List.of(), Cursor.after(0), false);
        set(UNPRINTABLE, Acl.OPEN, 1);
        Deadline.in(TIMEOUT).await("the stream has ended", first::isClosed);

        Client second = new Client("/", List.of(), Cursor.after(1), false);
        set("/a", Acl.OPEN, 1);

        assertThat(first.received()).containsExactly("LOST");
        second.awaitAll();
    }

    @Test
    void noReaderReceivesTheStoredAccessRules() throws InterruptedException {
        Client client = new Client("/", List.of(AccessPolicy.UNCHECKED), Cursor.after(0), false);

        set(ZnodePath.child(ZnodePath.RULES, "tenant-shop"), MINE, 1);
        set("/a", MINE, 1);

        Deadline.in(TIMEOUT)
                .await("an event has arrived", () -> !client.received().isEmpty());
        assertThat(client.received()).containsExactly(Cursor.after(2) + " /a");
    }

    @Test
    void everyReaderReceivesEachOfItsChangesOnce() throws InterruptedException {
        long seed = Long.getLong("paddock.seed", 1);
        Random random = new Random(seed);
        List<Client> clients = new ArrayList<>();
        for (int i = 0; i < 2000; i++) {
            set(PATHS.get(random.nextInt(PATHS.size())), random.nextInt(5) == 0 ? MINE : Acl.OPEN, random.nextInt(400));
            if (i % 50 == 0) {
                Cursor begin = Cursor.after(random.nextInt(i + 1));
                List<Identity> identities = random.nextBoolean() ? List.of(ME) : List.of();
                clients.add(
                        new Client(PATHS.get(random.nextInt(PATHS.size())), identities, begin, random.nextBoolean()));
            }
            if (!clients.isEmpty() && i % 20 == 0) {
                clients.get(random.nextInt(clients.size())).pause(random.nextBoolean());
            }
        }

        for (Client client : clients) {
            client.pause(false);
        }

        System.out.println("seed " + seed);
        for (Client client : clients) {
            client.awaitAll();
        }
    }

    @Test
    void aReaderMayBeAheadOfThisServer() throws InterruptedException {
        Client client = new Client("/", List.of(), Cursor.after(2), false);

        set("/a", Acl.OPEN, 1);
        set("/b", Acl.OPEN, 1);
        set("/c", Acl.OPEN, 1);

        client.awaitAll();
        assertThat(client.received()).containsExactly("0x3 /c");
    }

    @Test
    void aSlowReaderTakesLittleMemoryAndIsNotifiedOfMissedChanges() throws InterruptedException {
        Client fast = new Client("/a", List.of(), Cursor.after(0), false);
        Client slow = new Client("/a", List.of(), Cursor.after(0), true);
        for (int i = 0; i < 200; i++) {
            set("/a", Acl.OPEN, 10_000);
            if (i % 20 == 0) {
                fast.awaitAll();
            }
        }
        fast.awaitAll();
        assertThat(feed.bytes()).isLessThanOrEqualTo(1 << 20);
        assertThat(slow.heldBytes()).isLessThan(400_000);

        slow.pause(false);

        Deadline.in(TIMEOUT).await("the stream of the slow reader ends", slow::isClosed);
        List<String> received = slow.received();
        assertThat(received).last().isEqualTo("LOST");
        assertThat(received.subList(0, received.size() - 1))
                .isEqualTo(slow.expected().subList(0, received.size() - 1));
    }

    @Test
    void aStateFromASnapshotEndsTheStreams() throws InterruptedException {
        set("/a", Acl.OPEN, 1);
        Client client = new Client("/", List.of(), Cursor.after(0), false);
        client.awaitAll();

        position = new Position(2, 100, 100, 0, 0, 1, 1);
        feed.replaced(position);

        Deadline.in(TIMEOUT).await("the stream ends", client::isClosed);
        assertThat(client.received()).last().isEqualTo("LOST");
        assertThat(feed.oldest()).isEqualTo(Cursor.after(100));
    }

    @Test
    void aRestartedServerContinuesItsRecord() throws InterruptedException {
        set("/a", Acl.OPEN, 1);
        set("/a", Acl.OPEN, 2);
        feed.close();
        open();
        set("/a", Acl.OPEN, 3);

        new Client("/", List.of(), Cursor.after(1), false).awaitAll();
    }

    /** A Java client closes its connection if a reply has more than a megabyte. */
    @Test
    void aPageOfChangesWithLongPathsIsShort() throws Exception {
        for (int i = 0; i < 400; i++) {
            set("/" + "x".repeat(2000) + i, Acl.OPEN, 10);
        }
        Cursor last = Cursor.after(400);

        List<Cursor> found = new ArrayList<>();
        Cursor begin = Cursor.after(0);
        while (begin.isBefore(last)) {
            ChangePage page = feed.read(new Subscription("/", List.of(), begin)).orElseThrow();
            assertThat(page.changes())
                    .hasSizeLessThan(200)
                    .allMatch(change -> change.data().length() == 0);
            page.changes().forEach(change -> found.add(change.at()));
            begin = page.end();
        }

        assertThat(found).isEqualTo(history.stream().map(TreeChange::at).toList());
    }

    @Test
    void readersAreAcceptedUpToTheLimit() throws InterruptedException {
        List<Runnable> ended = new ArrayList<>();
        for (int i = 0; i < READERS_MAX; i++) {
            assertThat(feed.reserve()).isTrue();
            ended.add(feed.follow(new Subscription("/", List.of(), Cursor.after(0)), new ClosedLink()));
        }
        assertThat(feed.reserve()).isFalse();

        ended.forEach(Runnable::run);

        assertThat(feed.readers()).isZero();
        assertThat(feed.reserve()).isTrue();
    }

    /** A connection that has ended. */
    private static final class ClosedLink implements ReaderLink {
        @Override
        public void send(byte[] bytes, int offset, Runnable then) {
            then.run();
        }

        @Override
        public void finish() {}

        @Override
        public void abort() {}
    }
}
