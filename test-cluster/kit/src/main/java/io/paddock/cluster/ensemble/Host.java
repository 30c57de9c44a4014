package io.paddock.cluster.ensemble;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;

/**
 * The place where one server runs.
 *
 * @param address the address on which the server listens
 * @param launcher the words before a command that runs there; the command must keep the launcher's process id
 * @param disk the folder that contains the server's data folder
 */
public record Host(InetAddress address, List<String> launcher, Path disk) {
    /** The name of the file in a server's folder that gets its output. */
    public static final String LOG_NAME = "server.log";

    /** Copies the list. */
    public Host {
        launcher = List.copyOf(launcher);
    }

    /** Returns this machine's loopback address and the server's own folder. */
    public static Host local(int id, Path folder) {
        return new Host(InetAddress.getLoopbackAddress(), List.of(), folder);
    }

    /** Provides the hosts of an ensemble. */
    @FunctionalInterface
    public interface Source {
        /** Returns the host of the server that has its configuration and its log in {@code folder}. */
        Host of(int id, Path folder) throws IOException;
    }
}
