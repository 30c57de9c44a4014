package io.paddock.cluster.faults.stall;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.ObjectCollectedException;
import com.sun.jdi.ThreadGroupReference;
import com.sun.jdi.ThreadReference;
import com.sun.jdi.VMDisconnectedException;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.AttachingConnector;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.connect.IllegalConnectorArgumentsException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Suspends threads of a server as a debugger does. They also continue if this process dies. Owned by one thread at a time. */
final class SuspendedThreads implements Obstruction {
    private static final String ATTACH_TIMEOUT_MS = "120000";

    private final VirtualMachine machine;
    private final String pool;
    private final List<ThreadReference> threads;

    private SuspendedThreads(VirtualMachine machine, String pool, List<ThreadReference> threads) {
        this.machine = machine;
        this.pool = pool;
        this.threads = threads;
    }

    /** Draws a pool, each with the same chance whatever its size, and then one of its threads or all. */
    static SuspendedThreads draw(InetSocketAddress server, Stall stall, SplittableRandom random) throws IOException {
        VirtualMachine machine = attach(server);
        Map<String, List<ThreadReference>> pools = pools(machine);
        List<String> names = pools.containsKey(stall.threads())
                ? List.of(stall.threads())
                : pools.keySet().stream()
                        .filter(name -> name.contains(stall.threads()))
                        .toList();
        if (names.isEmpty()) {
            machine.dispose();
            throw new IOException("no thread is named like '" + stall.threads() + "'; there are " + pools.keySet());
        }
        String name = StallPattern.any(names, random);
        List<ThreadReference> all = Objects.requireNonNull(pools.get(name));
        return new SuspendedThreads(
                machine, name, stall.kind() == StallKind.POOL ? all : List.of(StallPattern.any(all, random)));
    }

    private static VirtualMachine attach(InetSocketAddress server) throws IOException {
        AttachingConnector connector = Bootstrap.virtualMachineManager().attachingConnectors().stream()
                .filter(each -> each.name().equals("com.sun.jdi.SocketAttach"))
                .findFirst()
                .orElseThrow();
        Map<String, Connector.Argument> arguments = connector.defaultArguments();
        Map.of(
                        "hostname", server.getAddress().getHostAddress(),
                        "port", Integer.toString(server.getPort()),
                        "timeout", ATTACH_TIMEOUT_MS)
                .forEach((name, value) ->
                        Objects.requireNonNull(arguments.get(name)).setValue(value));
        try {
            return connector.attach(arguments);
        } catch (IllegalConnectorArgumentsException e) {
            throw new IllegalStateException("expected a debugger to accept " + arguments, e);
        }
    }

    /** Leaves out the JVM's own threads, whose group has no parent, and the one that waits for the exit. */
    private static Map<String, List<ThreadReference>> pools(VirtualMachine machine) {
        Map<String, List<ThreadReference>> pools = new TreeMap<>();
        for (ThreadReference thread : machine.allThreads()) {
            try {
                ThreadGroupReference group = thread.threadGroup();
                if (group != null && group.parent() != null && !thread.name().equals("DestroyJavaVM")) {
                    pools.computeIfAbsent(poolOf(thread.name()), first -> new ArrayList<>())
                            .add(thread);
                }
            } catch (ObjectCollectedException | IllegalThreadStateException ended) {
                // The thread has ended since the list was made.
            }
        }
        return pools;
    }

    /** Returns a name without ids and addresses, which needs no quotes on a command line. */
    static String poolOf(String thread) {
        return thread.replaceAll("group-\\p{XDigit}+", "")
                .replaceAll("[^A-Za-z]+", "-")
                .replaceAll("^-|-$", "");
    }

    /** Returns the name that was drawn. */
    String pool() {
        return pool;
    }

    @Override
    public void begin() {
        forEachThread(ThreadReference::suspend);
    }

    @Override
    public void end() {
        forEachThread(ThreadReference::resume);
    }

    private void forEachThread(Consumer<ThreadReference> action) {
        for (ThreadReference thread : threads) {
            try {
                action.accept(thread);
            } catch (ObjectCollectedException | IllegalThreadStateException | VMDisconnectedException ended) {
                // Threads come and go. Another check reports a server that has exited.
            }
        }
    }

    @Override
    public void close() {
        try {
            machine.dispose();
        } catch (VMDisconnectedException exited) {
            // Another check reports that.
        }
    }
}
