package io.paddock.shell.command.provision;

import io.paddock.provision.Binding;
import io.paddock.provision.tree.EnsembleIdentity;
import io.paddock.shell.session.Identities;
import io.paddock.shell.session.Profile;
import io.paddock.shell.session.ShellSession;
import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.client.ConnectStringParser;

/** Compares the ensemble of a saved plan or a rollback file with that of a session. */
final class BindingMismatch {
    private BindingMismatch() {}

    /**
     * Returns nothing if a session is at the file's ensemble and chroot. Otherwise returns the end of a sentence that
     * begins with the file and "is for" or "is from".
     */
    static Optional<String> of(Binding binding, ShellSession session) throws KeeperException, InterruptedException {
        Optional<EnsembleIdentity> saved = binding.identity();
        if (binding.servers().isEmpty()) {
            return saved.isEmpty() ? Optional.empty() : ofConsole(saved.get().clusterId(), session);
        }
        if (saved.isEmpty() || !Profile.chroot(binding.servers()).equals(session.chroot())) {
            return session.isOn(binding.servers())
                    ? Optional.empty()
                    : Optional.of(binding.servers() + ", but this shell is connected to " + session.servers());
        }

        EnsembleIdentity identity = saved.get();
        if (Identities.isOf(
                identity, session.zooKeeper(), () -> session.isOn(binding.servers()) || isAlias(binding, session))) {
            return Optional.empty();
        }
        return Optional.of(binding.servers()
                + identity.id().map(id -> " (ensemble " + id + ")").orElse("")
                + ", but this shell is connected to another ensemble at " + session.servers());
    }

    /** The console knows only the cluster ID. */
    private static Optional<String> ofConsole(String clusterId, ShellSession session)
            throws KeeperException, InterruptedException {
        return Identities.hasId(session.zooKeeper(), clusterId)
                ? Optional.empty()
                : Optional.of("the ensemble " + clusterId + ", but this shell is connected to another one at "
                        + session.servers());
    }

    private static boolean isAlias(Binding binding, ShellSession session) {
        return !Collections.disjoint(
                resolved(session.addresses()),
                resolved(new ConnectStringParser(binding.servers()).getServerAddresses()));
    }

    private static List<InetSocketAddress> resolved(List<InetSocketAddress> addresses) {
        return addresses.stream()
                .map(address -> new InetSocketAddress(address.getHostString(), address.getPort()))
                .toList();
    }
}
