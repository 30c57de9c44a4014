package io.paddock.raft;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;

/**
 * The addresses of the hosts of an ensemble, for the Raft port and the peer port of one server. Names are looked up in
 * threads of their own, and keep their addresses while the name server fails or hangs. Thread-safe.
 */
public final class HostAddresses {
    private static final String BYTE = "(25[0-5]|2[0-4]\\d|[01]?\\d?\\d)";

    /** Java parses these without a name server. */
    private static final Pattern LITERAL = Pattern.compile(BYTE + "(\\." + BYTE + "){3}|.*:.*");

    private final NameServer nameServer;
    private final Map<String, HostName> names = new ConcurrentHashMap<>();

    /** Looks up names. */
    public interface NameServer {
        /** Returns an address that carries this name. May block for any time. */
        InetAddress addressOf(String host) throws UnknownHostException;
    }

    /** Uses Java's resolver. */
    public HostAddresses() {
        this(InetAddress::getByName);
    }

    /** Knows no address yet. */
    public HostAddresses(NameServer nameServer) {
        this.nameServer = nameServer;
    }

    /** Looks up a host unless its address is known, so that a later connection needs no name server. Does not wait. */
    public void prepare(String host) {
        nameOf(host).ifPresent(HostName::prepare);
    }

    private Optional<HostName> nameOf(String host) {
        return LITERAL.matcher(host).matches()
                ? Optional.empty()
                : Optional.of(names.computeIfAbsent(host, name -> new HostName(name, nameServer)));
    }

    /**
     * Returns the address for an attempt to connect, and looks for a newer one until {@link #connected}. Does not wait.
     *
     * @throws UnknownHostException if no look-up has succeeded yet
     */
    public InetAddress current(String host) throws UnknownHostException {
        Optional<HostName> name = nameOf(host);
        return name.isPresent() ? name.get().current() : InetAddress.getByName(host);
    }

    /** Like {@link #current}, but the first address of a name arrives when its look-up ends. */
    public CompletableFuture<InetAddress> find(String host) {
        Optional<HostName> name = nameOf(host);
        try {
            return name.isPresent() ? name.get().find() : CompletableFuture.completedFuture(current(host));
        } catch (UnknownHostException malformed) {
            return CompletableFuture.failedFuture(malformed);
        }
    }

    /** Returns this server's own address to listen on. Waits for the name server only at the first call. */
    public InetAddress own(String host) throws IOException {
        Optional<InetAddress> used = nameOf(host).flatMap(HostName::worked);
        try {
            InetAddress address = used.isPresent() ? used.get() : find(host).get();
            connected(host, address);
            return address;
        } catch (ExecutionException unknown) {
            throw unknown.getCause() instanceof IOException cause ? cause : new IOException(unknown);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while looking up " + host);
        }
    }

    /** Records that an address has worked. */
    public void connected(String host, InetAddress address) {
        nameOf(host).ifPresent(name -> name.connected(address));
    }

    /** Returns whether the name server now gives another address, so that an attempt at this one is futile. */
    public boolean hasLeft(String host, InetAddress address) {
        return nameOf(host).filter(name -> name.hasLeft(address)).isPresent();
    }

    /** Returns the names whose last successful look-up gave this address. Does not wait. */
    public List<String> namesAt(InetAddress address) {
        return names.entrySet().stream()
                .filter(name -> name.getValue().isAt(address))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Lets the threads end after their current look-ups. The addresses stay, and a later use starts a thread again. */
    public void stopLookUps() {
        names.values().forEach(HostName::stop);
    }
}
