package io.paddock.shell.session;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.provision.text.Json;
import io.paddock.shell.outcome.KeeperFailures;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.output.Output;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.Environment;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.client.ConnectStringParser;
import org.apache.zookeeper.data.ClientInfo;
import org.apache.zookeeper.data.Id;

/**
 * The shell's connection to the servers. It connects when it is first used, reports a lost connection, and replaces an
 * expired session by a new one with the same watches and credentials.
 *
 * <p>Used by the thread that runs commands; the ZooKeeper client's event thread calls back. Thread-safe, except for
 * calls to the client.
 */
public final class ShellSession {
    private static final long COMPLETION_TIMEOUT_MS = 1_000;
    private static final int OPEN_TIMEOUT_MS = 2_000;

    /** The four-letter commands that are known to change nothing. */
    private static final Set<String> READING_WORDS = Set.of(
            "conf", "cons", "dgst", "dirs", "dump", "envi", "gtmk", "hash", "isro", "mntr", "raft", "ruok", "srvr",
            "stat", "wait", "wchc", "wchp", "wchs");

    private final Output output;
    private final WatchRegistry watches = new WatchRegistry();
    private final List<Credential> addedCredentials = new CopyOnWriteArrayList<>();
    private final WorkingPath workingPath = new WorkingPath();
    private volatile boolean isPrintingWatches = true;

    @GuardedBy("this")
    private ConnectSettings settings;

    @GuardedBy("this")
    private Optional<Connection> connection = Optional.empty();

    @GuardedBy("this")
    private boolean isClosedByUser;

    /** Creates a session that connects when it is first used. */
    public ShellSession(ConnectSettings settings, Output output) {
        this.settings = settings;
        this.output = output;
    }

    /** Returns the connected client. Waits up to the timeout, and then fails with the reason. */
    public ZooKeeperAdmin zooKeeper() throws InterruptedException {
        int timeoutMs = settings().connectTimeoutMs();
        return client(acceptedConnection(timeoutMs), timeoutMs);
    }

    /** Does the same for a command that can continue in a new session, if the present one expires meanwhile. */
    public ZooKeeperAdmin zooKeeperOfAnySession() throws InterruptedException {
        int timeoutMs = settings().connectTimeoutMs();
        Connection current = acceptedConnection(timeoutMs);
        if (current.phase() == Connection.Phase.EXPIRED) {
            replaceExpired(current);
            current = acceptedConnection(timeoutMs);
        }
        return client(current, timeoutMs);
    }

    private ZooKeeperAdmin client(Connection current, int timeoutMs) throws InterruptedException {
        return switch (current.phase()) {
            case CONNECTED -> current.identifiedZooKeeper();
            case CONNECTING, LOST ->
                throw ShellFailure.noConnection("No connection to " + servers() + " within " + timeoutMs + " ms: "
                        + ServerDiagnosis.of(settings()));
            case AUTHENTICATION_FAILED ->
                // The words of the error that the command meets which is under way when the refusal comes.
                throw KeeperFailures.of(KeeperException.create(KeeperException.Code.AUTHFAILED));
            case EXPIRED, CLOSED -> throw ShellFailure.noConnection("Not connected");
        };
    }

    /**
     * Returns the connection once it is established or the time is up. Connects again over TLS if the servers expect
     * that. Fails at once if they refuse this client.
     */
    private Connection acceptedConnection(int timeoutMs) throws InterruptedException {
        long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        Encryption shown = Encryption.UNKNOWN;
        long probeMs = ServerDiagnosis.PROBE_TIMEOUT_MS;
        while (true) {
            Connection current = current();
            long leftMs = TimeUnit.NANOSECONDS.toMillis(endNanos - System.nanoTime());
            boolean isAskingOfUse = shown == Encryption.UNKNOWN && leftMs > 0;
            if (!isAskingOfUse || !current.isSlow(leftMs / 2)) {
                current.awaitSettled(leftMs);
                return current;
            }
            // A busy server needs longer for a handshake, so each attempt gives it twice the time.
            ConnectSettings known = ServerDiagnosis.settle(settings(), (int) Math.min(probeMs, leftMs));
            probeMs *= 2;
            shown = known.encryption();
            if (shown == Encryption.TLS && settings().encryption() != shown) {
                closeConnection();
                synchronized (this) {
                    settings = known;
                }
            }
        }
    }

    /** Connects. If that takes longer than a person wants to wait, prints a remark and continues in the background. */
    public void open() throws InterruptedException {
        try {
            if (acceptedConnection(OPEN_TIMEOUT_MS).phase() != Connection.Phase.CONNECTED) {
                output.remark("Not connected yet: " + ServerDiagnosis.of(settings()) + "; still trying");
            }
        } catch (ShellFailure refused) {
            output.remark(refused.getMessage());
        }
    }

    /** Connects to other servers. Like zkCli, does not take over watches and added credentials. */
    public void connect(String servers) throws InterruptedException {
        checkServers(servers);
        closeConnection();
        watches.clear();
        addedCredentials.clear();
        synchronized (this) {
            settings = settings.withServers(servers);
            isClosedByUser = false;
        }
        current();
    }

    /** Closes the session. Commands fail until {@link #connect}. */
    public void close() throws InterruptedException {
        synchronized (this) {
            isClosedByUser = true;
        }
        closeConnection();
        watches.clear();
    }

    /** Opens an additional session with these servers and the same settings and identities. The caller closes it. */
    public OtherSession open(String servers) {
        checkServers(servers);
        List<Credential> credentials = new ArrayList<>(settings().credentials());
        credentials.addAll(addedCredentials);
        return new OtherSession(settings().withServers(servers).withCredentials(credentials));
    }

    /** Opens an additional session with one server and the same chroot. The caller closes it. */
    public OtherSession open(InetSocketAddress server) {
        return open(server, chroot());
    }

    /** Opens an additional session with one server, without a chroot. The caller closes it. */
    public OtherSession openWithoutRoot(InetSocketAddress server) {
        return open(server, "");
    }

    /** Opens an additional session with the current servers, without a chroot. The caller closes it. */
    public OtherSession openWithoutRoot() {
        return open(servers().substring(0, servers().length() - chroot().length()));
    }

    /**
     * Like {@link #openWithoutRoot()}, for requests that only a trusted operator may send. The session is trusted if this
     * user can read the data directory of one of the servers. ACLs apply to it as before.
     */
    public OtherSession openTrusted() throws KeeperException, InterruptedException {
        OtherSession ordinary = openWithoutRoot();
        boolean isKept = false;
        try {
            Optional<OtherSession> trusted = openTrustedFor(ordinary.zooKeeper());
            isKept = trusted.isEmpty();
            return trusted.orElse(ordinary);
        } finally {
            if (!isKept) {
                ordinary.close();
            }
        }
    }

    /** Sends requests that only a trusted operator may send. */
    public interface TrustedRequests<T> {
        T sendWith(ZooKeeper client) throws KeeperException, InterruptedException;
    }

    /** Runs requests with a client of this shell, or in a session like that of {@link #openTrusted} if that gains trust. */
    public <T> T trusted(ZooKeeper client, TrustedRequests<T> requests) throws KeeperException, InterruptedException {
        Optional<OtherSession> trusted = openTrustedFor(client);
        try {
            return requests.sendWith(trusted.isPresent() ? trusted.get().zooKeeper() : client);
        } finally {
            trusted.ifPresent(OtherSession::close);
        }
    }

    private Optional<OtherSession> openTrustedFor(ZooKeeper client) throws KeeperException, InterruptedException {
        return LocalOperator.asReader((SizeCheckingClient) client, addedCredentials)
                .map(OtherSession::new);
    }

    private OtherSession open(InetSocketAddress server, String root) {
        ConnectSettings known = settings();
        List<Credential> credentials = new ArrayList<>(known.credentials());
        credentials.addAll(addedCredentials);
        ConnectSettings one = known.withMember(name(server), root).withCredentials(credentials);
        return new OtherSession(addresses().contains(server) ? one.withEncryption(known.encryption()) : one);
    }

    /** Returns an address in the format of connect strings. */
    public static String name(InetSocketAddress address) {
        String host = address.getHostString();
        return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + address.getPort();
    }

    /** Returns whether two connect strings lead to the same ensemble, regardless of host names. */
    public boolean isSameEnsemble(String servers, String others) throws InterruptedException {
        return servers.equals(others)
                || SameEnsemble.test(settings().withServers(servers), settings().withServers(others));
    }

    /** Returns the ids that the ACL scheme {@code auth} stands for, as far as they are known here. */
    public List<Id> authenticatedIds() {
        List<Credential> credentials = new ArrayList<>(settings().credentialsToSend());
        credentials.addAll(addedCredentials);
        return credentials.stream()
                .map(Credential::id)
                .flatMap(Optional::stream)
                .toList();
    }

    /** Returns the identities of this session as the server knows them. */
    public List<ClientInfo> identities() throws KeeperException, InterruptedException {
        return ((SizeCheckingClient) zooKeeper()).identities();
    }

    /** Returns the gate that the writes of all sessions of this shell pass. */
    public WriteGate writes() {
        return settings().writes();
    }

    /** Returns the selected profile, or {@link Profile#NONE}. */
    public Profile profile() {
        return settings().profile();
    }

    /** Returns the name of the profile while the session is at its tree, and otherwise an empty string. */
    public String profileName() {
        return profile().isAt(servers()) ? profile().name() : "";
    }

    /** Returns the variables with which another shell, in a program that this one starts, reaches the same tree. */
    public Map<String, String> variables() {
        if (profile().isNone()) {
            return new HashMap<>(Map.of("PADDOCK_SERVERS", servers()));
        }
        // Without the slash, that shell would add the profile's chroot.
        boolean hasLeftChroot = profile().servers().contains("/") && !servers().contains("/");
        Map<String, String> variables = new HashMap<>();
        variables.put("PADDOCK_SERVERS", servers() + (hasLeftChroot ? "/" : ""));
        // That shell rejects a profile next to other servers. A read-only one stays, so that it cannot write.
        variables.put(
                Profile.VARIABLE,
                profile().owns(servers()) || profile().isReadOnly() ? profile().selector() : "");
        if (profile().hidesAuthVariable()) {
            // Next to these servers, the inherited credentials would pass for theirs.
            variables.put(Profile.AUTH_VARIABLE, "");
        }
        return variables;
    }

    /** Returns whether the user has asked to wait longer than usual, or accepts a server without a quorum. */
    public boolean outlastsElections() {
        return settings().readOnly() || settings().connectTimeoutMs() > ConnectSettings.USUAL_CONNECT_TIMEOUT_MS;
    }

    /** Asks the servers, and returns whether none can accept this client with its present settings of TLS. */
    public boolean isRejected() {
        return ServerDiagnosis.isHopeless(settings());
    }

    /** Returns whether this session has lost its connection although a new one gets one. May wait like {@link #zooKeeper}. */
    public boolean isAloneRefused() throws InterruptedException {
        if (!isLost()) {
            return false;
        }
        try (OtherSession fresh = open(servers())) {
            var _ = fresh.zooKeeper();
            return isLost();
        } catch (ShellFailure outage) {
            return false;
        }
    }

    private boolean isLost() {
        return connection().filter(it -> it.phase() == Connection.Phase.LOST).isPresent();
    }

    /** Returns the session timeout that the shell asks for. */
    public int timeoutMs() {
        return settings().sessionTimeoutMs();
    }

    /** Returns whether the shell presents no credentials, and cannot have presented a certificate or a SASL login. */
    public boolean isAnonymous() {
        return !usesTls()
                && settings().credentialsToSend().isEmpty()
                && addedCredentials.isEmpty()
                && System.getProperty(Environment.JAAS_CONF_KEY) == null;
    }

    /** Returns whether the connection is known to use TLS. */
    public boolean usesTls() {
        return settings().encryption() == Encryption.TLS;
    }

    /**
     * Returns the reply of a server to a four-letter command, with TLS if required. If the server does not allow the
     * command, the reply contains the reason.
     */
    public String ask(InetSocketAddress address, String word) throws IOException {
        if (!READING_WORDS.contains(word)) {
            writes().requireWritable();
        }
        return ServerSockets.ask(settings(), address, word);
    }

    /** Returns the addresses of the current servers. */
    public List<InetSocketAddress> addresses() {
        checkServers(servers());
        return new ConnectStringParser(servers()).getServerAddresses();
    }

    /** Returns the current connect string. */
    public String servers() {
        return settings().servers();
    }

    /** Returns the chroot of this session, or an empty text. */
    public String chroot() {
        return chroot(new ConnectStringParser(servers()));
    }

    /** Returns whether the {@link #chroot} does not exist. False if the servers cannot be asked. */
    public boolean isWithoutRoot() {
        Optional<Connection> current = connection().filter(it -> it.phase() == Connection.Phase.CONNECTED);
        if (chroot().isEmpty() || current.isEmpty()) {
            return false;
        }
        CompletableFuture<Boolean> isMissing = new CompletableFuture<>();
        current.get()
                .zooKeeper()
                .exists(
                        "/",
                        false,
                        (rc, p, ctx, stat) -> isMissing.complete(rc == KeeperException.Code.NONODE.intValue()),
                        null);
        return isMissing
                .completeOnTimeout(false, COMPLETION_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .join();
    }

    /**
     * Returns whether another connect string means the same tree. A server belongs to one ensemble, so one common
     * server is sufficient.
     */
    public boolean isOn(String otherServers) {
        ConnectStringParser other = new ConnectStringParser(otherServers);
        return chroot().equals(chroot(other)) && !Collections.disjoint(addresses(), other.getServerAddresses());
    }

    /** Returns the state of the connection in the client's words, for the prompt. */
    public String state() {
        return connection().map(it -> it.zooKeeper().getState().toString()).orElse("CLOSED");
    }

    /**
     * Returns the children that can complete the beginning of a name, or none if they are not available at once, because a prompt must not
     * block.
     */
    public List<String> childrenForCompletion(String path, String begin) {
        return connection()
                .filter(it -> it.phase() == Connection.Phase.CONNECTED)
                .map(it -> NameSearch.within(COMPLETION_TIMEOUT_MS, it.zooKeeper(), path, begin))
                .orElse(List.of());
    }

    /** Whether the servers of a client, which a session of this shell made, take a write with so much data. */
    public static boolean isWriteAllowed(ZooKeeper client, int bytes) {
        return client instanceof SizeCheckingClient checking && checking.isAllowed(bytes);
    }

    /** Returns the zxid of the last write that the server of a client, which a session of this shell made, has applied. */
    public static long zxid(ZooKeeper client, String readablePath) throws KeeperException, InterruptedException {
        client.exists(readablePath, false);
        return ((SizeCheckingClient) client).lastZxid();
    }

    /** Returns the current znode. */
    public WorkingPath workingPath() {
        return workingPath;
    }

    /** Adds a credential to this session and all later ones. */
    public void authenticate(Credential credential) throws InterruptedException {
        zooKeeper().addAuthInfo(credential.scheme(), credential.secret());
        addedCredentials.add(credential);
    }

    /** Records a watch, so that a new session sets it again. */
    public void watching(String path, ShellWatchKind kind) {
        watches.add(path, kind);
    }

    /** Removes watches from the records. */
    public void notWatching(String path, Collection<ShellWatchKind> kinds) {
        watches.remove(path, kinds);
    }

    /** Returns whether watch events are printed. */
    public boolean isPrintingWatches() {
        return isPrintingWatches;
    }

    /** Turns the printing of watch events on or off. */
    public void printWatches(boolean on) {
        isPrintingWatches = on;
    }

    private synchronized ConnectSettings settings() {
        return settings;
    }

    private synchronized Optional<Connection> connection() {
        return connection;
    }

    private synchronized Connection current() {
        if (isClosedByUser) {
            throw ShellFailure.noConnection("Not connected");
        }
        if (connection.isEmpty()) {
            checkServers(settings.servers());
            connection = Optional.of(new Connection(settings, new Events()));
        }
        return connection.get();
    }

    private static String chroot(ConnectStringParser parsed) {
        return Optional.ofNullable(parsed.getChrootPath()).orElse("");
    }

    /** Fails unless the text is a connect string. */
    public static void checkServers(String servers) {
        try {
            ConnectStringParser parsed = new ConnectStringParser(servers);
            if (parsed.getServerAddresses().isEmpty()) {
                throw ShellFailure.usage("Bad server list '" + servers + "': it names no server");
            }
            // ZooKeeper's client would fill in this machine, or the default port, for what an empty variable leaves.
            if (Stream.of(servers.split("/", 2)[0].split(",", -1))
                    .map(String::strip)
                    .anyMatch(server -> server.matches(":\\d*|[^:]*:|.*]:"))) {
                throw ShellFailure.usage("Bad server list '" + servers
                        + "': a host or a port is missing; write HOST:PORT, with localhost for this machine");
            }
        } catch (IllegalArgumentException e) {
            throw ShellFailure.usage("Bad server list '" + servers + "': " + e.getMessage());
        }
    }

    private void closeConnection() throws InterruptedException {
        Optional<Connection> old;
        synchronized (this) {
            old = connection;
            connection = Optional.empty();
        }
        if (old.isPresent()) {
            old.get().closeQuickly();
        }
    }

    private synchronized boolean isCurrent(Connection candidate) {
        return connection.filter(it -> it == candidate).isPresent();
    }

    /** The event thread and a command may both notice the expiry. */
    private void replaceExpired(Connection expired) {
        Connection fresh;
        synchronized (this) {
            if (!isCurrent(expired)) {
                return;
            }
            connection = Optional.empty();
            fresh = current();
            // Before a command can send its first request.
            for (Credential credential : addedCredentials) {
                fresh.zooKeeper().addAuthInfo(credential.scheme(), credential.secret());
            }
        }
        List<WatchRegistry.Entry> entries = watches.entries();
        entries.forEach(entry -> setAgain(fresh.zooKeeper(), entry));
        output.remarkAside("The session expired, and its ephemeral znodes are gone. Starting a new session"
                + (entries.isEmpty() ? "." : "; watches set again: " + entries.size() + "."));
    }

    /** Asynchronous, because this runs on an event thread, and the new session may not be connected yet. */
    private void setAgain(ZooKeeperAdmin zooKeeper, WatchRegistry.Entry entry) {
        String path = entry.path();
        switch (entry.kind()) {
            case DATA -> zooKeeper.getData(path, true, (rc, p, ctx, data, stat) -> reportIfLost(rc, entry), null);
            case EXISTS -> zooKeeper.exists(path, true, (rc, p, ctx, stat) -> {}, null);
            case CHILDREN -> zooKeeper.getChildren(path, true, (rc, p, ctx, names) -> reportIfLost(rc, entry), null);
            case PERSISTENT ->
                zooKeeper.addWatch(path, AddWatchMode.PERSISTENT, (rc, p, ctx) -> reportIfLost(rc, entry), null);
            case PERSISTENT_RECURSIVE ->
                zooKeeper.addWatch(
                        path, AddWatchMode.PERSISTENT_RECURSIVE, (rc, p, ctx) -> reportIfLost(rc, entry), null);
        }
    }

    private void reportIfLost(int resultCode, WatchRegistry.Entry entry) {
        if (resultCode != 0) {
            watches.remove(entry.path(), List.of(entry.kind()));
            output.remarkAside("The watch on " + entry.path() + " could not be set again (error " + resultCode + ")");
        }
    }

    private void print(WatchedEvent event) {
        if (output.isJson()) {
            output.aside(Json.object("event", Json.string(event.getType().name()))
                    .and("path", Json.string(event.getPath()))
                    .and("zxid", Json.hex(event.getZxid()))
                    .toString());
        } else {
            output.aside(
                    System.lineSeparator() + "WATCHER::" + System.lineSeparator() + System.lineSeparator() + event);
        }
    }

    /** Receives events on the client's event thread. */
    private final class Events implements Connection.Listener {
        @Override
        public void moved(Connection connection, Connection.Phase before, Connection.Phase now) {
            if (!isCurrent(connection)) {
                return;
            }
            switch (now) {
                case CONNECTED -> {
                    if (before == Connection.Phase.LOST) {
                        output.remarkAside("Reconnected to " + servers());
                    }
                }
                case LOST -> output.remarkAside("Connection to " + servers() + " lost; reconnecting");
                case EXPIRED -> replaceExpired(connection);
                case AUTHENTICATION_FAILED, CONNECTING, CLOSED -> {
                    // The current or next command reports it.
                }
            }
        }

        @Override
        public void fired(Connection connection, WatchedEvent event) {
            if (!isCurrent(connection)) {
                return;
            }
            watches.fired(event.getPath(), event.getType());
            if (isPrintingWatches) {
                print(event);
            }
        }
    }
}
