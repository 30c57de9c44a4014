package io.paddock.cluster.faults.clients;

import io.paddock.cluster.workload.OfficialClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;

/**
 * An operator who changes an ACL and a quota all the time, and two users who must follow each change at once. One thread
 * sends the requests of all three, one after the other, so each outcome is known in advance. Faults may only delay it.
 */
final class RestrictedClients implements AutoCloseable {
    private static final String GUARDED = "/guarded";
    private static final String LIMITED = "/limited";
    private static final String QUOTA = "/zookeeper/quota" + LIMITED;
    private static final String LIMITS = QUOTA + "/zookeeper_limits";
    private static final int LIMIT_MAX = 5;
    private static final int BEATS = 8;

    private static final List<String> LOGINS = List.of("one:secret", "two:secret");
    /** The logins as ACLs name them: the second part is the SHA-1 hash of the whole login. */
    private static final List<String> IDS =
            List.of("one:Ufs9EbiqWN6tU8NHmHTo2twhzQU=", "two:zYhNweCdbjH1SiHcE0egvike7rk=");

    private final Random random;
    private final OfficialClient operator;
    private final List<OfficialClient> users = new ArrayList<>();
    private final Thread thread;
    private final List<String> problems = new CopyOnWriteArrayList<>();
    private final AtomicInteger answers = new AtomicInteger();
    private volatile boolean isStopped;

    private RestrictedClients(long seed, OfficialClient operator, Pace pace) {
        this.random = new Random(seed);
        this.operator = operator;
        this.thread = new Thread(() -> run(pace), "restricted-clients");
        thread.setDaemon(true);
    }

    /** Creates the znodes and the quota. */
    static void create(ZooKeeper zookeeper) throws KeeperException, InterruptedException {
        for (String path : List.of(GUARDED, LIMITED, QUOTA, LIMITS, QUOTA + "/zookeeper_stats")) {
            if (zookeeper.exists(path, false) == null) {
                zookeeper.create(path, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
        }
    }

    static RestrictedClients start(long seed, String connectString, int timeoutMs, Pace pace)
            throws IOException, InterruptedException {
        RestrictedClients started = new RestrictedClients(seed, OfficialClient.connect(connectString, timeoutMs), pace);
        for (String login : LOGINS) {
            OfficialClient user = OfficialClient.connect(connectString, timeoutMs);
            user.zookeeper().addAuthInfo("digest", Registers.bytes(login));
            started.users.add(user);
        }
        started.thread.start();
        return started;
    }

    private void run(Pace pace) {
        try {
            while (!isStopped) {
                changePermissions();
                changeQuota();
                pace.awaitEvery(BEATS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            problems.add("the clients ended: " + e);
        }
    }

    private void changePermissions() throws InterruptedException {
        int admitted = random.nextInt(users.size());
        // ZooKeeper's client searches the list for null, which List.of refuses.
        List<ACL> acl = Arrays.asList(
                new ACL(Perms.ADMIN | Perms.READ, Ids.ANYONE_ID_UNSAFE),
                new ACL(Perms.WRITE, new Id("digest", IDS.get(admitted))));
        expect(
                EnumSet.of(Code.OK),
                "the ACL changes",
                () -> operator.zookeeper().setACL(GUARDED, acl, -1));
        for (int user = 0; user < users.size(); user++) {
            ZooKeeper zookeeper = users.get(user).zookeeper();
            expect(
                    EnumSet.of(user == admitted ? Code.OK : Code.NOAUTH),
                    "user " + user + " writes while only user " + admitted + " may",
                    () -> zookeeper.setData(GUARDED, new byte[0], -1));
        }
    }

    /** The quota counts the parent, too. A repeated request may find that the first one was done. */
    private void changeQuota() throws InterruptedException {
        int limit = 2 + random.nextInt(LIMIT_MAX - 1);
        String text = "count=-1,bytes=-1=;countHardLimit=" + limit;
        expect(
                EnumSet.of(Code.OK),
                "the quota changes",
                () -> operator.zookeeper().setData(LIMITS, Registers.bytes(text), -1));
        ZooKeeper user = users.get(0).zookeeper();
        for (int child = 1; child <= limit; child++) {
            String path = LIMITED + "/" + child;
            expect(
                    child < limit ? EnumSet.of(Code.OK, Code.NODEEXISTS) : EnumSet.of(Code.QUOTAEXCEEDED),
                    "a user creates child " + child + " with a limit of " + limit + " znodes",
                    () -> user.create(path, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
        }
        for (int child = 1; child < limit; child++) {
            String path = LIMITED + "/" + child;
            expect(EnumSet.of(Code.OK, Code.NONODE), "a user deletes a child", () -> user.delete(path, -1));
        }
    }

    /** Repeats a request until a server answers it, and compares the answer. */
    private void expect(Set<Code> expected, String what, Request request) throws InterruptedException {
        Code code = Code.CONNECTIONLOSS;
        while (code == Code.CONNECTIONLOSS && !isStopped) {
            code = answer(request);
        }
        if (code != Code.CONNECTIONLOSS) {
            answers.incrementAndGet();
            if (!expected.contains(code)) {
                problems.add(String.format(Locale.ROOT, "expected %s but got %s when %s", expected, code, what));
                isStopped = true;
            }
        }
    }

    private static Code answer(Request request) throws InterruptedException {
        try {
            request.send();
            return Code.OK;
        } catch (KeeperException e) {
            return e.code();
        }
    }

    /** Stops the requests and waits for the last reply. */
    void stop() throws InterruptedException {
        isStopped = true;
        thread.join();
    }

    /** Returns the number of answered requests. */
    int answers() {
        return answers.get();
    }

    /** Returns a description of the first wrong answer, if any. */
    List<String> problems() {
        return List.copyOf(problems);
    }

    @Override
    public void close() {
        isStopped = true;
        operator.close();
        users.forEach(OfficialClient::close);
    }

    /** A request of one of the clients. */
    @FunctionalInterface
    private interface Request {
        void send() throws KeeperException, InterruptedException;
    }
}
