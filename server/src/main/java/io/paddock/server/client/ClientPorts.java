package io.paddock.server.client;

import io.paddock.server.config.ClientPortSettings;
import io.paddock.server.process.UnavailablePortException;
import io.paddock.server.security.tls.KeyFiles;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;

/** The client ports that follow from the configuration. */
public final class ClientPorts {

    private ClientPorts() {}

    /**
     * One port or two, the unencrypted one first. Reads the keys, if they are needed, and looks up host names.
     *
     * @param keys loads the keys and watches their files
     * @param handshakes runs handshakes that may take long
     * @throws IOException if a key cannot be read or does not fit, or if a port is in use
     */
    public static List<ClientPort> of(ClientPortSettings settings, KeyFiles keys, Executor handshakes)
            throws IOException {
        List<ClientPort> ports = configured(settings, keys, handshakes);
        for (ClientPort port : ports) {
            checkFree(port.address());
        }
        return ports;
    }

    /** Finds a port that is in use at once, and not when everything else has started. */
    public static void checkFree(InetSocketAddress address) throws IOException {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(address);
        } catch (IOException taken) {
            throw new UnavailablePortException(address, taken);
        }
    }

    private static List<ClientPort> configured(ClientPortSettings settings, KeyFiles keys, Executor handshakes)
            throws IOException {
        List<ClientPort> ports = new ArrayList<>();
        if (settings.tls().isNone()) {
            ports.add(ClientPort.plain(settings.listen().resolve()));
            return ports;
        }
        ClientTls tls = new ClientTls(keys.load(settings.tls()), handshakes);
        if (!settings.listen().isNone()) {
            ports.add(
                    settings.clientPortUnification()
                            ? ClientPort.both(settings.listen().resolve(), tls)
                            : ClientPort.plain(settings.listen().resolve()));
        }
        if (!settings.secureListen().isNone()) {
            ports.add(ClientPort.encrypted(settings.secureListen().resolve(), tls));
        }
        return ports;
    }
}
