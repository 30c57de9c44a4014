package io.paddock.simulation.net;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketImpl;
import java.util.Arrays;
import java.util.function.Consumer;

/** A socket of the {@link Network} in use, as far as Raft's transport needs one. */
public final class SimulatedSocket extends Socket {

    private static final long NANOS_PER_MS = 1_000_000;

    final Host local;
    Host remote;
    private SocketAddress address;
    private Pipe incoming;
    private Pipe outgoing;
    private int timeoutMs;
    private Consumer<byte[]> tap = bytes -> {};
    private boolean isClosed;

    /** Creates an unconnected socket. */
    public SimulatedSocket() throws IOException {
        super((SocketImpl) null);
        local = Network.inUse().hostOfCaller();
    }

    SimulatedSocket(Host local, Host remote, Pipe incoming, Pipe outgoing) throws IOException {
        super((SocketImpl) null);
        this.local = local;
        open(remote, new InetSocketAddress(InetAddress.getByName(remote.address), 1), incoming, outgoing);
    }

    void open(Host to, SocketAddress at, Pipe in, Pipe out) {
        remote = to;
        address = at;
        incoming = in;
        outgoing = out;
        local.sockets.add(this);
    }

    @Override
    public void connect(SocketAddress endpoint) throws IOException {
        connect(endpoint, 0);
    }

    @Override
    public void connect(SocketAddress endpoint, int timeout) throws IOException {
        tap = Network.inUse().newTap();
        Network.inUse().connect(this, (InetSocketAddress) endpoint, timeout);
    }

    @Override
    public InputStream getInputStream() {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] target, int offset, int length) throws IOException {
                return incoming.read(target, offset, length, timeoutMs == 0 ? -1 : timeoutMs * NANOS_PER_MS);
            }

            @Override
            public int available() {
                return incoming.available();
            }
        };
    }

    @Override
    public OutputStream getOutputStream() {
        return new OutputStream() {
            @Override
            public void write(int one) throws IOException {
                write(new byte[] {(byte) one}, 0, 1);
            }

            @Override
            public void write(byte[] source, int offset, int length) throws IOException {
                if (isClosed) {
                    throw new SocketException("Socket closed");
                }
                byte[] message = Arrays.copyOfRange(source, offset, offset + length);
                tap.accept(message);
                outgoing.write(message);
            }
        };
    }

    /** Breaks the connection for both sides. */
    void reset() {
        incoming.reset();
        outgoing.reset();
    }

    /** Closes the socket of a process that has ended. */
    void abandon(boolean isSilent) {
        isClosed = true;
        incoming.closeReader();
        if (!isSilent) {
            outgoing.end();
        }
    }

    @Override
    public synchronized void close() {
        if (!isClosed && incoming != null) {
            local.sockets.remove(this);
            abandon(false);
        }
        isClosed = true;
    }

    @Override
    public boolean isClosed() {
        return isClosed;
    }

    @Override
    public SocketAddress getRemoteSocketAddress() {
        return address;
    }

    @Override
    public synchronized void setSoTimeout(int ms) {
        timeoutMs = ms;
    }

    @Override
    public void setTcpNoDelay(boolean on) {
        // The simulation never delays messages to combine them.
    }

    @Override
    public void setKeepAlive(boolean on) {
        // No run lasts long enough for a keep-alive message.
    }

    @Override
    public String toString() {
        return "socket to " + address;
    }
}
