package io.paddock.cluster.workload;

import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.List;
import org.apache.zookeeper.client.ConnectStringParser;
import org.apache.zookeeper.client.HostProvider;
import org.apache.zookeeper.client.StaticHostProvider;

/** Lets a client begin with a certain server. After that, it chooses servers as usual. Owned by the client's thread. */
public final class PreferredServer implements HostProvider {
    private final StaticHostProvider usual;
    private final int port;
    private boolean isFirst = true;

    /** Prefers the server at this position of the connect string, modulo the number of servers, whose ports must differ. */
    public PreferredServer(String connectString, int position) {
        List<InetSocketAddress> servers = new ConnectStringParser(connectString).getServerAddresses();
        usual = new StaticHostProvider(servers);
        port = servers.get(position % servers.size()).getPort();
    }

    @Override
    public InetSocketAddress next(long spinDelay) {
        InetSocketAddress next = usual.next(spinDelay);
        while (isFirst && next.getPort() != port) {
            next = usual.next(0);
        }
        isFirst = false;
        return next;
    }

    @Override
    public int size() {
        return usual.size();
    }

    @Override
    public void onConnected() {
        usual.onConnected();
    }

    @Override
    public boolean updateServerList(Collection<InetSocketAddress> servers, InetSocketAddress current) {
        return usual.updateServerList(servers, current);
    }
}
